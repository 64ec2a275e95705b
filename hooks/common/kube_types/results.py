"""Results of requests to the Kubernetes API (protocol §4.3).

An expected answer is a value: the object, None if there is none, or `Stale` for a lost fence. A request that fails
raises `RequestFailed`, which is caught where the code decides on it.
"""

from collections.abc import Awaitable
from typing import NamedTuple, TypeVar

_T = TypeVar("_T")


class Stale(NamedTuple):
    """The caller had an old version of the object (409, 404, or 422 for the uid). Nothing was changed."""

    text: str


class StatusCause(NamedTuple):
    """An entry of `details.causes` in the API server's Status."""

    reason: str
    field: str = ""
    message: str = ""


class KubeFailure(NamedTuple):
    """Why a request has failed, or has an unknown outcome. `retry_after` is the server's `Retry-After` in seconds."""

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


class RequestFailed(Exception):
    """Carries a `KubeFailure` up to the code that ends the pass, or that can do without the request."""

    def __new__(cls, failure: KubeFailure) -> "RequestFailed":  # noqa: PYI034 - it can be a subclass
        """Chooses the subclass for the failure, as `OSError` does for its number."""
        return super().__new__(RequestRefused if failure.permanent else cls, failure.text)

    def __init__(self, failure: KubeFailure) -> None:
        super().__init__(failure.text)
        self.failure = failure


class RequestRefused(RequestFailed):
    """The failure is permanent, as that of a missing permission is."""


async def if_readable(read: Awaitable[_T]) -> _T | None:
    """Returns None if the read fails. It is for results that the caller can do without, and never proves an absence."""
    try:
        return await read
    except RequestFailed:
        return None
