from tests.kinds.data import SECOND, SHOP, ImmutableValues, KindData

DATA = KindData(
    plural="dbaasrestores",
    spec={
        "tenant": "ARU-000001",
        "projectReference": SHOP,
        "dbaasReference": SHOP,
        "databaseReference": SHOP,
        "backupReference": SHOP,
    },
    fixed={
        "projectReference": ImmutableValues(),
        "dbaasReference": ImmutableValues(),
        "databaseReference": ImmutableValues(good=SECOND),
        "backupReference": ImmutableValues(good=SECOND),
    },
    edits={},
    spelled={},
    drift=({}, ""),
    recreated=False,
    rest=None,
    columns=(("Backup", ".spec.backupReference.name", 0), ("Database", ".spec.databaseReference.name", 0)),
)
