from tests.aruba.kinds.data import ELSEWHERE, OTHER_TENANT, SECOND, SHOP, ImmutableValues, KindData, rejected_by_rule

DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="kmskeys",
    spec={"tenant": "ARU-000001", "projectReference": SHOP, "kmsReference": SHOP, "algorithm": "Aes"},
    immutable={
        "projectReference": ImmutableValues(OTHER_TENANT),
        "kmsReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchKms"), valid=SECOND),
        "algorithm": ImmutableValues(valid="Rsa"),
    },
    other_spelling={"properties": {"algorithm": "AES"}},
    drift=({"properties": {"algorithm": "Rsa"}}, "algorithm"),  # a change, and a part of the message
    recreated=False,
    read_properties=("algorithm",),
    in_path=("projectReference", "kmsReference"),
    columns=(("KMS", ".spec.kmsReference.name", 0), ("Algorithm", ".spec.algorithm", 0)),  # name, JSONPath, priority
)
