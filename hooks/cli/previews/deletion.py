"""Previews the deletion of a Component's objects for a command. The engine's `deletion_preview` does the work."""

from collections.abc import Iterable, Sequence

from hooks.cli.connection.cluster import CommandClient
from hooks.cli.objects.object_client import CommandError, require
from hooks.common.advice import Message, Subject
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.kind_description import KIND_DESCRIPTION
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import RequestFailed, RequestRefused, if_readable
from hooks.common.text import MAX_LISTED, list_first
from hooks.component.engine.act.deletion_checks import describe_foreign_instance
from hooks.component.engine.act.deletion_preview import (
    IN_OTHER_CLUSTER,
    DeletionPreview,
    DeletionRequest,
    preview_from_records,
    preview_request,
)
from hooks.component.engine.observe.access import ApiAccess
from hooks.component.model.component import Component
from hooks.component.model.descriptions import default_kinds
from hooks.component.model.kinds import is_custom
from hooks.component.model.names import GROUP, SAP_OPERATOR_NAME
from hooks.component.model.owners import OwnerId
from hooks.component.model.remedies import ORPHAN
from hooks.component.model.status import Item
from hooks.kube import KubeClient

UNDESCRIBED = "whether it holds data is unknown, because you cannot read its CRD"


async def preview_deletions(cluster: CommandClient, request: DeletionRequest) -> DeletionPreview:
    """Raises `CommandError` if a temporary failure hides which objects have data, or what depends on them."""
    if dig(request.component.raw, "spec", "kubeConfig"):
        return preview_from_records(request, IN_OTHER_CLUSTER, cluster.now())
    client = KubeClient(cluster.client, cluster.clock, SAP_OPERATOR_NAME)
    client.is_preview = True
    try:
        access = ApiAccess(await client.resources(), client)
    except RequestRefused as error:
        return preview_from_records(request, str(error), cluster.now())
    except RequestFailed as error:
        raise CommandError(f"cannot read the kinds of the cluster, so nothing was deleted: {error}") from None
    problem = "cannot check what depends on the objects, so nothing was deleted"
    return await require(preview_request(request, access, cluster.now()), problem)


async def find_obstacles(component: Component, preview: DeletionPreview) -> Message:
    """Returns why the operator would delete nothing."""
    snapshot = preview.forecast.snapshot
    if snapshot.deleting and preview.access and snapshot.owner.cluster:
        instances = await _describe_foreign_instances(component, snapshot.owner, preview.access)
        return instances or preview.forecast.obstacles
    return preview.forecast.obstacles


async def _describe_foreign_instances(component: Component, owner: OwnerId, access: ApiAccess) -> Message:
    """Names one blocking object for each CRD. If the user may not list a kind, the operator still checks it."""

    async def describe(items: Iterable[Item]) -> Message:
        return await if_readable(describe_foreign_instance(component, items, owner, access)) or Message()

    first = await describe(component.status.inventory)
    if not first:
        return first
    per_crd = [await describe([item]) for item in component.status.inventory if item.managedTypes]
    return Message.join(dict.fromkeys([first, *per_crd]))


async def find_undescribed(keys: Iterable[Key], access: ApiAccess) -> list[Key]:
    """Returns the custom objects whose kind may have a description that the operator reads, but the user cannot."""
    described = set(default_kinds())
    custom = [key for key in keys if is_custom(key) and key[:2] not in described and key.group != GROUP]
    if not custom:
        return []
    descriptions = await if_readable(access.client.crd_annotations(KIND_DESCRIPTION, fresh=False))
    return custom if descriptions is None else []


def describe_loss(component: Component, keys: Sequence[Key]) -> Message:
    """Names the objects whose data a command would delete, and says how to keep each."""
    cluster = "the target cluster" if dig(component.raw, "spec", "kubeConfig") else ""
    advice = (ORPHAN.advise(Subject(key, cluster=cluster)) for key in keys[:MAX_LISTED])
    return Message(f"data would be lost with {list_first(list(map(str, keys)))}", tuple(advice))
