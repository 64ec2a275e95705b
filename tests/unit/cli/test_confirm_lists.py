"""A later answer must neither lose the list of an earlier one, nor inherit a list that has nothing to do with it."""

from types import SimpleNamespace

import pytest

from hooks.cli.commands.confirm.review import Change, _complete_keeping, _limit_tokens, annotation_patch
from hooks.common.kube_types.confirmed_data import ConfirmedData
from hooks.component.model.names import CONFIRM

SHOWN = ConfirmedData(frozenset({"new"}))


def answered(earlier, deleting=False):
    return SimpleNamespace(raw={}, annotations={CONFIRM: earlier}, deleting=deleting)


@pytest.mark.parametrize(
    ("component", "expected"),
    [
        pytest.param(answered("a,only=old"), "a,only=new+old", id="the same object"),
        pytest.param(answered("b,only=old", deleting=True), "a,only=new+old", id="the same deletion"),
        pytest.param(answered("b,only=old"), "a,only=new", id="another pruning"),
    ],
)
def test_a_second_question_about_the_same_deletion_adds_to_the_list(component, expected):
    assert _limit_tokens(component, ["a", "data:x@1"], SHOWN) == expected


@pytest.mark.parametrize(("earlier", "expected"), [("a,only=old", "a,keep,only=old"), ("a", "a,keep")])
def test_the_answer_keep_leaves_an_earlier_consent_as_limited_as_it_was(earlier, expected):
    keeping = Change(answered(earlier), annotation_patch({CONFIRM: "a,keep"}))
    assert _complete_keeping(keeping).annotations == {CONFIRM: expected}
