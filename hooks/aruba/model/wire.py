"""The parameters and results of `CloudPort`, the interface between engine and cloud client."""

from collections.abc import Callable, Iterable, Mapping
from datetime import datetime, timedelta
from enum import Enum, auto
from types import MappingProxyType
from typing import Any, NamedTuple
from urllib.parse import urlencode

from hooks.aruba.model.live import Live

DEFAULT_LISTING_AGE = timedelta(minutes=5)


class Call(NamedTuple):
    """One request: method, path, body and query. The client adds the `api-version` that the kind declares."""

    method: str
    path: str
    body: dict[str, Any] | None = None
    query: Mapping[str, str] = MappingProxyType({})
    effect: tuple[str, Any, Any] | None = None
    """For a plan: the field that an action changes, with its old and its new value."""
    rotates: bool = False
    """For a plan: the body has a new value from a Secret."""
    secrets: tuple[str, ...] = ()
    """Confidential parts of the body, which a response may quote without the text around them."""

    @property
    def target(self) -> str:
        """Method, path and parameters, for messages."""
        return f"{self.method} {self.path}{'?' if self.query else ''}{urlencode(self.query)}"


class ProjectVisibility(Enum):
    """What is visible with the credentials if a resource was not found (protocol §7.3)."""

    PROJECT_EXISTS = auto()
    """The project exists, so the 404 is about the resource alone."""
    PROJECT_GONE = auto()
    """The project is missing too, but other projects are listed."""
    LAST_PROJECT_GONE = auto()
    """The resource was the only project, and it has shown no contents recently."""
    NOTHING_VISIBLE = auto()
    """No project is visible, as behind a misconfigured gateway."""


class Listing(NamedTuple):
    """The resources of a collection at the time `started`. It proves absence only if it is `complete`."""

    rows: tuple[Live, ...]
    complete: bool
    started: datetime
    account: str = ""
    """The account whose API key was used, as a digest."""
    finder: Callable[[set[str]], Iterable[Live]] | None = None
    """An index that returns at least the rows with one of the identifiers, in their order. It saves reading all rows.
    """

    def matching(self, *identifiers: str) -> list[Live]:
        """Returns the rows that have one of these identifiers: an ID, a name or a tag."""
        wanted = set(identifiers)
        candidates = self.finder(wanted) if self.finder else self.rows
        return [row for row in candidates if not wanted.isdisjoint(row.identifiers)]


class Reading(NamedTuple):
    """The result of reading one resource; `live` is None if it was not found.

    `name_conflicts` are other resources with the same name in the collection, or None if the read did not show them.
    """

    live: Live | None
    started: datetime
    name_conflicts: tuple[Live, ...] | None = None
    account: str = ""
    """The account whose API key was used, as a digest."""
