"""Says what a rollback will do to each object, from the stored revision, the inventory and the live objects."""

from argparse import Namespace
from collections.abc import AsyncIterator, Iterator
from typing import NamedTuple

from hooks.aruba.planning.simulation import PlanVerb
from hooks.cli.plan.cloud import plan_writes
from hooks.cli.plan.output import PlanReport
from hooks.cli.plan.rendered import is_cloud_object
from hooks.cli.rollback.forecast import RollbackForecast, forecast_rollback, preview_pruning
from hooks.cli.rollback.immutable import ImmutableFields
from hooks.cli.rollback.served_versions import check_versions
from hooks.cli.shared.cluster import ApiClient
from hooks.cli.shared.deletion_preview import DeletionPreview
from hooks.cli.shared.owned_objects import OwnedObjectReader
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first
from hooks.component.engine.decide.protection import (
    Deletion,
)
from hooks.component.engine.decide.stateful_sets import find_protected_fields, reconstruct_predecessor
from hooks.component.engine.decide.volume_growth import size_changes
from hooks.component.engine.observe.ownership import has_owner, owner_of
from hooks.component.engine.observe.remains import UNKNOWN_REMAINS, find_remains
from hooks.component.engine.read.annotations import AnnotationReader
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.digest import ONCE_DIGEST, digest
from hooks.component.engine.read.gitops_annotations import is_create_only
from hooks.component.engine.read.helm_hooks import events_of, split_hooks
from hooks.component.engine.read.location import LOCAL
from hooks.component.engine.read.workloads import FIRST_ORDINAL, REPLICAS, ordinals_of
from hooks.component.model.descriptions import default_kinds
from hooks.component.model.faults import Fault
from hooks.component.model.helm import ROLLBACK_EVENTS, annotations_of
from hooks.component.model.kinds import COMPONENT_KIND, CRD, POD, PVC, RUN_KINDS, STATEFUL_SET, has_ttl
from hooks.component.model.names import GROUP
from hooks.component.model.policies import UpdatePolicy
from hooks.component.model.redaction import is_secret
from hooks.component.model.status import Item, Key, Phase
from hooks.component.stored import StoredManifests

_VERBS = ("delete", "keep", "create", "restore", "run", "skip")
_PERSISTENT_VOLUME = ("", "PersistentVolume")
_SOURCE_FIELDS = (
    *("dataSource", "dataSourceRef", "source"),
    *("snapshotReference", "backupReference", "volumeReference", "databaseReference"),
)
"""The fields with which a volume, snapshot or backup starts as a copy."""
_REMARKS = {
    PVC: "it keeps its size and its data",
    CRD: "it keeps its newer schema",
    **dict.fromkeys(RUN_KINDS, "if Kubernetes refuses the change, the rollback waits until you delete it"),
    COMPONENT_KIND: "its data is kept, as in a rollback of its own; its objects are not listed here",
    (GROUP, "Blueprint"): "the child Components that use it keep their data; their objects are not listed here",
}


class Effect(NamedTuple):
    """What a rollback does to one object."""

    verb: str
    subject: str
    remark: str = ""


class RollbackPreview(NamedTuple):
    effects: list[Effect]
    """Deletions come first. Objects that do not change are left out."""
    in_cloud: PlanReport | None


async def preview_rollback(
    cluster: ApiClient, component: Component, stored: StoredManifests, args: Namespace
) -> RollbackPreview | Fault:
    """Returns the effects, or the fault at which the rollback would stop."""
    remarks = await check_versions(cluster, component, stored) if _is_local(component) else {}
    if isinstance(remarks, Fault):
        return remarks
    preview = _Preview(cluster, component, remarks)
    effects = [effect async for effect in preview.find_effects(stored, args)]
    effects.sort(key=lambda effect: (_VERBS.index(effect.verb), effect.subject))
    return RollbackPreview(effects, preview.in_cloud)


