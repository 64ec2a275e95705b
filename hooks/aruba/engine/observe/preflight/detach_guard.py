"""Keeps a protected volume or address attached when an edit of the server's spec drops it (protocol §9.1).

The annotation `deletion-protection` is read live before each detachment.

The annotation does not prevent detaching a subnet or a security group, because nothing is lost by that.
"""

from hooks.aruba.engine.observe.differences.diff import Diff, PendingChange
from hooks.aruba.engine.observe.other_policies import read_policies_of
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.other_object import OtherObject, list_kind
from hooks.aruba.engine.read.relative_search import RelativeSearch
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import PROTECTION
from hooks.aruba.model.digest import digest
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.kind import Kind
from hooks.common.advice import Message
from hooks.common.reconcile.ports import KubePort


async def block_protected_detach(ctx: Context, diff: Diff, kube: KubePort) -> Diff:
    """Removes the detachment of protected resources from the pending changes, and records why.

    The objects are read live: the spec no longer refers to them, and the protection may be very recent.
    """
    changes: list[PendingChange] = []
    messages: list[Message] = []
    for pending in diff.changes:
        field = ctx.kind.by_name[pending.fields[0]]
        detached = await list_by_ids(ctx, field, pending.remove, kube) if field.exclusive else []
        policies = await read_policies_of(ctx, detached, kube)
        protected = {other.id.lower(): other for other in detached if policies[other].protected}
        undo = remedies.advise_step(f"To keep it attached, add it to spec.{field.name} again")
        for other in protected.values():
            text = f"{other} is protected{policies[other].invalid_remark(PROTECTION)}, so it is not detached"
            messages.append(Message(text, (undo, remedies.UNPROTECT.advise(other.subject))))
        changes += _exclude_ids(pending._replace(detached=tuple(detached)), field, frozenset(protected))
    return diff._replace(changes=tuple(changes), protected=tuple(messages))


async def list_by_ids(ctx: Context, field: FieldSpec, ids: frozenset[str], kube: KubePort) -> list[OtherObject]:
    """Returns the objects of these resources."""
    if not ids or field.to is None:
        return []
    kind = ctx.catalog[field.target_kind]
    if owner := _shared_owner(ctx, kind):
        found = await RelativeSearch(kube).children([owner], [kind])
    else:
        found = await list_kind(kind, kube)
    return [other for other in found if other.id.lower() in ids]


def _shared_owner(ctx: Context, kind: Kind) -> OtherObject | None:
    """Returns the referenced object that owns the objects of this kind, such as the Project."""
    return next((other for other in ctx.references.objects if str(other.kind) == kind.owner_kind and other.uid), None)


def _exclude_ids(pending: PendingChange, field: FieldSpec, kept_ids: frozenset[str]) -> list[PendingChange]:
    """Returns the change without detaching `kept_ids`. A single reference is replaced completely or not at all."""
    if not kept_ids:
        return [pending]
    add, remove = pending.add if field.many else frozenset(), pending.remove - kept_ids
    if not add and not remove:
        return []
    return [pending._replace(digest=digest([pending.digest, add, remove]), add=add, remove=remove)]
