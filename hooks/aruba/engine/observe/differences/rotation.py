"""Decides whether the value of a Secret must be sent to the cloud: when it is new, or when a person confirms it.

If the status lacks the hash of the value, none is sent at first. If the Secret has changed meanwhile, its value is sent
for a resource that the operator created, and only after a confirmation for an adopted one.

A password follows the value of its Secret, not the Secret's version. Tools add labels and create Secrets anew, and that
must not lock out the clients of an adopted user.
"""

from hooks.aruba.engine.conversion.records import was_adopted_without_secret
from hooks.aruba.engine.observe.differences.diff import Diff, PendingChange
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.fingerprint import UNKNOWN, Fingerprint
from hooks.aruba.engine.read.secrets import advise_confirmation, is_generated, rotated_key
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model.annotations import RESTORED, SECRET_REPLACED, recorded_value
from hooks.aruba.model.digest import digest
from hooks.aruba.model.live import Live
from hooks.common.kube_types.objects import Raw

NO_SECRET = Fingerprint("none", unsent=True)
"""The resource was adopted without a Secret. If the spec names a Secret later, its value is sent."""
NOT_SEEN = Fingerprint(UNKNOWN, unsent=True)
"""The resource was adopted with a Secret that could not be read yet."""


def keeps_own_value(ctx: Context) -> bool:
    """Whether the resource is adopted, so that the first value of its Secret is recorded, but not sent.

    A restored user is the exception, because its connection Secret needs a password that is known to work.
    """
    return ctx.origin in (Origin.ADOPTED, Origin.GO_OPERATOR) and recorded_value(ctx.parent.metadata, RESTORED) is None


def with_rotation(ctx: Context, diff: Diff, ready: Live | None) -> Diff:
    """Adds a change if the cloud does not have the Secret's current value. Sending it twice is harmless."""
    rotation = ctx.kind.rotation
    if rotation is None or ready is None or ctx.goal is not Goal.KEEP or ctx.secret.error or not _needs_rotation(ctx):
        return diff
    change = PendingChange(rotation, rotation.fields, digest(ctx.secret.fingerprint.version))
    return diff._replace(changes=(*diff.changes, change))


def secret_error(ctx: Context) -> str:
    """Returns why the Secret cannot be used. The value is validated only if it must be sent.

    An adopted resource keeps its own password, so the operator generates no Secret for it, and needs none.
    """
    if ctx.secret.is_missing and is_generated(ctx.kind, ctx.parent.spec) and current_fingerprint(ctx).unsent:
        return ""
    return ctx.secret.error if not ctx.secret.fingerprint.version or _needs_rotation(ctx) else ""


def current_fingerprint(ctx: Context) -> Fingerprint:
    """Returns the fingerprint to keep if nothing is sent. It gets the Secret's new version if the value is the same."""
    recorded, present = Fingerprint.from_status(ctx.previous.raw), ctx.secret.fingerprint
    if ctx.kind.rotation and recorded in (Fingerprint(), NOT_SEEN) and keeps_own_value(ctx):
        if was_adopted_without_secret(ctx.previous) or rotated_key(ctx.kind, ctx.parent.spec) is None:
            return NO_SECRET
        return present._replace(unsent=True) if present.version else NOT_SEEN
    if not present.version or recorded == NO_SECRET or _may_be_overwritten(ctx, recorded):
        return recorded
    return recorded if _has_new_value(recorded, present) else present._replace(unsent=recorded.unsent)


def _has_new_value(recorded: Fingerprint, present: Fingerprint) -> bool:
    """Whether the Secret has a new value, or a new confirmation of one that was never sent.

    Without a recorded digest, a new version may have either value. It must not replace that of an adopted resource.
    """
    confirmed = recorded.unsent and present.confirmation not in ("", recorded.confirmation)
    if recorded.digest:
        return present.digest != recorded.digest or confirmed
    return present.version != recorded.version and (confirmed or not recorded.unsent)


def _may_be_overwritten(ctx: Context, recorded: Fingerprint) -> bool:
    """Whether a request with another value was sent whose result is unknown. Then the old value must be sent too."""
    return recorded.digest == recorded_value(ctx.parent.metadata, SECRET_REPLACED)


def _needs_rotation(ctx: Context) -> bool:
    """Whether the value must be sent. A newly named Secret always is, even in a plan that cannot read its version."""
    current, version = current_fingerprint(ctx), ctx.secret.fingerprint.version
    if current == NO_SECRET:
        return rotated_key(ctx.kind, ctx.parent.spec) is not None
    return bool(version) and (version != current.version or _may_be_overwritten(ctx, current))


def secret_status(ctx: Context) -> Raw:
    """Returns the status fields of a resource for which this pass has sent no value."""
    fields = current_fingerprint(ctx).to_status()
    return fields | {"pendingSecret": ctx.secret.fingerprint.version if _needs_rotation(ctx) else ""}


def sends_secret_in_every_put(ctx: Context) -> bool:
    return ctx.kind.rotation is not None and not ctx.kind.rotation.name


def check_secret_confirmed(ctx: Context) -> tuple[Violation, ...]:
    """Forbids a PUT that would replace the value of an adopted resource, which may differ from the Secret's."""
    key_ref, current = rotated_key(ctx.kind, ctx.parent.spec), current_fingerprint(ctx)
    if key_ref is None or not sends_secret_in_every_put(ctx) or not current.unsent or _needs_rotation(ctx):
        return ()
    text = f"every change also sends spec.{key_ref[0].name}, which would replace the value of the adopted resource"
    advice = advise_confirmation(ctx.parent.metadata.namespace or "", key_ref[1], current)
    return (Violation("SecretMustBeConfirmed", text, advice=(advice,)),)
