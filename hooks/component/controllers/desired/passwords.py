"""Keeps an upgrade from changing a generated value, or from giving it to another user, without a confirmation.

The render has already passed each stored seed on to the call with the same place (`render.generated`). This guard
covers the rest. If a live object has a value that no seed stands for, as after Helm, the call keeps that value. If a
value would still change, or if it is unclear whose it is, the upgrade asks.
"""

from __future__ import annotations

import re
from collections.abc import Awaitable, Callable, Iterable, Iterator, Mapping
from datetime import timedelta
from textwrap import dedent
from typing import NamedTuple

from hooks.common.deadline import Deadline
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import checked
from hooks.common.text import list_first
from hooks.common.times import parse_time
from hooks.component.controllers.desired.random_seed import NEW_KEY
from hooks.component.controllers.desired.rendering import Desired
from hooks.component.engine.decide.ignored_fields import with_live_values
from hooks.component.engine.decide.managed_fields import HELM_MANAGERS
from hooks.component.engine.observe.concurrency import gather_or_fail
from hooks.component.engine.observe.ownership import OwnerId, is_foreign, is_of_other_cluster
from hooks.component.engine.read.annotations import applied_digest
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.confirmation import Confirmation
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model import remedies
from hooks.component.model.faults import Fault, refused
from hooks.component.model.messages import explain
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.status import Key, OperationType
from hooks.component.render.generated.calls import (
    CERT_FUNCTIONS,
    KEY_FUNCTION,
    OTHER,
    OWN,
    SALTED_FUNCTIONS,
    Call,
    Place,
    Unverified,
    result_digest,
)
from hooks.component.render.generated.fields import field_texts
from hooks.component.render.generated.places import MAX_LINE_PART
from hooks.component.stored.release import release_secret_name
from hooks.kube.dynamic import ClusterClient

RenderWith = Callable[[Mapping[str, str]], Awaitable[Desired | Fault]]
"""Renders with these live values in place of the results of calls."""
_PRIVATE_KEY = re.compile(r"[ \t]*-----BEGIN [A-Z ]*PRIVATE KEY-----.*?-----END [A-Z ]*PRIVATE KEY-----", re.DOTALL)
_HOOK_MANAGERS = (SAP_OPERATOR_NAME, *HELM_MANAGERS)
_CREATE_DURATION = timedelta(seconds=2)
"""The API server dates the entry in `managedFields` before admission, and the object after it."""
_WORD = re.compile(r"[A-Za-z0-9][A-Za-z0-9-]{6,}")


class _Difference(NamedTuple):
    """A place where the live object has another value than the render."""

    call: Unverified
    holder: Dependent
    live: Raw
    value: str
    """The live value, if it is known."""

    @property
    def text(self) -> str:
        return f"{self.call.place.path.rpartition('/')[2]} in {self.holder.key}"


