"""The former names of options in `hooks.aruba.model`, which were released, work as aliases of the current names."""

from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest

from hooks.aruba import model
from hooks.aruba.kinds.vpc import VPC

build_kind = partial(model.Kind, VPC.names, VPC.spec, VPC.status, VPC.collection, VPC.sample)
RENAMED_OPTIONS = pytest.mark.parametrize(
    ("build", "released", "current", "value"),
    [
        (build_kind, "precious", "irreplaceable", True),
        (build_kind, "patience", "max_job_duration", timedelta(minutes=5)),
        (build_kind, "goes_last", "deleted_last", True),
        (partial(model.Put, ("tags",)), "doubtful", "may_be_ignored", ("tags",)),
        (partial(model.Refusal, "not found", str), "early", "temporary_for", timedelta(minutes=5)),
    ],
)


@RENAMED_OPTIONS
def test_a_released_name_sets_and_reads_the_option(build, released, current, value) -> None:
    declaration = build(**{released: value})
    assert declaration == build(**{current: value}) != build()
    assert getattr(declaration, released) == value


@RENAMED_OPTIONS
def test_a_released_name_changes_the_option_in_a_copy(build, released, current, value) -> None:
    original = build()
    copy_with = original._replace if isinstance(original, tuple) else partial(replace, original)
    assert copy_with(**{released: value}) == build(**{current: value})


@RENAMED_OPTIONS
def test_both_names_of_an_option_are_refused_together(build, released, current, value) -> None:
    with pytest.raises(TypeError, match=f"got both {current} and its alias {released}: remove {released}"):
        build(**{released: value, current: value})


def test_the_released_names_of_marks_are_aliases() -> None:
    assert (model.Seen, model.Follows) == (model.ReadBy, model.DefaultFrom)  # marks annotate the fields of a model
