"""Decides which revisions are kept, and when a rollback begins and ends."""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta

from hooks.component.engine.decide.operation import RULES_VERSION, is_unchanged_since_success
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.digest import digest
from hooks.component.model.names import CONFIRM, DIGEST, ROLLBACK, TEST_AT
from hooks.component.model.status import Operation, OperationStage, OperationType, Revision, Rollback

FAILURE_GRACE = timedelta(seconds=30)
"""How long an upgrade must have been failing. An admission webhook that it restarts refuses objects only briefly."""
_IGNORED_ANNOTATIONS = frozenset({CONFIRM, DIGEST, TEST_AT, "kubectl.kubernetes.io/last-applied-configuration"})
"""These do not end a rollback: a confirmation, a test, and what others change together with `spec.suspend`."""


def surplus_revisions(component: Component) -> list[Revision]:
    """Returns the entries of the history that are too old, or that a newer one of the same revision replaces."""
    history, operation = component.status.history, component.status.operation
    policy = component.spec.rollback if component.spec else None
    limit = policy.history if policy else int(bool(operation and operation.rollback))
    newest: dict[int, Revision] = {}
    for entry in reversed(history):
        if len(newest) < limit:
            newest.setdefault(entry.revision, entry)
    return [entry for entry in history if newest.get(entry.revision) is not entry]


def find_revision(history: Sequence[Revision], revision: int) -> Revision | None:
    return next((entry for entry in reversed(history) if entry.revision == revision), None)


def pending_rollback(component: Component) -> str:
    """Returns the rollback annotation if it is not handled yet. On a new Component it is a leftover, and is ignored."""
    text, operation = component.annotations.get(ROLLBACK, ""), component.status.operation
    return text if operation and operation.revision and text != component.status.rollbackRequest else ""


def requested_revision(request: str, history: Sequence[Revision]) -> Revision | str:
    """Returns the revision that the annotation names, or what is wrong with it."""
    number = request.partition("@")[0].strip()
    found = next((entry for entry in reversed(history) if str(entry.revision) == number), None)
    numbers = sorted({entry.revision for entry in history if entry.secret})
    advice = "deploy or commit the previous files instead"
    if numbers:
        advice = f"the stored revisions are {', '.join(map(str, numbers))}"
    return found or f"the annotation {ROLLBACK} does not match a revision in status.history: {advice}"


def is_upgrading(operation: Operation) -> bool:
    return operation.type is OperationType.UPGRADE and operation.stage is not OperationStage.DONE


def combined_digest(digests: Iterable[str]) -> str:
    return digest(sorted(digests))[:16]


def has_nothing_to_undo(component: Component, operation: Operation) -> bool:
    """Says whether the upgrade has stopped before its first write, or only returns to the last ready revision."""
    status = component.status
    current_digest = combined_digest(item.digest for item in status.inventory if item.is_needed)
    has_run = any(item.hook and item.hook.operation == operation.revision for item in component.hooks)
    if not status.history or has_run:
        return False
    return operation.nothingWritten or status.history[-1].manifests == current_digest


def keeps_failing(component: Component, now: datetime) -> bool:
    """Says whether the stored status has shown an error for long enough."""
    since = next((entry.lastTransitionTime for entry in component.status.conditions if entry.status == "False"), None)
    return since is not None and now >= since + min(FAILURE_GRACE, component.timeout)


def rollback_operation(
    target: Revision, last: Operation, component: Component, failure: str | None = None
) -> Operation:
    """Returns a rollback, which is automatic if there is a `failure`.

    It keeps the stored Helm hooks of the last operation until it stores its own.
    """
    status, automatic = component.status, failure is not None
    changes = {
        "type": OperationType.ROLLBACK,
        "stage": OperationStage.PRE_HOOKS,
        "revision": status.revision or last.revision,
        "retries": 0,
        "nothingWritten": is_unchanged_since_success(last),
        "allWritten": False,
        "rulesVersion": RULES_VERSION,
        "rollback": Rollback(to=target.revision, failure=failure, intent=_intent_digest(component, automatic)),
    }
    return last.model_copy(update=changes)


def with_skipped_hooks(operation: Operation, component: Component) -> Operation:
    """Continues an unfinished rollback after `spec.skipHooks` was set, to get past a Helm hook that always fails."""
    rollback = operation.rollback
    if rollback is None or operation.stage is OperationStage.DONE:
        return operation
    automatic = rollback.is_automatic
    if rollback.intent != _intent_digest(component, automatic, skipHooks=False):
        return operation
    continued = rollback.model_copy(update={"intent": _intent_digest(component, automatic)})
    return operation.model_copy(update={"rollback": continued})


def is_superseded(operation: Operation, component: Component, inputs: str) -> bool:
    """Says whether a change ends the rollback. `inputs` is the digest of the current values and files."""
    rollback = operation.rollback
    assert rollback is not None, "only a rollback gets here"
    return inputs != operation.digest or rollback.intent != _intent_digest(component, rollback.is_automatic)


def _intent_digest(component: Component, automatic: bool, **overrides: object) -> str:
    """Returns a digest of the spec and annotations whose change ends a rollback. `spec.suspend` does not count.

    After a rollback that a person requested, only the rollback annotation counts among the annotations.
    """
    spec = {"skipHooks": False} | component.raw["spec"] | {"suspend": None} | overrides
    names = component.annotations.keys() - _IGNORED_ANNOTATIONS if automatic else {ROLLBACK}
    return digest([spec, {name: component.annotations.get(name) for name in names}])[:16]