class PasswordGuard(NamedTuple):
    component: Component
    owner: OwnerId
    client: ClusterClient
    deadline: Deadline
    has_release: bool
    has_table: bool
    """The stored release knows all values in the objects that the Component has written."""
    skips_written: bool
    """The objects that the Component has written have no generated values that must stay."""
    may_replace: bool
    """The live values may be replaced without a question, because the user has confirmed another key."""

    async def protect(self, desired: Desired, render: RenderWith) -> Desired | Fault:
        """Returns the render with the live values that it can keep, or the question about the others."""
        live = await self._read_live(desired)
        differences = list(self._find_differences(desired, live))
        if differences and self._is_confirmed(desired, differences):
            return desired
        found = {item.call.call: item.value for item in differences if item.call.may_keep and item.value}
        while found and isinstance(keeping := await render(found), Desired):
            remaining = list(self._find_differences(keeping, live))
            if not (unhelpful := found.keys() & {item.call.call for item in remaining}):
                desired, differences = keeping, remaining
                break
            found = {call: value for call, value in found.items() if call not in unhelpful}
        return self._ask(desired, differences) or desired

    @property
    def _written(self) -> set[Key]:
        return {item.key for item in (*self.component.status.inventory, *self.component.hooks) if not item.is_unwritten}

    def _places_to_check(self, desired: Desired) -> Iterator[tuple[Unverified, Dependent]]:
        """An object that the Component has not written yet may have any value, whatever the table says."""
        generated, written = desired.rendered.generated, self._written
        for item in generated.review.unverified:
            for holder in _holders(desired, item.place):
                if holder.key in written and not self.skips_written:
                    yield item._replace(may_keep=item.may_keep and not self.has_table), holder
        if written.issuperset(desired.objects) and not desired.data_hooks:
            return
        for position in generated.placed:
            call = generated.calls[position]
            for place in call.places:
                unwritten = (holder for holder in _holders(desired, place) if holder.key not in written)
                yield from ((Unverified(position, call.function, place, may_keep=True), holder) for holder in unwritten)

    async def _read_live(self, desired: Desired) -> dict[Key, Raw]:
        """Objects of other owners are no concern until they are recorded, because nothing is written before that."""
        holders = {holder.key: holder for _, holder in self._places_to_check(desired)}
        if not holders:
            return {}
        resources = checked(await self.client.resources(self.deadline))
        served = ((key, resources.find_any_version(*key[:2], holder.version)) for key, holder in holders.items())
        reads = (self.client.get(kind, key.namespace, key.name, self.deadline) for key, kind in served if kind)
        found = {Key.of(obj): obj for obj in await gather_or_fail(reads) if obj}
        recorded = {item.key for item in self.component.status.inventory}

        def is_own(key: Key, obj: Raw) -> bool:
            return key in recorded or not is_foreign(obj, self.owner) or is_of_other_cluster(obj, self.owner)

        return {key: obj for key, obj in found.items() if is_own(key, obj) and not _is_leftover(desired, key, obj)}

    def _find_differences(self, desired: Desired, live: Mapping[Key, Raw]) -> Iterator[_Difference]:
        for item, holder in self._places_to_check(desired):
            obj = live.get(holder.key)
            if obj is None or holder.create_only or holder.unmanaged or self._is_applied(holder, obj):
                continue
            old, new = (field_texts(one).get(item.place.path) for one in (obj, with_live_values(holder, obj).body))
            if not old or new is None or old == new:
                continue
            lost = _value_in_same_line(item.place, desired.rendered.generated.calls[item.call], old, new)
            if lost := _lost_values(item, old, new) if lost is None else lost:
                yield _Difference(item, holder, obj, lost[0] if len(lost) == 1 else "")

    def _is_applied(self, holder: Dependent, live: Raw) -> bool:
        """Another value in such an object is a later edit. If the Component has not written it, Helm may have."""
        return applied_digest(live) == holder.digest and holder.key in self._written

    def _ask(self, desired: Desired, differences: list[_Difference]) -> Fault | None:
        review, component = desired.rendered.generated.review, self.component
        losses = [item for item in differences if _is_loss(item, desired) and not self.may_replace]
        if not (losses or review.changed or review.replaced or review.lost_by_helm) or self._is_confirmed(
            desired, losses
        ):
            return None
        if losses and not review.replaced:
            reason = "the existing value was not generated by this call, and the operator cannot keep it"
            if component.status.release and not self.has_release:
                reason = (
                    f"the Secret {release_secret_name(component.name)} is missing or damaged: restore it if you can"
                )
            cause = (
                f"the upgrade would generate another value for {_names(item.text for item in losses)}, because {reason}"
            )
        elif review.changed:
            reason = "the arguments of its random function have changed"
            cause = f"the upgrade would generate another value for {_names(map(str, review.changed))}, because {reason}"
        elif review.replaced:
            old, new = (_names(map(str, places)) for places in zip(*review.replaced, strict=True))
            cause = (
                f"the upgrade would drop the generated value of {old}, and generate a new one for {new}. "
                "If that is the same user under a new name, it would lose its password"
            )
        else:
            cause = (
                f"Helm had generated {_names(review.lost_by_helm)}, which no longer exists. The operator cannot "
                "generate the same value, but Helm's saved records, a backup or a renamed Secret may have it"
            )
        confirm = self._confirmations(desired, losses)[0].advise(component, remedies.CONFIRM_NEW_VALUES)
        return refused(explain(cause, component.advisor.for_component(remedies.PASS_VALUES), confirm))

    def _is_confirmed(self, desired: Desired, differences: list[_Difference]) -> bool:
        return any(confirmation.is_given(self.component) for confirmation in self._confirmations(desired, differences))

    def _confirmations(self, desired: Desired, differences: list[_Difference]) -> list[Confirmation]:
        """Returns the confirmation to ask for, and then those that older releases have asked for in the same state."""
        review = desired.rendered.generated.review
        changes = {item.text: f"{item.live['metadata']['uid']} {item.holder.digest}" for item in differences}
        for place in (*review.changed, *(new for _, new in review.replaced)):
            changes |= {str(place): holder.digest for holder in _holders(desired, place)}
        changes |= dict.fromkeys(review.lost_by_helm, self.component.uid)
        confirmations = [Confirmation("new-passwords", sorted(changes.items()))]
        if differences:
            versions = {(item.live["metadata"]["uid"], applied_digest(item.live) or "") for item in differences}
            confirmations.append(Confirmation(NEW_KEY, sorted(versions)))
        if review.lost_by_helm:
            confirmations.append(Confirmation("helm-passwords", [self.component.uid, list(review.lost_by_helm)]))
        return confirmations


