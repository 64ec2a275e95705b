"""Stores what a pass is about to apply: its manifests, its Helm hooks, the seeds of its values, and its operation.

If Kubernetes refuses the Secret, the Component continues without it and says so. Only Helm hooks that must be stored
make it stop. A pass that changes none of this writes nothing.
"""

import asyncio
from collections.abc import Iterable
from contextlib import suppress

from hooks.common.kube_types.results import RequestFailed, RequestRefused
from hooks.component.controllers.desired.notes import may_store_notes
from hooks.component.controllers.desired.own_objects import looks_up_own_secret
from hooks.component.controllers.desired.rendering import Desired
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.stores.releases import SEALED_PREFIX, Release
from hooks.component.engine.decide.applying.reapply import reapply_time
from hooks.component.engine.decide.applying.records import build_record
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.helm_hooks import split_hooks
from hooks.component.model.component import Component
from hooks.component.model.digest import digest, short_digest
from hooks.component.model.policies import ReconcilePolicy
from hooks.component.model.resources import COMPONENT
from hooks.component.model.revisions import valid_entries
from hooks.component.model.status import Operation, OperationStage, Phase, StoredRelease
from hooks.component.stored.manifests import pack_manifests
from hooks.component.stored.release import (
    MAX_SECRET_BYTES,
    NOTES_KEY,
    OBJECTS_KEY,
    RECORD_KEY,
    SEALED_HOOKS_PREFIX,
    SEALED_KEY,
    VALUES_KEY,
    PrivateState,
    ReleaseRecord,
    digest_of,
    pack_json,
    read_by_digest,
    read_part,
    read_record,
    release_secret_name,
)

_NO_REPAIR = "so nothing is repaired while an upgrade cannot start"


