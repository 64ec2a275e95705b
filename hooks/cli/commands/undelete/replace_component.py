"""Replaces a Component that is being deleted by a new one with the same spec and status. Each step can be repeated."""

from __future__ import annotations

from hooks.cli.commands.undelete.component_secrets import hand_over_secrets, release_secrets
from hooks.cli.commands.undelete.component_status import status_before_deletion
from hooks.cli.commands.undelete.requests import RefusedError, write
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.component_lookup import require_component
from hooks.cli.objects.inventory import inventory_of, source_of
from hooks.cli.objects.object_client import MAX_ATTEMPTS, CommandError, ObjectClient
from hooks.cli.objects.views import ObjectView
from hooks.cli.output.formatting import print_message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import if_readable
from hooks.common.kube_types.tool_keys import BACK_IN_SOURCE
from hooks.common.times import format_precise
from hooks.component.model.names import APPROVE, SAP_OPERATOR_NAME, UNDELETE
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import Reason

KUBERNETES_FINALIZERS = ("orphan", "foregroundDeletion")
"""They record how the deletion was requested."""
SOURCE_TIMEOUT = 15
"""Seconds for which the deletion of the source is awaited. A Blueprint checks its users every ten seconds."""


class StatusRefusedError(RefusedError):
    """The user may not write the status of the Component, which the roles `edit` and `admin` do not allow."""


async def check_replaceable(objects: ObjectClient, old: ObjectView) -> None:
    """Checks with dry runs that RBAC, schema and admission allow each step."""
    await _create(objects, old, dry_run=True)
    try:
        await _write_status(objects, old, old.raw.get("status") or {}, dry_run=True)
    except RefusedError as error:
        raise StatusRefusedError(error.message) from None
    await release_secrets(objects.cluster, require_component(old.raw), dry_run=True)


async def pause(objects: ObjectClient, obj: ObjectView) -> ObjectView | None:
    """Returns the Component once the operator has stopped working on it, or None if it is gone."""
    await request_pause(objects, obj)
    return await wait_for_pause(objects, obj)


async def request_pause(objects: ObjectClient, obj: ObjectView) -> None:
    await objects.annotate(obj, {UNDELETE: format_precise(objects.cluster.clock.now())})


async def wait_for_pause(objects: ObjectClient, obj: ObjectView) -> ObjectView | None:
    live = await objects.wait_until(obj.key, lambda live: live.uid != obj.uid or live.reason == Reason.UNDELETING)
    return live if live and live.uid == obj.uid else None


async def replace_component(objects: ObjectClient, old: ObjectView) -> ObjectView:
    """Returns the new Component, which is paused. A parent Component or a GitOps tool may have created it first."""
    saved, new = require_component(old.raw), await objects.get(old.key)
    if new is not None and new.deleting and (new.uid == old.uid or not _continues(new, old)):
        await _create(objects, old, dry_run=True)  # a permission may have ended since the first check
        if new.uid != old.uid:
            await pause(objects, new)
        await release_secrets(objects.cluster, saved)
        await _wait_for_source_deletion(objects, old)
        await objects.patch_metadata(new, _without_finalizers)
        new = None
    if new is None:
        await _create(objects, old)
        new = await objects.get(old.key)
    if new is None or new.uid == old.uid:
        raise CommandError(f"{old.key} changed while it was being replaced")
    if not _continues(new, old) and dig(new.raw, "status", "appliedGeneration"):
        print_message(f"{old.key} was installed again in the meantime, so it keeps its new status.")
    elif UNDELETE in new.annotations or not _continues(new, old):
        new = await _copy_status(objects, old, new)
    await hand_over_secrets(objects.cluster, saved, require_component(new.raw))
    return new


async def resume(objects: ObjectClient, old: ObjectView, new: ObjectView) -> None:
    """Ends the pause. With the earlier field managers, the next server-side apply has no conflict with this command.

    A tool may have created the Component with an old approval. The access policy would refuse to give that approval its
    earlier field manager, so it is removed.
    """
    managers = [entry for entry in old.raw["metadata"].get("managedFields") or () if not entry.get("subresource")]

    def resumed(live: ObjectView) -> Raw:
        is_copy = live.raw["spec"] == old.raw["spec"] and managers
        metadata = {"annotations": {UNDELETE: None, APPROVE: None}} | ({"managedFields": managers} if is_copy else {})
        return metadata if UNDELETE in live.annotations else {}

    await objects.patch_metadata(new, resumed)


