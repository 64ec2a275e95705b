"""Finds the immutable fields that a manifest changes in a StatefulSet, and what a replacement would do about them.

A replacement deletes the StatefulSet without its Pods and PVCs. The new one adopts only the Pods that its selector
matches, cannot add a volume to a Pod, and changes no existing PVC.
"""

from collections.abc import Iterator
from typing import Any, NamedTuple

from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first
from hooks.component.engine.decide.volumes.volume_growth import size_changes
from hooks.component.model.workloads import values_at

_TEMPLATES = "spec.volumeClaimTemplates"
_DEFAULTS = (("serviceName", ""), ("podManagementPolicy", "OrderedReady"))


class ImmutableChange(NamedTuple):
    field: str
    effect: str = ""
    """What a user must know before the replacement."""
    needs_new_pods: bool = False
    is_safe: bool = True
    """The Pods of the new StatefulSet can have all the data of the old one."""


def find_immutable_changes(manifest: Raw, live: Raw) -> list[ImmutableChange]:
    changes = [
        ImmutableChange(f"spec.{name}")
        for name, default in _DEFAULTS
        if (dig(manifest, "spec", name) or default) != (dig(live, "spec", name) or default)
    ]
    selector = _without_empty(dig(manifest, "spec", "selector"))
    if selector != _without_empty(dig(live, "spec", "selector")):
        is_lost = not _selects_pods(selector, live)
        changes.append(ImmutableChange("spec.selector", "the new selector does not match the Pods" * is_lost, is_lost))
    return [*changes, *_template_changes(manifest, live)]


def _selects_pods(selector: Any, live: Raw) -> bool:
    """Says whether all Pods are known to match. During a rollout, they have only the labels of the old selector."""
    is_rolled_out = dig(live, "status", "updatedReplicas") == dig(live, "status", "replicas")
    path = ("template", "metadata", "labels") if is_rolled_out else ("selector", "matchLabels")
    wanted, labels = dig(selector, "matchLabels"), dig(live, "spec", *path) or {}
    return isinstance(wanted, dict) and "matchExpressions" not in selector and wanted.items() <= labels.items()


def _template_changes(manifest: Raw, live: Raw) -> Iterator[ImmutableChange]:
    new, old = _template_fields(manifest), _template_fields(live)
    if removed := [name for name in old if name not in new]:
        effect = f"the Pods would no longer have the data in the volumes of {list_first(removed)}"
        yield ImmutableChange(_TEMPLATES, effect, is_safe=False)
    if added := [name for name in new if name not in old]:
        yield ImmutableChange(_TEMPLATES, f"new volumes for {list_first(added)} would be empty", needs_new_pods=True)
    if not removed and not added and list(new) != list(old):
        yield ImmutableChange(f"the order of {_TEMPLATES}")
    for name in (name for name in new if name in old):
        for field in sorted(new[name].keys() | old[name].keys()):
            if new[name].get(field) != old[name].get(field):
                effect = f"existing PersistentVolumeClaims keep their {field}"
                yield ImmutableChange(f"{_TEMPLATES}[{name}].{field}", effect)
    for size in size_changes(manifest, live):
        field = f"the size of {size.template} in {_TEMPLATES}"
        yield ImmutableChange(field) if size.grows else ImmutableChange(field, "volumes cannot shrink", is_safe=False)


def _template_fields(stateful_set: Raw) -> dict[str, Raw]:
    """Returns the fields of each claim template, apart from its size, with the defaults of the API server."""
    found = {}
    for template in values_at(stateful_set, "spec", "volumeClaimTemplates", "*"):
        spec = _without_empty(dig(template, "spec"))
        spec = {"volumeMode": "Filesystem"} | (spec if isinstance(spec, dict) else {})
        fields = {f"metadata.{part}": dig(template, "metadata", part) for part in ("labels", "annotations")}
        fields |= {f"spec.{name}": value for name, value in spec.items() if name != "resources"}
        fields["spec.volumeName"] = spec.get("volumeName") or None  # the API server drops an empty one
        found[str(dig(template, "metadata", "name"))] = _without_empty(fields)
    return found


def _without_empty(value: Any) -> Any:
    if not isinstance(value, dict):
        return value
    return {name: member for name, member in value.items() if member not in (None, {}, [])}
