"""Finds the data whose deletion has not finished at the end of a plan for the cloud.

Such a deletion continues as soon as nothing blocks it. The change itself may end the obstacle, as when it detaches a
volume that was deleted earlier, or the obstacle may pass, as when the cloud is still creating the resource.
"""

from collections.abc import Iterable, Iterator

from hooks.aruba.kinds import discover
from hooks.aruba.model.annotations import DELETE_POLICY
from hooks.aruba.planning import FinalStatus, ShadowObjects
from hooks.cli.connection.cluster import path_name
from hooks.common.kube_types.conditions import ready_condition
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.tool_keys import CONFIRMATION_REQUIRED
from hooks.common.text import list_first


def find_pending_losses(objects: ShadowObjects, outcomes: Iterable[FinalStatus]) -> list[str]:
    """Returns the names of the objects with data that are being deleted, in the Namespaces of the planned objects."""
    catalog = discover()
    namespaces = {outcome.path.partition("/")[0] for outcome in outcomes}
    names = []
    for item in objects.terminating():
        has_data = catalog[item["kind"]].holds_data and dig(item, "status", "resourceID")
        is_kept = dig(item, "metadata", "annotations", DELETE_POLICY) == "orphan"
        needs_answer = ready_condition(item).get("reason") == CONFIRMATION_REQUIRED  # which no change gives
        if has_data and not (is_kept or needs_answer) and item["metadata"]["namespace"] in namespaces:
            names.append(f"{item['kind']} {path_name(item)}")
    return sorted(names)


def note_pending_losses(names: Iterable[str], outcomes: Iterable[FinalStatus]) -> Iterator[str]:
    """Leaves out the objects that the plan reports as problems."""
    reported = {f"{outcome.kind} {outcome.path}" for outcome in outcomes}
    if others := [name for name in names if name not in reported]:
        yield f"an earlier deletion destroys this data as soon as nothing blocks it: {list_first(others)}"
