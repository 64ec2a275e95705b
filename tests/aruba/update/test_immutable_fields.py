"""Tests edits of immutable fields after the create.

The API server rejects them. If an edit gets through, the object reports it, and restoring the old value clears the
message. The operator never recreates a resource.
"""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import pytest

from hooks.aruba.manifests import crds
from tests.aruba.kinds.update_requests import check_request
from tests.support import kinds
from tests.support.checks import OWNER_TAG, condition
from tests.support.console import last_call_number
from tests.support.edits import (
    ACTION_BY_REFERENCE_FIELD,  # the fields of a server that change by an action: a POST of their own, not a PUT
    as_cloud_value,  # a value of the spec in the form that `cloud_value` returns
    cloud_value,
    create_for_edits,
    edit,
    edit_values,  # the values that tests give to a mutable field, from tests/aruba/kinds/data
    initial_value,
    is_up_to_date,
    nest_value,  # turns a dotted field and a value into a part of a spec
    objects_for_edits,  # the additional objects, such as `next`, that edits of a server refer to
    try_patch,
)
from tests.support.fixed_fields import (
    IMMUTABLE_FIELDS,
    extra_objects,  # the objects that must exist for a reference to another name
    immutable_fields,
    other_value,  # a value that the schema accepts and that differs from the subject's
    referenced_resource_id,
    refused_fields,  # the immutable fields, except those whose edit replaces the resource
)
from tests.support.kinds import live_subject, subject_message
from tests.support.manifests import KIND_BY_REFERENCE_FIELD, name_of, ref
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind

CRDS_PATH = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
TRANSITION_RULES = "x-kubernetes-validations"
KINDS_WITH_IMMUTABLE_FIELDS = [kind for kind in kinds.WITH_ID if any(name == kind for name, _ in IMMUTABLE_FIELDS)]
SHARED_FIELDS = ("region", "zone", "projectReference", "vpcReference")
"""Fields that must agree with the referenced objects, so tests edit all of these objects."""


async def create_with_alternatives(system: System, kind: str, fields: list[str]) -> str:
    """Creates the subject and the objects that other values of these fields refer to. Returns its resource ID."""
    found = [item for field in fields for item in extra_objects(kind, field, other_reference_name(kind, field))]
    unique = {(item["kind"], name_of(item)): item for item in found}
    await system.apply(
        *kinds.prerequisites(kind), *unique.values(), *objects_for_edits(kind, "securityGroupReferences")
    )
    await system.until(system.all_active)
    await system.apply_until_active(kinds.subject(kind))
    return str((await live_subject(system, kind))["status"]["resourceID"])


def other_reference_name(kind: str, field: str) -> str:
    """Returns the name of the object that the field's other value refers to, or "" if the field is no reference."""
    value = other_value(kind, field)
    return value["name"] if isinstance(value, dict) else ""


@asynccontextmanager
async def system_without_transition_rules(kind: str, fields: list[str]) -> AsyncIterator[tuple[System, str]]:
    """Creates the subject and removes the transition rules from the CRDs, as with an old API server."""
    async with running_system() as system:
        await system.set_quirks(dropsTags={})  # by default, the cloud drops the tags of a SecurityRule
        resource_id = await create_with_alternatives(system, kind, fields)
        for crd in crds(system.catalog):
            crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"].pop(TRANSITION_RULES, None)
            url = f"{CRDS_PATH}/{crd['metadata']['name']}"
            live = (await system.kube.get(url)).json()["metadata"]
            crd["metadata"]["resourceVersion"] = live["resourceVersion"]
            response = await system.kube.put(url, json=crd)
            assert response.status_code == 200, response.text
        yield system, resource_id


async def edit_with_prerequisites(system: System, kind: str, field: str, value: Any, mutable_spec: Object) -> None:
    """Edits the subject, and first the objects that must agree with it."""
    for item in [*kinds.prerequisites(kind), *objects_for_edits(kind, *mutable_spec)] if field in SHARED_FIELDS else []:
        if field in item["spec"]:
            await system.patch(item["kind"], name_of(item), {"spec": {field: value}})
    await system.patch(kind, kinds.name(kind), {"spec": {**nest_value(field, value), **mutable_spec}})


