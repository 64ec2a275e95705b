from tests.aruba.kinds.data import (
    ELSEWHERE,
    IN_PROJECT,
    LOWER_CASE_REGION,
    OTHER_TENANT,
    SECOND,
    SHOP,
    TAGS,
    ImmutableValues,
    KindData,
    rejected_by_rule,
)
from tests.support.manifests import cloud_object, ref

RULE = {
    **IN_PROJECT,
    "target": {"type": "Ip", "value": "10.0.0.0/8"},
    "securityGroupReference": ref("shop"),
    "vpcReference": ref("shop"),
}

DATA = KindData(  # __init__.py explains the fields and the imported constants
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
    separate_objects={"elasticIPReference": {}, "volumeReference": {"bootable": None, "image": None}},
    unreferenced_needs=(
        cloud_object("SecurityRule", "https-in", RULE | {"direction": "Ingress", "protocol": "TCP", "port": "443"}),
        cloud_object("SecurityRule", "traffic-out", RULE | {"direction": "Egress", "protocol": "ALL"}),
    ),
    immutable={
        "region": ImmutableValues(rejected_by_rule("ITBG-Other", "RegionMustMatchVPC")),
        "projectReference": ImmutableValues(OTHER_TENANT),
        "size": ImmutableValues(valid="Medium"),
        "adminUsername": ImmutableValues(rejected_by_rule("admin", "UsernameIsFree"), valid="other"),
        "vpcReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "VPCMustMatchSubnet")),
        "subnetReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchSubnet"), valid=SECOND),
        "securityGroupReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchSecurityGroup"), SECOND),
        # The tests create `second`, a bootable volume, and `plain`, which is not bootable.
        "volumeReference": ImmutableValues(rejected_by_rule(SECOND, "VolumeMustNotBeBootable"), valid=ref("plain")),
    },
    edits={"tags": TAGS, "billingPeriod": ("Month", "Year"), "elasticIPReference": ()},
    other_spelling={"properties": {"size": "small"}, **LOWER_CASE_REGION},
    drift=({"properties": {"billingPlan": {"billingPeriod": "Year"}}}, "PUT"),  # a change, and the reaction
    recreated=False,
    put=lambda spec: {"billingPlan": {"billingPeriod": spec.get("billingPeriod", "Hour")}},
    put_has_region=True,
    put_copies_from_create=("publicIp",),
    non_default_values={
        "size": {"properties": {"size": "Medium"}},
        "billingPeriod": {"properties": {"billingPlan": {"billingPeriod": "Month"}}},
    },
    columns=(("Size", ".spec.size", 0), ("URL", ".status.url", 0)),  # name, JSONPath, priority
)
