"""Decides which other objects count as children or users, and which of them may block a deletion.

The author of an object writes its labels, annotations and spec, and knows its UID. Only the operator writes the status.
So an object in another Namespace must prove with its status what it claims.

Otherwise a label could block the deletion of another team's Project. A withdrawn grant does not end a use that already
exists in the cloud, because the cloud would refuse the deletion anyway.

A missing status proves nothing, because an author can make an object too large for a webhook call. Such an object can
still block the deletion of what it is allowed to refer to, as a real resource could.
"""

from __future__ import annotations

from typing import NamedTuple

from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.engine.read.tenancy import SAME_TENANT
from hooks.aruba.model.annotations import CREATE_PENDING, RESOURCE_TENANT
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import TIMED, Phase
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.times import parse_time


class RelativeFilter(NamedTuple):
    """The filter for the objects that claim to depend on `target`."""

    target: OtherObject
    tenant: str
    settings: EngineSettings
    grants: frozenset[str]
    """The Namespaces that may refer to the target's."""

    def for_target(self, target: OtherObject) -> RelativeFilter:
        """Returns the filter for another target. The grants of another Namespace are not known."""
        same = target.namespace == self.target.namespace
        return self._replace(target=target, grants=self.grants if same else frozenset())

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
        names = filter(None, (self.target.key, self.target.moved_from))
        return not any(child.refers_to(child.kind.owner.name, *name) for name in names)

    def may_block(self, child: OtherObject) -> bool:
        """Whether a child may block the deletion, with a policy or by not being deleted."""
        return child.namespace == self.target.namespace or self._may_have_resource(child)

    def is_blocking_child(self, other: OtherObject) -> bool:
        return self.is_child(other) and self.may_block(other)

    def _refers_to(self, other: OtherObject, field: FieldSpec) -> bool:
        """Whether the reference is permitted, or took effect in the cloud before a grant or the spec changed."""
        if field.source and (is_copy := other.is_copy_of(self.target)) is not None:
            return is_copy
        if field.inherited is not None and not other.spec.get(field.name):
            return self._is_permitted(other)  # until the status records it, the object's label is the claim
        names = filter(None, (self.target.key, self.target.moved_from))
        by_name = any(other.refers_to(field.name, *name) for name in names)
        if (other.id or other.status.get("resize")) and self.target.id.lower() in other.recorded_ids(field):
            # The IDs of parents in a status follow the annotation resource-path, so they need a permission too.
            is_parent = field in map(other.kind.parent_field, other.kind.collection.placeholders)
            return by_name or not is_parent or self._is_permitted(other)
        return by_name and self._is_permitted(other)

    def _is_permitted(self, other: OtherObject) -> bool:
        if other.namespace == self.target.namespace:
            return True
        if self.settings.references == SAME_TENANT:
            tenant = other.spec.get("tenant") or other.recorded_value(RESOURCE_TENANT) or self.tenant
            account = other.status.get("account")
            return tenant == self.tenant and account in (None, self.target.status.get("account"))
        return not self.settings.requires_grants or other.namespace in self.grants

    def _may_have_resource(self, other: OtherObject) -> bool:
        """Whether the status has an ID or a resize, or a create request may have been sent.

        The status records the intent before any request. Without that, the mark of a request counts only in the
        target's Namespace, or until the operator has written a lost status again.
        """
        if other.phase == Phase.DELETED:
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
