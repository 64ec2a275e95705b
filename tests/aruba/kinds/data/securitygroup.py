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
    plural="securitygroups",
    spec={**IN_PROJECT, "tags": ["firewall", "front-end"], "vpcReference": SHOP},
    immutable={
        "region": ImmutableValues(rejected_by_rule("ITBG-Other", "RegionMustMatchVPC")),
        "projectReference": ImmutableValues(OTHER_TENANT),
        "vpcReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchVPC"), valid=SECOND),
    },
    edits={"tags": TAGS},
    other_spelling=LOWER_CASE_REGION,
    drift=(CONSOLE_TAGS, "PUT"),  # a change in the cloud, and the reaction
    recreated=True,
    put=lambda _: {"default": True},
    console_properties={"default": True},
    in_path=("projectReference", "vpcReference"),
)
