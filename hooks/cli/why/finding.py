"""What `why` finds out about one object."""

from __future__ import annotations

from difflib import get_close_matches
from typing import NamedTuple

from hooks.cli.shared.hierarchy import Key, Member
from hooks.cli.shared.reader import Reader
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure

NOT_FOUND, NOT_READY, UNREADABLE = "NotFound", "NotReady", "Unreadable"
GUESSES = 10
"""Missing objects for which a similar name is searched. Each search compares all names of the kind."""


class Suspect(NamedTuple):
    """An object that is still to be examined."""

    key: Key
    raw: Raw


class Finding(NamedTuple):
    key: Key
    phase: str
    reason: str = ""
    message: str = ""
    advice: str = ""
    """What to do. A command stands at its end."""
    causes: tuple[Cause, ...] = ()
    ready: bool = False


Cause = Finding | Suspect


def of_member(one: Member, advice: str, causes: list[Cause]) -> Finding:
    return Finding(one.key, one.phase, one.reason, one.message, advice, tuple(causes), one.fine)


def unreadable(key: Key, failure: KubeFailure, known: str = "") -> Finding:
    """`known` is what others say about the object."""
    return Finding(key, UNREADABLE, message=f"{known} ({failure.text})" if known else failure.text)


class Inquiry:
    """What the examinations of one command share."""

    def __init__(self, reader: Reader) -> None:
        self.reader = reader
        self._guesses: dict[Key, str] = {}

    async def missing(self, key: Key, field: str, user: Key) -> Finding:
        """Returns the finding for an object that a field of another one names in vain."""
        if key not in self._guesses and len(self._guesses) < GUESSES:
            self._guesses[key] = await self._guess(key)
        advice = f"Create it, or correct {field} of {user}.{self._guesses.get(key, '')}"
        return Finding(key, NOT_FOUND, advice=advice)

    async def _guess(self, key: Key) -> str:
        known = await self.reader.listed(key._replace(namespace="", name=""))
        if isinstance(known, KubeFailure):  # few people may list all namespaces
            known = await self.reader.listed(key._replace(name=""))
        others = sorted(known if isinstance(known, dict) else (), key=lambda other: other.namespace == key.namespace)
        names = {other.name: other for other in others}
        return "".join(f" Did you mean {names[name]}?" for name in get_close_matches(key.name, names, 1))
