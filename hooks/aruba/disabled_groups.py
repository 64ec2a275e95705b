"""Finds the groups of kinds that the settings disable although they still have objects.

The operator keeps serving them. Otherwise it would not see that a database uses an address, or belongs to a Project.
"""

from collections.abc import Collection

from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.kind import Kind
from hooks.common.deadline import own_deadline
from hooks.common.kube_types.results import if_readable
from hooks.kube.own_kinds import OwnKinds

TIMEOUT = 5.0
"""Time limit in seconds for all requests. The process serves nothing meanwhile."""


async def find_groups_in_use(catalog: Catalog, enabled: Collection[str], kube: OwnKinds) -> dict[str, str]:
    """Returns a warning by group. Only objects with a phase count, because the operator has reconciled them."""
    disabled = [kind for kind in catalog if kind.group and kind.group not in enabled]
    with own_deadline(kube, TIMEOUT):
        installed = await kube.plurals() if disabled else frozenset()
        in_use = [kind for kind in disabled if kind.names.plural in installed and await _is_in_use(kind, kube)]
    return {
        kind.group: f"kind-groups: {kind.group} remains enabled, because {kind} objects exist: add it to the setting "
        "again, or delete the objects of the group and restart the operator"
        for kind in in_use
    }


async def _is_in_use(kind: Kind, kube: OwnKinds) -> bool:
    listed = await if_readable(kube.list_objects(kind.names.plural, ""))
    return any((item.get("status") or {}).get("phase") for item in listed or ())
