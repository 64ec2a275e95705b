"""Decides whether a cloud resource belongs to this object, and finds the owners of other resources (protocol §3).

Every step that uses a resource calls `ownership_of`. The owner tag alone proves nothing, because anybody can copy it in
the console. The object must have recorded the ID, or tag, name and creation time must match its last create. Nor is the
tag required, because the cloud may drop it: the response to the create is proof enough.
"""

from datetime import timedelta
from enum import Enum, auto

from hooks.aruba.engine.observe.differences.values import actual_values
from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.observe.replacement.immutable_edits import has_requested_values
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.other_object import OtherObject, list_kind, read_object
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import (
    CREATED_ID,
    MAX_SKEW,
    NOTHING_PENDING,
    OVERWRITTEN_AT,
    OWNER_TAG,
    RESOURCE_ID,
    RESOURCE_PATH,
    CreateMark,
    is_owner_tag,
    owner_tag,
    proven_tag,
    recorded_value,
)
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.moves import parse_name
from hooks.aruba.model.paths import is_id
from hooks.aruba.model.phases import Phase
from hooks.aruba.model.resource_status import CREATED
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import raw_at
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.common.reconcile.ports import KubePort
from hooks.common.times import parse_time

LONGEST_RESTORE = timedelta(hours=1)
UNKNOWN_OWNER = "an unknown owner (Kubernetes did not list the other objects)"
Owner = Key | str
"""The object that owns a resource, a description of an owner that is no known object, or empty if there is none."""


class Ownership(Enum):
    """To whom a resource belongs, as seen from one object."""

    OURS = auto()
    UNPROVEN = auto()
    """It may be this object's, but nothing proves it: a person must decide."""
    OTHERS = auto()
    """It belongs to another object, or to nobody."""


def ownership_of(ctx: Context, live: Live) -> Ownership:
    """Returns the ownership of a resource in the collection where this object's resource was or would be created."""
    if live.id.lower() == ctx.previous.resource_id.lower():
        return _ownership_of_recorded(ctx, live)
    if ctx.previous.is_replaced(live.id):
        return Ownership.OTHERS
    if ctx.kind.collection.by_name:
        return _ownership_by_name(ctx, live)
    tags = [tag for tag in live.tags if is_owner_tag(tag)]
    same_name = has_matching_name(ctx, live)
    if ctx.owner_tag not in tags:
        lost_tags = not tags and same_name and _may_have_lost_its_tags(ctx, live)
        was_returned = not tags and live.id.lower() == ctx.unproven_id and fits_attempt_time(ctx, live)
        return Ownership.UNPROVEN if lost_tags or was_returned else Ownership.OTHERS
    if _fits_last_request(ctx, live):
        return Ownership.OURS if same_name else Ownership.UNPROVEN
    return Ownership.UNPROVEN if same_name else Ownership.OTHERS


def confirms_create(ctx: Context, response: Live) -> bool:
    """Whether the response to a create names the new resource. Only a value that it shows can contradict that."""
    if not is_id(response.id) or ctx.previous.is_replaced(response.id):
        return False
    if ctx.owner_tag in response.tags:
        return True
    has_other_name = response.name not in ("", ctx.name) and not ctx.kind.collection.cloud_names
    sources = ((f.read(response), strip_id_suffix(str(ctx.references.ids(f)))) for f in ctx.kind.references if f.source)
    copies_other = any(shown not in (None, wanted) for shown, wanted in sources)
    return not (foreign_tag(ctx, response) or has_other_name or copies_other)


def has_matching_name(ctx: Context, live: Live) -> bool:
    """Whether the resource may have this object's name or, if the cloud chooses names, may come from its request."""
    if not ctx.kind.collection.cloud_names:
        return live.name in (ctx.name, "")
    created, meta = parse_time(live.meta("creationDate")), ctx.parent.metadata
    older = created and meta.creationTimestamp and created < meta.creationTimestamp - ctx.settings.create_window
    sources_known = all(field.read(live) and ctx.references.ids(field) for field in ctx.kind.references if field.source)
    foreign = older or (meta.generation == 1 and sources_known and has_other_source(ctx, live))
    return ctx.owner_tag in live.tags or not foreign


