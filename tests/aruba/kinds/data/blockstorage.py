from tests.aruba.kinds.data import (
    IN_PROJECT,
    OTHER_TENANT,
    SECOND,
    TAGS,
    UNKNOWN_REGION,
    ImmutableValues,
    KindData,
    rejected_by_cloud,
    rejected_by_rule,
)

DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="blockstorages",
    spec={
        **IN_PROJECT,
        "tags": ["disk"],
        "sizeGB": 40,
        "billingPeriod": "Hour",
        "zone": "ITBG-1",
        "bootable": True,
        "image": "LU20-001",
        "type": "Standard",
    },
    immutable={
        "region": UNKNOWN_REGION,
        "projectReference": ImmutableValues(OTHER_TENANT, valid=SECOND),
        "zone": ImmutableValues(rejected_by_cloud("ITBG-9", "'ITBG-9' is not one of"), valid="ITBG-2"),
        "type": ImmutableValues(valid="Performance"),
        "bootable": ImmutableValues(rejected_by_rule(value=False, rule="ImageWhenBootable")),
        "image": ImmutableValues(rejected_by_cloud("XX99-001", "image 'XX99-001' not found"), valid="LU24-001"),
    },
    edits={"billingPeriod": ("Month", "Year"), "sizeGB": (50, 60), "tags": TAGS},
    other_spelling={
        "properties": {"billingPeriod": "hourly", "type": "STANDARD", "dataCenter": "itbg-1", "image": "lu20-001"}
    },
    drift=({"properties": {"type": "Performance"}}, "spec.type"),  # a change, and a part of the message
    recreated=False,
    put=lambda spec: {"sizeGb": spec.get("sizeGB"), "billingPeriod": spec.get("billingPeriod"), "dataCenter": "ITBG-1"},
    put_has_region=True,
    non_default_values={
        "zone": {"properties": {"dataCenter": "ITBG-3"}},
        "sizeGB": {"properties": {"sizeGb": 7}},
        "type": {"properties": {"type": "Performance"}},
        "bootable": {"properties": {"bootable": True}},
        "image": {"properties": {"image": "alma9"}},
        "billingPeriod": {"properties": {"billingPeriod": "Month"}},
    },
    flags_from_spec=("bootable",),
    ready_state="NotUsed",
    columns=(("Size", ".status.sizeGB", 0), ("Used By", ".status.usedBy", 1)),  # name, JSONPath, priority
)
