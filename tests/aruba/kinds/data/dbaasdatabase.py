from tests.aruba.kinds.data import SECOND, SHOP, ImmutableValues, KindData

DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="dbaasdatabases",
    spec={"tenant": "ARU-000001", "projectReference": SHOP, "dbaasReference": SHOP, "name": "shop"},
    immutable={
        "projectReference": ImmutableValues(),
        "dbaasReference": ImmutableValues(valid=SECOND),
        "name": ImmutableValues(valid="other"),
    },
    recreated=False,
    ready_state=None,
    in_path=("projectReference", "dbaasReference"),
    columns=(("DBaaS", ".spec.dbaasReference.name", 0), ("Database", ".spec.name", 0)),  # name, JSONPath, priority
)
