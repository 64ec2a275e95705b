"""The lifecycle machine's changes in the console, faults and delays, and the checks after them."""

from __future__ import annotations

import asyncio

from hypothesis import strategies as st
from hypothesis.stateful import invariant, precondition, rule

from hooks.fakes.aruba_cloud.compute.server import bind_resource
from hooks.fakes.aruba_cloud.lifecycle import refresh_state
from hooks.fakes.aruba_cloud.resource import unlink
from tests.properties import lifecycle
from tests.properties.lifecycle import ANSWERS, PLACES, QUIRKS, SPECS, SPOKEN
from tests.properties.lifecycle import truth as lifecycle_truth
from tests.properties.lifecycle.stage import NAMES, Stage
from tests.support.checks import condition, find_duplicates
from tests.support.types import Object

STEPS = 14
"""The number of steps in one life."""
PATIENCE = 2400.0
"""Seconds without faults after which all objects must be correct. It covers the timeout and the longest backoff."""
QUIET = 150.0
"""Seconds after that in which nothing may change."""


class Life(Stage):
    """Everything besides the user's actions, and the checks."""

    # the console

    @rule(name=NAMES)
    def remove_at_console(self, name: str) -> None:
        self._run(self._at_console(name, "DELETE"))

    @rule(name=NAMES, state=st.sampled_from(["Failed", "Disabled", "Rebalancing", "Deleting"]))
    def change_state_at_console(self, name: str, state: str) -> None:
        if SPECS[name][0] not in ("Project", "KeyPair"):
            self._run(self._at_console(name, "POST", {"state": state, "failureReason": "by hand"}))

    @rule(name=NAMES, keep=st.sampled_from(["ours", "none", "another"]))
    def change_tags_at_console(self, name: str, keep: str) -> None:
        self._run(self._at_console(name, "POST", tags=keep))

    @rule(name=st.sampled_from(["prj-a", "eip-a", "data-a"]))
    def change_value_at_console(self, name: str) -> None:
        self._run(self._at_console(name, "POST", {"properties": lifecycle.BY_HAND[SPECS[name][0]]}))

    async def _at_console(self, name: str, method: str, body: Object | None = None, tags: str = "") -> None:
        resource_id = ((await self._get(name)) or {}).get("status", {}).get("resourceID", "")
        rows = [row for row in await self.system.resources() if row["id"] == resource_id]
        for row in rows:
            if tags:
                kept = {"ours": [t for t in row["tags"] if t.startswith("k8s-")], "another": [lifecycle.stranger(name)]}
                body = {"metadata": {"tags": ["by-hand", *kept.get(tags, [])]}}
            await self.system.admin(method, f"resources/{resource_id}", body)

    @rule(name=st.sampled_from(["data-a", "data-b", "eip-a", "grp-b"]))
    def rewire_at_console(self, name: str) -> None:
        """Detaches what is attached to the server, and attaches what is free."""
        self._run(self._rewired(name))

    async def _rewired(self, name: str) -> None:
        ids = [((await self._get(n)) or {}).get("status", {}).get("resourceID", "") for n in ("srv-a", name)]
        now = self.system.simulator.world.settle()
        server, other = (self.system.simulator.world.store.find(item) for item in ids)
        if server is None or other is None or not (server.alive and other.alive and server.settled and other.settled):
            return
        if other.id in server.links:
            unlink(server, other)
            refresh_state(other, now)
        elif not other.linked("CloudServer"):
            bind_resource(server, other, now)

    @rule(kind=st.sampled_from(["VPC", "Subnet", "Snapshot", "KeyPair"]))
    def make_at_console(self, kind: str) -> None:
        """Creates a resource of another owner: with the same name, with an overlapping network, or a snapshot."""
        self._run(
            self._made_at_console({"kind": kind, "name": {"VPC": "net-a", "KeyPair": "key-a"}.get(kind, "theirs")})
        )

    # faults

    @rule(
        place=st.sampled_from(PLACES),
        method=st.sampled_from(["GET", "POST", "PUT", "DELETE", None]),
        answer=st.sampled_from(sorted(ANSWERS)),
        times=st.sampled_from([1, 2, 4, None]),
    )
    def fault(self, place: str, method: str | None, answer: str, times: int | None) -> None:
        """Makes some calls fail, or all calls of one sort until the faults end."""
        if answer in SPOKEN and method in ("GET", None):
            method = "POST"
        match = {"path": f"/{place}" if place else ""} | ({"method": method} if method else {})
        self._run(self.system.inject_faults({"match": match, "times": times, "then": ANSWERS[answer]}))

    @rule(name=st.sampled_from(sorted(QUIRKS)), data=st.data())
    def quirk(self, name: str, data: st.DataObject) -> None:
        value = data.draw(st.sampled_from(QUIRKS[name]))
        self._run(self.system.set_quirks(**{name: value}))

    @rule()
    def revoke_tokens(self) -> None:
        """Revokes all tokens. The first life of each seed has only this simplest step and needs no check."""
        self._idle += 1
        self._run(self.system.admin("POST", "tokens", {"revoke": "all"}))

    @rule(seconds=st.sampled_from([0.5, 3.0, 12.0, 40.0, 90.0]))
    def wait(self, seconds: float) -> None:
        self._run(asyncio.sleep(seconds))

    @precondition(lambda self: self._asked < 3)
    @rule()
    def wait_long(self) -> None:
        """Waits longer than the timeout of a phase."""
        self._asked += 1
        self._run(asyncio.sleep(700.0))

    @invariant()
    def never_two(self) -> None:
        assert not find_duplicates(self._run(self.system.resources(everything=True)))

    # the checks after the faults

    def teardown(self) -> None:
        try:
            if self._sound and self._idle < STEPS:
                self._run(self._rest())
                self._run(self._end())
        finally:
            self._runner.run(self._open.aclose())
            self._runner.close()

    async def _rest(self) -> None:
        """Ends all faults, waits until every check passes, and then checks that nothing changes any more."""
        await self._calm()
        found = await self._until_true()
        assert not found, await self._told(found)
        before, calls = await self._objects(), self.watched.calls.copy()
        began = int(self.system.clock.monotonic() // 60)
        await asyncio.sleep(QUIET)
        found = await lifecycle_truth.faults(self.system, self._foreign)
        for name, item in (await self._objects()).items():
            if condition(item, "Ready")["status"] == "True" and item != before[name]:
                found.append(f"{name} was written at rest: {_news(before[name], item)}")
        busy = {key: n for key, n in (self.watched.calls - calls).items() if key[1] > began}
        found += [f"{name}: {n} hook calls in minute {minute} at rest" for (name, minute), n in busy.items() if n > 12]
        assert not found + self.watched.problems(), await self._told(found + self.watched.problems())

    async def _calm(self) -> None:
        print(f"calm at {self.system.clock.monotonic():.1f}")  # noqa: T201 - pytest shows it with the failure
        await self.system.admin("DELETE", "faults")
        await self.system.set_quirks(**lifecycle.HARMLESS)
        await asyncio.sleep(5.0)

    async def _until_true(self) -> list[str]:
        """Waits until the checks pass. For specs that the cloud rejected it requests another reconcile."""
        until = self.system.clock.monotonic() + PATIENCE
        while found := await lifecycle_truth.faults(self.system, self._foreign):
            if self.system.clock.monotonic() > until or self.watched.struck:
                return found
            await asyncio.sleep(10.0)
        return []

    async def _objects(self) -> dict[str, Object]:
        return {item["metadata"]["name"]: item for item in await self.system.objects()}

    async def _end(self) -> None:
        """Removes obstacles that others made, deletes all objects, and checks that none of their resources is left."""
        await self._cleared()
        await asyncio.sleep(QUIET)
        until = self.system.clock.monotonic() + PATIENCE
        while not await self._gone():
            assert self.system.clock.monotonic() < until, await self._told(["not all is gone"])
            await asyncio.sleep(10.0)
        found = await lifecycle_truth.faults(self.system, self._foreign)
        assert not found + self.watched.problems(), await self._told(found + self.watched.problems())

    async def _cleared(self) -> None:
        for row in await self.system.resources():
            if lifecycle.strange(row["tags"]):
                await self.system.admin("POST", f"resources/{row['id']}", {"metadata": {"tags": ["by-hand"]}})
            stuck = row["state"] == "Deleting" and self.system.simulator.world.store.find(row["id"]).transition is None
            if (row["id"] in self._foreign and row["kind"] != "Project") or stuck:
                await self.system.admin("DELETE", f"resources/{row['id']}")

    async def _gone(self) -> bool:
        """Checks that no object is left. Objects that got their finalizer only now are deleted now."""
        left = await self._objects()
        for name in left:
            await self._delete(name)
        return not left

    async def _told(self, found: list[str]) -> str:
        logged = await self.system.describe()
        return "\n".join([*found, "", *(line for line in logged.splitlines() if not line.startswith("{"))])


def _news(before: Object, after: Object) -> Object:
    """Returns what has changed in an object."""
    parts = [(part, key) for part in ("metadata", "spec", "status") for key in after.get(part, {})]
    changed = {f"{p}.{k}": after[p][k] for p, k in parts if after[p][k] != before.get(p, {}).get(k)}
    return {key: value for key, value in changed.items() if key != "metadata.managedFields"}
