from tests.kinds.data import SECOND, SHOP, ImmutableValues, KindData

DATA = KindData(
    plural="dbaasusers",
    spec={
        "tenant": "ARU-000001",
        "projectReference": SHOP,
        "dbaasReference": SHOP,
        "username": "shop",
        "passwordFrom": {"secretKeyRef": {"name": "password", "key": "password"}},
    },
    fixed={
        "projectReference": ImmutableValues(),
        "dbaasReference": ImmutableValues(good=SECOND),
        "username": ImmutableValues(good="other"),
    },
    edits={"passwordFrom.secretKeyRef": ()},
    spelled={},
    drift=({}, ""),
    recreated=True,
    rest=None,
    in_path=("projectReference", "dbaasReference"),
    columns=(("DBaaS", ".spec.dbaasReference.name", 0), ("User", ".spec.username", 0)),
)
