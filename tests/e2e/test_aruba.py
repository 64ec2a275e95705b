"""Runs the Aruba operator on a real API server with RBAC: the shared scenarios, a BackupSchedule, and `plan`."""

from __future__ import annotations

import asyncio
import json
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from hooks.__main__ import main
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.system import real_system
from tests.support import kinds
from tests.support.manifests import cloud_object
from tests.support.results import run_and_check_scenario
from tests.support.schedules import SCHEDULE, copy_names, schedule
from tests.support.shared_scenarios import SCENARIOS

pytestmark = pytest.mark.real_time
NO_CHANGES, ERROR, CHANGES = 0, 1, 2  # the exit codes of `plan --detailed-exitcode`


@pytest.mark.parametrize("name", SCENARIOS)
@pytest.mark.sample(3)
async def test_the_scenario_passes(name: str, cluster: ControlPlane, tmp_path: Path) -> None:
    async with real_system(cluster, tmp_path) as system:
        await run_and_check_scenario(system, name)  # compares the outcome with results.json


async def test_a_schedule_runs_at_its_time_and_deletes_the_older_copy(cluster: ControlPlane, tmp_path: Path) -> None:
    async with real_system(cluster, tmp_path) as system:
        for invalid in (schedule(schedule="* * * * *"), schedule(keep=0), schedule("a.b"), schedule(kind="Other")):
            assert (await system.kube.post(system.path(invalid), json=invalid)).status_code == 422
        # Only on 29 February, so the first run comes from the annotation.
        item = schedule(keep=1, schedule="0 0 29 2 *")
        item["metadata"]["annotations"] = {"arubacloud.com/run-at": "first"}  # any new value starts a run
        await system.apply(*kinds.prerequisites("Backup"), item)
        try:

            async def has_succeeded() -> bool:
                return "lastSuccessTime" in await system.status(SCHEDULE, "nightly")

            await system.until(has_succeeded)
            due = (datetime.now(UTC) + timedelta(minutes=1)).replace(second=0, microsecond=0)
            await system.patch(SCHEDULE, "nightly", {"spec": {"schedule": f"{due.minute} {due.hour} * * *"}})

            async def has_only_the_new_copy() -> bool:
                return await copy_names(system) == [f"nightly-{due:%Y%m%d-%H%M}"]

            await system.until(has_only_the_new_copy, every=1)
        finally:
            await system.delete(SCHEDULE, "nightly")
        assert await system.get(SCHEDULE, "nightly") is None
        assert await has_only_the_new_copy()
        assert len(await system.resources("Backup")) == 1


def project(tenant="ARU-1", **metadata):
    metadata = {"name": "planned", "namespace": "default", **metadata}
    return cloud_object("Project", "planned", {"tenant": tenant}) | {"metadata": metadata}


async def test_plan_reports_the_results_of_dry_runs(cluster, tmp_path, capsys, monkeypatch):
    async def plan(exit_code_wanted, items, *options):
        file = tmp_path / "plan.json"
        file.write_text(json.dumps({"kind": "List", "items": items}))
        arguments = ["plan", "-f", str(file), "--kubeconfig", str(cluster.admin), "--detailed-exitcode", *options]
        exit_code = await asyncio.to_thread(main, arguments)
        output = " ".join("".join(capsys.readouterr()).split())
        assert exit_code == exit_code_wanted, output
        return output

    async with real_system(cluster, tmp_path) as system:
        for name, value in system.environ.items():
            monkeypatch.setenv(name, value)
        namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "not-yet"}}
        assert "1 to add" in await plan(CHANGES, [namespace, project(namespace="not-yet")])
        assert '"not-yet" not found' in await plan(ERROR, [project(namespace="not-yet")])
        assert await system.get("Project", "planned") is None
        await system.apply_until_active(project())
        assert "No changes" in await plan(NO_CHANGES, [project()])
        assert "immutable" in await plan(ERROR, [project("ARU-2")])
        output = await plan(ERROR, [project(lables={"a": "b"})])  # a deliberate typo
        assert ("metadata.lables" in output, "ARU-1" in output) == (True, False)  # the object is not quoted
        assert "1 to destroy" in await plan(CHANGES, [project()], "--delete")
        assert "deletionTimestamp" not in (await system.get("Project", "planned"))["metadata"]
