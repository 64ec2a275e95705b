"""Reads the confidential values of a request, such as user data or a password, and generates missing passwords."""

import secrets
from base64 import b64encode
from string import ascii_lowercase, ascii_uppercase, digits
from typing import NamedTuple

from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.fingerprint import Fingerprint
from hooks.aruba.engine.read.secrets import (
    REFUSED_WRITE_ADVICE,
    SecretRead,
    describe_key,
    is_generated,
    read_secret,
    rotated_key,
)
from hooks.aruba.engine.read.user_data import UserData, read_user_data
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.fields import value_at
from hooks.aruba.model.marks import PASSWORD
from hooks.aruba.model.schema import SecretKey
from hooks.common.kube_types.results import RequestFailed
from hooks.common.reconcile.ports import KubePort


class ConfidentialValues(NamedTuple):
    by_path: dict[str, bytes]
    """The values by their path in the request."""
    rotated: SecretRead | None = None
    """The value of the Secret whose changes are sent to the cloud."""
    user_data: UserData = UserData(b"")

    def fingerprint(self, ctx: Context) -> Fingerprint | None:
        """Returns the fingerprint of the rotated value. Hashing is slow, so call it only after a successful write."""
        if self.rotated is None:
            return None
        return Fingerprint.from_status(ctx.previous.raw).successor(self.rotated.value, self.rotated.fingerprint.version)


async def read_values(ctx: Context, kube: KubePort) -> ConfidentialValues | Failure:
    spec, namespace = ctx.references.spec, ctx.parent.metadata.namespace or ""
    values = ConfidentialValues({})
    if spec is None:
        return values
    if ctx.kind.variables is not None and (mark := ctx.kind.variables.variables) is not None:
        user_data = await read_user_data(ctx.kind, spec, namespace, kube)
        if isinstance(user_data, SecretRead):
            return _unavailable(user_data)
        return ConfidentialValues({mark.path: user_data.text} if user_data.text else {}, user_data=user_data)
    for field in ctx.kind.fields:
        if field.confidential is not None and isinstance(key := value_at(spec, field.name), SecretKey):
            secret = await read_secret(field, key, namespace, kube)
            if secret.error:
                return _unavailable(secret)
            values.by_path[field.confidential.path] = secret.value
            values = values._replace(rotated=secret) if ctx.kind.rotation else values
    return values


def _unavailable(secret: SecretRead) -> Failure:
    failure = Failure(Cause.NOT_READY, secret.error, title="Secret unavailable", detail=secret.error, sent=False)
    return failure._replace(reason="SecretUnavailable", remedies=secret.advice)


async def store_generated_password(ctx: Context, kube: KubePort) -> Failure | None:
    """Creates the Secret of a new resource, if the spec asks for that and the Secret is missing.

    The request then reads the password from the Secret, so the cloud gets only a stored value, even if two replicas
    compete. The Secret has no owner, because a rename, `undelete` and a restore give the object another UID.
    """
    key_ref = rotated_key(ctx.kind, ctx.parent.spec)
    if key_ref is None or not (ctx.secret.is_missing and is_generated(ctx.kind, ctx.parent.spec)):
        return None
    field, key = key_ref
    namespace = ctx.parent.metadata.namespace or ""
    secret = {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": key.name, "namespace": namespace},
        "type": PASSWORD,
        "data": {key.key: b64encode(_random_password().encode()).decode()},
    }
    try:
        await kube.create_secret(secret)
    except RequestFailed as error:
        # The response is not quoted, because an admission webhook may repeat the Secret in it.
        text = f"{describe_key(field.name, key, namespace)}, which Kubernetes has not let the operator create"
        if not error.failure.permanent:
            raise RequestFailed(error.failure._replace(text=text)) from None
        return _unavailable(SecretRead(error=f"{text}: {REFUSED_WRITE_ADVICE}"))
    return None


def _random_password() -> str:
    """Returns 16 characters with each class that the cloud demands. The result is a plain value for a variable."""
    classes = (ascii_uppercase, ascii_lowercase, digits)
    alphabets = (*classes, *["".join(classes)] * 12)
    return "".join(map(secrets.choice, alphabets)) + "!"
