from tests.kinds.data import (
    ELSEWHERE,
    IN_PROJECT,
    LOWER_CASE_REGION,
    OTHER_TENANT,
    SECOND,
    SHOP,
    TAGS,
    Fixed,
    KindData,
    by_rule,
)
from tests.support.manifests import make, ref

RULE = {
    **IN_PROJECT,
    "target": {"type": "Ip", "value": "10.0.0.0/8"},
    "securityGroupReference": ref("shop"),
    "vpcReference": ref("shop"),
}

DATA = KindData(
    plural="containerregistries",
    spec={
        **IN_PROJECT,
        "tags": ["images"],
        "size": "Small",
        "adminUsername": "keeper",
        "billingPeriod": "Hour",
        "vpcReference": SHOP,
        "subnetReference": SHOP,
        "securityGroupReference": SHOP,
        "elasticIPReference": ref("registry"),
        "volumeReference": ref("registry"),
    },
    own={"elasticIPReference": {}, "volumeReference": {"bootable": None, "image": None}},
    beside=(
        make("SecurityRule", "https-in", RULE | {"direction": "Ingress", "protocol": "TCP", "port": "443"}),
        make("SecurityRule", "traffic-out", RULE | {"direction": "Egress", "protocol": "ALL"}),
    ),
    fixed={
        "region": Fixed(by_rule("ITBG-Other", "RegionMustMatchVPC")),
        "projectReference": Fixed(OTHER_TENANT),
        "size": Fixed(good="Medium"),
        "adminUsername": Fixed(by_rule("admin", "UsernameIsFree"), "other"),
        "vpcReference": Fixed(by_rule(ELSEWHERE, "VPCMustMatchSubnet")),
        "subnetReference": Fixed(by_rule(ELSEWHERE, "ProjectMustMatchSubnet"), SECOND),
        "securityGroupReference": Fixed(by_rule(ELSEWHERE, "ProjectMustMatchSecurityGroup"), SECOND),
        "elasticIPReference": Fixed(by_rule(ELSEWHERE, "ProjectMustMatchElasticIP"), SECOND),
        "volumeReference": Fixed(by_rule(SECOND, "VolumeMustNotBeBootable"), ref("plain")),
    },
    edits={"tags": TAGS, "billingPeriod": ("Month", "Year")},
    spelled={"properties": {"size": "small"}, **LOWER_CASE_REGION},
    drift=({"properties": {"billingPlan": {"billingPeriod": "Year"}}}, "PUT"),
    recreated=False,
    put=lambda spec: {"billingPlan": {"billingPeriod": spec.get("billingPeriod", "Hour")}},
    put_has_region=True,
    put_repeats=("publicIp",),
    unset={
        "size": {"properties": {"size": "Medium"}},
        "billingPeriod": {"properties": {"billingPlan": {"billingPeriod": "Month"}}},
    },
    columns=(("Size", ".spec.size", 0), ("URL", ".status.url", 0)),
)
