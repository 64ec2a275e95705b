"""The guards that decide whether a deletion may destroy anything.

Each `check_` function yields objections. They consider the object, its ancestors, its descendants, and other objects
that claim the same resource. `act.delete` deletes a resource or a child only if `find_objections` returns nothing.

The guards follow these principles:

- Tools delete objects in any order, so an owner may not be deleted first. A child therefore reads the policies of its
  owners itself.
- The whole subtree is read live before its first child is deleted. A cache may not show a new protection, and a
  deletion that stops halfway has already destroyed data.
- A resource that is in use is kept, as Kubernetes keeps a PersistentVolumeClaim. Otherwise a renamed file in Git could
  destroy the data of a running server.
- If nothing confirms that data survives a request, the operator asks for consent.

Other requests that remove something do not pass these guards, because they have their own consent. An edit of the spec
is the consent to remove a node pool, to detach, to replace a rule, and to resize or rebuild a server. The annotation
`allow-restore` is the consent to a restore. No edit replaces a resource that holds data.
"""

from collections.abc import Iterator

from hooks.aruba.engine.decide.confirmation import check_confirmation, check_kept_access, is_expired_copy
from hooks.aruba.engine.decide.objections import Objection, ObjectionEffect, ask_consent, wait_for
from hooks.aruba.engine.decide.reverted_prunes import check_back_in_source
from hooks.aruba.engine.observe.deletion.claimants import ClaimBasis, ResourceClaim
from hooks.aruba.engine.observe.deletion.deleted_together import UserFate, awaited_owner
from hooks.aruba.engine.observe.deletion.dependents import has_cascade_started
from hooks.aruba.engine.observe.deletion.facts import DeletionFacts, Descendant, deletion_requested_at
from hooks.aruba.engine.observe.deletion.unmanaged import UnmanagedContents
from hooks.aruba.engine.observe.shared_advice import (
    advise_deletion,
    advise_destroying,
    advise_resumption,
    advise_take_over,
)
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.owners import Ancestor
from hooks.aruba.engine.read.policies import own_deletion_policy
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import DELETE_POLICY, MODE, MOVED_FROM, PROTECTION, SUSPEND
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.failure import AFFECT_ALL_REQUESTS
from hooks.aruba.model.live import Live
from hooks.aruba.model.marks import To
from hooks.aruba.model.reasons import DELAYED, WAITING_FOR_OWNER, WAITING_FOR_SOURCE
from hooks.aruba.model.remedies import advise_step
from hooks.common.advice import Advice
from hooks.common.text import MAX_LISTED, list_first

_LASTING_CLAIMS = (ClaimBasis.UNRESOLVED_MOVE, ClaimBasis.REVERTED_MOVE, ClaimBasis.ID, ClaimBasis.NAME)


def find_objections(ctx: Context, facts: DeletionFacts) -> tuple[Objection, ...]:
    """Returns nothing if the deletion may continue. A confirmation is asked for last, when it would take effect."""
    guards = (*GUARDS, check_back_in_source)
    objections = tuple(dict.fromkeys(objection for guard in guards for objection in guard(ctx, facts)))
    if any(objection.is_shown_by_cloud for objection in objections):  # `confirm` could not tell that it remains
        objections = tuple(_without_consent(objection, ctx) for objection in objections)
    return objections or (*check_confirmation(ctx, facts), *check_kept_access(ctx, facts))


def _would_destroy(ctx: Context, facts: DeletionFacts) -> bool:
    """Whether the deletion would destroy something and can still be stopped. An accepted DELETE is final."""
    return not ctx.previous.delete_accepted and (facts.deletes_resource or facts.deletes_children)


def _without_consent(objection: Objection, ctx: Context) -> Objection:
    consent = advise_deletion(ctx, ctx.as_object)
    advice = () if objection.needs_consent else tuple(item for item in objection.advice if item != consent)
    return objection._replace(advice=advice)


