from tests.aruba.kinds.data import SECOND, SHOP, ImmutableValues, KindData

DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="dbaasgrants",
    spec={
        "tenant": "ARU-000001",
        "projectReference": SHOP,
        "dbaasReference": SHOP,
        "databaseReference": SHOP,
        "userReference": SHOP,
        "role": "liteadmin",
    },
    immutable={
        "projectReference": ImmutableValues(),
        "dbaasReference": ImmutableValues(),
        "databaseReference": ImmutableValues(valid=SECOND),
        "userReference": ImmutableValues(valid=SECOND),
        "role": ImmutableValues(valid="readonly"),
    },
    recreated=True,
    ready_state=None,
    in_path=("projectReference", "dbaasReference", "databaseReference"),
    columns=(  # name, JSONPath, priority
        ("Database", ".spec.databaseReference.name", 0),
        ("User", ".spec.userReference.name", 0),
        ("Role", ".spec.role", 0),
    ),
)
