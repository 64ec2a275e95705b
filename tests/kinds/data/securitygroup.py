from tests.kinds.data import (
    CONSOLE_TAGS,
    ELSEWHERE,
    IN_PROJECT,
    LOWER_CASE_REGION,
    OTHER_TENANT,
    SECOND,
    SHOP,
    TAGS,
    Fixed,
    KindData,
    by_rule,
)

DATA = KindData(
    plural="securitygroups",
    spec={**IN_PROJECT, "tags": ["firewall", "front-end"], "vpcReference": SHOP},
    fixed={
        "region": Fixed(by_rule("ITBG-Other", "RegionMustMatchVPC")),
        "projectReference": Fixed(OTHER_TENANT),
        "vpcReference": Fixed(by_rule(ELSEWHERE, "ProjectMustMatchVPC"), SECOND),
    },
    edits={"tags": TAGS},
    spelled=LOWER_CASE_REGION,
    drift=(CONSOLE_TAGS, "PUT"),
    recreated=True,
    put=lambda _: {"default": True},
    console={"default": True},
    in_path=("projectReference", "vpcReference"),
)
