"""Decides which stored call each call of a render continues. No I/O.

A value passes on only where it is certain that its user is the same. Where that is unclear, the new call gets a new
value, and the upgrade asks for a confirmation.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from hooks.component.render.generated.calls import OWN, Call, CallTable, Place, is_secret_function, site_of
from hooks.component.render.generated.places import Located

_WORD = re.compile(r"[A-Za-z0-9]+")
_Rule = Callable[[str, Sequence[Place]], Iterable[Hashable]]
"""Returns the keys under which a call with these places can match another one."""


class Matches(NamedTuple):
    pairs: Mapping[str, str]
    """The position of the stored call that each call continues."""
    lost: Sequence[str]
    """The stored calls whose fields the manifests had last time, and no longer have."""


def match_calls(stored: CallTable, functions: Mapping[str, str], located: Located, value_words: set[str]) -> Matches:
    """`functions` has each call's function. `value_words` are the words in the values, which may be users' names."""
    matcher = _Matcher(stored, functions, located)
    is_single = matcher.is_single

    def is_renamed(old: str, new: str) -> bool:
        """A name from the values may be that of another user, as in a loop with one item. So may a whole new key."""
        before, after = stored[old], located.places[new]
        is_gone = not (matcher.has_fields(before) or before.is_retired)
        keys = [words_of(" ".join(map(_key, places))) for places in (before.places, after)]
        is_from_values = not (_name_words(after) - _name_words(before.places)).isdisjoint(value_words)
        return is_gone and not is_from_values and not keys[0].isdisjoint(keys[1])

    # The rules, from the most certain one on. Each pairs only what the earlier ones have left.
    matcher.match(lambda _, places: places, in_order=True)
    matcher.match(lambda _, places: [(_key(place), place.user) for place in places if place.user])
    matcher.match(
        lambda at, places: [(place.field, place.line, at) for place in places if is_single(at)],
        accepts=matcher.is_appended,
    )
    matcher.match(lambda _, places: [(place.field, place.line) for place in places])
    matcher.match(lambda _, places: [(place.field, _label(place)) for place in places if _label(place)])
    matcher.match(
        lambda at, places: [(place.field, _setting(place)) for place in places if is_single(at) and _setting(place)]
    )
    matcher.match(lambda at, places: [place.field for place in places if is_single(at) or matcher.is_alone(place)])
    matcher.match(
        lambda _, places: [(place[:3], frozenset(words_of(place.path))) for place in places if matcher.is_alone(place)]
    )
    matcher.match(lambda at, _: [at] * is_single(at), accepts=is_renamed)
    unmatched = (at for at, call in stored.items() if call.places and at not in matcher.taken and not call.is_retired)
    return Matches(matcher.pairs, [at for at in unmatched if not matcher.is_resting(stored[at])])


def find_replaced(stored: CallTable, matches: Matches, new: Mapping[str, Call]) -> Iterator[tuple[Place, Place]]:
    """Yields an old and a new place if a value is lost while a similar call gets its first one."""
    for position, call in new.items():
        keys = set(map(_key, call.places))
        similar = (
            stored[at]
            for at in matches.lost
            if stored[at].function == call.function
            and (site_of(at) == site_of(position) or not keys.isdisjoint(map(_key, stored[at].places)))
        )
        if is_secret_function(call.function) and (old := next(similar, None)):
            yield old.places[0], call.places[0]


def words_of(text: str) -> set[str]:
    return set(_WORD.findall(text.lower()))


class _Matcher:
    def __init__(self, stored: CallTable, functions: Mapping[str, str], located: Located) -> None:
        self._stored = stored
        self._functions = functions
        self._located = located
        precise = (item for item in located.places.items() if item[0] not in located.imprecise)
        self.new = {position: places for position, places in precise if places}
        placed = (position for position, call in stored.items() if call.places)
        self._repeated = _repeated_sites(self.new) | _repeated_sites(placed)
        self.pairs: dict[str, str] = {}
        self.taken: set[str] = set()
        self._calls_in_field = Counter(field for places in self.new.values() for field in _fields(places))
        active = (call.places for call in stored.values() if not call.is_retired)
        self._stored_in_field = Counter(field for places in active for field in _fields(places))
        # The calls of a group that was not told apart keep their positions. The server compares their lines.
        for position in located.imprecise:
            if (call := stored.get(position)) and not _fields(call.places).isdisjoint(
                _fields(located.places[position])
            ):
                self._pair(position, position)

    def is_single(self, position: str) -> bool:
        """Whether the call is neither in a loop nor in a helper that is used several times."""
        return site_of(position) not in self._repeated

    def _is_of_other_user(self, old: str, new: str) -> bool:
        """Outside a loop, another name next to the password is the same user under a new name."""
        before, after = (
            {place.user for place in places} - {""} for places in (self._stored[old].places, self.new[new])
        )
        return bool(before and after) and before.isdisjoint(after) and not self.is_single(new)

    def has_fields(self, call: Call) -> bool:
        return any(place.field in self._located.texts for place in call.places)

    def is_resting(self, call: Call) -> bool:
        """Whether a lookup or a value from the user fills a place of the call now."""
        return any(self._is_filled_otherwise(place) for place in call.places)

    def _is_filled_otherwise(self, place: Place) -> bool:
        text = self._located.texts.get(place.field)
        if text is None or place.field not in self._calls_in_field:
            return text is not None
        generated = (new.line for places in self.new.values() for new in places if new.field == place.field)
        return bool(_label(place)) and _label(place) in text and place.line not in generated

    def is_appended(self, old: str, new: str) -> bool:
        """Whether a call has kept a place, although a further call now has an equal one."""
        return not set(self._stored[old].places).isdisjoint(self.new[new])

    def is_alone(self, place: Place) -> bool:
        return max(self._calls_in_field[place.field], self._stored_in_field[place.field]) <= 1

    def match(
        self, rule: _Rule, *, in_order: bool = False, accepts: Callable[[str, str], bool] = lambda *_: True
    ) -> None:
        """Pairs the calls that have a key in common. With `in_order`, several that share it pair in their order."""
        for is_retired in (False, True):
            groups: dict[Hashable, tuple[list[str], list[str]]] = defaultdict(lambda: ([], []))
            for position, call in self._stored.items():
                for key in (
                    dict.fromkeys(rule(position, call.places)) if call.places and call.is_retired == is_retired else ()
                ):
                    groups[call.function, key][0].append(position)
            for position, places in self.new.items():
                for key in dict.fromkeys(rule(position, places)):
                    groups[self._functions[position], key][1].append(position)
            for old, new in sorted(groups.values(), key=lambda group: len(group[0])):
                free_old = [position for position in old if position not in self.taken]
                free_new = [position for position in new if position not in self.pairs]
                if len(free_old) == len(free_new) and (in_order or len(old) == 1 == len(new)):
                    for pair in zip(free_old, free_new, strict=True):
                        if accepts(*pair) and not self._is_of_other_user(*pair):
                            self._pair(*pair)

    def _pair(self, old: str, new: str) -> None:
        self.pairs[new] = old
        self.taken.add(old)


def _repeated_sites(positions: Iterable[str]) -> set[str]:
    return {site for site, count in Counter(map(site_of, positions)).items() if count > 1}


def _fields(places: Iterable[Place]) -> set[tuple[str, str, str, str]]:
    return {place.field for place in places}


def _label(place: Place) -> str:
    """Returns the text before the value, such as `password=`."""
    return place.line.partition(OWN)[0]


def _setting(place: Place) -> str:
    """Returns the last word before the value."""
    return "".join(_WORD.findall(_label(place))[-1:])


def _key(place: Place) -> str:
    return place.path.rpartition("/")[2]


def _name_words(places: Iterable[Place]) -> set[str]:
    return words_of(" ".join(f"{place.namespace} {place.name} {place.path}" for place in places))
