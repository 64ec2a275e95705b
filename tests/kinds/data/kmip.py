from tests.kinds.data import ELSEWHERE, OTHER_TENANT, SECOND, SHOP, ImmutableValues, KindData, rejected_by_rule

DATA = KindData(
    plural="kmips",
    spec={"tenant": "ARU-000001", "projectReference": SHOP, "kmsReference": SHOP},
    fixed={
        "projectReference": ImmutableValues(OTHER_TENANT),
        "kmsReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchKms"), SECOND),
    },
    edits={},
    spelled={},
    drift=({"state": "Failed"}, "Failed"),
    recreated=False,
    rest="CertificateAvailable",
    in_path=("projectReference", "kmsReference"),
    columns=(("KMS", ".spec.kmsReference.name", 0),),
)
