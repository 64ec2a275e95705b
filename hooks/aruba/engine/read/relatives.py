"""Decides which other objects count as children or users, and which of them may block a deletion.

A label only makes an object a candidate. Its spec must name the target, or its status must have the target's ID. An
object in another Namespace blocks a deletion only if it may have a resource, so that a mere manifest cannot block the
deletion of another team's Project.

A missing status proves nothing, because an object can be too large for a webhook call. Such an object can still block
the deletion of what it refers to, as a real resource could.
"""

from typing import NamedTuple

from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.model.annotations import CREATE_PENDING
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import TIMED, Phase
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.times import parse_time


class RelativeFilter(NamedTuple):
    """The filter for the objects that claim to depend on `target`."""

    target: OtherObject

    def is_user(self, other: OtherObject) -> bool:
        """Whether the object has or is getting a resource that needs the target's."""
        fields = other.kind.uses(str(self.target.kind))
        return any(self._refers_to(other, field) for field in fields) and self._may_have_resource(other)

    def is_child(self, other: OtherObject) -> bool:
        """Whether the target's deletion must still delete this object, or wait for it."""
        owner = other.kind.owner
        if owner is None:
            return False
        has_replaced_inside = any(self.target.id.lower() in path.split("/") for path in other.replaced_paths)
        is_inside = self._refers_to(other, owner) or (bool(self.target.id) and has_replaced_inside)
        return is_inside and (self.may_block(other) or not other.deleting)

    def is_leaving(self, child: OtherObject) -> bool:
        """Whether the child's spec names another owner, into which its resource follows."""
        if child.kind.owner is None or not child.kind.replace.follows_owner or child.deleting:
            return False
        return not child.leads_to(child.kind.owner.name, self.target)

    def may_block(self, child: OtherObject) -> bool:
        """Whether a child may block the deletion, with a policy or by not being deleted."""
        return child.namespace == self.target.namespace or self._may_have_resource(child)

    def is_blocking_child(self, other: OtherObject) -> bool:
        return self.is_child(other) and self.may_block(other)

    def _refers_to(self, other: OtherObject, field: FieldSpec) -> bool:
        """Whether the spec has the reference, or it took effect in the cloud before the spec changed."""
        if field.source and (is_copy := other.is_copy_of(self.target)) is not None:
            return is_copy
        if field.inherited is not None and not other.spec.get(field.name):
            return True  # until the status records it, the object's label is the claim
        if (other.id or other.status.get("resize")) and self.target.id.lower() in other.recorded_ids(field):
            return True
        return other.leads_to(field.name, self.target)

    def _may_have_resource(self, other: OtherObject) -> bool:
        """Whether the status has an ID or a resize, or a create request may have been sent.

        The status records the intent before any request. Without that, the mark of a request counts only in the
        target's Namespace, or until the operator has written a lost status again.
        """
        if other.phase == Phase.DELETED or other.only_observes:
            return False
        if other.kind.invocation and other.namespace == self.target.namespace:
            return True  # a restore that waits for its consent needs the backup too
        intended = Phase.CREATING in conditions_by_type(other.status.get("conditions"))
        credible = intended or not other.phase or other.namespace == self.target.namespace
        attempted = parse_time(other.recorded_value(CREATE_PENDING)) is not None
        return bool(other.id or other.status.get("resize")) or (credible and (attempted or other.phase in TIMED))


def is_attached(kind: Kind, user: OtherObject, resource_id: str) -> bool:
    """Whether the user's resource had this one when the cloud was last read."""
    return any(resource_id.lower() in user.recorded_ids(field) for field in user.kind.uses(str(kind)))
