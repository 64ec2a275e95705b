"""Response bodies of the compute service. Unlike other kinds, a server does not repeat its request (api §8.9)."""

from hooks.fakes.aruba_cloud import bodies
from hooks.fakes.aruba_cloud.compute.flavors import flavor_body
from hooks.fakes.aruba_cloud.resource import Json, Resource
from hooks.fakes.aruba_cloud.world import World

_LINK_QUIRKS = {"SecurityGroup": "noGroups", "ElasticIP": "noAddress", "BlockStorage": "noVolumes"}


def cloud_server(world: World, resource: Resource) -> Json:
    """Returns a server's properties. By default there are no interfaces: Aruba's SDK found none in two live tests."""
    hidden, stored = resource.hidden, dict(resource.properties)
    name = stored.pop("flavorName", None)
    properties: Json = {
        "linkedResources": _links(world, resource),
        "vpc": bodies.reference(world, hidden["vpc"]),
        "flavor": flavor_body(name) if name else None,
        "bootVolume": bodies.reference(world, hidden["boot"]),
        "privateIp": next((interface["ip"] for interface in hidden["interfaces"]), None),
        "billingPlan": {"billingPeriod": "Hour"},
    }
    if world.quirks.server_interfaces is not None:
        properties["networkInterfaces"] = _interfaces(world, resource)
    if hidden["key"] is not None:
        properties["keyPair"] = bodies.reference(world, hidden["key"])
    return properties | stored


def _links(world: World, server: Resource) -> list[Json] | None:
    quirk = world.quirks.server_links
    if quirk == "null":
        return None
    kinds = [kind for kind, omitting in _LINK_QUIRKS.items() if quirk not in (omitting, "empty")]
    return bodies.links(world, [linked for kind in kinds for linked in server.linked(kind)])


def _interfaces(world: World, server: Resource) -> list[Json] | None:
    """Returns the network interfaces that the quirk selects. The first interface also has the elastic IPs."""
    quirk = world.quirks.server_interfaces
    if quirk not in ("withSubnet", "noSubnet"):
        return [] if quirk == "empty" else None
    public = [ip.properties["address"] for ip in server.linked("ElasticIP")]
    return [
        {
            "subnet": bodies.uri(world, interface["subnet"]) if quirk == "withSubnet" else None,
            "macAddress": interface["mac"],
            "ips": [address for address in (interface["ip"], *(() if number else public)) if address],
            "properties": {},
        }
        for number, interface in enumerate(server.hidden["interfaces"])
    ]
