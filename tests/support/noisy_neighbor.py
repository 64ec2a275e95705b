"""Many ElasticIPs of one Namespace that compete for an API key, and the time that another Namespace then needs."""

from __future__ import annotations

import asyncio
import json
from typing import Any

from tests.support.manifests import cloud_object, project, ref
from tests.support.system import CLOUD, System

NOISY_NAMESPACE, OTHER_NAMESPACE = "crowd", "other"


def address(name: str, namespace: str, project_name: str) -> dict[str, Any]:
    return cloud_object("ElasticIP", name, {"tenant": "t-100", "projectReference": ref(project_name)}, namespace)


class NoisyNeighbor:
    """Stands in front of the cloud. While `failing`, each create of the noisy Namespace gets a 503 after `delay`."""

    def __init__(self, system: System, *, failing: bool = True, delay: float = 0.0) -> None:
        self.system = system
        self.failing = failing
        self.requests = 0  # to the cloud, from all Namespaces
        self._delay = delay
        self._projects: list[str] = []
        self._timed = 0  # how many addresses `time_to_active` has applied
        system.net.hosts[CLOUD] = self

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        self.requests += 1
        inbox = [await receive()]  # the request body, which the cloud must get again
        if self.failing and scope["method"] == "POST" and b'"crowd-' in inbox[0]["body"]:
            await asyncio.sleep(self._delay)
            await send({"type": "http.response.start", "status": 503, "headers": []})
            await send({"type": "http.response.body", "body": json.dumps({"title": "Unavailable"}).encode()})
            return

        async def receive_again() -> Any:
            return inbox.pop() if inbox else await receive()

        await self.system.simulator.app(scope, receive_again, send)

    async def prepare(self, projects: int = 1) -> float:
        """Creates `prj-other`, and `prj-0`, `prj-1`, … for the noisy Namespace. Returns the usual time to Active."""
        self._projects = [f"prj-{at}" for at in range(projects)]
        await self.system.apply_until_active(*map(project, ("prj-other", *self._projects)))
        await asyncio.sleep(2)
        usual = await self.time_to_active()
        await asyncio.sleep(1)  # these requests must not count for the next address
        return usual

    async def apply_elastic_ips(self, number: int) -> None:
        names = self._projects
        await self.system.apply(
            *(address(f"crowd-{at}", NOISY_NAMESPACE, names[at % len(names)]) for at in range(number))
        )

    async def time_to_active(self, namespace: str = OTHER_NAMESPACE, project_name: str = "prj-other") -> float:
        """Applies one more ElasticIP, and returns the seconds until it is Active."""
        self._timed += 1
        name = f"timed-{self._timed}"
        await self.system.apply(address(name, namespace, project_name))

        async def active() -> bool:
            return (await self.system.status("ElasticIP", name, namespace)).get("phase") == "Active"

        return await self.system.seconds_until(active, within=300, every=0.1)
