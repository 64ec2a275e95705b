from tests.kinds.data import SECOND, SHOP, ImmutableValues, KindData

DATA = KindData(
    plural="dbaasdatabases",
    spec={"tenant": "ARU-000001", "projectReference": SHOP, "dbaasReference": SHOP, "name": "shop"},
    fixed={
        "projectReference": ImmutableValues(),
        "dbaasReference": ImmutableValues(good=SECOND),
        "name": ImmutableValues(good="other"),
    },
    edits={},
    spelled={},
    drift=({}, ""),
    recreated=False,
    rest=None,
    in_path=("projectReference", "dbaasReference"),
    columns=(("DBaaS", ".spec.dbaasReference.name", 0), ("Database", ".spec.name", 0)),
)
