"""Hides the existing resources that the object's Namespace may not adopt.

The author of an object can write every annotation that directs a lookup. The result is therefore checked against the
two proofs that the author cannot forge: the ID in the status, and the owner tag of the UID.

So with a restricted scope, an administrator must also allow the recoveries that lack both proofs, because they count as
adoptions. These are the restore of objects, the recovery of a resource that lost its tag before the status had its ID,
and the recovery of a database or user in another Namespace's server after a lost response to its create.
"""

from collections.abc import Sequence

from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.observe.ownership.owners import (
    has_other_source,
    has_reappeared,
    is_from_lost_request,
    is_recreated_by_restore,
    missing_evidence,
)
from hooks.aruba.engine.observe.shared_advice import advise_new_resource, with_other_name
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.status import recorded_parents
from hooks.aruba.engine.read.tenancy import (
    ADOPTION_GRANTS,
    ADOPTION_NOT_ALLOWED,
    NOT_PERMITTED,
    advise_grant,
    namespace_subject,
    with_grant,
)
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import (
    CREATED_ID,
    MAX_SKEW,
    MOVED_FROM,
    RESOURCE_ID,
    is_copy,
    is_owner_tag,
    owner_tag,
)
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.live import Live, last_segment
from hooks.aruba.model.paths import is_id
from hooks.aruba.model.phases import Phase
from hooks.common.advice import Advice, Message
from hooks.common.times import parse_time

START_AGAIN = remedies.advise_step(
    "To get a new resource, delete this object without its resource, and create it again"
)


def restrict_to_scope(ctx: Context, found: Observation) -> Observation:
    """Removes the resources that the object may not have, so that no step uses them and no message has their IDs."""
    live = found.live
    if live is None:
        return found
    is_own = _is_proven_own(ctx, live) or _is_offered(ctx, live) or _is_below_own_parent(ctx, found, live)
    if is_own or may_adopt(ctx, live.id):
        return found._replace(
            candidates=tuple(item for item in found.candidates if item == live.id or may_adopt(ctx, item)),
            name_conflicts=found.name_conflicts
            and tuple(row for row in found.name_conflicts if may_adopt(ctx, row.id)),
        )
    if found.violation is None:
        may_be_own = found.state is ResourceState.AMBIGUOUS or is_from_lost_request(ctx, live)
        is_unproven = may_be_own and not (ctx.previous.resource_id or live.tags)
        return refuse_adoption(ctx, missing_evidence(ctx, live) if is_unproven else ())
    text = found.violation.text.replace(live.id, "ID not shown")
    return Observation(found.state, violation=found.violation._replace(text=text))


def may_adopt(ctx: Context, resource_id: str) -> bool:
    """Whether the Namespace may adopt in the project that contains this resource, or that is this resource."""
    project = ctx.kind.collection.ids(ctx.path or "").get("project", resource_id)
    return project.lower() in ctx.adoptable_projects


def _is_proven_own(ctx: Context, live: Live) -> bool:
    recorded = (ctx.previous.text_of("resourceID").lower(), *map(last_segment, ctx.previous.texts_of("replaces")))
    return live.id.lower() in recorded or owner_tag(ctx.parent.metadata.uid) in live.tags or has_reappeared(ctx, live)


def _is_offered(ctx: Context, live: Live) -> bool:
    """Whether the status of the old object of a rename has the resource. Objects of one Namespace trust each other."""
    old = ctx.move.predecessor
    if old is None or old.namespace != ctx.parent.metadata.namespace:
        return False
    return old.status_shows(live.id)


def _is_below_own_parent(ctx: Context, found: Observation, live: Live) -> bool:
    """Whether an untagged resource is in a parent that the object may refer to. Only then is that ID recorded."""
    if ctx.kind.collection.by_name is None and not _may_be_own_untagged(ctx, live):
        return False
    has_recorded_name = strip_id_suffix(ctx.previous.text_of("resourceID")) == live.name
    if _is_in_foreign_server(ctx) and not has_recorded_name and _is_newer_than_intent(ctx, live) is False:
        return False  # only the annotations say that the object has created it
    adopts = found.state is ResourceState.ADOPTABLE
    adopts = adopts and not (_may_claim_lost_request(ctx, live) or is_recreated_by_restore(ctx, live))
    refused = any(violation.reason == NOT_PERMITTED for violation in ctx.violations)
    return not adopts and (not refused or recorded_parents(ctx.kind, ctx.previous) is not None)


def _may_claim_lost_request(ctx: Context, live: Live) -> bool:
    """Whether the annotation about a create with a lost response is believed.

    It cannot claim what is older than the creation in the status. Nor can it claim a database or user in the server of
    another Namespace, because the author could have prepared the object before that team created one with this name.
    """
    is_new = _is_newer_than_intent(ctx, live) is not False
    return is_from_lost_request(ctx, live) and is_new and not _is_in_foreign_server(ctx)


