"""Replaces an object whose deletion is on hold by a new one that has the same cloud resource.

Kubernetes cannot remove a deletionTimestamp. The operator's records on an object count only with its UID, which is not
known before it exists. So the new object starts suspended, and gets the records in a second step. Each step can be
repeated.
"""

from __future__ import annotations

from hooks.aruba.engine.read.status import CREATED
from hooks.aruba.model import annotations as names
from hooks.aruba.model.phases import API_VERSION
from hooks.cli.release.one_object import parts
from hooks.cli.shared.cluster import at
from hooks.cli.shared.hierarchy import Member, member
from hooks.cli.shared.objects import ATTEMPTS, MANAGER, CommandError, Objects
from hooks.cli.undelete.holding import HOLD, without_hold
from hooks.kube.answers import body, trouble
from hooks.kube.wire import JSON
from hooks.meta.objects import ObjectMeta, Raw
from hooks.meta.outcomes import KubeFailure

KEPT = frozenset({"origin", "account", "installation", "appliedSpec", "defaultedFields"})
KEPT_ENDINGS = ("ID", "IDs", "Reference")


async def check_replaceable(objects: Objects, old: Member) -> None:
    """Makes sure that the old object can go, and that rights, schema and admission allow the new one."""
    if others := parts(objects.catalog[old.key.kind], old.raw).others:
        raise CommandError(f"{old.key} has finalizers of other programs: remove {', '.join(others)} first")
    await _create(objects, old, dryRun="All")


async def replace(objects: Objects, old: Member) -> None:
    """Removes the old object, and hands its resource to a new one, even if a GitOps tool creates that first."""
    await objects.change(old, _released)
    new = await _create(objects, old) or await objects.get(old.key)
    if new is None or new.uid == old.uid:
        raise CommandError(f"{old.key} changed while it was being replaced")
    if old.resource_id and names.UNDELETE in new.annotations and not new.deleting:
        await _copy_status(objects, old, new)
    await objects.change(new, lambda live: _inheritance(old, live))


async def _copy_status(objects: Objects, old: Member, new: Member) -> None:
    """Copies what only the status knows, if the user may. Without it, the operator acts as after a lost status."""
    known = {name: value for name, value in old.raw["status"].items() if name in KEPT or name.endswith(KEPT_ENDINGS)}
    for _ in range(ATTEMPTS):
        live = await objects.until(new.key, lambda one: one.suspended)
        if live is None or live.uid != new.uid or live.resource_id:
            return
        fence = {"resourceVersion": live.raw["metadata"]["resourceVersion"]}
        answer = await objects.cluster.patch(
            f"{objects.path(new.key)}/status", {"metadata": fence, "status": known}, MANAGER
        )
        if isinstance(answer, KubeFailure) and answer.permanent:
            return
        await objects.cluster.clock.sleep(1)  # the reply of a pass that is still running can replace the status
    raise CommandError(f"cannot write the status of {new.key}")


def _released(live: Member) -> Raw:
    if live.deletion_sent or live.annotations.get(names.MODE) != HOLD[names.MODE]:
        raise CommandError(f"somebody removed {names.MODE} from {live.key}, so its deletion continues")
    return {"finalizers": []}


async def _create(objects: Objects, old: Member, **query: str) -> Member | None:
    """Returns the new object, or None if the name is taken. The API server checks the name last.

    Kubernetes' own owner references are left out: if such an owner is gone, the new object would be deleted at once.
    """
    data = old.raw["metadata"]
    metadata = {name: data[name] for name in ("name", "namespace", "labels", "finalizers") if name in data}
    metadata["annotations"] = {**old.annotations, names.SUSPEND: "true"}
    content = {"apiVersion": API_VERSION, "kind": old.key.kind, "metadata": metadata, "spec": old.raw.get("spec")}
    path, query = objects.path(old.key._replace(name="")), {"fieldManager": MANAGER, **query}
    answer = await objects.cluster.ask("POST", path, query=query, content=content, media=JSON)
    if not isinstance(answer, KubeFailure):
        if answer.status_code == 409:
            return None
        if answer.is_success:
            return member(objects.catalog[old.key.kind], body(answer))
        answer = trouble(answer)
    raise CommandError(f"cannot create {old.key} again: {answer.text}")


def _inheritance(old: Member, new: Member) -> Raw:
    """Returns the metadata that makes the new object the owner of the resource; nothing if it has another one."""
    before, after = (ObjectMeta.model_validate(one.raw["metadata"]) for one in (old, new))
    if names.create_attempt(after).at or names.created_id(after) or new.resource_id not in ("", old.resource_id):
        return {}
    values = {name: value for name in names.WRITTEN if (value := names.recorded_value(before, name)) is not None}
    if old.resource_id and at(old.raw, "status", "origin") == CREATED:
        values.setdefault(names.CREATED_ID, old.resource_id)
    if names.CREATED_ID in values or names.create_attempt(before).at:
        values[names.OWNER_TAG] = names.tag_of(before)
    records = {name: f"{value} {new.uid}" for name, value in values.items()}
    if old.resource_id and names.CREATED_ID not in values:
        records[names.RESOURCE_ID] = old.resource_id
    if names.UNDELETE not in new.annotations or new.deleting:
        return {"annotations": records}
    # With the earlier field managers, the next server-side apply has no conflict with this command.
    managers = [entry for entry in old.raw["metadata"].get("managedFields") or () if not entry.get("subresource")]
    return {"annotations": {**records, **without_hold(old)}, "managedFields": managers}


async def relabel(objects: Objects, user: Member, old: Member, new: Member) -> None:
    """Points the labels of a dependent to the new object, whose next deletion finds it only by them."""
    owner, uses = f"{names.OWNER_LABEL}{old.key.kind.lower()}", names.user_label(old.uid)
    present = user.raw["metadata"].get("labels") or {}
    labels: Raw = {owner: new.uid} if present.get(owner) == old.uid else {}
    if uses in present:
        labels |= {uses: None, names.user_label(new.uid): present[uses]}
    if labels:
        await objects.change(user, lambda _: {"labels": labels})
