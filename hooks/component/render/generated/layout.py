"""Compares the places of the stored calls with those of a render, and says when a value may move between them."""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from enum import Enum, auto
from itertools import product

from hooks.component.render.generated.calls import GUESSED, Call, CallTable, Field, Place, fields_of, site_of
from hooks.component.render.generated.fields import words_of

Places = Mapping[str, Sequence[Place]]
"""The places of each call, by its position."""


class Continuity(Enum):
    """Why a new place has the same holder as an old one."""

    SAME_FIELD = auto()
    SAME_USER = auto()
    RESPELLED_KEY = auto()
    RENAMED_HOLDER = auto()
    SAME_POSITION = auto()
    """The old or the new places are only guessed, so their difference shows no move."""


class Layout:
    """`texts` are the fields of the render. `value_words` are words in the values, which may be users' names."""

    def __init__(
        self, stored: CallTable, places: Places, texts: Mapping[Field, str], value_words: Collection[str]
    ) -> None:
        self.stored = {position: call for position, call in stored.items() if call.places}
        self.active = {position: call.places for position, call in self.stored.items() if not call.is_retired}
        self.new = {position: found for position, found in places.items() if found}
        self._texts = texts
        self._value_words = value_words
        self._repeated = _repeated_sites(self.new) | _repeated_sites(self.stored)
        self._new_lines: dict[Field, set[str]] = defaultdict(set)
        for found in self.new.values():
            for place in found:
                self._new_lines[place.field].add(place.line)

    def is_single(self, position: str) -> bool:
        """Whether the call is neither in a loop nor in a helper that is used several times."""
        return site_of(position) not in self._repeated

    def has_fields(self, call: Call) -> bool:
        return any(place.field in self._texts for place in call.places)

    def is_resting(self, call: Call) -> bool:
        """Whether a lookup or a value from the user fills a place of the stored call now."""
        return any(map(self._is_filled_otherwise, call.places))

    def _is_filled_otherwise(self, place: Place) -> bool:
        text = self._texts.get(place.field)
        if text is None or place.field not in self._new_lines:
            return text is not None
        return bool(place.label) and place.label in text and place.line not in self._new_lines[place.field]

    def continuity(self, old: str, new: str) -> Continuity | None:
        """Returns why the call at `new` may get the value of the stored call at `old`, or None if it may not."""
        before = self.stored[old].places
        after = self.new[new]
        # Outside a loop, another name next to the password is the same user under a new name.
        if _have_other_users(before, after) and not self.is_single(new):
            return None
        if fields_of(before) & fields_of(after):
            return Continuity.SAME_FIELD
        is_guess = old == new and is_guessed((*before, *after))
        if is_guess and old in self.active and self.has_fields(self.stored[old]):
            return Continuity.SAME_POSITION
        pairs = list(product(before, after))
        if any(_is_same_user(*pair, is_same_site=site_of(old) == site_of(new)) for pair in pairs):
            return Continuity.SAME_USER
        if any(spelling_of(old_place) == spelling_of(new_place) for old_place, new_place in pairs):
            return Continuity.RESPELLED_KEY
        return Continuity.RENAMED_HOLDER if old == new and self._is_renamed(old) else None

    def _is_renamed(self, position: str) -> bool:
        """A name from the values may be that of another user, as in a loop with one item. So may a whole new key."""
        before = self.stored[position]
        after = self.new[position]
        if not self.is_single(position) or before.is_retired or self.has_fields(before):
            return False
        new_words = name_words(after) - name_words(before.places)
        return new_words.isdisjoint(self._value_words) and bool(_key_words(before.places) & _key_words(after))


def is_guessed(places: Iterable[Place]) -> bool:
    return any(place.block == GUESSED for place in places)


def find_interchangeable(places: Places) -> set[str]:
    """Returns the calls that only their order tells apart: their places are guessed, or all shared with others."""
    counts = Counter(place for found in places.values() for place in found)
    return {at for at, found in places.items() if is_guessed(found) or all(counts[place] > 1 for place in found)}


def spelling_of(place: Place) -> tuple[str, str, str, frozenset[str]]:
    """Returns what all spellings of a key in one object have in common, such as `api-key` and `API_KEY`."""
    return place.kind, place.namespace, place.name, frozenset(words_of(place.path))


def name_words(places: Iterable[Place]) -> set[str]:
    return words_of(" ".join(f"{place.namespace} {place.name} {place.path}" for place in places))


def _key_words(places: Iterable[Place]) -> set[str]:
    return words_of(" ".join(place.key for place in places))


def _have_other_users(before: Iterable[Place], after: Iterable[Place]) -> bool:
    old_users = {place.user for place in before if place.user}
    new_users = {place.user for place in after if place.user}
    return bool(old_users and new_users) and old_users.isdisjoint(new_users)


def _is_same_user(old: Place, new: Place, *, is_same_site: bool) -> bool:
    """Many services have a user `admin`. So the places must differ only in numbers."""
    if not old.user or old.user != new.user or old.key != new.key:
        return False
    if old.name != new.name and not is_same_site:
        return False
    return _without_numbers(old) == _without_numbers(new)


def _without_numbers(place: Place) -> tuple[str, ...]:
    return place.kind, place.namespace, re.sub(r"\d+", "", place.name), re.sub(r"\d+", "", place.path)


def _repeated_sites(positions: Iterable[str]) -> set[str]:
    return {site for site, count in Counter(map(site_of, positions)).items() if count > 1}
