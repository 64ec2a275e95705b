"""The input of the planners (`Snapshot`) and their output (`Plan` and its steps)."""

from collections.abc import Mapping
from datetime import datetime, timedelta
from enum import Enum
from types import MappingProxyType
from typing import NamedTuple

from hooks.common.advice import Message
from hooks.common.kube_types.confirmed_data import ConfirmedData
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Changes, Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.component.engine.decide.handover.offers import NO_OFFERS, Offers
from hooks.component.engine.decide.handover.takers import NO_TAKERS, Takers
from hooks.component.engine.decide.pruning.data_loss import counts_as_data
from hooks.component.engine.decide.pruning.keep_or_delete import DeletePolicies
from hooks.component.engine.decide.rules import DELETION, Rules
from hooks.component.engine.decide.volumes.volume_growth import VolumeGrowth
from hooks.component.engine.observe.ownership import NO_PVCS, OwnedPvcs
from hooks.component.engine.observe.readiness import ReadinessCheck, assess_readiness
from hooks.component.engine.observe.relations import Relatives
from hooks.component.engine.observe.remains import Remains
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.described import find_successors
from hooks.component.model.advisor import Advisor
from hooks.component.model.descriptions import default_kinds
from hooks.component.model.owners import OwnerId
from hooks.component.model.status import ExistingObjects, Item, LeftResource, ManagedType

DEFAULT_POLICIES = DeletePolicies(default_kinds())


class WriteAction(Enum):
    CREATE = "create"
    UPDATE = "update"
    DELETE = "delete"
    RELEASE = "remove the finalizer of"
    RESIZE = "resize"
    PATCH_METADATA = "change the metadata of"
    KEEP = "keep"
    """Leaves an object behind for the sake of another one. It is only a write if it has a `metadata_patch`."""


class Step(NamedTuple):
    """One write. `item` is the record of the object after the write."""

    action: WriteAction
    item: Item
    priority: int = 0
    """Steps with the same priority can be executed concurrently."""
    dependent: Dependent | None = None
    live: Raw | None = None
    metadata_patch: Raw | None = None
    """The merge patch for `PATCH_METADATA`."""
    consent: Message = Message()
    """Tells the user how to confirm a re-creation that would lose data, if this update is tried in its place."""
    growth: VolumeGrowth | None = None
    """The PVCs for `RESIZE`."""
    may_keep: bool = False
    """A CRD that cannot be deleted yet is kept for good, instead of being waited for."""


def annotation_step(item: Item, live: Raw, annotations: Changes) -> Step:
    return Step(WriteAction.PATCH_METADATA, item, live=live, metadata_patch={"annotations": annotations})


class RelatedState(NamedTuple):
    """What a plan must know about objects outside the inventory."""

    config: Mapping[Key, Raw] = MappingProxyType({})
    """The ConfigMaps and Secrets of the workloads with a restart policy."""
    scale_targets: frozenset[Key] = frozenset()
    """The workloads that have an autoscaler."""
    pvcs_awaiting_pod: frozenset[Key] = frozenset()
    """The PVCs that get no volume until a Pod mounts them."""
    unschedulable: frozenset[Key] = frozenset()
    """The new workloads for whose Pods no node has room."""
    growth: Mapping[Key, VolumeGrowth] = MappingProxyType({})
    """The StatefulSets whose manifests change the size of a volume."""
    remains: Mapping[Key, Remains] = MappingProxyType({})
    """What the predecessors of the StatefulSets that are about to be created have left."""
    relatives: Relatives | None = None
    """None unless the plan may delete an object whose kind has relations."""
    cleared: Mapping[Key, ConfirmedData] = MappingProxyType({})
    """The dropped children and Namespaces whose contents need no confirmation, each with the data it may delete."""
    pod_causes: Mapping[Key, str] = MappingProxyType({})
    """What its Pods say about a workload that has failed, or that has not been ready for a while."""
    leaving_with_parent: frozenset[Key] = frozenset()
    """The deleted objects that ask whether to keep their resource, and whose parent is being removed too."""


NOTHING_RELATED = RelatedState()