def _holders(desired: Desired, place: Place) -> list[Dependent]:
    """Returns the objects that have a place. Of the Helm hooks, only Secrets and ConfigMaps keep values."""
    hooks = (hook for hook in desired.data_hooks if hook.key not in desired.objects)
    same_name = (obj for obj in (*desired.objects.values(), *hooks) if obj.key.kind == place.kind)
    return [
        obj
        for obj in same_name
        if obj.key.name == place.name and obj.key.namespace in (place.namespace or desired.namespace, "")
    ]


def _is_leftover(desired: Desired, key: Key, live: Raw) -> bool:
    """Whether an earlier installation in this cluster has left a Helm hook. As with Helm, an install hook replaces it.

    A restore may bring back `managedFields`. Their entries are then older than the object.
    """
    if key in desired.objects or desired.operation.type is not OperationType.INSTALL:
        return False
    meta = live["metadata"]
    created = parse_time(meta.get("creationTimestamp"))
    entries = (entry for entry in meta.get("managedFields") or () if entry.get("manager") in _HOOK_MANAGERS)
    times = filter(None, (parse_time(entry.get("time")) for entry in entries))
    return created is not None and any(time + _CREATE_DURATION >= created for time in times)


def _value_in_same_line(place: Place, call: Call, old: str, new: str) -> list[str] | None:
    """Returns the live value in the call's own line if it differs, for texts that are equal apart from such values.

    A set of values would not show that two users have exchanged theirs. Returns None if the texts differ otherwise.
    """
    start, _, end = place.line.partition(OWN)
    pattern = re.compile(f"{_pattern(start)}(.+?){_pattern(end)}")
    old_lines, new_lines = old.split("\n"), new.split("\n")
    if len(old_lines) != len(new_lines):
        return None
    found = None
    for old_line, new_line in zip(old_lines, new_lines, strict=True):
        before, after = pattern.fullmatch(old_line.strip()), pattern.fullmatch(new_line.strip())
        if not (before and after):
            if old_line != new_line:
                return None
        elif result_digest(bytes.fromhex(call.seed), after[1]) == call.result:
            found = [before[1]] if before[1] != after[1] else []
    return found


def _lost_values(item: Unverified, old: str, new: str) -> list[str]:
    """Returns what the live text has at the place, if the new text no longer has it there."""
    if item.function in (KEY_FUNCTION, *CERT_FUNCTIONS):  # a certificate must follow its hosts and its renewals
        before, after = ([f"{dedent(key)}\n" for key in _PRIVATE_KEY.findall(text)] for text in (old, new))
        return [key for key in before if key not in after]
    start, _, end = item.place.line.partition(OWN)
    before_value = "^" * (len(start) < MAX_LINE_PART) + _pattern(start)
    patterns = [f"{before_value}(.+?){_pattern(end)}{'$' * (len(end) < MAX_LINE_PART)}"]
    patterns += [f"{before_value}([A-Za-z0-9+/=_-]+)"] * bool(start)  # the text after the value has changed too
    for pattern in patterns:
        if before := _captures(pattern, old):
            return [value for value in before if value not in _captures(pattern, new)]
    # The text before the value has changed too, or the line is new. A lost word of the same length tells them apart.
    lengths = {len(value) for value in _captures(patterns[0], new)}
    return [word for word in dict.fromkeys(_WORD.findall(old)) if len(word) in lengths and word not in new]


def _pattern(text: str) -> str:
    return ".+?".join(map(re.escape, re.split(f"[{OWN}{OTHER}]", text)))


def _captures(pattern: str, text: str) -> list[str]:
    matches = (re.search(pattern, line.strip()) for line in text.split("\n"))
    return list(dict.fromkeys(found[1] for found in matches if found))


def _is_loss(difference: _Difference, desired: Desired) -> bool:
    """Another salt loses nothing, and neither does a Helm hook that does not run."""
    key = difference.holder.key
    return difference.call.function not in SALTED_FUNCTIONS and (key in desired.objects or key in desired.running_hooks)


def _names(texts: Iterable[str]) -> str:
    return list_first(list(dict.fromkeys(texts)))
