"""The final check of a render: a generated or kept value changes or moves only for a named reason. No I/O.

The check does not know how the values were chosen. It recognises a value by its seed and its digest, and where the
stored calls cannot tell, by the texts of the stored, the live and the proposed object.

`moves` has the reasons for a move, and `Reason` those for a change. A value that the user supplies replaces a
generated one without a question (`supplied`), but the text of a file does not.
"""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from enum import Enum, auto
from itertools import starmap
from typing import NamedTuple

from hooks.component.render.generated.calls import (
    OWN,
    SALTED_FUNCTIONS,
    Call,
    CallTable,
    Field,
    GeneratedValues,
    Place,
    fields_of,
    is_secret_call,
    is_text_function,
)
from hooks.component.render.generated.layout import Layout, Places, find_interchangeable
from hooks.component.render.generated.lines import find_changed_data, find_lost_values, has_result, is_replaced_by_text
from hooks.component.render.generated.moves import MoveJudge, has_changed_section

Texts = Mapping[str, str]
"""The text of each field of one object, by its path."""


class Effect(Enum):
    """What a render does to an existing value."""

    MOVED = auto()
    """Another holder gets the value."""
    OTHER_ARGUMENTS = auto()
    """The value keeps its seed, but its function has other arguments."""
    REPLACED = auto()
    """Its place is gone, and another one is new. That may be another user, or the same one under a new name."""
    DISPLACED = auto()
    """Its place gets the value of another call."""
    OVERWRITTEN = auto()
    """The object has a value that no stored call vouches for, and gets a generated one."""
    NOT_GENERATED = auto()
    """No call fills its place any more, and the place gets text that the user has not supplied as a value."""
    TEMPLATE_TEXT = auto()
    """That text is a template which is no longer rendered."""
    NOT_LOOKED_UP = auto()
    """The chart would keep the value if its lookup found the object."""
    UNKNOWN = auto()
    """The object and its stored values are lost, and its manifest is no longer the same."""


class Reason(Enum):
    """Why a value may change without a question."""

    SALT = auto()
    """Only the salt of a hash differs."""
    NOT_APPLIED = auto()
    """The object is a Helm hook that does not run."""
    SUPPLIED = auto()
    """The existing value came from the user's values or files."""
    BACKUP = auto()
    """The user has asked for the values of a backup."""
    NEW_KEY = auto()
    """The user has confirmed that the values follow from another key."""
    NEVER_STABLE = auto()
    """SAP's operator has generated new values in each of its passes."""


class Holder(NamedTuple):
    """The versions of an object that the render may change. A version is None if it is missing or cannot be read."""

    name: tuple[str, str, str]
    """Its kind, Namespace and name, as a `Place` has them."""
    proposed: Texts
    live: Texts | None
    stored: Texts | None = None
    looked_up: Texts | None = None
    """What the chart renders if its lookups find all of its own objects."""
    is_written: bool = True
    """The Component has written the object. Otherwise it may have any value, whatever the stored calls say."""
    is_lost: bool = False
    """The Component has written it with another manifest, and somebody has deleted it."""
    is_applied: bool = True


class Stored(NamedTuple):
    """What is known about the earlier renders."""

    calls: CallTable
    has_generated: bool = True
    """False only if it is certain that no template has called a random function."""
    has_looked_up: bool = True
    """False only if it is certain that no template has looked up one of its own Secrets."""
    waiver: Reason | None = None
    """Why existing objects need not keep their values."""


class Change(NamedTuple):
    """Without a `reason`, the user must confirm it."""

    effect: Effect
    place: Place
    origin: Place | None = None
    """The old place of a value that is moved or replaced."""
    reason: Reason | None = None
    call: str = ""
    """The position of the call that overwrites a value."""
    keepable: str = ""
    """The existing value, if that call may return it instead of its own result."""


def find_changes(
    stored: Stored, proposed: GeneratedValues, texts: Mapping[Field, str], holders: Sequence[Holder]
) -> list[Change]:
    """Returns all that a render does to existing values. `texts` has the render's fields in the objects with places."""
    comparison = _Comparison(stored, proposed, texts)
    changes = [*comparison.compare_calls(holders), *comparison.find_moved_texts(holders)]
    unsupplied = [proposed.calls[position] for position in proposed.unsupplied]
    for holder in holders:
        changes += comparison.compare_texts(holder)
        changes += _compare_with_lookup(holder)
        changes += _find_no_longer_generated(holder, unsupplied, texts)
    return list(dict.fromkeys(changes))


