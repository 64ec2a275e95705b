"""Warns of the objects with data that a rollback creates again, because it restores only their manifests."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from hooks.aruba.planning.simulation import PlanVerb
from hooks.cli.previews.output import PlanReport
from hooks.cli.previews.rendered import is_cloud_object
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.component import Component
from hooks.component.model.descriptions import Kinds
from hooks.component.planning.changes import ChangeVerb, ObjectChange
from hooks.component.planning.plan import ComponentPlan
from hooks.component.stored import StoredRevision

_PERSISTENT_VOLUME = ("", "PersistentVolume")
_SOURCE_FIELDS = (
    *("dataSource", "dataSourceRef", "source"),
    *("snapshotReference", "backupReference", "volumeReference", "databaseReference"),
)
"""The fields with which a volume, snapshot or backup starts as a copy."""


class _Content(NamedTuple):
    """What an object contains when it is created again."""

    remark: str
    lacks_data: bool = True


def warn_of_returning_data(
    plans: Sequence[ComponentPlan],
    component: Component,
    stored: StoredRevision,
    kinds: Kinds,
    in_cloud: PlanReport | None,
) -> None:
    """Adds the warnings to the plans. The first plan is that of `component`, which returns to `stored`."""
    for plan in plans:
        plan.changes = [_with_warning(plan, change, kinds, in_cloud) for change in plan.changes]
    first = plans[0]
    if first.would_be_ready:
        return
    for key, body in _find_unplanned(first, component, stored):
        if content := _describe_content(key, body, kinds, None):
            first.notes.append(f"the revision also has {key}: if it is created again, it {content.remark}")
            first.returns_without_data.append(key)


def _with_warning(plan: ComponentPlan, change: ObjectChange, kinds: Kinds, in_cloud: PlanReport | None) -> ObjectChange:
    if change.verb is not ChangeVerb.CREATE or change.after is None:
        return change
    content = _describe_content(change.key, change.after, kinds, in_cloud)
    if content is None:
        return change
    if content.lacks_data:
        plan.returns_without_data.append(change.key)
    return change._replace(remarks=(content.remark, *change.remarks))


def _find_unplanned(plan: ComponentPlan, component: Component, stored: StoredRevision) -> Iterator[tuple[Key, Raw]]:
    """Yields the objects of the revision that the Component does not have, and that the plan has not reached."""
    known = {item.key for item in component.status.inventory if item.lastAppliedAt}
    known |= {change.key for change in plan.changes}
    cluster_scoped = {key[:2] for key in known if not key.namespace} | {_PERSISTENT_VOLUME}
    for key, body in stored.bodies(cluster_scoped).items():
        if key not in known:
            yield key, body


def _describe_content(key: Key, body: Raw, kinds: Kinds, in_cloud: PlanReport | None) -> _Content | None:
    """Returns None for an object without data. Only the cloud knows whether the resource of an object was kept."""
    description = kinds[key[:2]]
    steps = in_cloud.data["changes"] if in_cloud and is_cloud_object(body) else ()
    verbs = {step["action"] for step in steps if (step["kind"], step["namespace"], step["name"]) == key[1:]}
    if verbs & {PlanVerb.ADOPT, PlanVerb.MOVE}:
        return _Content("adopts its kept resource", lacks_data=False)
    if not description.data:
        return None
    if key[:2] == _PERSISTENT_VOLUME or dig(body, "spec", "volumeName"):
        return _Content("has its earlier data only if the volume was retained, which is not checked")
    source = next((field for field in _SOURCE_FIELDS if dig(body, "spec", field)), None)
    state = f"with the data of spec.{source}" if source else "EMPTY"
    if description.external and PlanVerb.ADD not in verbs:
        return _Content(f"comes back {state} unless its resource was kept, which could not be checked")
    return _Content(f"comes back {state}, without its earlier data")
