"""A BackupSchedule on a real API server, with only the permissions of the generated roles."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from tests.e2e.controlplane.cluster import Cluster
from tests.e2e.system import real_system
from tests.support import kinds
from tests.support.schedules import SCHEDULE, copy_names, schedule

pytestmark = pytest.mark.real_time


async def test_a_schedule_runs_at_its_time_and_deletes_the_older_copy(cluster: Cluster, tmp_path: Path) -> None:
    async with real_system(cluster, tmp_path) as system:
        for wrong in (schedule(schedule="* * * * *"), schedule(keep=0), schedule("a.b"), schedule(kind="Other")):
            assert (await system.kube.post(system.path(wrong), json=wrong)).status_code == 422
        item = schedule(keep=1, schedule="0 0 29 2 *")
        item["metadata"]["annotations"] = {"arubacloud.com/run-at": "first"}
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