def _continues(new: ObjectView, old: ObjectView) -> bool:
    """Whether the Component has the status of the deleted one."""
    has_record = new.raw.get("status", {}).get("createdAt") is not None
    return has_record and require_component(new.raw).created == require_component(old.raw).created


def _without_finalizers(live: ObjectView) -> Raw:
    if UNDELETE not in live.annotations:
        raise CommandError(f"someone removed {UNDELETE} from {live.key}, so its deletion continues")
    return {"finalizers": []}


async def _wait_for_source_deletion(objects: ObjectClient, old: ObjectView) -> None:
    """The new Component would block the deletion of its Blueprint, which could then not be applied again."""
    source = source_of(old)
    for _ in range(SOURCE_TIMEOUT):
        found = await if_readable(CachedReader(objects).get(source)) if source else None
        if not dig(found, "metadata", "deletionTimestamp"):
            return
        await objects.cluster.clock.sleep(1)


async def _create(objects: ObjectClient, old: ObjectView, *, dry_run: bool = False) -> None:
    """Creates the new Component, paused, unless the name is taken. The API server checks that last."""
    data, dropped = old.raw["metadata"], (*KUBERNETES_FINALIZERS, SAP_OPERATOR_NAME)
    annotations = {name: value for name, value in old.annotations.items() if name not in (APPROVE, BACK_IN_SOURCE)}
    metadata = {name: data[name] for name in ("name", "namespace", "labels") if name in data} | {
        "annotations": {UNDELETE: "", **annotations},
        "finalizers": [name for name in data.get("finalizers") or () if name not in dropped],
        "ownerReferences": [ref for ref in data.get("ownerReferences") or () if await _remains(objects, old, ref)],
    }
    content = {"apiVersion": COMPONENT.api_version, "kind": COMPONENT.kind, "metadata": metadata}
    path, purpose = objects.path(old.key._replace(name="")), f"create {old.key} again"
    await write(objects.cluster, "POST", path, content | {"spec": old.raw["spec"]}, purpose, dry_run=dry_run)


async def _remains(objects: ObjectClient, old: ObjectView, owner: Raw) -> bool:
    """Whether an owner is certain to exist. Otherwise Kubernetes could delete the new Component at once."""
    key = Key(owner["apiVersion"].rpartition("/")[0], owner["kind"], old.key.namespace, owner["name"])
    found = await if_readable(CachedReader(objects).get(key))
    return dig(found, "metadata", "uid") == owner["uid"] and not dig(found, "metadata", "deletionTimestamp")


async def _copy_status(objects: ObjectClient, old: ObjectView, new: ObjectView) -> ObjectView:
    """Writes the status until a pass has kept it. The reply of a pass that was already running replaces it."""
    status = status_before_deletion(require_component(old.raw))
    for _ in range(MAX_ATTEMPTS):
        live = await pause(objects, new)
        if live is None:
            break
        if _continues(live, old):
            return live
        # A Component that a tool has created first may have created objects, which must not lose their records.
        known = {entry.key for entry in inventory_of(old._replace(raw={"status": status}))}
        records = zip(inventory_of(live), live.raw["status"].get("inventory") or (), strict=True)
        added = [record for entry, record in records if entry.key not in known and not record.get("hook")]
        await _write_status(objects, live, status | {"inventory": [*status.get("inventory", ()), *added]})
    raise CommandError(f"cannot write the status of {new.key}")


async def _write_status(objects: ObjectClient, obj: ObjectView, status: Raw, *, dry_run: bool = False) -> None:
    patch: list[Raw] = [
        {"op": "test", "path": "/metadata/uid", "value": obj.uid},
        {"op": "add", "path": "/status", "value": status},
    ]
    path, purpose = f"{objects.path(obj.key)}/status", f"write the status of {obj.key}"
    await write(objects.cluster, "PATCH", path, patch, purpose, dry_run=dry_run)
