"""Writes the connection Secret, repairs it, and deletes the Secrets with earlier names.

The status records the name before the Secret is created, so that a lost reply cannot leak a Secret.
It also records the Secret's version instead of a digest. Another version means that somebody has edited the Secret.

The webhooks write the Secret themselves. If it were a child, Metacontroller would cache all Secrets of the cluster, and
would send each kubeconfig with every call.
"""

from base64 import b64decode, b64encode
from typing import NamedTuple

from hooks.aruba.engine.act.stale_calls import StaleCheck, check_before_secret
from hooks.aruba.engine.decide import connection_secret as decide
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.failures import rule_for
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.fingerprint import Fingerprint
from hooks.aruba.engine.read.secrets import REFUSED_WRITE_ADVICE, advise_role_binding, read_secret, rotated_key
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.marks import CONNECTION
from hooks.aruba.model.output import Accepted, Download, Written
from hooks.aruba.model.ports import Outputs, Ports
from hooks.common.advice import Advice, Message
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed, RequestRefused, Stale

WAITING, UNAVAILABLE, CONFLICT = "WaitingForSecret", "SecretUnavailable", "SecretConflict"


class SecretState(NamedTuple):
    """The state of the connection Secret. With a `reason`, the object is not Ready; a `text` alone is a note."""

    written: Written
    reason: str = ""
    text: str = ""
    advice: tuple[Advice, ...] = ()


class _MissingValue(NamedTuple):
    """Why the confidential value is unknown. With `keep_old`, the value in the Secret may still be right."""

    text: str
    keep_old: bool = False


async def sync_secret(step: Step, assessment: Assessment, ports: Ports) -> SecretState | StaleCheck:
    """Brings the connection Secret up to date. Returns None if none is wanted, or if this pass may not write it."""
    active = assessment.goal is Goal.KEEP and assessment.references.spec is not None
    if assessment.kind.output is None or ports.outputs is None or not active:
        return None
    name, written = decide.secret_name(assessment), decide.recorded_secret(assessment)
    if not (name or written.names) or assessment.managed_by or assessment.policies.suspended:
        return None
    if assessment.policies.observing:
        text = f"the mode is observe, so the operator does not write the Secret {name} of spec.connectionSecret"
        return SecretState(written, "" if written.version else WAITING, text) if name else None
    name = "" if decide.is_obsolete(step, assessment, assessment.kind.output) else name
    writer = _SecretWriter(assessment, name, ports, ports.outputs)
    if not name:
        return await writer.delete_old_secrets(written)
    if name not in written.names:
        return await writer.record_name()
    return await writer.write() if decide.may_write(step, assessment) else None


