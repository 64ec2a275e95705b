from tests.aruba.kinds.data import SECOND, SHOP, ImmutableValues, KindData

DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="dbaasusers",
    spec={
        "tenant": "ARU-000001",
        "projectReference": SHOP,
        "dbaasReference": SHOP,
        "username": "shop",
        "passwordFrom": {"secretKeyRef": {"name": "password", "key": "password"}},
    },
    immutable={
        "projectReference": ImmutableValues(),
        "dbaasReference": ImmutableValues(valid=SECOND),
        "username": ImmutableValues(valid="other"),
    },
    edits={"passwordFrom.secretKeyRef": ()},
    recreated=True,
    ready_state=None,
    in_path=("projectReference", "dbaasReference"),
    columns=(("DBaaS", ".spec.dbaasReference.name", 0), ("User", ".spec.username", 0)),  # name, JSONPath, priority
)
