"""Results of calls to the Kubernetes API. `kube` returns them and the engines read them (protocol §4.3)."""

from typing import Any, NamedTuple


class Patched(NamedTuple):
    """The live object that a PATCH with uid and resourceVersion returned."""

    raw: dict[str, Any]


class Stale(NamedTuple):
    """The caller had an old version of the object (409, 404, or 422 for the uid). Nothing was changed."""

    text: str


class KubeFailure(NamedTuple):
    """The call failed, or its outcome is unknown. `retry_after` is the server's `Retry-After` in seconds."""

    text: str
    retry_after: float | None = None
    permanent: bool = False
    """The server will refuse the same call again: because of permissions, admission or a schema."""
    throttled: bool = False
    """The server has too many requests (429). Nothing is wrong with the call, and nothing was changed."""
