"""Runs commands like `python -m hooks`, and adds a kind for one test."""

from __future__ import annotations

import argparse
import subprocess
import sys
from functools import cache
from pathlib import Path
from types import ModuleType

import pytest
import yaml

from hooks.aruba import kinds
from hooks.cli.commands import generate
from hooks.cli.usage import usage_of
from tests.fakes.kubernetes.real_kubectl import KUBECTL
from tests.support.types import Object

cached_generate_files = cache(generate.generate_files)
"""For tests that change nothing that the files are made of. Generating them takes seconds."""


def run(command: ModuleType, *words: str) -> int:
    parser = argparse.ArgumentParser()
    usage_of(command.__name__.rpartition(".")[2]).add_arguments(parser)
    return command.run(parser.parse_args(words))


def empty_checkout(folder: Path) -> Path:
    """Creates a folder that looks like a checkout without any kinds."""
    (folder / "hooks" / "aruba" / "kinds").mkdir(parents=True)
    return folder


def add_kind(monkeypatch: pytest.MonkeyPatch, folder: Path, module: str) -> None:
    """Adds the kind in this module until the end of the test."""
    monkeypatch.setattr(kinds, "__path__", [*kinds.__path__, str(folder)])
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    name = f"{kinds.__name__}.{module}"
    monkeypatch.setitem(sys.modules, name, ModuleType(name))  # so that monkeypatch removes the module at the end
    monkeypatch.setattr(kinds, module, sys.modules.pop(name), raising=False)


@cache
def kustomize(folder: Path) -> list[Object]:
    """Builds a folder with the real kubectl, once. Callers share the objects and must not change them."""
    result = subprocess.run([KUBECTL, "kustomize", folder], capture_output=True, text=True, check=False, timeout=60)
    assert result.returncode == 0, result.stderr
    return list(yaml.load_all(result.stdout, yaml.CSafeLoader))