async def as_in_message(system: System, field: str, value: Any) -> str:
    """Returns a value as the status message shows it. For a reference, that is the ID of the resource."""
    if field in KIND_BY_REFERENCE_FIELD:
        return await referenced_resource_id(system, field, value)
    return ", ".join(value) if isinstance(value, list) else str(value)


def status_summary(item: Object) -> tuple[str, ...]:
    """Returns the phase, the status and reason of Ready, and the statuses of Stalled and ChangeRefused."""
    ready, stalled, refused = (condition(item, name) for name in ("Ready", "Stalled", "ChangeRefused"))
    phase = item["status"]["phase"]
    return phase, ready["status"], ready["reason"], stalled["status"], refused.get("status", "")


REFUSED = ("Active", "False", "ChangeRefused", "True", "True")
"""A value of `status_summary`, like `AVAILABLE`."""
AVAILABLE = ("Active", "True", "Available", "False", "False")


async def has_status(system: System, kind: str, wanted: tuple[str, ...]) -> bool:
    item = await live_subject(system, kind)
    return status_summary(item) == wanted and item["status"]["observedGeneration"] == item["metadata"]["generation"]


async def count_events(system: System, kind: str, reason: str) -> int:
    """Returns how often an Event with this reason was written for the subject."""
    return sum(event.get("count", 1) for event in await system.events(kind=kind, name=kinds.name(kind), reason=reason))


def mutable_edit(kind: str, turn: int) -> Object:
    """Returns a mutable field with a value that changes in each `turn`, to patch along with an immutable field."""
    if not kinds.KINDS[kind].mutable:
        return {}
    if kind == "CloudServer":
        return {"securityGroupReferences": [ref("shop"), ref("next")] if turn % 2 == 0 else [ref("shop")]}
    return {"tags": [f"turn-{turn}"]}


@pytest.mark.parametrize("kind", KINDS_WITH_IMMUTABLE_FIELDS)
@pytest.mark.field_case(69)
async def test_an_edit_of_an_immutable_field_that_bypasses_the_schema_is_reported(kind: str) -> None:
    """The message names the field and both values until the old value is restored. Other changes are applied."""
    async with system_without_transition_rules(kind, immutable_fields(kind)) as (system, resource_id):
        count = len(await system.resources(include_deleted=True))
        skipped = (("DBaaS", "elasticIPReference"), ("ScheduledJob", "region"))  # the cloud does not show these
        skipped += (("VPCPeering", "region"), ("VPCPeeringRoute", "region"))
        skipped += (("VPCPeeringRoute", "vpcReference"),)  # the same edit everywhere would move the remote subnet too
        skipped += (("DBaaSBackup", "dbaasReference"),)  # it must agree with the database
        for turn, field in enumerate(name for name in refused_fields(kind) if (kind, name) not in skipped):
            since, before = await last_call_number(system), initial_value(kind, field)
            mutable_spec = mutable_edit(kind, turn)
            await edit_with_prerequisites(system, kind, field, other_value(kind, field), mutable_spec)
            await system.until(lambda: has_status(system, kind, REFUSED), within=30)
            message = await subject_message(system, kind)
            actual = before if before is not None else CLOUD_DEFAULTS[field]
            values = [await as_in_message(system, field, value) for value in (other_value(kind, field), actual)]
            if kinds.KINDS[kind].by_name[field] in kinds.KINDS[kind].rebuild_fields:
                values = ["spec.rebuildPolicy"]  # the message says how to allow this edit instead
            for part in (f"spec.{field}", *values):
                assert part.lower() in message.lower()
            await asyncio.sleep(20)
            assert await has_status(system, kind, REFUSED)
            for name, value in mutable_spec.items():
                assert cloud_value(system, kind, resource_id, name) == await as_cloud_value(system, name, value)
            assert len(await system.writes(since)) == len(mutable_spec)
            assert await count_events(system, kind, "ChangeRefused") == turn + 1
            await edit_with_prerequisites(system, kind, field, before, mutable_spec)
            await system.until(lambda: has_status(system, kind, AVAILABLE), within=30)
            assert len(await system.writes(since)) == len(mutable_spec)
        assert (await live_subject(system, kind))["status"]["resourceID"] == resource_id
        assert len(await system.resources(include_deleted=True)) == count


