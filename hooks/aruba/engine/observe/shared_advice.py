"""Builds the advice that several checks and reports give."""

from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.policies import ALLOWED_VALUES
from hooks.aruba.model import remedies
from hooks.aruba.model.naming import unused_name
from hooks.common.advice import Advice, Message, Remedy, Subject
from hooks.common.kube_types.keys import Key


def advise_destroying(remedy: Remedy, target: OtherObject, **values: str) -> Advice:
    """Returns advice that deletes a resource. It mentions no data for a kind such as a firewall rule."""
    may_lose_data = target.kind.may_contain_data or target.kind.stateless
    data = " and any data in it" if may_lose_data else ""
    return remedy.advise(target.subject, data=data, **values)


def advise_deletion(ctx: Context, target: OtherObject, result: str = "") -> Advice:
    """Returns how to allow a deletion, with all that it destroys besides the resource."""
    kind = target.kind
    consequence = ", together with the objects below it" if ctx.catalog.children(kind) else ""
    has_backups = any(holder.risk and not holder.increments for holder in kind.held_by)
    if has_backups or any(user.source for user in ctx.catalog.users(kind)):
        consequence += ", at the risk of losing its backups"
    return advise_destroying(remedies.DELETE_ON_PURPOSE, target, consequence=consequence + result)


def advise_take_over(new: Subject, old: Key) -> Advice:
    old_name = old.name if old.namespace == new.key.namespace else f"{old.namespace}/{old.name}"
    return remedies.TAKE_OVER.advise(new, old=old, old_name=old_name)


def advise_new_resource(ctx: Context, *, name_is_taken: bool) -> Advice:
    """Returns how to get a new resource instead of the existing one that the annotations or the name lead to."""
    renames = name_is_taken and not ctx.kind.collection.by_name
    new_name = unused_name(ctx.parent.metadata) if renames else ""
    return remedies.NEW_RESOURCE.advise(ctx.subject, purpose=remedies.NEW_EMPTY_RESOURCE, new_name=new_name)


def with_other_name(ctx: Context, message: Message) -> Message:
    """Adds how to create a resource beside the one that has the name."""
    if by_name := ctx.kind.collection.by_name:
        return message.with_advice(remedies.advise_step(f"{remedies.NEW_EMPTY_RESOURCE}, change spec.{by_name.field}"))
    return message.with_advice(advise_new_resource(ctx, name_is_taken=True))


def advise_resumption(target: OtherObject, key: str) -> Advice:
    """Returns how to let a deletion continue. A value on the object overrides its Namespace and the settings."""
    return advise_destroying(remedies.RESUME_DELETION, target, key=key, value=ALLOWED_VALUES[key][0])


def advise_undelete(ctx: Context, other: OtherObject, remedy: Remedy | None = None) -> tuple[Advice, ...]:
    """Returns how to cancel a deletion, or nothing if the object could not be created again in its Namespace."""
    if other.namespace == ctx.parent.metadata.namespace and ctx.namespace_subject.deleting:
        return ()
    return (remedy.advise(other.subject) if remedy else remedies.advise_undelete(other.subject),)
