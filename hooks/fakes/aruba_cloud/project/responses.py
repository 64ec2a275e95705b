"""Response bodies for projects, which have short metadata and no status, and for the lists of their resources."""

from hooks.fakes.aruba_cloud import bodies
from hooks.fakes.aruba_cloud.calls import format_time
from hooks.fakes.aruba_cloud.resource import Json, Resource
from hooks.fakes.aruba_cloud.world import World


def body(world: World, resource: Resource) -> Json:
    metadata = {"id": resource.id, "name": resource.name, "tags": resource.tags, "createdBy": bodies.ACCOUNT}
    metadata |= {"creationDate": format_time(resource.created), "ownerId": bodies.ACCOUNT}
    return {"metadata": metadata | resource.overrides, "properties": properties(world, resource)}


def properties(world: World, resource: Resource) -> Json:
    return {"resourcesNumber": world.store.count_in_project(resource)} | resource.properties


def resource_entry(world: World, resource: Resource) -> Json:
    """Returns one item of `resources`; the format is the same for all kinds."""
    period = resource.properties.get("billingPeriod")
    plan = resource.properties.get("billingPlan") or ({"billingPeriod": period} if period else None)
    links: Json = {"linkedResources": bodies.links(world, list(resource.links.values()))}
    merged = links | ({"billingPlan": plan} if plan else {})
    metadata = bodies.metadata(world, resource, with_owner=True)
    return {"metadata": metadata, "status": bodies.status(resource), "properties": merged}