def has_other_source(ctx: Context, live: Live) -> bool:
    """Whether a copy is, or may be, of another original than the spec names. The object's own tag outweighs that."""
    sources = () if proven_tag(ctx.parent.metadata, live.tags) else [f for f in ctx.kind.references if f.source]
    return any(f.read(live) != strip_id_suffix(str(ctx.references.ids(f))) for f in sources)


def _ownership_by_name(ctx: Context, live: Live) -> Ownership:
    """Returns the ownership of a resource without ID and tags, from the recorded name and the creation time."""
    recorded = ctx.previous.resource_id
    if live.name != ctx.name:
        return Ownership.OTHERS
    if recorded:
        new = ctx.create_mark is CreateMark.RECENT or fits_attempt_time(ctx, live)  # RECENT needs no cloud clock
        return Ownership.OURS if recorded == live.name and new else Ownership.UNPROVEN
    mark_lost = ctx.create_mark is CreateMark.MISSING and ctx.previous.intent_recorded
    return Ownership.UNPROVEN if mark_lost else Ownership.OTHERS


def is_from_lost_request(ctx: Context, live: Live) -> bool:
    """Whether an untagged resource matches a create whose response was lost. A person may have created it instead.

    If names are not unique, the resource must also show its creation time, and all the values of the request. A
    database or user has no values to compare, so it must not be older than the request: its data or its password would
    be somebody else's.
    """
    if ctx.previous.resource_id or live.name != ctx.name or not fits_attempt_time(ctx, live):
        return False
    lost = ctx.create_mark in (CreateMark.RECENT, CreateMark.EXPIRED)
    created = parse_time(live.meta("creationDate"))
    if ctx.kind.collection.by_name:
        is_older = created is not None and ctx.attempt.at is not None and created < ctx.attempt.at - MAX_SKEW
        return lost and not is_older
    if created is None or ctx.attempt.at is None or any(map(is_owner_tag, live.tags)):
        return False
    # A gateway may have repeated the request, so that the cloud refused the second one.
    repeated = ctx.create_mark is CreateMark.REFUSED and created <= ctx.attempt.at
    return (lost or repeated) and not ctx.previous.is_replaced(live.id) and has_requested_values(ctx, live)


def missing_evidence(ctx: Context, live: Live) -> list[str]:
    """Returns the members that the resource lacks, and that could have shown whether a lost request created it."""
    kind = ctx.kind
    if kind.collection.flat:
        return [] if live.name else ["name"]
    names = ("name", "tags", "creationDate") if kind.replace.fields else ("name", "tags")
    actual, wanted = actual_values(kind, live), ctx.parent.spec
    unshown = [name for name in kind.replace.fields if actual.get(name, "") is None and raw_at(wanted, name)]
    return [f"metadata.{name}" for name in names if not live.meta(name)] + [f"spec.{name}" for name in unshown]


def is_recreated_by_restore(ctx: Context, live: Live) -> bool:
    """Whether a restore of this operator has just given the resource a new creation time, and so a new ID."""
    sent_at = parse_time(recorded_value(ctx.parent.metadata, OVERWRITTEN_AT))
    created = parse_time(live.meta("creationDate"))
    if sent_at is None or created is None or ctx.previous.phase != Phase.ACTIVE or not ctx.kind.collection.by_name:
        return False
    return live.name == ctx.name and sent_at - ctx.settings.create_window <= created <= sent_at + LONGEST_RESTORE


def has_reappeared(ctx: Context, live: Live) -> bool:
    """Whether this is the resource that the object had given up as lost, and no request may have created a new one."""
    is_lost = live.id == ctx.previous.text_of("lostResourceID") != ""
    return is_lost and ctx.create_mark in NOTHING_PENDING and not foreign_tag(ctx, live)


