"""Reads all resources of a project for which a kind exists, with GET requests only.

The caller provides the functions that send the requests.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import NamedTuple

from hooks.aruba.importing.found import Found
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.live import Live
from hooks.aruba.model.paths import segment
from hooks.aruba.model.states import StateClass, classify_state
from hooks.aruba.model.wire import Listing, Reading

REFUSALS = (400, 401, 402, 403, 404)

Lister = Callable[[str], Awaitable[Listing | Failure]]
"""Reads the collection at a path."""
Getter = Callable[[str, str], Awaitable[Reading | Failure]]
"""Reads one resource, by the path of its collection and its ID."""


class Survey(NamedTuple):
    """The resources of a project; `doubts` are messages about reads that may be incomplete."""

    found: tuple[Found, ...]
    doubts: tuple[str, ...] = ()
    refused: tuple[str, ...] = ()
    """Messages about services that the account cannot use."""


async def survey(catalog: Catalog, root: Found, lister: Lister, getter: Getter) -> Survey | Failure:
    """Reads a project and everything in it, owners first.

    It stops at the first failure, because users could mistake a part of the project for the whole. Only the kinds of
    a group may fail, because not every account has their service.
    """
    rows: dict[str, list[Found]] = {root.kind.names.kind: [root]}
    doubts: list[str] = []
    refused: list[str] = []
    for kind in sorted(catalog, key=lambda one: len(one.collection.placeholders)):
        owner = kind.owner
        for above in rows.get(owner.to.kind, ()) if owner is not None and owner.to is not None else ():
            path = kind.collection.at(above.ids)
            listing = await lister(path)
            if isinstance(listing, Failure):
                if not kind.group:
                    return listing._replace(text=f"{kind.names.plural} at {path}: {listing.text}")
                unusable = above is root and listing.status in REFUSALS
                (refused if unusable else doubts).append(f"{kind.names.plural} at {path} are left out: {listing.text}")
                continue
            if not listing.complete:
                doubts.append(f"the list of {kind.names.plural} at {path} may be incomplete: run the import again")
            for live in listing.rows:
                if not _is_valid(live.id):
                    doubts.append(f"{Found(kind, path, live)} is left out: the cloud returns no valid ID for it")
                elif classify_state(kind.states, live.state) is not StateClass.GONE and not live.is_mirror:
                    rows.setdefault(kind.names.kind, []).append(
                        Found(kind, path, await _complete(kind, path, live, getter))
                    )
    return Survey(tuple(found for some in rows.values() for found in some), tuple(doubts), tuple(refused))


def _is_valid(resource_id: str) -> bool:
    try:
        return bool(segment(resource_id))
    except ValueError:
        return False


async def _complete(kind: Kind, path: str, live: Live, getter: Getter) -> Live:
    """Returns the row of the listing, or the result of a GET if the row lacks a required field or the tags."""
    shown = kind.translated(live)
    incomplete = any(f.compared and not f.optional and f.read(shown) is None for f in kind.fields)
    incomplete = incomplete or live.meta("tags") is None
    reading = await getter(path, live.id) if incomplete else None
    return reading.live if isinstance(reading, Reading) and reading.live is not None else live
