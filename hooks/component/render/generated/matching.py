"""Proposes which stored call each call of a render continues. No I/O.

A value passes on only where it is certain that its user is the same. Where that is unclear, the new call gets a new
value, and `check` makes the upgrade ask.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Hashable, Iterable, Mapping, Sequence

from hooks.component.render.generated.calls import Field, Place, fields_of
from hooks.component.render.generated.layout import Layout, Places, find_interchangeable, spelling_of

_Rule = Callable[[str, Sequence[Place]], Iterable[Hashable]]
"""Returns the keys under which a call with these places can match another one."""


def match_calls(layout: Layout, functions: Mapping[str, str], imprecise: Collection[str]) -> dict[str, str]:
    """Returns the position of the stored call that each call continues. `functions` has each call's function."""
    matcher = _Matcher(layout, functions, imprecise)
    is_single = layout.is_single
    crowded = _fields_with_several_calls(layout.active) | _fields_with_several_calls(layout.new)

    # The rules, from the most certain one on. Each pairs only what the earlier ones have left.
    matcher.match(lambda _, places: places, in_order=True)
    matcher.match(lambda _, places: [(place.key, place.user) for place in places if place.user])
    matcher.keep_positions({*imprecise, *find_interchangeable(layout.active), *find_interchangeable(layout.new)})
    matcher.match(lambda _, places: [(place.field, place.line) for place in places])
    matcher.match(lambda _, places: [(place.field, place.label) for place in places if place.label])
    matcher.match(lambda at, places: [(place.field, _setting(place)) for place in places if is_single(at)])
    matcher.match(lambda _, places: [spelling_of(place) for place in places if place.field not in crowded])
    matcher.match(lambda at, _: [at] if is_single(at) else [])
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
        if old not in self._taken and new not in self.pairs and self._layout.continuity(old, new):
            self.pairs[new] = old
            self._taken.add(old)


def _by_position(item: tuple[str, object]) -> tuple[int, str]:
    """Sorts the calls of a site by their number. The stored table has the tenth call before the second."""
    return len(item[0]), item[0]


def _fields_with_several_calls(places: Places) -> set[Field]:
    counts = Counter(field for found in places.values() for field in fields_of(found))
    return {field for field, count in counts.items() if count > 1}


def _setting(place: Place) -> str:
    """Returns the last word before the value."""
    return "".join(re.findall(r"[A-Za-z0-9]+", place.label)[-1:])
