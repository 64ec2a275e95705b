"""Each promise in the tables of this folder has a test."""

import re
from pathlib import Path

import pytest

from tests.support.pages import REPO_ROOT

ROW = re.compile(r"^\| [A-Z]{2}-\d+.*", re.MULTILINE)
NAMED_TEST = re.compile(r"`(tests/[\w/]+\.py)::(\w+)`")


@pytest.mark.quick
@pytest.mark.parametrize("page", ["aruba-operator.md", "component-operator.md"])
def test_every_row_names_an_existing_test(page):
    rows = ROW.findall(Path(__file__).with_name(page).read_text(encoding="utf-8"))
    assert rows
    for row in rows:
        tests = NAMED_TEST.findall(row)
        assert tests, f"this promise has no test: {row}"
        for path, name in tests:
            is_defined = f"def {name}(" in (REPO_ROOT / path).read_text(encoding="utf-8")
            assert is_defined, f"{path} has no test {name}"
