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

DHCP = {
    "range": {"start": "192.168.1.100", "count": 20, "last": "192.168.1.119"},
    "routes": [{"address": "192.168.1.0/28", "gateway": "192.168.1.1"}],
    "dns": ["192.168.1.53"],
}
DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="subnets",
    spec={
        **IN_PROJECT,
        "tags": ["front-end", "private"],
        "type": "Advanced",
        "cidr": "192.168.1.0/24",
        "dhcp": {"enabled": True},
        "vpcReference": SHOP,
    },
    immutable={
        "region": ImmutableValues(rejected_by_rule("ITBG-Other", "RegionMustMatchVPC")),
        "projectReference": ImmutableValues(OTHER_TENANT),
        "vpcReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchVPC"), valid=SECOND),
        "type": ImmutableValues(valid="Basic"),
        "cidr": ImmutableValues(rejected_by_rule("8.8.8.0/24", "CidrMustBeValid"), valid="192.168.7.0/24"),
        **dict.fromkeys(("dhcp.range.start", "dhcp.range.count", "dhcp.routes", "dhcp.dns"), ImmutableValues()),
    },
    edits={"dhcp.enabled": (False, True), "tags": TAGS},
    other_spelling={"properties": {"type": "advanced"}},
    drift=({"properties": {"type": "Basic"}}, "spec.type"),  # a change, and a part of the message
    recreated=True,
    put=lambda spec: {
        "type": "Advanced",
        "default": True,
        "network": {"address": "192.168.1.0/24", "gateway": "192.168.1.1"},
        "dhcp": {**DHCP, "enabled": spec.get("dhcp", {}).get("enabled")},
    },
    console_properties={"default": True, "dhcp": {"enabled": True, **DHCP}},
    non_default_values={
        "type": {"properties": {"type": "Basic"}},
        "cidr": {"properties": {"network": {"address": "192.168.0.0/23"}}},
    },
    in_path=("projectReference", "vpcReference"),
    columns=(("CIDR", ".status.cidr", 0), ("Gateway", ".status.gateway", 1)),  # name, JSONPath, priority
)
