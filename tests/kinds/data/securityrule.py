from tests.kinds.data import ELSEWHERE, IN_PROJECT, OTHER_TENANT, SECOND, SHOP, TAGS, Fixed, KindData, by_rule

DATA = KindData(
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
    fixed={
        "region": Fixed(by_rule("ITBG-Other", "RegionMustMatchSecurityGroup")),
        "projectReference": Fixed(OTHER_TENANT),
        "vpcReference": Fixed(by_rule(ELSEWHERE, "VPCMustMatchSecurityGroup")),
        "securityGroupReference": Fixed(by_rule(ELSEWHERE, "ProjectMustMatchSecurityGroup"), SECOND),
        "protocol": Fixed(by_rule("ICMP", "PortFits"), "UDP"),
        "port": Fixed(by_rule("90-80", "PortFits"), "8443"),
        "direction": Fixed(good="Ingress"),
        "target.type": Fixed(by_rule("SecurityGroup", "TargetMustExist")),
        "target.value": Fixed(by_rule("no-range", "TargetFits"), "10.1.0.0/16"),
        "target.securityGroupReference": Fixed(),
        "target.elasticIPReference": Fixed(),
    },
    edits={"tags": TAGS},
    spelled={
        "properties": {
            "protocol": "tcp",
            "direction": "EGRESS",
            "port": {"value": "8080-8090"},
            "target": {"kind": "IP", "value": "0.0.0.0/0"},
        }
    },
    drift=({"properties": {"protocol": "UDP"}}, "spec.protocol"),
    recreated=True,
    put=lambda _: {"target": {"kind": "IP", "value": "0.0.0.0/0"}},
    put_repeats=("direction", "protocol", "port"),
    never_hidden=("target",),
    unset={"port": {"properties": {"port": "8000-8100"}}},
    in_path=("projectReference", "vpcReference", "securityGroupReference"),
    columns=(
        ("Protocol", ".spec.protocol", 1),
        ("Port", ".spec.port", 0),
        ("Direction", ".spec.direction", 1),
        ("Target", ".spec.target.value", 0),
        ("Target group", ".spec.target.securityGroupReference.name", 1),
    ),
)
