from tests.aruba.kinds.data import (
    CONSOLE_TAGS,
    IN_PROJECT,
    LOWER_CASE_REGION,
    OTHER_TENANT,
    SECOND,
    TAGS,
    UNKNOWN_REGION,
    ImmutableValues,
    KindData,
)

DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="vpcs",
    spec={**IN_PROJECT, "tags": ["network", "backbone"]},
    immutable={"region": UNKNOWN_REGION, "projectReference": ImmutableValues(OTHER_TENANT, valid=SECOND)},
    edits={"tags": TAGS},
    other_spelling=LOWER_CASE_REGION,
    drift=(CONSOLE_TAGS, "PUT"),  # a change in the cloud, and the reaction
    recreated=True,
    put=lambda _: {"default": True, "preset": False},
    put_has_region=True,
    console_properties={"default": True},
)
