"""The default variant: creates and deletes a stack (a set of objects from `plan`) during two periods with faults."""

from __future__ import annotations

from itertools import product

from hooks.aruba.model.annotations import owner_tag
from tests.properties.campaign import groups, managed, resize
from tests.properties.campaign.chaos import Chaos
from tests.properties.campaign.harness import ArubaHarness, cloud_property, describe_duplicates, run_plan
from tests.properties.campaign.plan import Plan, draw_plan
from tests.properties.campaign.user import SWAPPED_FIELDS, USED_BY_SERVER, User
from tests.properties.driver.result import Result, run_concurrently
from tests.support.checks import owner_tags
from tests.support.edits import as_list, objects_for_edits
from tests.support.stacks import stack_of
from tests.support.system import System
from tests.support.types import Object


async def run_seed(seed: int, plan: Plan | None = None) -> Result:
    plan = plan or draw_plan(seed)
    if variant := {"groups": groups, "managed": managed, "resize": resize}.get(plan.objects):
        return await variant.run_seed(seed)
    # Without a delay, the first pass of a deletion sends the request, so only its live read can see a late protection.
    environ = {"ARUBA_DELETION_DELAY": "0s"} if "late_protection" in plan.extras else {}
    return await run_plan(seed, plan, _scenario, **environ)


