"""The node pools of a KaaS. They are no kind, because the API can neither create nor delete one alone (api §8.15)."""

from difflib import SequenceMatcher
from itertools import product
from typing import Annotated, Any

from pydantic import Field

from hooks.aruba.model.fields import without_none
from hooks.aruba.model.kind import Check, Impossible, Refusal
from hooks.aruba.model.live import Live
from hooks.aruba.model.marks import At, CaseInsensitive, Unless
from hooks.aruba.model.schema import Schema
from hooks.common.kube_types.objects import Raw, list_at, raw_at


class NodeCountRange(Schema):
    """Lets the cloud choose the number of nodes."""

    min: Annotated[int, At("minCount"), Field(ge=0, le=1000)]
    """Minimum number of nodes."""
    max: Annotated[int, At("maxCount"), Field(ge=1, le=1000)]
    """Maximum number of nodes."""


class NodePool(Schema):
    """Nodes of one flavor in one data center."""

    name: Annotated[str, At("name"), Field(pattern=r"^[A-Za-z0-9][-A-Za-z0-9_.]*$", max_length=63)]
    """Name of the pool. Renaming adds a new pool, and removes the old one when the cluster is ready again."""
    flavorName: Annotated[str, At("instance"), CaseInsensitive(), Field(min_length=1, max_length=63)]
    """Flavor of the nodes, for example K2A4 with 2 CPUs and 4 GB of memory.

    When you change the flavor, rename the pool too. Otherwise, the cloud may rebuild all nodes at once, or refuse.
    """
    zone: Annotated[str, At("dataCenter"), CaseInsensitive(), Field(min_length=1, max_length=63)]
    """Data center of the nodes, for example ITBG-1.

    An existing pool cannot change its zone, so rename the pool in the same edit to replace it.
    """
    nodes: Annotated[int | None, At("nodes"), Unless("autoscaling"), Field(ge=0, le=1000)] = None
    """Number of nodes. With autoscaling, it is optional and only sets the initial size."""
    autoscaling: NodeCountRange | None = None
    """Lets the cloud choose the number of nodes. Without it, autoscaling is off."""


def _raw_pools(live: Live) -> list[Any]:
    """Returns the pools of a response. Aruba's SDK expects the spelling `nodesPool`."""
    return list_at(live.get("nodePools") or live.get("nodesPool"))


def creation_dates(live: Live) -> list[Any]:
    return [raw_at(pool, "creationDate") for pool in _raw_pools(live)]


def node_count(live: Live) -> int | None:
    counts = [raw_at(pool, "nodes") for pool in _raw_pools(live)]
    return sum(counts) if counts and all(isinstance(count, int) for count in counts) else None


def from_response(live: Live) -> list[Raw] | None:
    """Returns the pools in the shape of a request, or None unless a request could repeat each one as it is."""
    pools = [_to_request_shape(pool) for pool in _raw_pools(live)]
    return pools if pools and all(map(_is_complete, pools)) else None


def _to_request_shape(pool: Any) -> Raw:
    scaling = raw_at(pool, "autoscaling")
    if scaling is None and not raw_at(pool, "maxCount"):
        scaling = False  # a response may omit false values, and a pool without an upper bound cannot scale
    fields = {name: raw_at(pool, name) for name in ("name", "nodes", *(("minCount", "maxCount") if scaling else ()))}
    for name in ("instance", "dataCenter"):
        fields[name] = raw_at(pool, f"{name}.code") or raw_at(pool, f"{name}.name") or raw_at(pool, name)
    return without_none(fields | {"autoscaling": scaling})


def _is_complete(pool: Raw) -> bool:
    """Bounds do not replace a missing flag `autoscaling`: a pool may keep them when autoscaling is turned off."""
    if not isinstance(pool.get("autoscaling"), bool):
        return False
    numbers = ("nodes", "minCount", "maxCount") if pool["autoscaling"] else ("nodes",)
    texts = all(isinstance(pool.get(name), str) and pool[name] for name in ("name", "instance", "dataCenter"))
    return texts and all(isinstance(pool.get(name), int) for name in numbers)


def to_request(pool: Raw) -> Raw:
    """Adds the flag `autoscaling`, and keeps the node count within the bounds, as the API requires."""
    if "maxCount" not in pool:
        return pool | {"autoscaling": False}
    return pool | {"autoscaling": True, "nodes": min(max(pool.get("nodes", 1), pool["minCount"]), pool["maxCount"])}


def initial_sizes(added: dict[str, Raw], dropped: dict[str, Raw]) -> dict[str, Raw]:
    """Distributes the nodes of the dropped pools among the added pools, as far as their bounds allow.

    An autoscaler has no reason to add nodes to a new pool before the old pool is gone. Each dropped pool first fills
    the added pool that is most similar to it, and then any other. So a wrong match does not shrink the cluster.
    """

    def similarity(pair: tuple[str, str]) -> tuple[int, float]:
        new, old = pair
        equal_values = sum(dropped[old].get(name) == value for name, value in added[new].items())
        return equal_values, SequenceMatcher(a=new, b=old).ratio()

    pairs = sorted(product(added, dropped), key=similarity, reverse=True)
    matches: dict[str, str] = {}
    for new, old in pairs:
        if new not in matches and old not in matches.values():
            matches[new] = old
    sizes, remaining = dict.fromkeys(added, 0), {name: pool.get("nodes", 0) for name, pool in dropped.items()}
    for new, old in (*matches.items(), *pairs):
        capacity = min((added[new][name] for name in ("nodes", "autoscaling.max") if name in added[new]), default=0)
        moved = min(remaining[old], capacity - sizes[new])
        sizes[new] += moved
        remaining[old] -= moved
    return {name: {"nodes": size} for name, size in sizes.items() if size}


def pools_have_a_size(spec: Any) -> str | None:
    for pool in spec.nodePools:
        if pool.autoscaling is None and not pool.nodes:
            return f"spec.nodePools[{pool.name}] needs at least 1 node, or autoscaling"
        if pool.autoscaling is not None and pool.autoscaling.min > pool.autoscaling.max:
            return f"spec.nodePools[{pool.name}].autoscaling.min is above max: lower it, or raise max"
    return None


def flavor_advice(spec: Any) -> str:
    flavors = ", ".join(dict.fromkeys(pool.flavorName for pool in spec.nodePools))
    return f"The cloud does not offer a flavorName of spec.nodePools ({flavors}): choose another one, such as K2A4"


CHECKS = (Check(("nodePools",), pools_have_a_size),)
IMPOSSIBLE = (
    Impossible(
        "self.nodePools.exists(one, !has(one.autoscaling) && (!has(one.nodes) || one.nodes < 1))",
        "each pool of spec.nodePools needs at least 1 node, or autoscaling",
    ),
    Impossible(
        "self.nodePools.exists(one, has(one.autoscaling) && one.autoscaling.min > one.autoscaling.max)",
        "autoscaling.min of a pool in spec.nodePools is above its max: lower it, or raise max",
    ),
)
REFUSALS = (Refusal(r"\bInstance\b.*not found", flavor_advice, also_changes=True),)
