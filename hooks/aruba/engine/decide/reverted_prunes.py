"""Keeps data whose deletion still waits when the commit that pruned it is reverted.

Kubernetes cannot cancel a deletion, so the data would be destroyed as soon as the obstacle ends. A Component tells the
operator about a revert with an annotation. Other tools do not, so a setting asks for a confirmation instead.

That setting, `blocked-prune-policy`, is optional, because it also stops deletions that are still wanted.
"""

from collections.abc import Iterator

from hooks.aruba.engine.decide.objections import DELAYED, Objection, ObjectionEffect, ask_consent
from hooks.aruba.engine.observe.deletion.deleted_together import has_passed_guards, outermost_deleting, pausing_object
from hooks.aruba.engine.observe.deletion.facts import DeletionFacts, deletion_requested_at
from hooks.aruba.engine.observe.shared_advice import advise_deletion, advise_undelete
from hooks.aruba.engine.read.context import Context
from hooks.aruba.model import remedies
from hooks.aruba.model.phases import Phase
from hooks.common.text import list_first

PAUSED = "DeletionPaused"


def check_back_in_source(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Pauses the deletion while the source of a Component has the object, or one of its owners, again."""
    restored = pausing_object(ctx)
    destroys = facts.may_exist and (facts.deletes_resource or facts.deletes_children)
    if restored is None or not destroys or ctx.previous.delete_accepted:
        return
    is_self = restored.uid == ctx.parent.metadata.uid
    name = "this object" if is_self else f"its owner {restored}"
    cause = f"The source of the Component has {name} again, so the deletion is paused"
    undelete = advise_undelete(ctx, outermost_deleting(ctx), remedies.UNDELETE)
    finish = advise_deletion(ctx, restored, ", and let the Component create an empty resource")
    yield Objection(cause, ObjectionEffect.PAUSE, PAUSED, advice=(*undelete, finish))


def check_blocked_prune(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Keeps data whose prune has had to stop, with `blocked-prune-policy: confirm`. Its manifest may be back by now."""
    destroys = facts.may_exist and facts.deletes_resource and not ctx.previous.delete_accepted
    in_cascade = any(owner.verified and has_passed_guards(owner.object) for owner in ctx.ancestors)
    if not (ctx.confirms_blocked_prune and destroys) or in_cascade:
        return
    until = deletion_requested_at(ctx) + ctx.settings.prune_duration
    users = list_first([str(user) for user in facts.remaining_users])
    if users and ctx.now < until and not _has_waited_for_person(ctx):
        yield Objection(f"the same commit may still remove its use by {users}", ObjectionEffect.DELAY, DELAYED, until)
    elif users or _has_waited_for_person(ctx):
        obstacle = f"it is still used by {users}" if users else "it has had to wait"
        yield ask_consent(
            ctx, f"{obstacle}, so the setting blocked-prune-policy requires a confirmation", ctx.as_object
        )


def _has_waited_for_person(ctx: Context) -> bool:
    """Whether a guard, the cloud or a policy has stopped the deletion. The resulting block is then remembered."""
    own = ctx.as_object
    is_stopped = own.stalled or own.reason in ("Suspended", "Observing")
    return ctx.previous.remembered.blocked or (own.phase == Phase.DELETING and is_stopped)
