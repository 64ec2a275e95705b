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
    plural="kmses",
    spec={**IN_PROJECT, "tags": ["keys"], "billingPeriod": "Hour"},
    immutable={
        "region": UNKNOWN_REGION,
        "projectReference": ImmutableValues(OTHER_TENANT, valid=SECOND),
    },
    edits={"tags": TAGS, "billingPeriod": ("Month", "Year")},
    other_spelling=LOWER_CASE_REGION,
    drift=(CONSOLE_TAGS, "PUT"),  # a change in the cloud, and the reaction
    recreated=False,
    put=lambda spec: {"billingPeriod": spec.get("billingPeriod", "Hour")},
    put_has_region=True,
    non_default_values={"billingPeriod": {"properties": {"billingPeriod": "Month"}}},
)
