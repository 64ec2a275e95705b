from tests.aruba.kinds.data import (
    ELSEWHERE,
    IN_PROJECT,
    LOWER_CASE_REGION,
    SECOND,
    SHOP,
    ImmutableValues,
    KindData,
    rejected_by_rule,
)

DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="dbaasbackups",
    spec={**IN_PROJECT, "tags": ["nightly"], "databaseReference": SHOP, "dbaasReference": SHOP, "zone": "ITBG-1"},
    immutable={
        "tags": ImmutableValues(rejected_by_rule(["no"], "TagsFit"), valid=["weekly"]),  # "no" is too short
        "region": ImmutableValues(rejected_by_rule("ITBG-Other", "RegionMustMatchDbaas")),
        "projectReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchDatabase")),
        "dbaasReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchDbaas")),
        "databaseReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchDatabase"), valid=SECOND),
        "zone": ImmutableValues(rejected_by_rule("ITBG-2", "ZoneMustMatchDbaas")),
    },
    other_spelling={"properties": {"dataCenter": "itbg-1"}, **LOWER_CASE_REGION},
    drift=({"properties": {"dataCenter": "ITBG-2"}}, "spec.zone"),  # a change, and a part of the message
    recreated=False,
    read_properties=("dataCenter", "dbaas", "database", "storage"),
    non_default_values={"zone": {"properties": {"dataCenter": "ITBG-3"}}},
    columns=(  # name, JSONPath, priority
        ("Database", ".spec.databaseReference.name", 0),
        ("Cloud name", ".status.cloudName", 0),
        ("Bytes", ".status.sizeBytes", 0),
    ),
)
