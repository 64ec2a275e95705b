from tests.aruba.kinds.data import (
    ELSEWHERE,
    IN_PROJECT,
    LOWER_CASE_REGION,
    OTHER_TENANT,
    SHOP,
    TAGS,
    ImmutableValues,
    KindData,
    rejected_by_rule,
)

DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="vpnroutes",
    spec={
        **IN_PROJECT,
        "tags": ["office"],
        "tunnelReference": SHOP,
        "subnetReference": SHOP,
        "remoteCIDR": "192.168.129.0/24",
    },
    immutable={
        "region": ImmutableValues(rejected_by_rule("ITBG-Other", "RegionMustMatchTunnel")),
        "projectReference": ImmutableValues(OTHER_TENANT),
        "tunnelReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchTunnel")),
        "remoteCIDR": ImmutableValues(rejected_by_rule("192.168.129.1/24", "RangesMustBeValid"), "192.168.130.0/24"),
        **dict.fromkeys(("subnetReference", "localCIDR"), ImmutableValues()),
    },
    edits={"tags": TAGS},
    other_spelling={"properties": {"cloudSubnet": "192.168.1.0/24"}, **LOWER_CASE_REGION},
    drift=({"properties": {"cloudSubnet": {"network": {"address": "10.9.0.0/24"}}}}, "spec.localCIDR"),
    recreated=True,
    put=lambda _: {},
    put_has_region=True,
    in_path=("projectReference", "tunnelReference"),
    columns=(  # name, JSONPath, priority
        ("Tunnel", ".spec.tunnelReference.name", 0),
        ("Remote", ".spec.remoteCIDR", 0),
        ("Local", ".status.localCIDR", 0),
    ),
)
