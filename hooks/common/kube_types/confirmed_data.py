"""`ConfirmedData`: the list that the command `confirm` has shown, and to which its consent is limited.

A preview can be incomplete, and data can appear after it. So both operators delete only the listed data under that
consent, and ask again for anything else. A consent that a person writes by hand has no list, and covers everything.

The list is one word of an annotation. In a Component's annotation `confirm`, it stands beside the tokens that it
limits, so that it disappears when a person overwrites them.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.tool_keys import CONFIRMED_DATA

_PREFIX = "only="
_SEPARATOR = "+"
_TOKENS = "tokens"
"""An entry that replaces the tokens beside the list, so that a long list need not repeat them."""
_MAX_REPEATED = 20
LIMITS_ALLOW_DELETE = "allow-delete"
"""An entry that says that `confirm`, and not a person, has written this annotation of a cloud object."""


class Identity(NamedTuple):
    """Identifies an object with data. Without a UID, which a user may be unable to read, only the name counts."""

    key: Key
    """Its group is always empty, because an entry of the list has none."""
    uid: str = ""

    @classmethod
    def of(cls, live: Raw) -> Identity:
        meta = live["metadata"]
        return cls(Key("", live["kind"], meta.get("namespace") or "", meta["name"]), meta["uid"])

    @classmethod
    def parse(cls, entry: str) -> Identity:
        subject, _, uid = entry.rpartition("@")
        kind, _, path = subject.partition("/")
        namespace, _, name = path.rpartition("/")
        return cls(Key("", kind, namespace, name), uid)

    @property
    def entry(self) -> str:
        subject = "/".join(filter(None, (self.key.kind, self.key.namespace, self.key.name)))
        return f"{subject}@{self.uid[-8:]}"

    def __str__(self) -> str:
        return str(self.key)


def resource_entry(resource_id: str) -> str:
    """Returns the entry for a kept backup that may be lost with its source. Its object is gone by then."""
    return f"resource@{resource_id.lower()}"


class ConfirmedData(NamedTuple):
    entries: frozenset[str] = frozenset()

    @classmethod
    def find(cls, words: Collection[str]) -> ConfirmedData | None:
        """Returns the list among the words of an annotation, or None if the consent is not limited."""
        for word in filter(is_list, words):
            entries = word.removeprefix(_PREFIX).split(_SEPARATOR)
            if _TOKENS in entries:
                entries = [*(entry for entry in entries if entry != _TOKENS), *filter(is_entry, words)]
            return cls(frozenset(filter(None, entries)))
        return None

    @classmethod
    def of_object(cls, annotations: Mapping[str, str], uid: str) -> ConfirmedData | None:
        """Reads the annotation `confirmed-data`. One that was copied from another object does not count."""
        words = str(annotations.get(CONFIRMED_DATA) or "").split()
        return cls.find(words) if uid in words else None

    @property
    def word(self) -> str:
        return _PREFIX + _SEPARATOR.join(sorted(self.entries))

    def word_beside(self, tokens: Collection[str]) -> str:
        """Returns the word for an annotation that also has these tokens."""
        named = frozenset(filter(is_entry, tokens))
        if len(named) <= _MAX_REPEATED or not named <= self.entries:
            return self.word
        return ConfirmedData(self.entries - named | {_TOKENS}).word

    def as_annotation(self, uid: str) -> str:
        """Returns the value of `confirmed-data` for the object with this UID."""
        return f"{uid} {self.word}"

    def covers(self, identity: Identity) -> bool:
        return identity.entry in self.entries or identity._replace(uid="").entry in self.entries

    def union(self, other: ConfirmedData | None) -> ConfirmedData:
        return ConfirmedData(self.entries | other.entries) if other else self

    def for_single_object(self, identity: Identity) -> ConfirmedData:
        """Returns the part of the list that concerns an object which contains no other data."""
        resources = {entry for entry in self.entries if entry.startswith(resource_entry(""))}
        own = {identity.entry} if self.covers(identity) else set()
        return ConfirmedData(frozenset(resources | own))


def is_list(word: str) -> bool:
    return word.startswith(_PREFIX)


def is_entry(word: str) -> bool:
    """Says whether the word is the token of an object. Every other token has a prefix."""
    return "@" in word and ":" not in word and not is_list(word)
