"""Leaves the replicas of a workload to its autoscaler, from the upgrade that adds it to the one that removes it."""

from collections.abc import Iterable

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.kinds import HPA
from hooks.component.model.workloads import REPLICAS

_SCALED_OBJECT = ("keda.sh", "ScaledObject")


def scale_targets(objects: Iterable[Raw]) -> frozenset[Key]:
    """Returns the workloads that the autoscalers among these objects scale."""
    targets = set()
    for obj in objects:
        if obj["kind"] in (HPA[1], _SCALED_OBJECT[1]) and (key := Key.of(obj))[:2] in (HPA, _SCALED_OBJECT):
            fields = (dig(obj, "spec", "scaleTargetRef", name) for name in ("apiVersion", "kind", "name"))
            version, kind, name = fields
            group = str(version or "apps/v1").rpartition("/")[0]  # KEDA's defaults
            targets.add(Key(group, str(kind or "Deployment"), key.namespace, str(name)))
    return frozenset(targets)


def changes_replicas(manifest: Raw, live: Raw) -> bool:
    """Says whether the manifest could undo the work of an autoscaler.

    Zero replicas switch an autoscaler off, so a manifest may always scale to zero and from zero.
    """
    wanted, current = dig(manifest, *REPLICAS), dig(live, *REPLICAS)
    return isinstance(current, int) and current > 0 and wanted != 0 and current != (1 if wanted is None else wanted)


def with_scaled_replicas(dependent: Dependent, live: Raw, targets: frozenset[Key]) -> Dependent:
    """Returns the manifest with its replicas ignored, if an autoscaler decides them."""
    if dependent.key in targets and changes_replicas(dependent.body, live):
        return dependent._replace(ignored=(*dependent.ignored, REPLICAS))
    return dependent
