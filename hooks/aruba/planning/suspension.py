"""Finds and ends the suspension of the objects in a plan, so that the plan shows what resuming them would do."""

from collections import defaultdict
from collections.abc import Iterable, Mapping

from hooks.aruba.engine.read.policies import namespace_annotations, read_policies
from hooks.aruba.model.annotations import MODE, SUSPEND
from hooks.common.kube_types.conditions import condition_of
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.objects import Raw, dict_at, dig

_CONDITION = "Suspended"


def is_reported_suspended(item: Raw) -> bool:
    return bool(condition_of(item.get("status"), _CONDITION).get("status") == "True")


def infer_defaults(objects: Iterable[Raw]) -> dict[str, dict[str, str]]:
    """Returns the suspension and the mode that the operator reports for objects that do not set them, by Namespace.

    The user of a plan often has neither the operator's settings nor permission to read the Namespace.
    """
    defaults: dict[str, dict[str, str]] = defaultdict(dict)
    for item in objects:
        namespace = str(item["metadata"].get("namespace"))
        own = dict_at(item, "metadata", "annotations")
        if is_reported_suspended(item):
            if SUSPEND not in own:
                defaults[namespace][SUSPEND] = "true"
        elif dig(item, "status", "inheritedPolicies", "mode") == "observe":
            defaults[namespace][MODE] = "observe"
    return dict(defaults)


def resume(item: Raw, namespace: Raw | None, defaults: Mapping[str, str]) -> tuple[Raw, bool]:
    """Returns an object as it would be without a suspension, and whether it is suspended.

    The condition is removed too, because other objects distrust the status of a suspended object.
    """
    annotations = dict(dict_at(item, "metadata", "annotations"))
    switches = {name: str(annotations[name]) for name in (SUSPEND, MODE) if name in annotations}
    meta = ObjectMeta.model_construct(name=item["metadata"]["name"], uid="", annotations=switches)
    policies = read_policies(meta, namespace_annotations(namespace), defaults)
    if policies.suspended:
        annotations[SUSPEND] = "false"
    if policies.observing:
        annotations.setdefault(MODE, "observe")
    resumed = item | {"metadata": item["metadata"] | {"annotations": annotations}}
    if is_reported_suspended(item):
        others = [entry for entry in item["status"]["conditions"] if entry.get("type") != _CONDITION]
        resumed["status"] = item["status"] | {"conditions": others}
    return resumed, policies.suspended
