"""Finds out whether the value of a Secret must be sent again."""

from __future__ import annotations

from hooks.aruba.engine.observe.diff import Diff, PendingChange
from hooks.aruba.engine.observe.values import digest
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.secrets import UNSENT, rotated_key
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model.live import Live

_EXISTED = (Origin.ADOPTED, Origin.GO_OPERATOR)


def with_rotation(ctx: Context, diff: Diff, ready: Live | None) -> Diff:
    """Adds the change for a Secret with another version than the cloud has accepted. To repeat it does no harm."""
    rotation, version = ctx.kind.rotation, ctx.secret.version
    if rotation is None or ready is None or ctx.goal is not Goal.KEEP or not version:
        return diff
    if sent_secret(ctx).removesuffix(UNSENT) == version:
        return diff
    return diff._replace(changes=(*diff.changes, PendingChange(rotation, rotation.fields, digest(version))))


def sent_secret(ctx: Context) -> str:
    """Returns `status.sentSecret`. An adopted resource keeps its value until the Secret changes."""
    recorded, version = ctx.previous.id_of("sentSecret"), ctx.secret.version
    return recorded or (f"{version}{UNSENT}" if version and ctx.origin in _EXISTED else "")


def in_every_put(ctx: Context) -> bool:
    return ctx.kind.rotation is not None and not ctx.kind.rotation.name


def unconfirmed_secret(ctx: Context) -> tuple[Violation, ...]:
    """Forbids a PUT that would replace the value of an adopted resource, which may differ from the Secret's."""
    named, sent = rotated_key(ctx.kind, ctx.parent.spec), sent_secret(ctx)
    # Without a version, as in a plan or after a failed read, nothing shows that the Secret has changed.
    unsent = sent.endswith(f"{ctx.secret.version}{UNSENT}") if sent else ctx.origin in _EXISTED
    if named is None or not in_every_put(ctx) or not unsent:
        return ()
    text = (
        f"every change also sends spec.{named[0].name}, which would replace the value of the adopted resource. "
        f"To allow that, change the Secret: kubectl -n {ctx.parent.metadata.namespace} annotate secret {named[1].name} "
        'confirmed="$(date)" --overwrite'
    )
    return (Violation("SecretMustBeConfirmed", text),)
