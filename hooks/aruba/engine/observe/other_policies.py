"""Reads the policies that are in force for other objects."""

from collections.abc import Sequence

from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.policies import Policies, keeps_resource, namespace_annotations, read_policies
from hooks.aruba.engine.read.status import origin_of, read_status
from hooks.aruba.model.annotations import REQUESTED, create_attempt
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.model.resource_status import ADOPTED
from hooks.common.reconcile.ports import KubePort
from hooks.common.webhook_api.requests import Parent


async def read_policies_of(ctx: Context, objects: Sequence[OtherObject], kube: KubePort) -> dict[OtherObject, Policies]:
    """Returns the policies in force for each object. It reads each of their Namespaces once."""
    names = sorted({other.namespace for other in objects})
    namespaces = {name: namespace_annotations(await kube.get_namespace(name)) for name in names}
    defaults = ctx.settings.default_policies
    return {other: read_policies(other.meta, namespaces[other.namespace], defaults) for other in objects}


def as_parent(other: OtherObject) -> Parent:
    """Returns the object as the parent of a webhook call."""
    type_meta = {"apiVersion": API_VERSION, "kind": other.kind.names.kind}  # objects in a list may lack both
    return Parent.model_validate((other.raw or {}) | type_meta)


def is_kept(other: OtherObject, policies: Policies) -> bool:
    """Whether the resource of another object is kept when that object is deleted."""
    parent = as_parent(other)
    origin = origin_of(read_status(parent), parent.metadata, create_attempt(other.meta), other.kind.names.singular)
    return keeps_resource(policies, origin) and (policies.deletion == "orphan" or not was_recovered(other))


def was_recovered(other: OtherObject) -> bool:
    """Whether the object adopted the result of its own create after a lost response. It is deleted with its owner."""
    attempt = create_attempt(other.meta)
    attempted = attempt.at is not None and not attempt.refused
    requested = attempted and other.recorded_value(REQUESTED) == strip_id_suffix(other.id)
    return bool(other.kind.collection.by_name) and requested and other.status.get("origin") == ADOPTED
