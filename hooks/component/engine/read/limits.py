"""Checks that a Component has room for the records of its objects."""

from collections.abc import Sequence

from hooks.common.kube_types.objects import Raw
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.faults import Fault, invalid
from hooks.component.model.sizes import MAX_COMPONENT_BYTES, json_size
from hooks.component.model.status import Item, Phase, Readiness

_SAMPLE_TIME = "2000-01-01T00:00:00.000000Z"
_IN_PROGRESS_FIELDS = {"phase": Phase.UPDATING, "status": Readiness.IN_PROGRESS, "lastAppliedAt": _SAMPLE_TIME}
"""The additional fields of a record while its object is being applied."""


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


def _estimate_record(obj: Dependent) -> Raw:
    policies = {"adoption": obj.adoption, "reconcile": obj.reconcile, "update": obj.update, "delete": obj.delete}
    record = obj.key._asdict() | {f"{name}Policy": policy for name, policy in policies.items()} | _IN_PROGRESS_FIELDS
    record |= {"version": obj.version, "applyOrder": obj.apply_order, "deleteOrder": obj.delete_order}
    types = [kind.model_dump() for kind in obj.managed_types]
    return record | {"digest": obj.digest} | ({"managedTypes": types} if types else {})
