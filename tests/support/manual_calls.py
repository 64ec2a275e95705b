"""Calls webhooks directly, with any version of the parent object and to any replica.

The complete system prepares the subject. Then Metacontroller is disconnected and the test takes its place.
"""

from __future__ import annotations

import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any, NamedTuple

from hooks.common.http import AsyncClient
from tests.support import kinds
from tests.support.system import API, HOOKS, PLURALS, System, running_system
from tests.support.types import Object

MANUAL_HOOKS = "hand.test"  # the host of the replica that only the test calls


class HookResponse(NamedTuple):
    """A webhook's response. `body` is the reply of a 200, or the error of any other code."""

    code: int
    body: Object

    @property
    def status(self) -> Object:
        return dict(self.body["status"])


class HookCaller:
    """Takes Metacontroller's place for one object."""

    def __init__(self, system: System, kind: str, name: str) -> None:
        self.system = system
        self.kind = kind
        self._url = f"{API}/namespaces/default/{PLURALS[kind]}/{name}"
        self._hooks = AsyncClient(transport=system.net, timeout=None)

    async def live_object(self) -> Object:
        """Returns the live object."""
        return dict((await self.system.kube.get(self._url)).json())

    async def call(self, hook: str, parent: Object, host: str = MANUAL_HOOKS) -> HookResponse:
        url = f"http://{host}/v2/{PLURALS[self.kind]}/{hook}"
        body = {"controller": {}, "parent": parent, "children": {}, "related": await self._related()}
        response = await self._hooks.post(url, json={**body, "finalizing": hook == "finalize"})
        return HookResponse(response.status_code, response.json())

    async def sync(self, host: str = MANUAL_HOOKS) -> HookResponse:
        return await self.call("sync", await self.live_object(), host)

    async def write_status(self, status: Object) -> None:
        live = await self.live_object()
        response = await self.system.kube.put(f"{self._url}/status", json={**live, "status": status})
        assert response.status_code == 200, response.text

    async def sync_until_create_pending(self, text: str) -> None:
        """Calls sync and stores the status until the create-pending annotation begins with `text`."""
        for _ in range(10):
            if str(self.create_pending(await self.live_object())).startswith(text):
                return
            response = await self.sync()
            if response.code == 200:
                await self.write_status(response.status)
        raise AssertionError(json.dumps(await self.live_object()))

    @staticmethod
    def create_pending(parent: Object) -> str:
        return str(parent["metadata"].get("annotations", {}).get("arubacloud.com/create-pending", ""))

    async def _related(self) -> dict[str, dict[str, Object]]:
        """Returns all objects. The webhooks pick the ones they need."""
        group: dict[str, dict[str, Object]] = {}
        for item in await self.system.objects():
            key = f"{item['metadata']['namespace']}/{item['metadata']['name']}"
            group.setdefault(f"{item['kind']}.arubacloud.com/v1alpha1", {})[key] = item
        return group


@asynccontextmanager
async def manual_calls(kind: str, settled: bool = False, **options: Any) -> AsyncIterator[HookCaller]:
    """Disconnects Metacontroller and yields a `HookCaller` for the subject.

    With `settled` the subject is Active, otherwise it has only been applied.
    """
    async with running_system(**options) as system:
        if settled:
            await kinds.create_subject(system, kind)
        else:
            await kinds.create_prerequisites(system, kind)
        system.net.cut(HOOKS)
        system.start_hooks(MANUAL_HOOKS)
        if not settled:
            await system.apply(kinds.subject(kind))
        yield HookCaller(system, kind, kinds.name(kind))


def kill_operator(system: System) -> None:
    """Kills the only replica with everything in its memory. The cloud still performs requests that were sent."""
    system.net.cut(HOOKS)
    system.operator.limiter.cancel_all()


def restart_operator(system: System) -> None:
    """Starts a new replica without any memory."""
    system.operator = system.start_hooks()
