"""Runs the tests of kustomizations again with the program of the image. Their ordinary run uses kubectl."""

import shutil
import subprocess

import pytest

from hooks.common.kustomize_program import STANDALONE_PATH
from tests.e2e import debian
from tests.supply.wheel import create_environment
from tests.support.pages import REPO_ROOT

pytestmark = pytest.mark.real_time
TESTS = (
    "tests/unit/component/render/test_folders.py",
    "tests/unit/component/render/test_flux_syntax.py",
    "tests/unit/component/render/test_kustomize_program.py",
    "tests/unit/component/render/test_sandbox.py",
    "tests/e2e/test_rendering.py::test_a_tree_has_the_objects_of_kubectl_kustomize",
)


def test_the_kustomize_of_the_image_has_the_results_errors_and_limits_of_kubectl(tmp_path):
    environment = tmp_path / "python environment"
    python = create_environment(environment)
    program = environment / STANDALONE_PATH
    program.parent.mkdir(parents=True)
    shutil.copy(debian.standalone_kustomize(), program)

    def run(*arguments):
        result = subprocess.run([python, *arguments], cwd=REPO_ROOT, capture_output=True, text=True, check=False)
        assert result.returncode == 0, result.stdout[-5000:] + result.stderr[-3000:]
        return result.stdout

    assert str(program) in run("-c", "from hooks.common.kustomize_program import *; print(*kustomize_command())")
    run("-m", "pytest", f"--basetemp={tmp_path / 'tests'}", *TESTS)
