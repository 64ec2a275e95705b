"""The webhooks of Blueprint: they delete the versions that no Component uses, and keep a Blueprint that is in use.

A Component uses the version in its `status.sourceRef` and the Blueprint in its `spec.sourceRef`. A Component that is
being deleted uses neither: its deletion reads only the inventory.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from datetime import timedelta

from hooks.common.deadline import Deadline
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, Stale
from hooks.common.reconcile.requeue import retry_kubernetes
from hooks.common.text import list_first
from hooks.common.times import parse_time
from hooks.common.webhook_api.controller import Controller
from hooks.common.webhook_api.replies import CustomizeReply, FinalizeReply, Reply, RetryLater, SyncReply
from hooks.common.webhook_api.requests import CustomizeCall, Parent, SyncCall
from hooks.component.model.blueprint import BlueprintSpec
from hooks.component.model.names import API_VERSION
from hooks.component.model.resources import BLUEPRINT, BLUEPRINT_VERSION, COMPONENT
from hooks.component.sources.blueprint_versions import BlueprintVersionId, is_version_of
from hooks.kube import KubeClient
from hooks.kube.dynamic import DynamicClient

CLEANUP_INTERVAL = 600.0
"""Seconds between two searches for unused versions."""
GRACE_PERIOD = 60.0
"""Seconds for which a new version is kept: the Component that created it may not have stored its status yet."""
BLOCKED_INTERVAL = 10.0
"""Seconds until a Blueprint in use is checked again."""


@dataclass(frozen=True)
class BlueprintController:
    client: DynamicClient
    kube: KubeClient
    cross_namespace: Callable[[], bool] = lambda: True
    """Returns whether Components of other Namespaces may use a Blueprint. If not, they cannot block its deletion."""

    def controller(self) -> Controller:
        return Controller(
            BLUEPRINT.plural,
            BLUEPRINT.kind,
            API_VERSION,
            sync=self.sync,
            finalize=self.finalize,
            customize=_no_rules,
            spec=BlueprintSpec,
        )

    async def sync(self, call: SyncCall, deadline: Deadline) -> Reply:
        """Deletes unused versions, except for the current version and new ones.

        The call can show an old spec. If the current version is deleted because of that, the next pass of a Component
        stores it again.
        """
        meta = call.parent.metadata
        # The versions are listed before the Components, so that a version in a new status is never seen as unused.
        versions = await self._list_versions(call.parent, deadline)
        if isinstance(versions, KubeFailure):
            return self._retry(call.parent, versions)
        current = BlueprintVersionId.of(meta.namespace or "", meta.name, BlueprintSpec.model_validate(call.parent.spec))
        superseded = [version for version in versions if version["metadata"]["name"] != current.object_name]
        edited = (call.parent.status or {}).get("observedGeneration") != meta.generation
        recent = [version for version in superseded if self._is_recent(version)]
        if len(recent) < len(superseded):
            components = await self.client.list(COMPONENT, deadline)
            if isinstance(components, KubeFailure):
                return self._retry(call.parent, components)
            used_names = {item.object_name for item in _used_versions(components) if item.namespace == meta.namespace}
            unused = [item for item in superseded if item not in recent and item["metadata"]["name"] not in used_names]
            if failure := await self._delete_versions(unused, deadline):
                return self._retry(call.parent, failure)
        resync_after = GRACE_PERIOD if edited or recent else CLEANUP_INTERVAL
        return SyncReply(status={"observedGeneration": meta.generation}, resyncAfterSeconds=resync_after)

    async def finalize(self, call: SyncCall, deadline: Deadline) -> Reply:
        """Waits until no Component uses the Blueprint, then deletes its versions."""
        parent = call.parent
        status: Raw = {"observedGeneration": parent.metadata.generation}
        namespace = "" if self.cross_namespace() else parent.metadata.namespace or ""
        components = await self.client.list(COMPONENT, deadline, namespace=namespace)
        if isinstance(components, KubeFailure):
            return self._retry(parent, components)
        if users := sorted(_find_users(components, parent.metadata.namespace or "", parent.metadata.name)):
            advice = f"Delete them, or give them another source; the next check is in {BLOCKED_INTERVAL:.0f} s"
            message = f"Deletion blocked: this Blueprint is the source of the Components {list_first(users)}. {advice}"
            self._warn(parent, "DeletionBlocked", message)
            blocked = {**status, "message": message}
            return FinalizeReply(status=blocked, resyncAfterSeconds=BLOCKED_INTERVAL, finalized=False)
        versions = await self._list_versions(parent, deadline)
        failure = versions if isinstance(versions, KubeFailure) else await self._delete_versions(versions, deadline)
        return self._retry(parent, failure) if failure else FinalizeReply(status=status, finalized=True)

    async def _list_versions(self, parent: Parent, deadline: Deadline) -> list[Raw] | KubeFailure:
        """Returns the metadata of the Blueprint's versions."""
        meta = parent.metadata
        found = await self.client.list(BLUEPRINT_VERSION, deadline, namespace=meta.namespace or "", metadata_only=True)
        if isinstance(found, KubeFailure):
            return found
        return [version for version in found if is_version_of(version["metadata"]["name"], meta.name)]

    async def _delete_versions(self, versions: Iterable[Raw], deadline: Deadline) -> KubeFailure | None:
        for version in versions:
            result = await self.client.delete(BLUEPRINT_VERSION, version, deadline)
            if isinstance(result, Stale):
                return KubeFailure(f"BlueprintVersion {version['metadata']['name']} has changed: {result.text}")
            if isinstance(result, KubeFailure):
                return result
        return None

    def _is_recent(self, version: Raw) -> bool:
        created = parse_time(version["metadata"].get("creationTimestamp"))
        return created is not None and self.kube.now() < created + timedelta(seconds=GRACE_PERIOD)

    def _retry(self, parent: Parent, failure: KubeFailure) -> RetryLater:
        return retry_kubernetes(parent, failure, self.kube.now())

    def _warn(self, parent: Parent, reason: str, message: str) -> None:
        meta = parent.metadata
        identity = {"name": meta.name, "namespace": meta.namespace, "uid": meta.uid}
        identity["resourceVersion"] = meta.resourceVersion
        involved = {"apiVersion": parent.apiVersion, "metadata": identity}
        self.kube.record_event(involved, parent.kind, True, reason, message)