class _SecretWriter:
    def __init__(self, assessment: Assessment, name: str, ports: Ports, outputs: Outputs) -> None:
        assert assessment.kind.output is not None, "only such a kind has a Secret"
        self._ctx, self._output, self._kube = assessment, assessment.kind.output, ports.kube
        self._secrets, self._download = outputs
        self._namespace, self._name = assessment.parent.metadata.namespace or "", name
        self._recorded = decide.recorded_secret(assessment)
        self._description = f"the Secret {self._namespace}/{self._name} of spec.connectionSecret"
        self._is_fresh = False

    async def record_name(self) -> SecretState:
        """Adds the new name to the status, and drops the earlier names that have no Secret."""
        names = [name for name in self._recorded.names if await self._find_earlier(name)]
        written = self._recorded.model_copy(update={"names": (*names, self._name)})
        return SecretState(written, WAITING, f"the operator writes {self._description} next")

    async def _find_earlier(self, name: str) -> Raw | KubeFailure | None:
        """Returns the Secret with an earlier name if it is ours, or the failure to read one that may be ours."""
        try:
            found = await self._secrets.get(self._namespace, name)
        except RequestFailed as error:  # without the permission, the operator never wrote this Secret
            return error.failure if not error.failure.permanent or self._recorded.version else None
        return found if found is not None and decide.is_ours(self._ctx, found) else None

    async def write(self) -> SecretState | StaleCheck:
        try:
            live = await self._secrets.get(self._namespace, self._name)
        except RequestRefused as error:
            text = f"Kubernetes refuses to write {self._description}"
            return SecretState(self._recorded, UNAVAILABLE, text, advise_role_binding(self._namespace, error.failure))
        if live is not None and not decide.is_ours(self._ctx, live):
            if decide.may_take_ownership(self._ctx, live):
                return await self._take_ownership(live)
            text = f"{self._description} already exists and does not belong to this object: choose another name"
            return SecretState(self._recorded, CONFLICT, text)
        values = decide.plain_values(self._ctx, self._output)
        if isinstance(values, str):
            return SecretState(self._recorded, WAITING, f"{self._description} is written as soon as {values}")
        key = self._output.confidential
        if reason := decide.withheld_reason(self._ctx, key):
            note = reason.with_cause(f"{self._description} has no {key.key}, because {reason.cause}")
            return await self._store(live, values, Written(), note)
        return await self._store_with_confidential(live, values, key)

    async def _take_ownership(self, live: Raw) -> SecretState | StaleCheck:
        """Takes ownership of the Secret, so that it is not deleted with the earlier object, and then writes it."""
        if stale := await self._check_fresh():
            return stale
        owners = self._new_secret({})["metadata"]["ownerReferences"]
        try:
            taken = await self._secrets.set_owners(live, owners)
        except RequestFailed as error:
            return self._explain_failed_write(error.failure)
        return taken if isinstance(taken, Stale) else await self.write()

    async def _store_with_confidential(
        self, live: Raw | None, values: dict[str, bytes], key: Accepted | Download
    ) -> SecretState | StaleCheck:
        """Stores the Secret with its confidential value, which is reused unless it was edited or needs a refresh."""
        intact = live if live is not None and decide.version_of(live) == self._recorded.version else {}
        names = [key.key, *(dict(key.more) if isinstance(key, Download) else ())]
        old = {name: b64decode(text) for name in names if (text := (intact.get("data") or {}).get(name))}
        if old and not decide.needs_refresh(self._ctx, key):
            return await self._store(live, values | old, self._recorded)
        new = await self._check_fresh() or await (
            self._read_accepted_value(key) if isinstance(key, Accepted) else self._download_values(key)
        )
        if isinstance(new, dict):
            written = Written(source=decide.value_version(self._ctx, key), time=self._ctx.now.replace(microsecond=0))
            return await self._store(live, values | new, written)
        if not isinstance(new, _MissingValue):
            return new
        if old and new.keep_old:
            return SecretState(self._recorded, "", f"{self._description} keeps its last {key.key}, because {new.text}")
        text = f"{self._description} is not up to date, because {new.text}"
        return await self._store_without_confidential(live, values, key, text)

    async def _store_without_confidential(
        self, live: Raw | None, values: dict[str, bytes], key: Accepted | Download, text: str
    ) -> SecretState | StaleCheck:
        """Repairs the other keys and keeps the confidential key. A new Secret is only ever written complete."""
        if not (values and self._recorded.version):
            return SecretState(self._recorded, WAITING, text)
        old_value = ((live or {}).get("data") or {}).get(key.key)
        stored = await self._store(live, values | ({key.key: b64decode(old_value)} if old_value else {}), Written())
        if isinstance(stored, SecretState) and not stored.reason:
            return stored._replace(reason=WAITING, text=text)
        return stored

    async def _read_accepted_value(self, key: Accepted) -> dict[str, bytes] | _MissingValue:
        other = self._ctx.references.for_field(key.reference)[0]
        key_ref = rotated_key(other.kind, other.spec)
        if key_ref is not None:
            secret = await read_secret(*key_ref, self._namespace, self._kube)
            fingerprint, version = Fingerprint.from_status(other.status), secret.fingerprint.version
            usable = secret.value and version != other.status.get("pendingSecret")
            if secret.failure:
                raise RequestFailed(secret.failure)
            if usable and fingerprint.matches(secret.value, version):
                return {key.key: secret.value}
        return _MissingValue(f"the cloud has not accepted the current {key.key} of {other}: check that object")

    async def _download_values(self, key: Download) -> dict[str, bytes] | _MissingValue:
        """Downloads the values. Errors omit details of the response: a changing status would start endless passes."""
        response = await self._download(self._ctx.tenant, f"{self._ctx.resource_path}/{key.name}")
        readers = ((key.key, key.read), *key.more)
        values = {name: b"" if isinstance(response, Failure) else read(response) for name, read in readers}
        if isinstance(response, Failure) and response.lacks_permission:
            rule = rule_for(self._ctx, response, deleting=False)
            text = rule.append_advice(f"{self._ctx.api_key_label} has no permission to download it")
            return _MissingValue(text, keep_old=True)
        failed = _MissingValue("the download from the cloud failed. The operator retries", keep_old=True)
        return values if all(values.values()) else failed

    async def _store(
        self, live: Raw | None, values: dict[str, bytes], written: Written, note: Message | None = None
    ) -> SecretState | StaleCheck:
        data = {key: b64encode(value).decode() for key, value in values.items()}
        stored: Raw | Stale
        if live is not None and (live.get("data") or {}) == data:
            stored = live
        elif stale := await self._check_fresh():
            return stale
        else:
            try:
                if live is None:
                    stored = await self._secrets.create(self._new_secret(data))
                else:
                    stored = await self._secrets.set_data(live, data)
            except RequestFailed as error:
                return self._explain_failed_write(error.failure)
        if isinstance(stored, Stale):
            return stored
        update = {"names": self._recorded.names, "version": decide.version_of(stored)}
        return await self.delete_old_secrets(written.model_copy(update=update), note)

    def _new_secret(self, data: Raw) -> Raw:
        parent = self._ctx.parent
        owner = {"apiVersion": parent.apiVersion, "kind": str(self._ctx.kind), "name": parent.metadata.name}
        owners = [owner | {"uid": parent.metadata.uid, "controller": True}]
        metadata = {"name": self._name, "namespace": self._namespace, "ownerReferences": owners}
        return {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "type": CONNECTION, "data": data}

    async def delete_old_secrets(self, written: Written, note: Message | None = None) -> SecretState | StaleCheck:
        """Deletes the Secrets with earlier names. A failed deletion does not prevent the object from being Ready."""
        names = [self._name] if self._name else []
        for name in (name for name in written.names if name != self._name):
            found = await self._find_earlier(name)
            if found is None:
                continue
            if stale := await self._check_fresh():
                return stale
            try:
                deleted = found if isinstance(found, KubeFailure) else await self._secrets.delete(found)
            except RequestFailed as error:
                deleted = error.failure
            if not isinstance(deleted, dict):
                names.append(name)
                text = f"the earlier Secret {name} is not deleted yet"
                if isinstance(deleted, KubeFailure) and deleted.permanent:
                    note = Message(f"{text}, because Kubernetes refuses", advise_role_binding(self._namespace, deleted))
                else:
                    note = Message(f"{text}: the operator retries")
        written = written.model_copy(update={"names": tuple(names)}) if names else Written()
        return SecretState(written, "", note.cause, note.advice) if note else SecretState(written)

    async def _check_fresh(self) -> StaleCheck:
        """Checks, once per pass, that the webhook call is not stale."""
        stale = None if self._is_fresh else await check_before_secret(self._ctx, self._kube)
        self._is_fresh = stale is None
        return stale

    def _explain_failed_write(self, failure: KubeFailure) -> SecretState:
        """Describes a refusal, and raises any other failure. It hides the response, which may quote the Secret."""
        if not failure.permanent:
            raise RequestFailed(failure._replace(text=f"cannot write {self._description}")) from None
        advice = f"{REFUSED_WRITE_ADVICE}, or delete the Secret if it is immutable"
        return SecretState(self._recorded, UNAVAILABLE, f"Kubernetes refuses to write {self._description}: {advice}")
