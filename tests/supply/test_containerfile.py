"""Checks the Containerfile's Python version, pinned dependencies and user, which a successful build does not."""

from __future__ import annotations

import re
import tomllib
from pathlib import Path

from tests.supply.containerfile import stages
from tools.release.pins import IMAGE_ENVIRONMENT, read_pins

ROOT = Path(__file__).parents[2]
CONTAINERFILE = ROOT / "Containerfile"
ARG_DEFAULTS, STAGES = stages(CONTAINERFILE.read_text("utf-8").replace("${REQUIREMENTS}", "runtime"))
BUILD, RUNTIME = STAGES  # `all("RUN")` returns the argument of each RUN instruction in a stage


def test_the_python_version_matches_the_bill_of_materials_and_the_project():
    python = re.search(r"python:(3\.\d+)", ARG_DEFAULTS["BASE"])[1]
    project = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]
    assert IMAGE_ENVIRONMENT["python_version"] == python  # the values for environment markers in requirements
    assert f"Programming Language :: Python :: {python}" in project["classifiers"]


def test_only_wheels_with_hashes_are_installed():
    installs = [part for run in BUILD.all("RUN") for part in run.split("&&") if " install " in part]
    *dependency_installs, own = installs  # the dependencies, then the operator's own wheel
    requirement_files = [re.search(r"--requirement (\S+)", words)[1] for words in dependency_installs]
    assert requirement_files == ["requirements/runtime.txt", "requirements/build.txt"]
    assert all("--require-hashes" in words and "--only-binary :all:" in words for words in dependency_installs)
    assert "--no-deps" in own
    assert "--no-index" in own
    assert not [run for run in RUNTIME.all("RUN") if " install " in run]
    for name in requirement_files:
        listed = read_pins(ROOT / name)
        assert not listed.problems
        assert all(pin.hashes for pin in listed.pins)


def test_the_dependency_group_build_equals_the_requirements_of_the_build_system():
    project = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))
    assert project["dependency-groups"]["build"] == project["build-system"]["requires"]
    assert {"hatchling"} <= {pin.name for pin in read_pins(ROOT / "requirements" / "build.txt").pins}


def test_the_image_runs_as_a_numeric_user_other_than_root():
    assert RUNTIME.all("USER") == ["65532:65532"]
    after = RUNTIME.steps[[instruction for instruction, _ in RUNTIME.steps].index("USER") :]
    assert not {"RUN", "COPY", "ADD"} & {instruction for instruction, _ in after}
