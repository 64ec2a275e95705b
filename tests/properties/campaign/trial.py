"""One seed of the campaign: creates and deletes a set of objects during two periods with faults, and checks the result.

`python -m tests.properties.campaign` runs many seeds, and `tests/properties/test_chaos.py` runs a few.
"""

from __future__ import annotations

import asyncio
import json
from collections.abc import Awaitable, Callable
from typing import Any

from hooks.aruba.model.annotations import owner_tag
from hooks.common.clock import Random, seeded_random
from hooks.fakes.aruba_cloud import FAST, token_path
from tests.properties.campaign.chaos import Chaos, Lagging
from tests.properties.campaign.plan import Plan, plan_of, shape_of
from tests.properties.campaign.replicas import Replicas
from tests.properties.campaign.result import Result
from tests.properties.campaign.traffic import Traffic
from tests.properties.campaign.user import SWAPPED, USED, User
from tests.support.checks import find_duplicates, owner_tags
from tests.support.edits import spare_objects
from tests.support.second_cluster import restore_database, second_cluster
from tests.support.stacks import stack_of
from tests.support.system import CLOUD, System, running_system
from tests.support.types import Object

ENVIRON = {"ARUBA_LISTING_AGE": "30s"}
"""The operator soon notices resources that were removed in the console."""
NO_DELAY = {"ARUBA_DELETION_DELAY": "0s"}
"""The first pass of a deletion sends the request, so only its live read can see a protection that comes just after."""
PATIENCE = 900.0
"""Seconds without faults after which all objects must be correct. It is more than the timeout of a phase."""
REPLIES = {200, 429, 503}
"""Allowed statuses of responses to Metacontroller. Only a replica that is being stopped returns 503."""


async def trial(seed: int, plan: Plan | None = None) -> Result:
    """Runs a trial that depends only on the seed."""
    plan = plan or plan_of(seed)
    return await played(seed, plan, _live, environ=ENVIRON | (NO_DELAY if "regret" in plan.extras else {}))


async def played(seed: int, plan: Plan, live: Callable[..., Awaitable[None]], **options: Any) -> Result:
    """Starts a system with these options, and lets `live` disturb and judge it."""
    result = Result(seed, plan.objects, story=[f"with {', '.join([*sorted(set(plan.faults)), *plan.extras])}"])
    delivery = Lagging(seeded_random(seed + 1))
    async with running_system(timings=FAST, seed=seed, delivery=delivery, **options) as system:
        replicas, traffic = Replicas(system, seeded_random(seed + 2)), Traffic(system.net)
        try:
            await live(system, replicas, delivery, traffic, plan, result)
            hooks_were_well(system, replicas, result)
        finally:
            replicas.end()
        cloud, hooks = len(await system.calls()), sum(system.metacontroller.calls.values())
        result.figures = f"{system.clock.monotonic():.0f} s, {cloud} cloud calls, {hooks} hook calls"
        result.digest = traffic.digest
    return result


