"""A cron expression means the same in a BackupSchedule as in a CronJob, or the API server refuses it."""

from __future__ import annotations

import json
import random
from datetime import UTC, datetime
from itertools import islice, product

import pytest

from hooks.common.timetables.times import parse_timetable
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.crd_copies import COPY_GROUP, install_crd_copy
from tests.e2e.metacontroller import until_found
from tests.e2e.oracles import ask_oracle
from tests.support.pages import REPO_ROOT
from tests.support.schedules import schedule

START = datetime(2027, 1, 1, tzinfo=UTC)
"""The Go program that computes the expected run times starts here too."""
ACCEPTED = (
    *("@hourly", "@daily", "@weekly", "@monthly", "0 +2 * * *", "0 2 * * 1,,2,", "0 *-5 * * *", "0 */+2 * * *"),
    *("0 2 ? * MON", "0 ? 1 ? ?", "0 2 */2 * 1", "0 2 1 * */2", "0 2 1,* * 1", "0 2 */1 * 1", "0 2 1-31 * 1"),
    *("0 2 * * 1/2", "00 02 01 Jan-MAR/2 sun", " 0  2 * * *\n", "0 0 29 2 *", "0 0 31 2/3 *", "0 0 31 2 1"),
)
REFUSED = {
    "*/5 * * * *": "at most once an hour",
    "@every 2h": "The only macros are",
    "@midnight": "as @daily",
    "@yearly": "as '0 0 1 1 *'",
    "CRON_TZ=UTC 0 2 * * *": "the field timeZone",
    "0 2 * *": "five fields",
}
MONTHS = ("jan", "FEB", "Apr", "jun", "sep", "nov", "dec")
VALUES = ((*range(25),), (0, 1, 2, 15, 29, 30, 31, 32), (*range(14), *MONTHS), (*range(7), 8, "sun", "MON", "Fri"))
"""Valid and invalid values for the hour, the day, the month and the weekday."""


def random_field(rng: random.Random, values: tuple[object, ...]) -> str:
    def term() -> str:
        first, last = rng.choices(values, k=2)
        base = rng.choice(["*", "?", f"{first}", f"{first}", f"{first}-{last}"])
        return base + rng.choice(["", "", f"/{rng.choice([0, 1, 1, 2, 2, 3, 5, 7, 40])}"])

    return ",".join(term() for _ in range(rng.choice([1, 1, 2])))


def test_run_times_match_the_cron_library_that_kubernetes_uses() -> None:
    rng = random.Random(1)  # noqa: S311 - repeatable test data
    generated = [f"5 {' '.join(random_field(rng, values) for values in VALUES)}" for _ in range(1500)]
    # Days that some months lack, with each range and step of months.
    ranges = product((30, 31), (2, 4, 6, 9, 11), ("", *(f"-{end}" for end in range(2, 13))), range(1, 14))
    expressions = [*ACCEPTED, *generated, *(f"0 0 {day} {start}{end}/{step} *" for day, start, end, step in ranges)]
    outputs = ask_oracle("cron", expressions)  # a Go program with that library; one line of JSON for each
    for expression, response in zip(expressions, outputs, strict=True):
        expected, timetable = json.loads(response), parse_timetable(expression, "UTC")
        if expected:  # the library returns no times for an invalid expression
            assert not isinstance(timetable, str), timetable
            times = islice(timetable.times_after(START), len(expected))
            assert [time.timestamp() for time in times] == expected, expression


@pytest.mark.real_time
async def test_the_api_server_admits_supported_cron_expressions_and_explains_a_refusal(cluster: ControlPlane) -> None:
    pod = {"restartPolicy": "Never", "containers": [{"name": "a", "image": "a"}]}
    job = {"jobTemplate": {"spec": {"template": {"spec": pod}}}}
    async with cluster.client() as kube:
        await install_crd_copy(kube, (REPO_ROOT / "crds/operations/backupschedules.yaml").read_text())
        path = f"/apis/{COPY_GROUP}/v1alpha1/namespaces/default/backupschedules"  # the copy has its own API group

        async def try_schedule(expression: str):
            item = schedule(schedule=expression) | {"apiVersion": f"{COPY_GROUP}/v1alpha1"}
            return await kube.post(path, json=item | {"metadata": {"name": "a"}}, params={"dryRun": "All"})

        await until_found(kube, path)  # until the API server serves the new kind
        for expression in ACCEPTED:
            cron_job = {"metadata": {"name": "a"}, "spec": job | {"schedule": expression}}
            as_cron_job = await kube.post("/apis/batch/v1/namespaces/default/cronjobs?dryRun=All", json=cron_job)
            assert (as_cron_job.status_code, (await try_schedule(expression)).status_code) == (201, 201), expression
        for expression, reason in REFUSED.items():
            (cause,) = (await try_schedule(expression)).json()["details"]["causes"]
            assert reason in cause["message"]
            assert reason in parse_timetable(expression, "UTC")  # for an invalid expression, it returns the message
