"""The supported versions of Python are the same everywhere, and make explains why another one fails."""

import os
import subprocess
import tomllib

import pytest

from tests.support.pages import REPO_ROOT
from tests.support.scripts import write_python_program
from tools.python_support import NEWEST, OLDEST, explain_failed_installation

SUPPORTED = f"Python 3.{OLDEST[1]} to 3.{NEWEST[1]}"
FAKE_PYTHON = """
import runpy, sys
if "pip" in sys.argv:
    sys.exit("ERROR: no matching distribution")
sys.version_info = {version}
runpy.run_path(sys.argv[1], run_name="__main__")
"""


def write_python(folder, version):
    """Writes a Python that claims this version, and whose pip fails."""
    return write_python_program(folder / "bin/python", FAKE_PYTHON.format(version=version))


def make_error(*arguments):
    environ = {"PATH": os.environ["PATH"]}  # make's own flags must not reach these tests
    done = subprocess.run(["make", *arguments], cwd=REPO_ROOT, env=environ, capture_output=True, text=True, check=False)
    assert done.returncode != 0
    return done.stderr


def test_the_package_and_the_readme_name_the_supported_versions():
    classifiers = tomllib.loads((REPO_ROOT / "pyproject.toml").read_text())["project"]["classifiers"]
    minors = [int(entry.rpartition(".")[2]) for entry in classifiers if ":: Python :: 3." in entry]
    assert minors == list(range(OLDEST[1], NEWEST[1] + 1))
    assert SUPPORTED in (REPO_ROOT / "README.md").read_text()


def test_an_old_python_is_refused_before_the_environment_is_made(tmp_path):
    python = write_python(tmp_path, (3, 9))
    error = make_error("install", f"PYTHON={python}", f"VENV={tmp_path}/venv")
    assert f"Python 3.9 is too old. Install {SUPPORTED}" in error
    assert not (tmp_path / "venv").exists()


@pytest.mark.sweep
@pytest.mark.core
def test_a_new_python_is_refused_if_it_cannot_install_the_dependencies(tmp_path):
    write_python(tmp_path, (3, 99))
    error = make_error("install", f"VENV={tmp_path}")
    assert "Python 3.99, which is not supported yet" in error
    assert SUPPORTED in error
    assert not (tmp_path / ".test").exists()


def test_a_supported_python_is_not_blamed_for_a_failed_installation():
    assert "the error of pip" in explain_failed_installation(NEWEST, "Darwin", "arm64", ".venv")
    assert "install Rust" in explain_failed_installation(NEWEST, "Darwin", "x86_64", ".venv")
