"""The state machine: actions of a user, changes in the console and faults, and the checks after the last step."""

from __future__ import annotations

import asyncio
import json
from collections import Counter, defaultdict
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack
from functools import wraps
from typing import Any

from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, precondition, rule

from hooks.common.http import ConnectError, Request, Response
from hooks.fakes.aruba_cloud import ADMIN_PATH
from hooks.fakes.aruba_cloud.lifecycle import bind_resource, refresh_state
from hooks.fakes.aruba_cloud.resource import unlink
from tests.properties.lifecycle import choices
from tests.properties.lifecycle.choices import SPECS, manifest
from tests.properties.lifecycle.status_checks import find_problems
from tests.support.checks import condition, find_duplicates
from tests.support.system import HOOKS, System, running_system
from tests.support.time import virtual_loop
from tests.support.types import MERGE_PATCH_HEADERS, Object
from tests.support.waiting import until

STEPS = 14  # in each history
SETTLE_TIMEOUT = 2400.0
"""Seconds without faults after which all objects must be correct. It covers the timeout and the longest backoff."""
IDLE_SECONDS = 150.0
"""Seconds after that in which nothing may change."""
MAX_CALLS_PER_MINUTE, MAX_IDLE_CALLS_PER_MINUTE, MAX_VERSIONS_PER_MINUTE = 150, 12, 60
"""Limits for one object. A lasting failure causes up to one retry per second, and related objects cause calls too."""
MAX_CALLS_AT_ONCE = 200
"""More hook calls of all objects at one moment of virtual time mean an endless loop."""
NAMES = st.sampled_from(list(SPECS))


