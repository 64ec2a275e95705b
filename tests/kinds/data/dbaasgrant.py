from tests.kinds.data import SECOND, SHOP, ImmutableValues, KindData

DATA = KindData(
    plural="dbaasgrants",
    spec={
        "tenant": "ARU-000001",
        "projectReference": SHOP,
        "dbaasReference": SHOP,
        "databaseReference": SHOP,
        "userReference": SHOP,
        "role": "liteadmin",
    },
    fixed={
        "projectReference": ImmutableValues(),
        "dbaasReference": ImmutableValues(),
        "databaseReference": ImmutableValues(good=SECOND),
        "userReference": ImmutableValues(good=SECOND),
        "role": ImmutableValues(good="readonly"),
    },
    edits={},
    spelled={},
    drift=({}, ""),
    recreated=True,
    rest=None,
    in_path=("projectReference", "dbaasReference", "databaseReference"),
    columns=(
        ("Database", ".spec.databaseReference.name", 0),
        ("User", ".spec.userReference.name", 0),
        ("Role", ".spec.role", 0),
    ),
)
