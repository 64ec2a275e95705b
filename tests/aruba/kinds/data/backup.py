from tests.aruba.kinds.data import (
    ELSEWHERE,
    IN_PROJECT,
    OTHER_TENANT,
    SECOND,
    SHOP,
    TAGS,
    ImmutableValues,
    KindData,
    rejected_by_cloud,
    rejected_by_rule,
)

DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="backups",
    spec={
        **IN_PROJECT,
        "tags": ["nightly", "of-the-shop"],
        "volumeReference": SHOP,
        "type": "Full",
        "retentionDays": 7,
    },
    immutable={
        "region": ImmutableValues(rejected_by_rule("ITBG-Other", "RegionMustMatchVolume")),
        "projectReference": ImmutableValues(OTHER_TENANT),
        "volumeReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchVolume"), valid=SECOND),
        "type": ImmutableValues(valid="Incremental"),
        "retentionDays": ImmutableValues(rejected_by_cloud(value=9999, message="days are expected"), valid=14),
    },
    edits={"tags": TAGS},
    other_spelling={"properties": {"type": "full"}},
    drift=({"properties": {"type": "Incremental"}}, "spec.type"),  # a change, and a part of the message
    recreated=False,
    put=lambda _: {"billingPeriod": "Hour"},
    put_has_region=True,
    non_default_values={
        "type": {"properties": {"type": "Incremental"}},
        "retentionDays": {"properties": {"retentionDays": 90}},
    },
    columns=(("Type", ".spec.type", 1), ("Volume", ".status.volumeName", 0), ("Expires", ".status.expiryTime", 0)),
)
