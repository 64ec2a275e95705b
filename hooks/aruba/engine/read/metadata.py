"""Compares the annotations and labels that the object should have with what it has (protocol §4.2).

Native owner references cannot cross namespaces. So an annotation and a label name the owner, as the Go operator writes
them (go §2.5), and one label names each object that this one uses. An object that others use names them in an
annotation, so that an admission policy can refuse its deletion.

The claim and the intent first try a JSON patch. Its `test` operations compare the whole object with the call, which
saves the live read. If it is refused, the pass reads the object and uses the fenced merge patch.

The claim is restored if somebody removes it, and replaced if the owner is a new object. A new object does not claim an
owner that is being deleted.

Labels record what an object uses, because selectors cannot read annotations.
"""

from typing import NamedTuple

from msgspec.json import encode

from hooks.aruba.engine.read.bindings import redirected_references
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.references import ResolvedRefs
from hooks.aruba.engine.read.status import Origin, PreviousStatus
from hooks.aruba.model.annotations import (
    HANDED_OVER,
    INSTALLATION,
    MOVED_FROM,
    OWNER_LABEL,
    OWNER_REFERENCES,
    OWNER_TAG,
    RESOURCE_ID,
    RESOURCE_PATH,
    USED_BY,
    USER_LABEL,
    create_attempt,
    created_id,
    mark_created,
    named_resource_id,
    recorded_value,
    user_label,
)
from hooks.aruba.model.installation import Installation
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.moves import MOVE_LABEL, move_digest, moved_from
from hooks.aruba.model.observers import OBSERVED
from hooks.aruba.model.phases import API_VERSION
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.text import list_first
from hooks.common.webhook_api.requests import Parent

USED = "true"


class MetadataPatch(NamedTuple):
    """Changes that the metadata needs; None removes a key."""

    annotations: dict[str, str | None]
    labels: dict[str, str | None]

    @property
    def is_empty(self) -> bool:
        """Whether the metadata needs no change."""
        return not self.annotations and not self.labels


def ownership_patch(
    kind: Kind,
    parent: Parent,
    references: ResolvedRefs,
    users: tuple[OtherObject, ...],
    previous: PreviousStatus,
    origin: Origin,
    installation: Installation,
) -> MetadataPatch:
    """Returns the changes that make the annotations and labels match the references.

    The ID of the resource is also kept as an annotation, which survives a lost or restored status.
    """
    annotations: dict[str, str | None] = {}
    not_created = origin in (Origin.ADOPTED, Origin.GO_OPERATOR) and previous.origin != OBSERVED
    if not_created and previous.resource_id and not named_resource_id(parent.metadata):
        annotations[RESOURCE_ID] = previous.resource_id
    requested = origin is Origin.CREATED and create_attempt(parent.metadata).at is not None
    # The create of a resource without an ID can only record its name.
    if requested and previous.resource_id and created_id(parent.metadata) != previous.resource_id:
        annotations |= mark_created(parent.metadata, previous.resource_id)
    if previous.resource_id and str(installation) not in ("", recorded_value(parent.metadata, INSTALLATION)):
        annotations[INSTALLATION] = f"{installation} {parent.metadata.uid}"
    if tag := lost_owner_tag(parent.metadata, previous):
        annotations[OWNER_TAG] = f"{tag} {parent.metadata.uid}"
    used_by = list_first([str(user) for user in users if not user.deleting])
    if parent.metadata.annotations.get(USED_BY, "") != used_by:
        annotations[USED_BY] = used_by or None
    owner = _owner_to_claim(kind, references, previous)
    labels = _user_labels(kind, parent, references, previous, owner) | _move_label(parent)
    may_have_resource = previous.resource_id or previous.intent_recorded
    # An owner in deletion gets no new children, but it must find those that have a resource.
    if owner is not None and owner.uid and (may_have_resource or not owner.deleting):
        reference = _owner_reference(owner)
        if parent.metadata.annotations.get(OWNER_REFERENCES) != reference:
            annotations[OWNER_REFERENCES] = reference
        label = f"{OWNER_LABEL}{owner.kind.names.singular}"
        if parent.metadata.labels.get(label) != owner.uid:
            labels[label] = owner.uid
    return MetadataPatch(annotations, labels)


def lost_owner_tag(meta: ObjectMeta, previous: PreviousStatus) -> str:
    """Returns the inherited tag in the status if `kubectl replace` has removed it together with all other records.

    The operator removes that annotation too, for a new resource, but then writes one of the others.
    """
    tag, _, uid = previous.text_of("ownerTag").rpartition(" ")
    has_records = create_attempt(meta).present or any(recorded_value(meta, name) for name in (OWNER_TAG, RESOURCE_PATH))
    return tag if uid == meta.uid and not has_records else ""


def _owner_to_claim(kind: Kind, references: ResolvedRefs, previous: PreviousStatus) -> OtherObject | None:
    """Returns the owner in the spec, unless the object still has a resource inside another one, which must find it."""
    owner = next(iter(references.for_field(kind.owner.name)), None) if kind.owner is not None else None
    if owner is None or owner in redirected_references(kind, references, previous):
        return None
    collections = (old.collection.lower().split("/") for old in previous.replaced if old.collection)
    is_moving = kind.replace.follows_owner and any(owner.id.lower() not in path for path in collections)
    return None if is_moving else owner


def _move_label(parent: Parent) -> dict[str, str | None]:
    if recorded_value(parent.metadata, HANDED_OVER) is not None:
        return {}  # see `OtherObject.returns_from`
    old_name = moved_from(parent.metadata) if MOVED_FROM in parent.metadata.annotations else None
    digest = move_digest(old_name) if old_name else None
    return {} if parent.metadata.labels.get(MOVE_LABEL) == digest else {MOVE_LABEL: digest}


def _user_labels(
    kind: Kind, parent: Parent, refs: ResolvedRefs, previous: PreviousStatus, claimed_owner: OtherObject | None
) -> dict[str, str | None]:
    """Returns the labels to add for objects in use, and to remove for others.

    None is removed while a reference is not resolved, or while a resource is attached that the spec no longer names:
    that resource's own DELETE waits until it is detached. An object that is moving into another owner uses that owner.
    """
    is_moving = kind.replace.follows_owner and claimed_owner is None
    owner = kind.owner.name if kind.owner is not None and not is_moving else ""
    wanted = {user_label(r.uid) for r in refs.objects if r.field != owner and r.uid}
    present = {key for key, value in parent.metadata.labels.items() if key.startswith(USER_LABEL) and value == USED}
    changes: dict[str, str | None] = dict.fromkeys(sorted(wanted - present), USED)
    if present <= wanted:
        return changes
    spec_ids = {reference.id.lower() for reference in refs.objects}
    detached = all(previous.ids_of(field.id_field) <= spec_ids for field in kind.references)
    if detached and previous.attaching <= spec_ids and all(reference.uid for reference in refs.objects):
        changes.update(dict.fromkeys(sorted(present - wanted)))
    return changes


def _owner_reference(owner: OtherObject) -> str:
    """Returns the Go operator's annotation, with its order of members, so that its objects need no change."""
    entry = {
        "apiVersion": API_VERSION,
        "kind": str(owner.kind),
        "namespace": owner.namespace,
        "name": owner.name,
        "uid": owner.uid,
        "controller": True,
        "blockOwnerDeletion": True,
    }
    return encode([entry]).decode()
