from tests.aruba.kinds.data import (
    CONSOLE_TAGS,
    ELSEWHERE,
    IN_PROJECT,
    LOWER_CASE_REGION,
    OTHER_TENANT,
    SECOND,
    SHOP,
    TAGS,
    ImmutableValues,
    KindData,
    rejected_by_rule,
)

DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="snapshots",
    spec={**IN_PROJECT, "tags": ["nightly", "of-the-shop"], "volumeReference": SHOP},
    immutable={
        "region": ImmutableValues(rejected_by_rule("ITBG-Other", "RegionMustMatchVolume")),
        "projectReference": ImmutableValues(OTHER_TENANT),
        "volumeReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchVolume"), valid=SECOND),
    },
    edits={"tags": TAGS},
    other_spelling=LOWER_CASE_REGION,
    drift=(CONSOLE_TAGS, "PUT"),  # a change in the cloud, and the reaction
    recreated=False,
    put=lambda _: {"billingPeriod": "Hour"},
    put_has_region=True,
    columns=(("Volume", ".status.volumeName", 0), ("Size", ".status.sizeGB", 0)),  # name, JSONPath, priority
)
