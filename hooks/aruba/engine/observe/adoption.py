"""Finds existing resources that the object may adopt (protocol §10).

The operator adopts nothing on its own: an annotation names the ID, or a policy allows adoption by name.
"""

from hooks.aruba.engine.observe.adoption_scope import may_adopt, refuse_adoption
from hooks.aruba.engine.observe.not_found import confirm_not_found
from hooks.aruba.engine.observe.observation import MaxAge, Observation, ResourceState, state_of
from hooks.aruba.engine.observe.ownership import foreign_tag, has_other_source
from hooks.aruba.engine.observe.shared_advice import (
    advise_new_resource,
)
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import ADOPTION_POLICY, RESOURCE_ID, CreateMark, is_owner_tag
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.paths import is_id
from hooks.aruba.model.ports import CloudPort
from hooks.aruba.model.states import StateClass
from hooks.common.deadline import Deadline

NOT_RESTORED = "NotRestored"


def _may_have_owner(live: Live) -> bool:
    """Whether the resource may have an owner tag. A row without any tags may come from a listing that omits them."""
    return not live.tags or any(map(is_owner_tag, live.tags))


async def find_annotated_id(
    ctx: Context, path: str, resource_id: str, cloud: CloudPort, deadline: Deadline
) -> Observation:
    """Looks up the resource that the annotation resource-id names.

    A new reading must confirm that the resource is missing, or that it carries an owner tag.
    """
    if not is_id(resource_id):
        return _no_such_resource(ctx, resource_id, path)
    since = ctx.now - MaxAge.TO_ADOPT
    reading = await cloud.get_resource(ctx.tenant, path, resource_id, since, deadline, proof=False)
    if not isinstance(reading, Failure) and (reading.live is None or _may_have_owner(reading.live)):
        since = ctx.now - MaxAge.TO_CONFIRM
        reading = await cloud.get_resource(ctx.tenant, path, resource_id, since, deadline, proof=True)
    if isinstance(reading, Failure):
        return Observation(ResourceState.UNREACHABLE, failure=reading)
    if reading.live is not None and reading.live.is_mirror:
        text = f"the annotation {RESOURCE_ID} names the mirror of a {ctx.kind}: adopt the original, in the other VPC"
        refused = Observation(ResourceState.NOT_OURS, violation=Violation("ResourceMustExist", text))
        return refused if may_adopt(ctx, resource_id) else refuse_adoption(ctx)
    if reading.live is None or state_of(ctx, reading.live) is StateClass.GONE:
        failure = await confirm_not_found(ctx, cloud, resource_id, reading.started, deadline)
        if failure is not None:
            return Observation(ResourceState.UNREACHABLE, failure=failure)
        return _no_such_resource(ctx, resource_id, path)
    if state_of(ctx, reading.live) is StateClass.DELETING:
        return Observation(ResourceState.DELETING)
    return Observation(ResourceState.ADOPTABLE, reading.live)


def may_only_adopt(ctx: Context) -> bool:
    """Whether the spec is invalid for a create, but may still adopt by name, such as a user without a password."""
    unsent = not ctx.previous.resource_id and ctx.create_mark in (CreateMark.MISSING, CreateMark.INTENT)
    only_create = bool(ctx.create_violations) and not (ctx.violations or ctx.references.waits)
    allowed = ctx.policies.adoption in ("if-unowned", "always") and not ctx.policies.suspended
    return only_create and unsent and allowed and ctx.goal is Goal.KEEP and ctx.move.predecessor is None


async def find_adoptable_by_name(ctx: Context, path: str, cloud: CloudPort, deadline: Deadline) -> Observation:
    """Looks for a resource to adopt by name. If there is none, the violations of the create are reported."""
    listing = await cloud.list_resources(ctx.tenant, path, ctx.now - MaxAge.TO_ADOPT, deadline, proof=False)
    rows = () if isinstance(listing, Failure) else listing.matching(ctx.name)
    same_name = [row for row in rows if row.name == ctx.name and not ctx.previous.is_replaced(row.id)]
    found = resolve_name_conflicts(ctx, [row for row in same_name if state_of(ctx, row) is not StateClass.GONE])
    return found if found.state is ResourceState.ADOPTABLE else Observation(ResourceState.NOT_CHECKED)


def _no_such_resource(ctx: Context, resource_id: str, path: str) -> Observation:
    if not may_adopt(ctx, resource_id):  # the same message as for an ID that exists
        return refuse_adoption(ctx)
    text = f"no {ctx.kind} with ID {resource_id[:64]!r} exists at {path}: check the annotation {RESOURCE_ID}"
    advice = (advise_new_resource(ctx, name_is_taken=False),)
    return Observation(ResourceState.NOT_OURS, violation=Violation("ResourceMustExist", text, advice=advice))


def resolve_name_conflicts(ctx: Context, rows: list[Live], by_go_operator: bool = False) -> Observation:
    """Decides whether an object without a resource may adopt one of these resources with the same name.

    They belong to somebody else unless a policy allows adoption. With `by_go_operator`, the Go operator stopped between
    its create and recording the ID, so an untagged resource is adopted. A resource that is being deleted is waited for.
    """
    active = [row for row in rows if state_of(ctx, row) is not StateClass.DELETING]
    if not active:
        return Observation(ResourceState.DELETING)
    if all(has_other_source(ctx, row) for row in active):
        return Observation(ResourceState.NOT_OURS, active[0])
    active = [row for row in active if not has_other_source(ctx, row)]
    policy = "if-unowned" if by_go_operator else ctx.policies.adoption
    unowned = [row for row in active if policy == "always" or not foreign_tag(ctx, row)]
    if policy not in ("if-unowned", "always") or not unowned:
        return Observation(ResourceState.NOT_OURS, active[0])
    if len(active) > 1:  # a deletion cannot ask which one is meant: it leaves them all
        state = ResourceState.AMBIGUOUS if ctx.goal is Goal.KEEP else ResourceState.NOT_OURS
        return Observation(state, active[0], candidates=tuple(row.id for row in active))
    return Observation(ResourceState.ADOPTABLE, active[0])


def refuse_empty_restore(ctx: Context) -> Observation | None:
    """Refuses to create an empty resource during a restore, because that would hide that the data is elsewhere."""
    if not ctx.policies.restoring or not ctx.kind.may_contain_data:
        return None
    text = (
        f"The cloud has no {ctx.kind} for this object, and {ADOPTION_POLICY}: restore prevents the creation of an "
        "empty one. Without that policy, the operator creates a new resource"
    )
    advice = () if ctx.kind.collection.by_name else (remedies.NAME_RESOURCE.advise(),)
    return Observation(ResourceState.NOT_OURS, violation=Violation(NOT_RESTORED, text, NOT_RESTORED, advice))
