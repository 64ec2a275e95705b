"""The webhooks of Blueprint: they wake its Components, delete unused versions, and keep a Blueprint that is in use.

A Component uses the version in its `status.sourceRef` and the Blueprint in its `spec.sourceRef`. A Component that is
being deleted uses neither: its deletion reads only the inventory.
"""

from collections.abc import Awaitable, Callable, Iterable
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from itertools import chain
from math import inf

from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed, Stale
from hooks.common.reconcile.requeue import retry_kubernetes
from hooks.common.text import list_first
from hooks.common.times import parse_time
from hooks.common.webhook_api.controller import Controller
from hooks.common.webhook_api.replies import CustomizeReply, FinalizeReply, Reply, SyncReply
from hooks.common.webhook_api.requests import CustomizeCall, Parent, SyncCall
from hooks.component.controllers.search import ComponentSearch, SourceName
from hooks.component.controllers.wake_labels import LabelWriter, retry_delay
from hooks.component.controllers.wakeups.sources import outdated_users
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.model.blueprint import BlueprintSpec
from hooks.component.model.keys import component_key_of
from hooks.component.model.names import API_VERSION
from hooks.component.model.own_cluster import OwnCluster
from hooks.component.model.resources import BLUEPRINT, BLUEPRINT_VERSION
from hooks.component.sources.blueprint_versions import BlueprintVersionId, is_version_of
from hooks.component.sources.blueprints import revision_of
from hooks.kube.interface import ClusterClient

CLEANUP_INTERVAL = 600.0
"""Seconds between two searches for unused versions."""
GRACE_PERIOD = 60.0
"""Seconds for which a new version is kept: the Component that created it may not have stored its status yet."""
BLOCKED_INTERVAL = 10.0
"""Seconds until a Blueprint in use is checked again."""


