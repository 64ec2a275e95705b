from tests.kinds.data import (
    ELSEWHERE,
    IN_PROJECT,
    LOWER_CASE_REGION,
    OTHER_TENANT,
    SHOP,
    TAGS,
    Fixed,
    KindData,
    by_rule,
)

DATA = KindData(
    plural="vpnroutes",
    spec={
        **IN_PROJECT,
        "tags": ["office"],
        "tunnelReference": SHOP,
        "subnetReference": SHOP,
        "remoteCIDR": "192.168.129.0/24",
    },
    fixed={
        "region": Fixed(by_rule("ITBG-Other", "RegionMustMatchTunnel")),
        "projectReference": Fixed(OTHER_TENANT),
        "tunnelReference": Fixed(by_rule(ELSEWHERE, "ProjectMustMatchTunnel")),
        "remoteCIDR": Fixed(by_rule("192.168.129.1/24", "RangesMustBeValid"), "192.168.130.0/24"),
        **dict.fromkeys(("subnetReference", "localCIDR"), Fixed()),
    },
    edits={"tags": TAGS},
    spelled={"properties": {"cloudSubnet": "192.168.1.0/24"}, **LOWER_CASE_REGION},
    drift=({"properties": {"cloudSubnet": {"network": {"address": "10.9.0.0/24"}}}}, "spec.localCIDR"),
    recreated=True,
    put=lambda _: {},
    put_has_region=True,
    in_path=("projectReference", "tunnelReference"),
    columns=(
        ("Tunnel", ".spec.tunnelReference.name", 0),
        ("Remote", ".spec.remoteCIDR", 0),
        ("Local", ".status.localCIDR", 0),
    ),
)
