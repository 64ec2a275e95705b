"""`make mutate` lists the bugs that the tests miss, and changes no file of the checkout."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.offline import write_files
from tests.support.pages import REPO_ROOT
from tools.mutate.mutants import SWITCH, Switch, rewrite
from tools.mutate.selection import SelectionError, select_lines

GUARD = """\
import os

def may_delete(is_ours, is_protected):
    return is_ours and not is_protected

def check_file(is_wrong):
    if is_wrong:
        os.remove("notes")
        os._exit(1)
"""
TESTS = """\
from hooks.guard import check_file, may_delete
runs = []

def test_only_our_objects_are_deleted():
    assert may_delete(True, False)
    assert not may_delete(False, False)

def test_without_an_assertion():
    may_delete(True, True)

def test_that_a_mutant_crashes():
    check_file(False)

def test_that_always_fails():
    assert may_delete(True, True)

def test_that_fails_when_repeated():
    runs.append(may_delete(True, True))
    assert len(runs) == 1
"""


@pytest.mark.parametrize(
    ("body", "original", "results"),
    [
        ("return one and not two", False, {"always true: not two": True}),
        ("return one or two", 1, {"always false: one": 2}),
        (
            "return [n for n in range(3) if n > one]",
            [2],
            {"always true: n > one": [0, 1, 2], "always false: n > one": []},
        ),
        (
            "return f'{one:02}/{two}'",
            "01/2",
            {"without the text of: {one:02}": "/2", "without the text of: {two}": "01/"},
        ),
        ("return f'only {one}'", "only 1", {}),
        ("return max((one, two))", 2, {"without the item: one": 2, "without the item: two": 1}),
        ("return dict(uid=one)", {"uid": 1}, {"without the argument: uid=one": {}}),
        (
            "return any(range(two))",
            True,
            {"always false: any(range(two))": False, "with any and all exchanged: any(range(two))": False},
        ),
        (
            "x = None; return x is False",
            False,
            {
                "always true: x is False": True,
                "with None taken for False: x is False": True,
                "True instead of False": False,
            },
        ),
        ("return one | two", 3, {"without the last operand of: one | two": 1}),
        ("one += two; return one", 3, {"without the statement: one += two": 1}),
    ],
)
def test_a_mutant_changes_the_result_only_while_it_is_switched_on(body, original, results):
    tree, mutants = rewrite("a.py", f"def run(one=1, two=2): {body}".encode(), [1])
    switch = Switch()
    module = {SWITCH: switch}
    exec(compile(tree, "a.py", "exec"), module)  # noqa: S102 - the code is that of this test
    assert module["run"]() == original
    found = {}
    for mutant in [mutant for mutant in mutants if mutant.key in switch.reached]:
        switch.active = mutant.key
        found[mutant.description] = module["run"]()
    assert found == results


@pytest.fixture
def project(tmp_path, monkeypatch):
    files = {"hooks/__init__.py": "", "hooks/guard.py": GUARD, "notes": "", "test_guard.py": TESTS}
    folder = write_files(tmp_path / "my project", files)
    shutil.copytree(REPO_ROOT / ".ci", folder / ".ci")
    monkeypatch.chdir(folder)
    commit = "git init && git add . && git -c user.name=test -c user.email=test@example.com commit -m first"
    subprocess.run(["sh", "-c", commit], env={"PATH": os.environ["PATH"]}, capture_output=True, check=True)
    return folder


def mutate(*arguments):
    environ = {"PATH": os.environ["PATH"], "PYTHONPATH": str(REPO_ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    command = [sys.executable, "-m", "tools.mutate", "--files=hooks", "--minutes=10", *arguments]
    return subprocess.run(command, env=environ, capture_output=True, text=True, check=False)


def test_the_changed_lines_and_new_files_are_selected(project):
    write_files(project, {"hooks/guard.py": GUARD.replace(" and ", " or "), "hooks/new file.py": "a = 1\nb = 2\n"})
    assert select_lines([], "HEAD") == {"hooks/guard.py": [4], "hooks/new file.py": [1, 2]}
    assert {mutant.line for mutant in rewrite("guard.py", GUARD.encode(), [4])[1]} == {4}


@pytest.mark.usefixtures("project")
@pytest.mark.parametrize(("path", "since"), [("hooks/missing.py", None), ("test_guard.py", None), ("hooks", "nothing")])
def test_a_wrong_file_or_commit_is_an_error(path, since):
    with pytest.raises(SelectionError, match=since or path):
        select_lines([Path(path)], since)


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.usefixtures("project")
def test_the_survivors_are_listed_and_the_checkout_is_unchanged():
    done = mutate()
    assert done.returncode == 1, done.stderr
    assert done.stdout.splitlines()[-7:] == [
        "Not used, because it has failed without a mutant: test_guard.py::test_that_always_fails",
        "Not used, because it has failed without a mutant: test_guard.py::test_that_fails_when_repeated",
        "hooks/guard.py:4:24: always true: not is_protected  [survived; tests passed: 1]",
        "hooks/guard.py:7:8: always false: is_wrong  [survived; no selected test has this case]",
        "hooks/guard.py:8:9: without the statement: os.remove('notes')  [survived; no selected test has this case]",
        "hooks/guard.py:9:9: without the statement: os._exit(1)  [survived; no selected test has this case]",
        "7 mutants: 3 killed, 4 survived, 0 undecided",
    ]
    assert subprocess.check_output(["git", "status", "--porcelain"]) == b""


@pytest.mark.sweep
def test_the_time_limit_ends_a_test_that_hangs(project):
    write_files(project, {"test_guard.py": "def test_hangs():\n    while True: pass\n"})
    done = mutate("--minutes=0.05")
    assert done.returncode == 2
    assert "Stopped before any mutant was tested" in done.stdout


@pytest.mark.sweep
def test_tests_that_cannot_be_collected_are_an_error(project):
    write_files(project, {"test_other.py": "import missing_module\n"})
    done = mutate()
    assert done.returncode == 2
    assert "missing_module" in done.stderr
