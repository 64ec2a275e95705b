"""Rebuilds the status of a Component that finds the release of an earlier one with its name, as after a restore.

With the same seeds, times and numbers, its source renders the same manifests, so nothing restarts. Anybody who can
write Secrets could have planted the release, so its revisions count only if its record is signed.
"""

from collections.abc import Mapping, Sequence

from hooks.common.advice import Message
from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.common.times import format_time
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.ports import PassContext, Ports
from hooks.component.controllers.stores.conversion import read_history_names, read_index
from hooks.component.controllers.stores.releases import Release
from hooks.component.engine.decide.release.operation import last_operation
from hooks.component.engine.decide.rollback.history import kept_revisions
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.engine.observe.kinds import read_owner_and_kinds
from hooks.component.engine.observe.live import read_live_objects
from hooks.component.engine.report.outcome import RESTARTING, Outcome, StatusChanges
from hooks.component.model.annotations import applied_digest
from hooks.component.model.component import Component, history_size
from hooks.component.model.descriptions import may_hold_data
from hooks.component.model.faults import fail_if_stale
from hooks.component.model.names import LOCAL, ROLLBACK
from hooks.component.model.owners import OwnerId, is_owned_by, owner_id
from hooks.component.model.policies import DeletePolicy
from hooks.component.model.resources import COMPONENT, WORKLOAD_KINDS
from hooks.component.model.revisions import find_revision
from hooks.component.model.status import Gate, Item, OperationStage, OperationType, Phase, Revision
from hooks.component.stored.release import ReleaseRecord, read_items, release_secret_name
from hooks.component.stored.revision import find_revision_key


def with_former_cluster(component: Component, release: Release, target: TargetCluster) -> Component:
    """Lets the Component adopt what it had in the cluster of the backup. That cluster may still manage a remote one."""
    record, location = release.record, target.location
    if record is None or location.server != LOCAL:
        return component
    former = record.former_cluster if record.cluster == location.cluster_id else record.cluster
    return component._replace(former_cluster=former)


def needs_restore(component: Component, release: Release) -> bool:
    status = component.status
    has_past = status.createdAt or status.inventory or last_operation(status)
    return release.record is not None and release.record.uid != component.uid and not has_past


async def restore_status(context: PassContext) -> Outcome:
    """Takes over the restored objects. The operation continues only if the application exists.

    A rollback to a restored revision continues in any case, because an installation would apply what was rejected.
    """
    component, release, target, ports = context
    record, items = release.record, read_items(release.secret)
    assert record is not None, "`needs_restore` has checked that"
    owner, resources = await read_owner_and_kinds(component, target.client, ports.kube)
    former = owner_id(record.cluster, component.namespace, component.name)
    live: dict[Key, Raw] = {}
    # The former owner comes first, because an interrupted pass may still change an object's owner between the reads.
    possible_owners = [owner] if former.label == owner.label else [former, owner]
    for candidate in possible_owners:
        found = await read_live_objects(items, {}, candidate, resources, target.client)
        live |= {key: obj for key, obj in found.items() if is_owned_by(obj, candidate) and not is_deleting(obj)}
    is_installed = _is_installed(items, live)
    inventory = [item for item in items if is_installed and _has_run(item, record) and item.key not in live]
    # In the same cluster, the objects were left behind on purpose, so they must not be pruned.
    if component.former_cluster == record.cluster:
        await _take_objects(live, owner, resources, target)
        inventory += [_restored_item(item, live[item.key], ports) for item in items if item.key in live]
    is_signed = await ports.releases.is_signed(component, release)
    history = await _restore_history(context, record, is_signed=is_signed)
    rollback = record.operation.rollback
    continues = is_installed or bool(rollback and find_revision(history, rollback.to))
    # A new installation must not reuse the numbers of the history, or of approved revisions.
    has_numbers = continues or history or (is_signed and record.approvals)
    revision = max([record.revision, *(entry.revision for entry in history)]) if has_numbers else None
    fields = {
        "createdAt": format_time(record.created or ports.clock.now()),
        "revision": revision,
        "releaseService": record.service,
        "keyFingerprint": record.fingerprint,
        "processingDigest": None,
    }
    changes = StatusChanges(
        inventory=tuple(inventory),
        operation=record.operation if continues else None,
        release=record.release if continues and is_signed else None,
        history=history,
        gate=Gate(rules=record.rules) if is_signed else None,
        approvals=record.approvals if is_signed else None,
        handled_rollback=component.annotations.get(ROLLBACK, ""),
        fields=fields,
    )
    message = Message("Continuing the stored release of an earlier Component with this name")
    return RESTARTING._replace(message=message, changes=changes)


