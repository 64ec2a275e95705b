"""Renders so that each generated value stays at its place, and returns the next table of calls."""

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.component.render.fault import BadInput
from hooks.component.render.generated.calls import (
    SALTED_FUNCTIONS,
    Call,
    CallTable,
    GeneratedValues,
    Place,
    Review,
    Unverified,
    is_secret_function,
    is_text_function,
)
from hooks.component.render.generated.fields import field_texts
from hooks.component.render.generated.matching import Matches, find_replaced, match_calls
from hooks.component.render.generated.places import MIN_SEARCHED_LENGTH, Located, Trial, locate
from hooks.component.render.generated.seeds import Drawn, Seeds

MAX_CALLS = 2000
"""More calls than this would not fit into the stored release. Their values follow their positions."""
MAX_RETIRED = 200

Render = Callable[[Seeds], list[Raw]]
"""Renders with these seeds, which record the calls."""


class Kept(NamedTuple):
    objects: list[Raw]
    seeds: Seeds
    """Those of the render that has made `objects`."""
    located: Located | None = None
    matches: Matches = Matches({}, ())


def keep_values(first: Kept, render: Render, stored: CallTable, found: Mapping[str, str], words: set[str]) -> Kept:
    """Returns the render in which each call has the seed of its places.

    `first` was rendered with the stored seeds by position, which are usually the right ones. `found` has the live
    values that the server wants to keep, by the position of their call. `words` are those of the values.
    """
    located, functions = _locate(first, render)
    matches = match_calls(stored, functions, located, words)
    assigned = _assign(stored, matches, located, first.seeds.drawn)
    reserved = {call.seed for call in stored.values()}
    kept = _render_unless_same(first, Seeds(assigned, reserved, found), render)
    in_use = [*located.texts.values(), *found.values()]
    if redrawn := {at: call for at, call in _redraw_repeated(kept.seeds, matches, in_use) if located.places.get(at)}:
        assigned |= redrawn
        kept = _render_unless_same(kept, Seeds(assigned, reserved, found), render)
    if any(drawn.value and drawn.function == "randAscii" for drawn in kept.seeds.drawn.values()):
        without_values = {position: call._replace(value="") for position, call in assigned.items()}
        _check_same_structure(kept.objects, render(Seeds(without_values, reserved)))
    return kept._replace(located=located, matches=matches)


def _render_unless_same(earlier: Kept, seeds: Seeds, render: Render) -> Kept:
    if not seeds.would_repeat(earlier.seeds):
        return Kept(render(seeds), seeds)
    seeds.drawn = earlier.seeds.drawn
    return Kept(earlier.objects, seeds)


def _locate(real: Kept, render: Render) -> tuple[Located, dict[str, str]]:
    """Returns the places and each call's function. If the templates refuse other seeds, the real ones are used."""

    def as_trial(objects: list[Raw], seeds: Seeds) -> Trial:
        return Trial(objects, {position: drawn.texts for position, drawn in seeds.drawn.items()})

    def render_trial(flipped: frozenset[str]) -> Trial:
        seeds = Seeds({}, throw_away=flipped)
        return as_trial(render(seeds), seeds)

    def refuse(_flipped: frozenset[str]) -> Trial:
        raise BadInput("the templates refuse other seeds")

    seeds = Seeds({}, throw_away=frozenset())
    try:
        located = locate(as_trial(render(seeds), seeds), render_trial)
    except BadInput:
        seeds, located = real.seeds, locate(as_trial(real.objects, real.seeds), refuse)
        located = located._replace(texts=dict.fromkeys(located.texts, ""))  # they would show the calls' own results
    return located, {position: drawn.function for position, drawn in seeds.drawn.items()}


def _assign(stored: CallTable, matches: Matches, located: Located, drawn: Mapping[str, Drawn]) -> dict[str, Call]:
    """Returns the stored call for each position. A position that is missing gets a seed that was never used."""
    assigned = {new: stored[old] for new, old in matches.pairs.items()}
    taken = set(matches.pairs.values())
    for position, call in stored.items():
        is_free = position not in assigned and position not in taken
        if not is_free or (position in drawn and drawn[position].arguments != call.arguments):
            continue
        # A call whose field a lookup fills now may still be part of a checksum, which must not change.
        is_resting = not (located.places.get(position) or call.is_retired or position in matches.lost)
        if not call.places or is_resting:
            assigned[position] = call
    return assigned


