from tests.aruba.kinds.data import (
    CONSOLE_TAGS,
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

DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="vpcpeerings",
    spec={**IN_PROJECT, "tags": ["backbone"], "vpcReference": SHOP, "remoteVpcReference": ref("remote")},
    separate_objects={"remoteVpcReference": {}},
    immutable={
        "region": ImmutableValues(rejected_by_rule("ITBG-Other", "RegionMustMatchVPC")),
        "projectReference": ImmutableValues(OTHER_TENANT),
        "vpcReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchVPC"), valid=SECOND),
        "remoteVpcReference": ImmutableValues(valid=SECOND),
    },
    edits={"tags": TAGS},
    drift=(CONSOLE_TAGS, "PUT"),  # a change in the cloud, and the reaction
    recreated=True,
    put=lambda _: {},
    extra_resources=1,  # the reverse peering
    in_path=("projectReference", "vpcReference"),
    columns=(("VPC", ".spec.vpcReference.name", 0), ("Remote VPC", ".spec.remoteVpcReference.name", 0)),
)