async def _scenario(harness: ArubaHarness) -> None:
    system, extras, problems = harness.system, harness.plan.extras, harness.problems
    wanted = [_with_recreation(item) for item in stack_of(harness.plan.objects)]
    if "edit_server" in extras and wanted[-1]["kind"] == "CloudServer":
        # Inserted before the server, which stays last.
        wanted[-1:-1] = map(_with_recreation, objects_for_edits("CloudServer", *SWAPPED_FIELDS))
    await harness.set_lasting_quirks(more={})
    leaf_kinds = _leaf_kinds(wanted)
    chaos = harness.chaos = Chaos(harness, leaf_kinds)
    user = harness.user = User(harness, wanted, leaf_kinds)
    await harness.create_under_faults(durations=(8.0, 8.0, 20.0, 20.0, 45.0, 90.0), max_faults=4 + len(wanted))
    copies = set(chaos.foreign)  # the resources that a person has copied in the console, with their owner tags
    problems += await _resources_without_object(system, copies)
    await harness.expect(lambda: _all_have_resources(system, user, copies), "not all Active")
    problems += await _duplicates_and_untagged(system, chaos, copies)
    problems += [] if problems else await _wrong_ports(system, user, copies) or _wrong_networks(system, user, copies)
    problems += [] if problems else await _unconfirmed_values(system, user)
    if not problems:
        if "second_cluster" in extras:
            await harness.check_restored_cluster()
        if "CloudServer" in leaf_kinds and "deleted_in_use" in extras:
            problems += await _delete_while_in_use(system, chaos, user)
        elif "late_protection" in extras:
            problems += await _protect_after_deletion(system, chaos, user)
        await harness.delete_under_faults(max_faults=3 + len(wanted) // 2)
        copies |= chaos.foreign
        await harness.check_all_deleted()
        problems += await _duplicates_and_untagged(system, chaos, copies)
    await harness.check_writes(copies)


def _with_recreation(item: Object) -> Object:
    """Asks the operator to create a resource again after its removal in the console, whatever the kind's default."""
    item["metadata"]["annotations"] = {"arubacloud.com/on-external-delete": "recreate"}
    return item


def _leaf_kinds(wanted: list[Object]) -> frozenset[str]:
    """Returns the kinds that no other object of the set refers to."""
    kinds = {item["kind"] for item in wanted}
    if "CloudServer" in kinds:
        return frozenset({"CloudServer", "SecurityRule"})
    referenced = {"Project", "VPC"} | ({"SecurityGroup"} if "SecurityRule" in kinds else set())
    return frozenset(kinds - referenced)


async def _resources_without_object(system: System, copies: set[str]) -> list[str]:
    """Runs right after the faults. Later, the user would let a new object adopt such a resource."""
    rows = [row for row in await system.resources() if row["id"] not in copies]
    tags = {owner_tag(item["metadata"]["uid"]) for item in await system.objects()}
    return [f"left over {row['kind']} {row['id']}" for row in rows if owner_tags(row) - tags]


async def _all_have_resources(system: System, user: User, copies: set[str]) -> bool:
    """Active is not enough, because the operator may notice a removed resource only later."""
    if not await user.all_active():
        return False
    return sum(row["id"] not in copies for row in await system.resources()) == len(user.wanted)


async def _delete_while_in_use(system: System, chaos: Chaos, user: User) -> list[str]:
    """Deletes the objects that the server uses during a period with faults. Their resources must be kept."""
    unused_subnets = {"shop", "next"} - {reference["name"] for reference in user.wanted[-1]["spec"]["subnetReferences"]}
    rows = [row for row in await system.resources() if row["kind"] != "Subnet" or row["name"] not in unused_subnets]
    used = {row["id"] for row in rows if row["kind"] in USED_BY_SERVER}
    servers = {row["id"] for row in await system.resources("CloudServer")} - chaos.foreign
    await run_concurrently(chaos.inject_faults(seconds=30.0, count=4), user.delete_used())
    got_delete = {call["path"].rpartition("/")[2] for call in await system.calls(method="DELETE")}
    if servers - got_delete - {row["id"] for row in await system.resources()}:
        return []  # somebody removed the server in the console
    taken = (used & got_delete) | (used - {row["id"] for row in await system.resources()})
    return [f"taken from its server: {item}" for item in sorted(taken)]


async def _protect_after_deletion(system: System, chaos: Chaos, user: User) -> list[str]:
    """Protects the Project while the first pass of its deletion is running. Only a live read shows that."""
    before = len(await system.calls(method="DELETE"))
    async with user.deleted_then_protected():
        await chaos.inject_faults(seconds=15.0, count=2)
        await chaos.end_faults()
        deletes = (await system.calls(method="DELETE"))[before:]
    return [f"deleted although protected: {call['path']}" for call in deletes]


async def _duplicates_and_untagged(system: System, chaos: Chaos, copies: set[str]) -> list[str]:
    created = [row for row in await system.resources(include_deleted=True) if row["id"] not in copies]
    problems = describe_duplicates(system, created, differing_in="port")
    untagged = (row for row in created if not owner_tags(row) and row["id"] not in chaos.untagged)
    return problems + [f"untagged {row['kind']} {row['id']}" for row in untagged]


async def _wrong_ports(system: System, user: User, copies: set[str]) -> list[str]:
    wanted = sorted(item["spec"]["port"] for item in user.wanted if item["kind"] == "SecurityRule")
    rules = [row for row in await system.resources("SecurityRule") if row["id"] not in copies]
    found = sorted(cloud_property(system, row, "port") for row in rules)
    return [] if found == wanted else [f"the rules have the ports {found} instead of {wanted}"]


def _wrong_networks(system: System, user: User, copies: set[str]) -> list[str]:
    servers = [item for item in system.simulator.world.store if item.kind.name == "CloudServer" and item.alive]
    problems = []
    for server, (field, kind) in product(servers, SWAPPED_FIELDS.items()):
        actual = [other.name for other in server.linked(kind)]
        wanted = [item["name"] for item in user.wanted[-1]["spec"][field]]
        if server.id not in copies and actual != wanted:
            problems.append(f"the server has {actual} for {field} {wanted}")
    return problems


async def _unconfirmed_values(system: System, user: User) -> list[str]:
    """Checks the values that the cloud may have ignored at first: sizes, and the addresses and volumes of a server."""
    problems = []
    for item in user.wanted:
        kind, name, spec = item["kind"], item["metadata"]["name"], item["spec"]
        resource = system.simulator.world.store.find((await system.status(kind, name))["resourceID"])
        if kind == "BlockStorage" and resource.properties["sizeGb"] != spec["sizeGB"]:
            problems.append(f"the volume {name} has {resource.properties['sizeGb']} GB instead of {spec['sizeGB']}")
        named = [*as_list(spec.get("elasticIPReference")), *as_list(spec.get("dataVolumeReferences"))]
        attached = [*resource.linked("ElasticIP"), *resource.linked("BlockStorage")]
        if kind == "CloudServer" and len(attached) != len(named) + 1:  # and the boot volume
            problems.append(f"the server has {[other.name for other in attached]} for {named}")
    return problems
