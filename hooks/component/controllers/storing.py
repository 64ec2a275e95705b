"""Stores what a pass is about to apply: its revision, the seeds of its values, and its operation.

If Kubernetes refuses the Secret, the Component continues without it and says so. Only Helm hooks that must be stored
make it stop. A pass that changes none of this writes nothing.
"""

import asyncio
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import cached_property

from hooks.common.kube_types.results import RequestFailed, RequestRefused
from hooks.component.controllers.desired.own_objects import looks_up_own_secret, lookups_of
from hooks.component.controllers.desired.revision import Desired
from hooks.component.controllers.ports import PassContext
from hooks.component.controllers.stores.releases import Release, point_at
from hooks.component.engine.decide.applying.records import build_record
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.digest import digest, short_digest
from hooks.component.model.faults import FaultError
from hooks.component.model.gate import is_used
from hooks.component.model.policies import ReconcilePolicy
from hooks.component.model.resources import COMPONENT
from hooks.component.model.revisions import valid_entries
from hooks.component.model.status import HOOKS_PENDING, Item, Operation, OperationStage, Phase, Revision, StoredRelease
from hooks.component.stored.release import (
    MAX_SECRET_BYTES,
    NOTES_KEY,
    OBJECTS_KEY,
    RECORD_KEY,
    SEALED_KEY,
    SIGNATURE_KEY,
    VALUES_KEY,
    BegunOperation,
    PrivateState,
    ReleaseRecord,
    check_hook_size,
    digest_of,
    pack_json,
    read_by_digest,
    read_part,
    read_record,
    release_secret_name,
)
from hooks.component.stored.revision import SEALED_PREFIX, StoredRevision, pack_revision

_NO_REPAIR = "so nothing is repaired while an upgrade cannot start"
_DROPPED = {"phase": Phase.SCHEDULED_FOR_DELETION, "digest": "", "since": None, "settled": False}


