"""Replaces an object whose deletion is on hold by a new one that has the same cloud resource.

Kubernetes cannot remove a deletionTimestamp. The operator's records on an object count only with its UID, which is not
known before it exists. So the new object starts suspended, and gets the records in a second step. Each step can be
repeated.
"""

from collections.abc import Callable

from hooks.aruba.model import annotations as names
from hooks.aruba.model.marks import CONNECTION
from hooks.aruba.model.observers import OBSERVED
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.model.resource_status import CREATED, resource_status
from hooks.cli.commands.undelete.pause_deletion import HOLD_ANNOTATIONS, annotations_before_hold
from hooks.cli.commands.undelete.requests import write
from hooks.cli.objects.object_client import FIELD_MANAGER, MAX_ATTEMPTS, CommandError, ObjectClient, is_reconciled
from hooks.cli.objects.releasing.metadata import read_metadata
from hooks.cli.objects.views import ObjectView, parse_cloud_object
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.kube_types.tool_keys import BACK_IN_SOURCE
from hooks.kube.transport import path_of

IDENTITY_FIELDS = frozenset({"account", "installation", "connection"})
IDENTITY_SUFFIXES = ("ID", "IDs", "Reference")
"""The fields of the status that an adoption would write. Here they are copied, because no adoption takes place."""
RESUME_TIMEOUT = 10.0
"""Seconds to wait until the new object resumes. It does not resume if the user has suspended it or its Namespace."""
UNKNOWN_UID = "00000000-0000-0000-0000-000000000000"
"""Stands for the UID of the new object in a dry run."""


async def check_replaceable(objects: ObjectClient, old: ObjectView) -> None:
    """Checks that the old object can be removed, and that RBAC, schema and admission allow the new one.

    The dry run includes the records of the second step, because writing them needs the permission `adopt`.
    """
    if finalizers := read_metadata(objects.catalog[old.key.kind], old.raw).foreign_finalizers:
        raise CommandError(f"{old.key} has finalizers of other programs: remove {', '.join(finalizers)} first")
    content = _new_object(old)
    content["metadata"]["annotations"] |= _records_for(old, UNKNOWN_UID)
    await _post(objects, old, content, dry_run=True)


async def check_can_relabel(objects: ObjectClient, user: ObjectView, old: ObjectView) -> None:
    """Checks that `relabel_user` is allowed. The labels are records too, and the user may be in another Namespace."""
    if labels := _moved_labels(user, old, UNKNOWN_UID):
        patch = {"metadata": {"labels": labels}}
        purpose = f"point {user.key} to the new {old.key}"
        await write(objects.cluster, "PATCH", objects.path(user.key), patch, purpose, dry_run=True)


async def recreate_object(objects: ObjectClient, old: ObjectView) -> None:
    """Removes the old object, and hands its resource to a new one, even if a GitOps tool creates that first."""
    await _set_secret_owner(objects, old, None)
    await objects.patch_metadata(old, _without_finalizers)
    created = await _post(objects, old, _new_object(old))
    new = await objects.get(old.key) if created is None else parse_cloud_object(objects.catalog[old.key.kind], created)
    if new is None or new.uid == old.uid:
        raise CommandError(f"{old.key} changed while it was being replaced")
    await _set_secret_owner(objects, old, new)
    needs_status = bool(old.resource_id) and names.UNDELETE in new.annotations and not new.deleting
    has_status = needs_status and await _copy_status(objects, old, new, lambda obj: obj.suspended)
    await objects.patch_metadata(new, lambda live: _inherited_metadata(old, live))
    if has_status:  # passes do not overlap, so after one that has seen the end of the suspension, no late reply remains
        clock = objects.cluster.clock
        give_up_at = clock.monotonic() + RESUME_TIMEOUT
        await _copy_status(objects, old, new, lambda obj: not obj.suspended or clock.monotonic() >= give_up_at)


async def _set_secret_owner(objects: ObjectClient, old: ObjectView, new: ObjectView | None) -> None:
    """Hands the connection Secret over. It has no owner in between, so that Kubernetes does not delete it.

    If the user may not edit Secrets, it is deleted with the old object, and the operator writes it again.
    """
    owners = new and [
        {"apiVersion": API_VERSION, "kind": new.key.kind, "name": new.key.name, "uid": new.uid, "controller": True}
    ]
    for name in dig(old.raw, "status", "connection", "names") or ():
        path = path_of("/api/v1", "secrets", old.key.namespace, name)
        try:
            secret = await objects.cluster.get_path(path)
            if secret and secret.get("type") == CONNECTION:
                meta = secret["metadata"]
                if all(owner["uid"] == old.uid for owner in meta.get("ownerReferences") or ()):
                    change = {"metadata": {"ownerReferences": owners, "uid": meta["uid"]}}
                    await objects.cluster.patch_path(path, change, FIELD_MANAGER)
        except RequestFailed as error:
            if not error.failure.permanent:
                raise CommandError(f"cannot keep the Secret {name} of {old.key}: {error}") from None


