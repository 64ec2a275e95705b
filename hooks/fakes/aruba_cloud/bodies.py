"""The parts of a response that all kinds share: metadata, status and references (api §4.2, §4.3)."""

from collections.abc import Sequence
from typing import Any

from hooks.fakes.aruba_cloud.calls import format_time
from hooks.fakes.aruba_cloud.resource import Json, Resource
from hooks.fakes.aruba_cloud.world import World

ACCOUNT = "aru-000001"
_LOCATION = {"code": "ITBG", "country": "IT", "city": "Bergamo", "name": "Bergamo"}
_CASINGS = {
    "/elasticIps/": "/elasticIPs/",
    "/blockStorages/": "/blockstorages/",
    "/securityGroups/": "/securitygroups/",
}


def uri(world: World, resource: Resource) -> str:
    """Returns the path of the resource, in another spelling with the quirk `uriCasing`."""
    path = resource.uri.replace("/registries/", "/containerRegistries/")  # no request may use it (api §8.21)
    if world.quirks.uri_casing:
        for spelling, other in _CASINGS.items():
            path = path.replace(spelling, other)
    return path


def reference(world: World, resource: Resource) -> Json:
    return {"uri": uri(world, resource)}


def part_reference(world: World, part: Resource) -> Json:
    """Returns the reference to a subnet or group that a tunnel or cluster has made for itself."""
    return {} if world.quirks.parts_without_uri else reference(world, part)


def links(world: World, resources: list[Resource]) -> list[Json]:
    return [{"uri": uri(world, resource), "strictCorrelation": False} for resource in resources]


def user_links(world: World, resource: Resource, extra: Sequence[Resource] = ()) -> list[Json] | None:
    """Returns `linkedResources` of something that servers use: `extra`, and the servers (quirk `backLinks`)."""
    if world.quirks.back_links == "null":
        return None
    return links(world, [*extra, *(() if world.quirks.back_links else resource.links.values())])


def metadata(world: World, resource: Resource, *, with_owner: bool) -> Json:
    """Returns the full metadata. `with_owner` adds the members that key pairs and servers lack."""
    kind = resource.kind
    typology = {"id": kind.typology, "name": kind.name}
    fields: Json = {
        "id": resource.id,
        "uri": uri(world, resource),
        "name": resource.name,
        "location": {**_LOCATION, "value": resource.region} if resource.region else None,
        "project": {"id": resource.project.id},
        "tags": resource.tags,
        "category": {"name": kind.provider.rpartition(".")[2], "provider": kind.provider, "typology": typology},
        "creationDate": format_time(resource.created),
        "createdBy": ACCOUNT,
        "updateDate": format_time(resource.updated) if resource.updated else None,
        "updatedBy": ACCOUNT if resource.updated else None,
        "version": f"{resource.revision}.0",
        "createdUser": ACCOUNT,
        "updatedUser": ACCOUNT if resource.updated else None,
    }
    if with_owner:
        fields |= {"ownerId": ACCOUNT, "linkedResources": [], "managedBy": None}
    if resource.region is None:
        del fields["location"]
    return fields | resource.overrides


def status(resource: Resource) -> Json:
    disabled: Json = {"isDisabled": resource.state == "Disabled", "reasons": list(resource.disabled_for)}
    if resource.previous_state and resource.previous_state[0] and resource.disabled_for:
        state, since = resource.previous_state
        disabled["previousStatus"] = {"state": state, "creationDate": format_time(since) if since else None}
    return {
        "state": resource.state,
        "creationDate": format_time(resource.since) if resource.since else None,
        "disableStatusInfo": disabled,
        "failureReason": resource.failure_reason,
        **({"error": resource.error} if resource.error else {}),
    }


def dig(body: Any, path: str) -> Any:
    """Returns the value at a dotted path, or None if it does not exist."""
    for name in path.split("."):
        body = body.get(name) if isinstance(body, dict) else None
    return body
