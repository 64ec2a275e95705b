"""The variant `resize`: the user edits the flavor of a server, goes back, and replaces the manifest, during faults.

Two servers may never exist at once, no volume or address may be lost, and each deleted server needs an edit of its own.
"""

from __future__ import annotations

import asyncio
from itertools import pairwise
from typing import Any

from hooks.aruba.model.annotations import RECONCILE_AT
from tests.properties.campaign.chaos import Chaos
from tests.properties.campaign.harness import ArubaHarness, run_plan
from tests.properties.campaign.plan import draw_plan
from tests.properties.campaign.user import User
from tests.properties.driver.result import Result, run_concurrently
from tests.properties.driver.traffic import WRITE_MOMENTS
from tests.support.checks import whole_message
from tests.support.console import call, stored_resource
from tests.support.manifests import cloud_object, ref
from tests.support.resizing import ATTACHED, OLD_FLAVOR, SERVER, data_resource_ids, servers, stack
from tests.support.system import System
from tests.support.types import Object

FLAVORS = (OLD_FLAVOR, "CSO2A4", "CSO4A8")
JOB = {"serverReference": ref("shop"), "action": "PowerOn", "at": "2035-01-01T00:00:00Z"}  # the job never runs


async def run_seed(seed: int) -> Result:
    return await run_plan(seed, draw_plan(seed)._replace(objects="resize"), scenario, kinds=["ScheduledJob"])


class ReplacingUser(User):
    """A user whose last manifest is the server, and whose edits replace it."""

    policy = "resizePolicy"
    edits = 0

    @staticmethod
    def further_objects() -> list[Object]:
        return []

    async def edit(self) -> None:
        await self.set_field("flavorName", self._rng.choice(FLAVORS if self.edits else FLAVORS[1:]))

    async def set_field(self, field: str, value: object) -> None:
        self.edits += 1
        self.wanted[-1]["spec"][field] = value
        self._log(f"the server gets {value!r} for {field}")
        await self._patch_field(self.wanted[-1], field)

    def expected_attachments(self) -> dict[str, set[str]]:
        return ATTACHED

    def wrong_server(self, state: str) -> list[str]:
        found = [
            (server.properties["flavorName"], server.state, _attachments(server)) for server in servers(self._system)
        ]
        expected = (self.wanted[-1]["spec"]["flavorName"], state, self.expected_attachments())
        return [] if found == [expected] else [f"the servers are {found}"]

    async def replace_server(self, seconds: float) -> None:
        """Edits the server. Then edits or replaces its manifest again, often at a write of the operator."""
        rng, traffic = self._rng, self._harness.traffic
        await self.edit()
        for _ in range(rng.choice((0, 1, 2, 4))):
            pause = rng.uniform(0.0, seconds / 2)
            await (traffic.wait_for(rng.choice(WRITE_MOMENTS), pause) if rng.random() < 0.7 else asyncio.sleep(pause))
            if "replace" in self._extras and rng.random() < 0.5:
                await self._replace(self.wanted[-1])
            else:
                await self.edit()

    async def _request_reconcile(self, item: Object) -> None:
        """Does not look for a resource with the object's name: the job that is being replaced has that name too."""
        await self._annotate(item, {RECONCILE_AT: item["status"].get("nextAttemptTime", "now")})

    async def follow_advice(self) -> None:
        """Also goes back to the old flavor if the message says so."""
        await super().follow_advice()
        message = whole_message(await self._system.status(*SERVER))
        if "may not use" in message and f"set spec.flavorName to {OLD_FLAVOR}" in message:
            await self.set_field("flavorName", OLD_FLAVOR)


async def scenario(harness: ArubaHarness, user_class: type[ReplacingUser] = ReplacingUser) -> None:
    system, rng, problems = harness.system, harness.rng, harness.problems
    wanted = [cloud_object("ScheduledJob", "shop", JOB), *user_class.further_objects()]
    wanted += stack(**{user_class.policy: "Replace"})
    await harness.set_lasting_quirks(more={}, trialAccount=rng.random() < 0.2)  # refuses all flavors but OLD_FLAVOR
    state = rng.choice(("Active", "Stopped"))
    harness.log(f"the server is {state}")
    chaos = harness.chaos = Chaos(harness)
    user = harness.user = user_class(harness, wanted)
    await system.apply(*wanted)
    await harness.expect(user.all_active, "not all Active before the resize")
    if state == "Stopped":
        await call(system, "POST", f"{(await stored_resource(system, *SERVER))['uri']}/poweroff", {})
    kept, seconds = await data_resource_ids(system), rng.choice((8.0, 20.0, 45.0))
    await run_concurrently(chaos.inject_faults(seconds, rng.randint(2, 8)), user.replace_server(seconds))
    if "delete" not in harness.plan.extras or rng.random() < 0.6:  # otherwise the deletion may interrupt the resize
        await chaos.end_faults()
        await harness.expect(user.all_active, "not all Active")
        problems += [] if problems else user.wrong_server(state) or await _wrong_job(system)
    problems += [f"lost {resource}" for resource in kept - await data_resource_ids(system)]
    problems += await _wrong_history(system, user.edits)
    if not problems:
        await run_concurrently(chaos.inject_faults(seconds=15.0, count=3), user.delete_all(rng.uniform(0.0, 2.0)))
        await chaos.end_faults()
        copies = set(chaos.foreign)
        await harness.check_all_deleted()
        await harness.check_writes(copies)


def _attachments(server: Any) -> dict[str, set[str]]:
    return {kind: {item.name for item in server.linked(kind)} for kind in ATTACHED}


async def _wrong_job(system: System) -> list[str]:
    jobs = [system.simulator.world.store.find(job["id"]) for job in await system.resources("ScheduledJob")]
    return [] if [job.hidden["server"] for job in jobs] == servers(system) else ["the job has not followed its server"]


async def _wrong_history(system: System, edits: int) -> list[str]:
    rows = sorted(await system.resources("CloudServer", include_deleted=True), key=lambda found: found["createdAt"])
    overlapping = [(a, b) for a, b in pairwise(rows) if not a["deletedAt"] or a["deletedAt"] > b["createdAt"]]
    problems = [f"duplicates CloudServer {a['id']} {b['id']}" for a, b in overlapping]
    return [*problems, f"{len(rows)} servers for {edits} edits"] if len(rows) > edits + 1 else problems
