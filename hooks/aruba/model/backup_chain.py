"""Decides which incremental backups may need an earlier backup. The API does not show that dependency (api §8.12)."""

from collections.abc import Iterable
from datetime import datetime
from itertools import dropwhile, takewhile
from math import inf
from typing import NamedTuple


class ChainLink(NamedTuple):
    """One backup of a volume."""

    key: str
    created: datetime | None
    incremental: bool
    complete: bool


def later_increments(key: str, links: Iterable[ChainLink]) -> list[ChainLink]:
    """Returns the incremental backups between this backup and the next complete full one, newest first.

    The order is total, so two backups never wait for each other.
    """
    ordered = list(dropwhile(lambda link: link.key != key, sorted(links, key=_position)))[1:]
    chain = takewhile(lambda link: link.incremental or not (link.complete and link.created), ordered)
    return [link for link in chain if link.incremental][::-1]


def _position(link: ChainLink) -> tuple[float, bool, str]:
    """Without a date, a full backup counts as the oldest, and an incremental backup as the newest."""
    unknown = inf if link.incremental else -inf
    return link.created.timestamp() if link.created else unknown, link.incremental, link.key
