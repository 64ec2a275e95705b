"""Checks the workflows of GitHub Actions without running them."""

import re
import subprocess

import pytest
import yaml

from tests.e2e.programs import binary
from tests.support.pages import REPO_ROOT

pytestmark = pytest.mark.core

WORKFLOWS = sorted(REPO_ROOT.glob(".github/workflows/*.yml"))
SHOP_WORKFLOWS = sorted(REPO_ROOT.glob("examples/shop/.github/workflows/*.yaml"))


def test_actionlint_finds_nothing():
    result = subprocess.run(
        [binary("actionlint"), *WORKFLOWS, *SHOP_WORKFLOWS], cwd=REPO_ROOT, capture_output=True, text=True, check=False
    )
    assert result.returncode == 0, result.stdout + result.stderr


@pytest.mark.parametrize("file", WORKFLOWS, ids=lambda file: file.name)
def test_jobs_name_their_permissions_and_run_only_make_targets_and_first_party_actions(file):
    workflow = yaml.safe_load(file.read_text())
    targets = "|".join(re.findall(r"^([-a-z0-9]+):", (REPO_ROOT / "Makefile").read_text(), re.MULTILINE))
    assert workflow["permissions"] == {}
    for job in workflow["jobs"].values():
        assert "permissions" in job
        for step in job.get("steps", ()):
            if "run" in step:
                assert re.fullmatch(
                    rf'\.ci/run ("\$GROUP"|--groups >> "\$GITHUB_OUTPUT")|make ({targets})( \w+=\w+)*', step["run"]
                )
            else:
                assert re.fullmatch(r"actions/[-a-z]+@v\d+", step["uses"])


@pytest.mark.parametrize("name", ["weekly.yml", "release.yml"])
def test_the_weekly_run_and_a_release_run_all_tests(name):
    jobs = yaml.safe_load((REPO_ROOT / ".github/workflows" / name).read_text())["jobs"].values()
    assert [job["with"] for job in jobs if job.get("uses") == "./.github/workflows/ci.yml"] == [{"turn": "all"}]
