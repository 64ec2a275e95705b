"""Decides which revisions are kept, and when a rollback begins and ends."""

from collections.abc import Container, Iterable, Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.component.engine.decide.release.operation import RULES_VERSION, is_unchanged_since_success
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.helm_hooks import SplitManifests
from hooks.component.model.component import Component, history_size, waits_for_readiness
from hooks.component.model.digest import digest, short_digest
from hooks.component.model.names import APPROVE, CONFIRM, DIGEST, ROLLBACK, TEST_AT
from hooks.component.model.operations import FAILURE_GRACE
from hooks.component.model.revisions import have_same_objects, valid_entries
from hooks.component.model.status import (
    Item,
    Operation,
    OperationStage,
    OperationType,
    Phase,
    Readiness,
    Revision,
    Rollback,
)

MAX_SHARED_REVISIONS = 50
MAX_REMOVED_NAMES = 20
_IGNORED_ANNOTATIONS = frozenset(
    {APPROVE, CONFIRM, DIGEST, TEST_AT, "kubectl.kubernetes.io/last-applied-configuration"}
)
"""These do not end a rollback: a consent, a test, and what others change together with `spec.suspend`."""
UNREADY = (Readiness.IN_PROGRESS, Readiness.FAILED)


class ManifestDigests(NamedTuple):
    """Identifies a render. It does not depend on the files that the manifests came from, or on their order."""

    objects: str
    hooks: str | None
    """None if the Helm hooks are unknown."""


def digest_manifests(parts: SplitManifests, namespace: str) -> ManifestDigests:
    """The digests of the inventory would not do, because a reconcile policy can make them constant or always new."""
    objects = short_digest(sorted(map(digest, parts.objects)), namespace)
    hooks = short_digest(sorted(map(digest, parts.hooks)))
    return ManifestDigests(objects, hooks)


def add_revision(history: Sequence[Revision], entry: Revision) -> tuple[Revision, ...]:
    """Returns the history with a new last entry, and merges consecutive revisions that have the same objects.

    Otherwise commits that change nothing in this Component would push the last working release out of the history. A
    replaced entry remains in the result until its Secret is deleted.
    """
    entries = [old for old in history if old.secret or old.revision != entry.revision]
    entries.append(entry)
    valid = valid_entries(entries)
    previous = None
    for index, current in enumerate(entries):
        if not any(current is other for other in valid):
            continue
        if previous and _repeats(previous, current, valid):
            entries[index] = _merge(previous, current)
        previous = entries[index]
    return tuple(entries)


def _repeats(previous: Revision, current: Revision, history: Sequence[Revision]) -> bool:
    """Says whether `current` can replace the entry before it. A rollback reorders entries, so the numbers count too."""
    lower_numbers = [entry.revision for entry in history if entry.revision < current.revision]
    is_consecutive = previous.revision == max(lower_numbers, default=None)
    return is_consecutive and current.secret is not None and have_same_objects(previous, current)


def _merge(previous: Revision, current: Revision) -> Revision:
    """Keeps the newer Secret, for its Helm hooks, and the older description of when and how the objects changed."""
    numbers = (*previous.sameAs, previous.revision, *current.sameAs)
    if len(numbers) > MAX_SHARED_REVISIONS:  # the first number is kept, because `history` shows it
        numbers = (numbers[0], *numbers[1 - MAX_SHARED_REVISIONS :])
    return current.model_copy(update={"sameAs": numbers, "readyAt": previous.readyAt, "changes": previous.changes})


def kept_revisions(history: Sequence[Revision], limit: int) -> list[Revision]:
    return valid_entries(history)[-limit:] if limit else []


def surplus_revisions(component: Component, history: Sequence[Revision]) -> list[Revision]:
    """Returns the entries of a history that are too old, or that a newer entry replaces."""
    operation = component.status.operation
    kept = kept_revisions(history, history_size(component.raw) or int(bool(operation and operation.rollback)))
    return [entry for entry in history if not any(entry is other for other in kept)]


def pending_rollback(component: Component) -> str:
    """Returns the rollback annotation if it is not handled yet. On a new Component it is a leftover, and is ignored."""
    text, operation = component.annotations.get(ROLLBACK, ""), component.status.operation
    return text if operation and operation.revision and text != component.status.rollbackRequest else ""


