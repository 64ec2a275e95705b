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

DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="securityrules",
    name="egress-shop",
    spec={
        **IN_PROJECT,
        "tags": ["firewall", "front-end"],
        "protocol": "TCP",
        "port": "8080-8090",
        "direction": "Egress",
        "target": {"type": "Ip", "value": "0.0.0.0/0"},
        "securityGroupReference": SHOP,
        "vpcReference": SHOP,
    },
    immutable={
        "region": ImmutableValues(rejected_by_rule("ITBG-Other", "RegionMustMatchSecurityGroup")),
        "projectReference": ImmutableValues(OTHER_TENANT),
        "vpcReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "VPCMustMatchSecurityGroup")),
        "securityGroupReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchSecurityGroup"), SECOND),
        "protocol": ImmutableValues(rejected_by_rule("ICMP", "PortFits"), valid="UDP"),
        "port": ImmutableValues(rejected_by_rule("90-80", "PortFits"), valid="8443"),
        "direction": ImmutableValues(valid="Ingress"),
        "target.type": ImmutableValues(rejected_by_rule("SecurityGroup", "TargetMustExist")),
        "target.value": ImmutableValues(rejected_by_rule("no-range", "TargetFits"), valid="10.1.0.0/16"),
        "target.securityGroupReference": ImmutableValues(),
        "target.elasticIPReference": ImmutableValues(),
    },
    edits={"tags": TAGS},
    other_spelling={
        "properties": {
            "protocol": "tcp",
            "direction": "EGRESS",
            "port": {"value": "8080-8090"},
            "target": {"kind": "IP", "value": "0.0.0.0/0"},
        }
    },
    drift=({"properties": {"protocol": "UDP"}}, "spec.protocol"),  # a change, and a part of the message
    recreated=True,
    put=lambda _: {"target": {"kind": "IP", "value": "0.0.0.0/0"}},
    put_copies_from_create=("direction", "protocol", "port"),
    required_for_put=("target", "direction", "protocol", "port"),
    non_default_values={"port": {"properties": {"port": "8000-8100"}}},
    in_path=("projectReference", "vpcReference", "securityGroupReference"),
    columns=(  # name, JSONPath, priority
        ("Protocol", ".spec.protocol", 1),
        ("Port", ".spec.port", 0),
        ("Direction", ".spec.direction", 1),
        ("Target", ".spec.target.value", 0),
        ("Target group", ".spec.target.securityGroupReference.name", 1),
    ),
)