def _find_no_longer_generated(holder: Holder, calls: Sequence[Call], texts: Mapping[Field, str]) -> Iterator[Change]:
    """A random value in the metadata is a trigger or a part of a name, and no password."""
    existing = holder.live or holder.stored
    if existing is None or not holder.is_applied:
        return
    for call in calls:
        for place in call.places:
            if place.holder == holder.name and place.field in texts and "/metadata/" not in place.path:
                old = existing.get(place.path, "")
                new = holder.proposed.get(place.path, texts[place.field])
                if old != new and is_replaced_by_text(call, place, old, new):
                    has_template = any(new.count(sign) > old.count(sign) for sign in ("{{", call.function))
                    yield Change(Effect.TEMPLATE_TEXT if has_template else Effect.NOT_GENERATED, place)


def _compare_with_lookup(holder: Holder) -> Iterator[Change]:
    existing = holder.live or holder.stored
    if existing is None or holder.looked_up is None or not holder.is_applied:
        return
    changed_anyway = find_changed_data(existing, holder.looked_up)
    for path in sorted(find_changed_data(existing, holder.proposed) - changed_anyway):
        yield Change(Effect.NOT_LOOKED_UP, Place(*holder.name, path, OWN))


def _is_in_use(call: Call, holders: Sequence[Holder]) -> bool:
    """Whether the live objects have the call's value already, as after a rollback."""
    found = []
    for holder in holders:
        for place in call.places:
            if place.holder == holder.name:
                text = (holder.live or {}).get(place.path, "")
                found.append(text == holder.proposed.get(place.path) or has_result(call, place, text))
    return bool(found) and all(found)


def _is_secret(call: Call, is_unclear: bool) -> bool:
    """Numbers are secret too if a helper builds a token from them."""
    return is_secret_call(call) or (call.function not in SALTED_FUNCTIONS and is_unclear)


def _may_replace(old: Call, new: Call) -> bool:
    """A password does not continue as a private key. For another function at the same place, the texts decide."""
    settings = ({(place.field, place.label) for place in call.places} for call in (old, new))
    if old.function != new.function and set.intersection(*settings):
        return False
    return is_text_function(old.function) == is_text_function(new.function)


def _interchangeable_in_data(places: Places) -> set[str]:
    """Outside Secrets and ConfigMaps, calls that share a place are the inputs of a checksum, which may change."""
    return {at for at in find_interchangeable(places) if any(place.path.startswith("/data/") for place in places[at])}