class ReleaseWriter:
    """Stores the release of one pass. `status` is what the Component's status must say about it afterwards."""

    def __init__(self, component: Component, desired: Desired, release: Release, ports: Ports) -> None:
        self._component = component
        self._desired = desired
        self._release = release
        self._ports = ports
        self._hooks: bytes | None = None
        self._stored_operation: Operation | None = None
        self.status = component.status.release or StoredRelease()

    async def store(self, operation: Operation, hooks: bytes | None = None) -> None:
        """`hooks` are packed Helm hooks that must be stored. Raises `RequestFailed` if the pass must not continue."""
        self._hooks, self._stored_operation = hooks or self._hooks, operation
        if hooks is None and (self._waits_for_reapply(operation) or self._is_finished_and_held()):
            return
        try:
            await self._store(operation)
        except RequestRefused as error:
            name, failure = release_secret_name(self._component.name), error.failure
            if hooks:
                text = f"cannot store the hooks in the Secret {name}: {failure.text}"
                raise RequestFailed(failure._replace(text=text)) from None
            problem = f"The Secret {name} cannot be written, {_NO_REPAIR}: {failure.text}"
            self.status = self.status.model_copy(update={"problem": problem})

    def _is_finished_and_held(self) -> bool:
        """Says whether the manifests come from this Secret, so that there is nothing to add."""
        return self._desired.is_held and self._desired.operation.stage is OperationStage.DONE

    def _waits_for_reapply(self, operation: Operation) -> bool:
        """Says whether the release is deferred until the next reapply. Values that cannot be derived do not wait."""
        status, desired, now = self._component.status, self._desired, self._ports.clock.now()
        is_unstored = status.release is None and self._release.secret is None
        is_deferred = operation.facts.defersRelease and is_unstored
        if not is_deferred or not desired.rendered.generated.follows_positions:
            return False
        written = [item for item in status.inventory if item.lastAppliedAt and item.key in desired.objects]
        times = [reapply_time(item, desired.objects[item.key].reapply_interval, now) for item in written]
        return bool(times) and all(times)

    async def store_finished(self, operation: Operation) -> None:
        """Notes that the operation has finished. If that fails, the next pass does it."""
        if self._stored_operation != operation:
            with suppress(RequestFailed):
                await self.store(operation)

    async def _store(self, operation: Operation) -> None:
        component, release, last = self._component, self._release, self._component.status.operation
        # If the reply of the finishing pass was lost, going back would make two passes undo each other's writes.
        finished = operation.with_stage(OperationStage.DONE)
        if release.record and release.record.operation == _lasting_operation(finished):
            operation = finished
        parts = {RECORD_KEY: await self._pack_record(operation)} | await self._pack_private()
        if self._desired.rendered.notes and may_store_notes(component, self._desired):
            parts[NOTES_KEY] = pack_json([self._desired.rendered.notes])
        elif self._desired.is_held and (notes := read_part(release.secret, NOTES_KEY)):
            parts[NOTES_KEY] = notes
        # The hooks of the last operation stay until the status names the new ones.
        digests = [operation.storedHooks, last.storedHooks if last and operation.storedHooks else None]
        for hooks_digest in filter(None, digests):
            parts |= await self._pack_hooks(hooks_digest)
        is_stored = operation.storedHooks in parts or f"{SEALED_HOOKS_PREFIX}{operation.storedHooks}" in parts
        if operation.storedHooks and not is_stored:
            parts |= await self._ports.releases.find_missing_hooks(component, operation.storedHooks)
        status = await self._add_manifests(parts, operation)
        secret = await self._ports.releases.write(component, release, parts)
        if release.record is None and self.status.target:
            name = release_secret_name(component.name)
            text = f"The Secret {name} was missing, damaged or outdated, and was written again"
            self._ports.kube.record_event(component.raw, COMPONENT.kind, True, "ReleaseLost", text)
        self._release, self.status = Release(secret, read_record(secret), self._desired.private), status

    async def _pack_hooks(self, hooks_digest: str) -> dict[str, bytes]:
        """Returns the part with these hooks: the new one, or else the one that is stored."""
        secret, sealed_key = self._release.secret, SEALED_HOOKS_PREFIX + hooks_digest
        if self._hooks is None or digest_of(self._hooks) != hooks_digest:
            stored = {hooks_digest: read_by_digest(secret, hooks_digest), sealed_key: read_part(secret, sealed_key)}
            return {key: part for key, part in stored.items() if part}
        # Hooks that are already stored without encryption are not worth a write.
        if self._desired.has_foreign_secrets and not read_by_digest(secret, hooks_digest):
            return {sealed_key: await self._ports.releases.seal(self._component, self._hooks)}
        return {hooks_digest: self._hooks}

    async def _pack_record(self, operation: Operation) -> bytes:
        component, desired, old = self._component, self._desired, self._release.record
        cluster = await self._ports.kube.cluster_id()
        lasting = _lasting_operation(operation)
        # Many revisions change nothing that is rendered, and are not worth a write.
        is_same = old is not None and (old.uid, old.operation) == (component.uid, lasting)
        # Learning this about an operation that is already stored is not worth a write either.
        is_unknown = operation.rollback or desired.is_held or (old and is_same and old.looks_up_secrets is None)
        looks_up_secrets = None if is_unknown else looks_up_own_secret(desired.rendered, component)
        history = {entry.revision: entry.secret for entry in valid_entries(component.status.history) if entry.secret}
        record = ReleaseRecord(
            uid=component.uid,
            cluster=cluster,
            former_cluster=component.former_cluster,
            revision=old.revision if old and is_same else max(component.status.revision or 1, operation.revision),
            created=component.created,
            service=component.status.releaseService,
            fingerprint=desired.seed_fingerprint or component.status.keyFingerprint,
            operation=lasting,
            withholds_notes=bool(desired.rendered.notes) and not may_store_notes(component, desired),
            looks_up_secrets=looks_up_secrets,
            history=old.history if old and is_same else history,
        )
        return record.pack()

    async def _pack_private(self) -> dict[str, bytes]:
        desired, release = self._desired, self._release
        if desired.private == PrivateState():
            return {}
        stored = {key: part for key in (VALUES_KEY, SEALED_KEY) if (part := read_part(release.secret, key))}
        is_unchanged = desired.private == release.private and (VALUES_KEY in stored) == desired.stays_in_namespace
        if is_unchanged and release.record and release.record.uid == self._component.uid:
            return stored
        packed = desired.private.pack()
        sealed = {SEALED_KEY: await self._ports.releases.seal(self._component, packed)}
        return sealed | ({VALUES_KEY: packed} if desired.stays_in_namespace else {})

    async def _add_manifests(self, parts: dict[str, bytes], operation: Operation) -> StoredRelease:
        """Adds the manifests as far as they fit, first those of the running version. Returns their digests."""
        secret, before, last = self._release.secret, self.status, self._component.status.operation
        render = _identify(self._desired.objects.values(), self._desired.stays_in_namespace)
        is_same = before.render == render and self._release.record is not None
        target = read_by_digest(secret, before.target) if is_same else None
        if target is None and not (is_same and before.target is None):  # otherwise it was too large last time
            target = await self._pack_manifests()
        parts[OBJECTS_KEY] = read_part(secret, OBJECTS_KEY) if is_same else _pack_records(self._desired)
        begins = last is not None and last.stage is OperationStage.DONE and before == self._component.status.release
        # With new objects, the status has the new operation one pass before its release is stored.
        running = before.target if begins or not (before.applied or is_same) else before.applied
        applied = None if operation.stage is OperationStage.DONE else read_by_digest(secret, running)
        stored = []
        for part in (applied, target):
            fits = part is not None and _size(parts | {digest_of(part): part}) <= MAX_SECRET_BYTES
            parts |= {digest_of(part): part} if part and fits else {}
            stored.append(digest_of(part) if part and fits else None)
        # Next to the running version there may be no room yet. The manifests are then packed again at the end.
        is_final = stored[1] is not None or stored[0] is None
        problem = f"The manifests take more than {MAX_SECRET_BYTES >> 10} KiB when compressed, {_NO_REPAIR}"
        return StoredRelease(
            render=render if is_final else None,
            applied=stored[0],
            target=stored[1],
            problem=problem if is_final and stored[1] is None else None,
        )

    async def _pack_manifests(self) -> bytes:
        component, rendered = self._component, self._desired.rendered
        objects = split_hooks(rendered.objects, chart=rendered.crds is not None).objects
        manifests = (await self._desired.prepare_stored())._replace(objects=objects)
        packed = await asyncio.to_thread(pack_manifests, manifests, component.redactor)
        if self._desired.stays_in_namespace and not self._desired.has_foreign_secrets:
            return packed
        return SEALED_PREFIX + await self._ports.releases.seal(component, packed)


