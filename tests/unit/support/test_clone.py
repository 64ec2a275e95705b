"""In a fresh clone, tests find third-party files or say how to get them, and the CI runs with or without them."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support import shared
from tests.support.offline import write_files
from tests.support.pages import REPO_ROOT

SKIPPING_TESTS = """
import pytest

@pytest.mark.parametrize("number", range(3))
def test_in_the_body(number):
    pytest.skip("needs a file: download it")

@pytest.mark.skip(reason="needs a program: install it")
def test_by_marker(): ...

def test_passes(): ...
"""


def run(*words: str | Path, cwd: Path, **environ: str) -> subprocess.CompletedProcess[str]:
    """Runs a command with only the given variables, because those of an outer `.ci/run` or make would change it."""
    environ = {"PATH": os.environ["PATH"]} | environ
    return subprocess.run(words, cwd=cwd, env=environ, capture_output=True, text=True, check=False)


@pytest.fixture
def folders(tmp_path, monkeypatch):
    monkeypatch.setattr(shared, "SHARED", tmp_path / "shared")
    monkeypatch.setattr(shared, "DOWNLOADS", tmp_path / "downloads")
    monkeypatch.delenv(shared.REQUIRED, raising=False)  # with this variable, a missing file fails the test
    return write_files(tmp_path, {"shared/openapi/a": "", "downloads/openapi/a": "", "downloads/openapi/b": ""})


def outcome_of(name: str) -> Path | BaseException:
    """Returns the path of a shared file, or the skip or failure, which would otherwise end the calling test."""
    try:
        return shared.shared(name)
    except (pytest.skip.Exception, pytest.fail.Exception) as outcome:
        return outcome


def test_a_file_comes_from_the_shared_folder_then_from_the_downloads_or_the_test_is_skipped(folders):
    assert outcome_of("openapi/a") == folders / "shared/openapi/a"
    assert outcome_of("openapi/b") == folders / "downloads/openapi/b"
    assert isinstance(skip := outcome_of("openapi/c"), pytest.skip.Exception)
    assert "run make openapi" in skip.msg


@pytest.mark.usefixtures("folders")
@pytest.mark.parametrize("name", ["openapi/b", "openapi/c"])
def test_a_required_file_that_the_shared_folder_lacks_fails_the_test(monkeypatch, name):
    monkeypatch.setenv(shared.REQUIRED, "1")
    assert isinstance(outcome_of(name), pytest.fail.Exception)


@pytest.mark.sweep
@pytest.mark.core
def test_make_openapi_gets_the_pinned_revision_and_keeps_it_if_a_download_fails(tmp_path):
    origin = tmp_path / "origin"
    for text in ("pinned", "later"):
        write_files(origin, {"static/openapi/project.json": text})
        commit = "git init && git add . && git -c user.name=test -c user.email=test@example.com commit -m change"
        run("sh", "-c", commit, cwd=origin).check_returncode()
    pinned = run("git", "rev-parse", "HEAD~", cwd=origin).stdout.strip()
    for revision, succeeds in ((pinned, True), (pinned, True), ("1" * 40, False)):
        source = f"OPENAPI_URL={origin}", f"OPENAPI_REVISION={revision}"
        done = run("make", "-f", REPO_ROOT / "Makefile", "openapi", *source, cwd=tmp_path)
        assert (done.returncode == 0) is succeeds, done.stderr
        assert (tmp_path / shared.DOWNLOADS.name / f"openapi-{pinned[:7]}/project.json").read_text() == "pinned"


@pytest.mark.sweep
def test_a_run_with_xdist_workers_ends_with_one_line_for_each_reason_to_skip(tmp_path, pytestconfig):
    assert pytestconfig.pluginmanager.has_plugin("tests.support.skips")
    write_files(tmp_path, {"test_skipping.py": SKIPPING_TESTS})
    environ = {"PYTHONPATH": str(REPO_ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    done = run(sys.executable, "-m", "pytest", "-pxdist", "-ptests.support.skips", "-n1", cwd=tmp_path, **environ)
    assert done.stdout.splitlines()[-3:-1] == [  # the last line is pytest's summary
        "    3 skipped: needs a file: download it",
        "    1 skipped: needs a program: install it",
    ]


@pytest.fixture
def ci_run(tmp_path):
    """Runs a copy of `.ci/run` with a make that prints its target, and that fails for the target in FAILING."""
    make = 'echo "make $* required=${REQUIRE_SHARED:-0}"; echo "$1 in $PWD"; test "$1" != "${FAILING:-}"'
    for name, text in {"make": make, "micromamba": "", "python3": ""}.items():
        (write_files(tmp_path / "bin", {name: f"#!/bin/sh\n{text}\n"}) / name).chmod(0o755)
    shutil.copytree(REPO_ROOT / ".ci", tmp_path / "clone/.ci")
    environ = {"PATH": f"{tmp_path / 'bin'}:{os.environ['PATH']}", "HOME": str(tmp_path)}
    return lambda *words, **more: run(tmp_path / "clone/.ci/run", *words, cwd=tmp_path, **environ, **more)


def make_calls(done: subprocess.CompletedProcess[str]) -> list[str]:
    return [line for line in done.stdout.splitlines() if line.startswith("make ")]


@pytest.mark.sweep
@pytest.mark.core
def test_the_jobs_of_the_workflow_together_run_each_stage_once(ci_run):
    install, *stages = make_calls(ci_run())
    jobs = [make_calls(ci_run(group)) for group in json.loads(ci_run("--groups").stdout.removeprefix("groups="))]
    assert {job[0] for job in jobs} == {install}
    assert [stage for job in jobs for stage in job[1:]] == stages
    assert len(stages) + 1 == (REPO_ROOT / ".ci/run").read_text().count("stage make "), "a group is not in the list"


def test_the_commands_of_the_readme_run_in_a_temporary_copy_with_a_space_in_its_path(ci_run, tmp_path):
    folders = dict(re.findall(r"^(\S+) in (.*)$", ci_run("test", "demos").stdout, re.MULTILINE))
    assert folders["test"] == folders["demo"]
    assert " " in Path(folders["test"]).name
    assert not Path(folders["test"]).exists()
    assert folders["docs"] == str(tmp_path / "clone")


def test_the_ci_stops_at_a_failed_stage_and_refuses_an_unknown_group(ci_run):
    failed, unknown = ci_run(FAILING="test"), ci_run("tests")
    assert (failed.returncode, make_calls(failed)[-1]) == (1, "make test required=0")
    assert (unknown.returncode, make_calls(unknown)) == (2, [])


def test_the_ci_requires_the_shared_files_only_if_their_folder_exists(ci_run, tmp_path):
    assert make_calls(ci_run("sweep"))[-1] == "make sweep TURN=0 required=0"
    (tmp_path / "shared").mkdir()
    assert make_calls(ci_run("sweep"))[-1] == "make sweep TURN=0 required=1"


def test_the_turn_follows_the_commit_and_the_printed_command_repeats_it(ci_run, tmp_path):
    commit = "git -c user.name=test -c user.email=test@example.com commit --allow-empty -m change"
    run("sh", "-c", f"git init && {commit} && {commit}", cwd=tmp_path / "clone").check_returncode()
    failed = ci_run("sweep", FAILING="sweep")
    assert make_calls(failed)[-1] == "make sweep TURN=2 required=0"

    run("sh", "-c", commit, cwd=tmp_path / "clone").check_returncode()
    assert make_calls(ci_run("sweep"))[-1] == "make sweep TURN=3 required=0"
    printed_arguments = failed.stdout.splitlines()[-1].partition(".ci/run ")[2].split()
    assert make_calls(ci_run(*printed_arguments)) == make_calls(failed)


@pytest.mark.sweep
@pytest.mark.core
def test_the_flag_and_the_variable_of_the_workflows_both_run_everything(ci_run):
    calls = make_calls(ci_run("--all"))
    assert calls == make_calls(ci_run(TURN="all"))
    assert {call.split()[1] for call in calls if "TURN=all" in call} == {"sweep", "campaign", "e2e"}


@pytest.mark.parametrize("arguments", [["--turn"], ["--turn", "sweep"], ["--turn=-1"], ["--turn="]])
def test_the_ci_refuses_a_wrong_turn_before_its_first_stage(ci_run, arguments):
    done = ci_run(*arguments)
    assert (done.returncode, make_calls(done)) == (2, [])
    assert "the number that the CI has printed" in done.stderr