def _is_installed(items: Sequence[Item], live: Mapping[Key, Raw]) -> bool:
    """Secrets and data alone are no installation, because a backup may have only those and a deletion keeps them."""
    lasting = [item for item in items if item.phase not in (Phase.COMPLETED, Phase.SCHEDULED_FOR_DELETION)]
    workloads = [item for item in lasting if item.key[:2] in WORKLOAD_KINDS]
    others = [item for item in lasting if item.deletePolicy is DeletePolicy.DELETE and not may_hold_data(item.key)]
    return any(item.key in live for item in workloads or others or lasting)


def _has_run(item: Item, record: ReleaseRecord) -> bool:
    return item.phase is Phase.COMPLETED and record.operation.stage is OperationStage.DONE


async def _take_objects(
    live: Mapping[Key, Raw], owner: OwnerId, resources: ApiResources, target: TargetCluster
) -> None:
    """Changes only the owner's label and annotation."""
    others = ((resources.find(*key[:2]), obj) for key, obj in live.items() if not is_owned_by(obj, owner))
    patch = {"metadata": owner.metadata}
    for result in await run_concurrently(target.client.patch(kind, obj, patch) for kind, obj in others if kind):
        fail_if_stale(result)


def _restored_item(item: Item, live: Raw, ports: Ports) -> Item:
    """If the source no longer has the object, its data is pruned only after a confirmation."""
    changes = {"digest": str(applied_digest(live) or item.digest), "lastAppliedAt": ports.clock.now(), "vanished": True}
    return item.model_copy(update=changes | {"phase": Phase.CREATING})


async def _restore_history(context: PassContext, record: ReleaseRecord, *, is_signed: bool) -> tuple[Revision, ...]:
    """Returns the revisions that are intact, deletes the other Secrets, and reports a loss as an Event.

    An entry that never had a Secret is kept, so that no rollback skips it.
    """
    component, release, _, ports = context
    names = [*(entry.secret or "" for entry in record.revisions), *read_history_names(release.secret).values()]
    if not names and not (component.spec and component.spec.rollback):
        return ()
    secrets = await ports.revisions.find_secrets(component, record.uid, filter(None, names))
    recorded = list(record.revisions)
    if not is_signed:
        recorded = await read_index(component, secrets.values(), release.secret, ports.releases.key)
    expected = kept_revisions(recorded, history_size(component.raw) or 1)
    holders = secrets | {release_secret_name(component.name): release.secret}
    history = tuple(
        entry
        for entry in expected
        if entry.secret is None or find_revision_key(holders.get(entry.secret), entry.digest)
    )
    unused = secrets.keys() - {entry.secret for entry in history}
    await run_concurrently(ports.revisions.remove(component, name) for name in sorted(unused))
    if loss := _describe_loss(expected, history, record):
        ports.kube.record_event(component.raw, COMPONENT.kind, True, "HistoryLost", loss)
    return history


def _describe_loss(expected: list[Revision], history: tuple[Revision, ...], record: ReleaseRecord) -> str:
    if lost := [str(entry.revision) for entry in expected if entry not in history]:
        return f"These revisions were not restored, because their Secrets are missing or changed: {', '.join(lost)}"
    last = record.operation
    was_ready = last.type is not OperationType.INSTALL or last.stage is OperationStage.DONE
    if history or not was_ready:
        return ""
    return (
        "The history was not restored, so no rollback to an earlier revision is possible. The backup lacks the Secrets "
        "component-history-* or the operator's key, or those Secrets cannot be verified"
    )
