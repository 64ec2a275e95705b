"""The caches of `typing` never give a field the mark of another field."""

from typing import Annotated, get_args

import pytest

from hooks.aruba.model import marks

MARKS = [cls for cls in vars(marks).values() if isinstance(cls, type) and cls.__module__ == marks.__name__]


def example(cls):
    return cls(*["x"] * len(cls._fields))


@pytest.mark.parametrize("cls", dict.fromkeys(MARKS))
def test_a_mark_equals_only_marks_of_its_class(cls):
    assert {other for other in MARKS if example(cls) == example(other)} == {cls}
    assert {other for other in MARKS if example(cls) != example(other)} == set(MARKS) - {cls}


def test_annotations_keep_marks_that_have_the_same_values():
    for cls in MARKS:
        annotated, _ = get_args(Annotated[int, example(cls)] | None)
        assert type(annotated.__metadata__[0]) is cls
