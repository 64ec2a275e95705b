"""Finds the resource that a renamed object takes over from the object in its annotation moved-from (protocol §20)."""

from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.observe.ownership.adoption import find_annotated_id
from hooks.aruba.engine.observe.shared_advice import advise_new_resource
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import INSTALLATION, MOVED_FROM, create_attempt
from hooks.aruba.model.ports import CloudPort
from hooks.common.advice import Advice, Subject

CANNOT_MOVE = "CannotMove"


async def find_predecessor_resource(ctx: Context, cloud: CloudPort) -> Observation:
    """Looks up the old object's resource, at the place that this object's references lead to."""
    old, path = ctx.move.predecessor, ctx.path
    assert old is not None, "only a predecessor offers a resource"
    if not ctx.move.consented:
        return _refuse_unavailable(ctx, old)
    if path is None or _may_still_get_id(ctx, old):
        return Observation(ResourceState.NOT_CHECKED)
    if ctx.installation.other_manager(old.annotation(INSTALLATION), old.uid, str(old.status.get("installation") or "")):
        return _refuse_move(f"Another installation manages {old}: see the message of that object first")
    found = await find_annotated_id(ctx, path, old.movable_id, cloud)
    if found.violation is None:
        return found
    return _refuse_move(
        f"The cloud does not have the resource {old.movable_id} of {old} at {path}, because a resource cannot change "
        "its parent",
        remedies.advise_step("Correct the references in the spec, unless the resource is lost"),
        advise_new_resource(ctx, name_is_taken=False),
    )


def _may_still_get_id(ctx: Context, old: OtherObject) -> bool:
    """Whether a pass of the old object may still record the response to the create of its replacement."""
    if old.still_in_effect is None:
        return False
    attempt = create_attempt(old.meta)
    return attempt.at is not None and not attempt.refused and abs(ctx.now - attempt.at) < ctx.settings.hook_timeout


def refuse_empty_move(ctx: Context) -> Observation | None:
    """Refuses to create an empty resource for an object that was meant to take over an existing resource.

    If `moved-from` names no object, the name may be mistyped. An empty resource would then take the place of the data.
    """
    if (old := ctx.move.predecessor) is None:
        return None
    if ctx.policies.restoring and old.raw is None and old.namespace == ctx.parent.metadata.namespace:
        return None  # the old object was pruned before the cluster was lost, and `refuse_empty_restore` applies
    return _refuse_unavailable(ctx, old) if old.raw is not None or ctx.kind.may_contain_data else None


def _refuse_unavailable(ctx: Context, old: OtherObject) -> Observation:
    """Returns the refusal. It does not reveal whether an object in another Namespace is missing or has not agreed."""
    meta = ctx.parent.metadata
    if old.namespace == meta.namespace:
        cause = "does not exist" if old.raw is None else "has no resource yet"
        step = remedies.advise_step("Correct the name" if old.raw is None else "Check that object")
    else:
        cause = "does not exist or does not allow the move"
        step = remedies.ALLOW_MOVE.advise(Subject(old.object_key), new=meta.path)
    text = f"Nothing was created, because the annotation {MOVED_FROM} names {old}, which {cause}"
    return _refuse_move(text, step, advise_new_resource(ctx, name_is_taken=False))


def _refuse_move(text: str, *advice: Advice) -> Observation:
    return Observation(ResourceState.NOT_OURS, violation=Violation(CANNOT_MOVE, text, CANNOT_MOVE, advice))