class ReleaseWriter:
    """Stores the release of one pass. Afterwards, `status` and `history` are what the Component's status must say."""

    def __init__(self, context: PassContext, desired: Desired) -> None:
        component = self._component = context.component
        self._ports = context.ports
        self._desired = desired
        self._name = release_secret_name(component.name)
        self._before = component.status.release or StoredRelease()
        self._stored: tuple[Operation, Sequence[Revision]] | None = None
        self._begun: BegunOperation | None = None
        self.release = context.release
        self.status = self._before.model_copy(update={"repaired": ()})
        self.history = component.status.history
        self.is_recoverable = False
        """The Secret has the begun operation with a signature, so a lost reply loses nothing."""

    async def store(self, operation: Operation, begun: BegunOperation | None = None) -> Operation:
        """Returns the operation with which the pass continues. Raises `RequestFailed` if it must not continue."""
        self._begun, self._stored = begun, (operation, self.history)
        is_at_rest = self._is_read_from_secret and self._desired.operation.stage is OperationStage.DONE
        if is_at_rest and not (self._is_record_outdated and self._is_stored(operation)):
            return operation
        try:
            if self._needs_hooks(operation):
                await self._check_hooks()
            await self._store(operation)
        except RequestRefused as error:
            failure = error.failure
            has_hooks = self._is_stored(operation) or operation.storedHooks not in (None, HOOKS_PENDING)
            if self._needs_hooks(operation) and not has_hooks:
                text = f"cannot store the hooks in the Secret {self._name}: {failure.text}"
                raise RequestFailed(failure._replace(text=text)) from None
            status = self.status if self._is_stored(operation) else StoredRelease(applied=self._find_applied(operation))
            problem = f"The Secret {self._name} cannot be written, {_NO_REPAIR}: {failure.text}"
            self.status = status.model_copy(update={"problem": problem})
            return operation
        return operation.model_copy(update={"storedHooks": None})

    async def store_finished(self, operation: Operation, history: tuple[Revision, ...]) -> None:
        """Notes that the operation has finished, and its entry in the history. If that fails, the next pass does it."""
        self.history = history
        if self._stored != (operation, history):
            with suppress(RequestFailed):
                await self.store(operation, self._begun)

    @property
    def _is_read_from_secret(self) -> bool:
        return self._desired.is_held and not self._desired.is_rotated

    @property
    def _is_record_outdated(self) -> bool:
        """A release can wait for long. Meanwhile, the Component may be restored, or get other rules."""
        record, component = self.release.record, self._component
        return record is not None and (record.uid, record.rules) != (component.uid, component.gate.rules)

    def _needs_hooks(self, operation: Operation) -> bool:
        """Says whether a later pass cannot get the Helm hooks from a render: for a deletion, or because of lookups."""
        return bool(operation.deleteHooksIn or (self._desired.hooks and lookups_of(self._desired.rendered)))

    async def _check_hooks(self) -> None:
        """Hooks that were encrypted with a key that is lost by now must be stored again."""
        if pointer := point_at(self._component, self.status.hooks or self.status.target):
            try:
                await self._ports.releases.check(self._component, self.release, pointer)
            except FaultError:
                self.status = self.status.model_copy(update={"render": None})

    async def _store(self, operation: Operation) -> None:
        component, desired, old = self._component, self._desired, self.release.record
        # If the reply of the finishing pass was lost, going back would make two passes undo each other's writes.
        finished = operation.with_stage(OperationStage.DONE)
        if old and old.operation == _lasting_operation(finished):
            operation = finished
        parts = await self._pack_private()
        if desired.revision.notes:
            parts[NOTES_KEY] = pack_json([desired.revision.notes])
        is_stored = self._is_stored(operation) and self._begun is None
        parts[OBJECTS_KEY] = read_part(self.release.secret, OBJECTS_KEY)
        if not is_stored:
            parts[OBJECTS_KEY] = _pack_records(desired, component.status.inventory)
        status = await self._add_revisions(parts, operation)
        history = tuple(self._without_lost(entry, parts) for entry in self.history)
        await self._write(parts, await self._build_record(operation, status, history))
        if old is None and self.status.target:
            text = f"The Secret {self._name} was missing, damaged or outdated, and was written again"
            self._ports.kube.record_event(component.raw, COMPONENT.kind, True, "ReleaseLost", text)
        self.status, self.history = status, history

    async def _write(self, parts: dict[str, bytes], record: ReleaseRecord) -> None:
        """Neither the signature nor an operation that the status has by now is worth a write of its own."""
        component, store, old = self._component, self._ports.releases, self.release.record
        stored = {key: read_part(self.release.secret, key) for key in (self.release.secret or {}).get("data") or ()}
        contents = {key: part for key, part in stored.items() if key not in (RECORD_KEY, SIGNATURE_KEY)}
        if old and contents == parts and old.model_copy(update={"begun": None}) == record:
            return
        parts[RECORD_KEY] = record.pack()
        if signature := await store.sign(component, parts):
            parts[SIGNATURE_KEY] = signature
        secret = await store.write(component, self.release, parts)
        self.release = Release(secret, read_record(secret), self._desired.private)
        self.is_recoverable = bool(signature and record.begun)

    async def _build_record(
        self, operation: Operation, status: StoredRelease, history: Sequence[Revision]
    ) -> ReleaseRecord:
        component, desired, old = self._component, self._desired, self.release.record
        lasting = _lasting_operation(operation)
        # Many revisions change nothing that is rendered, and are not worth a write.
        is_same = old is not None and (old.uid, old.operation) == (component.uid, lasting)
        withholds_notes = bool(desired.rendered.notes) and not desired.revision.notes
        if desired.is_held and old:
            withholds_notes = old.withholds_notes
        return ReleaseRecord(
            uid=component.uid,
            cluster=await self._ports.kube.cluster_id(),
            former_cluster=component.former_cluster,
            revision=old.revision if old and is_same else max(component.status.revision or 1, operation.revision),
            created=component.created,
            service=component.status.releaseService,
            fingerprint=desired.seed_fingerprint or component.status.keyFingerprint,
            operation=lasting,
            withholds_notes=withholds_notes,
            looks_up_secrets=self._looks_up_secrets(operation),
            release=status,
            revisions=tuple(valid_entries(history)),
            rules=component.gate.rules,
            approvals=tuple(filter(is_used, component.status.approvals)),
            begun=self._begun,
        )

    def _looks_up_secrets(self, operation: Operation) -> bool | None:
        """Only a render knows that. Learning it about an operation that is already stored is not worth a write."""
        old = self.release.record
        if operation.rollback:
            return None
        if self._desired.is_held:
            return old.looks_up_secrets if old and old.operation.revision == operation.revision else None
        if old and old.looks_up_secrets is None and old.operation == _lasting_operation(operation):
            return None
        return looks_up_own_secret(self._desired.rendered, self._component)

    async def _pack_private(self) -> dict[str, bytes]:
        desired, release = self._desired, self.release
        if desired.private == PrivateState():
            return {}
        stored = {key: part for key in (VALUES_KEY, SEALED_KEY) if (part := read_part(release.secret, key))}
        is_unchanged = desired.private == release.private and (VALUES_KEY in stored) == desired.stays_in_namespace
        if is_unchanged and release.record and release.record.uid == self._component.uid:
            return stored
        packed = desired.private.pack()
        sealed = {SEALED_KEY: await self._ports.releases.seal(self._component, packed)}
        return sealed | ({VALUES_KEY: packed} if desired.stays_in_namespace else {})

    async def _add_revisions(self, parts: dict[str, bytes], operation: Operation) -> StoredRelease:
        """Adds the revisions as far as they fit, the running one first. Returns their digests."""
        if self._is_stored(operation):
            target, hooks = (_add_part(parts, self._read(digest)) for digest in (self.status.target, self.status.hooks))
        else:
            revision = (await self._desired.prepare_stored()).with_hooks(self._desired.kept_hooks)
            target, hooks = _add_part(parts, await self._pack_revision(revision._replace(operation=None))), None
            if target is None and self._needs_hooks(operation):
                check_hook_size(revision.parts.hooks)
                only_hooks = StoredRevision(revision.parts.hooks, (), revision.namespace)
                hooks = _add_part(parts, await self._pack_revision(only_hooks))
        applied = _add_part(parts, self._read(self._find_applied(operation)))
        in_history = (entry.digest for entry in reversed(self.history) if entry.secret == self._name)
        # If the reply is lost, the status still points at the revision before this one.
        for other in (*in_history, self._before.target, self._before.hooks):
            _add_part(parts, self._read(other))
        problem = f"The manifests take more than {MAX_SECRET_BYTES >> 10} KiB when compressed, {_NO_REPAIR}"
        return StoredRelease(
            revision=operation.revision,
            render=self._render,
            target=target,
            applied=applied,
            hooks=hooks,
            problem=None if target else problem,
        )

    @cached_property
    def _render(self) -> str:
        """Identifies the manifests. That costs little, because most objects have a digest of their own."""
        desired = self._desired
        if self._is_read_from_secret and self._before.render and self._before.revision == desired.operation.revision:
            return self._before.render
        hooks = desired.kept_hooks or desired.revision.parts.hooks
        return short_digest(sorted(map(_identify, desired.objects.values())), hooks, desired.stays_in_namespace)

    def _is_stored(self, operation: Operation) -> bool:
        """Says whether the Secret has this revision already, or has been found too small for it."""
        status = self.status
        is_same = (status.revision, status.render) == (operation.revision, self._render)
        is_intact = all(map(self._read, filter(None, (status.target, status.hooks))))
        lacks_hooks = self._needs_hooks(operation) and not (status.target or status.hooks)
        return is_same and is_intact and not lacks_hooks and self.release.record is not None

    def _find_applied(self, operation: Operation) -> str | None:
        """Returns the digest of the revision that finished last, while this operation is unfinished."""
        before, last = self._before, self._component.status.operation
        if operation.stage is OperationStage.DONE or last is None:
            return None
        if last.stage is OperationStage.DONE:
            return before.target
        if before.applied:
            return before.applied
        # None has finished yet, so the revision that this one replaces has to do.
        is_replaced = (before.revision, before.render) != (operation.revision, self._render)
        return before.target if is_replaced else None

    def _without_lost(self, entry: Revision, parts: Mapping[str, bytes]) -> Revision:
        if entry.secret != self._name or entry.digest in parts:
            return entry
        message = f"the Secret {self._name} was lost, or has no room for it"
        return entry.model_copy(update={"secret": None, "digest": None, "message": message})

    def _read(self, digest: str | None) -> bytes | None:
        return read_by_digest(self.release.secret, digest)

    async def _pack_revision(self, revision: StoredRevision) -> bytes:
        packed = await asyncio.to_thread(pack_revision, revision, self._component.redactor)
        if self._desired.stays_in_namespace and not self._desired.revision.has_foreign_secrets:
            return packed
        return SEALED_PREFIX + await self._ports.releases.seal(self._component, packed)


