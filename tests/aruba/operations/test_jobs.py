"""Scheduled jobs switch a server in the simulated cloud. The tests begin on a Wednesday, 2026-07-01, at 08:00."""

from __future__ import annotations

import asyncio

import pytest
import yaml

from tests.aruba.operations.job_specs import ACCEPTED, REFUSED
from tests.fakes.contract.openapi import request_violations
from tests.support import kinds
from tests.support.adoption import create_orphaned_resources, kind_and_name
from tests.support.apply_and_delete import all_active_and_ready, until_all_deleted
from tests.support.checks import assert_no_rejected_writes, is_active_and_ready
from tests.support.console import last_call_number
from tests.support.edits import edit, is_up_to_date, try_patch
from tests.support.importing import check_adoption, run_import
from tests.support.kinds import until_message
from tests.support.manifests import cloud_object, ref
from tests.support.pages import steps
from tests.support.system import System, running_system
from tests.support.types import Object

JOB, HOUR = "ScheduledJob", 3600
FREQUENT_READS = {"ARUBA_LISTING_AGE": "30s"}  # how often the operator reads the cloud
pytestmark = pytest.mark.kinds(JOB)


def one_time_job(at: str = "2026-07-01T10:02:00+02:00", namespace: str = "default") -> Object:
    return cloud_object(JOB, "shop", {"serverReference": ref("shop"), "action": "PowerOff", "at": at}, namespace)


async def server_state_after(system: System, hours: float) -> str:
    """Advances only the cloud's clock, which saves passes of the operator, and returns the server's state."""
    await system.admin("POST", "clock", {"advance": hours * HOUR})
    [row] = await system.resources("CloudServer")
    return str(row["state"])


@pytest.mark.core
async def test_the_jobs_of_the_guide_stop_a_server_at_night_and_over_the_weekend() -> None:
    [text] = [step.text for step in steps("docs/cloud/servers.md", "Power a server") if step.file]
    jobs = [cloud_object(JOB, item["metadata"]["name"], item["spec"]) for item in yaml.safe_load_all(text)]
    async with running_system() as system:
        server = cloud_object("CloudServer", "web-1", kinds.subject("CloudServer")["spec"])
        await system.apply(*jobs, *kinds.prerequisites("CloudServer"), server)
        await system.until(lambda: all_active_and_ready(system))
        next_runs = [(await system.status(JOB, job["metadata"]["name"]))["nextExecution"] for job in jobs]
        assert next_runs == ["2026-07-01T20:00:00Z", "2026-07-02T06:00:00Z"]
        # Wednesday 19:00 and 21:00, Thursday 5:00 and 7:00, then Saturday to Monday at 7:00.
        states = [await server_state_after(system, hours) for hours in (11, 2, 8, 2, 48, 24, 24)]
        assert states == ["Active", "Stopped", "Stopped", "Active", "Stopped", "Stopped", "Active"]
        assert await system.calls(path="/power") == []


async def test_a_paused_job_is_ready_and_does_not_run() -> None:
    async with running_system() as system:
        await system.apply(*kinds.prerequisites(JOB), kinds.subject(JOB, cron="0 9 * * *", enabled=False))
        await system.until(lambda: all_active_and_ready(system))
        assert (await system.status(JOB, "shop"))["cloudState"] == "Disabled"
        assert await server_state_after(system, hours=2) == "Active"
        await edit(system, JOB, "enabled", True)
        await system.until(lambda: is_up_to_date(system, JOB))
        assert await server_state_after(system, hours=24) == "Stopped"


async def test_a_job_that_the_cloud_has_disabled_says_so() -> None:
    async with running_system(environ=FREQUENT_READS) as system:
        job_id = await kinds.create_subject(system, JOB)
        await system.admin("POST", f"resources/{job_id}", {"state": "Disabled"})
        await until_message(system, JOB, "Disabled although the job is enabled", within=400)


async def test_a_job_that_has_run_once_stays_ready_and_is_neither_enabled_nor_created_again() -> None:
    async with running_system(environ=FREQUENT_READS) as system:
        await system.apply(*kinds.prerequisites(JOB), one_time_job())  # due at 08:02 UTC
        await system.until(lambda: all_active_and_ready(system))
        since = await last_call_number(system)
        await system.annotate(JOB, "shop", on_external_delete="recreate")
        await until_message(system, JOB, "time has passed", within=400)
        await asyncio.sleep(40)
        [row] = await system.resources(JOB)
        assert (row["state"], await server_state_after(system, hours=0)) == ("Disabled", "Stopped")
        await system.admin("DELETE", f"resources/{row['id']}")
        await asyncio.sleep(120)
        assert is_active_and_ready(await kinds.live_subject(system, JOB))
        assert await system.writes(since) == []
        await system.delete("Project", "shop")
        await until_all_deleted(system)  # also checks the cloud for leftovers and duplicates


