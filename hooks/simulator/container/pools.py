"""Node pools (api §8.15). A request names flavor and data center with strings, and a response with objects."""

from __future__ import annotations

import re

from hooks.simulator.calls import stamp
from hooks.simulator.compute.errors import NO_FLAVOR
from hooks.simulator.resource import Json
from hooks.simulator.validation import ZONES, Reader
from hooks.simulator.world import World

_SIZES = ("1A2", "1A4R", "2A4", "2A8R", "4A8", "4A16R", "8A16", "8A32R", "12A24", "16A32", "24A48", "32A64")
FLAVORS = tuple(f"K{size}" for size in _SIZES)


def read_all(world: World, sent: Reader, existing: list[Json]) -> list[Json]:
    """Returns the pools of a request as a response shows them."""
    pools = [read(world, Reader(item, sent.findings), existing) for item in sent.items("nodePools")]
    if not pools or len({pool["name"] for pool in pools}) < len(pools):
        sent.note("nodePools", "at least one pool is expected, and each name only once")
    return pools


def read(world: World, sent: Reader, existing: list[Json]) -> Json:
    name, zone = sent.text("name", required=True), sent.choice("dataCenter", ZONES)
    flavor, nodes, scaling = sent.text("instance"), sent.number("nodes", required=True), bool(sent.flag("autoscaling"))
    least, most = (sent.number(bound, required=True) if scaling else None for bound in ("minCount", "maxCount"))
    before = next((pool for pool in existing if pool["name"] == name), None)
    if flavor not in FLAVORS:
        sent.note("NodePools.Instance", NO_FLAVOR)
    if nodes is not None and not (1 if least is None else least) <= nodes <= (nodes if most is None else most):
        sent.note("NodePools.Nodes", "must be at least 1, or between minCount and maxCount")
    if before and before["dataCenter"]["name"] != zone:
        sent.note("NodePools.DataCenter", "DataCenter cannot be modified")
    cpu, ram = re.findall(r"\d+", flavor) if flavor in FLAVORS else ("", "")
    return {
        "name": name,
        "nodes": nodes,
        "autoscaling": scaling,
        "creationDate": before["creationDate"] if before else stamp(world.now()),
        "instance": {"name": flavor, "cpu": cpu, "ram": ram},
        "dataCenter": {"name": zone},
        "minCount": least,
        "maxCount": most,
    }


def changed(world: World, pools: list[Json], changes: Json) -> list[Json]:
    """Returns the pools with one of them changed or added. `changes` has members of a request, with `name`."""
    before = next((pool for pool in pools if pool["name"] == changes.get("name")), None)
    usual = before or {"nodes": 1, "instance": {"name": "K2A4"}, "dataCenter": {"name": "ITBG-1"}}
    sent = Reader(usual | {name: usual[name]["name"] for name in ("instance", "dataCenter")} | changes)
    after = read(world, sent, pools)
    sent.check()
    return [after if pool is before else pool for pool in pools] if before else [*pools, after]
