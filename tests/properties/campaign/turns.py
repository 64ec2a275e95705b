"""The variant `turns`: one commit after another edits several servers of a project, during faults.

The cloud refuses some flavors, and the user then reverts. No more servers may be down than the project allows, all
must run with their last spec in the end, and none may have booted before the rule of its group existed. A changed
Secret alone replaces no server, and the status must report it.
"""

from __future__ import annotations

import asyncio

from tests.properties.campaign.chaos import Chaos
from tests.properties.campaign.harness import ArubaHarness, run_plan
from tests.properties.campaign.plan import draw_plan
from tests.properties.campaign.user import User
from tests.properties.driver.result import Result, run_concurrently
from tests.properties.driver.traffic import WRITE_MOMENTS
from tests.support import kinds
from tests.support.checks import whole_message
from tests.support.fleet import fleet, node_names, running_servers, secret, store_secret, variable, watching_downtime
from tests.support.manifests import name_of
from tests.support.resizing import OLD_FLAVOR, built_from
from tests.support.types import Object

FLAVORS = (OLD_FLAVOR, "CSO2A4", "CSO4A8")
RULE_CREATES = {"method": "POST", "path": "securityRules$"}
SPEC = {
    "resizePolicy": "Replace",
    "rebuildPolicy": "Replace",
    "userData": "${TOKEN}",
    "userDataVariables": {"TOKEN": variable("login", "token")},
}


async def run_seed(seed: int) -> Result:
    plan = draw_plan(seed)
    plan = plan._replace(objects="turns", faults=(*plan.faults, "restart"))
    return await run_plan(seed, plan, _scenario)


class FleetUser(User):
    """A user who edits all servers in one commit, or some of them."""

    edits = 0

    @property
    def servers(self) -> list[Object]:
        return [item for item in self.wanted if item["kind"] == "CloudServer"]

    async def commit(self, servers: list[Object], field: str, value: str) -> None:
        self.edits += 1
        self._log(f"{', '.join(map(name_of, servers))} get {value} for {field}")
        pause = self._rng.choice((0.0, 0.0, 0.05, 2.0))
        for server in servers:
            server["spec"][field] = value
            await self._patch_field(server, field)
            await asyncio.sleep(self._rng.uniform(0.0, pause))

    async def edit(self) -> None:
        rng = self._rng
        servers = rng.sample(self.servers, rng.choice((len(self.servers), rng.randint(1, len(self.servers)))))
        if rng.random() < 0.7:
            await self.commit(servers, "flavorName", rng.choice(FLAVORS if self.edits else FLAVORS[1:]))
        else:
            await self.commit(servers, "userDataRevision", str(self.edits))

    async def edit_repeatedly(self, seconds: float) -> None:
        rng, traffic = self._rng, self._harness.traffic
        await self.edit()
        for _ in range(rng.choice((0, 1, 2, 4))):
            pause = rng.uniform(0.0, seconds / 2)
            await (traffic.wait_for(rng.choice(WRITE_MOMENTS), pause) if rng.random() < 0.7 else asyncio.sleep(pause))
            if "replace" in self._extras and rng.random() < 0.4:
                await self._replace(rng.choice(self.servers))
            else:
                await self.edit()

    async def follow_advice(self) -> None:
        """Also reverts the flavor of all servers if the cloud has refused it."""
        await super().follow_advice()
        messages = [whole_message(item.get("status", {})) for item in await self._system.list("CloudServer")]
        is_reverted = all(server["spec"]["flavorName"] == OLD_FLAVOR for server in self.servers)
        if not is_reverted and any("may not use" in message for message in messages):
            await self.commit(self.servers, "flavorName", OLD_FLAVOR)


async def _scenario(harness: ArubaHarness) -> None:
    system, rng, problems = harness.system, harness.rng, harness.problems
    count, limit = rng.choice(((2, None), (2, None), (3, None), (3, None), (3, 2), (4, 2)))
    harness.log(f"{count} servers, and the limit {limit}")
    await harness.set_lasting_quirks(more={}, trialAccount=rng.random() < 0.3)  # refuses all flavors but OLD_FLAVOR
    chaos = harness.chaos = Chaos(harness)
    user = harness.user = FleetUser(harness, [kinds.subject("SecurityRule"), *fleet(count, limit, **SPEC)])
    harness.replicas.add()
    await store_secret(system, secret("login", token="first"))
    if rng.random() < 0.5:
        await system.inject_faults({"match": RULE_CREATES, "then": {"status": 409}, "times": rng.randint(1, 3)})
    await user.apply_all(max_pause=0.05)
    await harness.expect(user.all_active, "not all Active before the edits")
    problems += await _booted_before_the_rule(harness)
    async with watching_downtime(system, node_names(count)) as downtime:
        seconds = rng.choice((8.0, 20.0, 45.0))
        await run_concurrently(chaos.inject_faults(seconds, rng.randint(2, 8)), user.edit_repeatedly(seconds))
        await chaos.end_faults()
        await harness.expect(user.all_active, "not all Active")
    if len(downtime.most_down) > (limit or 1):
        problems.append(f"down at the same time: {sorted(downtime.most_down)}")
    problems += [] if problems else _wrong_servers(harness, user) or await _change_the_secret(harness)


async def _booted_before_the_rule(harness: ArubaHarness) -> list[str]:
    [rule] = await harness.system.resources("SecurityRule")
    early = (row for row in await harness.system.resources("CloudServer") if row["createdAt"] <= rule["createdAt"])
    return [f"booted before its rule: {row['name']}" for row in early]


def _wrong_servers(harness: ArubaHarness, user: FleetUser) -> list[str]:
    running = running_servers(harness.system).items()
    found = {name: (server.properties["flavorName"], built_from(server)[2]) for name, server in running}
    expected = {name_of(server): (server["spec"]["flavorName"], "first") for server in user.servers}
    return [] if found == expected else [f"the servers are {found}"]


async def _change_the_secret(harness: ArubaHarness) -> list[str]:
    """`kubectl replace` can remove the only record of a new server's digest, so that server may report nothing."""
    system = harness.system
    before = {server.id for server in running_servers(system).values()}
    await store_secret(system, secret("login", token="second"))
    await asyncio.sleep(45)
    if {server.id for server in running_servers(system).values()} != before:
        return ["a changed Secret has replaced a server"]
    silent = [name_of(item) for item in await system.list("CloudServer") if not item["status"].get("userDataChanged")]
    return [f"no change is reported by {silent}"] if silent and "replace" not in harness.plan.extras else []
