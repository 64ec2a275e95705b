"""Reads the confidential values of a create request, such as user data, and keeps them out of messages."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Iterable

from hooks.aruba.engine.read.context import Context
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.fields import value_at
from hooks.aruba.model.schema import SecretKey
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure
from hooks.runtime.ports import KubePort

SECRET_TYPE = "arubacloud.com/user-data"  # noqa: S105 - a type, not a password
"""Whoever creates a server can read its user data there. So a Secret must have been made for this purpose."""
QUOTE = 12
"""How many characters in a row count as a quotation."""


async def read_values(ctx: Context, kube: KubePort, deadline: Deadline) -> dict[str, bytes] | Failure:
    """Returns the values by their path in the request."""
    found: dict[str, bytes] = {}
    for field in ctx.kind.fields:
        if field.confidential is None or ctx.references.spec is None:
            continue
        given = value_at(ctx.references.spec, field.name)
        if isinstance(given, SecretKey):
            namespace = ctx.parent.metadata.namespace or ""
            value = await kube.secret_value(namespace, given.name, given.key, SECRET_TYPE, deadline)
            if not isinstance(value, bytes):
                text = f"spec.{field.name} names the Secret {namespace}/{given.name}, {_fault(given, value)}"
                return Failure(Cause.NOT_READY, text, title="Secret unavailable", detail=text, sent=False)
            if not value.strip():  # the server would start without it, and it cannot be added later
                text = f"spec.{field.name} names the Secret {namespace}/{given.name}, whose key is empty: fill it"
                return Failure(Cause.NOT_READY, text, title="Secret empty", detail=text, sent=False)
            found[field.confidential.path] = value
        elif given:
            found[field.confidential.path] = given.encode()
    return found


def _fault(secret: SecretKey, failure: KubeFailure | None) -> str:
    """Says the same about a missing Secret and one of another type, so that nobody learns which ones exist."""
    if failure is None:
        return f"but there is none with the type {SECRET_TYPE} and the key {secret.key!r}: create it"
    if failure.permanent:
        return "which the operator may not read: ask an administrator to add it to the chart's rbac.userDataSecrets"
    return f"which cannot be read: {failure.text}"


def without_quotes(failure: Failure, values: Iterable[bytes]) -> Failure:
    """Drops the cloud's explanation if it contains a part of a value, encoded or not."""
    said = f"{failure.text} {failure.title} {failure.detail}"
    for value in values:
        for form in (b64encode(value).decode(), " ".join(value.decode(errors="replace").split())):
            length = min(QUOTE, len(form))
            if form and any(said[at : at + length] in form for at in range(len(said) - length + 1)):
                text = f"the cloud answered {failure.status}; its text is hidden because it quotes the user data"
                return failure._replace(text=text, title="Hidden", detail=text)
    return failure