def _redraw_repeated(seeds: Seeds, matches: Matches, texts: Sequence[str]) -> Iterator[tuple[str, Call]]:
    """Yields another seed for each new call whose result is in use elsewhere, from before the table existed."""
    for position, drawn in seeds.drawn.items():
        result = drawn.texts[0]
        is_new_text = position not in matches.pairs and is_text_function(drawn.function) and not drawn.value
        if is_new_text and len(result) >= MIN_SEARCHED_LENGTH and any(result in text for text in texts):
            yield position, Call(drawn.function, drawn.other_seed())


def _check_same_structure(objects: list[Raw], generated: list[Raw]) -> None:
    """A stored value may have been written by anybody who can write Secrets, and must not add fields or objects."""
    if [field_texts(obj).keys() for obj in objects] != [field_texts(obj).keys() for obj in generated]:
        raise BadInput("a stored value of randAscii changes the structure of the manifests: quote it in the template")


def describe_values(kept: Kept, stored: CallTable, drawn: Mapping[str, Drawn]) -> GeneratedValues:
    """Returns the next table, and what must be checked. `drawn` also has the calls of a renewal."""
    if len(drawn) > MAX_CALLS or not (drawn or stored):
        return GeneratedValues(stored)
    # Without calls, lookups may fill the fields of the stored ones.
    located = kept.located or locate(Trial(kept.objects, {}), lambda _: Trial(kept.objects, {}))
    pairs, lost = kept.matches
    calls = {position: one.as_call(located.places.get(position, ())) for position, one in drawn.items()}
    placed = {position: call for position, call in calls.items() if call.places}
    new = {position: call for position, call in placed.items() if position not in pairs}
    changed = (
        call.places[0]
        for position, call in placed.items()
        if position in pairs and position not in located.imprecise and _has_changed(stored[pairs[position]], call)
    )
    first_values = {at: call for at, call in new.items() if not call.value and at not in located.imprecise}
    review = Review(
        tuple(_find_unverified(placed, stored, kept.matches, located)),
        tuple(changed),
        tuple(find_replaced(stored, kept.matches, first_values)),
        tuple(sorted({one.lost_source for position, one in drawn.items() if one.lost_source and position in placed})),
    )
    is_moved = any(one.is_moved for at, one in drawn.items() if at in placed and one.function not in SALTED_FUNCTIONS)
    others = _keep_unmatched(stored, set(pairs.values()), set(lost), calls, located)
    return GeneratedValues(calls | others, tuple(placed), review, follows_positions=not is_moved)


def _has_changed(old: Call, new: Call) -> bool:
    """A value that has just been read from the live object is no change: that object has it already."""
    is_found = bool(new.value) and new.value != old.value
    return old.result != new.result and is_secret_function(new.function) and not is_found


def _find_unverified(placed: CallTable, stored: CallTable, matches: Matches, located: Located) -> Iterator[Unverified]:
    """Yields the places at which the live object may have a value that neither this call nor `find_replaced` covers."""
    holders: dict[tuple[object, str], set[str]] = defaultdict(set)
    for position, call in stored.items():
        for place in () if call.is_retired else call.places:
            holders[place.field, place.line].add(position)
    generated_fields, continued = {field for field, _ in holders}, set(matches.pairs.values())
    for position, call in placed.items():
        old = stored[matches.pairs[position]] if position in matches.pairs else None
        is_precise = position not in located.imprecise
        is_known = is_precise and old is not None and not old.is_retired
        for place in call.places:
            earlier = holders.get((place.field, place.line), set())
            # An earlier value has moved to another place, or its user is gone.
            others = (at for at in earlier if at not in continued)
            is_covered = all(at in matches.lost and stored[at].function == call.function for at in others)
            has_stayed = is_known and matches.pairs[position] in earlier
            if not (has_stayed or (is_precise and is_covered and (is_known or earlier))):
                may_keep = is_precise and not is_known and place.field not in generated_fields
                yield Unverified(position, call.function, place, may_keep)


def _keep_unmatched(
    stored: CallTable, taken: set[str], lost: set[str], calls: CallTable, located: Located
) -> dict[str, Call]:
    """Returns the stored calls that no call with a place continues. Their seeds stay reserved for their places."""
    occupied: set[Place] = {place for call in calls.values() for place in call.places}
    kept = {}
    for position, call in stored.items():
        if call.places and position not in taken and not occupied.issuperset(call.places):
            has_fields = any(place.field in located.texts for place in call.places)
            is_position_taken = position in calls and calls[position].seed != call.seed
            key = f"{position}~{call.seed[:8]}" if is_position_taken else position
            kept[key] = call._replace(is_retired=call.is_retired or position in lost or not has_fields)
    surplus = [position for position, call in kept.items() if call.is_retired][MAX_RETIRED:]
    return {position: call for position, call in kept.items() if position not in surplus}
