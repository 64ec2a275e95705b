"""Decides whether an object may be deleted. Pruning, deletion, purging and re-creation all ask `may_delete`.

Two kinds of rules apply. The delete policies can keep any object: the live spec, the record of the last manifest, the
present manifest and the live object each count, and the most careful one wins. The data rule then protects what no
manifest can bring back: data is deleted only if the user has removed it from the source, has deleted the Component, or
has confirmed the deletion. An object counts as data if Kubernetes would delete PVCs with it.

What a Namespace or a CRD contains is checked just before the write (`act.containers`).
"""

from __future__ import annotations

from datetime import datetime
from enum import Enum, auto
from typing import NamedTuple

from hooks.component.engine.decide.managed_fields import is_scaled_by_others
from hooks.component.engine.decide.sharing import users
from hooks.component.engine.observe.ownership import NO_CLAIMS, OwnedClaims
from hooks.component.engine.read.annotations import own_delete_policy
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.confirmation import confirmed
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.hook_waves import is_wave_of_hook
from hooks.component.engine.read.other_tools import requires_confirmation
from hooks.component.model.helm import annotations_of
from hooks.component.model.kinds import CONTAINERS, NAMESPACE, RUNS, STATEFUL_SET, WITH_DATA, deletes_claims
from hooks.component.model.names import DIGEST, HOOK, HOOK_RUN, PRUNE, UPDATE_POLICY, WANTED_REPLICAS
from hooks.component.model.policies import DeletePolicy, PrunePolicy, UpdatePolicy, kebab, read_policy
from hooks.component.model.status import Item, Key, OperationStage
from hooks.meta.objects import Raw
from hooks.meta.text import some_of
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
    AFTER_UPGRADE = auto()
    """The upgrade can still be rolled back, and the old revision would need the data."""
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
    finished: bool = False
    """The stored status shows that the present operation has succeeded."""


def wishes_of(component: Component) -> Wishes:
    """Reads the stored fields, so that a fault elsewhere in the spec does not hide them."""
    annotations, operation = component.annotations, component.status.operation
    return Wishes(
        orphan=(component.raw.get("spec") or {}).get("deletePolicy") not in (None, "", DeletePolicy.DELETE),
        created=parse_time(component.raw["metadata"].get("creationTimestamp")),
        asks_consent=kebab(annotations.get(PRUNE, "").strip()) not in ("", "default", kebab(PrunePolicy.AUTOMATIC)),
        confirmed=frozenset(confirmed(component)),
        keeps_history=bool(component.spec and component.spec.rollback),
        rolls_back=bool(operation and operation.rollback),
        finished=bool(operation and operation.stage is OperationStage.DONE),
    )


def may_delete(
    purpose: Purpose,
    item: Item,
    live: Raw,
    wishes: Wishes,
    manifest: Raw | None = None,
    owned: OwnedClaims = NO_CLAIMS,
) -> Verdict:
    """Judges an object that has the Component's label. `manifest` is None if the manifests no longer have it."""
    if _is_kept(purpose, item, live, wishes, manifest, owned):
        return Verdict.NO
    asked = _is_asked_for(purpose, manifest)
    if users(live):
        return Verdict.SHARED
    if not _is_requested(purpose, item, live, wishes, asked, owned) and consent_for(live) not in wishes.confirmed:
        return Verdict.AFTER_CONSENT
    revocable = purpose is Purpose.PRUNE and wishes.keeps_history and not (wishes.finished or wishes.rolls_back)
    return Verdict.AFTER_UPGRADE if revocable and loses_data(live, owned) else Verdict.YES


def _is_kept(purpose: Purpose, item: Item, live: Raw, wishes: Wishes, manifest: Raw | None, owned: OwnedClaims) -> bool:
    """Says whether a delete policy keeps the object, or a PVC that would be deleted with it."""
    deleting, kind = purpose is Purpose.DELETE, item.key[:2]
    own = [policy for source in (live, manifest) if source and (policy := own_delete_policy(source))]
    of_claims = filter(None, map(own_delete_policy, owned.claims))
    if any(policy.keeps(deleting) for policy in (*own, *of_claims)):
        return True
    if purpose in (Purpose.PRUNE, Purpose.DELETE) and _made_by_hook(item, live):
        return True
    says_delete, asked = own_delete_policy(manifest or live) is DeletePolicy.DELETE, _is_asked_for(purpose, manifest)
    if asked and kind in RUNS:  # otherwise `deletePolicy: Orphan` would keep it from running again
        return False
    if item.deletePolicy.keeps(deleting) or (wishes.orphan and not says_delete):
        return True
    taken_over = purpose is Purpose.PRUNE and wishes.rolls_back and item.adopted  # it existed before the upgrade
    if taken_over or (kind == NAMESPACE and not says_delete and _existed_before(item, live, wishes)):
        return True
    return purpose is Purpose.RECREATE and not asked and any(policy is not DeletePolicy.DELETE for policy in own)


