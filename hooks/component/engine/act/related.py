"""Reads the objects outside the inventory on which a plan depends. Each is read only when a plan needs it."""

from collections.abc import Collection, Container, Iterable, Mapping
from datetime import timedelta
from functools import partial

from hooks.common.kube_types.confirmed_data import ConfirmedData
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig, is_deleting
from hooks.common.kube_types.results import RequestFailed, RequestRefused
from hooks.common.text import MAX_LISTED
from hooks.component.engine.act.contents import find_cleared
from hooks.component.engine.act.pod_causes import read_pod_cause
from hooks.component.engine.act.resizing import VolumeResizer
from hooks.component.engine.decide.fields.autoscaling import changes_replicas, scale_targets
from hooks.component.engine.decide.fields.kept_fields import with_kept_fields
from hooks.component.engine.decide.pruning.early_pruning import find_successors
from hooks.component.engine.decide.pruning.inventory_verdicts import find_verdicts
from hooks.component.engine.decide.pruning.keep_or_delete import Verdict
from hooks.component.engine.decide.rollback.irreversible import RollbackManifests, adapt_to_rollback, find_missing
from hooks.component.engine.decide.steps import Plan, RelatedState, Snapshot, WriteAction
from hooks.component.engine.decide.volumes.volume_growth import VolumeGrowth, needs_growth_check
from hooks.component.engine.observe.access import ApiAccess, if_permitted
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.engine.observe.leaving_parents import find_leaving_with_parent
from hooks.component.engine.observe.relations import Relatives
from hooks.component.engine.observe.relatives import add_peers, list_kinds, read_relatives
from hooks.component.engine.observe.remains import Remains, find_remains
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.helm import annotations_of
from hooks.component.model.kinds import COMPONENT_KIND, HPA, POD, PVC, SECRET, STATEFUL_SET, STORAGE_CLASS, deletes_pvcs
from hooks.component.model.names import RESTART_POLICY
from hooks.component.model.owners import is_owned_by
from hooks.component.model.resources import WORKLOAD_KINDS
from hooks.component.model.status import Item, Readiness
from hooks.component.model.workloads import claim_names, config_sources, values_at
from hooks.kube.answers import Answers

POD_GRACE = timedelta(seconds=15)
"""The Pods of a workload are read only after this time, because a normal start needs no explanation."""
_SELECTED_NODE = "volume.kubernetes.io/selected-node"
"""The scheduler sets it on a PVC when the first Pod needs the volume."""


