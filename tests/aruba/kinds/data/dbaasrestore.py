from tests.aruba.kinds.data import SECOND, SHOP, ImmutableValues, KindData

DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="dbaasrestores",
    spec={
        "tenant": "ARU-000001",
        "projectReference": SHOP,
        "dbaasReference": SHOP,
        "databaseReference": SHOP,
        "backupReference": SHOP,
    },
    immutable={
        "projectReference": ImmutableValues(),
        "dbaasReference": ImmutableValues(),
        "databaseReference": ImmutableValues(valid=SECOND),
        "backupReference": ImmutableValues(valid=SECOND),
    },
    recreated=False,
    ready_state=None,
    columns=(("Backup", ".spec.backupReference.name", 0), ("Database", ".spec.databaseReference.name", 0)),
)
