"""A reference leads to the Namespace that it names, whenever its target appears or changes."""

from __future__ import annotations

import asyncio
from datetime import datetime

import pytest

from hooks.fakes.aruba_cloud import FAST, Timings
from hooks.fakes.aruba_cloud.transitions import AfterSeconds
from tests.support import kinds
from tests.support.history import History, recording
from tests.support.kinds import live_subject, subject_message, subject_status
from tests.support.manifests import KIND_BY_REFERENCE_FIELD, name_of, references
from tests.support.reports import parse_log
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind

OTHER_NAMESPACE = "team-green"
SLOW_CREATES = {
    kind: {**durations, "create": AfterSeconds(7)}
    for kind, durations in FAST.durations.items()
    if kind in kinds.WITH_STATE  # the other kinds are ready as soon as they exist
}
SLOW_CREATE_TIMINGS = Timings({**FAST.durations, **SLOW_CREATES})  # how long each operation of the cloud takes
NAME_ANNOTATION = "arubacloud.com/resource-name"


def move_to_other_namespace(item: Object) -> Object:
    item["metadata"]["namespace"] = OTHER_NAMESPACE
    return refer_to_other_namespace(item)


def refer_to_other_namespace(item: Object) -> Object:
    for _, found in references(item):  # the name of each field, and the reference in it
        found["namespace"] = OTHER_NAMESPACE
    return item


def prerequisites_in_other_namespace(kind: str) -> list[Object]:
    """Returns what the subject needs, in the other Namespace but with the same names."""
    items = [move_to_other_namespace(item) for item in kinds.prerequisites(kind)]
    for item in items:
        if item["kind"] == "Project":
            item["metadata"]["annotations"] = {NAME_ANNOTATION: "green-shop"}  # project names are unique in the cloud
    return items


def references_as_in_messages(kind: str) -> list[str]:
    """Returns the subject's references in the form in which a message names them."""
    return [
        f"{KIND_BY_REFERENCE_FIELD[field]} {OTHER_NAMESPACE}/{found['name']}"
        for field, found in references(refer_to_other_namespace(kinds.subject(kind)))
    ]


async def referenced_ids(system: System, kind: str, namespace: str) -> set[str]:
    named, fields = references(kinds.subject(kind)), kinds.KINDS[kind].by_name  # the declared fields of the spec
    # Only the subnets of a route have `within`. A request contains their address ranges instead of their IDs.
    found = [(KIND_BY_REFERENCE_FIELD[field], target["name"]) for field, target in named if not fields[field].within]
    with_id = [(target, name) for target, name in found if target in kinds.WITH_ID]  # a database is sent by its name
    return {str((await system.status(target, name, namespace))["resourceID"]) for target, name in with_id}


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.not_for_restore_kinds  # kinds that overwrite data from a backup
@pytest.mark.field_case(101)
async def test_an_object_of_the_same_name_in_the_own_namespace_is_not_used(kind: str) -> None:
    """The object waits for its references in the other Namespace and names them.

    It is created within seconds after the last one is Active, not at the next periodic reconcile.
    """
    async with running_system(timings=SLOW_CREATE_TIMINGS) as system:
        await kinds.create_prerequisites(system, kind)
        await system.apply(refer_to_other_namespace(kinds.subject(kind)))
        await asyncio.sleep(100)
        status = await subject_status(system, kind)
        assert status["phase"] == "Pending"
        assert [
            name for name in references_as_in_messages(kind) if f"{name} does not exist" not in status["message"]
        ] == []
        assert await kinds.create_requests(system, kind) == []
        async with recording(system) as history:
            await system.apply_until_active(*prerequisites_in_other_namespace(kind))
        [post] = await kinds.create_requests(system, kind)
        sent = f"{post['path']} {post['requestBody']}"
        wanted_ids, local_ids = (
            await referenced_ids(system, kind, OTHER_NAMESPACE),
            await referenced_ids(system, kind, "default"),
        )
        assert [item for item in wanted_ids if item not in sent] == []
        assert [item for item in local_ids if item in sent] == []
        sent_at = datetime.fromisoformat(post["time"])
        referenced = {(KIND_BY_REFERENCE_FIELD[field], to["name"]) for field, to in references(kinds.subject(kind))}
        needed = {(item["kind"], name_of(item)) for item in kinds.prerequisites(kind)}  # a registry also needs rules
        assert sent_at >= time_of_last_active(history, referenced)
        assert (sent_at - time_of_last_active(history, needed)).total_seconds() < 2


def time_of_last_active(history: History, names: set[tuple[str, str]]) -> datetime:
    """Returns the time at which the last of these objects became Active in the other Namespace."""
    first: dict[tuple[str, str], datetime] = {}
    for version in history.versions:
        key = (version.kind, version.name)
        if version.meta["namespace"] == OTHER_NAMESPACE and key in names and version.phase == "Active":
            first.setdefault(key, version.at)
    assert first.keys() == names
    return max(first.values())


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.field_case(101)
async def test_only_changes_in_the_referenced_namespace_trigger_a_reconcile(kind: str) -> None:
    """A change of the referenced object appears in the message within a second.

    A change of an object with the same name in the own Namespace triggers nothing. Unknown annotations have no effect.
    """
    async with running_system() as system:
        await kinds.create_prerequisites(system, kind)
        await system.apply(refer_to_other_namespace(kinds.subject(kind)))
        await asyncio.sleep(40)
        before = await subject_status(system, kind)
        passes = await count_passes(system, kind)
        await system.patch("Project", "shop", {"metadata": {"labels": {"touched": "yes"}}})
        await asyncio.sleep(1)
        assert await count_passes(system, kind) == passes
        await system.patch(
            kind, kinds.name(kind), {"metadata": {"annotations": {"example.com/project": "default/shop"}}}
        )
        await asyncio.sleep(1)
        assert await subject_status(system, kind) == before
        await system.set_quirks(neverSettle="VPC")  # its operations never finish
        project = next(item for item in prerequisites_in_other_namespace(kind) if item["kind"] == "Project")
        project["spec"]["tags"] = ["not fit"]  # an invalid tag, so that the Project fails
        await system.apply(project)
        await asyncio.sleep(1)
        message = await subject_message(system, kind)
        assert f"Project {OTHER_NAMESPACE}/shop has failed" in message
        await system.patch("Project", "shop", {"spec": {"tags": []}}, OTHER_NAMESPACE)
        await asyncio.sleep(2)
        message = (await subject_status(system, kind)).get("message", "")
        assert f"Project {OTHER_NAMESPACE}/shop" not in message


async def count_passes(system: System, kind: str) -> int:
    """Returns how often the subject was reconciled, according to the log."""
    uid = (await live_subject(system, kind))["metadata"]["uid"]
    return sum(record["message"] == "pass" and uid in str(record) for record in parse_log(system.log))
