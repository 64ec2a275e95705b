"""Runs the lifecycle of an object while responses lack members: create, reconcile, edit, replace, delete.

A step either succeeds, or stops with a message that names the member. The member then comes back, and the lifecycle
must reach its end without a second resource, a lost edit or a leftover.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Iterator
from typing import Any

from hooks.aruba.needs import needs_of
from hooks.common.parsing.documents import merge_values
from hooks.fakes.aruba_cloud import token_path
from tests.aruba.kinds.data import kind_data
from tests.support import kinds
from tests.support.checks import is_active_and_ready
from tests.support.console import TOKEN_FORM, last_call_number
from tests.support.databases import set_password, valid_password
from tests.support.edits import as_cloud_value, cloud_value, nest_value, objects_for_edits
from tests.support.system import System
from tests.support.types import Object

RESPONSE_TYPES = ("create", "read", "list")
STEP_TIMEOUT = 200
"""Seconds after which a step counts as stopped. That is more than two create windows of 60 seconds."""


def members_of(body: Any, prefix: str = "") -> Iterator[str]:
    """Yields the dotted paths of all members that have a value."""
    if isinstance(body, list):
        for item in body:
            yield from members_of(item, prefix)
    elif isinstance(body, dict):
        for name, value in body.items():
            if value is not None:
                yield prefix + name
                yield from members_of(value, f"{prefix}{name}.")


def is_needed(kind: str, member: str) -> bool:
    """Whether the member is in the table `hooks.aruba.needs`, or contains one that is."""
    needs = needs_of(kinds.KINDS[kind])
    return any(f"{path}.".startswith(f"{member}.") for need in needs for path in (need.member, *need.alternatives))


async def response_members(system: System, kind: str) -> list[str]:
    """Returns the members that the simulated cloud shows for the existing resources of a kind."""
    paths = {call["path"] for call in await system.calls(method="POST")}
    token = (await system.cloud.post(token_path(), data=TOKEN_FORM)).json()["access_token"]
    found: set[str] = set()
    for path in filter(kinds.KINDS[kind].collection.has, paths):
        listing = await system.cloud.get(path, headers={"Authorization": f"Bearer {token}"})
        found.update(members_of(listing.json().get("values")))
    return sorted(found)


async def create_referenced_objects(system: System, kind: str) -> None:
    """Creates the objects that the subject and its edits refer to."""
    await set_password(system, valid_password())
    await system.apply(*kinds.prerequisites(kind), *objects_for_edits(kind, *kind_data(kind).edits))
    await system.until(system.all_active, within=900, every=1)


class ObjectLifecycle:
    """One object of a kind in a prepared system. `stops` has the message of each step that has stopped."""

    def __init__(self, system: System, kind: str, number: int) -> None:
        self.system, self.kind, self.name = system, kind, f"item-{number}"
        self.stops: list[str] = []
        self._known = {resource.id for resource in system.simulator.world.store}
        self._since = 0  # the number of the last cloud call before the create
        self._expected_creates = 0 if kinds.KINDS[kind].invocation else 1  # a DBaaSRestore creates no resource

    async def run(self, omitted: list[Object], *, lose_response: bool = False) -> None:
        await self.system.set_quirks(omitted=omitted)
        await self.create(lose_response)
        if not lose_response:
            await self._reconcile_without_edit()
            await self.edit()
            await self._replace()
        await self.delete()

    async def create(self, lose_response: bool = False) -> None:
        self._since = await last_call_number(self.system)
        item = kinds.subject(self.kind)
        item["metadata"]["name"] = self.name
        if kinds.KINDS[self.kind].output:  # the kind can write a connection Secret
            item["spec"]["connectionSecret"] = {"name": self.name}
        if lose_response:
            match = {"method": "POST", "path": kinds.collection_pattern(self.kind)}
            await self.system.inject_faults({"match": match, "times": 1, "then": {"drop": "after"}})
            item["metadata"]["annotations"] = {"arubacloud.com/delete-policy": "delete"}
        if target := kinds.KINDS[self.kind].overwrites:  # the target of a restore must allow it
            await self.system.annotate(target.to.kind, item["spec"][target.name]["name"], allow_restore=self.name)
        await self.system.apply(item)
        await self._wait(self._is_ready)

    async def delete(self) -> None:
        await self.system.delete(self.kind, self.name)
        await self._wait(self._is_gone)
        self.system.simulator.world.settle()
        created = [item for item in self.system.simulator.world.store if item.id not in self._known]
        assert [item.uri for item in created if item.alive] == [], "left in the cloud"
        posts = await self.system.calls(self._since, method="POST")
        accepted = [call for call in posts if (call["status"] or 0) < 300]
        creates = [call for call in accepted if kinds.KINDS[self.kind].collection.has(call["path"])]
        assert len(creates) == self._expected_creates, "created more than once"

    async def _reconcile_without_edit(self) -> None:
        since = await last_call_number(self.system)
        await self.system.annotate(self.kind, self.name, reconcile_at="1")
        await asyncio.sleep(2)  # for the pass that the annotation starts
        await self._wait(self._is_ready)
        assert await self.system.writes(since) == [], "a write without an edit"

    async def edit(self) -> None:
        edits = {field: values[0] for field, values in kind_data(self.kind).edits.items() if values}
        edits.pop("autoscaling.enabled", None)  # the other edits need autoscaling
        spec: Object = {}
        for field, value in edits.items():
            spec = merge_values(spec, nest_value(field, value))
        await self.system.patch(self.kind, self.name, {"spec": spec})
        await self._wait(self._is_ready)
        resource_id = (await self.system.status(self.kind, self.name))["resourceID"]
        if kinds.KINDS[self.kind].collection.drops_tags:
            del edits["tags"]
        for field, value in edits.items():
            wanted = await as_cloud_value(self.system, field, value)
            assert cloud_value(self.system, self.kind, resource_id, field) == wanted, f"the edit of {field} is lost"

    async def _replace(self) -> None:
        fixed = kind_data(self.kind).immutable
        replacing = [name for name in kinds.KINDS[self.kind].replace.fields if name in fixed and fixed[name].valid]
        for field in replacing[:1]:  # one is enough
            await self.system.patch(self.kind, self.name, {"spec": nest_value(field, fixed[field].valid)})
            await self._wait(self._is_ready)
            self._expected_creates += 1

    async def _wait(self, is_done: Callable[[], Awaitable[bool]]) -> None:
        try:
            await self.system.until(is_done, within=STEP_TIMEOUT, every=1)
        except AssertionError:
            self.stops.append((await self.system.status(self.kind, self.name)).get("message", ""))
            await self.system.set_quirks(omitted=[])
            await self.system.annotate(self.kind, self.name, reconcile_at=f"stop-{len(self.stops)}")
            await self.system.until(is_done, within=STEP_TIMEOUT, every=1)

    async def _is_ready(self) -> bool:
        return is_active_and_ready(await self.system.get(self.kind, self.name) or {})

    async def _is_gone(self) -> bool:
        return await self.system.get(self.kind, self.name) is None