class RelatedReader:
    """Collects the `RelatedState` of one pass. `custom_kinds` have a health check expression."""

    def __init__(
        self,
        dependents: Mapping[Key, Dependent],
        inventory: Iterable[Item],
        custom_kinds: Container[tuple[str, str]],
        access: ApiAccess,
    ) -> None:
        self._dependents = dependents
        self._items = {item.key: item for item in inventory if item.key[:2] == STATEFUL_SET}
        self._access = access
        self._objects: Answers[Raw | None] = Answers()
        self._lists: dict[tuple[tuple[str, str], str, str, bool], list[Raw] | None] = {}
        self._growth: dict[tuple[Key, str], VolumeGrowth | None] = {}
        self._pod_causes: dict[Key, str] = {}
        self._candidates: dict[Key, Raw] = {}
        self._relatives: Relatives | None = None
        self._cleared: Mapping[Key, ConfirmedData] | None = None
        self._sources = {key for obj in dependents.values() if obj.restarts for key in config_sources(obj.body)}
        self._declared_targets = scale_targets(obj.body for obj in dependents.values())
        self._claims = [key for key in dependents if key[:2] == PVC and PVC not in custom_kinds]
        self._stateful_sets = [obj for key, obj in dependents.items() if key[:2] == STATEFUL_SET]

    def note_writes(self, written: Mapping[Key, Raw | None]) -> None:
        self._objects.update(written)
        if any(key[:2] == STATEFUL_SET for key in written):
            self._lists = {query: found for query, found in self._lists.items() if query[0] not in (POD, PVC)}

    async def read(self, snapshot: Snapshot, plan: Plan | None) -> RelatedState:
        """Returns the state that every plan needs, and what the steps and waits of this plan need in addition."""
        related = snapshot.related
        inspects_pvcs = snapshot.inspects_pvcs
        config = await self._read_config()
        pvcs_awaiting_pod = await self._find_pvcs_awaiting_pod(snapshot) if inspects_pvcs else frozenset()
        growing = [obj for obj in self._stateful_sets if inspects_pvcs and _may_grow(obj, snapshot)]
        steps = plan.steps if plan else ()
        created = (step.item.key for step in steps if step.action is WriteAction.CREATE)
        remains = await self._find_remains(filter(self._needs_remains, created))
        updated = (step.item.key for step in steps if step.action is WriteAction.UPDATE)
        targets = await self._find_scale_targets([*updated, *remains, *(obj.key for obj in growing)], snapshot)
        unschedulable = await self._find_unschedulable(find_successors(plan, snapshot) if plan and plan.waits else ())
        relatives = await self._find_relatives(plan, snapshot)
        targets, unschedulable = related.scale_targets | targets, related.unschedulable | unschedulable
        related = RelatedState(config, targets, pvcs_awaiting_pod, unschedulable, remains=remains, relatives=relatives)
        cleared = await self._find_cleared(plan, snapshot)
        related = related._replace(cleared=cleared, pod_causes=await self._find_pod_causes(plan, snapshot))
        unneeded = {item.key for item in plan.inventory if item.since} if plan else set()
        kinds, cluster = snapshot.policies.kinds, snapshot.owner.cluster
        leaving = await find_leaving_with_parent(unneeded, snapshot.live, kinds, cluster, self._get)
        related = related._replace(leaving_with_parent=leaving)
        growth = await self._check_growth(growing, snapshot._replace(related=related))
        return related._replace(growth=growth)

    async def _find_pod_causes(self, plan: Plan | None, snapshot: Snapshot) -> dict[Key, str]:
        """Reads the Pods of the first workloads that have failed or are late, once in a pass."""
        if plan and not plan.steps and not snapshot.deleting:
            late = sorted(item.key for item in plan.inventory if _is_late_workload(item, snapshot))
            for key in late[:MAX_LISTED]:
                if key not in self._pod_causes:
                    self._pod_causes[key] = await read_pod_cause(snapshot.live[key], self._access.client)
        return {key: cause for key, cause in self._pod_causes.items() if cause}

    async def _find_relatives(self, plan: Plan | None, snapshot: Snapshot) -> Relatives | None:
        """Reads the relatives of all objects that are about to be pruned, and of those that a step would delete."""
        kinds, keys = snapshot.policies.kinds, set()
        # A Secret has no relations of its own, but an object that is kept may use it.
        has_related = any(key[:2] in kinds.related for key in snapshot.live)
        if plan and (has_related or any(key[:2] == COMPONENT_KIND for key in snapshot.live)):
            unneeded = (item for item in plan.inventory if item.since) if plan.prunes else ()
            keys = {key for key, verdict in find_verdicts(unneeded, snapshot).items() if verdict is not Verdict.NO}
            keys |= {step.item.key for step in plan.steps if step.action is WriteAction.DELETE}
        new = {key: snapshot.live[key] for key in keys if has_related or key[:2] == COMPONENT_KIND}
        if new.keys() - self._candidates.keys():
            self._candidates |= new
            found = await read_relatives(self._candidates, kinds, self._access)
            if snapshot.deleting:
                found = await add_peers(found, self._candidates, snapshot.owner, kinds, self._access)
            outside = {key: obj for key, obj in found.objects.items() if key not in snapshot.live}
            self._relatives = found._replace(objects=outside)
        return self._relatives

    async def _find_cleared(self, plan: Plan | None, snapshot: Snapshot) -> Mapping[Key, ConfirmedData]:
        """Looks into the dropped children and Namespaces once in a pass, when its pruning would ask about them."""
        if self._cleared is None and plan and plan.unconfirmed and not snapshot.deleting:
            self._cleared = await find_cleared(plan.inventory, snapshot, self._access)
        return self._cleared or {}

    async def _read_config(self) -> dict[Key, Raw]:
        async def read_source(key: Key) -> Raw | None:
            try:
                return await self._get(key)
            except RequestRefused as error:
                text = f"cannot read {key}, which {RESTART_POLICY} needs: {error}"
                raise RequestFailed(error.failure._replace(text=text)) from None

        found = await run_concurrently(map(read_source, self._sources))
        return {Key.of(obj): obj for obj in found if obj}

    async def _find_pvcs_awaiting_pod(self, snapshot: Snapshot) -> frozenset[Key]:
        """Finds the PVCs that wait for their first Pod.

        Without the permission to read the class, a PVC counts if a workload mounts it, because that is waited for.
        """
        late = set()
        for key in self._claims:
            live = snapshot.live.get(key)
            name = dig(live, "spec", "storageClassName")
            is_unbound = live and dig(live, "status", "phase") in (None, "Pending") and not is_deleting(live)
            if not (live and name and is_unbound) or _SELECTED_NODE in annotations_of(live):
                continue
            try:
                storage_class = await self._get(Key(*STORAGE_CLASS, "", name))
                waits = dig(storage_class, "volumeBindingMode") == "WaitForFirstConsumer"
            except RequestRefused:
                others = (obj for obj in self._dependents.values() if obj.key.namespace == key.namespace)
                waits = any(key.name in claim_names(obj.body) for obj in others)
            if waits:
                late.add(key)
        return frozenset(late)

    def _needs_remains(self, key: Key) -> bool:
        """The first StatefulSet of its name needs no lists, unless it would delete the PVCs that it finds."""
        item, dependent = self._items.get(key), self._dependents.get(key)
        return dependent is not None and bool(
            (item and item.lastAppliedAt) or deletes_pvcs(dependent.body, "whenScaled")
        )

    async def _find_remains(self, keys: Iterable[Key]) -> dict[Key, Remains]:
        remains = {}
        for key in keys:
            pods = await self._list(POD, key.namespace, metadata_only=True)
            pvcs = await self._list(PVC, key.namespace)
            remains[key] = find_remains(self._dependents[key].body, pods, pvcs)
        return remains

    async def _find_scale_targets(self, keys: Iterable[Key], snapshot: Snapshot) -> frozenset[Key]:
        """Also looks for autoscalers outside the manifests. Those that the manifests have dropped do not count."""
        targets = self._declared_targets
        for key in keys:
            live, dependent = snapshot.live.get(key), self._dependents.get(key)
            if dependent and key not in targets and (live is None or changes_replicas(dependent.body, live)):
                found = await self._list(HPA, key.namespace)
                targets |= scale_targets(obj for obj in found or () if not is_owned_by(obj, snapshot.owner))
        return targets

    async def _find_unschedulable(self, workloads: Iterable[Raw]) -> frozenset[Key]:
        stuck = set()
        for live in workloads:
            labels = dig(live, "spec", "template", "metadata", "labels") or {}
            pods = await self._list(POD, Key.of(live).namespace, ",".join(map("=".join, labels.items())))
            if "Unschedulable" in values_at(pods, "*", "status", "conditions", "*", "reason"):
                stuck.add(Key.of(live))
        return frozenset(stuck)

    async def _check_growth(self, growing: Iterable[Dependent], snapshot: Snapshot) -> dict[Key, VolumeGrowth]:
        resizer = VolumeResizer(self._access.client, snapshot.owner)
        growths = {}
        for manifest in growing:
            live, resource = snapshot.live[manifest.key], self._access.resources.find(*STATEFUL_SET, manifest.version)
            version = manifest.key, live["metadata"]["resourceVersion"]
            if resource and version not in self._growth:
                update = with_kept_fields(manifest, self._items.get(manifest.key), snapshot).dependent
                self._growth[version] = await resizer.check(manifest, update, live, resource, self._dependents)
            if growth := self._growth.get(version):
                growths[manifest.key] = growth
        return growths

    async def _get(self, key: Key) -> Raw | None:
        """Reads each object once in a pass, also if that fails."""
        return await self._objects.get(key, partial(self._access.get, key))

    async def _list(
        self, kind: tuple[str, str], namespace: str, selector: str = "", metadata_only: bool = False
    ) -> list[Raw] | None:
        """Returns None if the Component may not list the objects."""
        query = kind, namespace, selector, metadata_only
        if query not in self._lists and (resource := self._access.resources.find(*kind)):
            client = self._access.client
            listing = client.list(resource, namespace=namespace, selector=selector, metadata_only=metadata_only)
            self._lists[query] = await if_permitted(listing)
        return self._lists.get(query)


