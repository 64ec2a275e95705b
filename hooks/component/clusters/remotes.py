"""Keeps the connections to other clusters, and keeps a cluster that is away or slow from delaying other Components."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from hashlib import sha256
from math import inf
from typing import NamedTuple, TypeVar

from hooks.clock import Clock
from hooks.component.model.names import NAME
from hooks.component.model.resources import NAMESPACES
from hooks.http import AsyncClient
from hooks.kube.kubeconfig import Access, read_foreign
from hooks.kube.objects import Objects
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure
from hooks.transport.pool import Allowance

MOST = 200
"""Kubeconfigs whose connections are kept."""
UNUSED = 900.0
"""Seconds after which unused connections are closed."""
CHECK_TIME = 10.0
CHECK_VALID = 15.0
"""Seconds for which a cluster that answered is not checked again."""
PATIENCE = 2.0
"""Seconds of a check during which passes wait for it; a tenth of that if the cluster was away."""
PER_SERVER, PER_NAMESPACE, IN_ALL = 3, 5, 8
"""Passes that may use other clusters at the same time. Each occupies one of Metacontroller's workers."""
SLOW = 1.0
"""Seconds after which nobody waits for the end of such a pass."""
PASS_MEMORY, CHECK_MEMORY = 64 * 2**20, 2**19
"""Bytes for the responses of one pass, and for that of a check."""

Connect = Callable[[Access], AsyncClient]
T = TypeVar("T")


async def distrusted(work: Awaitable[T]) -> T | KubeFailure:
    """Returns the result of work with another cluster, whose responses can have any shape."""
    try:
        return await work
    except (ArithmeticError, AttributeError, LookupError, RecursionError, TypeError, ValueError) as fault:
        return KubeFailure(f"the server does not answer like a Kubernetes API ({type(fault).__name__})")


def no_turn(server: str) -> KubeFailure:
    return KubeFailure(f"other passes still wait for cluster {server} or other clusters", retry_after=2)


class Remote:
    """The connections for one kubeconfig. `namespace` is that of the Component that needed them first."""

    def __init__(self, client: AsyncClient, clock: Clock, namespace: str, count: Callable[[str], None]) -> None:
        self._count = count
        self.server = str(client.base_url.copy_with(userinfo=b"", query=None, fragment=None)).rstrip("/")
        self.namespace = namespace
        self.used_at = clock.monotonic()
        self._client = client
        self._clock = clock
        self._found: str | KubeFailure = ""
        self._valid_until = self._awaited_until = -inf
        self._check: asyncio.Task[None] | None = None

    def objects(self, memory: int = PASS_MEMORY) -> Objects:
        """Returns a client for one pass. Not even the list of kinds outlives it, since the server chooses its size."""
        return Objects(self._client, self._clock, NAME, self._answered, Allowance(memory))

    async def cluster_id(self) -> str | KubeFailure:
        """Returns the ID of the cluster, empty if the user may not read it, or why the cluster is away.

        All passes share one check, which continues without them.
        """
        now, away = self._clock.monotonic(), isinstance(self._found, KubeFailure)
        if now < self._valid_until:
            return self._found
        if self._check is None or self._check.done():
            self._check = asyncio.get_running_loop().create_task(self._read_id())
            self._awaited_until = now + (PATIENCE / 10 if away else PATIENCE)
        done, _ = await asyncio.wait({self._check}, timeout=max(0.0, self._awaited_until - now))
        if not done and not away:
            self._found = KubeFailure(f"the Kubernetes API did not answer within {PATIENCE:.0f} s")
        return self._found

    async def aclose(self) -> None:
        self._found = KubeFailure("the operator has closed the connection")
        if self._check is not None:
            self._check.cancel()
        await self._client.aclose()

    async def _read_id(self) -> None:
        deadline = Deadline(self._clock.monotonic() + CHECK_TIME)
        match await distrusted(self.objects(CHECK_MEMORY).get(NAMESPACES, "", "kube-system", deadline)):
            case {"metadata": {"uid": str(uid)}} if uid.isprintable():
                self._found = uid[:64]
            case KubeFailure(permanent=False) as failure:
                self._found = failure
            case _:
                self._found = ""
        self._valid_until = self._clock.monotonic() + (CHECK_VALID if isinstance(self._found, str) else PATIENCE)

    def _answered(self, verb: str, _resource: str, status: int, _seconds: float) -> None:
        self._count(verb)
        if not status:
            self._valid_until = -inf


class _Pass(NamedTuple):
    server: str
    namespace: str
    began: float


class Remotes:
    """The connections by the content of their kubeconfig. `created` counts all that there ever were."""

    def __init__(self, connect: Connect, clock: Clock, count: Callable[[str], None] = lambda _: None) -> None:
        """`count` is called with the method of each request."""
        self._count = count
        self.created = 0
        self._connect = connect
        self._clock = clock
        self._kept: dict[bytes, Remote] = {}
        self._passes: list[_Pass] = []

    @property
    def active(self) -> int:
        return len(self._kept)

    async def get(self, kubeconfig: str, namespace: str) -> Remote:
        """Returns the connections for the kubeconfig of a user. Raises `Unusable`."""
        key = sha256(kubeconfig.encode(errors="replace")).digest()
        remote = self._kept.pop(key, None)
        if remote is None:
            remote = Remote(self._connect(read_foreign(kubeconfig)), self._clock, namespace, self._count)
            self.created += 1
        remote.used_at = self._clock.monotonic()
        self._kept[key] = remote
        await self.close_unused()
        return remote

    async def close_unused(self, keep: int = MOST) -> None:
        """Closes the connections that were unused for too long, and those beyond `keep`."""
        while len(self._kept) > keep:  # one Namespace must not close the connections of others
            ((largest, _),) = Counter(one.namespace for one in self._kept.values()).most_common(1)
            await self._kept.pop(next(key for key, one in self._kept.items() if one.namespace == largest)).aclose()
        while self._kept:
            key, oldest = next(iter(self._kept.items()))
            if self._clock.monotonic() < oldest.used_at + UNUSED:
                return
            await self._kept.pop(key).aclose()

    @asynccontextmanager
    async def turn(self, server: str, namespace: str) -> AsyncIterator[bool]:
        """Yields whether a pass of a Component in this Namespace may use the server now."""
        asked = self._clock.monotonic()
        while ahead := self._ahead(server, namespace):
            if self._clock.monotonic() > min(asked, ahead[-1].began) + SLOW:
                yield False
                return
            await self._clock.sleep(SLOW / 20)
        own = _Pass(server, namespace, self._clock.monotonic())
        self._passes.append(own)
        try:
            yield True
        finally:
            self._passes.remove(own)

    def _ahead(self, server: str, namespace: str) -> list[_Pass]:
        """Returns the running passes of which one must end first."""
        limits = (
            ([one for one in self._passes if one[:2] == (server, namespace)], PER_SERVER),
            ([one for one in self._passes if one.namespace == namespace], PER_NAMESPACE),
            (self._passes, IN_ALL),
        )
        return next((passes for passes, most in limits if len(passes) >= most), [])
