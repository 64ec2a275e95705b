from tests.kinds.data import (
    ELSEWHERE,
    IN_PROJECT,
    OTHER_TENANT,
    SECOND,
    SHOP,
    TAGS,
    ImmutableValues,
    KindData,
    rejected_by_rule,
)
from tests.support.manifests import ref

DATA = KindData(  # the class explains each field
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
    other_spelling={"metadata": {"location": {"value": "itbg-bergamo"}}},
    drift=({"metadata": {"tags": ["console"]}}, "PUT"),  # a change, and the reaction
    recreated=False,
    put=lambda _: {},
    put_has_region=True,
    in_path=("projectReference", "backupReference"),
    columns=(("Backup", ".spec.backupReference.name", 0), ("Volume", ".spec.volumeReference.name", 0)),
)