def loses_data(live: Raw, owned: OwnedClaims = NO_CLAIMS) -> bool:
    """Says whether the deletion of the object deletes data. By default, the PVCs of a StatefulSet outlive it."""
    return Key.of(live)[:2] in WITH_DATA - {STATEFUL_SET} or _takes_claims_along(live, owned)


def _takes_claims_along(live: Raw, owned: OwnedClaims) -> bool:
    """The policy of a StatefulSet also counts before its controller has set the owner references."""
    return bool(owned) or deletes_claims(live, "whenDeleted")


def _is_requested(purpose: Purpose, item: Item, live: Raw, wishes: Wishes, asked: bool, owned: OwnedClaims) -> bool:
    """The data rule: says whether the deletion loses no data, or only data whose deletion the user has asked for."""
    if owned.needed or (not asked and requires_confirmation(live, purpose is Purpose.DELETE)):
        return False
    data = loses_data(live, owned)
    if purpose is Purpose.PRUNE and wishes.asks_consent:
        return not data and item.key[:2] not in WITH_DATA
    if not data or purpose in (Purpose.DELETE, Purpose.PURGE):
        return True
    if purpose is Purpose.PRUNE:
        return not wishes.rolls_back and not item.vanished
    # The annotation names the object that has it, but not the PVCs which that object owns.
    return asked and not (wishes.asks_consent or wishes.rolls_back or _takes_claims_along(live, owned))


def with_protected_replicas(dependent: Dependent, live: Raw, wishes: Wishes) -> Dependent | None:
    """Returns the manifest with its replicas ignored, if fewer would delete PVCs and the user has not asked for that.

    The user asks by editing the number in the manifest. A rollback, a reapply or another edit does not count.
    """
    if not any(deletes_claims(source, "whenScaled") for source in (live, dependent.body)):
        return None
    wanted, present = ((source.get("spec") or {}).get("replicas") for source in (dependent.body, live))
    if wanted is None and not is_scaled_by_others(live):
        wanted = 1  # the default, which the API server sets when the operator gives up the field
    if not isinstance(wanted, int) or not isinstance(present, int) or wanted >= present:
        return None
    marks = annotations_of(live)
    is_new = marks[WANTED_REPLICAS] != str(wanted) if WANTED_REPLICAS in marks else not is_scaled_by_others(live)
    if is_new and marks.get(DIGEST) != dependent.digest and not wishes.rolls_back:
        return None
    ignoring = dependent._replace(ignored=(*dependent.ignored, ("spec", "replicas")))
    return ignoring.annotated({WANTED_REPLICAS: str(wanted)})


def may_delete_hook(
    item: Item, live: Raw, wishes: Wishes, finished: bool, manifest: Raw | None = None, owned: OwnedClaims = NO_CLAIMS
) -> bool:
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
    return kind not in CONTAINERS if finished else kind not in WITH_DATA and not loses_data(live, owned)


def _made_by_hook(item: Item, live: Raw) -> bool:
    marks = annotations_of(live)
    return HOOK_RUN in marks or (HOOK in marks and is_wave_of_hook(item))


def consent_for(live: Raw) -> str:
    """Returns the word that confirms the deletion of this object. With the UID, it fits no later one of that name."""
    key = Key.of(live)
    return f"{'/'.join(filter(None, key[1:]))}@{live['metadata']['uid'][-8:]}"


def describe_data(live: Raw, owned: OwnedClaims) -> str:
    """Names the PVCs that would be deleted with the object. Returns an empty text if there are none."""
    if owned.claims:
        return f"{Key.of(live)} owns {some_of([str(Key.of(claim)) for claim in owned.claims])}"
    if owned.unknown:
        return f"{Key.of(live)} may own PersistentVolumeClaims, which this Component has no permission to check"
    return f"{Key.of(live)} owns its PersistentVolumeClaims" if _takes_claims_along(live, owned) else ""


def _is_asked_for(purpose: Purpose, manifest: Raw | None) -> bool:
    """Says whether an annotation on the object's own manifest asks for this deletion."""
    policy = read_policy(UpdatePolicy, annotations_of(manifest or {}).get(UPDATE_POLICY, ""))
    return purpose is Purpose.PURGE or (purpose is Purpose.RECREATE and policy is UpdatePolicy.RECREATE)


def _existed_before(item: Item, live: Raw, wishes: Wishes) -> bool:
    """The times also tell it for a record without the flag."""
    created = parse_time(live["metadata"].get("creationTimestamp"))
    return item.adopted or bool(created and wishes.created and created < wishes.created)
