"""The comparison of the object in a webhook call with the live object of the same version."""

from __future__ import annotations

from copy import deepcopy
from typing import Any

import pytest

from hooks.common.kube_types.results import Stale
from hooks.common.reconcile.fencing import SchemaChanged, check_fresh, patch_if_fresh, patch_metadata
from hooks.common.webhook_api.requests import Parent  # Metacontroller's name for the object of a webhook call
from tests.support.types import Object

LIVE: Object = {
    "apiVersion": "arubacloud.com/v1alpha1",
    "kind": "VPC",
    "metadata": {
        "name": "net-a",
        "namespace": "team-blue",
        "uid": "u-1",
        "resourceVersion": "7",
        "generation": 2,
        "creationTimestamp": "2026-07-01T08:00:00Z",
        "labels": {"team": "blue"},
        "annotations": {"arubacloud.com/mode": "manage"},
        "finalizers": ["one"],
    },
    "spec": {"tenant": "t-100", "tags": ["one-tag"], "projectReference": {"name": "shop", "namespace": "team-blue"}},
    "status": {"phase": "Pending", "conditions": [{"type": "Pending", "status": "True"}]},
}


class FakeKube:
    def __init__(self, found: Object | None = LIVE) -> None:
        self._found = found

    async def get_object(self, *_where: Any) -> Object | None:
        return self._found


async def compare_with_live(object_in_call: Object) -> Any:
    parent = Parent.model_validate(object_in_call)
    kube: Any = FakeKube()
    return await check_fresh(kube, "vpcs", parent, compare_content=True)


def with_change(part: str, **changes: Any) -> Object:
    """Returns the live object with changes in its metadata, spec or status. None removes a field."""
    changed = deepcopy(LIVE)
    changed[part] = {name: value for name, value in {**changed[part], **changes}.items() if value is not None}
    return changed


async def test_other_managed_fields_are_no_difference() -> None:
    assert await compare_with_live(with_change("metadata", managedFields=[{"manager": "kubectl"}])) is None


async def test_an_equal_object_is_accepted() -> None:
    assert await compare_with_live(deepcopy(LIVE)) is None


@pytest.mark.parametrize(
    "changes",
    [
        {"generation": 3},
        {"creationTimestamp": "1999-01-01T00:00:00Z"},
        {"creationTimestamp": None},
        {"labels": {"team": "green"}},
        {"labels": None},
        {"annotations": {"arubacloud.com/mode": "manage", "more": ""}},
        {"finalizers": ["one", "two"]},
    ],
)
async def test_different_metadata_is_stale(changes: Object) -> None:
    """A forged generation or creation time must not end a backoff, or decide which object keeps a resource."""
    assert isinstance(await compare_with_live(with_change("metadata", **changes)), Stale)


@pytest.mark.parametrize(
    "object_in_call",
    [
        with_change("spec", tenant="t-200"),
        with_change("spec", tags=["one-tag", "two-tags"]),
        with_change("spec", projectReference={"name": "other"}),
        with_change("status", phase="Active"),
        with_change("status", conditions=[{"type": "Pending", "status": "False"}]),
    ],
)
async def test_different_values_are_stale(object_in_call: Object) -> None:
    assert isinstance(await compare_with_live(object_in_call), Stale)


@pytest.mark.parametrize(
    "object_in_call",
    [
        with_change("spec", tags=None),
        with_change("spec", colour="blue"),
        with_change("spec", projectReference={"name": "shop"}),
        with_change("status", conditions=[{"type": "Pending"}]),
    ],
)
async def test_missing_or_additional_fields_mean_another_schema(object_in_call: Object) -> None:
    """A change of the CRD prunes or defaults fields without a new resourceVersion. The live object is used instead."""
    assert await compare_with_live(object_in_call) == SchemaChanged(LIVE)


@pytest.mark.parametrize(
    ("found", "result"),
    [
        (None, Stale),
        (with_change("metadata", uid="u-2"), Stale),
        (with_change("metadata", resourceVersion="8"), Stale),
        (with_change("metadata", deletionTimestamp="2026-07-01T09:00:00Z"), Stale),
    ],
)
async def test_a_call_is_fresh_only_if_the_same_version_of_the_same_object_is_read(found, result):
    assert isinstance(await check_fresh(FakeKube(found), "vpcs", Parent.model_validate(LIVE)), result)


async def test_an_object_without_a_version_is_not_patched():
    parent = Parent.model_validate(with_change("metadata", resourceVersion=None))
    assert isinstance(await patch_metadata(FakeKube(), "vpcs", parent, {"a": "b"}, {}), Stale)


async def test_a_forged_call_is_not_patched_when_the_conditional_patch_does_not_apply():
    class UnequalKube(FakeKube):
        async def patch_if_equal(self, *_arguments):
            return None

    forged = Parent.model_validate(with_change("spec", tenant="t-200"))
    assert isinstance(await patch_if_fresh(UnequalKube(), "vpcs", forged, {"a": "b"}, {}), Stale)