class _Comparison:
    def __init__(self, stored: Stored, proposed: GeneratedValues, texts: Mapping[Field, str]) -> None:
        self._stored = stored
        self._texts = texts
        self._new = {position: proposed.calls[position] for position in proposed.placed}
        places = {position: call.places for position, call in self._new.items()}
        self._layout = layout = Layout(stored.calls, places, texts, proposed.value_words)
        by_seed = {call.seed: position for position, call in layout.stored.items()}
        self._origins = {position: by_seed[call.seed] for position, call in self._new.items() if call.seed in by_seed}
        """The stored call whose seed each call has."""
        self._successors = {old: self._new[new] for new, old in self._origins.items()}
        self._unclear_stored = _interchangeable_in_data(layout.active)
        self._imprecise = set(proposed.imprecise)
        self._unclear = self._imprecise | _interchangeable_in_data(layout.new)
        """The calls whose places do not tell which value is whose."""
        self._unclear.update(new for new, old in self._origins.items() if old in self._unclear_stored)
        self._stored_in_line: dict[tuple[Field, str], set[str]] = defaultdict(set)
        for position, found in layout.active.items():
            for place in found:
                self._stored_in_line[place.field, place.line].add(position)
        self._generated_fields = {field for field, _ in self._stored_in_line}

    def _origin(self, position: str) -> Call | None:
        return self._stored.calls[self._origins[position]] if position in self._origins else None

    def compare_calls(self, holders: Sequence[Holder]) -> Iterator[Change]:
        """Yields the changes of at most one kind for each call."""
        lost = self._find_lost()
        moved = self._find_moved(holders, has_lost=bool(lost))
        displacing = dict(self._find_displacing(lambda place: place))
        displacing.update(self._find_displacing(lambda place: place._replace(block="")))
        displacing.update(self._find_displacing_retired())
        for position, call in self._new.items():
            origin = self._origin(position)
            is_from_live_object = bool(call.value) and (origin is None or call.value != origin.value)
            if is_from_live_object or not self._is_secret(position):
                continue
            place = call.places[0]
            if origin and position in moved:
                yield Change(Effect.MOVED, place, origin.places[0])
            elif origin and origin.result != call.result and position not in self._imprecise:
                if not _is_in_use(call, holders):
                    yield Change(Effect.OTHER_ARGUMENTS, place)
            elif not origin and (dropped := [old for old in lost if _may_replace(old, call)]):
                yield from (Change(Effect.REPLACED, place, old.places[0]) for old in dropped)
            elif position in displacing:
                yield Change(Effect.DISPLACED, displacing[position])

    def _is_secret(self, position: str) -> bool:
        return _is_secret(self._new[position], position in self._unclear)

    def _find_lost(self) -> list[Call]:
        """Returns the stored calls whose secret values the render drops."""
        unclear = self._unclear_stored
        calls = ((old, self._stored.calls[old]) for old in self._layout.active if old not in self._successors)
        secret = (call for old, call in calls if _is_secret(call, old in unclear))
        return [call for call in secret if not self._layout.is_resting(call)]

    def _find_moved(self, holders: Sequence[Holder], has_lost: bool) -> set[str]:
        """Returns the calls that have the value of a stored call, and may be another user."""
        layout, secret = self._layout, list(filter(self._is_secret, self._new))
        moves = {at: (origin.places, self._new[at].places) for at in secret if (origin := self._origin(at))}
        judge = MoveJudge(layout.active.values(), layout.new.values(), layout.value_words)
        repeated = {at for at in moves if not layout.is_single(at)}
        is_only_rename = not has_lost and len(moves) == len(secret)
        renamable = {at for at in moves.keys() - repeated if is_only_rename and self._has_left_its_field(at)}
        moved = judge.find_doubtful(moves, repeated, renamable)
        for holder in holders:
            existing = holder.stored or holder.live or {}
            for at, (_, places) in moves.items():
                own = (place for place in places if place.holder == holder.name)
                texts = ((place, existing.get(place.path, ""), holder.proposed.get(place.path, "")) for place in own)
                if any(starmap(has_changed_section, texts)):
                    moved.add(at)
        return moved

    def _has_left_its_field(self, position: str) -> bool:
        """Whether the same call of the same template had the value last time, in a field that no longer exists."""
        is_same_call = self._origins[position] == position and position in self._layout.active
        return is_same_call and not self._layout.has_fields(self._stored.calls[position])

    def _find_displacing(self, identify: Callable[[Place], Hashable]) -> Iterator[tuple[str, Place]]:
        """Yields the calls that are new at a place which a stored value has left. `identify` says which are equal."""

        def places_of(call: Call | None) -> set[Hashable]:
            return {(call.function, identify(place)) for place in call.places} if call else set()

        vacated: set[Hashable] = set()
        for old in self._layout.active.keys() - self._unclear_stored:
            vacated |= places_of(self._stored.calls[old]) - places_of(self._successors.get(old))
        for position, call in self._new.items():
            taken = (places_of(call) - places_of(self._origin(position))) & vacated
            for place in call.places:
                if (call.function, identify(place)) in taken and position not in self._unclear:
                    yield position, place

    def _find_displacing_retired(self) -> Iterator[tuple[str, Place]]:
        """Yields the calls that give a new value to a place which returns, as in a revert."""
        waiting = (call for old, call in self._layout.stored.items() if call.is_retired and old not in self._successors)
        reserved = {(call.function, place) for call in waiting for place in call.places}
        for position in self._new.keys() - self._origins.keys() - self._unclear:
            call = self._new[position]
            yield from ((position, place) for place in call.places if (call.function, place) in reserved)

    def find_moved_texts(self, holders: Sequence[Holder]) -> Iterator[Change]:
        """Yields the moves between objects within a group of calls that are not told apart."""
        left: dict[str, Place] = {}
        for holder in holders:
            for path, text in (holder.stored or {}).items():
                field = (*holder.name, path)
                if field in self._generated_fields and self._texts.get(field) != text:
                    left[text] = Place(*field, OWN)
        for place in sorted({place for position in self._unclear for place in self._new[position].places}):
            origin = left.get(self._texts.get(place.field, ""))
            if origin and origin.holder != place.holder:
                yield Change(Effect.MOVED, place, origin)

    def compare_texts(self, holder: Holder) -> Iterator[Change]:
        for position, call in self._new.items():
            for place in call.places:
                if place.holder == holder.name and (change := self._compare_text(holder, position, place)):
                    yield change

    def _compare_text(self, holder: Holder, position: str, place: Place) -> Change | None:
        call = self._new[position]
        new = holder.proposed.get(place.path)
        if new is None or (holder.is_written and self._is_decided_by_calls(holder, position, place)):
            return None
        reason = self._reason(holder, position, place)
        existing = holder.live or holder.stored
        if existing is None:
            is_unknown = holder.is_lost and not self._stored.calls
            return Change(Effect.UNKNOWN, place, reason=reason) if is_unknown else None
        stored = (holder.stored or {}).get(place.path)
        if stored and not find_lost_values(call, place, stored, new):
            return None  # an earlier pass has checked this value, so the live one is drift or still to be replaced
        lost = find_lost_values(call, place, existing.get(place.path, ""), new)
        if not lost:
            return None
        # With stored calls, the existing value may be one that was generated for another user.
        is_unclaimed = not holder.is_written or not (self._stored.calls or position in self._imprecise)
        may_keep = is_unclaimed and len(lost) == 1 and reason not in (Reason.SUPPLIED, Reason.BACKUP)
        return Change(Effect.OVERWRITTEN, place, reason=reason, call=position, keepable=lost[0] if may_keep else "")

    def _is_decided_by_calls(self, holder: Holder, position: str, place: Place) -> bool:
        """Whether the existing value is that of a stored call, so that `compare_calls` has judged its change.

        The text may then differ for other causes, such as another input of a checksum or a renewed certificate.
        """
        if position in self._unclear:
            return False
        call = self._new[position]
        origin = self._origin(position)
        if origin and not origin.is_retired and place.field in fields_of(origin.places):
            return not self._was_looked_up_instead(holder, origin, place)
        is_returning = origin and origin.is_retired and any(old.line == place.line for old in origin.places)
        is_new_line = place.label not in (holder.live or holder.stored or {}).get(place.path, "")
        if is_returning and is_new_line:
            return True
        earlier = self._stored_in_line.get((place.field, place.line), set())
        is_comparable = all(self._stored.calls[old].function == call.function for old in earlier)
        return bool(earlier) and is_comparable and earlier.isdisjoint(self._unclear_stored)

    def _was_looked_up_instead(self, holder: Holder, origin: Call, place: Place) -> bool:
        """Whether a stored result returns to a place where a lookup may have kept a password that was set by hand."""
        if holder.stored is None or not self._may_be_looked_up(place):
            return False
        had_result = has_result(origin, place, holder.stored.get(place.path, ""))
        return not had_result and has_result(origin, place, holder.proposed[place.path])

    def _may_be_looked_up(self, place: Place) -> bool:
        return self._stored.has_looked_up and place.kind == "Secret"

    def _reason(self, holder: Holder, position: str, place: Place) -> Reason | None:
        waiver = self._stored.waiver
        if holder.is_written and waiver is Reason.BACKUP:
            return waiver
        is_further_use = position in self._origins and place.field not in self._generated_fields
        was_not_generated = is_further_use or not self._stored.has_generated
        if holder.is_written and was_not_generated and not self._may_be_looked_up(place):
            return Reason.SUPPLIED
        if self._new[position].function in SALTED_FUNCTIONS:
            return Reason.SALT
        if not holder.is_applied:
            return Reason.NOT_APPLIED
        return None if waiver is Reason.BACKUP else waiver
