"""The image's kustomize has the version of the commands, and its build refuses what is not pinned."""

import platform
import re
import shutil
from pathlib import Path
from zipfile import ZipFile

import pytest

from hooks.common.kustomize_program import kubectl_path
from tests.support.pages import REPO_ROOT
from tools.go import kustomize
from tools.go.modules import STANDARD_LIBRARY, read_modules

PINS = REPO_ROOT / kustomize.PINS
AFFECTS_RESULTS = re.compile(r"kustomize|/yaml\b|json-patch|kube-openapi")


def test_kustomize_and_its_parsers_have_the_same_versions_as_in_kubectl():
    pinned = dict(kustomize.read_pinned_modules(PINS))
    shared = [module for module in read_modules(Path(kubectl_path())) if module.path in pinned]
    assert kustomize.MODULE in dict(shared)
    relevant = [module for module in shared if AFFECTS_RESULTS.search(module.path)]
    different = [str(module) for module in relevant if module.version != pinned[module.path]]
    assert not different, (
        f"kubectl has {', '.join(different)}: write that into {kustomize.PINS}/go.mod, and run `make kustomize-pins`"
    )


def test_the_derived_files_agree_with_go_mod():
    advice = "run `make kustomize-pins`"
    standard_library, *modules = kustomize.read_pinned_modules(PINS)
    assert standard_library == (STANDARD_LIBRARY, f"v{kustomize.read_go_version(PINS)}"), advice
    for module in modules:
        assert f"\t{module} " in (PINS / "go.mod").read_text(), advice
        assert f"{module} h1:" in (PINS / "go.sum").read_text(), advice
    for machine in kustomize.ARCHITECTURES:
        assert f" {kustomize.toolchain_version(PINS, machine)} h1:" in (PINS / "toolchain.sum").read_text(), advice


@pytest.fixture
def toolchain(tmp_path, monkeypatch):
    """Makes tmp_path a module proxy with a Go for arm64, which writes a link to kubectl as its output."""
    monkeypatch.setattr(platform, "machine", lambda: "aarch64")
    version = kustomize.toolchain_version(PINS, "aarch64")
    file = tmp_path / kustomize.TOOLCHAIN / "@v" / f"{version}.zip"
    file.parent.mkdir(parents=True)
    script = f'#!/bin/sh\nln -s "{kubectl_path()}" "{tmp_path}/output"\n'
    with ZipFile(file, "w") as archive:
        archive.writestr(f"{kustomize.TOOLCHAIN}@{version}/bin/go", script)
    return file


@pytest.mark.usefixtures("toolchain")
def test_a_toolchain_with_another_hash_does_not_run(tmp_path):
    with pytest.raises(kustomize.BuildError, match=r"linux-arm64 is not in .*toolchain\.sum"):
        kustomize.build(PINS, tmp_path / "output", f"{tmp_path.as_uri()}/,off")
    assert not (tmp_path / "output").exists()


def test_a_program_with_other_modules_than_the_bill_of_materials_fails_the_build(tmp_path, toolchain):
    pins = shutil.copytree(PINS, tmp_path / "pins")
    with ZipFile(toolchain) as archive:
        (pins / "toolchain.sum").write_text(f"{kustomize.TOOLCHAIN} {toolchain.stem} {kustomize.hash_module(archive)}")
    with pytest.raises(kustomize.BuildError, match="the program has other modules than"):
        kustomize.build(pins, tmp_path / "output", tmp_path.as_uri())


@pytest.mark.parametrize(("machine", "advice"), [("x86_64", "in GOPROXY"), ("s390x", "build for linux/amd64")])
def test_a_missing_toolchain_is_explained(tmp_path, monkeypatch, machine, advice):
    monkeypatch.setattr(platform, "machine", lambda: machine)
    with pytest.raises(kustomize.BuildError, match=advice):
        kustomize.build(PINS, tmp_path / "output", tmp_path.as_uri())
