from tests.kinds.data import ELSEWHERE, IN_PROJECT, OTHER_TENANT, SECOND, SHOP, TAGS, Fixed, KindData, by_rule
from tests.support.manifests import ref

DATA = KindData(
    plural="vpcpeeringroutes",
    spec={
        **IN_PROJECT,
        "tags": ["backbone"],
        "peeringReference": SHOP,
        "vpcReference": SHOP,
        "localSubnetReference": SHOP,
        "remoteSubnetReference": ref("remote"),
        "billingPeriod": "Hour",
    },
    own={"remoteSubnetReference": {"vpcReference": ref("remote"), "cidr": "10.30.1.0/24"}},
    fixed={
        "region": Fixed(by_rule("ITBG-Other", "RegionMustMatchPeering")),
        "projectReference": Fixed(OTHER_TENANT),
        "vpcReference": Fixed(by_rule(ELSEWHERE, "VPCMustMatchPeering")),
        "peeringReference": Fixed(good=SECOND),
        "billingPeriod": Fixed(good="Month"),
        **dict.fromkeys(("localSubnetReference", "remoteSubnetReference", "localCIDR", "remoteCIDR"), Fixed()),
    },
    edits={"tags": TAGS},
    spelled={"properties": {"billingPlan": {"billingPeriod": "hourly"}}},
    drift=({"properties": {"remoteNetworkAddress": "10.9.0.0/24"}}, "spec.remoteCIDR"),
    recreated=True,
    put=lambda _: {},
    unset={"billingPeriod": {"properties": {"billingPlan": {"billingPeriod": "Month"}}}},
    parts=1,
    in_path=("projectReference", "vpcReference", "peeringReference"),
    columns=(
        ("Peering", ".spec.peeringReference.name", 0),
        ("Local", ".status.localCIDR", 0),
        ("Remote", ".status.remoteCIDR", 0),
    ),
)
