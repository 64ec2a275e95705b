"""Writes the connection Secret, restores it, and deletes those under earlier names.

The status names a Secret before it is created, so that none is left behind if the reply of a pass is lost.
"""

from __future__ import annotations

from base64 import b64decode, b64encode
from typing import NamedTuple

from hooks.aruba.engine.act.stale import Doubt, before_output
from hooks.aruba.engine.decide import connection as decide
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.fingerprint import Fingerprint
from hooks.aruba.engine.read.secrets import allow_secrets, read_secret, rotated_key
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.marks import CONNECTION
from hooks.aruba.model.output import Accepted, Download, Written
from hooks.aruba.model.ports import Outputs, Ports
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure, Stale

WAITING, UNAVAILABLE, CONFLICT = "WaitingForSecret", "SecretUnavailable", "SecretConflict"


class Connection(NamedTuple):
    """What became of the Secret. With a `reason`, the object is not Ready; a `text` without one is only a note."""

    written: Written
    reason: str = ""
    text: str = ""


class _Missing(NamedTuple):
    """Why the confidential value is not known. `keeps`: the value in the Secret may still be right."""

    text: str
    keeps: bool = False


async def connect(step: Step, ctx: Assessment, ports: Ports, deadline: Deadline) -> Connection | Doubt:
    """Returns None if there is nothing to report: no Secret is wanted, or the pass may not touch it."""
    if ctx.kind.output is None or ports.outputs is None or ctx.goal is not Goal.KEEP or ctx.references.spec is None:
        return None
    name, written = decide.wanted_name(ctx), decide.recorded(ctx)
    if not (name or written.names) or ctx.managed_by or ctx.policies.suspended:
        return None
    if ctx.policies.observing:
        text = f"the mode is observe, so the operator does not write the Secret {name} of spec.connectionSecret"
        return Connection(written, "" if written.version else WAITING, text) if name else None
    name = "" if decide.is_void(step, ctx, ctx.kind.output) else name
    writer = _Writer(ctx, name, ports, ports.outputs, deadline)
    if not name:
        return await writer.delete_others(written)
    if name not in written.names:
        return await writer.announce()
    return await writer.write() if decide.may_write(step, ctx) else None


