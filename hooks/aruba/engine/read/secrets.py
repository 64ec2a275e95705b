"""Reads the value that a confidential field names, and says what is wrong with its Secret."""

from __future__ import annotations

import re
from typing import NamedTuple

from hooks.aruba.model.fields import FieldSpec, raw_at
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.marks import SECRETS_ROLE, USER_DATA
from hooks.aruba.model.schema import SecretKey
from hooks.contract.requests import Parent
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.runtime.ports import KubePort

IN_CHART = "ask an administrator to add it to the chart's rbac.userDataSecrets"
_ACCOUNT = re.compile(r"system:serviceaccount:([a-z0-9-]+:[a-z0-9.-]+)")
UNSENT = " unsent"
"""Ends `status.sentSecret` while the resource keeps the value that it had before its adoption."""


class Given(NamedTuple):
    """Either the value and its version, or why there is none."""

    value: bytes = b""
    version: str = ""
    fault: str = ""
    failure: KubeFailure | None = None
    """Set if a retry may succeed without a person's action."""


async def read_secret(field: FieldSpec, key: SecretKey, namespace: str, kube: KubePort, deadline: Deadline) -> Given:
    """Says the same about a missing Secret and one of another type, so that nobody learns which ones exist."""
    assert field.confidential is not None, "only such a field names a Secret"
    secret_type, named = field.confidential.secret_type, f"spec.{field.name} names the Secret {namespace}/{key.name}"
    found = await kube.secret_value(namespace, key.name, key.key, secret_type, deadline)
    if found is None:
        return Given(fault=f"{named}, but there is none with the type {secret_type} and the key {key.key!r}: create it")
    if isinstance(found, KubeFailure):
        if not found.permanent:
            return Given(fault=f"{named}, which cannot be read: {found.text}", failure=found)
        right = IN_CHART if secret_type == USER_DATA else allow_secrets(namespace, found)
        return Given(fault=f"{named}, which the operator may not read: {right}")
    value, version = found
    if not value.strip():  # a server would start without its user data, which cannot be added later
        return Given(fault=f"{named}, whose key is empty: fill it")
    if field.confidential.plain and not (value.isascii() and value.decode().isprintable()):
        return Given(fault=f"{named}, whose key has a line break or a character that is not ASCII: remove that")
    return Given(value, version and f"{version}/{key.key}")


def allow_secrets(namespace: str, refusal: KubeFailure) -> str:
    """Returns the step that allows a Namespace. The API server's refusal names the account of the webhooks."""
    account = _ACCOUNT.search(refusal.text)
    return (
        f"ask an administrator to create the binding: kubectl -n {namespace} create rolebinding {SECRETS_ROLE} "
        f"--clusterrole={SECRETS_ROLE} --serviceaccount={account[1] if account else 'NAMESPACE:ACCOUNT'}"
    )


def rotated_key(kind: Kind, spec: Raw) -> tuple[FieldSpec, SecretKey] | None:
    """Returns the field whose Secret the resource follows, and its value."""
    if kind.rotation is None:
        return None
    try:
        return kind.by_name[kind.rotation.field], SecretKey.model_validate(raw_at(spec, kind.rotation.field))
    except ValueError:  # it is unset, or the validation reports it
        return None


async def read_rotating(kind: Kind, parent: Parent, kube: KubePort, deadline: Deadline) -> Given:
    """Reads the Secret whose changes the resource follows, without its value. Metacontroller must not watch Secrets."""
    named = rotated_key(kind, parent.spec)
    if named is None or parent.metadata.deleting:
        return Given()
    given = await read_secret(*named, parent.metadata.namespace or "", kube, deadline)
    return given._replace(value=b"")