@dataclass(frozen=True)
class BlueprintController:
    client: ClusterClient
    kube: OwnCluster
    search: ComponentSearch
    labels: LabelWriter

    def controller(self) -> Controller:
        return Controller(
            BLUEPRINT.plural,
            BLUEPRINT.kind,
            API_VERSION,
            sync=partial(self._retry_on_failure, self._sync),
            finalize=partial(self._retry_on_failure, self._finalize),
            customize=_no_rules,
            spec=BlueprintSpec,
        )

    async def _retry_on_failure(self, webhook: Callable[[SyncCall], Awaitable[Reply]], call: SyncCall) -> Reply:
        try:
            return await webhook(call)
        except RequestFailed as error:
            return retry_kubernetes(call.parent, error.failure, self.kube.now())

    async def _sync(self, call: SyncCall) -> Reply:
        """Wakes the outdated users, and deletes unused versions, except for the current version and new ones.

        If only the current version exists, no user has an older one, so the search for users is skipped. Its cost
        grows with the number of all Components. A Component without a version retries on its own timer.

        The call can show an old spec. If the current version is deleted because of that, the next pass of a Component
        stores it again.
        """
        meta = call.parent.metadata
        # The versions are listed before the Components, so that a version in a new status is never seen as unused.
        versions = await self._list_versions(call.parent)
        current = BlueprintVersionId.of(meta.namespace or "", meta.name, BlueprintSpec.model_validate(call.parent.spec))
        superseded = [version for version in versions if version["metadata"]["name"] != current.object_name]
        may_have_outdated_users = _is_edited(call.parent) or superseded or not versions
        wake_again_after = await self._wake_users(call.parent) if may_have_outdated_users else inf
        recent = [version for version in superseded if self._is_recent(version)]
        for version in (item for item in superseded if item not in recent):
            users = await self.search.find_version_users(_id_of(version, call.parent))
            if not users:
                await self._delete_versions([version])
        resync_after = GRACE_PERIOD if _is_edited(call.parent) or recent else CLEANUP_INTERVAL
        return SyncReply(
            status={"observedGeneration": meta.generation}, resyncAfterSeconds=min(resync_after, wake_again_after)
        )

    async def _finalize(self, call: SyncCall) -> Reply:
        """Waits until no Component uses the Blueprint, then deletes its versions."""
        parent = call.parent
        status: Raw = {"observedGeneration": parent.metadata.generation}
        versions = await self._list_versions(parent)
        components = await self._find_all_users(parent, versions)
        if users := sorted({component_key_of(raw).path for raw in components}):
            if _is_edited(parent):  # a deletion increments the generation
                await self.labels.wake_if_possible(components, (parent.metadata.uid, "deleting"))
            advice = f"Delete them, or give them another source; the next check is in {BLOCKED_INTERVAL:.0f} s"
            message = f"Deletion blocked: this Blueprint is the source of the Components {list_first(users)}. {advice}"
            self._warn(parent, "DeletionBlocked", message)
            blocked = {**status, "message": message}
            return FinalizeReply(status=blocked, resyncAfterSeconds=BLOCKED_INTERVAL, finalized=False)
        await self._delete_versions(versions)
        return FinalizeReply(status=status, finalized=True)

    async def _wake_users(self, parent: Parent) -> float:
        """Returns the seconds after which to try again, which are infinite unless a user could not be woken.

        It runs in several passes, because the search after an edit may miss a Component that is just as new.
        """
        meta = parent.metadata
        users = await self.search.find_source_users(_source_name(parent))
        outdated = outdated_users(
            users, ("artifact", "revision"), revision_of(meta.generation), just_changed=_is_edited(parent)
        )
        try:
            await self.labels.wake(outdated, (meta.uid, meta.generation))
        except RequestFailed as error:
            return retry_delay(error.failure)
        return inf

    async def _find_all_users(self, parent: Parent, versions: list[Raw]) -> list[Raw]:
        """Returns the users of the Blueprint, then those of its versions: a Component changes its spec first."""
        users = await self.search.find_source_users(_source_name(parent), consistent=True)
        ids = (_id_of(version, parent) for version in versions)
        others = await run_concurrently(self.search.find_version_users(version) for version in ids)
        return list({component_key_of(raw): raw for raw in chain(users, *others)}.values())

    async def _list_versions(self, parent: Parent) -> list[Raw]:
        """Returns the metadata of the Blueprint's versions."""
        _, namespace, name = _source_name(parent)
        fields = {"spec.blueprint": name}
        found = await self.client.search(BLUEPRINT_VERSION, namespace=namespace, fields=fields)
        return [version for version in found if is_version_of(version["metadata"]["name"], name)]

    async def _delete_versions(self, versions: Iterable[Raw]) -> None:
        for version in versions:
            result = await self.client.delete(BLUEPRINT_VERSION, version)
            if isinstance(result, Stale):
                text = f"BlueprintVersion {version['metadata']['name']} has changed: {result.text}"
                raise RequestFailed(KubeFailure(text))

    def _is_recent(self, version: Raw) -> bool:
        created = parse_time(version["metadata"].get("creationTimestamp"))
        return created is not None and self.kube.now() < created + timedelta(seconds=GRACE_PERIOD)

    def _warn(self, parent: Parent, reason: str, message: str) -> None:
        meta = parent.metadata
        identity = {"name": meta.name, "namespace": meta.namespace, "uid": meta.uid}
        identity["resourceVersion"] = meta.resourceVersion
        involved = {"apiVersion": parent.apiVersion, "metadata": identity}
        self.kube.record_event(involved, parent.kind, True, reason, message)


def _no_rules(_call: CustomizeCall) -> CustomizeReply:
    """Returns no related objects. Each would cost work for all Blueprints, so `sync` requeues periodically."""
    return CustomizeReply(relatedResources=[])


def _is_edited(parent: Parent) -> bool:
    return (parent.status or {}).get("observedGeneration") != parent.metadata.generation


def _source_name(parent: Parent) -> SourceName:
    return SourceName("blueprint", parent.metadata.namespace or "", parent.metadata.name)


def _id_of(version: Raw, parent: Parent) -> BlueprintVersionId:
    digest = version["metadata"]["name"].rpartition("--")[2]
    return BlueprintVersionId(parent.metadata.namespace or "", parent.metadata.name, digest)
