"""Collections of the network service (api §8.2 to §8.5, §8.7, §8.16, §8.17)."""

from __future__ import annotations

from hooks.simulator.collection import Collection
from hooks.simulator.network.elasticip import ElasticIpRules
from hooks.simulator.network.peering import PeeringRouteRules, PeeringRules
from hooks.simulator.network.security import SecurityGroupRules, SecurityRuleRules
from hooks.simulator.network.subnet import SubnetRules
from hooks.simulator.network.vpc import VpcRules
from hooks.simulator.network.vpn import TunnelCollection, TunnelRules, VpnRouteRules
from hooks.simulator.world import World


def collections(world: World) -> list[Collection]:
    rules = Collection(world, SecurityRuleRules())
    groups = Collection(world, SecurityGroupRules(rules))
    subnets = Collection(world, SubnetRules())
    vpcs = Collection(world, VpcRules(subnets, groups))
    others = (ElasticIpRules(), PeeringRules(), PeeringRouteRules(), VpnRouteRules())
    tunnels = TunnelCollection(world, TunnelRules(subnets))
    return [vpcs, subnets, groups, rules, *(Collection(world, kind_rules) for kind_rules in others), tunnels]