class HookCallCounter:
    """Counts the hook calls and the versions of each object per minute. It breaks an endless loop of calls."""

    def __init__(self, system: System) -> None:
        self.calls: Counter[tuple[str, int]] = Counter()
        self.endless_loop = ""
        self._versions: dict[tuple[str, int], set[str]] = defaultdict(set)
        self._calls_at: Counter[float] = Counter()
        self._clock, self._pass_on = system.clock, system.net.handle_async_request
        system.net.handle_async_request = self._handle  # type: ignore[method-assign]

    async def _handle(self, request: Request) -> Response:
        if request.url.host == HOOKS and not request.url.path.endswith("/customize"):
            meta, now = json.loads(await request.aread())["parent"]["metadata"], self._clock.monotonic()
            self.calls[meta["name"], int(now // 60)] += 1
            self._versions[meta["name"], int(now // 60)].add(meta["resourceVersion"])
            self._calls_at[now] += 1
            if self._calls_at[now] > MAX_CALLS_AT_ONCE:
                self.endless_loop = f"hook calls without end, the last for {meta['name']}"
            if self.endless_loop:
                raise ConnectError(self.endless_loop, request=request)
        return await self._pass_on(request)

    def problems(self) -> list[str]:
        versions = {key: len(seen) for key, seen in self._versions.items()}
        found = _above(MAX_CALLS_PER_MINUTE, self.calls, "hook calls")
        found += _above(MAX_VERSIONS_PER_MINUTE, versions, "versions")
        return [self.endless_loop, *found] if self.endless_loop else found


def _above(limit: int, counts: dict[tuple[str, int], int], what: str) -> list[str]:
    return [f"{name}: {count} {what} in minute {minute}" for (name, minute), count in counts.items() if count > limit]


def blocking(method: Callable[..., Awaitable[None]]) -> Callable[..., None]:
    """Runs an asynchronous method to its end on the machine's event loop, because Hypothesis cannot await it."""

    @wraps(method)
    def run(machine: LifecycleMachine, *args: Any, **kwargs: Any) -> None:
        had_failed, machine.has_failed = machine.has_failed, True  # stays True if the method raises
        machine.runner.run(method(machine, *args, **kwargs))
        machine.has_failed = had_failed

    return run


class LifecycleMachine(RuleBasedStateMachine):
    """One system with its own event loop in virtual time."""

    def __init__(self) -> None:
        super().__init__()
        self.runner, self.has_failed = asyncio.Runner(loop_factory=virtual_loop), False
        self._exit_stack = AsyncExitStack()
        self._foreign: set[str] = set()
        """The IDs of the resources that were created in the console."""
        self._revocations = self._long_waits = 0
        starting = running_system(environ={"ARUBA_LISTING_AGE": "60s"})  # changes in the cloud are noticed soon
        self.system: System = self.runner.run(self._exit_stack.enter_async_context(starting))
        self._counter = HookCallCounter(self.system)

    @initialize(order=st.permutations(choices.INITIAL_OBJECTS), wait_until_active=st.booleans())
    @blocking
    async def begin(self, order: list[str], wait_until_active: bool) -> None:
        await self._create_foreign({"kind": "Project", "name": "another-one"})
        await self.system.apply(*map(manifest, order))
        await asyncio.sleep(30.0 if wait_until_active else 1.0)

    # the user

    @rule(name=NAMES)
    @blocking
    async def create(self, name: str) -> None:
        response = await self.system.kube.post(self.system.path(manifest(name)), json=manifest(name))
        assert response.status_code in (201, 409), response.text

    @rule(name=NAMES)
    @blocking
    async def delete(self, name: str) -> None:
        await self._delete(name)

    @rule(name=NAMES, data=st.data())
    def edit(self, name: str, data: st.DataObject) -> None:
        fields = {"tags": choices.TAGS} | choices.EDITS.get(SPECS[name][0], {})
        field = data.draw(st.sampled_from(sorted(fields)))
        self._patch(name, {"spec": {field: data.draw(st.sampled_from(fields[field]))}})

    @rule(name=NAMES, data=st.data())
    def annotate(self, name: str, data: st.DataObject) -> None:
        key = data.draw(st.sampled_from(sorted(choices.ANNOTATIONS)))
        value = data.draw(st.sampled_from(choices.ANNOTATIONS[key]))
        self._patch(name, {"metadata": {"annotations": {f"arubacloud.com/{key}": value}}})

    @rule(name=NAMES)
    @blocking
    async def replace(self, name: str) -> None:
        """Replaces the object, including its metadata, with the original manifest. The schema's rules may reject it."""
        live = await self.system.get(SPECS[name][0], name)
        if live is not None and "deletionTimestamp" not in live["metadata"]:
            assert await self.system.replace(manifest(name)) in (200, 404, 409, 422)

    @blocking
    async def _patch(self, name: str, patch: Object) -> None:
        """Sends a patch. The schema's rules may reject it."""
        url = f"{self.system.path(manifest(name))}/{name}"
        response = await self.system.kube.patch(url, json=patch, headers=MERGE_PATCH_HEADERS)
        assert response.status_code in (200, 404, 422), response.text

    async def _delete(self, name: str) -> None:
        """Deletes the object if it has its finalizer. Without it the operator does not see the deletion."""
        live = await self.system.get(SPECS[name][0], name)
        if live is not None and live["metadata"].get("finalizers"):
            await self.system.delete(SPECS[name][0], name)

    # the console

    @rule(name=NAMES)
    def remove_at_console(self, name: str) -> None:
        self._at_console(name, "DELETE", lambda _: None)

    @rule(name=NAMES, state=st.sampled_from(["Failed", "Disabled", "Rebalancing", "Deleting"]))
    def change_state_at_console(self, name: str, state: str) -> None:
        if SPECS[name][0] not in ("Project", "KeyPair"):
            self._at_console(name, "POST", lambda _: {"state": state, "failureReason": "by hand"})

    @rule(name=NAMES, owner_tag=st.sampled_from(["own", "none", "foreign"]))
    def change_tags_at_console(self, name: str, owner_tag: str) -> None:
        def body(row: Object) -> Object:
            own = [tag for tag in row["tags"] if tag.startswith("k8s-")]
            foreign = (choices.FOREIGN_TAG_PREFIX + name.replace("-", "")).ljust(20, "a")  # as long as a real tag
            return {"metadata": {"tags": ["by-hand", *{"own": own, "none": [], "foreign": [foreign]}[owner_tag]]}}

        self._at_console(name, "POST", body)

    @rule(name=st.sampled_from(["prj-a", "eip-a", "data-a"]))
    def change_value_at_console(self, name: str) -> None:
        self._at_console(name, "POST", lambda _: {"properties": choices.CONSOLE_EDITS[SPECS[name][0]]})

    @rule(name=st.sampled_from(["data-a", "data-b", "eip-a", "grp-b"]))
    @blocking
    async def rewire_at_console(self, name: str) -> None:
        """Detaches a resource that is attached to the server, or attaches a free resource."""
        ids = [await self._resource_id("srv-a"), await self._resource_id(name)]
        now = self.system.simulator.world.settle()
        server, other = map(self.system.simulator.world.store.find, ids)
        if server is None or other is None or not (server.alive and other.alive and server.settled and other.settled):
            return
        if other.id in server.links:
            unlink(server, other)
            refresh_state(other, now)
        elif not other.linked("CloudServer"):
            bind_resource(server, other, now)

    @rule(kind=st.sampled_from(["VPC", "Subnet", "Snapshot", "KeyPair"]))
    @blocking
    async def make_at_console(self, kind: str) -> None:
        """Creates a resource of another owner: with the same name, with an overlapping network, or a snapshot."""
        project, vpc, volume = [await self._resource_id(name) or None for name in ("prj-a", "net-a", "data-a")]
        fields = {
            "VPC": {"name": "net-a"},
            "KeyPair": {"name": "key-a"},
            "Snapshot": {"properties": {"volume": {"uri": f"/volumes/{volume}"}}},
            "Subnet": {"parentId": vpc, "properties": {"type": "Advanced", "network": {"address": "10.20.2.0/25"}}},
        }
        await self._create_foreign({"kind": kind, "name": "theirs", "projectId": project} | fields[kind])

    @blocking
    async def _at_console(self, name: str, method: str, body: Callable[[Object], Object | None]) -> None:
        """Sends a request for the object's resource, if that exists. `body` receives the resource."""
        resource_id = await self._resource_id(name)
        for row in await self.system.resources():
            if row["id"] == resource_id:
                await self.system.admin(method, f"resources/{resource_id}", body(row))

    async def _create_foreign(self, body: Object) -> None:
        """The cloud refuses the request if the parents of the resource do not exist."""
        if (response := await self.system.cloud.post(f"{ADMIN_PATH}/resources", json=body)).is_success:
            self._foreign.add(response.json()["id"])

    async def _resource_id(self, name: str) -> str:
        return (await self.system.status(SPECS[name][0], name)).get("resourceID", "")

    # faults

    @rule(
        collection=st.sampled_from(choices.COLLECTIONS),
        method=st.sampled_from(["GET", "POST", "PUT", "DELETE", None]),
        name=st.sampled_from(sorted(choices.FAULTS)),
        times=st.sampled_from([1, 2, 4, None]),
    )
    @blocking
    async def fault(self, collection: str, method: str | None, name: str, times: int | None) -> None:
        """Makes some calls fail. Without `times`, all matching calls fail until the faults end."""
        if name in choices.WRITE_ONLY_FAULTS and method in ("GET", None):
            method = "POST"
        match = {"path": f"/{collection}" if collection else ""} | ({"method": method} if method else {})
        await self.system.inject_faults({"match": match, "times": times, "then": choices.FAULTS[name]})

    @rule(name=st.sampled_from(sorted(choices.QUIRKS)), data=st.data())
    def quirk(self, name: str, data: st.DataObject) -> None:
        self.runner.run(self.system.set_quirks(**{name: data.draw(st.sampled_from(choices.QUIRKS[name]))}))

    @rule()
    @blocking
    async def revoke_tokens(self) -> None:
        """Hypothesis first tries a run with only this simplest rule. Such a run needs no final checks."""
        self._revocations += 1
        await self.system.admin("POST", "tokens", {"revoke": "all"})

    @rule(seconds=st.sampled_from([0.5, 3.0, 12.0, 40.0, 90.0]))
    @blocking
    async def wait(self, seconds: float) -> None:
        await asyncio.sleep(seconds)

    @precondition(lambda self: self._long_waits < 3)  # long waits are expensive
    @rule()
    def wait_long(self) -> None:
        """Waits longer than the timeout of a phase, which is 10 minutes."""
        self._long_waits += 1
        self.wait(seconds=700.0)

    # the checks

    @invariant()
    @blocking
    async def has_no_duplicates(self) -> None:
        assert not find_duplicates(await self.system.resources(include_deleted=True))

    def teardown(self) -> None:
        try:
            if not self.has_failed and self._revocations < STEPS:  # see `revoke_tokens`
                self.runner.run(self._check_settles())
                self.runner.run(self._check_deletion())
        finally:
            self.runner.run(self._exit_stack.aclose())
            self.runner.close()

    async def _check_settles(self) -> None:
        """Ends all faults, waits until every status is true, and then checks that nothing changes any more."""

        async def is_settled() -> bool:
            return bool(self._counter.endless_loop) or not await find_problems(self.system, self._foreign)

        await self.system.admin("DELETE", "faults")
        await self.system.set_quirks(**choices.NO_QUIRKS)
        await asyncio.sleep(5.0)
        await until(is_settled, SETTLE_TIMEOUT, every=10.0, describe=self._describe)
        before, calls = await self._objects(), self._counter.calls.copy()
        first_minute = int(self.system.clock.monotonic() // 60)
        await asyncio.sleep(IDLE_SECONDS)
        new_calls = (self._counter.calls - calls).items()
        idle_calls = {(name, minute): count for (name, minute), count in new_calls if minute > first_minute}
        assert not _above(MAX_IDLE_CALLS_PER_MINUTE, idle_calls, "hook calls while idle")
        for name, item in (await self._objects()).items():
            if condition(item, "Ready")["status"] == "True":
                assert item == before[name], f"{name} was written while idle"
        assert not await self._problems(), await self._describe()

    async def _check_deletion(self) -> None:
        """Removes foreign obstacles, deletes all objects, and checks that none of their resources is left."""

        async def delete_remaining() -> bool:
            remaining = await self._objects()
            for name in remaining:  # again in each round, because an object may get its finalizer late
                await self._delete(name)
            return not remaining

        recorded = {item.get("status", {}).get("resourceID") for item in await self.system.objects()}
        for row in await self.system.resources():
            if choices.has_foreign_tag(row["tags"]) and row["id"] not in recorded:
                self._foreign.add(row["id"])  # its object is gone, and has rightly left it to the other owner
            elif choices.has_foreign_tag(row["tags"]):
                await self.system.admin("POST", f"resources/{row['id']}", {"metadata": {"tags": ["by-hand"]}})
            # The simulator keeps a state that was set in the console until somebody changes it.
            stuck = row["state"] == "Deleting" and self.system.simulator.world.store.find(row["id"]).transition is None
            if (row["id"] in self._foreign and row["kind"] != "Project") or stuck:
                await self.system.admin("DELETE", f"resources/{row['id']}")
        await asyncio.sleep(IDLE_SECONDS)
        await until(delete_remaining, SETTLE_TIMEOUT, every=10.0, describe=self._describe)
        assert not await self._problems(), await self._describe()

    async def _objects(self) -> dict[str, Object]:
        return {item["metadata"]["name"]: item for item in await self.system.objects()}

    async def _problems(self) -> list[str]:
        return await find_problems(self.system, self._foreign) + self._counter.problems()

    async def _describe(self) -> str:
        without_log = (line for line in (await self.system.describe()).splitlines() if not line.startswith("{"))
        return "\n".join([*await self._problems(), "", *without_log])
