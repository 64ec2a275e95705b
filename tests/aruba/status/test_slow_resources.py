"""An object does not time out while the cloud works on its resource, up to a limit that depends on its kind."""

from __future__ import annotations

import asyncio
from datetime import datetime

import pytest

from hooks.fakes.aruba_cloud import REALISTIC
from tests.support import kinds
from tests.support.history import phase_sequence, recording
from tests.support.manifests import cloud_object, ref
from tests.support.system import System, running_system

pytestmark = pytest.mark.kinds("DBaaS", "KaaS")
MINUTE = 60


async def minutes_to_timeout(system: System) -> int:
    async def has_failed() -> bool:
        return bool((await system.status("DBaaS", "shop")).get("phase") == "Failed")

    return round(await system.seconds_until(has_failed, 60 * MINUTE, every=15) / MINUTE)


async def test_nothing_fails_during_a_slow_creation_or_deletion() -> None:
    """The deletion of the cluster takes longer than the timeout too, and its network and Project wait for it."""
    items = [*kinds.prerequisites("DBaaS"), kinds.subject("DBaaS"), kinds.subject("KaaS")]
    async with running_system(timings=REALISTIC) as system, recording(system) as history:
        await system.apply(*items)
        await system.until(system.all_active, within=24 * MINUTE, every=15)  # the cluster takes 20 minutes
        await system.delete("Project", "shop")
        await system.until(system.all_gone, within=14 * MINUTE, every=15)  # and 12 minutes to be deleted
        assert [item["kind"] for item in items if "Failed" in phase_sequence(history.of(item["kind"], "shop"))] == []
        assert len(history.of("KaaS", "shop")) < 25  # few versions of the object, although it waits long
        assert await system.resources() == []


# A DBaaS has 45 minutes by default. `minutes` are the accepted times until the timeout.
@pytest.mark.parametrize(("annotations", "minutes"), [({}, range(46, 56)), ({"arubacloud.com/timeout": "12m"}, [12])])
@pytest.mark.sample(1)
async def test_a_slow_create_times_out_at_its_limit_and_the_object_recovers(
    annotations: dict[str, str], minutes: list[int]
) -> None:
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, "DBaaS")
        item["metadata"]["annotations"] = annotations
        await system.set_quirks(neverSettle="DBaaS")  # its operations never finish
        await system.apply(item)
        assert await minutes_to_timeout(system) in minutes
        await system.set_quirks(neverSettle=None)
        await system.until(system.all_active)


@pytest.mark.parametrize("trouble", ["unreachable", "unknown state"])
async def test_an_unreachable_cloud_or_an_unknown_state_does_not_extend_the_timeout(trouble: str) -> None:
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, "DBaaS")
        await system.set_quirks(neverSettle="DBaaS")
        await system.apply(item)
        await asyncio.sleep(10)
        if trouble == "unreachable":
            await system.inject_faults({"match": {"path": "dbaas"}, "then": {"status": 503}})
        else:
            [row] = await system.resources("DBaaS")
            await system.admin("POST", f"resources/{row['id']}", {"state": "Odd"})
        assert await minutes_to_timeout(system) == 10  # the usual timeout of a phase


@pytest.mark.kinds("BlockStorage")
async def test_an_empty_volume_fails_after_ten_minutes_and_one_with_an_image_says_until_when_it_waits() -> None:
    async with running_system() as system:
        await kinds.create_prerequisites(system, "BlockStorage")
        await system.set_quirks(neverSettle="BlockStorage")
        empty = {"projectReference": ref("shop")}
        boot = empty | {"bootable": True, "image": "LU24-001"}
        await system.apply(cloud_object("BlockStorage", "empty", empty), cloud_object("BlockStorage", "boot", boot))
        await asyncio.sleep(12 * MINUTE)
        assert (await system.status("BlockStorage", "empty"))["phase"] == "Failed"
        status = await system.status("BlockStorage", "boot")
        assert status["phase"] == "Provisioning"
        limit = datetime.fromisoformat(status["message"].partition("becomes Failed by ")[2][:20])
        await asyncio.sleep((limit - system.clock.now()).total_seconds() + MINUTE)
        status = await system.status("BlockStorage", "boot")
        assert status["phase"] == "Failed"
        assert "becomes Failed" not in status["message"]