class Snapshot(NamedTuple):
    """The desired and the live state from which one plan is made."""

    dependents: Mapping[Key, Dependent]
    """The objects that the manifests ask for; none while the Component is being deleted."""
    live: Mapping[Key, Raw]
    """The objects that exist."""
    owner: OwnerId
    deleting: bool
    additional_types: tuple[ManagedType, ...]
    now: datetime
    readiness: ReadinessCheck = assess_readiness
    policies: DeletePolicies = DEFAULT_POLICIES
    unmanaged: frozenset[Key] = frozenset()
    """The objects that another Component has now, as the manifests say."""
    last_wave: int | None = None
    """The last wave to apply before Helm hooks must run. A negative value means that the pre hooks come next."""
    has_running_hook: bool = False
    """A Helm hook of an earlier operation still runs. It may need any dropped object, except for an admission rule."""
    attempt_id: str = ""
    """The Component's digest, with the retry count if any. Failed Jobs and Helm hooks rerun when it changes."""
    owned_pvcs: Mapping[Key, OwnedPvcs] = MappingProxyType({})
    """The PVCs of the objects that a plan has wanted to delete. The plan is made again as soon as they are known."""
    related: RelatedState = NOTHING_RELATED
    settled: frozenset[Key] = frozenset()
    """The objects that no abandoned pass can create again."""
    advisor: Advisor = Advisor()
    offers: Offers = NO_OFFERS
    takers: Takers = NO_TAKERS
    """They are read when a plan prunes. The plan is then made again."""
    reads_children: bool = False
    """The takers include what the children need while they wait at their gates."""
    awaited: Mapping[Key, Key] = MappingProxyType({})
    """The dropped objects that may not be pruned yet, each with a needed object that must become ready first."""
    timeout: timedelta = timedelta(0)
    """The Component's `spec.timeout`."""
    operation: int = 0
    """The revision in which the current operation began."""
    upgraded_at: datetime | None = None
    """When that operation began, if it is an upgrade."""
    source_digest: str | None = None
    """The digest of the source's files."""
    is_installing: bool = False
    inspects_pvcs: bool = True
    """The volumes of StatefulSets may grow, and a PVC that waits for its first Pod is not waited for."""
    nothing_written: bool = False
    """The cluster still has what the last finished operation has applied."""
    waits: bool = True
    """The Component's `spec.wait`."""
    checked_kinds: frozenset[tuple[str, str]] = frozenset()
    """The kinds that have a health check."""
    refused_ahead: frozenset[Key] = frozenset()
    """The admission rules whose write ahead of the waves the API server has refused in this pass."""

    @property
    def rules(self) -> Rules:
        return DELETION if self.deleting else self.policies.rules

    def with_live(self, live: Mapping[Key, Raw]) -> "Snapshot":
        renamed = frozenset(find_successors(live, self.dependents, self.policies.kinds))
        return self._replace(live=live, policies=self.policies._replace(renamed=renamed))

    def find(self, key: Key) -> Raw:
        """Returns a live object of the inventory, or one of the relatives."""
        return self.live.get(key) or (self.related.relatives or Relatives()).objects[key]

    def pvcs_of(self, key: Key) -> OwnedPvcs:
        return self.owned_pvcs.get(key, NO_PVCS)

    def has_data(self, key: Key) -> bool:
        """Says whether the rules for data apply to a live object of the inventory."""
        return counts_as_data(self.live[key], self.policies.kinds, self.pvcs_of(key))


class ReportedFailure(NamedTuple):
    """The failure of an object that holds back nothing by itself, but keeps the Component from being Ready."""

    message: Message
    may_recover: bool
    """The object had failed before the last change, and its grace period is still running."""


class Plan(NamedTuple):
    """The next inventory, and either the next steps or what prevents them. With neither, all is done."""

    inventory: tuple[Item, ...]
    steps: tuple[Step, ...] = ()
    """Writes that can be made now, in this order."""
    changes: tuple[Step, ...] = ()
    """All writes of new manifests in the current wave, also those that are not among the steps yet."""
    prunes_ahead: bool = False
    """The steps delete or replace admission rules ahead of the waves. A refusal does not stop the waves."""
    waits: tuple[Message, ...] = ()
    """What must happen before the next step."""
    faults: tuple[Message, ...] = ()
    """What a person must change before anything is written."""
    blocked: bool = False
    """The faults are obstacles, so that nothing is deleted."""
    must_store: bool = False
    """The inventory must be stored before the next step."""
    settled_at: datetime | None = None
    """When the record of an object that is gone can be removed."""
    retry_at: datetime | None = None
    """The waits are for a hand-over, and this is when the next pass checks it."""
    claims: Mapping[Key, str] = MappingProxyType({})
    """The objects that are kept for other Components, each with the reason. Nothing else waits for that."""
    claims_poll: float | None = None
    """Seconds until the next pass checks them."""
    unconfirmed: tuple[str, ...] = ()
    """The tokens with which a person can confirm the deletion of the first objects. Nothing else waits for that."""
    consent: Message = Message()
    """Asks for that confirmation."""
    remarks: tuple[Message, ...] = ()
    """Sentences about data that is kept, although the manifests no longer ask for it."""
    edited: tuple[Key, ...] = ()
    """The objects whose manual edits the operation has left in place."""
    throttled: KubeFailure | None = None
    """The 429 that has ended the writes."""
    error_code: int = 0
    """The status code of the first write that the API server has refused."""
    waves_ready: bool = False
    """All waves up to `Snapshot.last_wave` are ready. The pruning may not be over."""
    all_written: bool = False
    """With `spec.wait: false`: the waves wait only for objects that can be passed, and nothing is left to write."""
    has_only_older_faults: bool = False
    """The waves wait only for objects that were already not ready before the upgrade, which leaves them unchanged."""
    waits_at_gates: bool = False
    """The waves wait only for Components that wait for an approval or a window."""
    has_succeeded: bool = False
    """Apart from such objects, all objects are ready."""
    prunes: bool = False
    """The pruning has begun, or is over."""
    removals: tuple[Key, ...] = ()
    """The objects that the pruning has still to delete, apart from those that wait for a confirmation."""
    has_failure: bool = False
    """One of the waits is for a failed Job, or for an object that has failed its health check."""
    reported_failures: tuple[ReportedFailure, ...] = ()
    held_back: Message = Message()
    """Says which objects come only after the waits, and why."""
    unready: tuple[Item, ...] = ()
    """The objects of earlier passes that must become ready, if the waits are about nothing else."""
    existing: ExistingObjects | None = None
    """The new `status.existingObjects`."""
    left_resources: tuple[LeftResource, ...] | None = None
    """The new `status.leftResources`; None if they are unchanged."""
    workloads: Mapping[Key, str] | None = None
    """The UID of each needed workload that exists; None if they are not known."""

    @property
    def done(self) -> bool:
        return not (self.steps or self.waits or self.faults or self.must_store or self.settled_at)
