"""Reads the value that a confidential field names, and says what is wrong with its Secret."""

import re
from typing import NamedTuple

from hooks.aruba.engine.read.fingerprint import Fingerprint, short_digest
from hooks.aruba.engine.read.status import read_status
from hooks.aruba.model import remedies
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.marks import CONNECTION, SECRETS_ROLE, USER_DATA, Confidential
from hooks.aruba.model.schema import SecretKey
from hooks.common.advice import Advice, Subject
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, raw_at
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.common.reconcile.ports import KubePort
from hooks.common.webhook_api.requests import Parent

CHART_ADVICE = "ask an administrator to add it to the chart's rbac.userDataSecrets"
REFUSED_WRITE_ADVICE = "check the quota, the admission policies and the operator's permissions in the Namespace"
"""Each write follows a read of the same Secret, which already reports a missing binding of the Secrets role."""
_CHECK_VARIABLE = "Unless an object is about to write it, check the Secret's name, key and type. Opaque is not accepted"
_RESTORE_GENERATED = (
    "The operator generates a password only for a new user, so restore the Secret from your backup. A Secret with "
    "another value changes the password, which its clients then need too"
)
_SERVICE_ACCOUNT = re.compile(r"system:serviceaccount:([a-z0-9-]+:[a-z0-9.-]+)")


class SecretRead(NamedTuple):
    """The value of a Secret's key, or the reason why it cannot be sent."""

    value: bytes = b""
    fingerprint: Fingerprint = Fingerprint()
    """Empty if there is no value. Only `read_rotated_secret` adds the digest, if there is a value to compare."""
    error: str = ""
    failure: KubeFailure | None = None
    """Set if a retry may succeed without a person's action."""
    advice: tuple[Advice, ...] = ()
    is_missing: bool = False


async def read_secret(field: FieldSpec, key: SecretKey, namespace: str, kube: KubePort) -> SecretRead:
    """Reads the value of a confidential field, and checks that it can be sent."""
    assert field.confidential is not None, "only such a field names a Secret"
    secret = await read_key(field.name, key, (field.confidential.secret_type,), namespace, kube)
    if problem := _validate_value(field.confidential, secret.value):
        return secret._replace(error=f"{describe_key(field.name, key, namespace)}, whose key {problem}")
    return secret


def describe_key(field_name: str, key: SecretKey, namespace: str) -> str:
    return f"spec.{field_name} names the Secret {namespace}/{key.name}"


async def read_key(
    field_name: str, key: SecretKey, types: tuple[str, ...], namespace: str, kube: KubePort
) -> SecretRead:
    """Reads one key. A missing Secret and a Secret of another type give the same error, so that neither is revealed."""
    prefix = describe_key(field_name, key, namespace)
    try:
        found = await kube.secret_value(namespace, key.name, key.key, types)
    except RequestFailed as error:
        if not error.failure.permanent:
            return SecretRead(error=f"{prefix}, which cannot be read: {error}", failure=error.failure)
        text = f"{prefix}, which the operator has no permission to read"
        if types == (USER_DATA,):
            return SecretRead(error=f"{text}: {CHART_ADVICE}")
        return SecretRead(error=text, advice=advise_role_binding(namespace, error.failure))
    if found is None:
        return _describe_missing(prefix, key, types, namespace)
    if not found.value.strip():  # a server would start without its user data, which cannot be added later
        return SecretRead(error=f"{prefix}, whose key is empty: set a value")
    version = found.version and f"{found.version}/{key.key}"
    confirmation = short_digest(found.annotations.get(remedies.CONFIRMED, ""))
    return SecretRead(found.value, Fingerprint(version, confirmation=confirmation))


def _describe_missing(prefix: str, key: SecretKey, types: tuple[str, ...], namespace: str) -> SecretRead:
    text = f"{prefix}, but no such Secret has the type {' or '.join(types)} and the key {key.key!r}"
    if CONNECTION in types:
        advice = remedies.advise_step(_CHECK_VARIABLE)
    else:
        advice = remedies.RETYPE_SECRET.advise(_secret_subject(namespace, key), patch=f'{{"type":"{types[-1]}"}}')
    return SecretRead(error=text, advice=(advice,), is_missing=True)


def _validate_value(mark: Confidential, value: bytes) -> str:
    """Returns why a value must not be sent. Editors and `echo` add a line break that nobody types at a login."""
    if mark.secret_type != USER_DATA and value.endswith((b"\n", b"\r")):
        return "ends with a line break: store the value without it, for example with --from-literal or echo -n"
    if mark.plain and not (value.isascii() and value.decode().isprintable()):
        return "contains a line break or a non-ASCII character: remove it"
    return ""


def _secret_subject(namespace: str, key: SecretKey) -> Subject:
    return Subject(Key("", "Secret", namespace, key.name))


def advise_confirmation(namespace: str, key: SecretKey, recorded: Fingerprint) -> Advice:
    """Returns how to confirm a Secret. The value differs from the last confirmation, and is the same in each pass."""
    value = short_digest(f"{recorded.version} {recorded.confirmation}")
    return remedies.CONFIRM_SECRET.advise(_secret_subject(namespace, key), value=value)


def advise_role_binding(namespace: str, refusal: KubeFailure) -> tuple[Advice, ...]:
    """Returns how to bind the Secrets role. Only the API server's message names the operator's ServiceAccount."""
    account = _SERVICE_ACCOUNT.search(refusal.server_message)
    if account is None:
        step = f"bind the ClusterRole {SECRETS_ROLE} to the operator's ServiceAccount in Namespace {namespace}"
        return (remedies.advise_step(f"To allow it as a cluster administrator, {step}"),)
    return (remedies.BIND_SECRETS_ROLE.advise(namespace=namespace, account=account[1]),)


def rotated_key(kind: Kind, spec: Raw) -> tuple[FieldSpec, SecretKey] | None:
    """Returns the field that names the rotated Secret, and the field's value."""
    if kind.rotation is None:
        return None
    try:
        return kind.by_name[kind.rotation.field], SecretKey.model_validate(raw_at(spec, kind.rotation.field))
    except ValueError:  # it is unset, or the validation reports it
        return None


def is_generated(kind: Kind, spec: Raw) -> bool:
    """Whether the operator creates the rotated Secret for a new resource."""
    key_ref = rotated_key(kind, spec)
    flag = key_ref[0].confidential.generated_if if key_ref and key_ref[0].confidential else ""
    return bool(flag) and raw_at(spec, flag) is True


async def read_rotated_secret(kind: Kind, parent: Parent, kube: KubePort) -> SecretRead:
    """Reads the fingerprint of the rotated Secret, and drops its value. Metacontroller must not watch Secrets."""
    key_ref = rotated_key(kind, parent.spec)
    if key_ref is None or parent.metadata.deleting:
        return SecretRead()
    secret = await read_secret(*key_ref, parent.metadata.namespace or "", kube)
    if secret.is_missing and is_generated(kind, parent.spec):
        return secret._replace(advice=(remedies.advise_step(_RESTORE_GENERATED),))
    status, fingerprint = parent.status or {}, secret.fingerprint
    if fingerprint.version not in ("", status.get("pendingSecret")) and read_status(parent).resource_id:
        digest = Fingerprint.from_status(status).digest_of(secret.value, fingerprint.version)
        fingerprint = fingerprint._replace(digest=digest)
    return secret._replace(value=b"", fingerprint=fingerprint)
