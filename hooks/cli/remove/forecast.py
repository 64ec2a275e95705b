"""Says which objects the operator will delete together with a Component, by the operator's own rules."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from hooks.cli.shared.cluster import ApiClient
from hooks.cli.shared.object_client import CommandError, require
from hooks.common.advice import Advice, Message, Subject
from hooks.common.deadline import Deadline
from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure, or_failure
from hooks.common.text import MAX_LISTED, list_first
from hooks.component.engine.act.deletion_checks import describe_foreign_instance
from hooks.component.engine.act.forecast import RemovalForecast, forecast_removal
from hooks.component.engine.decide.data_loss import counts_as_data, describe_pvcs
from hooks.component.engine.decide.deletions import is_container_of
from hooks.component.engine.decide.protection import (
    DeletePolicies,
    DeleteReason,
    Verdict,
    decide_deletion,
    delete_policies,
)
from hooks.component.engine.decide.shared_crds import is_replaced_by_other_installer
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.observe.kinds import read_kinds
from hooks.component.engine.observe.owned_pvcs import PvcFinder
from hooks.component.engine.observe.ownership import NO_PVCS, OwnedPvcs, OwnerId, owner_id, owner_of
from hooks.component.engine.read.component import Component
from hooks.component.model.descriptions import may_hold_data
from hooks.component.model.kinds import CRD, STATEFUL_SET
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.remedies import ORPHAN
from hooks.component.model.status import Item, Key
from hooks.kube.dynamic import DynamicClient

READ_TIMEOUT = 120.0
"""Seconds for reading all objects."""
_PROTECTED = "by its delete policy"
_UNCHECKED = "unless the operator finds related objects that you cannot list"


class Forecast(NamedTuple):
    """Whether an object will be deleted or kept."""

    key: Key
    deleted: bool
    remark: str = ""
    loses_data: bool = False
    advice: tuple[Advice, ...] = ()
    is_protected: bool = False


class Deletion(NamedTuple):
    forecasts: list[Forecast]
    obstacles: Message = Message()
    """Why the operator would delete nothing."""
    objects: Sequence[Raw] = ()
    """The live objects that it would delete."""


async def forecast_deletion(cluster: ApiClient, component: Component) -> Deletion:
    """Reads the live objects with the user's permissions. If an object cannot be read, only its record counts."""
    client = DynamicClient(cluster.client, cluster.clock, SAP_OPERATOR_NAME)
    client.is_preview = True
    deadline, inventory = Deadline(cluster.clock.monotonic() + READ_TIMEOUT), component.status.inventory
    resources = None if dig(component.raw, "spec", "kubeConfig") else await client.resources(deadline)
    if isinstance(resources, KubeFailure) and not resources.permanent:
        raise CommandError(f"cannot read the kinds of the cluster, so nothing was deleted: {resources.text}")
    if not isinstance(resources, ApiResources):
        cause = resources.text if resources else "it is in another cluster"
        return Deletion([_forecast_record(item, delete_policies(component), cause) for item in inventory])
    kinds = require(
        await or_failure(read_kinds(resources, client, deadline)), "cannot read the CRDs, so nothing was deleted"
    )
    policies = delete_policies(component, kinds)

    async def read(item: Item) -> Raw | KubeFailure | None:
        resource = resources.find(item.group, item.kind)
        if resource is None and any(name.partition("/")[0] == item.group for name in resources.unavailable):
            return KubeFailure("its API group is down")
        return await client.get(resource, item.namespace, item.name, deadline) if resource else None

    forecasts: list[Forecast] = []
    owned: dict[Key, Raw] = {}
    finder = owner = None
    for item in inventory:
        live = await read(item)
        if isinstance(live, KubeFailure):
            forecasts.append(_forecast_record(item, policies, "you cannot read it" if live.permanent else live.text))
        elif live and not owner_of(live).endswith(f"/{component.namespace}/{component.name}"):
            forecasts.append(Forecast(item.key, False, "it does not belong to this Component"))
        elif live:
            owner = owner_id(owner_of(live).partition("/")[0], component.namespace, component.name)
            finder = finder or PvcFinder(owner, (), resources, client, deadline)
            failure = await or_failure(finder.find([live] if may_hold_data(item.key) and item.namespace else []))
            pvcs = OwnedPvcs(unknown=True) if failure else finder.found.get(item.key, NO_PVCS)
            forecasts += _forecast_live(item, live, policies, pvcs)
            owned[item.key] = live
    leftovers = [hook for hook in component.hooks if isinstance(await read(hook), dict)]
    forecasts += (Forecast(hook.key, False, "from a Helm hook") for hook in leftovers)
    if owner is None:
        return Deletion(forecasts)
    snapshot = Snapshot({}, owned, owner, True, (), cluster.now(), policies=policies, advisor=component.advisor)
    related = require(
        await or_failure(forecast_removal(inventory, snapshot, resources, client, deadline)),
        "cannot check what depends on the objects, so nothing was deleted",
    )
    forecasts = list(_keep_containers(list(_with_relations(forecasts, related)), inventory))
    instances = await _describe_foreign_instances(component, owner, resources, client, deadline)
    return Deletion(forecasts, instances or related.obstacles, related.deleted_objects)


