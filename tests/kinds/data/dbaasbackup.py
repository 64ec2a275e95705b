from tests.kinds.data import ELSEWHERE, IN_PROJECT, LOWER_CASE_REGION, SECOND, SHOP, Fixed, KindData, by_rule

DATA = KindData(
    plural="dbaasbackups",
    spec={**IN_PROJECT, "tags": ["nightly"], "databaseReference": SHOP, "dbaasReference": SHOP, "zone": "ITBG-1"},
    fixed={
        "tags": Fixed(by_rule(["no"], "TagsFit"), ["weekly"]),
        "region": Fixed(by_rule("ITBG-Other", "RegionMustMatchDbaas")),
        "projectReference": Fixed(by_rule(ELSEWHERE, "ProjectMustMatchDatabase")),
        "dbaasReference": Fixed(by_rule(ELSEWHERE, "ProjectMustMatchDbaas")),
        "databaseReference": Fixed(by_rule(ELSEWHERE, "ProjectMustMatchDatabase"), SECOND),
        "zone": Fixed(by_rule("ITBG-2", "ZoneMustMatchDbaas")),
    },
    edits={},
    spelled={"properties": {"dataCenter": "itbg-1"}, **LOWER_CASE_REGION},
    drift=({"properties": {"dataCenter": "ITBG-2"}}, "spec.zone"),
    recreated=False,
    shown=("dataCenter", "dbaas", "database", "storage"),
    unset={"zone": {"properties": {"dataCenter": "ITBG-3"}}},
    columns=(
        ("Database", ".spec.databaseReference.name", 0),
        ("Cloud name", ".status.cloudName", 0),
        ("Bytes", ".status.sizeBytes", 0),
    ),
)
