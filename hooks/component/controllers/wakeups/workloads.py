"""Wakes a Component when one of its workloads changes its readiness, or when a watch Lease shows its deletion.

The Component is woken only if the workload's readiness or digest differs from its record. With a health check
expression, with the annotation `drift`, and for a running Helm hook, every change counts. A workload that is not ready
is also checked again later, because a running pass may still store an older result.
"""

from contextlib import suppress

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestRefused
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.wakeups.watch_leases import has_both_owners, read_watched
from hooks.component.engine.decide.wakeups import Reaction, react_to_workload
from hooks.component.engine.report.status import MAX_POLL_DELAY
from hooks.component.model.keys import component_key
from hooks.component.model.owners import is_owned_by, owner_id, owner_of
from hooks.component.model.resources import LEASES


async def on_workload(live: Raw, ports: Ports) -> float | None:
    """Returns the seconds after which to look at the workload again; None to wait for its next change.

    The status of its Component can be outdated. That can delay a wake-up by one poll, but not prevent it.
    """
    cluster_id = await ports.kube.cluster_id()
    namespace, _, name = owner_of(live).partition("/")[2].partition("/")
    if not is_owned_by(live, owner_id(cluster_id, namespace, name)):  # its Component is in another cluster
        return None
    component = await ports.search.find_owner(Key.of(live), component_key(namespace, name))
    if component is None:
        return None
    reaction = react_to_workload(component, live, ports.clock.now())
    if reaction is Reaction.WAKE:
        cause = live["metadata"]["uid"], live["metadata"]["resourceVersion"]
        await ports.labels.wake([component.raw], cause)
    return MAX_POLL_DELAY if reaction is Reaction.LOOK_AGAIN else None


async def on_lease(lease: Raw, ports: Ports) -> None:
    """Deletes a Lease that has lost an owner, after it has woken the Component if that still needs the workload."""
    watched = read_watched(lease)
    if watched is None or has_both_owners(lease):
        return
    component = await ports.search.find_owner(watched.workload, watched.component)
    woken = [component.raw] if component and not component.deleting else []
    await ports.labels.wake(woken, lease["metadata"]["uid"])
    with suppress(RequestRefused):
        await ports.client.delete(LEASES, lease)
