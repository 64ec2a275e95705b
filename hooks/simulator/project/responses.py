"""Response bodies for projects, which have short metadata and no status, and for the lists of their resources."""

from __future__ import annotations

from hooks.simulator import wire
from hooks.simulator.calls import format_time
from hooks.simulator.resource import Json, Resource
from hooks.simulator.world import World


def body(world: World, resource: Resource) -> Json:
    metadata = {
        "id": resource.id,
        "name": resource.name,
        "tags": resource.tags,
        "createdBy": wire.ACCOUNT,
        "creationDate": format_time(resource.created),
        "ownerId": wire.ACCOUNT,
    }
    return {"metadata": metadata | resource.overrides, "properties": properties(world, resource)}


def properties(world: World, resource: Resource) -> Json:
    return {"resourcesNumber": world.store.count_in_project(resource)} | resource.properties


def resource_entry(world: World, resource: Resource) -> Json:
    """Returns one item of `resources`; the format is the same for all kinds."""
    period = resource.properties.get("billingPeriod")
    plan = resource.properties.get("billingPlan") or ({"billingPeriod": period} if period else None)
    links: Json = {"linkedResources": wire.links(world, list(resource.links.values()))}
    return {
        "metadata": wire.metadata(world, resource, owned=True),
        "status": wire.status(resource),
        "properties": links | ({"billingPlan": plan} if plan else {}),
    }
