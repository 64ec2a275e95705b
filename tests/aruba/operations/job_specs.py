from __future__ import annotations

BAD_CRONS = (
    "0 20 * *",
    "0 0 20 * * *",
    "60 20 * * *",
    "0 24 * * *",
    "0 0 0 * *",
    "0 0 * 13 *",
    "0 0 * * 8",
    "@daily",
    "",
)
BAD_TIMES = ("2035-12-31", "2035-12-31T20:00Z", "2035-12-31T20:00:00", "2035-02-29T00:00:00Z", "2035-04-31T00:00:00Z")
REFUSED = [
    *(({"cron": item}, "spec.cron needs five fields") for item in BAD_CRONS),
    *(({"until": time}, "spec.until needs a valid date") for time in BAD_TIMES),
    ({"cron": None, "until": None, "at": "tomorrow"}, "spec.at needs a valid date"),
    ({"until": None}, "must be set together"),
    ({"at": "2035-01-01T00:00:00Z"}, "either spec.cron"),
    ({"cron": None, "until": None}, "either spec.cron"),
]
"""Changes of the spec that the API server refuses, each with a part of its message."""
ACCEPTED = [{"cron": "*/15 8-18/2,23 1,31 JAN-dec mon-Fri"}, {"until": "2036-02-29T23:59:59.5-03:30"}]
