"""Checks the limits of a Component's spec and size that its CRD cannot express."""

import json
from collections.abc import Iterator, Sequence
from typing import Any

from hooks.common.json_depth import MAX_DEPTH, is_too_deep
from hooks.common.kube_types.objects import Raw
from hooks.component.archive import MAX_PATH_LENGTH, MIB
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.ignore_rules import pointer_faults
from hooks.component.engine.read.windows import window_faults
from hooks.component.model.faults import Fault, format_value, invalid
from hooks.component.model.spec import ComponentSpec, DataRef, ObjectRef
from hooks.component.model.status import Item, Phase, Readiness

ETCD_MAX_BYTES = 3 * MIB // 2
"""The default size limit of one object in etcd."""
RESERVED_BYTES = 32 * 2**10
"""Bytes for the rest of the status, with its longest message, and for etcd's own needs."""
MAX_COMPONENT_BYTES = ETCD_MAX_BYTES - RESERVED_BYTES
_SAMPLE_TIME = "2000-01-01T00:00:00.000000Z"
_IN_PROGRESS_FIELDS = {"phase": Phase.UPDATING, "status": Readiness.IN_PROGRESS, "lastAppliedAt": _SAMPLE_TIME}
"""The additional fields of a record while its object is being applied."""


def check_spec_limits(spec: ComponentSpec) -> str:
    """Says which limit the spec exceeds; returns an empty text if none."""
    if is_too_deep(spec.values):
        return f"spec.values has more than {MAX_DEPTH} levels of lists and objects: use fewer levels"
    if len(spec.path or "") > MAX_PATH_LENGTH:
        return f"spec.path has more than {MAX_PATH_LENGTH} characters: shorten it"
    for field, name in _referenced_names(spec):
        if "/" in name:
            is_source = "sourceRef" in field
            hint = "put the Namespace in the namespace field" if is_source else "specify a Secret in this Namespace"
            return f"{field} is {format_value(name)}, but a name cannot contain a slash: {hint}"
    kinds = [rule.group_kind for rule in spec.healthCheckExprs or ()]
    for index, kind in enumerate(kinds):
        if kind in kinds[:index]:
            return f"spec.healthCheckExprs[{index}] is a second rule for {format_value(kind[1])}: merge the two rules"
    # The windows come last, because a pass continues if they are the only fault.
    return next(pointer_faults(spec.ignoreFields or ()), "") or next(window_faults(spec.release), "")


def _referenced_names(spec: ComponentSpec) -> Iterator[tuple[str, str]]:
    for kind, source in spec.sourceRef:
        if isinstance(source, ObjectRef):
            yield from ((f"spec.sourceRef.{kind}.{part}", name or "") for part, name in source)
    variables = spec.postBuild.substituteFrom if spec.postBuild else None
    lists: dict[str, Sequence[DataRef] | None] = {"valuesFrom": spec.valuesFrom, "postBuild.substituteFrom": variables}
    for field, refs in lists.items():
        yield from ((f"spec.{field}[{index}].name", ref.name) for index, ref in enumerate(refs or ()))
    for field, part in (("decryption", spec.decryption), ("kubeConfig", spec.kubeConfig)):
        if part:
            yield f"spec.{field}.secretRef.name", part.secretRef.name


def check_status_size(component: Raw, inventory: Sequence[Item], dependents: Sequence[Dependent]) -> Fault | None:
    """Returns a fault if etcd would refuse the Component with the records of these dependents and of unpruned objects.

    `managedFields` does not count, because the API server drops it if an object is too large with it.
    """
    dependents = [dependent for dependent in dependents if not dependent.unmanaged]
    wanted, meta = {dependent.key for dependent in dependents}, component["metadata"]
    applied = component["status"].get("appliedGeneration") == meta.get("generation")
    if applied and wanted <= {item.key for item in inventory}:  # it has been stored like that
        return None
    base_size = json_size({**component, "metadata": {**meta, "managedFields": None}, "status": None})
    dropped = [item.model_dump(mode="json", exclude_defaults=True) for item in inventory if item.key not in wanted]
    list_size = json_size([*map(_estimate_record, dependents), *dropped])
    if base_size + list_size <= MAX_COMPONENT_BYTES:
        return None
    return invalid(
        f"the list of {len(wanted) + len(dropped)} objects needs {list_size >> 10} KiB in the status, and the rest of "
        f"the Component has {base_size >> 10} KiB, but the limit for both together is "
        f"{MAX_COMPONENT_BYTES >> 10} KiB: use several Components, or move spec.values to a Secret in "
        "spec.valuesFrom"
    )


def has_room_for(component: Raw, size: int) -> bool:
    """Says whether etcd would store the Component with this many more bytes."""
    stored = {**component, "metadata": {**component["metadata"], "managedFields": None}}
    return json_size(stored) + size <= MAX_COMPONENT_BYTES


def _estimate_record(obj: Dependent) -> Raw:
    policies = {"adoption": obj.adoption, "reconcile": obj.reconcile, "update": obj.update, "delete": obj.delete}
    record = obj.key._asdict() | {f"{name}Policy": policy for name, policy in policies.items()} | _IN_PROGRESS_FIELDS
    record |= {"version": obj.version, "applyOrder": obj.apply_order, "deleteOrder": obj.delete_order}
    types = [kind.model_dump() for kind in obj.managed_types]
    return record | {"digest": obj.digest} | ({"managedTypes": types} if types else {})


def json_size(value: Any) -> int:
    """Returns the length in Go's JSON, which writes three characters as escapes."""
    text = json.dumps(value, separators=(",", ":"), ensure_ascii=False)
    return len(text.encode(errors="replace")) + 5 * sum(map(text.count, "<>&"))
