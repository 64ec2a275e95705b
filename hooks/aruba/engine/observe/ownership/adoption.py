"""Finds existing resources that the object may adopt (protocol §10).

The operator adopts nothing on its own: an annotation names the ID, or a policy allows adoption by name.

The mirror of a peering is ignored, unless it has the object's own tag or ID.

If the operator adopted a resource unasked, `kubectl delete` could later remove a server that somebody else needs. If it
silently created a second resource instead, that resource would cost money.
"""

from collections.abc import Sequence

from hooks.aruba.engine.observe.lookup.not_found import confirm_not_found
from hooks.aruba.engine.observe.observation import MaxAge, Observation, ResourceState, state_of
from hooks.aruba.engine.observe.ownership.owners import foreign_tag, has_other_source
from hooks.aruba.engine.observe.shared_advice import advise_new_resource
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import ADOPTION_POLICY, CREATED_ID, RESOURCE_ID, CreateMark, is_owner_tag, owner_tag
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.paths import is_id
from hooks.aruba.model.ports import CloudPort
from hooks.aruba.model.reasons import RESOURCE_MUST_EXIST
from hooks.aruba.model.states import StateClass
from hooks.aruba.model.wire import Listing

NOT_RESTORED = "NotRestored"


def _may_have_owner(live: Live) -> bool:
    """Whether the resource may have an owner tag. A row without any tags may come from a listing that omits them."""
    return not live.tags or any(map(is_owner_tag, live.tags))


async def find_annotated_id(ctx: Context, path: str, resource_id: str, cloud: CloudPort) -> Observation:
    """Looks up the resource that the annotation resource-id names.

    A new reading must confirm that the resource is missing, or that it carries an owner tag.
    """
    if not is_id(resource_id):
        return _no_such_resource(ctx, resource_id, path)
    since = ctx.now - MaxAge.TO_ADOPT
    reading = await cloud.get_resource(ctx.tenant, path, resource_id, since, proof=False)
    if not isinstance(reading, Failure) and (reading.live is None or _may_have_owner(reading.live)):
        since = ctx.now - MaxAge.TO_CONFIRM
        reading = await cloud.get_resource(ctx.tenant, path, resource_id, since, proof=True)
    if isinstance(reading, Failure):
        return Observation(ResourceState.UNREACHABLE, failure=reading)
    if reading.live is not None and reading.live.is_mirror:
        text = f"the annotation {RESOURCE_ID} names the mirror of a {ctx.kind}: adopt the original, in the other VPC"
        return Observation(ResourceState.NOT_OURS, violation=Violation(RESOURCE_MUST_EXIST, text))
    if reading.live is None or state_of(ctx, reading.live) is StateClass.GONE:
        failure = await confirm_not_found(ctx, cloud, resource_id, reading.started)
        if failure is not None:
            return Observation(ResourceState.UNREACHABLE, failure=failure)
        return _no_such_resource(ctx, resource_id, path)
    if state_of(ctx, reading.live) is StateClass.DELETING:
        return Observation(ResourceState.DELETING)
    return Observation(ResourceState.ADOPTABLE, reading.live)


def _policy_for_names(ctx: Context) -> str:
    """Returns the adoption policy for a resource with the object's name. An observer takes it from nobody."""
    return "always" if ctx.only_observes else ctx.policies.adoption


def may_only_adopt(ctx: Context) -> bool:
    """Whether nothing can be created, but a resource may be adopted by name.

    Examples are a user without a password, and a backup whose volume is gone.
    """
    unsent = not ctx.previous.resource_id and ctx.create_mark in (CreateMark.MISSING, CreateMark.INTENT)
    cannot_create = bool(ctx.create_violations or ctx.references.waits)
    cannot_adopt = ctx.violations or ctx.references.adoption_waits or ctx.policies.suspended
    allowed = _policy_for_names(ctx) in ("if-unowned", "always") and ctx.goal is Goal.KEEP
    is_named = ctx.id_to_adopt or ctx.move.handed_over or (ctx.move.predecessor and ctx.move.predecessor.raw)
    return unsent and cannot_create and allowed and not (cannot_adopt or is_named)