async def _live(
    system: System, replicas: Replicas, delivery: Lagging, traffic: Traffic, plan: Plan, result: Result
) -> None:
    def note(text: str) -> None:
        result.story.append(f"{system.clock.monotonic():8.2f} {text}")

    chance = seeded_random(result.seed)
    wanted = [_renewable(item) for item in stack_of(plan.objects)]
    if "edit_server" in plan.extras and wanted[-1]["kind"] == "CloudServer":
        wanted[-1:-1] = map(_renewable, spare_objects("CloudServer", *SWAPPED))
    note(f"lasting quirks {shape_of(result.seed)}")
    await system.set_quirks(**shape_of(result.seed))
    leaves = _leaves(wanted)
    chaos = Chaos(system, replicas, delivery, chance, plan=plan, traffic=traffic, prey=leaves, note=note)
    user = User(system, wanted, leaves, chaos.copies, chance, note)
    length = chance.choice((8.0, 8.0, 20.0, 20.0, 45.0, 90.0))
    faults = chaos.storm(length, chance.randint(2, 4 + len(wanted)))
    await together(faults, _busy(user, length, chance, traffic, plan))
    await chaos.calm()
    copies = set(chaos.copies)
    result.problems += await _abandoned(system, copies)
    await within(system, lambda: _whole(system, user, copies), result, "not all Active")
    await _judge(result, system, chaos, copies)
    result.problems += [] if result.problems else await _wrong_ports(system, user, copies)
    result.problems += [] if result.problems else _wrong_networks(system, user, copies)
    if result.problems:
        judge_writes(result, await system.writes(), copies)
        return
    if "second_cluster" in plan.extras:
        await restored_elsewhere(system, result, note)
    if "CloudServer" in leaves and "deleted_in_use" in plan.extras:
        await _deleted_while_in_use(system, chaos, user, result)
    elif "regret" in plan.extras:
        await _protected_just_in_time(system, chaos, user, result)
    length = chance.choice((6.0, 15.0, 40.0))
    await together(
        chaos.storm(length, chance.randint(1, 3 + len(wanted) // 2)), user.delete_all(chance.uniform(0.0, 3.0))
    )
    await chaos.calm()
    copies |= chaos.copies
    result.problems += [f"a copy was deleted: {copy}" for copy in await chaos.missing_copies()]
    await within(system, user.all_gone, result, "not all gone")
    await _judge(result, system, chaos, copies)
    result.problems += [f"left over {row['kind']} {row['id']}" for row in await system.resources()]
    judge_writes(result, await system.writes(), copies)


def _renewable(item: Object) -> Object:
    """Sets the policy that a resource removed in the console is created again, whatever the default of its kind."""
    item["metadata"]["annotations"] = {"arubacloud.com/on-external-delete": "recreate"}
    return item


def _leaves(wanted: list[Object]) -> frozenset[str]:
    """Returns the kinds that no other object of the set refers to."""
    kinds = {item["kind"] for item in wanted}
    if "CloudServer" in kinds:
        return frozenset({"CloudServer", "SecurityRule"})
    inner = {"Project", "VPC"} | ({"SecurityGroup"} if "SecurityRule" in kinds else set())
    return frozenset(kinds - inner)


async def _busy(user: User, seconds: float, chance: Random, traffic: Traffic, plan: Plan) -> None:
    await user.apply_all(chance.choice((0.0, 1.0, 4.0)))
    await user.meddle(seconds / 2, chance.randint(1, 6), traffic, plan.extras)


async def together(*work: Any) -> None:
    async with asyncio.TaskGroup() as group:
        for item in work:
            group.create_task(item)


async def within(system: System, condition: Callable[[], Any], result: Result, otherwise: str) -> None:
    try:
        await system.until(condition, within=PATIENCE, every=2.0)
    except AssertionError as late:
        result.problems.append(f"{otherwise}\n{late}")


async def _abandoned(system: System, copies: set[str]) -> list[str]:
    """Finds resources whose object is gone. Later, the user would let a new object adopt them."""
    rows = [row for row in await system.resources() if row["id"] not in copies]
    tags = {owner_tag(item["metadata"]["uid"]) for item in await system.objects()}
    return [f"left over {row['kind']} {row['id']}" for row in rows if owner_tags(row) - tags]


async def _whole(system: System, user: User, copies: set[str]) -> bool:
    """Checks that every object is Active and has a resource: the operator may notice a removed one only later."""
    return await user.complete() and sum(row["id"] not in copies for row in await system.resources()) == len(
        user.wanted
    )


async def restored_elsewhere(system: System, result: Result, note: Callable[[str], None]) -> None:
    """Restores the database in a second cluster and deletes everything there. It must not reach the cloud."""
    note("the database is restored in a second cluster")

    async def cloud(scope: Any, receive: Any, send: Any) -> None:
        if scope["method"] != "GET" and scope["path"] != token_path():
            result.problems.append(f"a restored copy of the cluster sent {scope['method']} {scope['path']}")
        await system.simulator.app(scope, receive, send)

    async with second_cluster(system) as second:
        second.net.hosts[CLOUD] = cloud
        await restore_database(system, second)
        await asyncio.sleep(5)
        for item in await second.objects():
            await second.delete(item["kind"], item["metadata"]["name"], item["metadata"]["namespace"])
        await asyncio.sleep(60)


async def _deleted_while_in_use(system: System, chaos: Chaos, user: User, result: Result) -> None:
    """Deletes the objects that the server uses during a period with faults. Their resources must stay."""
    spare = {"shop", "next"} - {reference["name"] for reference in user.wanted[-1]["spec"]["subnetReferences"]}
    rows = [row for row in await system.resources() if row["kind"] != "Subnet" or row["name"] not in spare]
    used = {row["id"] for row in rows if row["kind"] in USED}
    servers = {row["id"] for row in await system.resources("CloudServer")} - chaos.copies
    await together(chaos.storm(30.0, 4), user.delete_used())
    asked = {call["path"].rpartition("/")[2] for call in await system.calls(method="DELETE")}
    if servers - asked - {row["id"] for row in await system.resources()}:
        return  # somebody removed the server in the console
    taken = (used & asked) | (used - {row["id"] for row in await system.resources()})
    result.problems += [f"taken from its server: {item}" for item in sorted(taken)]


async def _protected_just_in_time(system: System, chaos: Chaos, user: User, result: Result) -> None:
    """Protects the Project while the first pass of its deletion is running. Only a live read shows that."""
    before = len(await system.calls(method="DELETE"))
    async with user.regretting():
        await chaos.storm(15.0, 2)
        await chaos.calm()
        late = (await system.calls(method="DELETE"))[before:]
    result.problems += [f"deleted although protected: {call['path']}" for call in late]


def judge_writes(result: Result, writes: list[Object], copies: set[str]) -> None:
    """Adds the requests that no operator may send. The user never takes a volume or an address away."""
    for call in writes:
        request, body = f"{call['method']} {call['path']}", call["requestBody"] or {}
        if copies & set(call["path"].split("/")):
            result.problems.append(f"a copy in the console got {request}")
        if any(value for name, value in body.items() if name.endswith(("ToDetach", "IPsToDisassociate"))):
            result.problems.append(f"detached from its server: {request} {body}")


def _port(system: System, row: Object) -> str | None:
    return system.simulator.world.store.find(row["id"]).properties.get("port")


async def _wrong_ports(system: System, user: User, copies: set[str]) -> list[str]:
    wanted = sorted(item["spec"]["port"] for item in user.wanted if item["kind"] == "SecurityRule")
    found = sorted(_port(system, row) for row in await system.resources("SecurityRule") if row["id"] not in copies)
    return [] if found == wanted else [f"the rules have the ports {found} instead of {wanted}"]


def _wrong_networks(system: System, user: User, copies: set[str]) -> list[str]:
    servers = [item for item in system.simulator.world.store if item.kind.name == "CloudServer" and item.alive]
    found = [
        (
            field,
            [other.name for other in server.linked(kind)],
            [item["name"] for item in user.wanted[-1]["spec"][field]],
        )
        for server in servers
        for field, kind in SWAPPED.items()
        if server.id not in copies
    ]
    return [f"the server has {has} for {field} {wanted}" for field, has, wanted in found if has != wanted]


async def _judge(result: Result, system: System, chaos: Chaos, copies: set[str]) -> None:
    """Adds problems that the cloud's own records show. An edited rule exists beside its predecessor for a moment."""
    made = [row for row in await system.resources(everything=True) if row["id"] not in copies]
    doubled = ((a, b) for a, b in find_duplicates(made) if _port(system, a) == _port(system, b))
    result.problems += [f"twins {a['kind']} {a['id']} {b['id']}" for a, b in doubled]
    unknown = (row for row in made if not owner_tags(row) and row["id"] not in chaos.untagged)
    result.problems += [f"untagged {row['kind']} {row['id']}" for row in unknown]


def hooks_were_well(system: System, replicas: Replicas, result: Result) -> None:
    odd = {status: count for status, count in replicas.answers.items() if status not in REPLIES}
    if odd:
        result.problems.append(f"hooks answered {odd}")
    if replicas.hot:
        result.problems.append(f"hook calls without end in {replicas.hot} seconds")
    errors = [line for line in system.log.getvalue().splitlines() if json.loads(line)["level"] == "ERROR"]
    result.problems += [f"hooks logged {line[:2000]}" for line in errors[:3]]
