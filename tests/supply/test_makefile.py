"""The make targets install only what has a pinned hash, and commands such as kubectl-aruba run their checkout."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).parents[2]


def dry_run_make(tmp_path, *words):
    """Returns the commands that make would run on a new machine without a virtual environment."""
    command = ["make", "--dry-run", "--no-print-directory", f"VENV={tmp_path}/venv", *words]
    environ = {"PATH": os.environ["PATH"]}  # make's own flags must not reach these tests
    return subprocess.run(command, cwd=ROOT, env=environ, capture_output=True, text=True, check=True).stdout


def test_every_requirements_file_is_installed_with_hashes(tmp_path):
    output = dry_run_make(tmp_path, "demo", "demo-component", "audit") + dry_run_make(tmp_path, "demo", "TENANTS=vault")
    installs = [line for line in output.splitlines() if " pip install " in line]
    assert installs
    assert all("--require-hashes" in line for line in installs)


def test_a_command_in_a_shared_venv_runs_the_code_of_the_checkout_in_its_path(tmp_path):
    venv, other = tmp_path / "venv", tmp_path / "other checkout"
    (venv / "bin").mkdir(parents=True)
    (venv / "bin" / "python").symlink_to(sys.executable)
    command = venv / "bin" / "kubectl-aruba"
    assert str(command) in dry_run_make(tmp_path, "local")
    subprocess.run(["make", f"VENV={venv}", command], cwd=ROOT, env={"PATH": os.environ["PATH"]}, check=True)
    (other / "hooks").mkdir(parents=True)
    (other / "hooks" / "__init__.py").touch()
    (other / "hooks" / "__main__.py").write_text("def main(): print('other')")
    (other / ".venv").symlink_to(venv)
    (tmp_path / "link").symlink_to("other checkout/.venv/bin/kubectl-aruba")
    assert subprocess.check_output([command, "--version"], cwd=other, text=True).startswith("kubectl aruba ")
    assert subprocess.check_output([tmp_path / "link"], cwd=ROOT, text=True) == "other\n"
