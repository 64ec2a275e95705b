"""`ApiAccess`, with which the engine reads objects of any kind."""

from collections.abc import Awaitable
from typing import NamedTuple, TypeVar

from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed, RequestRefused
from hooks.kube.interface import ClusterClient

T = TypeVar("T")


class ApiAccess(NamedTuple):
    """A client, and the kinds that its cluster serves."""

    resources: ApiResources
    client: ClusterClient

    async def get(self, key: Key) -> Raw | None:
        """Returns None if the object does not exist, or if its kind is not served."""
        resource = self.resources.find(key.group, key.kind)
        return await self.client.get(resource, key.namespace, key.name) if resource else None

    async def read(self, key: Key) -> Raw | None:
        """Works like `get`, but raises `RequestFailed` if the kind may only seem unserved, because its API is down."""
        is_down = any(name.partition("/")[0] == key.group for name in self.resources.unavailable)
        if is_down and self.resources.find(key.group, key.kind) is None:
            raise RequestFailed(KubeFailure("its API group is down"))
        return await self.get(key)


async def if_permitted(read: Awaitable[T]) -> T | None:
    """Returns None if the API server refuses the read. Unlike `if_readable`, it raises a temporary failure."""
    try:
        return await read
    except RequestRefused:
        return None