async def _describe_foreign_instances(
    component: Component, owner: OwnerId, resources: ApiResources, client: DynamicClient, deadline: Deadline
) -> Message:
    """Names one blocking object for each CRD. If the user may not list a kind, the operator still checks it."""

    async def describe(items: Iterable[Item]) -> Message:
        found = await or_failure(describe_foreign_instance(component, items, owner, resources, client, deadline))
        return found if isinstance(found, Message) else Message()

    first = await describe(component.status.inventory)
    if not first:
        return first
    per_crd = [await describe([item]) for item in component.status.inventory if item.managedTypes]
    return Message.join(dict.fromkeys([first, *per_crd]))


def describe_loss(component: Component, keys: Sequence[Key]) -> Message:
    """Names the objects whose data a command would delete, and says how to keep each."""
    cluster = "the target cluster" if dig(component.raw, "spec", "kubeConfig") else ""
    advice = (ORPHAN.advise(Subject(key.object_name, cluster=cluster)) for key in keys[:MAX_LISTED])
    return Message(f"data would be lost with {list_first(list(map(str, keys)))}", tuple(advice))


def _with_relations(forecasts: Iterable[Forecast], related: RemovalForecast) -> Iterator[Forecast]:
    removal, kinds = related.deletions.removal, related.snapshot.policies.kinds
    parts = (
        Forecast(key, True, "it is a part of a deleted object", kinds[key[:2]].data) for key in sorted(removal.parts)
    )
    for entry in (*forecasts, *parts):
        if entry.key in removal.kept:
            yield Forecast(entry.key, False, f"for {removal.kept[entry.key]}", is_protected=True)
        elif entry.key in removal.orphaned:
            yield Forecast(entry.key, True, "its resource is kept")
        elif entry.key in removal.unchecked:
            yield entry._replace(remark="; ".join(filter(None, (entry.remark, _UNCHECKED))))
        else:
            yield entry


def _forecast_live(item: Item, live: Raw, policies: DeletePolicies, pvcs: OwnedPvcs) -> Iterator[Forecast]:
    verdict = decide_deletion(DeleteReason.DELETE, item, live, policies, pvcs=pvcs).verdict
    if verdict in (Verdict.NO, Verdict.SHARED):
        is_protected = verdict is Verdict.NO
        remark = _PROTECTED if is_protected else "another Component uses it"
        if item.chartCrd and is_replaced_by_other_installer(live):
            remark = "another installer has replaced it"
        yield Forecast(item.key, False, remark, is_protected=is_protected)
        return
    remarks = [describe_pvcs(live, pvcs), "the operator will ask for a confirmation" * (verdict is not Verdict.YES)]
    # The operator deletes no CRD while objects of its kind exist.
    has_data = item.key[:2] != CRD and counts_as_data(live, policies.kinds, pvcs)
    yield Forecast(item.key, True, "; ".join(filter(None, remarks)), has_data)
    if item.key[:2] == STATEFUL_SET and not has_data:
        for template in dig(live, "spec", "volumeClaimTemplates") or ():
            pattern = f"{dig(template, 'metadata', 'name')}-{item.name}-*"
            yield Forecast(Key("", "PersistentVolumeClaim", item.namespace, pattern), False, "from a StatefulSet")


def _forecast_record(item: Item, policies: DeletePolicies, cause: str) -> Forecast:
    if item.deletePolicy.keeps(True) or policies.orphan:
        return Forecast(item.key, False, _PROTECTED, is_protected=True)
    has_data = item.key[:2] == STATEFUL_SET or (policies.kinds[item.key[:2]].data and item.key[:2] != CRD)
    return Forecast(item.key, True, f"unless it is protected; not checked: {cause}", has_data)


def _keep_containers(forecasts: Sequence[Forecast], inventory: Sequence[Item]) -> Iterator[Forecast]:
    """Marks the Namespace and the CRD of a protected object as kept."""
    records = {item.key: item for item in inventory}
    kept = [records[entry.key] for entry in forecasts if entry.is_protected]
    for entry in forecasts:
        contains_kept = entry.key in records and any(is_container_of(records[entry.key], item) for item in kept)
        yield Forecast(entry.key, False, "a kept object needs it") if entry.deleted and contains_kept else entry
