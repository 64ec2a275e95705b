"""Asks for a confirmation before any data is deleted, if the setting `confirm-deletion` is on.

One confirmation covers a whole deletion: an owner asks for all the data inside it, and its children then do not ask.
"""

from collections.abc import Iterator

from hooks.aruba.engine.decide.objections import Objection, ask_consent
from hooks.aruba.engine.observe.deleted_together import outermost_deleting
from hooks.aruba.engine.observe.deletion_facts import DeletionFacts
from hooks.aruba.engine.observe.dependents import CONFIRMATION_REQUIRED
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import PROTECTION
from hooks.aruba.model.status_text import PLUGIN, command_words
from hooks.common.advice.remedies import CONFIRM
from hooks.common.kube_types.tool_keys import DELETION_CONFIRMED
from hooks.common.text import list_first


def check_confirmation(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    if not ctx.settings.confirms_deletion or ctx.previous.delete_accepted or _is_confirmed(ctx):
        return
    lost = [descendant.object for descendant in facts.descendants if descendant.loses_resource]
    if facts.deletes_resource and facts.may_exist:
        lost.insert(0, ctx.as_object)
    names = [str(other) for other in lost if other.kind.holds_data]
    if names:
        confirm = CONFIRM.advise(plugin=PLUGIN, object=command_words(str(ctx.kind), ctx.parent.metadata))
        undelete = remedies.advise_undelete(outermost_deleting(ctx).subject)
        cause = f"it needs a confirmation, because it destroys the data of {list_first(names)}"
        yield ask_consent(ctx, cause, ctx.as_object, confirm, undelete, reason=CONFIRMATION_REQUIRED)


def _is_confirmed(ctx: Context) -> bool:
    deleted_owners = (owner.object for owner in ctx.ancestors if owner.verified and owner.object.deleting)
    return _is_expired_copy(ctx.as_object) or any(map(_has_confirmation, (ctx.as_object, *deleted_owners)))


def _has_confirmation(other: OtherObject) -> bool:
    """Whether a person has confirmed the deletion, on the object itself or on the Component that has deleted it."""
    return other.allows_deletion or other.annotation(DELETION_CONFIRMED) == other.uid


def _is_expired_copy(copy: OtherObject) -> bool:
    """Whether a schedule's retention deletes the copy, which it marks in this way."""
    return bool(copy.schedule) and copy.annotation(PROTECTION) == "false"