def creation_tag(ctx: Context, live: Live) -> str:
    """Returns the tag with which an adoption counts as a creation. Empty for data that a person may have created.

    An ordinary adoption of a resource with another object's tag does not count as a creation. Only the policy `restore`
    makes it count. If `always` did so too, somebody who tries a restore in a second cluster, and then deletes the
    objects there, would delete the resources.
    """
    meta = ctx.parent.metadata
    restored = ctx.policies.restoring and (not ctx.annotated_id or bool(ctx.as_object.schedule))
    if any(map(is_owner_tag, live.tags)):
        return proven_tag(meta, live.tags) or (foreign_tag(ctx, live) if restored else "")
    if is_recreated_by_restore(ctx, live) or has_reappeared(ctx, live):
        return ctx.owner_tag if ctx.origin is Origin.CREATED else ""
    by_name = ctx.kind.collection.by_name
    is_confirmed = not by_name and ctx.annotated_id and ownership_of(ctx, live) is Ownership.UNPROVEN
    if is_from_lost_request(ctx, live) or is_confirmed:
        return ctx.owner_tag if ctx.kind.recreate else ""
    restored = restored and bool(by_name or ctx.kind.collection.drops_tags)  # otherwise ours would have a tag
    # There is no tag. The ID in a saved object has the time of the creation; Git has only the manifest.
    has_saved_id = meta.annotations.get(CREATED_ID, "").partition(" ")[0] == live.id
    owners = ctx.references.for_field(ctx.kind.owner.name) if ctx.kind.owner is not None else ()
    in_own_server = all(owner.status.get("origin") == CREATED for owner in owners)
    return ctx.owner_tag if has_saved_id or (restored and (in_own_server or not ctx.kind.holds_data)) else ""


def fits_attempt_time(ctx: Context, live: Live) -> bool:
    created, attempt = parse_time(live.meta("creationDate")), ctx.attempt.at
    if created is None or attempt is None:
        return attempt is not None
    return abs(created - attempt) <= ctx.settings.create_window


def _ownership_of_recorded(ctx: Context, live: Live) -> Ownership:
    """Returns the ownership of the recorded ID. Another object's tag contradicts it, unless it was adopted.

    If only the status has the ID, and a tag that the cloud used to show is gone, a person must confirm the deletion.
    """
    if ctx.owner_tag in live.tags:
        return Ownership.OURS
    if ctx.origin is not Origin.ADOPTED and any(map(is_owner_tag, live.tags)):
        return Ownership.OTHERS
    confirmed = ctx.policies.own_deletion or ctx.annotated_id.lower() == live.id.lower()
    confirmed = confirmed or (ctx.tags_hidden and ctx.previous.origin == CREATED)
    unproven = ctx.origin is Origin.UNPROVEN and ctx.goal is Goal.DELETE and not confirmed
    return Ownership.UNPROVEN if unproven else Ownership.OURS


def _fits_last_request(ctx: Context, live: Live) -> bool:
    """Whether the last create request, whose response was lost, may have created this resource.

    If the object knows the ID of its resource, any other resource with its tag is a copy.
    """
    if ctx.previous.resource_id or ctx.create_mark is CreateMark.INTENT:
        return False
    return ctx.create_mark is CreateMark.MISSING or _is_newer_than_attempt(ctx, live)


def _may_have_lost_its_tags(ctx: Context, live: Live) -> bool:
    """Whether this untagged resource may come from the last request, and somebody or some service removed its tags."""
    response_lost = not ctx.previous.resource_id and ctx.create_mark is CreateMark.EXPIRED
    attempted = response_lost and ctx.attempt.at is not None
    if ctx.kind.collection.cloud_names and not ctx.previous.resource_id and ctx.create_mark is CreateMark.REFUSED:
        return fits_attempt_time(ctx, live)  # the refused request may have created it anyway
    return attempted and (ctx.kind.collection.cloud_names or _is_newer_than_attempt(ctx, live))


def _is_newer_than_attempt(ctx: Context, live: Live) -> bool:
    """Whether the resource is not older than the last attempt, as far as the cloud tells. Clocks may differ."""
    created = parse_time(live.meta("creationDate"))
    attempt = ctx.attempt.at
    return created is None or attempt is None or created >= attempt - ctx.settings.create_window


def foreign_tag(ctx: Context, live: Live) -> str:
    """Returns the owner tag of another object on the resource, or an empty text."""
    return next((tag for tag in live.tags if is_owner_tag(tag) and tag != ctx.owner_tag), "")


def conflict_record(live: Live, owner: Owner) -> str:
    """Returns the value of `status.conflict`; empty if the owner is unknown."""
    if isinstance(owner, Key):
        return f"{live.id} {owner.namespace}/{owner.name}"
    return "" if owner == UNKNOWN_OWNER else live.id


