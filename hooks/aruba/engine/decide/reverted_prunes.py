"""Keeps data whose deletion still waits when the commit that pruned it is reverted.

Kubernetes cannot cancel a deletion, so the data would be destroyed as soon as the obstacle ends. A Component tells the
operator about a revert with an annotation. Other tools do not, so their data waits for a confirmation anyway.
"""

from collections.abc import Iterator

from hooks.aruba.engine.decide.objections import Objection, ObjectionEffect
from hooks.aruba.engine.observe.deletion.deleted_together import outermost_deleting, pausing_object
from hooks.aruba.engine.observe.deletion.facts import DeletionFacts
from hooks.aruba.engine.observe.shared_advice import advise_deletion, advise_undelete
from hooks.aruba.engine.read.context import Context
from hooks.aruba.model import remedies
from hooks.aruba.model.reasons import PAUSED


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
