from tests.aruba.kinds.data import IN_PROJECT, OTHER_TENANT, SECOND, TAGS, UNKNOWN_REGION, ImmutableValues, KindData

MONTHLY = {"properties": {"billingPlan": {"billingPeriod": "Month"}}}
DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="elasticips",
    spec={**IN_PROJECT, "tags": ["public", "front-end"], "billingPeriod": "Hour"},
    immutable={"region": UNKNOWN_REGION, "projectReference": ImmutableValues(OTHER_TENANT, valid=SECOND)},
    edits={"billingPeriod": ("Month", "Hour"), "tags": TAGS},
    other_spelling={"properties": {"billingPlan": {"billingPeriod": "hourly"}}},
    drift=(MONTHLY, "PUT"),  # a change in the cloud, and the reaction
    recreated=False,
    put=lambda spec: {"billingPlan": {"billingPeriod": spec.get("billingPeriod")}},
    put_has_region=True,
    non_default_values={"billingPeriod": MONTHLY},
    ready_state="NotUsed",
    columns=(("Address", ".status.address", 0), ("Used By", ".status.usedBy", 1)),  # name, JSONPath, priority
)
