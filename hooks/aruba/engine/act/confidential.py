"""Reads the confidential values of a request, such as user data or a password."""

from typing import NamedTuple

from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.fingerprint import Fingerprint
from hooks.aruba.engine.read.secrets import SecretRead, read_secret
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.fields import value_at
from hooks.aruba.model.schema import SecretKey
from hooks.common.deadline import Deadline
from hooks.common.reconcile.ports import KubePort


class ConfidentialValues(NamedTuple):
    by_path: dict[str, bytes]
    """The values by their path in the request."""
    rotated: SecretRead | None = None
    """The value of the Secret whose changes are sent to the cloud."""

    def fingerprint(self, ctx: Context) -> Fingerprint | None:
        """Returns the fingerprint of the rotated value. Hashing is slow, so call it only after a successful write."""
        if self.rotated is None:
            return None
        return Fingerprint.from_status(ctx.previous.raw).successor(self.rotated.value, self.rotated.fingerprint.version)


async def read_values(ctx: Context, kube: KubePort, deadline: Deadline) -> ConfidentialValues | Failure:
    values = ConfidentialValues({})
    for field in ctx.kind.fields:
        if field.confidential is None or ctx.references.spec is None:
            continue
        spec_value = value_at(ctx.references.spec, field.name)
        if isinstance(spec_value, SecretKey):
            secret = await read_secret(field, spec_value, ctx.parent.metadata.namespace or "", kube, deadline)
            if secret.error:
                text = secret.error
                failure = Failure(
                    Cause.NOT_READY, text, title="Secret unavailable", detail=text, sent=False, remedies=secret.advice
                )
                return failure._replace(reason="SecretUnavailable") if ctx.kind.rotation else failure
            values.by_path[field.confidential.path] = secret.value
            values = values._replace(rotated=secret) if ctx.kind.rotation else values
        elif spec_value:
            values.by_path[field.confidential.path] = spec_value.encode()
    return values
