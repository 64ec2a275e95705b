"""The user of a trial: applies, deletes and replaces objects in random order, and retries if the API is down."""

from __future__ import annotations

import asyncio
import re
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from itertools import count
from typing import Any

from hooks.aruba.model.annotations import DELETE_POLICY, PROTECTION, RECONCILE_AT, RESOURCE_ID
from hooks.common.clock import Random
from hooks.common.http import HTTPError
from tests.properties.campaign.traffic import MOMENTS, Traffic
from tests.support.checks import condition, is_settled
from tests.support.manifests import name_of
from tests.support.system import System
from tests.support.types import Object

LONGEST_RETRY = 360.0
"""Seconds after which the operator has tried again, whatever had failed."""
USED = ("BlockStorage", "ElasticIP", "KeyPair", "Subnet")
SWAPPED = {"subnetReferences": "Subnet", "securityGroupReferences": "SecurityGroup"}
"""The fields of a server in which the user swaps `shop` and `next`."""


class User:
    """`wanted` are the objects that must exist in the end. `leaves` are the kinds that may be missing for a while."""

    def __init__(
        self,
        system: System,
        wanted: list[Object],
        leaves: frozenset[str],
        copies: set[str],
        chance: Random,
        note: Callable[[str], None],
    ) -> None:
        self.wanted = wanted
        self._system = system
        self._leaves = leaves
        self._copies = copies
        self._asked_at: dict[str, float] = {}
        self._ports = count(1000)
        self._chance = chance
        self._note = note

    async def apply_all(self, longest_pause: float) -> None:
        order = [*self.wanted]
        self._chance.shuffle(order)
        for item in order:
            await asyncio.sleep(self._chance.uniform(0.01, longest_pause))
            await self._create(item)

    async def meddle(self, seconds: float, times: int, traffic: Traffic, may: tuple[str, ...]) -> None:
        """Replaces random objects, deletes them for a while, or edits some. Often at a write of the operator."""
        for _ in range(times):
            pause, moment = self._chance.uniform(0.0, 2 * seconds / times), self._chance.choice(MOMENTS)
            await (traffic.next(moment, pause) if self._chance.random() < 0.5 else asyncio.sleep(pause))
            item = self._chance.choice(self.wanted)
            spare = item["kind"] in self._leaves or len(self.wanted) == 1
            rules = [entry for entry in self.wanted if entry["kind"] == "SecurityRule" and "edit_rule" in may]
            if "edit_server" in may and self.wanted[-1]["kind"] == "CloudServer" and self._chance.random() < 0.5:
                await self._swap(self.wanted[-1], self._chance.choice(list(SWAPPED)))
            elif rules and self._chance.random() < 0.6:
                await self._edit(self._chance.choice(rules))
            elif "delete" in may and spare and self._chance.random() < 0.5:
                await self._delete(item)
            elif "replace" in may:
                await self._replace(item)

    async def _edit(self, rule: Object) -> None:
        """Gives the rule a port that it never had."""
        rule["spec"]["port"] = str(next(self._ports))
        self._note(f"{name_of(rule)} gets the port {rule['spec']['port']}")
        await self._send(rule, "port")

    async def _swap(self, server: Object, field: str) -> None:
        [old] = server["spec"][field]
        server["spec"][field] = [{**old, "name": "next" if old["name"] == "shop" else "shop"}]
        self._note(f"the server gets {server['spec'][field]} for {field}")
        await self._send(server, field)

    async def _send(self, item: Object, field: str) -> None:
        url, headers = f"{self._system.path(item)}/{name_of(item)}", {"Content-Type": "application/merge-patch+json"}
        change = {"spec": {field: item["spec"][field]}}
        status = await self._patiently(lambda: self._system.kube.patch(url, json=change, headers=headers))
        assert status in (200, 404), status

    async def complete(self) -> bool:
        """Checks that all wanted objects exist and are Active. Missing ones are applied again."""
        await self.answer()
        whole = True
        found = {(item["kind"], name_of(item)): item for item in await self._system.objects()}
        for item in self.wanted:
            live = found.get((item["kind"], name_of(item)))
            if live is None:
                await self._create(item)
            whole = whole and live is not None and is_settled(live) and "deletionTimestamp" not in live["metadata"]
        return whole

    async def all_gone(self) -> bool:
        await self.answer()
        return await self._system.all_gone()

    async def answer(self) -> None:
        """Does what the operator asks a person to do."""
        for item in await self._system.objects():
            status = item.get("status", {})
            if condition(item, "Ready").get("reason") in ("Ambiguous", "AlreadyExists"):
                await self._decide(item)
            elif "API key is not the one" in status.get("message", "") and not status.get("resourceID"):
                await self._give_up(item)
            elif "(HTTP 422). Correct the spec" in status.get("message", ""):
                await self._ask_again(item)

    async def _ask_again(self, item: Object) -> None:
        """The cloud called a valid spec invalid and created nothing. The operator would wait for an hour."""
        if name_of(item) not in {row["name"] for row in await self._system.resources(item["kind"])}:
            await self._annotate(item, {RECONCILE_AT: item["status"].get("nextAttemptTime", "now")})

    async def _decide(self, item: Object) -> None:
        """Removes a copy, or confirms the object's own resource. If it is gone, the operator must notice that."""
        resource = re.findall(r"\b[0-9a-f]{24}\b", item["status"]["message"])[0]
        if resource in self._copies:
            self._note(f"the copy {resource} removed in the console")
            self._copies.remove(resource)
            await self._system.admin("DELETE", f"resources/{resource}")
        elif resource in {row["id"] for row in await self._system.resources()}:
            await self._adopt(item, resource)

    async def _adopt(self, item: Object, resource: str) -> None:
        self._note(f"{item['kind']} {name_of(item)} gets {resource}")
        await self._annotate(item, {RESOURCE_ID: resource, DELETE_POLICY: "delete"})

    async def _give_up(self, item: Object) -> None:
        """A create with an unknown result went to another account, where the operator can no longer look."""
        now = self._system.clock.monotonic()
        if now - self._asked_at.setdefault(item["metadata"]["uid"], now) > LONGEST_RETRY:
            self._note(f"{item['kind']} {name_of(item)} is orphaned")
            await self._annotate(item, {DELETE_POLICY: "orphan"})
            await self._delete(item)

    async def _annotate(self, item: Object, annotations: dict[str, str]) -> None:
        await self._system.patch(item["kind"], name_of(item), {"metadata": {"annotations": annotations}})

    async def delete_used(self) -> None:
        """Deletes the objects that the server uses, but not the server."""
        for item in self.wanted:
            if item["kind"] in USED:
                await self._delete(item)

    @asynccontextmanager
    async def regretting(self) -> AsyncIterator[None]:
        """Deletes the Project, and protects it a moment later, until the end of the block."""
        project = next(item for item in self.wanted if item["kind"] == "Project")
        await self._delete(project)
        await asyncio.sleep(0.005)
        await self._annotate(project, {PROTECTION: "true"})
        yield
        if await self._system.get("Project", name_of(project)):
            await self._annotate(project, {PROTECTION: "false"})

    async def delete_all(self, longest_pause: float) -> None:
        """Deletes the objects one by one in random order, or only the project, which deletes the others too."""
        order = [*self.wanted]
        self._chance.shuffle(order)
        if self._chance.random() < 0.3:
            order = [item for item in order if item["kind"] == "Project"]
        for item in order:
            await asyncio.sleep(self._chance.uniform(0.01, longest_pause))
            await self._delete(item)

    async def _create(self, item: Object) -> None:
        self._note(f"apply {item['kind']} {name_of(item)}")
        status = await self._patiently(lambda: self._system.kube.post(self._system.path(item), json=item))
        assert status in (201, 409), status

    async def _delete(self, item: Object) -> None:
        """Waits until a finalizer removed by a replace is back: the operator would miss the deletion."""
        await self._system.until(self._guarded, every=0.5)
        self._note(f"delete {item['kind']} {name_of(item)}")
        url = f"{self._system.path(item)}/{name_of(item)}"
        status = await self._patiently(lambda: self._system.kube.delete(url))
        assert status in (200, 202, 404), status

    async def _guarded(self) -> bool:
        return all(item["metadata"].get("finalizers") for item in await self._system.objects())

    async def _replace(self, item: Object) -> None:
        """Replaces the object unless it is being deleted: that would remove its finalizer for good."""
        try:
            live = await self._system.get(item["kind"], name_of(item))
            if live is not None and "deletionTimestamp" not in live["metadata"]:
                self._note(f"replace {item['kind']} {name_of(item)}")
                await self._system.replace(item)
        except HTTPError as away:
            self._note(f"not replaced: {away}")

    async def _patiently(self, ask: Callable[[], Any]) -> int:
        while True:
            try:
                return (await ask()).status_code
            except HTTPError:
                await asyncio.sleep(1.0)
