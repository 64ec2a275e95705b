"""Finds the Components that use a source, and wakes them when it has changed."""

from collections.abc import Iterable, Iterator
from datetime import datetime
from math import inf
from typing import NamedTuple

from hooks.common.deadline import Deadline
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.common.times import parse_time
from hooks.component.controllers.wakeups.labels import wake
from hooks.component.engine.decide.dependencies import ComponentName
from hooks.component.engine.observe.concurrency import gather_or_fail
from hooks.component.engine.observe.ownership import is_deleting
from hooks.component.engine.read.workloads import value_at, values_at
from hooks.component.model.resources import COMPONENT
from hooks.component.model.spec import SELECTABLE_NAMESPACES
from hooks.component.model.status import SourceStatus, State
from hooks.component.sources import flux
from hooks.kube.dynamic import DynamicClient

FETCH_TIME = 3.0
"""Seconds in which Flux usually has the next version. Until then, the users are not told that their source is stale."""
RECHECK_DELAY = 30.0
"""Seconds after which the users of a changed source are searched again, because the first search may miss a new one."""


class SourceName(NamedTuple):
    field: str
    """Its field in `spec.sourceRef`."""
    namespace: str
    name: str


async def wake_flux_users(
    source: Raw, kind: flux.FluxKind, now: datetime, client: DynamicClient, deadline: Deadline
) -> float | KubeFailure | None:
    """Wakes the users of a source that has a new version or has failed, or that has had neither for some time.

    Returns a number of seconds if it must be called again.
    """
    meta = source["metadata"]
    version = flux.read_version(flux.FluxSource(meta["namespace"], meta["name"], kind.name), source)
    has_failed = conditions_by_type(value_at(source, "status", "conditions")).get("Ready", {}).get("status") == "False"
    times = filter(None, map(parse_time, values_at(meta, "managedFields", "*", "time")))
    unchanged_for = min((abs((now - time).total_seconds()) for time in times), default=inf)
    if not (isinstance(version, SourceStatus) or has_failed or is_deleting(source)) and unchanged_for < FETCH_TIME:
        return FETCH_TIME
    users = await search_users(SourceName(kind.field, meta["namespace"], meta["name"]), client, deadline)
    if isinstance(users, KubeFailure):
        return users
    if isinstance(version, SourceStatus) and not is_deleting(source):
        outdated = outdated_users(users, ("digest",), version.digest or "", just_changed=unchanged_for < FETCH_TIME)
        failure = await wake(outdated, version.digest, now, client, deadline)
    else:
        failure = await wake(users, (meta["uid"], meta.get("generation"), has_failed), now, client, deadline)
    return failure or (RECHECK_DELAY if unchanged_for < RECHECK_DELAY else None)


def outdated_users(users: Iterable[Raw], path: tuple[str, ...], current: str, *, just_changed: bool) -> Iterator[Raw]:
    """Yields the Components that have another value than `current` at this path of `status.sourceRef`.

    A source that has just changed may also be back with the same version, so all waiting Components count then.
    One without a state is left out, because its first pass is followed by another one.
    """
    for raw in users:
        state, seen = raw["status"]["state"], value_at(raw, "status", "sourceRef", *path)
        if state and (seen != current or (just_changed and state == State.PENDING)):
            yield raw


async def search_users(
    source: SourceName, client: DynamicClient, deadline: Deadline, *, consistent: bool = False
) -> list[Raw] | KubeFailure:
    """Returns a summary of each Component that names this source. Unless it is `consistent`, it may miss a new one."""

    def names_source(raw: Raw) -> bool:
        ref = value_at(raw, "spec", "sourceRef", source.field)
        return (value_at(ref, "namespace") or raw["metadata"]["namespace"], value_at(ref, "name")) == source[1:]

    read, path = client.list if consistent else client.search, f"spec.sourceRef.{source.field}"
    by_name = {f"{path}.name": source.name}
    queries = [("", by_name)]
    # Many Namespaces can have a source of this name, so two narrow searches are cheaper. A consistent result needs one
    # list, because both searches could miss a Component that is edited between them.
    if source.field in SELECTABLE_NAMESPACES and not consistent:
        implicit, explicit = (by_name | {f"{path}.namespace": value} for value in ("", source.namespace))
        queries = [(source.namespace, implicit), ("", explicit)]
    lists = await gather_or_fail(
        read(COMPONENT, deadline, namespace=namespace, fields=fields, summary=_summary) for namespace, fields in queries
    )
    if isinstance(lists, KubeFailure):
        return lists
    users = {ComponentName.of(raw): raw for found in lists for raw in found if names_source(raw)}
    return [raw for raw in users.values() if not is_deleting(raw)]


async def search_version_users(url: str, client: DynamicClient, deadline: Deadline) -> list[Raw] | KubeFailure:
    """Returns a summary of each Component whose status names the version with this URL."""
    path = ("status", "sourceRef", "artifact", "url")
    found = await client.search(COMPONENT, deadline, fields={".".join(path): url}, summary=_summary)
    if isinstance(found, KubeFailure):
        return found
    return [raw for raw in found if value_at(raw, *path) == url and not is_deleting(raw)]


def _summary(component: Raw) -> Raw:
    """Leaves out the values and the inventory, which can take megabytes. Nothing else has to be valid."""
    meta = {name: component["metadata"].get(name) for name in ("namespace", "name", "labels", "deletionTimestamp")}
    status = {name: value_at(component, "status", name) for name in ("state", "sourceRef")}
    return {"metadata": meta, "spec": {"sourceRef": value_at(component, "spec", "sourceRef")}, "status": status}
