"""The Kubernetes API and the clock, as an operator's pass uses them."""

from collections.abc import Awaitable, Iterable
from datetime import datetime
from typing import Protocol, TypeVar

from hooks.common.kube_types.objects import Changes, FencedObject, Raw
from hooks.common.kube_types.results import Stale
from hooks.common.kube_types.secrets import SecretValue

Result = TypeVar("Result")


class OwnObjects(Protocol):
    """What the passes of both operators ask of their own cluster. A call that fails raises `RequestFailed`."""

    async def get_shared(self, plural: str, namespace: str, name: str) -> Raw | None:
        """Reads a live object that other passes may ask for too; they can share the request."""

    async def list_objects(self, plural: str, selector: str) -> list[Raw]:
        """Lists the live objects of a kind in all namespaces that match a label selector; maybe as summaries."""

    async def list_in_namespace(self, plural: str, namespace: str, selector: str) -> list[Raw]:
        """Like `list_objects`, for one namespace."""
        listed = await self.list_objects(plural, selector)
        return [item for item in listed if item["metadata"].get("namespace") == namespace]

    async def get_namespace(self, name: str) -> Raw | None:
        """Reads the live Namespace; None if it does not exist."""

    async def cluster_id(self) -> str:
        """Returns an ID of the cluster; empty if it has none. Only the first call needs a request."""

    def record_event(self, raw: Raw, kind: str, warning: bool, reason: str, message: str, occasion: str = "") -> None:
        """Records an Event in the background: it never delays or fails a pass. Each `occasion` gets its own."""


class KubePort(OwnObjects, Protocol):
    """All calls to the Kubernetes API that a pass of the cloud operator makes."""

    async def patch_metadata(self, target: FencedObject, annotations: Changes, labels: Changes) -> Raw | Stale:
        """Merges annotations and labels; None removes a key. Fenced by UID and resourceVersion (protocol §4.3)."""

    async def patch_if_equal(self, plural: str, expected_object: Raw, metadata: Raw) -> Raw | None:
        """Sets metadata fields if the live object has all values of `expected_object`; None stands for no value.

        Returns None if it changed nothing: the object differs, or the API server cannot compare it in this way.
        """
        return None

    async def get_object(self, plural: str, namespace: str, name: str) -> Raw | None:
        """Reads the live object; None if it does not exist."""

    async def get_shared(self, plural: str, namespace: str, name: str) -> Raw | None:
        return await self.get_object(plural, namespace, name)

    async def gather(self, calls: Iterable[Awaitable[Result]]) -> list[Result]:
        """Makes calls that do not depend on each other, concurrently if the client can. Raises the first failure."""
        return [await call for call in calls]

    async def delete(self, plural: str, namespace: str, name: str, uid: str) -> Stale | None:
        """Deletes an object if it still has this UID. An object that is already gone is no failure."""

    async def set_finalizers(self, target: FencedObject, finalizers: list[str]) -> Raw | Stale:
        """Replaces the finalizers of an object, fenced by UID and resourceVersion."""

    async def secret_value(
        self, namespace: str, name: str, key: str, secret_types: tuple[str, ...]
    ) -> SecretValue | None:
        """Reads one value of a Secret, with UID and version; None unless it has this key and one of the types."""

    async def create_secret(self, secret: Raw) -> Raw | Stale:
        """Creates a Secret. Returns `Stale` if its name is taken."""

    async def is_crd_deleting(self, plural: str) -> bool:
        """Whether the CustomResourceDefinition of these objects is itself being deleted."""


class PassClock(Protocol):
    """The time of a pass. `now` follows the API server's clock, so that replicas agree."""

    def now(self) -> datetime: ...

    def monotonic(self) -> float: ...
