"""Caches the connections to remote clusters, and keeps a slow or unreachable cluster from delaying other Components."""

import asyncio
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from hashlib import sha256
from math import inf
from typing import NamedTuple, TypeVar

from hooks.common.clock import Clock
from hooks.common.deadline import own_deadline
from hooks.common.http import AsyncClient
from hooks.common.http.responses import MemoryAllowance
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.resources import NAMESPACES
from hooks.kube import KubeClient
from hooks.kube.kubeconfig import RestConfig, parse_untrusted

MAX_KUBECONFIGS = 200
IDLE_SECONDS = 900.0
"""Unused connections are closed after this time."""
CHECK_TIMEOUT = 10.0
CHECK_TTL = 15.0
"""Seconds for which a cluster that answered is not checked again."""
CHECK_WAIT = 2.0
"""Seconds for which passes wait for a running check. A tenth of that applies if the cluster was unreachable."""
SLOTS_PER_SERVER, SLOTS_PER_NAMESPACE, TOTAL_SLOTS = 3, 5, 8
"""Passes that may use other clusters at the same time. Each occupies one of Metacontroller's workers."""
MAX_SLOT_WAIT = 1.0
"""Seconds that a pass waits for a slot. It gives up earlier if the passes ahead of it have already run that long."""
PASS_MEMORY, CHECK_MEMORY = 64 * 2**20, 2**19
"""Bytes for the responses of one pass, and for that of a check."""

Connect = Callable[[RestConfig], AsyncClient]
T = TypeVar("T")


async def catch_malformed(work: Awaitable[T]) -> T:
    """Awaits work in a remote cluster. An exception that a malformed response causes becomes `RequestFailed`."""
    try:
        return await work
    except (ArithmeticError, AttributeError, LookupError, RecursionError, TypeError, ValueError) as fault:
        text = f"the server does not answer like a Kubernetes API ({type(fault).__name__})"
        raise RequestFailed(KubeFailure(text)) from None


def no_slot_failure(server: str) -> KubeFailure:
    return KubeFailure(f"other Components are still waiting for cluster {server} or other clusters", retry_after=2)


class RemoteCluster:
    """The connections for one kubeconfig. `namespace` is the Namespace of the first Component that used them."""

    def __init__(self, client: AsyncClient, clock: Clock, namespace: str, on_request: Callable[[str], None]) -> None:
        self._on_request = on_request
        self.server = str(client.base_url.copy_with(userinfo=b"", query=None, fragment=None)).rstrip("/")
        self.namespace = namespace
        self.used_at = clock.monotonic()
        self._client = client
        self._clock = clock
        self._check_result: str | KubeFailure = ""
        self._valid_until = self._wait_until = -inf
        self._check_task: asyncio.Task[None] | None = None

    def new_client(self, memory: int = PASS_MEMORY) -> KubeClient:
        """Returns a client for one pass. Even discovery is not cached longer, because the server chooses its size."""
        return KubeClient(self._client, self._clock, SAP_OPERATOR_NAME, self._on_response, MemoryAllowance(memory))

    async def cluster_id(self) -> str:
        """Returns the cluster's ID (empty without permission to read it). It fails if the cluster is unreachable.

        All passes share one check, which continues in the background when they stop waiting.
        """
        if self._clock.monotonic() >= self._valid_until:
            await self._wait_for_check()
        if isinstance(self._check_result, KubeFailure):
            raise RequestFailed(self._check_result)
        return self._check_result

    async def _wait_for_check(self) -> None:
        now, unreachable = self._clock.monotonic(), isinstance(self._check_result, KubeFailure)
        if self._check_task is None or self._check_task.done():
            self._check_task = asyncio.get_running_loop().create_task(self._read_id())
            self._wait_until = now + (CHECK_WAIT / 10 if unreachable else CHECK_WAIT)
        done, _ = await asyncio.wait({self._check_task}, timeout=max(0.0, self._wait_until - now))
        if not done and not unreachable:
            self._check_result = KubeFailure(f"the Kubernetes API did not answer within {CHECK_WAIT:.0f} s")

    async def aclose(self) -> None:
        self._check_result = KubeFailure("the operator has closed the connection")
        if self._check_task is not None:
            self._check_task.cancel()
        await self._client.aclose()

    async def _read_id(self) -> None:
        try:
            with own_deadline(self._clock, CHECK_TIMEOUT):
                found = await catch_malformed(self.new_client(CHECK_MEMORY).get(NAMESPACES, "", "kube-system"))
        except RequestFailed as error:
            self._check_result = "" if error.failure.permanent else error.failure
        else:
            uid = dig(found, "metadata", "uid")
            self._check_result = uid[:64] if isinstance(uid, str) and uid.isprintable() else ""
        self._valid_until = self._clock.monotonic() + (CHECK_TTL if isinstance(self._check_result, str) else CHECK_WAIT)

    def _on_response(self, verb: str, _resource: str, status: int, _seconds: float) -> None:
        self._on_request(verb)
        if not status:
            self._valid_until = -inf


