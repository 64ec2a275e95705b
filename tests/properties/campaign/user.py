"""The user of a seed, who applies, edits, replaces and deletes objects in random order."""

from __future__ import annotations

import asyncio
import re
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from itertools import count
from typing import Any

from hooks.aruba.model.annotations import DELETE_POLICY, PROTECTION, RECONCILE_AT, RESOURCE_ID
from hooks.common.http import HTTPError
from tests.properties.campaign.harness import ArubaHarness
from tests.properties.driver.traffic import WRITE_MOMENTS
from tests.support.checks import condition, is_active_and_ready
from tests.support.manifests import name_of
from tests.support.types import MERGE_PATCH_HEADERS, Object
from tests.support.waiting import until

MAX_RETRY_DELAY = 360.0
"""Seconds after which the operator has tried again, whatever had failed."""
USED_BY_SERVER = ("BlockStorage", "ElasticIP", "KeyPair", "Subnet")
SWAPPED_FIELDS = {"subnetReferences": "Subnet", "securityGroupReferences": "SecurityGroup"}
"""The fields of a server in which the user swaps `shop` and `next`."""


class User:
    """`wanted` has the manifests. No object refers to one of `leaf_kinds`, so the user can delete those alone."""

    def __init__(self, harness: ArubaHarness, wanted: list[Object], leaf_kinds: frozenset[str] = frozenset()) -> None:
        self.wanted, self._leaf_kinds = wanted, leaf_kinds
        self._harness, self._system, self._rng, self._log = harness, harness.system, harness.rng, harness.log
        self._extras, self._foreign = harness.plan.extras, harness.chaos.foreign
        self._first_advised: dict[str, float] = {}
        """By UID, when a message first said that the API key has changed."""
        self._ports = count(1000)  # ports that no rule has had

    async def apply_all(self, max_pause: float) -> None:
        order = [*self.wanted]
        self._rng.shuffle(order)
        for item in order:
            await asyncio.sleep(self._rng.uniform(0.01, max_pause))
            await self._create(item)

    async def edit_randomly(self, seconds: float, times: int) -> None:
        """Replaces random objects, deletes them for a while, or edits some. Often at a write of the operator."""
        for _ in range(times):
            pause, moment = self._rng.uniform(0.0, 2 * seconds / times), self._rng.choice(WRITE_MOMENTS)
            await (self._harness.traffic.wait_for(moment, pause) if self._rng.random() < 0.5 else asyncio.sleep(pause))
            item = self._rng.choice(self.wanted)
            may_be_missing = item["kind"] in self._leaf_kinds or len(self.wanted) == 1
            rules = [entry for entry in self.wanted if entry["kind"] == "SecurityRule" and "edit_rule" in self._extras]
            if "edit_server" in self._extras and self.wanted[-1]["kind"] == "CloudServer" and self._rng.random() < 0.5:
                await self._swap(self.wanted[-1], self._rng.choice(list(SWAPPED_FIELDS)))
            elif rules and self._rng.random() < 0.6:
                await self._change_port(self._rng.choice(rules))
            elif "delete" in self._extras and may_be_missing and self._rng.random() < 0.5:
                await self._delete(item)
            elif "replace" in self._extras:
                await self._replace(item)

    async def _change_port(self, rule: Object) -> None:
        """Gives the rule a port that it never had."""
        rule["spec"]["port"] = str(next(self._ports))
        self._log(f"{name_of(rule)} gets the port {rule['spec']['port']}")
        await self._patch_field(rule, "port")

    async def _swap(self, server: Object, field: str) -> None:
        [old] = server["spec"][field]
        server["spec"][field] = [{**old, "name": "next" if old["name"] == "shop" else "shop"}]
        self._log(f"the server gets {server['spec'][field]} for {field}")
        await self._patch_field(server, field)

    async def _patch_field(self, item: Object, field: str) -> None:
        url, change = f"{self._system.path(item)}/{name_of(item)}", {"spec": {field: item["spec"][field]}}
        await self._send("PATCH", url, expected=(200, 404), json=change, headers=MERGE_PATCH_HEADERS)

    async def all_active(self) -> bool:
        """Checks that all wanted objects exist and are Active. Missing ones are applied again."""
        await self.follow_advice()
        all_active = True
        found = {(item["kind"], name_of(item)): item for item in await self._system.objects()}
        for item in self.wanted:
            live = found.get((item["kind"], name_of(item)))
            if live is None:
                await self._create(item)
            all_active &= live is not None and is_active_and_ready(live) and "deletionTimestamp" not in live["metadata"]
        return all_active

    async def all_gone(self) -> bool:
        await self.follow_advice()
        return await self._system.all_gone()

    async def follow_advice(self) -> None:
        for item in await self._system.objects():
            status = item.get("status", {})
            if condition(item, "Ready").get("reason") in ("Ambiguous", "AlreadyExists"):
                await self._resolve_ambiguity(item)
            elif "API key is not the one" in status.get("message", "") and not status.get("resourceID"):
                await self._orphan_and_delete(item)
            elif "(HTTP 422). Correct the spec" in status.get("message", ""):
                await self._request_reconcile(item)

    async def _request_reconcile(self, item: Object) -> None:
        """The cloud called a valid spec invalid and created nothing. The operator would wait for an hour."""
        if name_of(item) not in {row["name"] for row in await self._system.resources(item["kind"])}:
            await self._annotate(item, {RECONCILE_AT: item["status"].get("nextAttemptTime", "now")})

    async def _resolve_ambiguity(self, item: Object) -> None:
        """Removes a copy, or confirms the object's own resource. If it is gone, the operator must notice that."""
        resource = re.findall(r"\b[0-9a-f]{24}\b", item["status"]["message"])[0]  # the first ID in the message
        if resource in self._foreign:
            self._log(f"the copy {resource} removed in the console")
            self._foreign.remove(resource)
            await self._system.admin("DELETE", f"resources/{resource}")
        elif resource in {row["id"] for row in await self._system.resources()}:
            await self._adopt(item, resource)

    async def _adopt(self, item: Object, resource: str) -> None:
        self._log(f"{item['kind']} {name_of(item)} gets {resource}")
        await self._annotate(item, {RESOURCE_ID: resource, DELETE_POLICY: "delete"})

    async def _orphan_and_delete(self, item: Object) -> None:
        """A create with an unknown result went to another account, where the operator can no longer look."""
        now = self._system.clock.monotonic()
        if now - self._first_advised.setdefault(item["metadata"]["uid"], now) > MAX_RETRY_DELAY:
            self._log(f"{item['kind']} {name_of(item)} is orphaned")
            await self._annotate(item, {DELETE_POLICY: "orphan"})
            await self._delete(item)

    async def _annotate(self, item: Object, annotations: dict[str, str]) -> None:
        await self._system.patch(item["kind"], name_of(item), {"metadata": {"annotations": annotations}})

    async def delete_used(self) -> None:
        """Deletes the objects that the server uses, but not the server."""
        for item in self.wanted:
            if item["kind"] in USED_BY_SERVER:
                await self._delete(item)

    @asynccontextmanager
    async def deleted_then_protected(self) -> AsyncIterator[None]:
        """Deletes the Project, and protects it a moment later, until the end of the block."""
        project = next(item for item in self.wanted if item["kind"] == "Project")
        await self._delete(project)
        await asyncio.sleep(0.005)  # the first pass of the deletion has begun, but has not yet written
        await self._annotate(project, {PROTECTION: "true"})
        yield
        if await self._system.get("Project", name_of(project)):
            await self._annotate(project, {PROTECTION: "false"})

    async def delete_all(self, max_pause: float) -> None:
        """Deletes the objects one by one in random order, or only the project, which deletes the others too."""
        order = [*self.wanted]
        self._rng.shuffle(order)
        if self._rng.random() < 0.3:
            order = [item for item in order if item["kind"] == "Project"]
        for item in order:
            await asyncio.sleep(self._rng.uniform(0.01, max_pause))
            await self._delete(item)

    async def _create(self, item: Object) -> None:
        self._log(f"apply {item['kind']} {name_of(item)}")
        await self._send("POST", self._system.path(item), expected=(201, 409), json=item)

    async def _delete(self, item: Object) -> None:
        """First waits for finalizers that a replace has removed. Without them, the operator would miss the deletion."""
        await self._system.until(self._all_have_finalizers, every=0.5)
        self._log(f"delete {item['kind']} {name_of(item)}")
        await self._send("DELETE", f"{self._system.path(item)}/{name_of(item)}", expected=(200, 202, 404))

    async def _all_have_finalizers(self) -> bool:
        return all(item["metadata"].get("finalizers") for item in await self._system.objects())

    async def _replace(self, item: Object) -> None:
        """Replaces the object unless it is being deleted: that would remove its finalizer for good."""
        try:
            live = await self._system.get(item["kind"], name_of(item))
            if live is not None and "deletionTimestamp" not in live["metadata"]:
                self._log(f"replace {item['kind']} {name_of(item)}")
                await self._system.replace(item)
        except HTTPError as error:
            self._log(f"not replaced: {error}")

    async def _send(self, method: str, url: str, expected: tuple[int, ...], **options: Any) -> None:
        """Repeats a request while the Kubernetes API is down, and checks its status."""

        async def try_once() -> int | None:
            with suppress(HTTPError):
                return (await self._system.kube.request(method, url, **options)).status_code

        assert await until(try_once, every=1.0) in expected
