"""Changes that do not come from an API client, but from the platform or from a user of the web console.

The admin API calls this module. Changes are not validated, because clients must handle any state.
"""

from base64 import b64encode
from collections.abc import Mapping
from typing import Any, Literal

from pydantic import BaseModel, ConfigDict, Field

from hooks.fakes.aruba_cloud import lifecycle
from hooks.fakes.aruba_cloud.collection import Collection
from hooks.fakes.aruba_cloud.database.contents import NamedCollection
from hooks.fakes.aruba_cloud.resource import Json, Kind, Resource
from hooks.fakes.aruba_cloud.validation import REGION, last_segment
from hooks.fakes.aruba_cloud.world import World

_DEFAULT_PROPERTIES: Mapping[str, Json] = {
    "Subnet": {"type": "Basic"},
    "SecurityRule": {"direction": "Ingress", "protocol": "ANY", "target": {"kind": "Ip", "value": "0.0.0.0/0"}},
    "KeyPair": {"value": "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIA== console"},
    "BlockStorage": {"sizeGb": 10, "billingPeriod": "Hour"},
    "Snapshot": {"billingPeriod": "Hour"},
    "CloudServer": {"dataCenter": "ITBG-1", "flavorName": "CSO1A2"},
    "KMSKey": {"algorithm": "Aes"},
    "DBaaS": {
        "engine": {"id": "mysql-8.0"},
        "flavor": {"name": "DBO2A4"},
        "dataCenter": "ITBG-1",
        "storage": {"sizeGb": 20},
    },
    "KaaS": {
        "kubernetesVersion": {"value": "1.33.2"},
        "nodeCidr": {"address": "172.31.0.0/24", "name": "console-nodes"},
        "securityGroup": {"name": "console-nodes"},
        "nodePools": [{"name": "main", "nodes": 1, "instance": "K2A4", "dataCenter": "ITBG-1"}],
    },
}


class ResourceChange(BaseModel):
    """`properties` and `metadata` replace existing members, also with null. `reasons` explain the state `Disabled`.

    `uses` has IDs of resources to bind, as a cluster does with the elastic IP of a load balancer.
    """

    model_config = ConfigDict(extra="forbid")
    state: str | None = None
    failureReason: str | None = None  # noqa: N815  JSON name
    error: dict[Literal["reason", "message"], str] | None = None
    reasons: list[str] = Field(default_factory=list)
    properties: dict[str, Any] = Field(default_factory=dict)
    metadata: dict[str, Any] = Field(default_factory=dict)
    uses: list[str] = Field(default_factory=list)


class NewResource(BaseModel):
    """A resource that no API client created. Missing `properties` get defaults.

    A child's parent is `parentId`, or else the resource in `properties.securityGroup` or `properties.vpc`, or else the
    only candidate. A grant has the name of its user. A user's `properties.password` is plain text.
    """

    model_config = ConfigDict(extra="forbid")
    kind: str
    projectId: str | None = None  # noqa: N815
    parentId: str | None = None  # noqa: N815
    name: str
    tags: list[str] | None = None
    properties: dict[str, Any] = Field(default_factory=dict)


def change_resource(world: World, resource: Resource, changes: ResourceChange) -> None:
    """Applies a change. Only a new state cancels the current transition."""
    if changes.state is not None:
        resource.transition = None
        resource.enter(changes.state, world.now())
        resource.disabled_for = changes.reasons
    if "failureReason" in changes.model_fields_set:
        resource.failure_reason = changes.failureReason
    if "error" in changes.model_fields_set:
        resource.error = dict(changes.error.items()) if changes.error else None
    resource.properties |= changes.properties
    metadata = dict(changes.metadata)
    if isinstance(metadata.get("name"), str):
        resource.name = metadata.pop("name")
    if "tags" in metadata:
        resource.tags = metadata.pop("tags")
    resource.overrides |= metadata
    for other in changes.uses:
        lifecycle.bind_resource(resource, require_existing(world, other), world.now())


def require_existing(world: World, resource_id: str) -> Resource:
    resource = world.store.find(resource_id.lower())
    if resource is None or not resource.alive:
        raise LookupError(f"resource {resource_id} does not exist or was deleted")
    return resource


def add_resource(world: World, collections: Mapping[str, Collection | NamedCollection], new: NewResource) -> Resource:
    """Creates a resource that is ready at once. Raises a 400 error, or LookupError for an unknown kind or parent."""
    if new.kind not in collections:
        raise LookupError(f"unknown kind {new.kind}; use one of {', '.join(collections)}")
    collection = collections[new.kind]
    parent = _find_parent(world, collection.kind, new)
    if isinstance(collection, NamedCollection):
        if parent is None:
            raise LookupError(f"a {new.kind} needs a parent")
        return collection.create_resource(parent, _flat_body(new))
    metadata = {"name": new.name, "tags": new.tags, "location": {"value": REGION}}
    body = {"metadata": metadata, "properties": {**_DEFAULT_PROPERTIES.get(new.kind, {}), **new.properties}}
    owner = parent.project.owner if parent else None
    resource = collection.create_resource(parent, body, {"api-version": "1.1"}, owner)
    if resource.transition is not None:
        world.timeline.finish(resource, resource.transition, world.now())
    return resource


def _flat_body(new: NewResource) -> Json:
    """Returns a body that serves as a database, a user or a grant; each ignores the members of the others."""
    password = b64encode(str(new.properties.get("password", "Aa1!" * 3)).encode()).decode()
    names = {"name": new.name, "username": new.name, "user": {"username": new.name}}
    return {**names, "role": {"name": "liteadmin"}, **new.properties, "password": password}


def _find_parent(world: World, kind: Kind, new: NewResource) -> Resource | None:
    parent_kind = kind.parent
    if parent_kind is None:
        return None
    project = world.store.find(new.projectId or "")
    if project is None or not project.alive:
        raise LookupError(f"project {new.projectId} does not exist")
    candidates = [project]
    if parent_kind.parent is not None:
        candidates = [item for item in world.store.descendants(project) if item.kind is parent_kind]
    parent_id = new.parentId or (_parent_from_reference(new) if parent_kind.parent else None)
    matching = [item for item in candidates if parent_id in (None, item.id)]
    if len(matching) != 1:
        raise LookupError(f"{len(matching)} of {len(candidates)} {parent_kind.name} resources match; set parentId")
    return matching[0]


def _parent_from_reference(new: NewResource) -> str | None:
    for name in ("securityGroup", "vpc"):
        reference = new.properties.get(name)
        if isinstance(reference, dict) and isinstance(reference.get("uri"), str):
            return last_segment(reference["uri"])
    return None
