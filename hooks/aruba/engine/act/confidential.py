"""Reads the confidential values of a request, such as user data or a password, and keeps them out of messages."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Iterable
from typing import NamedTuple

from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.fingerprint import Fingerprint
from hooks.aruba.engine.read.secrets import Given, read_secret
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.fields import value_at
from hooks.aruba.model.schema import SecretKey
from hooks.meta.deadline import Deadline
from hooks.runtime.ports import KubePort

QUOTE = 12
"""How many characters in a row count as a quotation."""


class Values(NamedTuple):
    by_path: dict[str, bytes]
    """By their path in the request."""
    rotated: Given | None = None
    """The value of the Secret whose changes the resource follows."""

    def fingerprint(self, ctx: Context) -> Fingerprint | None:
        """Returns the record of the rotated value. It takes time, so call it only when the cloud has accepted it."""
        if self.rotated is None:
            return None
        return Fingerprint.recorded(ctx.previous.raw).successor(self.rotated.value, self.rotated.present.version)


async def read_values(ctx: Context, kube: KubePort, deadline: Deadline) -> Values | Failure:
    found = Values({})
    for field in ctx.kind.fields:
        if field.confidential is None or ctx.references.spec is None:
            continue
        given = value_at(ctx.references.spec, field.name)
        if isinstance(given, SecretKey):
            read = await read_secret(field, given, ctx.parent.metadata.namespace or "", kube, deadline)
            if read.fault:
                failure = Failure(
                    Cause.NOT_READY, read.fault, title="Secret unavailable", detail=read.fault, sent=False
                )
                return failure._replace(reason="SecretUnavailable") if ctx.kind.rotation else failure
            found.by_path[field.confidential.path] = read.value
            found = found._replace(rotated=read) if ctx.kind.rotation else found
        elif given:
            found.by_path[field.confidential.path] = given.encode()
    return found


def without_quotes(failure: Failure, values: Iterable[bytes]) -> Failure:
    """Drops the cloud's explanation if it contains a part of a value, encoded or not."""
    said = f"{failure.text} {failure.title} {failure.detail}"
    for value in values:
        for form in (b64encode(value).decode(), " ".join(value.decode(errors="replace").split())):
            length = min(QUOTE, len(form))
            if form and any(said[at : at + length] in form for at in range(len(said) - length + 1)):
                text = f"the cloud answered {failure.status}; its text is hidden because it quotes a confidential value"
                return failure._replace(text=text, title="Hidden", detail=text)
    return failure
