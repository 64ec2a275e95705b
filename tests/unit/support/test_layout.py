"""The rules for the layout of the tests, and for what they take for a warning."""

import re

import pytest

from tests.support.pages import REPO_ROOT, warnings_in

_IMPORT_OF_A_TEST = re.compile(r"^\s*(?:from|import) tests\b[\w.]*(?:\.| import (?:\w+, )*)test_\w+", re.MULTILINE)
_IMPORT_OF_COMPARISONS = re.compile(r"^\s*(?:from|import) comparisons\b", re.MULTILINE)


@pytest.mark.sweep
@pytest.mark.core
def test_no_module_imports_a_test_module():
    """What two test modules need belongs in a module beside them, or in tests/support."""
    files = (file for folder in ("tests", "benchmarks", "comparisons") for file in (REPO_ROOT / folder).rglob("*.py"))
    assert [str(file) for file in files if _IMPORT_OF_A_TEST.search(file.read_text(encoding="utf-8"))] == []


def test_neither_the_benchmarks_nor_what_they_use_imports_the_comparisons():
    """The comparisons import the benchmarks. What both need belongs in tests/support or tests/e2e/controlplane."""
    folders = ("benchmarks", "tests/support", "tests/e2e/controlplane")
    files = (file for folder in folders for file in (REPO_ROOT / folder).rglob("*.py"))
    assert [str(file) for file in files if _IMPORT_OF_COMPARISONS.search(file.read_text(encoding="utf-8"))] == []


def test_the_log_of_kubectl_is_no_warning_of_ours():
    log = 'I0105 03:12:45.123456    4711 reflector.go:556] "Warning: watch ended with error" type="*v1.Object"'
    ours = "Warning: Project db: the name 'db' is invalid in the cloud"
    assert warnings_in(f"{log}\nproject/db created\n{ours}\n") == [ours]
