"""Asks for a confirmation before data is deleted, unless a person has asked for that deletion.

Tools such as Flux delete an object as soon as its manifest is missing, and a finalizer cannot see who has deleted.
So the data of the objects that a tool has applied always needs a confirmation. A Component asks its own question
before it deletes an object. With the setting `confirm-deletion`, deletions by hand ask too.

One confirmation covers a whole deletion: an owner asks for all the data inside it, and its children then do not ask.
A confirmation with a list covers only the listed data, whoever has applied the objects.

An adopted firewall rule or grant asks too, because neither keeping nor deleting it is safe.
"""

from collections.abc import Iterable, Iterator

from hooks.aruba.engine.decide.objections import Objection, ask_consent
from hooks.aruba.engine.observe.deletion.deleted_together import (
    deleting_chain,
    find_confirmed_data,
    has_passed_guards,
    outermost_deleting,
)
from hooks.aruba.engine.observe.deletion.facts import DeletionFacts
from hooks.aruba.engine.observe.shared_advice import advise_undelete
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.model.annotations import PROTECTION
from hooks.aruba.model.remedies import REVOKE_ACCESS
from hooks.aruba.model.status_text import PLUGIN, command_words
from hooks.common.advice import Advice
from hooks.common.advice.remedies import CONFIRM
from hooks.common.kube_types.confirmed_data import LIMITS_ALLOW_DELETE
from hooks.common.kube_types.tool_keys import CONFIRMATION_REQUIRED, DELETION_CONFIRMED
from hooks.common.text import list_first


def check_confirmation(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    chain = deleting_chain(ctx)
    if ctx.previous.delete_accepted or is_expired_copy(ctx.as_object) or any(map(_confirms_everything, chain)):
        return
    lost = find_lost_data(ctx, facts)
    limit = find_confirmed_data(ctx)
    if lacks_confirmation(ctx, lost):
        cause = "it needs a confirmation, because it destroys the data of"
    elif limit is not None:
        cause = "it needs a confirmation, because the earlier confirmation did not list the data of"
        # An object of another Namespace asks itself, because the person who confirms here may be unable to see it.
        visible = (other for other in lost if other.namespace == ctx.parent.metadata.namespace)
        lost = [other for other in visible if not limit.covers(other.identity)]
    else:
        return
    if lost:
        cause = f"{cause} {list_first(list(map(str, lost)))}"
        yield ask_consent(ctx, cause, ctx.as_object, *_advise_answering(ctx), reason=CONFIRMATION_REQUIRED)


def check_kept_access(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Asks whether to revoke or to keep an adopted permission. Another object that asks for it is to get it."""
    if ctx.may_leave_access and facts.may_exist and not facts.claims:
        cause = f"it needs a decision, because this adopted {ctx.kind} still allows {ctx.kind.allows} if it is kept"
        advice = (*_advise_answering(ctx), REVOKE_ACCESS.advise(ctx.subject))
        yield Objection(cause, reason=CONFIRMATION_REQUIRED, advice=advice, needs_consent=True)


def _advise_answering(ctx: Context) -> tuple[Advice, ...]:
    confirm = CONFIRM.advise(plugin=PLUGIN, object=command_words(str(ctx.kind), ctx.parent.metadata))
    return confirm, *advise_undelete(ctx, outermost_deleting(ctx))


def lacks_confirmation(ctx: Context, lost: Iterable[OtherObject] = ()) -> bool:
    """Whether the deletion must ask before it destroys the data of these objects, and nobody has answered."""
    chain = deleting_chain(ctx)
    if any(map(_has_confirmation, chain)):
        return False
    if ctx.settings.confirms_deletion:
        return True
    if any(map(has_passed_guards, chain[:-1])):  # that owner was deleted by hand, or has destroyed no data
        return False
    subjects = [ctx.subject]
    if ctx.namespace_subject.deleting:  # nobody has named this object, so its deletion is no consent for the others
        subjects += [ctx.namespace_subject, *(other.subject for other in lost)]
    return any(subject.applier.prunes_without_asking for subject in subjects)


def find_lost_data(ctx: Context, facts: DeletionFacts) -> list[OtherObject]:
    return [other for other in find_deleted_resources(ctx, facts) if other.kind.holds_data]


def find_deleted_resources(ctx: Context, facts: DeletionFacts) -> list[OtherObject]:
    """Returns the objects whose resources the deletion destroys. An orphaned owner keeps its contents."""
    orphaned = {item.object.id.lower() for item in facts.descendants if item.policies.deletion == "orphan"}
    lost = [ctx.as_object] if facts.deletes_resource and facts.may_exist else []
    for descendant in facts.descendants:
        other = descendant.object
        owner_ids = other.recorded_ids(other.kind.owner) if other.kind.owner else frozenset()
        is_kept_with_owner = not (orphaned.isdisjoint(owner_ids) or other.allows_deletion)
        if descendant.loses_resource and not is_kept_with_owner:
            lost.append(other)
    return lost


def _has_confirmation(other: OtherObject) -> bool:
    """Whether a person has confirmed the deletion, on the object itself or on the Component that has deleted it."""
    return other.allows_deletion or other.annotation(DELETION_CONFIRMED) == other.uid


def _confirms_everything(other: OtherObject) -> bool:
    """Whether the object has a confirmation without a list, such as `allow-delete` that a person has set by hand."""
    limit = other.confirmed_data
    if limit is None:
        return _has_confirmation(other)
    return other.allows_deletion and LIMITS_ALLOW_DELETE not in limit.entries


def is_expired_copy(copy: OtherObject) -> bool:
    """Whether a schedule's retention deletes the copy, which it marks in this way."""
    return bool(copy.schedule) and copy.annotation(PROTECTION) == "false"