async def _copy_status(
    objects: ObjectClient, old: ObjectView, new: ObjectView, is_settled: Callable[[ObjectView], bool]
) -> bool:
    """Copies what only the status knows, and returns False if the user may not. The status is then as if it were lost.

    The reply of a pass that is still running can replace the status, so it is checked again when `is_settled` is true.
    """
    status = resource_status(objects.catalog[old.key.kind], old.raw["status"])
    for name, value in old.raw["status"].items():
        if name in IDENTITY_FIELDS or name.endswith(IDENTITY_SUFFIXES):
            status[name] = value
    for _ in range(MAX_ATTEMPTS):
        live = await objects.wait_until(new.key, is_settled)
        if live is None or live.uid != new.uid or live.resource_id:
            return True
        precondition = {"resourceVersion": live.raw["metadata"]["resourceVersion"]}
        try:
            await objects.cluster.patch_path(
                f"{objects.path(new.key)}/status", {"metadata": precondition, "status": status}, FIELD_MANAGER
            )
        except RequestFailed as error:
            if error.failure.permanent:
                return False
        if live.suspended:  # a suspended object does not acknowledge `reconcile-at`
            await objects.cluster.clock.sleep(1)
        else:
            await objects.annotate(new, objects.reconcile_annotation(new.key))
            is_settled = is_reconciled
    raise CommandError(f"cannot write the status of {new.key}")


def _without_finalizers(live: ObjectView) -> Raw:
    if live.deletion_sent or live.annotations.get(names.MODE) != HOLD_ANNOTATIONS[names.MODE]:
        raise CommandError(f"someone removed {names.MODE} from {live.key}, so its deletion continues")
    return {"finalizers": []}


async def _post(objects: ObjectClient, old: ObjectView, content: Raw, *, dry_run: bool = False) -> Raw | None:
    """Returns None if the name is taken. That is checked last, so RBAC and admission have accepted the request."""
    path = objects.path(old.key._replace(name=""))
    return await write(objects.cluster, "POST", path, content, f"create {old.key} again", dry_run=dry_run)


def _new_object(old: ObjectView) -> Raw:
    """Returns the manifest of the new object, which starts suspended.

    Kubernetes' own owner references are left out: if such an owner is gone, the new object would be deleted at once.
    """
    data = old.raw["metadata"]
    metadata = {name: data[name] for name in ("name", "namespace", "labels", "finalizers") if name in data}
    metadata["annotations"] = {**old.annotations, names.SUSPEND: "true"}
    metadata["annotations"].pop(names.ALLOW_DELETE, None)  # the consent was for the deletion that is cancelled
    metadata["annotations"].pop(BACK_IN_SOURCE, None)  # it would pause the next deletion
    return {"apiVersion": API_VERSION, "kind": old.key.kind, "metadata": metadata, "spec": old.raw.get("spec")}


def _inherited_metadata(old: ObjectView, new: ObjectView) -> Raw:
    """Returns the metadata that makes the new object the owner of the resource; nothing if it has another one."""
    new_meta = ObjectMeta.model_validate(new.raw["metadata"])
    if names.create_attempt(new_meta).at or names.created_id(new_meta) or new.resource_id not in ("", old.resource_id):
        return {}
    records = _records_for(old, new.uid)
    if names.UNDELETE not in new.annotations or new.deleting:
        return {"annotations": records}
    # With the earlier field managers, the next server-side apply has no conflict with this command.
    managers = [entry for entry in old.raw["metadata"].get("managedFields") or () if not entry.get("subresource")]
    return {"annotations": {**records, **annotations_before_hold(old)}, "managedFields": managers}


def _records_for(old: ObjectView, uid: str) -> dict[str, str]:
    """Returns the annotations that give the old object's resource to the object with this UID."""
    old_meta = ObjectMeta.model_validate(old.raw["metadata"])
    values = {
        key: value for key in names.OPERATOR_ANNOTATIONS if (value := names.recorded_value(old_meta, key)) is not None
    }
    if old.resource_id and dig(old.raw, "status", "origin") == CREATED:
        values.setdefault(names.CREATED_ID, old.resource_id)
    if names.CREATED_ID in values or names.create_attempt(old_meta).at:
        values[names.OWNER_TAG] = names.tag_of(old_meta)
    records = {name: f"{value} {uid}" for name, value in values.items()}
    only_observes = dig(old.raw, "status", "origin") == OBSERVED  # it finds its resource by name again
    if old.resource_id and names.CREATED_ID not in values and not only_observes:
        records[names.RESOURCE_ID] = old.resource_id
    return records


async def relabel_user(objects: ObjectClient, user: ObjectView, old: ObjectView, new: ObjectView) -> None:
    """Points the labels of a dependent to the new object, whose next deletion finds it only by them."""
    if labels := _moved_labels(user, old, new.uid):
        await objects.patch_metadata(user, lambda _: {"labels": labels})


def _moved_labels(user: ObjectView, old: ObjectView, new_uid: str) -> Raw:
    owner_key, user_key = f"{names.OWNER_LABEL}{old.key.kind.lower()}", names.user_label(old.uid)
    current = user.raw["metadata"].get("labels") or {}
    labels: Raw = {owner_key: new_uid} if current.get(owner_key) == old.uid else {}
    if user_key in current:
        labels |= {user_key: None, names.user_label(new_uid): current[user_key]}
    return labels
