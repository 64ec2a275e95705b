"""Node pools (api §8.15). A request names flavor and data center with strings, and a response with objects."""

import re

from hooks.fakes.aruba_cloud.calls import format_time
from hooks.fakes.aruba_cloud.errors import NO_FLAVOR
from hooks.fakes.aruba_cloud.resource import Json
from hooks.fakes.aruba_cloud.validation import ZONES, BodyReader
from hooks.fakes.aruba_cloud.world import World

_SIZES = ("1A2", "1A4R", "2A4", "2A8R", "4A8", "4A16R", "8A16", "8A32R", "12A24", "16A32", "24A48", "32A64")
FLAVORS = tuple(f"K{size}" for size in _SIZES)


def read_pools(world: World, reader: BodyReader, existing: list[Json]) -> list[Json]:
    """Returns the pools of a request as a response shows them."""
    pools = [read_pool(world, BodyReader(item, reader.findings), existing) for item in reader.items("nodePools")]
    if not pools or len({pool["name"] for pool in pools}) < len(pools):
        reader.add_error("nodePools", "at least one pool is expected, and each name only once")
    return pools


def read_pool(world: World, reader: BodyReader, existing: list[Json]) -> Json:
    name, zone = reader.text("name", required=True), reader.choice("dataCenter", ZONES)
    flavor = reader.text("instance")
    nodes = reader.number("nodes", required=True)
    scaling = bool(reader.flag("autoscaling"))
    lower, upper = (reader.number(bound, required=True) if scaling else None for bound in ("minCount", "maxCount"))
    old_pool = next((pool for pool in existing if pool["name"] == name), None)
    if flavor not in FLAVORS:
        reader.add_error("NodePools.Instance", NO_FLAVOR)
    if nodes is not None and not (1 if lower is None else lower) <= nodes <= (nodes if upper is None else upper):
        reader.add_error("NodePools.Nodes", "must be at least 1, or between minCount and maxCount")
    if old_pool and old_pool["dataCenter"]["name"] != zone:
        reader.add_error("NodePools.DataCenter", "DataCenter cannot be modified")
    cpu, ram = re.findall(r"\d+", flavor) if flavor in FLAVORS else ("", "")
    return {
        "name": name,
        "nodes": nodes,
        "autoscaling": scaling,
        "creationDate": old_pool["creationDate"] if old_pool else format_time(world.now()),
        "instance": {"name": flavor, "cpu": cpu, "ram": ram},
        "dataCenter": {"name": zone},
        "minCount": lower,
        "maxCount": upper,
    }


def with_changed_pool(world: World, pools: list[Json], changes: Json) -> list[Json]:
    """Returns the pools with one of them changed or added. `changes` has members of a request, with `name`."""
    old_pool = next((pool for pool in pools if pool["name"] == changes.get("name")), None)
    base = old_pool or {"nodes": 1, "instance": {"name": "K2A4"}, "dataCenter": {"name": "ITBG-1"}}
    reader = BodyReader(base | {name: base[name]["name"] for name in ("instance", "dataCenter")} | changes)
    new_pool = read_pool(world, reader, pools)
    reader.check()
    return [new_pool if pool is old_pool else pool for pool in pools] if old_pool else [*pools, new_pool]
