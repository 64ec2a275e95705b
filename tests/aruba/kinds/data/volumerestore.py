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
from tests.support.manifests import ref

DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="volumerestores",
    spec={**IN_PROJECT, "tags": ["undo", "of-the-shop"], "backupReference": SHOP, "volumeReference": ref("scratch")},
    separate_objects={"volumeReference": {"bootable": None, "image": None}},
    immutable={
        "region": ImmutableValues(rejected_by_rule("ITBG-Other", "RegionMustMatchBackup")),
        "projectReference": ImmutableValues(OTHER_TENANT),
        "backupReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchBackup"), valid=SECOND),
        "volumeReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchVolume")),
    },
    edits={"tags": TAGS},
    other_spelling=LOWER_CASE_REGION,
    drift=(CONSOLE_TAGS, "PUT"),  # a change in the cloud, and the reaction
    recreated=False,
    put=lambda _: {},
    put_has_region=True,
    in_path=("projectReference", "backupReference"),
    columns=(("Backup", ".spec.backupReference.name", 0), ("Volume", ".spec.volumeReference.name", 0)),
)
