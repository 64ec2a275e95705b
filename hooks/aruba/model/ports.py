"""The interfaces through which the engine uses the Aruba API, the Kubernetes API and the clock."""

from collections.abc import Awaitable, Callable, Mapping
from datetime import datetime
from typing import NamedTuple, Protocol

from hooks.aruba.model.asker import Requester
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Call, Listing, ProjectVisibility, Reading
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import Stale
from hooks.common.reconcile.ports import KubePort, PassClock


class CloudPort(Protocol):
    """The Aruba Cloud API as the engine uses it. Errors are returned as a `Failure`, not raised."""

    def begin_pass(self, requester: Requester) -> None:
        """Tells the client for which object the calling task makes its next requests."""

    async def admit_write(self, tenant: str) -> Failure | None:
        """Asks whether the pass may write now under its fair share. A failure is `BUSY` and says when to ask again."""

    async def reserve(self, tenant: str) -> Failure | None:
        """Gets a token and a slot in the rate limit, so that the next `write` is sent at once."""

    async def account(self, tenant: str) -> str | Failure:
        """Returns a digest that tells the API keys of different accounts apart."""

    async def list_resources(self, tenant: str, path: str, since: datetime, *, proof: bool) -> Listing | Failure:
        """Lists a collection with a read that started at or after `since`; with `proof`, one that proves absence."""

    async def get_resource(
        self, tenant: str, path: str, resource_id: str, since: datetime, *, proof: bool
    ) -> Reading | Failure:
        """Reads one resource, from any read that started at or after `since`.

        With `proof` it reads the resource's own URL, and `live=None` proves absence. Without `proof`, `live=None` means
        only that no read showed the resource.
        """

    async def project_visibility(
        self, tenant: str, path: str, resource_id: str, since: datetime
    ) -> ProjectVisibility | Failure:
        """Checks whether the project of a missing resource is visible: only then does a 404 prove absence."""

    async def write(self, tenant: str, call: Call, leave_by: float | None = None) -> Live | Failure:
        """Sends one write. A response without a body is an empty `Live`.

        Nothing is sent after `leave_by`, in monotonic seconds, not even a second attempt.
        """


class SecretsPort(Protocol):
    """Single Secrets. A write is `Stale` unless the Secret is still missing, or still has the version of `live`."""

    async def get(self, namespace: str, name: str) -> Raw | None: ...

    async def create(self, secret: Raw) -> Raw | Stale: ...

    async def set_data(self, live: Raw, data: Raw) -> Raw | Stale: ...

    async def set_owners(self, live: Raw, owners: list[Raw]) -> Raw | Stale: ...

    async def delete(self, live: Raw) -> Raw | Stale: ...


class Outputs(NamedTuple):
    """What connection Secrets need. `download` takes a tenant and a path."""

    secrets: SecretsPort
    download: Callable[[str, str], Awaitable[Raw | Failure]]


ReadUncached = Callable[[str, str, Mapping[str, str]], Awaitable[Raw | Failure]]
"""Sends a GET. It takes a tenant, a path and a query."""


class KeptResource(NamedTuple):
    """A resource that remains in the cloud although its object is removed."""

    tenant: str
    kind: str
    id: str
    path: str
    """The API path of its collection, which has the ID of the project."""


class Ports(NamedTuple):
    """The interfaces that a pass needs."""

    cloud: CloudPort
    kube: KubePort
    clock: PassClock
    outputs: Outputs | None = None
    """A plan has none, so it neither downloads nor writes a Secret."""
    log_kept: Callable[[KeptResource], None] = lambda resource: None
    read_health: ReadUncached | None = None
    """A plan has none, so it keeps what the status says about the health of a resource."""
