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

SCALING = {"enabled": True, "freeGB": 2, "stepGB": 5}


def put_properties(spec: Object) -> Object:
    """Returns the properties of the PUT for a spec, without `networking`, which the test adds."""
    scaling = spec.get("autoscaling", SCALING)
    numbers = {"availableSpace": scaling["freeGB"], "stepSize": scaling["stepGB"]}
    return {
        "engine": {"id": "mysql-8.0"},
        "flavor": {"name": spec.get("flavorName", "DBO2A4")},
        "dataCenter": "ITBG-1",
        "storage": {"sizeGb": spec.get("sizeGB", 20), "typology": "Standard"},
        "highAvailability": {"enabled": spec.get("highAvailability", False)},
        "billingPlan": {"billingPeriod": spec.get("billingPeriod", "Hour")},
        "autoscaling": {"enabled": True, **numbers} if scaling.get("enabled", True) else {"enabled": False},
    }


DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="dbaases",
    spec={
        **IN_PROJECT,
        "tags": ["database"],
        "engine": "mysql-8.0",
        "flavorName": "DBO2A4",
        "zone": "ITBG-1",
        "sizeGB": 40,
        "autoscaling": SCALING,
        "billingPeriod": "Hour",
        "highAvailability": False,
        "vpcReference": SHOP,
        "subnetReference": SHOP,
        "securityGroupReference": SHOP,
    },
    immutable={
        "region": ImmutableValues(rejected_by_rule("ITBG-Other", "RegionMustMatchVPC")),
        "projectReference": ImmutableValues(OTHER_TENANT),
        "engine": ImmutableValues(
            rejected_by_cloud("oracle-1", "does not offer spec.engine oracle-1"), valid="mssql-2022-web"
        ),
        "zone": ImmutableValues(rejected_by_cloud("ITBG-9", "'ITBG-9' is not one of"), valid="ITBG-2"),
        "vpcReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "VPCMustMatchSubnet")),
        "subnetReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchSubnet"), valid=SECOND),
        "securityGroupReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchSecurityGroup"), SECOND),
    },
    edits={
        "tags": TAGS,
        "sizeGB": (50, 60),
        "flavorName": ("DBO4A8", "DBO1A2"),
        "billingPeriod": ("Month", "Hour"),
        "highAvailability": (True, False),
        "elasticIPReference": (),  # see tests/aruba/update/test_edit_only_fields.py
        "autoscaling.enabled": (False, True),
        "autoscaling.freeGB": (3, 4),
        "autoscaling.stepGB": (10, 20),
    },
    # A larger size is no drift either, because spec.sizeGB is a minimum.
    other_spelling={"properties": {"dataCenter": "itbg-1", "storage": {"sizeGb": 45}}, **LOWER_CASE_REGION},
    drift=({"properties": {"autoscaling": {"status": "Disabled"}}}, "PUT"),  # a change in the cloud, and the reaction
    recreated=False,
    put=put_properties,
    put_has_region=True,
    required_for_put=("billingPlan", "storage"),
    put_copies_from_create=("networking",),
    non_default_values={
        "zone": {"properties": {"dataCenter": "ITBG-3"}},
        "sizeGB": {"properties": {"storage": {"sizeGb": 7, "typology": "Performance"}}},
        "billingPeriod": {"properties": {"billingPlan": {"billingPeriod": "Month"}}},
        "highAvailability": {"properties": {"highAvailability": {"enabled": True, "nodesCount": 3}}},
    },
    columns=(  # name, JSONPath, priority
        ("Engine", ".spec.engine", 0),
        ("Flavor", ".spec.flavorName", 1),
        ("Size", ".status.sizeGB", 0),
        ("Private IP", ".status.privateIP", 0),
        ("Public IP", ".status.publicIP", 1),
    ),
)