def _add_part(parts: dict[str, bytes], part: bytes | None) -> str | None:
    """Adds the part under its digest if there is room for it, and returns that digest."""
    if part is None:
        return None
    name = digest_of(part)
    if sum(map(len, (parts | {name: part}).values())) > MAX_SECRET_BYTES:
        return None
    parts[name] = part
    return name


def _lasting_operation(operation: Operation) -> Operation:
    """Leaves out what only the status can vouch for, and the progress, which would cost a write for each step."""
    stage = operation.stage if operation.stage is OperationStage.DONE else OperationStage.PRE_HOOKS
    rollback = operation.rollback
    if rollback and rollback.is_automatic:
        rollback = rollback.model_copy(update={"failure": ""})
    forgotten = {"processingDigest": None, "storedHooks": None, "deleteHooksIn": (), "retries": 0, "result": None}
    progress = {"stage": stage, "nothingWritten": False, "allWritten": False, "converted": None}
    return operation.model_copy(update=forgotten | progress | {"rollback": rollback})


def _identify(obj: Dependent) -> str:
    follows_manifest = obj.reconcile is ReconcilePolicy.ON_OBJECT_CHANGE and not obj.stands_for
    return obj.digest if follows_manifest else digest(obj.body)


def _pack_records(desired: Desired, inventory: Sequence[Item]) -> bytes:
    """Only an object that is deleted after its run keeps its digest, which a restore cannot read from the object.

    The dropped objects are included, because their pruning can wait for long.
    """
    records = []
    for obj in (obj for obj in desired.objects.values() if not obj.unmanaged):
        runs_once = obj.tracks_result or obj.purge_order is not None
        changes = {"phase": Phase.COMPLETED} if runs_once else {"digest": "", "phase": Phase.READY}
        records.append(build_record(obj).model_copy(update=changes))
    dropped = (item for item in inventory if item.key not in desired.objects and item.lastAppliedAt)
    records += (item.model_copy(update=_DROPPED) for item in dropped if not item.keptFor)
    return pack_json([item.model_dump(mode="json", exclude_defaults=True) for item in records])