def requested_revision(request: str, history: Sequence[Revision]) -> Revision | str:
    """Returns the revision that the annotation names, or what is wrong with it."""
    number = request.partition("@")[0].strip()
    entries = valid_entries(history)
    found = next((entry for entry in entries if number in map(str, (entry.revision, *entry.sameAs))), None)
    numbers = sorted(entry.revision for entry in entries if entry.secret)
    advice = "deploy or commit the previous files instead"
    if numbers:
        advice = f"the stored revisions are {', '.join(map(str, numbers))}"
    return found or f"the annotation {ROLLBACK} does not match a revision in status.history: {advice}"


def end_of_grace(component: Component, now: datetime, is_retry: bool = False) -> datetime:
    """Returns when the stored status will have shown an error for long enough."""
    since = next((entry.lastTransitionTime for entry in component.status.conditions if entry.status == "False"), None)
    if is_retry and component.spec and component.spec.retries and component.spec.retryInterval:
        return (since or now) + timedelta(seconds=component.retry_after)
    return (since or now) + min(FAILURE_GRACE, component.timeout)


def rollback_operation(
    target: Revision, last: Operation, component: Component, failure: str | None = None, *, keeps_policy: bool = False
) -> Operation:
    """Returns a rollback, which is automatic if there is a `failure`.

    It keeps the stored Helm hooks of the last operation until it stores its own. `keeps_policy` says that the target
    has a network policy which the failed upgrade was to prune.
    """
    status, automatic = component.status, failure is not None
    result = last.result if automatic else None  # for a request, the caller renders the source
    rollback = Rollback(
        to=target.revision,
        failure=failure,
        intent=_intent_digest(component, automatic),
        keepsPolicy=(keeps_policy and waits_for_readiness(component.raw)) or None,
        rejectedRevision=rejected_revision(last) if result or not automatic else None,
        rejected=result.objects if result else None,
        rejectedHooks=result.hooks if result else None,
        removed=last.rollback.removed if last.rollback else (),
    )
    changes = {
        "type": OperationType.ROLLBACK,
        "stage": OperationStage.PRE_HOOKS,
        "revision": status.revision or last.revision,
        "retries": 0,
        "result": None,
        "nothingWritten": is_unchanged_since_success(last),
        "allWritten": False,
        "rulesVersion": RULES_VERSION,
        "converted": None,
        "rollback": rollback,
    }
    return last.model_copy(update=changes)


def rejected_revision(last: Operation) -> int:
    """Returns the revision that a rollback rejects. Going back further rejects the same revision."""
    return (last.rollback and last.rollback.rejectedRevision) or last.revision


def comparison_operation(last: Operation) -> Operation:
    """Returns the upgrade as which the source is rendered to compare it with the rejected manifests.

    It has the number and the time of the rejected upgrade. So `.Release.Revision`, `now` and random values such as
    `rollme` do not make the same templates look like a fix.
    """
    return Operation(
        type=OperationType.UPGRADE,
        revision=rejected_revision(last),
        startedAt=last.startedAt,
        takeover=last.takeover,
        rulesVersion=last.rulesVersion,
        converted=last.converted,
    )


def with_rejected(operation: Operation, rejected: ManifestDigests | None) -> Operation:
    """Records the manifests that the rollback keeps away, if it is a rollback that compares manifests."""
    rollback = operation.rollback
    if rollback is None or rollback.rejectedRevision is None or rejected is None:
        return operation
    return _with_rollback_fields(operation, rejected=rejected.objects, rejectedHooks=rejected.hooks)


def without_rejected(operation: Operation) -> Operation:
    """Lets any change of values or files end the rollback."""
    return _with_rollback_fields(operation, rejectedRevision=None, rejected=None, rejectedHooks=None)


