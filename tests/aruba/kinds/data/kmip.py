from tests.aruba.kinds.data import ELSEWHERE, OTHER_TENANT, SECOND, SHOP, ImmutableValues, KindData, rejected_by_rule

DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="kmips",
    spec={"tenant": "ARU-000001", "projectReference": SHOP, "kmsReference": SHOP},
    immutable={
        "projectReference": ImmutableValues(OTHER_TENANT),
        "kmsReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchKms"), valid=SECOND),
    },
    drift=({"state": "Failed"}, "Failed"),  # a change, and a part of the message
    recreated=False,
    ready_state="CertificateAvailable",
    in_path=("projectReference", "kmsReference"),
    columns=(("KMS", ".spec.kmsReference.name", 0),),  # name, JSONPath, priority
)
