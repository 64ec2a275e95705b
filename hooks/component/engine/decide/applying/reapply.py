"""Decides whether and when an object with an unchanged manifest is applied again. The commands predict with it too."""

from collections.abc import Iterable
from datetime import datetime, timedelta

from hooks.common.kube_types.objects import Raw
from hooks.component.model.gitops_annotations import ignores_drift
from hooks.component.model.policies import ReconcilePolicy
from hooks.component.model.status import Item, Phase


def is_exempt_from_reapply(policy: ReconcilePolicy | None, live: Raw) -> bool:
    return policy is ReconcilePolicy.ONCE or ignores_drift(live)


def reapply_time(item: Item, interval: timedelta, now: datetime) -> datetime | None:
    """Returns the time of the next reapply, or None if the reapply is due. A record without a time starts now."""
    due = (item.lastAppliedAt or now) + interval
    return None if item.due or due <= now else due


def mark_for_reapply(inventory: Iterable[Item]) -> tuple[Item, ...]:
    """Marks all written objects for a reapply. In the records, the request outlasts a wait and needs no clock."""
    phases = (Phase.CREATING, Phase.UPDATING, Phase.READY)
    return tuple(item.model_copy(update={"due": True}) if item.phase in phases else item for item in inventory)