async def test_a_time_in_the_past_is_refused_and_a_later_one_replaces_the_job() -> None:
    async with running_system() as system:
        await system.apply(*kinds.prerequisites(JOB), one_time_job("2026-07-01T07:00:00Z"))
        await until_message(system, JOB, "spec.at is in the past: set a later time", within=400)
        for at in ("2026-07-01T09:00:00Z", "2026-07-01T06:00:00Z", "2026-07-02T09:00:00Z"):
            await edit(system, JOB, "at", at)
            if "T06" in at:  # the only one of these times that is in the past
                await until_message(system, JOB, "spec.at is in the past", within=400)
            else:
                await system.until(lambda: is_up_to_date(system, JOB))
        assert (len(await kinds.create_requests(system, JOB)), len(await system.resources(JOB))) == (2, 1)
        assert [await server_state_after(system, hours) for hours in (2, 24)] == ["Active", "Stopped"]
        await assert_no_rejected_writes(system)  # the cloud has accepted every write


@pytest.mark.parametrize("state", ["Deleted", "Deleting"])
@pytest.mark.sample(1)
async def test_a_deleted_job_that_stays_readable_blocks_nothing(state: str) -> None:
    async with running_system() as system:
        await system.set_quirks(deletedJob=state)  # the state that a deleted job shows for ever
        await kinds.create_subject(system, JOB)
        await system.patch(JOB, "shop", {"spec": {"cron": None, "until": None, "at": "2027-01-01T00:00:00Z"}})
        await system.until(lambda: is_up_to_date(system, JOB), within=400, every=5)
        await system.delete(JOB, "shop")
        await system.until(lambda: kinds.is_subject_gone(system, JOB), within=400, every=5)
        await system.apply_until_active(kinds.subject(JOB))
        await system.delete("Project", "shop")
        await system.until(system.all_gone, within=500, every=5)
        assert len(await kinds.create_requests(system, JOB)) == 3  # the first, its replacement, and the new one
        await assert_no_rejected_writes(system)


async def test_a_job_reports_a_conflicting_power_state_of_its_server_before_and_after_its_create() -> None:
    async with running_system() as system:
        job = await kinds.create_prerequisites(system, JOB)
        await edit(system, "CloudServer", "powerState", "On")
        await system.apply(job)
        await until_message(system, JOB, "CloudServer default/shop has spec.powerState", within=400)
        assert not await kinds.was_create_sent(system, JOB)
        await edit(system, "CloudServer", "powerState", None)
        await system.until(lambda: is_up_to_date(system, JOB))
        await edit(system, "CloudServer", "powerState", "Off")
        await until_message(system, JOB, "would undo each run", within=400)
        await system.until(lambda: is_up_to_date(system, "CloudServer"))
        assert f"{JOB} default/{kinds.name(JOB)} is affected" in (await system.status("CloudServer", "shop"))["message"]


async def test_import_omits_the_power_state_of_a_server_that_a_job_has_stopped() -> None:
    async with running_system() as system:
        ids = await create_orphaned_resources(system, *kinds.prerequisites(JOB), kinds.subject(JOB, cron="0 9 * * *"))
        assert await server_state_after(system, hours=2) == "Stopped"
        result, items = await run_import(system, ids["Project", "shop"])  # `items` are the generated manifests
        assert (result.skipped, [item for item in items if "powerState" in item["spec"]]) == ((), [])
        await check_adoption(system, items)  # applies and deletes them; the cloud must not change


@pytest.mark.kinds("DBaaSBackup")
async def test_the_requests_for_jobs_and_database_backups_fit_the_published_api() -> None:
    async with running_system() as system:
        items = (
            *kinds.prerequisites(JOB),
            *kinds.prerequisites("DBaaSBackup"),
            kinds.subject("DBaaSBackup"),
            one_time_job(),
        )
        await system.apply(
            *{kind_and_name(item): item for item in items}.values(),
            cloud_object(JOB, "daily", kinds.subject(JOB)["spec"]),
        )
        await system.until(lambda: all_active_and_ready(system))
        await edit(system, JOB, "enabled", False)
        await system.until(lambda: is_up_to_date(system, JOB))
        for path_part, count in (("/jobs", 3), ("/backups", 1)):
            writes = [call for call in await system.writes() if path_part in call["path"]]
            assert [request_violations(call) for call in writes] == [[]] * count


async def test_the_api_server_refuses_a_bad_schedule() -> None:
    async with running_system() as system:
        await system.apply(kinds.subject(JOB))
        for spec, message in REFUSED:
            assert message in (await try_patch(system, JOB, spec)).json().get("message", ""), spec
        for spec in ACCEPTED:
            assert (await try_patch(system, JOB, spec)).status_code == 200, spec


async def test_an_edit_replaces_the_job_also_if_the_cloud_requires_unique_names() -> None:
    """The operator renames the old job to free its name. The cloud refuses that PUT without the type and the step."""
    async with running_system() as system:
        await system.set_quirks(uniqueNames=True)
        old = await kinds.create_subject(system, JOB)
        await edit(system, JOB, "cron", "30 21 * * *")
        await system.until(lambda: is_up_to_date(system, JOB), within=300)
        [row] = await system.resources(JOB)
        assert (row["id"] != old, row["name"]) == (True, "shop")
