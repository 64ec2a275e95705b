"""Determines the location of an object's cloud resource: its tenant and its collection."""

from hooks.aruba.engine.read.references import ResolvedRefs
from hooks.aruba.engine.read.status import PreviousStatus, recorded_parents
from hooks.aruba.model.annotations import RESOURCE_TENANT, CreateMark, recorded_path, recorded_value
from hooks.aruba.model.kind import Kind
from hooks.common.webhook_api.requests import Parent


def _may_exist(previous: PreviousStatus, mark: CreateMark) -> bool:
    """Whether a resource may exist, so that its recorded location overrides the current spec."""
    return bool(previous.resource_id) or mark in (CreateMark.RECENT, CreateMark.EXPIRED, CreateMark.REFUSED)


def resource_tenant(parent: Parent, previous: PreviousStatus, mark: CreateMark, in_spec: str) -> str:
    """Returns the tenant under which the resource was created, else the one that the object names (protocol §11)."""
    recorded = recorded_value(parent.metadata, RESOURCE_TENANT)
    return recorded if recorded and _may_exist(previous, mark) else in_spec


def collection_path(
    kind: Kind, parent: Parent, previous: PreviousStatus, mark: CreateMark, references: ResolvedRefs
) -> str | None:
    """Returns the collection in which the resource was created, else the one that the references lead to."""
    recorded = recorded_path(parent.metadata, kind.collection)
    if recorded and _may_exist(previous, mark):
        return recorded
    before, desired = recorded_parents(kind, previous), references.parent_ids(kind)
    mark_lost = mark is CreateMark.MISSING and previous.intent_recorded
    ids = (before or desired) if previous.resource_id or mark_lost else (desired or before)
    try:
        return None if ids is None else kind.collection.at(ids)
    except ValueError:
        return None  # somebody edited an ID in the status
