"""Proposes which stored call each call of a render continues. No I/O.

A value passes on only where it is certain that its user is the same. Where that is unclear, the new call gets a new
value, and `check` makes the upgrade ask.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Hashable, Iterable, Mapping, Sequence
from enum import Enum, auto
from itertools import product

from hooks.component.render.generated.calls import Field, Place, fields_of, site_of
from hooks.component.render.generated.fields import words_of
from hooks.component.render.generated.layout import Layout, Places, find_interchangeable, is_guessed, name_words

_Rule = Callable[[str, Sequence[Place]], Iterable[Hashable]]
"""Returns the keys under which a call with these places can match another one."""


class Continuity(Enum):
    """Why a new place has the same holder as an old one."""

    SAME_FIELD = auto()
    SAME_USER = auto()
    RESPELLED_KEY = auto()
    RENAMED_HOLDER = auto()
    SAME_POSITION = auto()
    """The old or the new places are only guessed, so their difference shows no move."""


def match_calls(layout: Layout, functions: Mapping[str, str], imprecise: Collection[str]) -> dict[str, str]:
    """Returns the position of the stored call that each call continues. `functions` has each call's function."""
    matcher = _Matcher(layout, functions, imprecise)
    is_single = layout.is_single
    before, after = _count_calls(layout.active), _count_calls(layout.new)
    crowded = {field for field, count in (before | after).items() if count > 1}
    resized = {field for field in crowded if before[field] != after[field]}

    # The rules, from the most certain one on. Each pairs only what the earlier ones have left.
    matcher.match(lambda _, places: places, in_order=True)
    matcher.match(lambda _, places: [(place.key, place.user) for place in places if place.user])
    matcher.keep_positions({*imprecise, *find_interchangeable(layout.active), *find_interchangeable(layout.new)})
    matcher.match(lambda _, places: [(place.field, place.line) for place in places])
    matcher.match(lambda _, places: [(place.field, place.label) for place in places if place.label])
    matcher.match(lambda at, places: [(place.field, _setting(place)) for place in places if is_single(at)])
    matcher.match(lambda _, places: [_spelling_of(place) for place in places if place.field not in crowded])
    matcher.match(lambda at, places: [at] if is_single(at) and resized.isdisjoint(fields_of(places)) else [])
    return matcher.pairs


class _Matcher:
    def __init__(self, layout: Layout, functions: Mapping[str, str], imprecise: Collection[str]) -> None:
        self._layout = layout
        self._functions = functions
        self._precise = {position: places for position, places in layout.new.items() if position not in imprecise}
        self._taken: set[str] = set()
        self.pairs: dict[str, str] = {}

    def keep_positions(self, positions: Iterable[str]) -> None:
        """Pairs calls that their places do not tell apart."""
        for position in positions:
            if position in self._layout.stored and position in self._layout.new:
                self._pair(position, position)

    def match(self, rule: _Rule, *, in_order: bool = False) -> None:
        """Pairs the calls that have a key in common. With `in_order`, several that share it pair in their order."""
        for is_retired in (False, True):
            for old, new in sorted(self._group(rule, is_retired), key=lambda group: len(group[0])):
                free_old = [position for position in old if position not in self._taken]
                free_new = [position for position in new if position not in self.pairs]
                if len(free_old) == len(free_new) and (in_order or len(old) == 1 == len(new)):
                    for pair in zip(free_old, free_new, strict=True):
                        self._pair(*pair)

    def _group(self, rule: _Rule, is_retired: bool) -> Iterable[tuple[list[str], list[str]]]:
        """Returns the stored and the new calls for each key of the rule."""
        groups: dict[Hashable, tuple[list[str], list[str]]] = defaultdict(lambda: ([], []))
        for position, call in sorted(self._layout.stored.items(), key=_by_position):
            if call.is_retired == is_retired:
                for key in dict.fromkeys(rule(position, call.places)):
                    groups[call.function, key][0].append(position)
        for position, places in sorted(self._precise.items(), key=_by_position):
            for key in dict.fromkeys(rule(position, places)):
                groups[self._functions[position], key][1].append(position)
        return groups.values()

    def _pair(self, old: str, new: str) -> None:
        if old not in self._taken and new not in self.pairs and find_continuity(self._layout, old, new):
            self.pairs[new] = old
            self._taken.add(old)


def find_continuity(layout: Layout, old: str, new: str) -> Continuity | None:
    """Returns why the call at `new` may get the value of the stored call at `old`, or None if it may not."""
    before = layout.stored[old].places
    after = layout.new[new]
    # Outside a loop, another name next to the password is the same user under a new name.
    if _have_other_users(before, after) and not layout.is_single(new):
        return None
    if fields_of(before) & fields_of(after):
        return Continuity.SAME_FIELD
    is_guess = old == new and is_guessed((*before, *after))
    if is_guess and old in layout.active and layout.has_fields(layout.stored[old]):
        return Continuity.SAME_POSITION
    pairs = list(product(before, after))
    if any(_is_same_user(*pair, is_same_site=site_of(old) == site_of(new)) for pair in pairs):
        return Continuity.SAME_USER
    if any(_spelling_of(old_place) == _spelling_of(new_place) for old_place, new_place in pairs):
        return Continuity.RESPELLED_KEY
    return Continuity.RENAMED_HOLDER if old == new and _is_renamed(layout, old) else None


def _is_renamed(layout: Layout, position: str) -> bool:
    """A name from the values may be that of another user, as in a loop with one item. So may a whole new key."""
    before = layout.stored[position]
    after = layout.new[position]
    if not layout.is_single(position) or before.is_retired or layout.has_fields(before):
        return False
    new_words = name_words(after) - name_words(before.places)
    return new_words.isdisjoint(layout.value_words) and bool(_key_words(before.places) & _key_words(after))


def _spelling_of(place: Place) -> tuple[str, str, str, frozenset[str]]:
    """Returns what all spellings of a key in one object have in common, such as `api-key` and `API_KEY`."""
    return place.kind, place.namespace, place.name, frozenset(words_of(place.path))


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


def _by_position(item: tuple[str, object]) -> tuple[int, str]:
    """Sorts the calls of a site by their number. The stored table has the tenth call before the second."""
    return len(item[0]), item[0]


def _count_calls(places: Places) -> Counter[Field]:
    return Counter(field for found in places.values() for field in fields_of(found))


def _setting(place: Place) -> str:
    """Returns the last word before the value."""
    return "".join(re.findall(r"[A-Za-z0-9]+", place.label)[-1:])
