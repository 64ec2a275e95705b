"""Response bodies of the compute service. Unlike other kinds, a server does not repeat its request (api §8.9)."""

from __future__ import annotations

from hooks.simulator import wire
from hooks.simulator.compute.flavors import flavor
from hooks.simulator.resource import Json, Resource
from hooks.simulator.world import World


def key_pair(world: World, resource: Resource) -> Json:
    return {"linkedResources": wire.linked(world, list(resource.links.values()))} | resource.properties


def cloud_server(world: World, resource: Resource) -> Json:
    """`linkedResources` lists security groups, elastic IPs and volumes; subnets are in `networkInterfaces`."""
    hidden, stored = resource.hidden, dict(resource.properties)
    name = stored.pop("flavorName", None)
    mixed = [one for kind in ("SecurityGroup", "ElasticIP", "BlockStorage") for one in resource.bound(kind)]
    shown: Json = {
        "linkedResources": wire.linked(world, mixed),
        "vpc": wire.reference(world, hidden["vpc"]),
        "flavor": flavor(name) if name else None,
        "bootVolume": wire.reference(world, hidden["boot"]),
        "networkInterfaces": _interfaces(world, resource),
    }
    if hidden["key"] is not None:
        shown["keyPair"] = wire.reference(world, hidden["key"])
    return shown | stored


def _interfaces(world: World, server: Resource) -> list[Json]:
    """The first interface also has the elastic IPs."""
    public = [ip.properties["address"] for ip in server.bound("ElasticIP")]
    return [
        {
            "subnet": wire.uri(world, interface["subnet"]),
            "macAddress": interface["mac"],
            "ips": [address for address in (interface["ip"], *(() if number else public)) if address],
            "properties": {},
        }
        for number, interface in enumerate(server.hidden["interfaces"])
    ]