def with_removed(
    operation: Operation, applied: Iterable[Dependent], in_source: Container[Key] | None, inventory: Iterable[Item]
) -> Operation:
    """Records which of the objects that a rollback applies are no longer in the source.

    Without a render of the source, the inventory tells: until the rollback first updates it, it follows the source.
    """
    rollback = operation.rollback
    if rollback is None or operation.facts.defersRelease:
        return operation
    names: set[str] = set()
    if in_source is None:
        in_source = {item.key for item in inventory if item.is_needed}
        names.update(rollback.removed)
    prunable = (obj for obj in applied if not obj.unmanaged and not obj.delete.keeps(deleting=False))
    names.update(str(obj.key) for obj in prunable if obj.key not in in_source)
    return _with_rollback_fields(operation, removed=tuple(sorted(names)[:MAX_REMOVED_NAMES]))


def existing_removed(rollback: Rollback, inventory: Iterable[Item]) -> list[str]:
    """Returns the names of the objects that exist only because of the rollback."""
    written = (item for item in inventory if item.is_needed and item.lastAppliedAt)
    existing = {str(item.key) for item in written if item.phase is not Phase.COMPLETED}
    return [name for name in rollback.removed if name in existing]


def _with_rollback_fields(operation: Operation, **fields: object) -> Operation:
    assert operation.rollback is not None, "only a rollback gets here"
    return operation.model_copy(update={"rollback": operation.rollback.model_copy(update=fields)})


def with_skipped_hooks(operation: Operation, component: Component) -> Operation:
    """Continues an unfinished rollback after `spec.skipHooks` was set, to get past a Helm hook that always fails."""
    rollback = operation.rollback
    if rollback is None or operation.stage is OperationStage.DONE:
        return operation
    automatic = rollback.is_automatic
    if rollback.intent != _intent_digest(component, automatic, skipHooks=False):
        return operation
    return _with_rollback_fields(operation, intent=_intent_digest(component, automatic))


def find_dropped_policies(inventory: Iterable[Item]) -> set[tuple[str, str]]:
    """Returns kind and name of the network policies that are not pruned yet, and may keep the Pods from being ready.

    A harmful policy is ready at once, and the Pods notice it later. So the last ready revision can contain it.
    """
    return {(item.kind, item.name) for item in inventory if not item.is_needed and item.kind.endswith("NetworkPolicy")}


def were_unready_before(inventory: Iterable[Item]) -> bool:
    """Says whether all unready objects were unready before the upgrade too, even if it has changed them."""
    unready = [item for item in inventory if item.is_needed and item.status in UNREADY]
    return bool(unready) and all(item.wasUnready for item in unready)


def with_recovery_noted(operation: Operation, component: Component) -> Operation:
    """Lets the rollback outlast `spec.wait: false` once its objects have been ready, so that the policy is harmless."""
    rollback = operation.rollback
    if rollback is None or operation.stage is not OperationStage.DONE or not rollback.keepsPolicy:
        return operation
    if any(item.is_needed and item.status in UNREADY for item in component.status.inventory):
        return operation
    return _with_rollback_fields(operation, keepsPolicy=None)


def is_superseded(operation: Operation, component: Component, inputs: str, rendered: ManifestDigests) -> bool:
    """Says whether a change ends the rollback. `inputs` is the digest of the current values and files.

    Values and files must have changed, because a lookup can change the manifests without anybody having fixed them.
    They must also render something new, because a commit may only add a README, or concern another environment.
    """
    rollback = operation.rollback
    assert rollback is not None, "only a rollback gets here"
    if rollback.keepsPolicy and not waits_for_readiness(component.raw):
        return True
    if rollback.intent != _intent_digest(component, rollback.is_automatic):
        return True
    is_rejected = rollback.rejected == rendered.objects and rollback.rejectedHooks in (None, rendered.hooks)
    return inputs != operation.digest and not is_rejected


def _intent_digest(component: Component, automatic: bool, **overrides: object) -> str:
    """Returns a digest of the spec and annotations whose change ends a rollback.

    `spec.suspend`, `spec.wait` and `spec.bundledHealthChecks` do not count, because people change them during the
    incident. After a rollback that a person requested, only the rollback annotation counts among the annotations.
    """
    spec = {"skipHooks": False} | component.raw["spec"] | {"suspend": None} | overrides
    spec.pop("wait", None)
    spec.pop("bundledHealthChecks", None)
    names = component.annotations.keys() - _IGNORED_ANNOTATIONS if automatic else {ROLLBACK}
    return digest([spec, {name: component.annotations.get(name) for name in names}])[:16]
