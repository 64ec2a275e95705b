"""The places of the stored calls, beside those of a render."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence

from hooks.component.render.generated.calls import GUESSED, Call, CallTable, Field, Place, site_of
from hooks.component.render.generated.fields import words_of
from hooks.component.render.generated.lines import values_at

Places = Mapping[str, Sequence[Place]]
"""The places of each call, by its position."""


class Layout:
    """`texts` are the fields of the render. `value_words` are words in the values, which may be users' names."""

    def __init__(
        self, stored: CallTable, places: Places, texts: Mapping[Field, str], value_words: Collection[str]
    ) -> None:
        self.stored = {position: call for position, call in stored.items() if call.places}
        self.active = {position: call.places for position, call in self.stored.items() if not call.is_retired}
        self.new = {position: found for position, found in places.items() if found}
        self._texts = texts
        self.value_words = value_words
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
        has_line = bool(place.label and values_at(place, text))
        return has_line and place.line not in self._new_lines[place.field]


def is_guessed(places: Iterable[Place]) -> bool:
    return any(place.block == GUESSED for place in places)


def find_interchangeable(places: Places) -> set[str]:
    """Returns the calls that only their order tells apart: their places are guessed, or all shared with others."""
    counts = Counter(place for found in places.values() for place in found)
    return {at for at, found in places.items() if is_guessed(found) or all(counts[place] > 1 for place in found)}


def name_words(places: Iterable[Place]) -> set[str]:
    return words_of(" ".join(f"{place.namespace} {place.name} {place.path}" for place in places))


def _repeated_sites(positions: Iterable[str]) -> set[str]:
    return {site for site, count in Counter(map(site_of, positions)).items() if count > 1}
