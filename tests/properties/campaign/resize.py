"""One seed that resizes a server. `make campaign OPERATOR=resize` runs only these.

The faults are those of `trial`. The user edits the flavor, goes back, and replaces the manifest. Two servers may never
exist at once, no volume or address may be lost, and each deleted server needs an edit of its own.
"""

from __future__ import annotations

import asyncio
from itertools import pairwise

from hooks.aruba.model.annotations import RECONCILE_AT
from hooks.common.clock import Random, seeded_random
from tests.properties.campaign.chaos import Chaos, Lagging
from tests.properties.campaign.plan import Plan, plan_of, shape_of
from tests.properties.campaign.replicas import Replicas
from tests.properties.campaign.result import Result
from tests.properties.campaign.traffic import MOMENTS, Traffic
from tests.properties.campaign.trial import ENVIRON, judge_writes, played, together, within
from tests.properties.campaign.user import User
from tests.support.checks import condition
from tests.support.console import call, stored_resource
from tests.support.manifests import cloud_object, ref
from tests.support.resizing import ATTACHED, OLD, SERVER, data_resource_ids, servers, stack
from tests.support.system import System
from tests.support.types import Object

FLAVORS = (OLD, "CSO2A4", "CSO4A8")
JOB = {"serverReference": ref("shop"), "action": "PowerOn", "at": "2035-01-01T00:00:00Z"}


async def trial(seed: int) -> Result:
    plan = plan_of(seed)._replace(objects="resize")
    return await played(seed, plan, _live, environ=ENVIRON, kinds=["ScheduledJob"])


class Resizer(User):
    """A user whose last manifest is the server."""

    edits = 0

    async def set_flavor(self, flavor: str) -> None:
        self.edits += 1
        self.wanted[-1]["spec"]["flavorName"] = flavor
        self._note(f"the server gets the flavor {flavor}")
        await self._send(self.wanted[-1], "flavorName")

    async def resize(self, seconds: float, chance: Random, traffic: Traffic, plan: Plan) -> None:
        """Resizes the server. Then edits or replaces its manifest again, often at a write of the operator."""
        await self.set_flavor(chance.choice(FLAVORS[1:]))
        for _ in range(chance.choice((0, 1, 2, 4))):
            pause = chance.uniform(0.0, seconds / 2)
            await (traffic.next(chance.choice(MOMENTS), pause) if chance.random() < 0.7 else asyncio.sleep(pause))
            if "replace" in plan.extras and chance.random() < 0.5:
                await self._replace(self.wanted[-1])
            else:
                await self.set_flavor(chance.choice(FLAVORS))

    async def _ask_again(self, item: Object) -> None:
        """A job with this name may exist although the request created nothing: the one that is being replaced."""
        await self._annotate(item, {RECONCILE_AT: item["status"].get("nextAttemptTime", "now")})

    async def answer(self) -> None:
        """Also goes back to the old flavor if the message says so."""
        await super().answer()
        ready = condition(await self._system.get(*SERVER) or {}, "Ready")
        if "may not use" in ready.get("message", "") and f"set spec.flavorName to {OLD}" in ready["message"]:
            await self.set_flavor(OLD)


async def _live(
    system: System, replicas: Replicas, delivery: Lagging, traffic: Traffic, plan: Plan, result: Result
) -> None:
    def note(text: str) -> None:
        result.story.append(f"{system.clock.monotonic():8.2f} {text}")

    chance = seeded_random(result.seed)
    wanted = [cloud_object("ScheduledJob", "shop", JOB), *stack(resizePolicy="Replace")]
    quirks, state = (
        shape_of(result.seed) | {"trialAccount": chance.random() < 0.2},
        chance.choice(("Active", "Stopped")),
    )
    note(f"lasting quirks {quirks}, the server is {state}")
    await system.set_quirks(**quirks)
    chaos = Chaos(system, replicas, delivery, chance, plan=plan, traffic=traffic, prey=frozenset(), note=note)
    user = Resizer(system, wanted, frozenset(), chaos.copies, chance, note)
    await system.apply(*wanted)
    await within(system, user.complete, result, "not all Active before the resize")
    if state == "Stopped":
        await call(system, "POST", f"{(await stored_resource(system, *SERVER))['uri']}/poweroff", {})
    kept, length = await data_resource_ids(system), chance.choice((8.0, 20.0, 45.0))
    await together(chaos.storm(length, chance.randint(2, 8)), user.resize(length, chance, traffic, plan))
    if "delete" not in plan.extras or chance.random() < 0.6:  # otherwise the deletion may meet the resize
        await chaos.calm()
        await within(system, user.complete, result, "not all Active")
        result.problems += [] if result.problems else await _wrong_server(system, wanted[-1], state)
    result.problems += [f"lost {resource}" for resource in kept - await data_resource_ids(system)]
    result.problems += await _wrong_history(system, user.edits)
    if not result.problems:
        await together(chaos.storm(15.0, 3), user.delete_all(chance.uniform(0.0, 2.0)))
        await chaos.calm()
        copies = set(chaos.copies)
        result.problems += [f"a copy was deleted: {copy}" for copy in await chaos.missing_copies()]
        await within(system, user.all_gone, result, "not all gone")
        result.problems += [f"left over {found['kind']} {found['id']}" for found in await system.resources()]
        judge_writes(result, await system.writes(), copies)


async def _wrong_server(system: System, manifest: Object, state: str) -> list[str]:
    found = [
        (server.properties["flavorName"], server.state, {k: {item.name for item in server.linked(k)} for k in ATTACHED})
        for server in servers(system)
    ]
    if found != [(manifest["spec"]["flavorName"], state, ATTACHED)]:
        return [f"the servers are {found}"]
    jobs = [system.simulator.world.store.find(job["id"]) for job in await system.resources("ScheduledJob")]
    return [] if [job.hidden["server"] for job in jobs] == servers(system) else ["the job has not followed its server"]


async def _wrong_history(system: System, edits: int) -> list[str]:
    rows = sorted(await system.resources("CloudServer", everything=True), key=lambda found: found["createdAt"])
    overlapping = [(a, b) for a, b in pairwise(rows) if not a["deletedAt"] or a["deletedAt"] > b["createdAt"]]
    problems = [f"twins CloudServer {a['id']} {b['id']}" for a, b in overlapping]
    return [*problems, f"{len(rows)} servers for {edits} edits"] if len(rows) > edits + 1 else problems