def _no_rules(_call: CustomizeCall) -> CustomizeReply:
    """Returns no related objects. No label shows which Components use a Blueprint, so `sync` requeues periodically."""
    return CustomizeReply(relatedResources=[])


def _find_users(components: Iterable[Raw], namespace: str, name: str) -> Iterator[str]:
    """Yields the Components that use a Blueprint or one of its versions, as namespace/name."""
    for component in _not_deleting(components):
        own_namespace = component["metadata"]["namespace"]
        version = _version_in_status(component)
        ref = (_string_at(component, "spec", "sourceRef", "blueprint", part) for part in ("namespace", "name"))
        in_spec = next(ref) or own_namespace, next(ref)
        if (namespace, name) in (in_spec, version and version[:2]):
            yield f"{own_namespace}/{component['metadata']['name']}"


def _used_versions(components: Iterable[Raw]) -> Iterator[BlueprintVersionId]:
    return (version for component in _not_deleting(components) if (version := _version_in_status(component)))


def _not_deleting(components: Iterable[Raw]) -> Iterator[Raw]:
    return (component for component in components if not component["metadata"].get("deletionTimestamp"))


def _version_in_status(component: Raw) -> BlueprintVersionId | None:
    return BlueprintVersionId.parse(_string_at(component, "status", "sourceRef", "artifact", "url"))


def _string_at(value: object, *path: str) -> str:
    """Reads one field without validation, so that a Component with other invalid fields still counts as a user."""
    for name in path:
        value = value.get(name) if isinstance(value, dict) else None
    return value if isinstance(value, str) else ""
