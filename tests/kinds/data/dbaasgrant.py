from tests.kinds.data import SECOND, SHOP, Fixed, KindData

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
        "projectReference": Fixed(),
        "dbaasReference": Fixed(),
        "databaseReference": Fixed(good=SECOND),
        "userReference": Fixed(good=SECOND),
        "role": Fixed(good="readonly"),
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
