"""Both operators in one cluster, in virtual time, and a second cluster behind the simulated KaaS."""

from __future__ import annotations

from base64 import b64decode
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any, NamedTuple

from hooks.common.clock import seeded_random
from hooks.fakes.kubernetes import KubernetesApi, kubeconfig
from hooks.fakes.lean_client import LeanClient
from tests.support.component.running import ComponentSystem, running_components
from tests.support.component.user import User
from tests.support.system import SERVER_KINDS, System, running_system

KINDS = (*SERVER_KINDS, "DBaaSGrant", "KaaS")


class ManagedPlatform(NamedTuple):
    cluster: ComponentSystem
    user: User
    system: System

    async def new_cluster(self, host: str = "kaas.test") -> User:
        """Starts a new API server, which the kubeconfig of each KaaS names from now on."""
        net, clock = self.cluster.net, self.cluster.clock
        net.hosts[host] = KubernetesApi(clock, seeded_random(len(net.hosts) + 1)).app
        await self.system.admin("POST", "kubeconfig", {"content": kubeconfig(f"http://{host}")})
        return User(LeanClient(transport=net, base_url=f"http://{host}"), clock)

    async def until_ready(self, name: str = "shop") -> float:
        async def ready() -> bool:
            return (await self.cluster.status(name)).get("state") == "Ready"

        return await self.system.seconds_until(ready, within=3600, every=1)

    async def remove(self, name: str = "shop") -> float:
        async def gone() -> bool:
            return await self.user.get("Component", name) is None

        await self.user.delete("Component", name)
        return await self.system.seconds_until(gone, within=3600, every=1)

    async def change_password(self, remote: User, password: str) -> float:
        """Changes the password, and returns the seconds until the second cluster has the new one."""

        async def arrived() -> bool:
            return await secret_value(remote, "database", "password") == password

        await self.user.patch("Secret", "shop-password", {"stringData": {"password": password}})
        return await self.system.seconds_until(arrived, within=900, every=1)


async def secret_value(user: User, secret: str, key: str) -> str:
    return b64decode((await user.live("Secret", secret))["data"][key]).decode()


@asynccontextmanager
async def running_platform(api: KubernetesApi | None = None, **options: Any) -> AsyncIterator[ManagedPlatform]:
    async with (
        running_components(api=api) as cluster,
        running_system(kubernetes=cluster.api, kinds=KINDS, **options) as system,
    ):
        yield ManagedPlatform(cluster, cluster.user(), system)
