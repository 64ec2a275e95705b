"""Decides whether a renamed object that is being deleted gives its resource back to its former name.

A revert applies the old manifest, which has no `moved-from`, and prunes the renamed object. The operator adds that
annotation, and the usual hand-over follows. The old name alone is not enough: somebody may want a new resource.
"""

from hooks.aruba.engine.observe.deletion.claimants import ClaimBasis, ResourceClaim
from hooks.aruba.engine.observe.deletion.facts import DeletionFacts
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.model.annotations import create_attempt


def find_returning_object(ctx: Context, facts: DeletionFacts | None) -> OtherObject | None:
    """Returns the object with this one's former name, if it must still be told to take the resource back."""
    own = ctx.as_object
    if facts is None or own.allows_deletion or own.is_back_in_source:
        return None
    for claim in facts.claims:
        is_revert = claim.target.uid == own.uid and claim.reverts_rename
        if is_revert and claim.claimant.namespace == own.namespace and _may_take_back(ctx, claim):
            return claim.claimant
    return None


def _may_take_back(ctx: Context, claim: ResourceClaim) -> bool:
    other = claim.claimant
    if claim.basis is ClaimBasis.PREDECESSOR:
        # The old object may only be left over. Its later prune would then delete a resource that must be kept.
        is_kept = ctx.goal is not Goal.DELETE or ctx.policies.protected
        return not is_kept and other.returns_from != claim.target.key
    attempt = create_attempt(other.meta)
    may_have_resource = bool(other.id) or (attempt.at is not None and not attempt.refused)
    return not (may_have_resource or claim.has_predecessor)
