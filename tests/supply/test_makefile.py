"""The commands of the make targets for the supply chain, without running them."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]


def would_run(tmp_path, *words):
    """Returns the commands on a new machine without a virtual environment."""
    command = ["make", "--dry-run", "--no-print-directory", f"VENV={tmp_path}/venv", *words]
    environ = {"PATH": os.environ["PATH"]}  # make's own flags must not reach these tests
    return subprocess.run(command, cwd=ROOT, env=environ, capture_output=True, text=True, check=True).stdout


def test_the_demo_by_default(tmp_path):
    told = would_run(tmp_path, "demo")
    assert "-r requirements/local.txt" in told
    assert "vault" not in told.splitlines()[-1]
    assert "--tenants" not in told


def test_the_demo_with_vault_installs_openbao(tmp_path):
    told = would_run(tmp_path, "demo", "TENANTS=vault")
    assert "-r requirements/vault.txt" in told
    assert told.splitlines()[-1].endswith(" --tenants vault")


@pytest.mark.parametrize(
    ("words", "lists", "command"),
    [
        (["docs"], ["docs"], "-m mkdocs build"),
        (["sbom"], ["audit"], "-m tools.release sbom"),
        (["audit"], ["test", "audit", "docs"], "-m tools.release audit"),
        (["image", "IMAGE=a/b:1"], [], "-m tools.release image --operator aruba a/b:1"),
        (["image", "OPERATOR=component"], [], "-m tools.release image --operator component component-operator"),
        (["image", "BASE=c@sha256:d"], [], "image --operator aruba aruba-cloud-operator --base c@sha256:d"),
    ],
)
def test_each_target_installs_its_lists_with_hashes(tmp_path, words, lists, command):
    told = would_run(tmp_path, *words)
    assert told.splitlines()[-1].strip().endswith(command)
    installs = [line for line in told.splitlines() if " pip install " in line]
    assert [line.rpartition("requirements/")[2] for line in installs] == [f"{name}.txt" for name in lists]
    assert all("--require-hashes" in line for line in installs)


def test_the_test_environment_includes_the_vault_demo(tmp_path):
    (tmp_path / "venv" / "bin").mkdir(parents=True)
    (tmp_path / "venv" / "bin" / "python").touch()
    (tmp_path / "venv" / ".vault").touch()
    assert "pip install" not in would_run(tmp_path, "demo", "TENANTS=vault")
    assert "touch {0}/.test {0}/.local {0}/.vault".format(tmp_path / "venv") in would_run(tmp_path, "check")


def test_the_commands_run_the_checkout_that_uses_the_environment(tmp_path):
    venv, other = tmp_path / "venv", tmp_path / "other checkout"
    (venv / "bin").mkdir(parents=True)
    (venv / "bin" / "python").symlink_to(sys.executable)
    command = venv / "bin" / "kubectl-aruba"
    assert str(command) in would_run(tmp_path, "local")
    subprocess.run(["make", f"VENV={venv}", command], cwd=ROOT, env={"PATH": os.environ["PATH"]}, check=True)
    (other / "hooks").mkdir(parents=True)
    (other / "hooks" / "__init__.py").touch()
    (other / "hooks" / "__main__.py").write_text("def main(): print('other')")
    (other / ".venv").symlink_to(venv)
    (tmp_path / "link").symlink_to("other checkout/.venv/bin/kubectl-aruba")
    assert subprocess.check_output([command, "--version"], cwd=other, text=True).startswith("kubectl aruba ")
    assert subprocess.check_output([tmp_path / "link"], cwd=ROOT, text=True) == "other\n"
