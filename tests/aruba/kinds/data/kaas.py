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
    rejected_by_cloud,
    rejected_by_rule,
)
from tests.support.types import Object

MAIN_POOL = {"name": "main", "flavorName": "K2A4", "zone": "ITBG-1", "nodes": 2}
JOBS_POOL = {"name": "jobs", "flavorName": "K4A8", "zone": "ITBG-2", "nodes": 1}
SPEC = {
    **IN_PROJECT,
    "tags": ["cluster"],
    "kubernetesVersion": "1.32.3",
    "vpcReference": SHOP,
    "subnetReference": SHOP,
    "nodeCIDR": "172.16.0.0/24",
    "podCIDR": "10.200.0.0/16",
    "nodePools": [MAIN_POOL],
    "highAvailability": False,
    "maxStorageGB": 100,
    "apiServer": {"allowedCIDRs": ["192.0.2.0/24"], "private": False},
    "billingPeriod": "Hour",
}


def put_properties(given: Object) -> Object:
    """Returns the properties of the PUT for `SPEC` with the `given` fields."""
    spec = SPEC | given
    return {
        "kubernetesVersion": {"value": spec["kubernetesVersion"]},
        "nodePools": [
            {"name": p["name"], "instance": p["flavorName"], "dataCenter": p["zone"], "nodes": p["nodes"]}
            | {"autoscaling": False}
            for p in spec["nodePools"]
        ],
        "ha": spec["highAvailability"],
        "storage": {"maxCumulativeVolumeSize": spec["maxStorageGB"]},
        "billingPlan": {"billingPeriod": spec["billingPeriod"]},
        "apiServerAccessProfile": {
            "authorizedIpRanges": spec["apiServer"]["allowedCIDRs"],
            "enablePrivateCluster": spec["apiServer"]["private"],
        },
    }


DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="kaases",
    spec=SPEC,
    immutable={
        "region": ImmutableValues(rejected_by_rule("ITBG-Other", "RegionMustMatchVPC")),
        "projectReference": ImmutableValues(OTHER_TENANT),
        "vpcReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "VPCMustMatchSubnet")),
        "subnetReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchSubnet"), valid=SECOND),
        "nodeCIDR": ImmutableValues(
            rejected_by_cloud("192.168.0.0/16", "Set spec.nodeCIDR to a private range"), valid="172.17.0.0/24"
        ),
        "podCIDR": ImmutableValues(valid="10.201.0.0/16"),
    },
    edits={
        "tags": TAGS,
        "kubernetesVersion": ("1.33.2", "1.34.1"),
        "nodePools": ([MAIN_POOL, JOBS_POOL], [MAIN_POOL | {"nodes": 3}]),
        "highAvailability": (),
        "maxStorageGB": (200, 300),
        "billingPeriod": ("Month", "Year"),
        "apiServer.allowedCIDRs": (["198.51.100.0/24", "203.0.113.0/24"], []),
        "apiServer.private": (True, False),
    },
    other_spelling={"properties": {"kubernetesVersion": {"value": "v1.32.3"}}, **LOWER_CASE_REGION},
    # The change makes the cloud lose the allowed ranges of the API server, and the operator reacts with a PUT.
    drift=({"properties": {"kubernetesVersion": {"value": "1.32.3"}, "apiServerAccessProfile": {"x": 1}}}, "PUT"),
    recreated=False,
    put=put_properties,
    put_has_region=True,
    required_for_put=("nodePools",),
    non_default_values={
        "podCIDR": {"properties": {"podcidr": {"address": "10.9.0.0/16"}}},
        "highAvailability": {"properties": {"ha": True}},
        "maxStorageGB": {"properties": {"storage": {"maxCumulativeVolumeSize": 7}}},
        "billingPeriod": {"properties": {"billingPlan": {"billingPeriod": "Month"}}},
    },
    extra_resources=2,  # the subnet and the security group of the nodes
    columns=(  # name, JSONPath, priority
        ("Version", ".status.kubernetesVersion", 0),
        ("Nodes", ".status.nodes", 0),
        ("Management IP", ".status.managementIP", 1),
    ),
)
