"""Finds out whether the value of a Secret must be sent again."""

from __future__ import annotations

from hooks.aruba.engine.observe.diff import Diff, PendingChange
from hooks.aruba.engine.observe.values import digest
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.secrets import UNSENT
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.model.live import Live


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
    return recorded or (f"{version}{UNSENT}" if version and ctx.origin is Origin.ADOPTED else "")
