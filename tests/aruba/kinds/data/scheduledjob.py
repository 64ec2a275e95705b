from tests.aruba.kinds.data import (
    ELSEWHERE,
    IN_PROJECT,
    OTHER_TENANT,
    SHOP,
    TAGS,
    ImmutableValues,
    KindData,
    rejected_by_cloud,
    rejected_by_rule,
)

UNTIL = "2099-12-31T00:00:00Z"

DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="scheduledjobs",
    spec={
        **IN_PROJECT,
        "tags": ["at-night"],
        "serverReference": SHOP,
        "action": "PowerOff",
        "cron": "0 20 29 2 *",  # on 29 February, so it never runs during a test
        "until": UNTIL,
        "enabled": True,
    },
    immutable={
        "region": ImmutableValues(rejected_by_rule("ITBG-Other", "RegionMustMatchServer")),
        "projectReference": ImmutableValues(OTHER_TENANT),
        "serverReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchServer")),
        "action": ImmutableValues(valid="PowerOn"),
        "cron": ImmutableValues(rejected_by_cloud("0 20-10 * * *", "does not accept spec.cron"), valid="30 21 29 2 *"),
        "until": ImmutableValues(rejected_by_rule("2001-01-01T00:00:00Z", "TimeAhead"), valid="2098-12-31T00:00:00Z"),
    },
    edits={"tags": TAGS, "enabled": (False, True)},
    other_spelling={"properties": {"executeUntil": "2099-12-31T01:00:00.000+01:00"}},
    drift=({"properties": {"enabled": False}}, "PUT"),  # a change in the cloud, and the reaction
    recreated=True,
    put=lambda spec: {
        "enabled": spec.get("enabled", True),
        "scheduleJobType": "Recurring",
        "cron": "0 20 29 2 *",
        "executeUntil": UNTIL,
    },
    put_has_region=True,
    put_copies_from_create=("steps",),
    flags_from_spec=("enabled",),
    paired=("cron", "until", "at"),
    non_default_values={"enabled": {"state": "Disabled", "properties": {"enabled": False}}},
    columns=(  # name, JSONPath, priority
        ("Server", ".spec.serverReference.name", 0),
        ("Action", ".spec.action", 0),
        ("Cron", ".spec.cron", 0),
        ("Enabled", ".spec.enabled", 0),
        ("Next run", ".status.nextExecution", 0),
    ),
)
