from tests.kinds.data import ELSEWHERE, OTHER_TENANT, SECOND, SHOP, Fixed, KindData, by_rule

DATA = KindData(
    plural="kmskeys",
    spec={"tenant": "ARU-000001", "projectReference": SHOP, "kmsReference": SHOP, "algorithm": "Aes"},
    fixed={
        "projectReference": Fixed(OTHER_TENANT),
        "kmsReference": Fixed(by_rule(ELSEWHERE, "ProjectMustMatchKms"), SECOND),
        "algorithm": Fixed(good="Rsa"),
    },
    edits={},
    spelled={"properties": {"algorithm": "AES"}},
    drift=({"properties": {"algorithm": "Rsa"}}, "algorithm"),
    recreated=False,
    shown=("algorithm",),
    in_path=("projectReference", "kmsReference"),
    columns=(("KMS", ".spec.kmsReference.name", 0), ("Algorithm", ".spec.algorithm", 0)),
)
