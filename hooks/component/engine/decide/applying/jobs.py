"""The rules for Jobs that are not Helm hooks (docs/reference/component-operator/annotations.md#purge-order).

A Job cannot be updated and runs only once, so a correction or a retry has to replace it. A *temporary* Job has a purge
order or a TTL. It is treated like a Helm hook, because its object is deleted anyway when it has done its work.
"""

from datetime import datetime, timedelta

from hooks.common.kube_types.conditions import has_condition
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.helm import annotations_of
from hooks.component.model.kinds import JOB, RUN_KINDS, has_ttl
from hooks.component.model.names import ARGO_HOOK, PURGE_ORDER
from hooks.component.model.status import Item, Phase

PURGE_PHASES = (Phase.SCHEDULED_FOR_COMPLETION, Phase.COMPLETING, Phase.COMPLETED)


def has_run(item: Item) -> bool:
    """Says whether the record has the result of the Job's current manifest."""
    return item.failedIn is not None or item.phase in (Phase.READY, *PURGE_PHASES)


def is_temporary_job(live: Raw) -> bool:
    return Key.of(live)[:2] == JOB and (has_ttl(live) or PURGE_ORDER in annotations_of(live))


def runs_for_each_version(live: Raw) -> bool:
    """Says whether a new manifest replaces the object. Argo CD does that with its hooks by default."""
    return is_temporary_job(live) or (Key.of(live)[:2] in RUN_KINDS and ARGO_HOOK in annotations_of(live))


def is_failed_job(live: Raw) -> bool:
    return Key.of(live)[:2] == JOB and has_condition(live, "Failed")


def may_finish_first(item: Item, live: Raw, timeout: timedelta, now: datetime) -> bool:
    """Says whether a Job keeps running before its successor starts, because it could be a migration.

    A Job whose Pods cannot start must not delay the corrected Job, and neither must one that hangs.
    """
    has_ended = has_condition(live, "Complete") or has_condition(live, "Failed")
    is_running = runs_for_each_version(live) and not has_ended and bool(dig(live, "status", "ready"))
    return is_running and item.lastAppliedAt is not None and now < item.lastAppliedAt + timeout