async def find_adoptable_by_name(ctx: Context, path: str, cloud: CloudPort) -> Observation:
    """Looks for a resource to adopt by name. If there is none, the obstacles of the create are reported."""
    listing = await cloud.list_resources(ctx.tenant, path, ctx.now - MaxAge.TO_ADOPT, proof=False)
    rows = () if isinstance(listing, Failure) else candidate_rows(ctx, listing)
    existing = [row for row in rows if state_of(ctx, row) is not StateClass.GONE]
    found = resolve_name_conflicts(ctx, named_rows(ctx, existing))
    return found if found.state is ResourceState.ADOPTABLE else Observation(ResourceState.NOT_CHECKED)


def candidate_rows(ctx: Context, listing: Listing) -> Sequence[Live]:
    """Returns the rows that `ownership_of` may attribute to this object."""
    keys = ctx.previous.resource_id.lower(), *ctx.names, ctx.owner_tag
    keys += (ctx.unproven_id,) if ctx.unproven_id else ()
    return listing.rows if ctx.kind.collection.cloud_names else listing.matching(*keys)


def named_rows(ctx: Context, rows: Sequence[Live]) -> list[Live]:
    """Returns the resources that have this object's name, or that its restored manifest identifies."""
    matches = (row for row in rows if row.name in ctx.names or _belongs_to_earlier_object(ctx, row))
    return [row for row in matches if not ctx.previous.is_replaced(row.id)]


def _belongs_to_earlier_object(ctx: Context, row: Live) -> bool:
    """Whether a restored manifest identifies this resource by ID or tag. Only for kinds that the cloud names itself."""
    saved_id = ctx.parent.metadata.annotations.get(CREATED_ID, "").partition(" ")[0]
    return ctx.kind.collection.cloud_names and (saved_id == row.id != "" or owner_tag(ctx.earlier_uid) in row.tags)


def _is_other_copy(ctx: Context, row: Live) -> bool:
    """Whether a copy with the right name is of the wrong source.

    A source that is gone cannot be compared. In a restore, it may have been lost and created again.
    """
    sources = [ref for ref in ctx.references.objects if ctx.kind.by_name[ref.field].source]
    is_gone = not any(source.id or source.progressing for source in sources)
    is_restored = ctx.policies.restoring and (ctx.kind.collection.cloud_names or any(map(is_owner_tag, row.tags)))
    return has_other_source(ctx, row) and not (is_gone or is_restored)


def _no_such_resource(ctx: Context, resource_id: str, path: str) -> Observation:
    text = f"no {ctx.kind} with ID {resource_id[:64]!r} exists at {path}"
    check = remedies.advise_step(f"Check the annotation {RESOURCE_ID}")
    advice = (check, advise_new_resource(ctx, name_is_taken=False))
    return Observation(ResourceState.NOT_OURS, violation=Violation(RESOURCE_MUST_EXIST, text, advice=advice))


def resolve_name_conflicts(ctx: Context, rows: list[Live], by_go_operator: bool = False) -> Observation:
    """Decides whether an object without a resource may adopt one of these resources with the same name.

    They belong to somebody else unless a policy allows adoption. With `by_go_operator`, the Go operator stopped between
    its create and recording the ID, so an untagged resource is adopted. A resource that is being deleted is waited for.
    """
    active = [row for row in rows if state_of(ctx, row) is not StateClass.DELETING]
    if not active:
        return Observation(ResourceState.DELETING)
    if all(_is_other_copy(ctx, row) for row in active):
        return Observation(ResourceState.NOT_OURS, active[0])
    active = [row for row in active if not _is_other_copy(ctx, row)]
    policy = "if-unowned" if by_go_operator else _policy_for_names(ctx)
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
        "empty one"
    )
    steps = "remove that policy to get a new, empty resource"
    if seeds := [f"spec.{field.name}" for field in ctx.kind.references if field.seed]:
        steps = f"name a copy of it in {' or '.join(seeds)}, and then remove that policy"
    if_lost = remedies.advise_step(f"If the resource is lost, {steps}")
    advice = (if_lost,) if ctx.kind.collection.by_name else (remedies.NAME_RESOURCE.advise(), if_lost)
    return Observation(ResourceState.NOT_OURS, violation=Violation(NOT_RESTORED, text, NOT_RESTORED, advice))
