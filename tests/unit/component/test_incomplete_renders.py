"""A render that may be incomplete neither prunes nor overwrites."""

import re
from types import SimpleNamespace

import pytest

from hooks.component.controllers.desired.completeness import check_complete
from hooks.component.model.names import CONFIRM
from hooks.component.render.process import RenderResult
from tests.unit.component.engine.deletions import CRD, PVC, component, live, record, snapshot

VOLUME = live(PVC)
CONFIG = live("ConfigMap")
DEFINITION = live(CRD)


def check(applied, rendered, result, digest="digest", **fields):
    owner = component(*(record(obj, since=None) for obj in applied), **fields)
    desired = {key: obj._replace(digest=digest) for key, obj in snapshot((), rendered).dependents.items()}
    return check_complete(owner, SimpleNamespace(rendered=RenderResult([], **result), objects=desired, hook_names=()))


@pytest.mark.parametrize(
    ("applied", "rendered", "is_refused"),
    [([VOLUME], [], True), ([DEFINITION], [], True), ([VOLUME, DEFINITION], [DEFINITION], True), ([], [], False)],
)
def test_a_source_without_manifests_removes_nothing(applied, rendered, is_refused):
    assert bool(check(applied, rendered, {"blank": True})) == is_refused
    assert check(applied, rendered, {}) is None


def test_the_confirmation_of_an_empty_source_counts_only_for_the_same_component_revision_and_objects():
    blank = {"blank": True}
    token = re.search(r"empty:\w+", str(check([CONFIG], [], blank).message))[0]
    confirmed = {CONFIRM: token}
    assert check([CONFIG], [], blank, annotations=confirmed) is None
    assert check([CONFIG, VOLUME], [], blank, annotations=confirmed)
    assert check([CONFIG], [], blank, annotations=confirmed, uid="uid-other")
    assert check([CONFIG], [], blank, annotations=confirmed, status={"lastAppliedRevision": "later"})


@pytest.mark.parametrize(
    ("rendered", "digest", "is_refused"),
    [([CONFIG], "digest", True), ([VOLUME], "changed", True), ([VOLUME, CONFIG], "digest", False)],
)
def test_nothing_is_removed_or_changed_while_an_api_group_is_down(rendered, digest, is_refused):
    assert bool(check([VOLUME], rendered, {"unavailable": ("x.io",)}, digest)) == is_refused