async def read_reported_owner(ctx: Context, live: Live, kube: KubePort) -> Owner | None:
    """Returns the owner that the status records for this resource; empty if it has none, None if a list must tell.

    Thousands of objects can wait in AlreadyExists. If every pass listed their kind, the load would be quadratic.
    """
    resource_id, _, path = ctx.previous.text_of("conflict").partition(" ")
    if resource_id != live.id or ctx.edited or ctx.reconcile_requested:
        return None
    if not (name := parse_name(path, "")):
        return ""
    try:
        other = await read_object(ctx.kind, *name, kube)
    except RequestFailed:
        return OtherObject(ctx.kind, *name, None).object_key
    return other.object_key if other.raw is not None and owns(other, live) else None


async def _find_owner(ctx: Context, live: Live, kube: KubePort) -> Owner:
    reported = await read_reported_owner(ctx, live, kube)
    if reported is not None:
        return reported
    listed = await if_readable(list_others(ctx, kube))
    if listed is None:
        return UNKNOWN_OWNER
    return next((other.object_key for other in listed if owns(other, live)), "")


async def find_owners(ctx: Context, observation: Observation, kube: KubePort) -> dict[str, Owner]:
    """Returns the objects that own other resources, by the resource's ID in lower case.

    It looks only for the owner of a resource that blocks this object, and for the owners of new name conflicts.
    """
    live = observation.live
    if observation.state is ResourceState.NOT_OURS and live is not None:
        if ctx.goal is Goal.KEEP and (observation.violation or ctx.violations or ctx.managed_by):
            return {}  # the message is about something else
        return {live.id.lower(): await _find_owner(ctx, live, kube)}
    reported_conflicts = ctx.previous.name_conflicts
    rows = [row for row in observation.name_conflicts or () if not any(row.id in text for text in reported_conflicts)]
    listed = await if_readable(list_others(ctx, kube)) if rows else None
    return {row.id.lower(): other.object_key for row in rows for other in listed or () if owns(other, row)}


async def check_no_rival(ctx: Context, live: Live, kube: KubePort) -> Failure | None:
    """Checks before a request that no other object has recorded this resource too.

    Several objects can name the ID of one resource. Only the tag of the object's own UID makes the check needless.
    """
    if owner_tag(ctx.parent.metadata.uid) in live.tags:
        return None
    others = await list_others(ctx, kube)
    # Annotations in another Namespace count only while the object's status is lost.
    rivals = [other for other in others if owns(other, live) and (_has_proof(ctx, other, live) or not other.phase)]
    if not rivals:
        return None
    text = f"{rivals[0]} manages the same resource {live.id}. Delete one of the two objects without its resource"
    keep = remedies.KEEP_RESOURCE if ctx.parent.metadata.deleting else remedies.KEEP_WHEN_DELETED
    return Failure(Cause.CONFLICT, text, title="Two objects", sent=False, remedies=(keep.advise(ctx.subject),))


def _has_proof(ctx: Context, other: OtherObject, live: Live) -> bool:
    """Whether its status or the resource shows the claim. Objects within one Namespace trust each other."""
    proven = other.status_shows(live.id) or owner_tag(other.uid) in live.tags
    return proven or other.namespace == ctx.parent.metadata.namespace


async def list_others(ctx: Context, kube: KubePort) -> list[OtherObject]:
    """Lists the other objects of this kind live, except those that only observe a resource."""
    others = await list_kind(ctx.kind, kube)
    return [other for other in others if other.uid != ctx.parent.metadata.uid and not other.only_observes]


def owns(other: OtherObject, live: Live) -> bool:
    """Whether a resource carries this object's owner tag, or the object has recorded its ID.

    After the loss of a status, the annotation resource-id counts if the operator itself completed the adoption.
    """
    if other.handed_over or other.only_observes:
        return False
    adopted_id = other.annotation(RESOURCE_ID).strip() if other.recorded_value(RESOURCE_PATH) is not None else ""
    tag = other.recorded_value(OWNER_TAG) or owner_tag(other.uid)
    if other.kind.collection.by_name and other.id == live.name:  # it has just created a resource with this name
        return True
    created_id = "" if any(map(is_owner_tag, live.tags)) else other.recorded_value(CREATED_ID)  # the status may lag
    recorded = (other.id or created_id or adopted_id).lower() == live.id.lower()
    return tag in live.tags or recorded or other.status_shows(live.id)
