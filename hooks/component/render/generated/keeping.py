"""Renders so that each generated value stays at its place, and returns the next table of calls."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.component.render.fault import BadInput
from hooks.component.render.generated.calls import Call, CallTable, Field, GeneratedValues, Place, is_text_function
from hooks.component.render.generated.fields import field_texts, words_of
from hooks.component.render.generated.layout import Layout, name_words
from hooks.component.render.generated.matching import Continuity, find_continuity, match_calls
from hooks.component.render.generated.places import MANY_CALLS, MIN_SEARCHED_LENGTH, Located, Search, Trial, locate
from hooks.component.render.generated.seeds import Drawn, Seeds

MAX_CALLS = 2000
"""More calls than this would not fit into the stored release. Their values follow their positions."""
MAX_RETIRED = 200

Render = Callable[[Seeds], list[Raw]]
"""Renders with these seeds, which record the calls."""


class Templates(NamedTuple):
    """The source of one job, with its values."""

    render: Render
    has_time_for_trial: Callable[[], bool]
    value_words: set[str]
    input_words: Callable[[], set[str]]
    """Returns the words of the files too. Few jobs need them."""
    has_found_data: bool
    """A lookup has found a Secret or a ConfigMap, which may contain the results of earlier renders."""


class Matches(NamedTuple):
    pairs: Mapping[str, str]
    """The position of the stored call that each call continues."""
    lost: frozenset[str]
    """The stored calls whose fields the manifests had last time, and no longer have."""


class Kept(NamedTuple):
    objects: list[Raw]
    seeds: Seeds
    """Those of the render that has made `objects`."""
    located: Located | None = None
    matches: Matches = Matches({}, frozenset())
    value_words: frozenset[str] = frozenset()


def keep_values(first: Kept, templates: Templates, stored: CallTable, found: Mapping[str, str]) -> Kept:
    """Returns the render in which each call has the seed of its places.

    `first` was rendered with the stored seeds by position, which are usually the right ones. `found` has the live
    values that the server wants to keep, by the position of their call.
    """
    render = templates.render
    located, functions = _locate(first, templates, stored)
    layout = Layout(stored, located.places, located.texts, templates.value_words)
    pairs = match_calls(layout, functions, located.imprecise)
    by_position = {new for new, old in pairs.items() if find_continuity(layout, old, new) is Continuity.SAME_POSITION}
    if by_position and _has_new_copy(first, templates, stored):
        pairs = {new: old for new, old in pairs.items() if new not in by_position}
    unmatched = layout.active.keys() - pairs.values()
    matches = Matches(pairs, frozenset(position for position in unmatched if not layout.is_resting(stored[position])))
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
    return kept._replace(located=located, matches=matches, value_words=frozenset(templates.value_words))


def _render_unless_same(earlier: Kept, seeds: Seeds, render: Render) -> Kept:
    if not seeds.would_repeat(earlier.seeds):
        return Kept(render(seeds), seeds)
    seeds.drawn = earlier.seeds.drawn
    return Kept(earlier.objects, seeds)


def _locate(real: Kept, templates: Templates, stored: CallTable) -> tuple[Located, dict[str, str]]:
    """Returns the places and each call's function.

    They are read from the real render if the templates refuse other seeds, or if trials would take too long. An
    installation with many calls needs no trial, because it has no values to keep yet.
    """
    is_installation = not (stored or templates.has_found_data)
    skips_trials = (is_installation and len(real.seeds.drawn) > MANY_CALLS) or not templates.has_time_for_trial()
    if not skips_trials or _has_new_copy(real, templates, stored):
        with suppress(BadInput):
            return _locate_by_trials(real, templates)
    located = _estimate(real, templates)
    without_results = dict.fromkeys(located.texts, "")
    return located._replace(texts=without_results), _functions(real.seeds)


def _locate_by_trials(real: Kept, templates: Templates) -> tuple[Located, dict[str, str]]:
    def render_trial(flipped: frozenset[str]) -> Trial:
        seeds = Seeds({}, throw_away=flipped)
        return _as_trial(templates.render(seeds), seeds)

    def words_of_real_render() -> set[str]:
        return words_of(" ".join(text for obj in real.objects for text in field_texts(obj).values()))

    seeds = Seeds({}, throw_away=frozenset())
    first = _as_trial(templates.render(seeds), seeds)
    return locate(first, Search(render_trial, templates.has_time_for_trial, words_of_real_render)), _functions(seeds)


def _estimate(real: Kept, templates: Templates) -> Located:
    return locate(_as_trial(real.objects, real.seeds), _without_trials(templates.input_words))


def _without_trials(input_words: Callable[[], set[str]]) -> Search:
    return Search(lambda _: Trial([], {}), lambda: False, input_words)


def _has_new_copy(real: Kept, templates: Templates, stored: CallTable) -> bool:
    """Whether a new field has the value of an old one. Only a trial shows if the templates mean to copy it.

    The call for a new user may have the position, and so the seed, of a call whose value a lookup keeps by now.
    """
    if not templates.has_found_data:
        return False
    located = _estimate(real, templates)
    old_fields = {place.field for call in stored.values() for place in call.places}
    new_fields = {place.field for places in located.places.values() for place in places} - old_fields

    def words_in(fields: set[Field]) -> set[str]:
        return words_of(" ".join(located.texts.get(field, "") for field in fields))

    return bool((words_in(old_fields) & words_in(new_fields)) - templates.input_words())


def _as_trial(objects: list[Raw], seeds: Seeds) -> Trial:
    return Trial(objects, {position: drawn.texts for position, drawn in seeds.drawn.items()})


def _functions(seeds: Seeds) -> dict[str, str]:
    return {position: drawn.function for position, drawn in seeds.drawn.items()}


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
    """Returns the next table. `drawn` also has the calls of a renewal."""
    if len(drawn) > MAX_CALLS or not (drawn or stored):
        return GeneratedValues(stored)
    # Without calls, lookups may fill the fields of the stored ones.
    located = kept.located or locate(Trial(kept.objects, {}), _without_trials(set))
    pairs, lost = kept.matches
    calls = {position: one.as_call(located.places.get(position, ())) for position, one in drawn.items()}
    placed = {position: call for position, call in calls.items() if call.places}
    lost_by_helm = {drawn[position].lost_source for position in placed} - {""}
    words = name_words({place for call in placed.values() for place in call.places})
    others = _keep_unmatched(stored, set(pairs.values()), set(lost), calls, located)
    return GeneratedValues(
        calls | others,
        tuple(placed),
        imprecise=tuple(sorted(located.imprecise & placed.keys())),
        value_words=tuple(sorted(words & kept.value_words)),
        lost_by_helm=tuple(sorted(lost_by_helm)),
    )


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
