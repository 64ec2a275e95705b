"""Results of calls to the Kubernetes API. `kube` returns them and the engines read them (protocol §4.3)."""

from collections.abc import Awaitable
from typing import NamedTuple, TypeVar

from hooks.common.kube_types.objects import Raw

_T = TypeVar("_T")


class Patched(NamedTuple):
    """The live object that a PATCH with uid and resourceVersion returned."""

    raw: Raw


class Stale(NamedTuple):
    """The caller had an old version of the object (409, 404, or 422 for the uid). Nothing was changed."""

    text: str


class StatusCause(NamedTuple):
    """An entry of `details.causes` in the API server's Status."""

    reason: str
    field: str = ""
    message: str = ""


class KubeFailure(NamedTuple):
    """The call failed, or its outcome is unknown. `retry_after` is the server's `Retry-After` in seconds."""

    text: str
    """For people. Code decides from the other fields."""
    retry_after: float | None = None
    permanent: bool = False
    """The server will refuse the same call again: because of permissions, admission or a schema."""
    code: int = 0
    """The HTTP status code, or 0 if the server has not answered with an error."""
    reason: str = ""
    """The reason of the Status, such as `Forbidden` or `Invalid`."""
    server_message: str = ""
    """The server's own words, for errors that no code, reason or cause tells apart. It is not redacted."""
    causes: tuple[StatusCause, ...] = ()
    needs_grant: bool = False
    """One of this project's admission policies has refused the writer. The text says who can grant what."""

    @property
    def throttled(self) -> bool:
        """The server has too many requests. Nothing is wrong with the call, and nothing was changed."""
        return self.code == 429


def failure_of(result: Raw | Stale | KubeFailure | None) -> KubeFailure | None:
    """Returns the failure of a write, if any. `Stale` counts as a temporary failure."""
    if isinstance(result, Stale):
        return KubeFailure(result.text)
    return result if isinstance(result, KubeFailure) else None


class RequestFailed(Exception):
    """Carries a `KubeFailure` up to the code that ends the pass, or that can do without the request."""

    def __init__(self, failure: KubeFailure) -> None:
        super().__init__(failure.text)
        self.failure = failure


def checked(result: _T | KubeFailure) -> _T:
    """Returns the result of a request. Raises `RequestFailed` if it has failed."""
    if isinstance(result, KubeFailure):
        raise RequestFailed(result)
    return result


def none_if_refused(result: _T | KubeFailure) -> _T | None:
    """Returns the result of a request, or None after a permanent failure. Raises `RequestFailed` after any other."""
    if isinstance(result, KubeFailure) and result.permanent:
        return None
    return checked(result)


async def or_failure(work: Awaitable[_T]) -> _T | KubeFailure:
    """Returns the result of the work, or the failure of the request that has ended it."""
    try:
        return await work
    except RequestFailed as error:
        return error.failure