def _lasting_operation(operation: Operation) -> Operation:
    """Leaves out what only the status can vouch for, and the progress, which would cost a write for each step."""
    stage = operation.stage if operation.stage is OperationStage.DONE else OperationStage.PRE_HOOKS
    rollback = operation.rollback
    if rollback and rollback.is_automatic:
        rollback = rollback.model_copy(update={"failure": ""})
    forgotten = {"processingDigest": None, "storedHooks": None, "deleteHooksIn": (), "retries": 0, "result": None}
    progress = {"stage": stage, "nothingWritten": False, "allWritten": False, "converted": None}
    return operation.model_copy(update=forgotten | progress | {"rollback": rollback})


def _identify(dependents: Iterable[Dependent], stays_in_namespace: bool) -> str:
    """Returns a digest of the manifests. It costs little, because most objects have a digest of their own."""

    def content(obj: Dependent) -> str:
        follows_manifest = obj.reconcile is ReconcilePolicy.ON_OBJECT_CHANGE and not obj.stands_for
        return obj.digest if follows_manifest else digest(obj.body)

    return short_digest(sorted(map(content, dependents)), stays_in_namespace)


def _pack_records(desired: Desired) -> bytes:
    """Only an object that is deleted after its run keeps its digest, which a restore cannot read from the object."""
    records = []
    for obj in (obj for obj in desired.objects.values() if not obj.unmanaged):
        runs_once = obj.tracks_result or obj.purge_order is not None
        changes = {"phase": Phase.COMPLETED} if runs_once else {"digest": "", "phase": Phase.READY}
        records.append(build_record(obj).model_copy(update=changes).model_dump(mode="json", exclude_defaults=True))
    return pack_json(records)


def _size(parts: dict[str, bytes]) -> int:
    return sum(map(len, parts.values()))
