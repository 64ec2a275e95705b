"""Finds the objects that use another one, such as the CloudServer that a volume is attached to (protocol §9.1)."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from hooks.aruba.engine.read.others import OtherObject, other_object
from hooks.aruba.model.annotations import CREATE_PENDING
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import GROUP, TIMED, VERSION, Phase
from hooks.contract.requests import Parent, Related


def watched_users(kind: Kind, catalog: Catalog) -> tuple[Kind, ...]:
    """Returns the kinds whose objects start a pass of what they use: only of volumes and addresses.

    These have one user. A VPC can have thousands: each change of one would start a pass of the VPC, with all of them in
    the hook call.
    """
    return catalog.users(kind) if kind.used_by is not None else ()


def shown_users(kind: Kind, catalog: Catalog, parent: Parent, related: Related) -> tuple[OtherObject, ...]:
    """Returns the users in the hook call."""
    labelled = [other for user in watched_users(kind, catalog) for other in objects_of(user, related)]
    return tuple(sorted(confirmed_users(kind, parent, labelled), key=str))


def objects_of(kind: Kind, related: Related) -> list[OtherObject]:
    """Returns the objects of a kind in the hook call."""
    return [other_object(kind, raw) for raw in related.get(f"{kind.names.kind}.{GROUP}/{VERSION}", {}).values()]


def confirmed_users(kind: Kind, parent: Parent, labelled: Iterable[OtherObject]) -> list[OtherObject]:
    """Keeps the objects that really use this one, because anybody can set a label."""
    return [user for user in labelled if _uses(kind, user, parent) and _may_have_resource(user)]


def _uses(kind: Kind, user: OtherObject, parent: Parent) -> bool:
    """Whether the spec names this object, or its resource is still attached because an earlier spec named it."""
    meta, resource_id = parent.metadata, str((parent.status or {}).get("resourceID") or "")
    named = any(user.refers_to(field.name, meta.namespace, meta.name) for field in _fields(kind, user))
    return named or is_attached(kind, user, resource_id)


def is_attached(kind: Kind, user: OtherObject, resource_id: str) -> bool:
    """Whether the user's resource had this one when the cloud was last read."""
    return any(resource_id.lower() in user.recorded_ids(field) for field in _fields(kind, user))


def _fields(kind: Kind, user: OtherObject) -> Iterator[FieldSpec]:
    return (field for field in user.kind.references if field.to is not None and field.to.kind == kind.names.kind)


def _may_have_resource(user: OtherObject) -> bool:
    """Whether a resource of this object may exist and use ours."""
    if user.phase == Phase.DELETED:
        return False
    attempted = not (user.annotation(CREATE_PENDING) or "none").startswith("none")
    return bool(user.id) or user.phase in TIMED or attempted