class _Slot(NamedTuple):
    server: str
    namespace: str
    started: float


class RemoteClusterCache:
    """Caches connections by the content of their kubeconfig. `created` counts all that were ever opened."""

    def __init__(self, connect: Connect, clock: Clock, on_request: Callable[[str], None] = lambda _: None) -> None:
        """`on_request` is called with the method of each request."""
        self._on_request = on_request
        self.created = 0
        self._connect = connect
        self._clock = clock
        self._remotes: dict[bytes, RemoteCluster] = {}
        self._slots: list[_Slot] = []

    @property
    def active(self) -> int:
        return len(self._remotes)

    async def get(self, kubeconfig: str, namespace: str) -> RemoteCluster:
        """Returns the connections for the kubeconfig of a user. Raises `KubeconfigError`."""
        key = sha256(kubeconfig.encode(errors="replace")).digest()
        remote = self._remotes.pop(key, None)
        if remote is None:
            client = self._connect(parse_untrusted(kubeconfig))
            remote = RemoteCluster(client, self._clock, namespace, self._on_request)
            self.created += 1
        remote.used_at = self._clock.monotonic()
        self._remotes[key] = remote
        await self.close_unused()
        return remote

    async def close_unused(self, keep: int = MAX_KUBECONFIGS) -> None:
        """Closes the connections that were unused for too long, and those beyond `keep`."""
        while len(self._remotes) > keep:  # one Namespace must not close the connections of others
            ((largest, _),) = Counter(remote.namespace for remote in self._remotes.values()).most_common(1)
            oldest_key = next(key for key, remote in self._remotes.items() if remote.namespace == largest)
            await self._remotes.pop(oldest_key).aclose()
        while self._remotes:
            key, oldest = next(iter(self._remotes.items()))
            if self._clock.monotonic() < oldest.used_at + IDLE_SECONDS:
                return
            await self._remotes.pop(key).aclose()

    @asynccontextmanager
    async def slot(self, server: str, namespace: str) -> AsyncIterator[bool]:
        """Waits briefly for a slot on this server. Yields whether the pass got one."""
        requested_at = self._clock.monotonic()
        while ahead := self._blocking_slots(server, namespace):
            if self._clock.monotonic() > min(requested_at, ahead[-1].started) + MAX_SLOT_WAIT:
                yield False
                return
            await self._clock.sleep(MAX_SLOT_WAIT / 20)
        slot = _Slot(server, namespace, self._clock.monotonic())
        self._slots.append(slot)
        try:
            yield True
        finally:
            self._slots.remove(slot)

    def _blocking_slots(self, server: str, namespace: str) -> list[_Slot]:
        """Returns the occupied slots under the first limit that is reached; empty if a slot is free."""
        same_server = [slot for slot in self._slots if slot[:2] == (server, namespace)]
        same_namespace = [slot for slot in self._slots if slot.namespace == namespace]
        limits = ((same_server, SLOTS_PER_SERVER), (same_namespace, SLOTS_PER_NAMESPACE), (self._slots, TOTAL_SLOTS))
        return next((slots for slots, limit in limits if len(slots) >= limit), [])
