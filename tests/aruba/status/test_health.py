"""A tunnel shows its connection state, and a job its last result. Neither affects Ready."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.checks import condition
from tests.support.cloud_commands import run_command
from tests.support.cloud_plans import exit_codes, plan_report
from tests.support.console import last_call_number
from tests.support.system import System, running_system

TUNNEL, JOB = "VPNTunnel", "ScheduledJob"
FIELDS = {TUNNEL: "connectionState", JOB: "lastResult"}
HEALTH_PATHS = "/connectionState|/executions"


async def until_verdict(system: System, kind: str, verdict: str, within: float = 400) -> dict:
    async def has_verdict() -> bool:
        return (await kinds.subject_status(system, kind)).get(FIELDS[kind]) == verdict

    await system.until(has_verdict, within=within, every=2)
    live = await kinds.live_subject(system, kind)
    assert condition(live, "Ready")["status"] == "True"
    return live["status"]


async def read_again(system: System, kind: str) -> None:
    await system.annotate(kind, kinds.name(kind), reconcile_at=str(system.clock.monotonic()))
    await asyncio.sleep(5)


@pytest.mark.core
@pytest.mark.kinds(TUNNEL)
async def test_a_dead_tunnel_stays_ready_and_is_named_by_why_and_plan(capsys) -> None:
    async with running_system() as system:
        tunnel = await kinds.create_subject(system, TUNNEL)
        assert "message" not in await until_verdict(system, TUNNEL, "Up", within=0)
        await system.admin("POST", f"resources/{tunnel}/connection", {"state": "down"})
        assert (await until_verdict(system, TUNNEL, "Down"))["message"].startswith("The tunnel is down")
        for subject in (f"vpntunnel/{kinds.name(TUNNEL)}", "project/shop"):
            await run_command(system, f"why {subject}")
            text = capsys.readouterr().out
            assert "The tunnel is down" in text
            assert "No action" not in text

        since = await last_call_number(system)
        report = await plan_report(system, kinds.subject(TUNNEL))
        assert "The tunnel is down" in report.data["warnings"][0]["message"]
        assert exit_codes(report) == (0, 0)
        assert await system.calls(since, path=HEALTH_PATHS) == []

        await system.admin("POST", f"resources/{tunnel}/connection", {"state": "ESTABLISHED"})
        assert "message" not in await until_verdict(system, TUNNEL, "Up")
        await system.admin("POST", f"resources/{tunnel}", {"state": "Failed"})
        await read_again(system, TUNNEL)
        assert (await kinds.subject_status(system, TUNNEL))["connectionState"] == "Unknown"


@pytest.mark.core
@pytest.mark.kinds(JOB)
async def test_a_job_shows_the_newest_of_many_runs_in_either_order() -> None:
    async with running_system() as system:
        await kinds.create_prerequisites(system, JOB)
        await system.apply_until_active(kinds.subject(JOB, cron="0 20 * * *"))
        job = (await kinds.subject_status(system, JOB))["resourceID"]
        await until_verdict(system, JOB, "NotRun", within=0)
        for _ in range(120):
            await system.admin("POST", f"resources/{job}/runs", {"success": True})
        await asyncio.sleep(2)
        await system.admin("POST", f"resources/{job}/runs", {"success": False})
        since = await last_call_number(system)
        await read_again(system, JOB)
        status = await until_verdict(system, JOB, "Failed", within=0)
        assert status["message"].startswith(f"The last run, at {status['lastRunTime']}, has failed")
        assert len(await system.calls(since, path=HEALTH_PATHS)) == 3

        system.simulator.world.store.find(job).hidden["runs"].reverse()
        await read_again(system, JOB)
        await until_verdict(system, JOB, "Failed", within=0)
        await system.admin("POST", "clock", {"advance": 24 * 3600})  # the job runs in the evening
        await read_again(system, JOB)
        assert "message" not in await until_verdict(system, JOB, "Succeeded", within=0)


@pytest.mark.core
@pytest.mark.parametrize("kind", [TUNNEL, JOB])
async def test_without_a_usable_response_the_verdict_is_unknown(kind: str) -> None:
    nonsense = {"properties": {"vpnStatus": [1], "success": "yes"}, "values": [{"properties": 1}], "total": "x"}
    effects = (
        *({"status": code} for code in (401, 403, 404, 500)),
        {"status": 200, "text": "<html>"},
        {"status": 200, "body": nonsense},
        {"drop": "before"},
        {"delay": 600},
        {"status": 429},
    )
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        known = (await kinds.subject_status(system, kind))[FIELDS[kind]]
        for effect in effects:
            await system.inject_faults({"match": {"path": HEALTH_PATHS}, "times": None, "then": effect})
            await read_again(system, kind)
            assert "message" not in await until_verdict(system, kind, "Unknown", within=0), effect
            await system.admin("DELETE", "faults")
            await asyncio.sleep(5)
            await read_again(system, kind)
            await until_verdict(system, kind, known, within=0)


@pytest.mark.core
@pytest.mark.kinds(TUNNEL)
async def test_readings_are_rare_and_only_a_lasting_fault_changes_the_status() -> None:
    async with running_system(replicas=2) as system:
        await kinds.create_subject(system, TUNNEL)
        await asyncio.sleep(60)
        since = await last_call_number(system)
        await system.inject_faults({"match": {"path": HEALTH_PATHS}, "times": 1, "then": {"status": 404}})
        version = (await kinds.live_subject(system, TUNNEL))["metadata"]["resourceVersion"]
        await asyncio.sleep(600)
        assert (await kinds.live_subject(system, TUNNEL))["metadata"]["resourceVersion"] == version
        assert 2 <= len(await system.calls(since, path=HEALTH_PATHS)) <= 6

        await system.inject_faults({"match": {"path": HEALTH_PATHS}, "times": None, "then": {"status": 500}})
        await until_verdict(system, TUNNEL, "Unknown")
        version = (await kinds.live_subject(system, TUNNEL))["metadata"]["resourceVersion"]
        await asyncio.sleep(600)
        assert (await kinds.live_subject(system, TUNNEL))["metadata"]["resourceVersion"] == version
