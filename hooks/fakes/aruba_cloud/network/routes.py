"""Collections of the network service (api §8.2 to §8.5, §8.7, §8.16, §8.17)."""

from hooks.fakes.aruba_cloud.collection import Collection
from hooks.fakes.aruba_cloud.network.elasticip import ElasticIpRules
from hooks.fakes.aruba_cloud.network.peering import PeeringRouteRules, PeeringRules
from hooks.fakes.aruba_cloud.network.security import SecurityGroupRules, SecurityRuleRules
from hooks.fakes.aruba_cloud.network.subnet import SubnetRules
from hooks.fakes.aruba_cloud.network.vpc import VpcRules
from hooks.fakes.aruba_cloud.network.vpn import TunnelCollection, TunnelRules, VpnRouteRules
from hooks.fakes.aruba_cloud.world import World


def collections(world: World) -> list[Collection]:
    rules = Collection(world, SecurityRuleRules())
    groups = Collection(world, SecurityGroupRules(rules))
    subnets = Collection(world, SubnetRules())
    vpcs = Collection(world, VpcRules(subnets, groups))
    others = (ElasticIpRules(), PeeringRules(), PeeringRouteRules(), VpnRouteRules())
    tunnels = TunnelCollection(world, TunnelRules(subnets))
    return [vpcs, subnets, groups, rules, *(Collection(world, kind_rules) for kind_rules in others), tunnels]