CLOUD_DEFAULTS = {"type": "Standard"}
"""The cloud's value for each field that the subject omits."""


@pytest.mark.core
@pytest.mark.field_case(69)
async def test_a_smaller_size_that_bypasses_the_schema_is_reported() -> None:
    """It is reported like an immutable field. The tags of the same edit are sent with the real size."""
    async with system_without_transition_rules("BlockStorage", fields=[]) as (system, resource_id):
        since = await last_call_number(system)
        await system.patch("BlockStorage", "shop", {"spec": {"sizeGB": 39, "tags": ["smaller-one"]}})
        await system.until(lambda: has_status(system, "BlockStorage", REFUSED), within=20)
        message = await subject_message(system, "BlockStorage")
        assert "spec.sizeGB is 39, the cloud has 40" in message
        [put] = await system.writes(since)
        assert (put["status"], put["requestBody"]["properties"]["sizeGb"]) == (202, 40)
        assert cloud_value(system, "BlockStorage", resource_id, "tags") == ["smaller-one"]
        await edit(system, "BlockStorage", "sizeGB", 40)
        await system.until(lambda: has_status(system, "BlockStorage", AVAILABLE), within=20)
        assert len(await system.writes(since)) == 1


@pytest.mark.field_case(21)
async def test_a_server_changes_only_through_actions() -> None:
    """Each action sends only what has changed. The API server rejects other edits. No PUT or power-off is sent."""
    kind = "CloudServer"
    wanted = {field: edit_values(kind, field)[0] for field in ACTION_BY_REFERENCE_FIELD}
    async with running_system() as system:
        resource_id = await create_for_edits(system, kind, *ACTION_BY_REFERENCE_FIELD)
        since = await last_call_number(system)
        await system.patch(kind, kinds.name(kind), {"spec": wanted})
        await system.until(lambda: is_up_to_date(system, kind), within=60)
        calls = await system.writes(since)
        assert [call["path"].rsplit("/", 1)[1] for call in calls] == [
            action.name for action in ACTION_BY_REFERENCE_FIELD.values()
        ]
        for call, field in zip(calls, ACTION_BY_REFERENCE_FIELD, strict=True):
            await check_request(system, kind, field, initial_value(kind, field), call)
            assert cloud_value(system, kind, resource_id, field) == await as_cloud_value(system, field, wanted[field])
        for field in ("zone", "flavorName"):
            response = await try_patch(system, kind, {field: other_value(kind, field)})
            assert response.status_code == 422
            assert f"{field} cannot be changed once the resource exists" in response.json()["message"]
        await asyncio.sleep(60)
        assert len(await system.writes(since)) == len(ACTION_BY_REFERENCE_FIELD)


@pytest.mark.field_case(23)
async def test_a_security_rule_changes_only_its_metadata() -> None:
    """New tags are one PUT with name, tags and the unchanged properties. The rule keeps its ID."""
    async with system_without_transition_rules("SecurityRule", fields=[]) as (system, resource_id):
        since = await last_call_number(system)
        await edit(system, "SecurityRule", "tags", ["web-front"])
        await system.until(lambda: is_up_to_date(system, "SecurityRule"), within=20)
        [put] = await system.writes(since)
        assert (put["method"], put["status"], list(put["requestBody"])) == ("PUT", 200, ["metadata", "properties"])
        [post] = await kinds.create_requests(system, "SecurityRule")
        created = post["requestBody"]["properties"]
        as_read = {**created, "target": {**created["target"], "kind": "IP"}}  # the cloud returns `IP` for `Ip`
        assert put["requestBody"]["properties"] == as_read
        metadata = put["requestBody"]["metadata"]
        assert sorted(metadata) == ["name", "tags"]
        assert [tag for tag in metadata["tags"] if not OWNER_TAG.fullmatch(tag)] == ["web-front"]
        await asyncio.sleep(120)
        assert len(await system.writes(since)) == 1
        assert [row["id"] for row in await kinds.resources_ever_created(system, "SecurityRule")] == [resource_id]
