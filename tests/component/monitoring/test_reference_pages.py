"""The reference pages of the Component operator name all its states, reasons and annotations."""

from __future__ import annotations

import pytest

from hooks.component.model import names
from hooks.component.model.status import Reason, State
from tests.support.pages import REPO_ROOT

PAGES = REPO_ROOT / "docs/reference/component-operator"


@pytest.mark.quick
def test_every_state_and_reason_has_a_row() -> None:
    text = (PAGES / "states.md").read_text()
    assert [word for word in (*State, *Reason) if f"| `{word}` |" not in text] == []


@pytest.mark.quick
def test_every_annotation_has_a_row_or_is_listed_as_written_by_the_operator() -> None:
    text = (PAGES / "annotations.md").read_text()
    known = {value.partition(names.PREFIX)[2] for value in vars(names).values() if isinstance(value, str)}
    known -= {"", "result"}  # "" stands for constants without the prefix, and "result" is a finalizer
    assert "drift" in known
    operator_section = text.partition("## Written by the operator")[2].partition("\n## ")[0]
    assert [name for name in known if f"| `{name}` |" not in text and f"`{name}`" not in operator_section] == []
