"""Decides whether an object may be deleted. Pruning, deletion, purging and re-creation all ask `may_delete`.

The live spec, the record of the last manifest, the present manifest and the live object each have a say, and the most
careful answer wins. What a Namespace or a definition contains is checked just before the write (`act.containers`).
"""

from __future__ import annotations

from datetime import datetime
from enum import Enum, auto
from typing import NamedTuple

from hooks.component.engine.decide.sharing import users
from hooks.component.engine.read.annotations import own_delete_policy
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.confirmation import confirmed
from hooks.component.engine.read.hook_waves import is_wave_of_hook
from hooks.component.model.helm import annotations_of
from hooks.component.model.kinds import CONTAINERS, NAMESPACE, RUNS, STATEFUL_SET, WITH_DATA
from hooks.component.model.names import HOOK, HOOK_RUN, PRUNE, UPDATE_POLICY
from hooks.component.model.policies import DeletePolicy, PrunePolicy, UpdatePolicy, kebab, read_policy
from hooks.component.model.status import Item, Key
from hooks.meta.objects import Raw
from hooks.meta.times import parse_time


class Purpose(Enum):
    PRUNE = auto()
    """The manifests no longer have the object."""
    DELETE = auto()
    """The Component is being deleted."""
    PURGE = auto()
    RECREATE = auto()


class Verdict(Enum):
    YES = auto()
    NO = auto()
    AFTER_CONSENT = auto()
    SHARED = auto()
    """Another Component still needs the object."""


class Wishes(NamedTuple):
    """What the live Component says about deletions. It counts at once, also if nothing can be rendered."""

    orphan: bool = False
    created: datetime | None = None
    asks_consent: bool = False
    confirmed: frozenset[str] = frozenset()
    keeps_history: bool = False
    rolls_back: bool = False


def wishes_of(component: Component) -> Wishes:
    """Reads the stored fields, so that a fault elsewhere in the spec does not hide them."""
    annotations = component.annotations
    return Wishes(
        orphan=(component.raw.get("spec") or {}).get("deletePolicy") not in (None, "", DeletePolicy.DELETE),
        created=parse_time(component.raw["metadata"].get("creationTimestamp")),
        asks_consent=kebab(annotations.get(PRUNE, "").strip()) not in ("", "default", kebab(PrunePolicy.AUTOMATIC)),
        confirmed=frozenset(confirmed(component)),
        keeps_history=bool(component.spec and component.spec.rollback),
        rolls_back=bool(component.status.operation and component.status.operation.rollback),
    )


def may_delete(purpose: Purpose, item: Item, live: Raw, wishes: Wishes, manifest: Raw | None = None) -> Verdict:
    """Judges an object that has the Component's label. `manifest` is None if the manifests no longer have it."""
    deleting, kind = purpose is Purpose.DELETE, item.key[:2]
    own = [policy for source in (live, manifest) if source and (policy := own_delete_policy(source))]
    if any(policy.keeps(deleting) for policy in own):
        return Verdict.NO
    if purpose in (Purpose.PRUNE, Purpose.DELETE) and _made_by_hook(item, live):
        return Verdict.NO
    says_delete = own_delete_policy(manifest or live) is DeletePolicy.DELETE
    asked = purpose is Purpose.PURGE or (purpose is Purpose.RECREATE and _asks_to_recreate(manifest))
    if asked and kind in RUNS:  # otherwise `deletePolicy: Orphan` would keep it from running again
        return Verdict.YES
    if item.deletePolicy.keeps(deleting) or (wishes.orphan and not says_delete):
        return Verdict.NO
    taken_over = purpose is Purpose.PRUNE and wishes.rolls_back and item.adopted  # it existed before the upgrade
    if taken_over or (kind == NAMESPACE and not says_delete and _existed_before(item, live, wishes)):
        return Verdict.NO
    # The claims of a StatefulSet outlive it, and many of its fields can change in no other way.
    precious = kind in WITH_DATA - {STATEFUL_SET} or any(policy is not DeletePolicy.DELETE for policy in own)
    if purpose is Purpose.RECREATE and not asked and precious:
        return Verdict.NO
    if users(live):
        return Verdict.SHARED
    needs_consent = purpose is Purpose.PRUNE and wishes.asks_consent and kind in WITH_DATA
    return Verdict.AFTER_CONSENT if needs_consent and consent_for(live) not in wishes.confirmed else Verdict.YES


def may_delete_hook(item: Item, live: Raw, wishes: Wishes, finished: bool, manifest: Raw | None = None) -> bool:
    """Judges the object of a hook that has `finished`, or that is in the way of the next run, as its policy asks.

    A Job or Pod can run again in no other way. An object with data is updated instead, although Helm re-creates it.
    """
    kind = item.key[:2]
    if kind in RUNS:
        return True
    own = [own_delete_policy(source) for source in (live, manifest) if source]
    kept = item.deletePolicy is not DeletePolicy.DELETE or any(one not in (None, DeletePolicy.DELETE) for one in own)
    if kept or (wishes.orphan and own[-1] is not DeletePolicy.DELETE):
        return False
    return kind not in (CONTAINERS if finished else WITH_DATA)


def _made_by_hook(item: Item, live: Raw) -> bool:
    marks = annotations_of(live)
    return HOOK_RUN in marks or (HOOK in marks and is_wave_of_hook(item))


def consent_for(live: Raw) -> str:
    """Returns the word that confirms the pruning of this object. With the UID, it fits no later one of that name."""
    key = Key.of(live)
    return f"{'/'.join(filter(None, key[1:]))}@{live['metadata']['uid'][-8:]}"


def _asks_to_recreate(manifest: Raw | None) -> bool:
    annotations = (manifest["metadata"].get("annotations") or {}) if manifest else {}
    return read_policy(UpdatePolicy, annotations.get(UPDATE_POLICY, "")) is UpdatePolicy.RECREATE


def _existed_before(item: Item, live: Raw, wishes: Wishes) -> bool:
    """The times also tell it for a record without the flag."""
    created = parse_time(live["metadata"].get("creationTimestamp"))
    return item.adopted or bool(created and wishes.created and created < wishes.created)