def _is_in_foreign_server(ctx: Context) -> bool:
    """Whether the object is a database, user or grant whose server belongs to another Namespace."""
    owners = ctx.references.for_field(ctx.kind.owner.name) if ctx.kind.collection.by_name and ctx.kind.owner else ()
    return any(owner.namespace != ctx.parent.metadata.namespace for owner in owners)


def _is_newer_than_intent(ctx: Context, live: Live) -> bool | None:
    """Whether the resource was created after the status had recorded that intent. None if the cloud hides the time."""
    began = parse_time(ctx.previous.condition(Phase.CREATING).get("lastTransitionTime"))
    created = parse_time(live.meta("creationDate"))
    return None if created is None else began is not None and created >= began - MAX_SKEW


def _may_be_own_untagged(ctx: Context, live: Live) -> bool:
    """Whether the resource lacks a tag, and only an annotation says that this object's create made it.

    The annotation is believed for a resource that is newer than the creation in the status, is where the references
    lead, and gives no access to other data than that of a referenced object.
    """
    kind = ctx.kind
    if kind.privileged or not (kind.recreate or kind.source) or any(map(is_owner_tag, live.tags)):
        return False
    is_claimed = is_from_lost_request(ctx, live) or live.id.lower() == ctx.previous.resource_id.lower()
    # The path in the status may come from a forged annotation, so only the references count.
    in_place = ctx.references.parent_ids(kind) == kind.collection.ids(ctx.path or "")
    is_new = _is_newer_than_intent(ctx, live) is True
    return is_claimed and in_place and is_new and live.name == ctx.name and not has_other_source(ctx, live)


def refuse_adoption(ctx: Context, missing: Sequence[str] = ()) -> Observation:
    """Returns the refusal, which does not identify the resource. `missing` is what a possibly own resource lacks."""
    refusal = f"Namespace {ctx.parent.metadata.namespace} may not adopt it"
    if ctx.settings.adoption == "none":
        refusal += ", unless a cluster administrator changes the setting adoption-scope"
    rename = () if ctx.move.predecessor else (remedies.NAME_OLD_OBJECT.advise(),)
    may_be_rename = not (ctx.annotated_id or missing)
    ways = Message(advice=(*rename, *_advise_grant(ctx)) if may_be_rename else (*_advise_grant(ctx), *rename))
    if restore := _advise_restore(ctx):
        ways = Message(advice=(*restore, *rename))
    if ctx.previous.resource_id not in ("", ctx.previous.text_of("resourceID")):
        cause = f"the annotation {CREATED_ID} names a resource without this object's tag, and {refusal}"
        message = ways.with_cause(cause).with_advice(advise_new_resource(ctx, name_is_taken=True))
    elif ctx.annotated_id or ctx.move.offered_id:
        annotation = MOVED_FROM if ctx.move.offered_id else RESOURCE_ID
        cause = f"the annotation {annotation} asks for an existing resource, and {refusal}"
        if not ctx.move.offered_id:
            cause += ". If the manifest was copied from another object, remove that annotation"
        message = ways.with_cause(cause).with_advice(advise_new_resource(ctx, name_is_taken=True))
    elif missing or ctx.kind.collection.cloud_names:
        hidden = f" (the cloud does not show {', '.join(missing)})" if missing else ""
        cause = f"a resource without tags may belong to this object{hidden}, and {refusal}"
        message = ways.with_cause(cause).with_advice(START_AGAIN, remedies.KEEP_WHEN_DELETED.advise(ctx.subject))
    else:
        message = with_other_name(ctx, ways.with_cause(f"a resource with this name already exists, and {refusal}"))
    violation = Violation("AdoptionMustBeAllowed", message.cause, ADOPTION_NOT_ALLOWED, message.advice)
    return Observation(ResourceState.NOT_OURS, violation=violation)


def _advise_restore(ctx: Context) -> tuple[Advice, ...]:
    """Returns both annotations that a restored object needs. Its own record has the ID of a Project."""
    meta = ctx.parent.metadata
    if ctx.settings.adoption == "none" or not is_copy(meta):
        return ()
    recorded = meta.annotations.get(CREATED_ID, "").partition(" ")[0]
    project = ctx.kind.collection.ids(ctx.path or "").get("project") or recorded
    name, raw = ctx.namespaces_used[0]
    if not (raw and is_id(project)):
        return ()
    value = with_grant(raw, ADOPTION_GRANTS, project)
    return (remedies.GRANT_RESTORE.advise(namespace_subject(name, raw), key=ADOPTION_GRANTS, value=value),)


def _advise_grant(ctx: Context) -> tuple[Advice, ...]:
    """Returns how to allow adoption in the project. The ID of a project that was found by its name is not revealed."""
    if ctx.settings.adoption == "none":
        return ()
    project = ctx.kind.collection.ids(ctx.path or "").get("project") or ctx.annotated_id[:64]
    if not project:
        return (remedies.GRANT_BY_ID.advise(namespace=ctx.parent.metadata.namespace),)
    return advise_grant(*ctx.namespaces_used[0], ADOPTION_GRANTS, project)
