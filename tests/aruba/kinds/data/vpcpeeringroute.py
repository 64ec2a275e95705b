from tests.aruba.kinds.data import (
    ELSEWHERE,
    IN_PROJECT,
    OTHER_TENANT,
    SECOND,
    SHOP,
    TAGS,
    ImmutableValues,
    KindData,
    rejected_by_rule,
)
from tests.support.manifests import ref

DATA = KindData(  # __init__.py explains the fields and the imported constants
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
    separate_objects={"remoteSubnetReference": {"vpcReference": ref("remote"), "cidr": "10.30.1.0/24"}},
    immutable={
        "region": ImmutableValues(rejected_by_rule("ITBG-Other", "RegionMustMatchPeering")),
        "projectReference": ImmutableValues(OTHER_TENANT),
        "vpcReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "VPCMustMatchPeering")),
        "peeringReference": ImmutableValues(valid=SECOND),
        "billingPeriod": ImmutableValues(valid="Month"),
        **dict.fromkeys(
            ("localSubnetReference", "remoteSubnetReference", "localCIDR", "remoteCIDR"), ImmutableValues()
        ),
    },
    edits={"tags": TAGS},
    other_spelling={"properties": {"billingPlan": {"billingPeriod": "hourly"}}},
    drift=({"properties": {"remoteNetworkAddress": "10.9.0.0/24"}}, "spec.remoteCIDR"),
    recreated=True,
    put=lambda _: {},
    non_default_values={"billingPeriod": {"properties": {"billingPlan": {"billingPeriod": "Month"}}}},
    extra_resources=1,  # the reverse route
    in_path=("projectReference", "vpcReference", "peeringReference"),
    columns=(  # name, JSONPath, priority
        ("Peering", ".spec.peeringReference.name", 0),
        ("Local", ".status.localCIDR", 0),
        ("Remote", ".status.remoteCIDR", 0),
    ),
)
