"""Responses may lack any member. An object then works, or says which member it needs (`hooks.aruba.needs`).

A *member* is a field of a response, by its dotted path. `stops` has the message of each step that waited for a member.

The simulator's quirk `omitted` removes any member from the responses of a kind. This module does that for each member
in turn, and runs an object's lifecycle: the CI runs a sample, and `make exhaustive` all of it. If the operator cannot
work without a member, add the member and its evidence to `hooks/aruba/needs.py`. The reference page and `probe` read
that table.
"""

from __future__ import annotations

import pytest

from tests.aruba.kinds.data import SHOP, kind_data  # SHOP refers to the object named shop
from tests.properties.omissions import (
    RESPONSE_TYPES,
    ObjectLifecycle,
    create_referenced_objects,
    is_needed,
    response_members,
)
from tests.support import kinds
from tests.support.adoption import adopt_subject, annotations_patch, set_tunnel_key
from tests.support.checks import assert_no_leftovers
from tests.support.edits import objects_for_edits
from tests.support.manifests import cloud_object
from tests.support.system import System, running_system

WITH_RESPONSES = [name for name, kind in kinds.KINDS.items() if not kind.invocation]  # not DBaaSRestore: only a POST


async def members_by_kind(system: System, kind: str) -> dict[str, list[str]]:
    """Prepares the system, and returns the members of the subject and of everything that it refers to."""
    await create_referenced_objects(system, kind)
    lifecycle = ObjectLifecycle(system, kind, number=0)  # creates, edits or deletes the object item-0
    await lifecycle.create()
    members = {name: await response_members(system, name) for name in system.plurals}
    await lifecycle.delete()
    return members


@pytest.mark.sample(6)
@pytest.mark.parametrize("kind", kinds.KINDS)
async def test_the_members_in_the_table_of_needs_are_enough(kind: str) -> None:
    async with running_system() as system:
        members = await members_by_kind(system, kind)
    pairs = ((name, member) for name in members for member in members[name])
    omitted = [{"kind": name, "member": member} for name, member in pairs if not is_needed(name, member)]
    assert omitted
    async with running_system() as system:  # the objects that the subject refers to never see these members either
        await system.set_quirks(omitted=omitted)
        await create_referenced_objects(system, kind)
        lifecycle = ObjectLifecycle(system, kind, number=1)
        await lifecycle.run(omitted)  # creates, edits and deletes the object
        assert lifecycle.stops == []
        if kind in ("VPCPeeringRoute", "VPNRoute"):  # the Project needs members to find what the cloud has added
            await system.set_quirks(omitted=[])
        if kind != "Project":
            await system.delete("Project", "shop")
            await system.until(system.all_gone, within=600, every=1)
        await assert_no_leftovers(system)


@pytest.mark.sample(1)
@pytest.mark.parametrize("kind", [name for name in WITH_RESPONSES if "tags" in kind_data(name).edits])
async def test_the_members_in_the_table_of_needs_are_enough_to_edit_an_adopted_resource(kind: str) -> None:
    """The operator has not sent the create, so it knows less about the hidden members."""
    async with running_system() as system:
        await adopt_subject(system, kind)
        await set_tunnel_key(system, kind)
        await system.apply_until_active(*objects_for_edits(kind, *kind_data(kind).edits))
        unneeded = [member for member in await response_members(system, kind) if not is_needed(kind, member)]
        await system.set_quirks(omitted=[{"kind": kind, "member": member} for member in unneeded])
        lifecycle = ObjectLifecycle(system, kind, number=0)
        lifecycle.name = kinds.name(kind)
        await lifecycle.edit()
        assert lifecycle.stops == []


@pytest.mark.sample(1)
@pytest.mark.parametrize("responses", [*RESPONSE_TYPES, "create-read-list"])  # the responses that lack the member
@pytest.mark.parametrize("kind", WITH_RESPONSES)
async def test_a_lifecycle_works_without_a_member_or_names_it(
    kind: str, responses: str, subtests: pytest.Subtests
) -> None:
    async with running_system() as system:
        for number, member in enumerate((await members_by_kind(system, kind))[kind], 1):
            lifecycle = ObjectLifecycle(system, kind, number)
            await lifecycle.run([{"kind": kind, "member": member, "responses": responses.split("-")}])
            with subtests.test(member):
                assert not lifecycle.stops or is_needed(kind, member), lifecycle.stops
                assert [message for message in lifecycle.stops if member not in message] == []


@pytest.mark.sample(1)
@pytest.mark.parametrize("kind", WITH_RESPONSES)
async def test_a_lost_response_and_a_missing_member_never_give_two_resources(
    kind: str, subtests: pytest.Subtests
) -> None:
    """Only a lost response needs tags, name and creation time. A message may name a property by its spec field."""
    async with running_system() as system:
        members = (await members_by_kind(system, kind))[kind]
        # Only the members of the first two levels.
        for number, member in enumerate((path for path in members if path.count(".") <= 1), 1):
            lifecycle = ObjectLifecycle(system, kind, number)
            await lifecycle.run([{"kind": kind, "member": member}], lose_response=True)
            with subtests.test(member):
                names = (member, member.replace("properties", "spec"))
                assert [message for message in lifecycle.stops if not any(name in message for name in names)] == []


@pytest.mark.kinds("SecurityRule", "DBaaSGrant", "DBaaSRestore")
@pytest.mark.parametrize(
    ("related_kind", "member", "kind", "spec"),
    [
        ("ElasticIP", "properties.address", "SecurityRule", {"target": {"type": "Ip", "elasticIPReference": SHOP}}),
        ("DBaaS", "properties.nodes.privateIp", "DBaaSGrant", {"connectionSecret": {"name": "login"}}),
        ("DBaaSBackup", "properties.dbaas.uri", "DBaaSRestore", {}),
        ("DBaaSBackup", "properties.database.name", "DBaaSRestore", {}),
    ],
)
async def test_an_object_reports_a_member_missing_from_a_related_kind(related_kind, member, kind, spec) -> None:
    async def message_names_member() -> bool:
        return member in (await system.status(kind, kinds.name(kind))).get("message", "")

    async with running_system() as system:
        await system.set_quirks(omitted=[{"kind": related_kind, "member": member}])
        await create_referenced_objects(system, kind)
        missing = [] if await kinds.live_subject(system, related_kind) else [kinds.subject(related_kind)]
        await system.apply(*missing, kinds.subject(kind, **spec))
        await system.until(message_names_member)


@pytest.mark.parametrize(
    ("kind", "member"), [("Snapshot", "properties.volume.uri"), ("Backup", "properties.sourceVolume.uri")]
)
async def test_a_copy_with_an_unknown_source_blocks_a_volume_deletion_until_it_is_allowed(kind, member) -> None:
    async def message_names_member() -> bool:
        return member in (await system.status("BlockStorage", "other")).get("message", "")

    async with running_system() as system:
        await system.set_quirks(omitted=[{"kind": kind, "member": member}])
        await kinds.create_subject(system, kind)
        await system.apply_until_active(cloud_object("BlockStorage", "other", kinds.subject("BlockStorage")["spec"]))
        await system.delete("BlockStorage", "other")
        await system.until(message_names_member)
        assert await kinds.deleted_paths(system) == []
        await system.patch("BlockStorage", "other", annotations_patch(allow_delete="other"))
        await system.until(lambda: kinds.deleted_paths(system))
