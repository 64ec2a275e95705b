"""Wakes the Components whose source has changed."""

from collections.abc import Callable, Iterable
from datetime import datetime

from hooks.common.deadline import Deadline
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.component.controllers.wakeups.labels import wake
from hooks.component.engine.observe.ownership import is_deleting
from hooks.component.engine.read.workloads import value_at
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import SourceStatus, State
from hooks.component.sources import flux
from hooks.kube.dynamic import DynamicClient


async def wake_flux_users(
    source: Raw, kind: flux.FluxKind, now: datetime, client: DynamicClient, deadline: Deadline
) -> KubeFailure | None:
    """Wakes the users of a source that has a new version or spec, or has failed, but not while Flux only fetches."""
    meta = source["metadata"]
    version = flux.read_version(flux.FluxSource(meta["namespace"], meta["name"], kind.name), source)
    ready = conditions_by_type(value_at(source, "status", "conditions")).get("Ready", {})
    is_observed = value_at(source, "status", "observedGeneration") == meta.get("generation")
    is_fetching = not isinstance(version, SourceStatus) and is_observed and ready.get("status") != "False"
    if is_fetching and not is_deleting(source):
        return None
    users = await list_users(kind.field, meta["namespace"], meta["name"], client, deadline)
    if isinstance(users, KubeFailure):
        return users
    if is_deleting(source) or not isinstance(version, SourceStatus):
        cause = meta["uid"], meta.get("generation"), ready.get("status") == "False"
        return await wake(users, cause, now, client, deadline)
    return await wake(outdated_users(users, version.digest, "digest"), version.digest, now, client, deadline)


def outdated_users(users: Iterable[Raw], current: object, *path: str) -> list[Raw]:
    """Returns the Components that wait, or have another value than `current` at this path of `status.sourceRef`."""
    return [
        raw
        for raw in users
        if value_at(raw, "status", "sourceRef", *path) != current or value_at(raw, "status", "state") == State.PENDING
    ]


async def list_users(
    field: str, namespace: str, name: str, client: DynamicClient, deadline: Deadline, scope: str = ""
) -> list[Raw] | KubeFailure:
    """Returns the Components that name this source in a field of `spec.sourceRef`. `scope` is their Namespace."""

    def names_source(raw: Raw) -> bool:
        ref = value_at(raw, "spec", "sourceRef", field)
        return (value_at(ref, "namespace") or raw["metadata"]["namespace"], value_at(ref, "name")) == (namespace, name)

    return await select_components((f"spec.sourceRef.{field}.name", name), names_source, client, deadline, scope)


async def select_components(
    field: tuple[str, str], matches: Callable[[Raw], bool], client: DynamicClient, deadline: Deadline, scope: str = ""
) -> list[Raw] | KubeFailure:
    """Returns a summary of each matching Component that is not being deleted. `field` only shortens the listing."""
    found = await client.list(COMPONENT, deadline, namespace=scope, field=field, summary=_summary)
    return found if isinstance(found, KubeFailure) else [raw for raw in found if matches(raw) and not is_deleting(raw)]


def _summary(component: Raw) -> Raw:
    """Leaves out the values and the inventory, which can take megabytes. Nothing else has to be valid."""
    meta = {name: component["metadata"].get(name) for name in ("namespace", "name", "labels", "deletionTimestamp")}
    status = {name: value_at(component, "status", name) for name in ("state", "sourceRef")}
    return {"metadata": meta, "spec": {"sourceRef": value_at(component, "spec", "sourceRef")}, "status": status}