class _Preview:
    """Where a live object cannot be read, the inventory decides."""

    def __init__(self, cluster: ApiClient, component: Component, version_remarks: dict[Key, str]) -> None:
        self._version_remarks = version_remarks
        self.in_cloud: PlanReport | None = None
        self._cluster = cluster
        self._component = component
        self._reader = OwnedObjectReader(cluster)
        self._immutable = ImmutableFields(cluster)
        self._is_local = _is_local(component)
        self._kinds = default_kinds()
        self._secrets: dict[Key, Raw] = {}
        """The Secrets with the passwords that the rollback keeps."""

    async def find_effects(self, stored: StoredManifests, args: Namespace) -> AsyncIterator[Effect]:
        items = {item.key: item for item in self._component.status.inventory}
        bodies = stored.bodies(await self._find_cluster_scoped_kinds())
        forecast = await forecast_rollback(self._cluster, self._component, bodies) if self._is_local else None
        if forecast:
            self._kinds, adapted = forecast.removal.snapshot.policies.kinds, forecast.manifests
            self.in_cloud = await plan_writes(self._cluster, forecast.applied, forecast.removal.deleted_objects, args)
            bodies = {adapted.renamed.get(key, key): body for key, body in bodies.items()}
            self._secrets = {Key.of(body): body for body in forecast.applied if is_secret(body)}
        dropped = [item for key, item in items.items() if key not in bodies and item.lastAppliedAt]
        if forecast:
            pruning = DeletionPreview(forecast.removal, {})
        else:
            pruning = await preview_pruning(self._cluster, self._component, dropped)
        deletions = pruning.forecast.deletions
        for item in dropped:
            if deletion := deletions.objects.get(item.key):
                yield _describe_pruning(item.key, deletion, is_needed=item.key in deletions.removal.kept)
        for key, body in bodies.items():
            if effect := await self._predict(key, body, items.get(key), forecast):
                remarks = effect.remark, self._version_remarks.get(key)
                yield effect._replace(remark="; ".join(filter(None, remarks)))
        for effect in self._hook_runs(stored):
            yield effect

    async def _predict(
        self, key: Key, body: Raw, item: Item | None, forecast: RollbackForecast | None
    ) -> Effect | None:
        """Returns the effect of a stored manifest, with what the rollback leaves as it is."""
        is_unmanaged = AnnotationReader(annotations_of(body)).is_unmanaged(body)
        effect = None if is_unmanaged else await self._apply(key, body, item)
        if not (forecast and (left := forecast.manifests.left.get(key))):
            return effect
        verb = "skip" if key not in forecast.manifests.dependents else effect.verb if effect else "keep"
        other = f"; {effect.remark}" if effect and effect.remark and is_secret(body) else ""
        return Effect(verb, str(key), f"it {left}{other}")

    def _hook_runs(self, stored: StoredManifests) -> Iterator[Effect]:
        runs_hooks = stored.crds is not None and not (self._component.spec and self._component.spec.skipHooks)
        for hook in split_hooks(stored.objects, chart=runs_hooks).hooks:
            if events := [event for event in ROLLBACK_EVENTS if event in events_of(hook)]:
                yield Effect("run", f"{hook['kind']} {hook['metadata'].get('name')}", f"{' and '.join(events)} hook")

    async def _find_cluster_scoped_kinds(self) -> set[tuple[str, str]]:
        served = await self._reader.served_kinds()
        known = {(kind.group, kind.kind) for kind in served if not kind.namespaced}
        return known | {item.key[:2] for item in self._component.status.inventory if not item.namespace}

    async def _apply(self, key: Key, body: Raw, item: Item | None) -> Effect | None:
        unchanged = item is not None and _has_applied(item, body)
        if unchanged and item and (item.phase is Phase.COMPLETED or has_ttl(body)):
            return None
        whole = key[:2] == STATEFUL_SET or (is_secret(body) and not unchanged)
        live = await self._read(key, body["apiVersion"].rpartition("/")[2], whole=whole)
        kept = await self._describe_kept(key, body, item, live) if key[:2] == STATEFUL_SET else ""
        if live is None or not (live or item):
            return self._describe_creation(key, body, kept, is_certain=live is None)
        if live and self._belongs_to_another(live):
            return Effect("skip", str(key), "it now belongs to another Component")
        if unchanged or is_create_only(body):
            return None
        if key[:2] in RUN_KINDS and (has_ttl(body) or self._is_recreated(body)):
            return Effect("run", str(key), "it runs again, with its older manifest")
        may_stop = live and key[:2] not in _REMARKS and not self._is_recreated(body)
        if may_stop and (obstacle := await self._immutable.describe(key, body, live)):
            return Effect("restore", str(key), obstacle)
        if is_secret(body):
            return Effect("restore", str(key), _describe_secret(self._secrets.get(key, body), live))
        return Effect("restore", str(key), _REMARKS.get(key[:2], kept))

    def _describe_creation(self, key: Key, body: Raw, kept: str, *, is_certain: bool) -> Effect:
        condition = "" if is_certain else "if it does not exist, "
        if key[:2] in RUN_KINDS:
            return Effect("run", str(key), f"{condition}it runs again")
        return Effect("create", str(key), f"{condition}{self._describe_data(key, body) or kept}".rstrip(", "))

    def _describe_data(self, key: Key, body: Raw) -> str:
        """Says which data an object has when it is created again. Only the cloud knows whether a resource is left."""
        description = self._kinds[key[:2]]
        changes = self.in_cloud.data["changes"] if self.in_cloud and is_cloud_object(body) else ()
        verbs = {step["action"] for step in changes if (step["kind"], step["namespace"], step["name"]) == key[1:]}
        if verbs & {PlanVerb.ADOPT, PlanVerb.MOVE}:
            return "it adopts its kept resource"
        if not description.data:
            return ""
        if key[:2] == _PERSISTENT_VOLUME or dig(body, "spec", "volumeName"):
            return "it has its earlier data only if the volume was retained, which is not checked"
        source = next((field for field in _SOURCE_FIELDS if dig(body, "spec", field)), None)
        state = f"with the data of spec.{source}" if source else "EMPTY"
        if description.external and PlanVerb.ADD not in verbs:
            return f"it comes back {state} unless its resource was kept, which could not be checked"
        return f"it comes back {state}, without its earlier data"

    def _is_recreated(self, body: Raw) -> bool:
        """The record has the policy of the newer manifest, which does not count."""
        default = (self._component.spec and self._component.spec.updatePolicy) or UpdatePolicy.SSA_OVERRIDE
        return AnnotationReader(annotations_of(body)).update_policy(body, default) is UpdatePolicy.RECREATE

    async def _describe_kept(self, key: Key, body: Raw, item: Item | None, live: Raw | None) -> str:
        """Says what a StatefulSet keeps, although the revision has other values."""
        remains = UNKNOWN_REMAINS
        if not live and self._is_local:
            pods, pvcs = [await self._reader.list_kind(kind, key.namespace) for kind in (POD, PVC)]
            remains = find_remains(body, pods, pvcs)
        before = live or reconstruct_predecessor(body, item, remains, rolls_back=True)
        protected, ordinals = find_protected_fields(body, before, None, rolls_back=True), ordinals_of(before)
        kept = [f"its {len(ordinals)} replicas"] if REPLICAS in protected else []
        kept += [f"its first ordinal {ordinals.start}"] if FIRST_ORDINAL in protected else []
        kept += (f"the size {size.old} of {size.template}" for size in size_changes(body, before))
        return f"it keeps {' and '.join(kept)}" if kept else ""

    async def _read(self, key: Key, version: str, *, whole: bool) -> Raw | None:
        """Returns the live object, None if it does not exist, and an empty dict if that is unknown."""
        if not self._is_local:
            return {}
        found = await (self._reader.read if whole else self._reader.read_metadata)(key, version)
        return found if isinstance(found, dict | None) else {}

    def _belongs_to_another(self, live: Raw) -> bool:
        name = f"/{self._component.namespace}/{self._component.name}"
        return bool(live) and has_owner(live) and not owner_of(live).endswith(name)


def _describe_pruning(key: Key, deletion: Deletion, *, is_needed: bool) -> Effect:
    if deletion.is_kept:
        cause = "an object that is kept needs it" if is_needed else "it is protected, shared or adopted"
        return Effect("keep", str(key), cause)
    if deletion.is_postponed:
        return Effect("keep", str(key), ", ".join(filter(None, (deletion.remark, deletion.loss.describe()))))
    return Effect("delete", str(key), "unless objects of its kind remain" if key[:2] == CRD else deletion.describe())


def _is_local(component: Component) -> bool:
    return component.status.cluster in (None, LOCAL)


def _has_applied(item: Item, body: Raw) -> bool:
    """A record gets the digest of a manifest before the write, which the API server may then refuse."""
    is_written = item.phase is not Phase.SCHEDULED_FOR_APPLICATION
    return item.digest == ONCE_DIGEST or (is_written and item.digest.partition("@")[0] == digest(body))


def _describe_secret(body: Raw, live: Raw) -> str:
    if not live:
        return "its content returns to older values"
    old, current = body.get("data") or {}, live.get("data") or {}
    keys = [name for name in old if old[name] != current.get(name)]
    return f"these keys return to older values: {list_first(keys)}" if keys else ""