def check_tenant(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Blocks the deletion if the tenant's name is invalid, so that there are no credentials for the DELETE."""
    if ctx.goal is Goal.DELETE and facts.may_exist:
        yield from (Objection(violation.text, advice=violation.advice) for violation in ctx.tenant_violations)


def check_own_protection(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    if ctx.policies.protected and _would_destroy(ctx, facts):
        yield Objection(
            "this object is protected", advice=(advise_destroying(remedies.DELETE_PROTECTED, ctx.as_object),)
        )


def check_deletion_delay(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Delays every deletion briefly: some tools prune before they apply, so a renamed object may be about to appear."""
    until = deletion_requested_at(ctx) + ctx.settings.deletion_delay
    if facts.may_exist and not ctx.previous.delete_accepted and ctx.now < until:
        yield Objection("a new object may still take over the resource", ObjectionEffect.DELAY, DELAYED, until)


def check_data_of_protected_owner(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Asks before data is deleted anywhere below a protected owner, whose own deletion admission would refuse.

    A server asks for its databases, and while it waits, the objects below it wait too. What holds no data follows its
    owner only if the owner is deleted too: it must be possible to revoke a user, or to replace a network.
    """
    deletes_anything = facts.deletes_resource or bool(_losing(facts))
    if is_expired_copy(ctx.as_object) or not (deletes_anything and _owner_policies_apply(ctx, facts)):
        return
    chain = [*(owner.object for owner in ctx.ancestors), ctx.as_object]
    for position, owner in enumerate(ctx.ancestors):
        data = [inner for inner in chain[position + 1 :] if inner.deleting and inner.kind.holds_data]
        is_allowed = any(inner.allows_deletion for inner in data)
        if owner.policies.protected and data and not is_allowed:
            yield _ask_for_protected_owner(ctx, owner, data[0])


def check_data_of_orphaned_owner(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Keeps the databases and keys of an orphaned server, and the objects below them, in any order of deletion."""
    chain = [*(owner.object for owner in ctx.ancestors), ctx.as_object]
    for owner, inner in zip(ctx.ancestors, chain[1:], strict=True):
        if owner.orphans and inner.deleting and _is_data_of(inner, owner) and _owner_policies_apply(ctx, facts):
            yield _inherit_orphan_policy(owner)


def check_data_of_unknown_owner(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Blocks the deletion of a database or key whose owner has no object, because the owner may have been protected.

    Somebody may have removed the owner's finalizer, or edited the reference. Any other deletion remains blocked only if
    it was waiting for `allow-delete` when the owner's object disappeared.
    """
    was_blocked = ctx.previous.remembered.needs_consent
    for owner in ctx.ancestors:
        at_risk = not owner.verified and (was_blocked or _is_data_of(ctx.as_object, owner))
        if at_risk and _owner_policies_apply(ctx, facts):
            cause = f"the {owner.object.kind} that contains it has no object, and may have been protected"
            yield ask_consent(ctx, cause, ctx.as_object)


def check_deleted_with_kept_owner(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Applies the policy of a protected or orphaned owner to everything that is deleted together with it."""
    for owner in ctx.ancestors:
        if owner.deleted_at is None or not _owner_policies_apply(ctx, facts):
            continue
        if owner.orphans:
            yield _inherit_orphan_policy(owner)
        elif owner.policies.protected:
            yield _ask_for_protected_owner(ctx, owner, ctx.as_object)


def check_kept_owner_delay(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Delays a deletion below a kept owner, because it may be the start of a prune that will reach the owner too.

    Only time tells the removal of a single object from the start of such a prune.
    """
    until = deletion_requested_at(ctx) + ctx.settings.prune_duration
    for owner in ctx.ancestors:
        if owner.keeps_resource and ctx.now < until and _owner_policies_apply(ctx, facts):
            text = f"{owner.object} keeps its contents if it is deleted too"
            yield Objection(text, ObjectionEffect.DELAY, DELAYED, until)


def check_deleted_together(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Keeps what is deleted together with an owner or a source until that one has found nothing to wait for."""
    if (owner := awaited_owner(ctx)) and _owner_policies_apply(ctx, facts):
        cause = f"It was deleted together with {owner.object}, whose deletion has not begun"
        yield wait_for(ctx, owner.object, cause, WAITING_FOR_OWNER)
    if facts.awaited_source is None:
        return
    source, user = facts.awaited_source
    if source is None:
        cause = "it was deleted together with its source, whose resource was then kept"
        yield ask_consent(ctx, cause, ctx.as_object, reason=WAITING_FOR_SOURCE)
    else:
        wait = f"which is still used by {user}" if user else "whose deletion has not begun"
        yield wait_for(ctx, source, f"It was deleted together with its source {source}, {wait}", WAITING_FOR_SOURCE)


def check_scheduled_copy(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Keeps a scheduled copy whose source is protected, or whose object is deleted only because its Namespace is.

    The copy's own annotation overrides the source's. That is how retention continues.
    """
    if facts.scheduled is None or not _owner_policies_apply(ctx, facts):
        return
    protected, namespace_deleting, with_source = facts.scheduled
    if protected and not ctx.policies.protected and PROTECTION not in ctx.parent.metadata.annotations:
        cause = f"it is a scheduled copy of {protected}, which is protected"
        yield Objection(cause, advice=(advise_destroying(remedies.DELETE_PROTECTED, ctx.as_object),))
    with_project = any(owner.verified and has_cascade_started(owner.object.status) for owner in ctx.ancestors)
    if namespace_deleting and not (with_project or with_source):
        cause = "it is a scheduled copy, which the deletion of its Namespace does not destroy while the Project remains"
        yield ask_consent(ctx, cause, ctx.as_object)


def check_copies_in_kept_project(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Blocks the deletion of an adopted Project's object if it would destroy scheduled copies, but not their source."""
    if facts.deletes_resource or ctx.as_object.allows_deletion:
        return
    losing = [descendant.object for descendant in _losing(facts)]
    for copy in (other for other in losing if other.schedule and not other.allows_deletion):
        assert copy.kind.source is not None, "only a copy has a schedule"
        if not any(copy.is_copy_of(other) for other in losing if copy.kind.source.to == To(str(other.kind))):
            yield ask_consent(ctx, f"it would destroy the scheduled copy {copy}, but not its source", ctx.as_object)


def _owner_policies_apply(ctx: Context, facts: DeletionFacts) -> bool:
    """Whether the policies of the owners can stop this deletion.

    Only `allow-delete` with the object's name overrides an owner. A policy such as `delete` may have been set long ago
    or by a template. If it overrode the owner, the result would depend on the order of the deletions.
    """
    return facts.may_exist and _would_destroy(ctx, facts) and not ctx.as_object.allows_deletion


def _is_data_of(inner: OtherObject, owner: Ancestor) -> bool:
    return inner.kind.holds_data and owner.object.kind.holds_data and not inner.allows_deletion


def _inherit_orphan_policy(owner: Ancestor) -> Objection:
    remark = owner.policies.invalid_remark(DELETE_POLICY)
    return Objection(f"it is inside {owner.object}, whose {DELETE_POLICY} is orphan{remark}", ObjectionEffect.ORPHAN)


def _ask_for_protected_owner(ctx: Context, owner: Ancestor, inner: OtherObject) -> Objection:
    cause = f"it is inside {owner.object}, which is protected{owner.policies.invalid_remark(PROTECTION)}"
    return ask_consent(ctx, cause, inner)


def check_pending_move(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Blocks while a renamed object takes over this resource or an ancestor's. `orphan` waits until the timeout."""
    if ctx.policies.deletion == "orphan" and ctx.overdue:
        return
    for claim in facts.claims:
        if claim.basis is ClaimBasis.MOVE and not claim.target.allows_deletion:
            cause = f"{claim.claimant} is taking over the resource of {claim.target}"
            step = advise_step(f"If the takeover does not finish, see the message of {claim.claimant}")
            yield Objection(cause, advice=(step,))


def check_other_claimants(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Blocks the deletion of data that another object claims, because that object would get an empty resource.

    Any other resource is kept only if its rename is reverted, because a user may replace it on purpose.

    The block outlasts the claim. Otherwise a correction of the other object would delete data of which it says nothing.
    """
    if not _would_destroy(ctx, facts) or ctx.as_object.allows_deletion:
        return
    claims = [claim for claim in facts.claims if claim.target.kind.may_contain_data or claim.reverts_rename]
    owners = {owner.object.uid for owner in ctx.ancestors}
    for claim in claims:
        if claim.basis is not ClaimBasis.MOVE and not claim.target.allows_deletion:
            cause, advice = _explain_claim(claim)
            is_claim = claim.basis in _LASTING_CLAIMS and claim.target.uid not in owners
            yield ask_consent(ctx, cause, claim.target, advice)._replace(is_claim=is_claim)
    if ctx.previous.remembered.was_claimed and facts.may_exist and not claims:
        yield ask_consent(ctx, "another object had asked for its data, and has not taken it over", ctx.as_object)


def _explain_claim(claim: ResourceClaim) -> tuple[str, Advice]:
    """Returns the cause, and the advice that keeps the claimed data."""
    target, other = claim.target, claim.claimant
    if claim.basis is ClaimBasis.PREDECESSOR:
        cause = f"{other}, from which {target} took the resource, still exists and can take it back"
        return cause, remedies.KEEP_RESOURCE.advise(target.subject)
    if claim.basis is ClaimBasis.REVERTED_MOVE:
        cause = f"{other}, from which {target} was renamed, exists again, but does not get its data"
        return cause, remedies.KEEP_RESOURCE.advise(target.subject)
    if claim.basis is ClaimBasis.LATE_MOVE:
        cause = f"{other} names {target} in {MOVED_FROM}, but had already created its own resource"
        return cause, remedies.REPEAT_MOVE.advise(target.subject, new=other, new_object=other.subject.arguments)
    if claim.basis is ClaimBasis.UNRESOLVED_MOVE:
        cause = f"{MOVED_FROM} of {other} refers to no existing object"
    else:
        cause = f"{other} asks for the resource of {target} by its {'ID' if claim.basis is ClaimBasis.ID else 'name'}"
    return cause, advise_take_over(other.subject, target.object_key)


def check_protected_descendants(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    for descendant in facts.descendants:
        if descendant.policies.protected:
            remark = descendant.policies.invalid_remark(PROTECTION)
            advice = advise_destroying(remedies.DELETE_PROTECTED, descendant.object)
            yield Objection(f"{descendant.object} is protected{remark}", advice=(advice,))


def check_kept_descendants(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Blocks if a descendant's resource must be kept, because it cannot outlive the resource that contains it."""
    lost = {descendant.object.id.lower() for descendant in _losing(facts)}
    for descendant in facts.descendants:
        must_remain = descendant.has_resource and descendant.keeps_resource
        owner = descendant.object.kind.owner
        loses_owner = facts.deletes_resource or bool(owner and lost & descendant.object.recorded_ids(owner))
        if must_remain and loses_owner and not descendant.policies.protected:
            cause = f"{DELETE_POLICY} is orphan" if descendant.policies.deletion == "orphan" else "it was adopted"
            cause += descendant.policies.invalid_remark(DELETE_POLICY)
            advice = advise_destroying(remedies.DELETE_KEPT, descendant.object)
            yield Objection(f"the resource of {descendant.object} must be kept, because {cause}", advice=(advice,))


def check_foreign_copies(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    for descendant in _losing(facts):
        other = descendant.object
        if other.kind.source is not None and other.namespace != ctx.parent.metadata.namespace and not other.deleting:
            yield Objection(f"{other} is a copy in another Namespace: delete it first, if you no longer need its data")


def check_blocked_descendants(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Blocks if the deletion would get stuck at a descendant, so that the tree is not left half deleted."""
    yield from _object_to_users(ctx, facts, ctx.as_object, facts.outside_users)
    for descendant in facts.descendants:
        if descendant.stuck and not (descendant.keeps_resource or ctx.as_object.allows_deletion):
            step = advise_step(f"See the message of {descendant.object}")
            yield Objection(f"{descendant.object} cannot be deleted ({descendant.object.reason})", advice=(step,))
    for descendant in _losing(facts):
        yield from _object_to_users(ctx, facts, descendant.object, descendant.outside_users)
        if descendant.managed_elsewhere:
            step = advise_step(f"See the message of {descendant.object}")
            yield Objection(f"another installation manages {descendant.object}", advice=(step,))
        elif descendant.policies.suspended or (descendant.policies.observing and not ctx.policies.observing):
            state, key = ("suspended", SUSPEND) if descendant.policies.suspended else ("only observed", MODE)
            yield Objection(f"{descendant.object} is {state}", advice=(advise_resumption(descendant.object, key),))


def _object_to_users(
    ctx: Context, facts: DeletionFacts, used: OtherObject, users: tuple[OtherObject, ...]
) -> Iterator[Objection]:
    """Waits for users that are being deleted. That is not `Stalled`, or two trees could keep each other waiting."""
    own_copies = {copy.object.uid for copy in facts.copies}  # the object reports these as its own users
    users = tuple(user for user in users if user.uid not in own_copies)
    if remaining := [str(user) for user in users if facts.fates[user.uid] is UserFate.REMAINS]:
        step = advise_step("Delete those objects first, or remove their references")
        yield Objection(f"{used} is still used by {list_first(remaining)}", advice=(step,))
    waiting = tuple(user.object_key for user in users if facts.fates[user.uid] is UserFate.WAITS)
    if waiting and not ctx.as_object.allows_deletion:
        text = f"{used} is still used by {list_first([str(user) for user in waiting])}, whose deletion has not begun"
        text += ": see the messages of those objects and their owners"
        yield Objection(text, ObjectionEffect.WAIT, "InUse", objects=waiting[:MAX_LISTED])


def check_copies_at_risk(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Blocks while the cloud lists copies that may be lost with the resource, whether or not they have objects."""
    for hold in facts.holds:
        subject = "" if hold.target.uid == ctx.parent.metadata.uid else f"{hold.target} cannot be deleted: "
        if hold.rows:
            text = f"{subject}{hold.describe()}. Delete them first, if you no longer need their data"
            consent = ask_consent(ctx, text, hold.target, reason=hold.reason)
            yield consent if hold.is_uncertain else Objection(text, reason=hold.reason)
        elif hold.failure is not None and facts.deletes_others_first:  # otherwise it counts as a failure of the DELETE
            text = f"{subject}cannot list its {hold.collection}: {hold.failure.text}"
            yield Objection(text, failure=hold.failure)


def check_endangered_references(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Blocks if the cloud may also delete a referenced resource that must be kept, such as a registry's volume."""
    for used in () if ctx.as_object.allows_deletion else facts.endangered:
        if used.policies.protected or used.keeps_resource:
            state = "is protected" if used.policies.protected else "must be kept"
            state = state if used.object.raw is not None else "no longer has an object"
            cause = f"the resource of {used.object} {state}, and nothing confirms that it outlives this {ctx.kind}"
            yield ask_consent(ctx, f"{cause}: copy its data first", ctx.as_object)


def _losing(facts: DeletionFacts) -> list[Descendant]:
    """Returns the descendants whose resources are deleted."""
    return [descendant for descendant in facts.descendants if descendant.loses_resource]


def check_unmanaged_data(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Blocks if a server has databases or keys without an object. The cloud would delete the databases with it.

    The cloud reportedly refuses while keys exist. There is only one such report, so no annotation skips that check.
    """
    for contents in filter(_is_data, facts.unmanaged):
        assert contents.kind is not None, "the inventory of a project is no data"
        collection, is_self = contents.kind.collection.name, contents.container.uid == ctx.parent.metadata.uid
        subject, target = ("it", "this object") if is_self else (str(contents.container), str(contents.container))
        can_skip = not contents.kind.collection.tag_in_name
        if can_skip and own_deletion_policy(contents.container.meta) == "delete":
            continue
        advice = (advise_destroying(remedies.DELETE_KEPT, contents.container),) if can_skip else ()
        if contents.rows:
            names = list_first([repr(row.get("name")) for row in contents.rows])
            reason = f"{collection.capitalize()}Exist"
            what = collection if collection.endswith("s") else f"a {contents.kind}"  # the API's `kmip` is singular
            yield Objection(f"{subject} has {what} that no object manages ({names})", reason=reason, advice=advice)
        elif contents.failure is not None:
            text = f"cannot list the {collection} of {target}: {contents.failure.text}"
            yield Objection(text, failure=contents.failure, advice=advice if _is_only_listing(contents) else ())


def check_unmanaged_contents(ctx: Context, facts: DeletionFacts) -> Iterator[Objection]:
    """Blocks if a resource contains others without an object, or is used by them: the cloud would refuse halfway.

    This is a prediction, so `allow-delete` skips it. A failed listing blocks only if data is at stake, or if it would
    end a block.
    """
    if not facts.deletes_children or ctx.as_object.allows_deletion:
        return
    advice = (advise_deletion(ctx, ctx.as_object),)
    has_data = any(descendant.object.kind.holds_data for descendant in _losing(facts))
    for found in (found for found in facts.unmanaged if not _is_data(found)):
        if found.rows:
            names = list_first([_describe_row(found, row) for row in found.rows])
            cause = f"{found.container} contains {names}, which no object manages"
            step = advise_step("To let the deletion continue, delete these unmanaged resources in the cloud")
            yield Objection(cause, advice=(step, *advice))
        elif found.users:
            names = list_first(["/".join(uri.rstrip("/").rsplit("/", 2)[-2:]) for uri in found.users])
            cause = f"{found.container} is used by {names}, which no object manages"
            yield Objection(cause, advice=(advise_step("Detach it in the cloud"), *advice))
        elif found.failure is not None and (has_data or ctx.previous.remembered.blocked):
            text = f"cannot list the contents of {found.container}: {found.failure.text}"
            yield Objection(text, failure=found.failure, advice=advice if _is_only_listing(found) else ())


def _is_only_listing(contents: UnmanagedContents) -> bool:
    """Whether a DELETE may work although the listing has failed, so that skipping the check would help."""
    return contents.failure is not None and contents.failure.cause not in AFFECT_ALL_REQUESTS


def _is_data(contents: UnmanagedContents) -> bool:
    return contents.kind is not None and contents.kind.holds_data and contents.container.kind.holds_data


def _describe_row(contents: UnmanagedContents, row: Live) -> str:
    return (
        f"{contents.kind or row.meta('category.typology.name') or 'resource'} {row.name!r} ({strip_id_suffix(row.id)})"
    )


GUARDS = (
    check_tenant,
    check_own_protection,
    check_deletion_delay,
    check_data_of_protected_owner,
    check_data_of_orphaned_owner,
    check_data_of_unknown_owner,
    check_deleted_with_kept_owner,
    check_kept_owner_delay,
    check_deleted_together,
    check_scheduled_copy,
    check_copies_in_kept_project,
    check_pending_move,
    check_other_claimants,
    check_protected_descendants,
    check_kept_descendants,
    check_foreign_copies,
    check_blocked_descendants,
    check_copies_at_risk,
    check_endangered_references,
    check_unmanaged_data,
    check_unmanaged_contents,
)