class _Writer:
    def __init__(self, ctx: Assessment, name: str, ports: Ports, outputs: Outputs, deadline: Deadline) -> None:
        assert ctx.kind.output is not None, "only such a kind has a Secret"
        self._ctx, self._output, self._kube, self._deadline = ctx, ctx.kind.output, ports.kube, deadline
        self._secrets, self._download = outputs
        self._namespace, self._name = ctx.parent.metadata.namespace or "", name
        self._before = decide.recorded(ctx)
        self._secret = f"the Secret {self._namespace}/{self._name} of spec.connectionSecret"
        self._checked = False

    async def announce(self) -> Connection:
        """Forgets the earlier names that led to no Secret, so that the list stays short."""
        names = []
        for name in self._before.names:
            found = await self._secrets.get(self._namespace, name, self._deadline)
            if self._may_be_ours(found):
                names.append(name)
        written = self._before.model_copy(update={"names": (*names, self._name)})
        return Connection(written, WAITING, f"the operator writes {self._secret} next")

    def _may_be_ours(self, found: Raw | KubeFailure | None) -> bool:
        if isinstance(found, KubeFailure):  # without the right, the operator never wrote this Secret
            return not found.permanent or bool(self._before.version)
        return found is not None and decide.is_ours(self._ctx, found)

    async def write(self) -> Connection | Doubt:
        live = await self._secrets.get(self._namespace, self._name, self._deadline)
        if isinstance(live, dict) and not decide.is_ours(self._ctx, live) and decide.may_take(self._ctx, live):
            return await self._take(live)
        if isinstance(live, KubeFailure):
            return self._refused(live)
        if live is not None and not decide.is_ours(self._ctx, live):
            text = f"{self._secret} exists, and does not belong to this object: choose another name, or delete it"
            return Connection(self._before, CONFLICT, text)
        values = decide.plain_values(self._ctx, self._output)
        if isinstance(values, str):
            return Connection(self._before, WAITING, f"{self._secret} is written as soon as {values}")
        key = self._output.confidential
        if why := decide.withheld(self._ctx, key):
            return await self._store(live, values, Written(), f"{self._secret} has no {key.key}, because {why}")
        return await self._complete(live, values, key)

    async def _take(self, live: Raw) -> Connection | Doubt:
        """Becomes the owner of the Secret, so that it is not deleted with the earlier object, and then writes it."""
        if doubt := await self._check():
            return doubt
        taken = await self._secrets.set_owners(live, self._new({})["metadata"]["ownerReferences"], self._deadline)
        if isinstance(taken, KubeFailure):
            return self._refused(taken, written=True)
        return taken if isinstance(taken, Stale) else await self.write()

    async def _complete(
        self, live: Raw | None, values: dict[str, bytes], key: Accepted | Download
    ) -> Connection | Doubt:
        """Adds the confidential value: that of an untouched Secret, unless a new one is due."""
        intact = live if live is not None and decide.version_of(live) == self._before.version else {}
        names = [key.key, *(dict(key.more) if isinstance(key, Download) else ())]
        old = {name: b64decode(text) for name in names if (text := (intact.get("data") or {}).get(name))}
        if old and not decide.is_due(self._ctx, key):
            return await self._store(live, values | old, self._before)
        new = await self._check() or await (self._accepted(key) if isinstance(key, Accepted) else self._downloaded(key))
        if isinstance(new, dict):
            written = Written(source=decide.source_of(self._ctx, key), time=self._ctx.now.replace(microsecond=0))
            return await self._store(live, values | new, written)
        if not isinstance(new, _Missing):
            return new
        if old and new.keeps:
            return Connection(self._before, "", f"{self._secret} keeps its last {key.key}, because {new.text}")
        return await self._without_value(live, values, key, f"{self._secret} is not up to date, because {new.text}")

    async def _without_value(
        self, live: Raw | None, values: dict[str, bytes], key: Accepted | Download, text: str
    ) -> Connection | Doubt:
        """Restores the other keys, and leaves the confidential one alone. The first version is always complete."""
        if not (values and self._before.version):
            return Connection(self._before, WAITING, text)
        present = ((live or {}).get("data") or {}).get(key.key)
        stored = await self._store(live, values | ({key.key: b64decode(present)} if present else {}), Written())
        if isinstance(stored, Connection) and not stored.reason:
            return stored._replace(reason=WAITING, text=text)
        return stored

    async def _accepted(self, key: Accepted) -> dict[str, bytes] | _Missing | KubeFailure:
        other = self._ctx.references.of(key.reference)[0]
        named = rotated_key(other.kind, other.spec)
        if named is not None:
            given = await read_secret(*named, self._namespace, self._kube, self._deadline)
            accepted, version = Fingerprint.recorded(other.status), given.present.version
            usable = given.value and version != other.status.get("pendingSecret")
            if given.failure or (usable and accepted.describes(given.value, version)):
                return given.failure or {key.key: given.value}
        return _Missing(f"the cloud has not accepted the present {key.key} of {other}: check that object")

    async def _downloaded(self, key: Download) -> dict[str, bytes] | _Missing:
        """The text has no details of a response: each new one would change the status, and so start another pass."""
        answer = await self._download(self._ctx.tenant, f"{self._ctx.resource_path}/{key.name}", self._deadline)
        readers = ((key.key, key.read), *key.more)
        values = {name: b"" if isinstance(answer, Failure) else read(answer) for name, read in readers}
        if isinstance(answer, Failure) and answer.cause is Cause.FORBIDDEN:
            return _Missing("the API key may not download it: give the key that right", keeps=True)
        failed = _Missing("the download from the cloud fails. The operator retries", keeps=True)
        return values if all(values.values()) else failed

    async def _store(
        self, live: Raw | None, values: dict[str, bytes], written: Written, note: str = ""
    ) -> Connection | Doubt:
        data = {key: b64encode(value).decode() for key, value in values.items()}
        stored: Raw | Stale | KubeFailure
        if live is not None and (live.get("data") or {}) == data:
            stored = live
        elif doubt := await self._check():
            return doubt
        elif live is None:
            stored = await self._secrets.create(self._new(data), self._deadline)
        else:
            stored = await self._secrets.set_data(live, data, self._deadline)
        if isinstance(stored, KubeFailure):
            return self._refused(stored, written=True)
        if isinstance(stored, Stale):
            return stored
        known = {"names": self._before.names, "version": decide.version_of(stored)}
        return await self.delete_others(written.model_copy(update=known), note)

    def _new(self, data: Raw) -> Raw:
        parent = self._ctx.parent
        owner = {"apiVersion": parent.apiVersion, "kind": str(self._ctx.kind), "name": parent.metadata.name}
        owners = [owner | {"uid": parent.metadata.uid, "controller": True}]
        metadata = {"name": self._name, "namespace": self._namespace, "ownerReferences": owners}
        return {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "type": CONNECTION, "data": data}

    async def delete_others(self, written: Written, note: str = "") -> Connection | Doubt:
        """Deletes the Secrets under earlier names. One that stays does not keep the object from being Ready."""
        names = [self._name] if self._name else []
        for name in (name for name in written.names if name != self._name):
            found = await self._secrets.get(self._namespace, name, self._deadline)
            if found is None or not self._may_be_ours(found):
                continue
            if doubt := await self._check():
                return doubt
            gone = found if isinstance(found, KubeFailure) else await self._secrets.delete(found, self._deadline)
            if not isinstance(gone, dict):
                names.append(name)
                right = allow_secrets(self._namespace, gone) if isinstance(gone, KubeFailure) and gone.permanent else ""
                note = f"the earlier Secret {name} is not deleted yet: {right or 'the operator retries'}"
        return Connection(written.model_copy(update={"names": tuple(names)}) if names else Written(), "", note)

    async def _check(self) -> Doubt:
        """Compares the hook call with the live objects, once."""
        doubt = None if self._checked else await before_output(self._ctx, self._kube, self._deadline)
        self._checked = doubt is None
        return doubt

    def _refused(self, failure: KubeFailure, *, written: bool = False) -> Connection | KubeFailure:
        """The response to a write is not shown, because an admission webhook may quote the Secret."""
        if not failure.permanent:
            return failure._replace(text=f"cannot write {self._secret}") if written else failure
        advice = allow_secrets(self._namespace, failure)
        if written and "cannot " not in failure.text:  # it was not RBAC
            advice = "check the quota and admission policies of the Namespace, or delete the Secret if it is immutable"
        return Connection(self._before, UNAVAILABLE, f"Kubernetes refuses to write {self._secret}: {advice}")