async def prepare_rollback(snapshot: Snapshot, inventory: Collection[Item], access: ApiAccess) -> RollbackManifests:
    """Returns the manifests that a rollback applies.

    It lists the kinds of the missing objects that have a resource, and those that may take a password from a Secret.
    """
    missing, secrets = find_missing(snapshot), [key for key in snapshot.live if key[:2] == SECRET]
    namespaces = sorted({key.namespace for key in (*missing, *secrets)} - {""})
    wanted = {key[:2] for key in missing} | (snapshot.policies.kinds.followers if secrets else frozenset())
    others = await list_kinds(wanted, namespaces, access)
    return adapt_to_rollback(snapshot, inventory, others.objects)


def _is_late_workload(item: Item, snapshot: Snapshot) -> bool:
    if item.key[:2] not in WORKLOAD_KINDS or not item.is_needed or item.key not in snapshot.live:
        return False
    has_waited = snapshot.now >= (item.lastAppliedAt or snapshot.now) + min(POD_GRACE, snapshot.timeout)
    return item.status is Readiness.FAILED or (item.status is Readiness.IN_PROGRESS and has_waited)


def _may_grow(dependent: Dependent, snapshot: Snapshot) -> bool:
    live = snapshot.live.get(dependent.key)
    return live is not None and is_owned_by(live, snapshot.owner) and needs_growth_check(dependent, live)
