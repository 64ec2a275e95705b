"""A VolumeRestore overwrites a volume: only with its consent, and at most once (protocol §18)."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.adoption import annotations_patch
from tests.support.checks import assert_no_rejected_writes, condition
from tests.support.manifests import cloud_object, ref
from tests.support.second_cluster import apply_backup, restore_database, second_cluster
from tests.support.system import running_system
from tests.unit.cli.test_plan_report import exit_codes, plan

KIND, VOLUME = "VolumeRestore", "BlockStorage"
RESTORES = {"method": "POST", "path": "/restores$"}
SOON = {"ARUBA_LISTING_AGE": "30s"}
LONG = 400
"""Seconds that are more than a create window and every backoff."""

pytestmark = pytest.mark.kinds(KIND)


def restore(name="undo", namespace="default"):
    return cloud_object(KIND, name, {"backupReference": ref("shop"), "volumeReference": ref("scratch")}, namespace)


def stack(**annotations):
    volume = cloud_object(VOLUME, "scratch", {"projectReference": ref("shop")}, **annotations)
    return [*kinds.prerequisites("Backup"), kinds.subject("Backup"), volume]


async def prepare(system, **annotations):
    await system.apply(*stack(**annotations))
    await system.until(system.all_active)


async def sent(system):
    return [call for call in await system.calls(method="POST") if call["path"].endswith("/restores")]


async def shows(system, reason, name="undo", namespace="default"):
    async def has():
        return condition(await system.get(KIND, name, namespace), "Ready").get("reason") == reason

    await system.until(has, within=LONG)
    return (await system.status(KIND, name, namespace)).get("message", "")


async def agree(system, message):
    """Does what the message says."""
    await system.patch(VOLUME, "scratch", annotations_patch(allow_restore=message.rpartition("=")[2].rstrip("`")))


async def forget_record(system):
    [record] = await system.resources(KIND)
    await system.admin("DELETE", f"resources/{record['id']}")


async def gone(system):
    await system.delete(KIND, "undo")

    async def absent():
        return await system.get(KIND, "undo") is None

    await system.until(absent, within=LONG)


@pytest.mark.quick
@pytest.mark.parametrize("given", [{}, {"allow_restore": "other"}, {"allow_restore": "team/undo"}])
async def test_it_waits_until_the_volume_names_it(given):
    async with running_system() as system:
        await prepare(system, **given)
        await system.apply(restore())
        message = await shows(system, "ConsentMissing")
        assert message.endswith(
            "blockstorage.arubacloud.com/scratch -n default --overwrite arubacloud.com/allow-restore=undo`"
        )
        assert await sent(system) == []
        await agree(system, message)
        await shows(system, "Available")
        assert len(await sent(system)) == 1
        assert "usedBy" not in await system.status(VOLUME, "scratch")
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
        assert await system.resources() == []
        await assert_no_rejected_writes(system)


async def test_a_namesake_in_another_namespace_has_no_consent():
    async with running_system() as system:
        await prepare(system, allow_restore="undo")
        await system.ensure_namespace("team")
        await system.apply(restore(namespace="team"))
        message = await shows(system, "ConsentMissing", namespace="team")
        assert (await sent(system), message.rpartition("=")[2].rstrip("`")) == ([], "team/undo")
        await agree(system, message)
        await shows(system, "Available", namespace="team")


@pytest.mark.quick
@pytest.mark.parametrize("fault", [{"drop": "before"}, {"status": 500}, {"status": 400}, {"status": 409}])
async def test_a_request_with_an_unclear_result_is_never_repeated(fault):
    async with running_system() as system:
        await prepare(system, allow_restore="undo")
        await system.inject_faults({"match": RESTORES, "times": 1, "then": fault})
        await system.apply(restore())
        assert "gives up at" in await shows(system, "CreateOutcomeUnknown")
        message = await shows(system, "MayHaveRun")
        assert (message.startswith("Create failed: "), "BlockStorage default/scratch" in message) == (True, True)
        await system.patch(KIND, "undo", annotations_patch(reconcile_at="now", on_external_delete="recreate"))
        await asyncio.sleep(LONG)
        assert (len(await sent(system)), await system.resources(KIND, everything=True)) == (1, [])
        await gone(system)


async def test_nor_is_it_repeated_if_the_volume_forgets_it_and_agrees_again():
    async with running_system() as system:
        await prepare(system, allow_restore="undo")
        await system.inject_faults({"match": RESTORES, "times": 1, "then": {"drop": "before"}})
        await system.apply(restore())
        await shows(system, "CreateOutcomeUnknown")
        uid = (await system.get(KIND, "undo"))["metadata"]["uid"]
        assert await system.replace(stack(allow_restore=uid)[-1]) == 200
        await shows(system, "MayHaveRun")
        assert len(await sent(system)) == 1


@pytest.mark.parametrize("status", [403, 429])
async def test_a_request_that_was_clearly_refused_is_repeated(status):
    async with running_system() as system:
        await prepare(system, allow_restore="undo")
        await system.inject_faults({"match": RESTORES, "times": 1, "then": {"status": status}})
        await system.apply(restore())
        await shows(system, "Available")
        assert len(await system.resources(KIND, everything=True)) == 1


async def test_it_waits_while_a_server_uses_the_volume():
    async with running_system(kinds=[KIND, "CloudServer"]) as system:
        server = kinds.subject("CloudServer", dataVolumeReferences=[ref("scratch")])
        await system.apply(*kinds.prerequisites("CloudServer"), server, *stack(allow_restore="undo")[-2:])
        await system.until(system.all_active)
        await system.apply(restore())
        assert "in use by cloudServers 'shop'" in await shows(system, "DependencyInUse")
        await system.patch("CloudServer", "shop", {"spec": {"dataVolumeReferences": []}})
        await shows(system, "Available")
        await assert_no_rejected_writes(system)


@pytest.mark.quick
async def test_it_stays_ready_without_its_record():
    async with running_system(environ=SOON) as system:
        await prepare(system, allow_restore="undo")
        await system.apply(restore())
        await shows(system, "Available")
        await system.patch(KIND, "undo", annotations_patch(on_external_delete="recreate"))
        await forget_record(system)
        await asyncio.sleep(LONG)
        assert "no longer has a record" in await shows(system, "Available")
        assert len(await sent(system)) == 1
        await gone(system)


async def test_a_record_that_goes_before_the_end_is_no_success():
    async with running_system() as system:
        await prepare(system, allow_restore="undo")
        await system.set_quirks(neverSettle=KIND)
        await system.apply(restore())
        await shows(system, "Provisioning")
        await forget_record(system)
        await shows(system, "MayHaveRun")
        assert len(await sent(system)) == 1


@pytest.mark.quick
@pytest.mark.parametrize("volume_replaced", [False, True])
async def test_the_same_manifest_again_needs_a_new_consent(volume_replaced):
    """A GitOps tool creates a deleted object again, and keeps the annotation on the volume."""
    async with running_system() as system:
        await prepare(system, allow_restore="undo")
        await system.apply(restore())
        await shows(system, "Available")
        await gone(system)
        if volume_replaced:
            assert await system.replace(stack(allow_restore="undo")[-1]) == 200
        await system.apply(restore())
        message = await shows(system, "ConsentMissing")
        assert len(await sent(system)) == 1
        assert message.endswith((await system.get(KIND, "undo"))["metadata"]["uid"] + "`")
        await agree(system, message)
        await shows(system, "Available")
        assert len(await sent(system)) == 2


async def test_a_copy_of_the_object_does_not_run_on_a_new_volume():
    async with running_system() as system:
        await prepare(system, allow_restore="undo")
        await system.apply(restore())
        await shows(system, "Available")
        copy = await system.get(KIND, "undo")
        copy["metadata"]["name"], copy["spec"]["volumeReference"] = "again", ref("second")
        await system.apply(cloud_object(VOLUME, "second", {"projectReference": ref("shop")}, allow_restore="again"))
        await apply_backup([copy], system)
        await shows(system, "ConsentMissing", "again")
        assert len(await sent(system)) == 1


async def test_an_object_that_loses_status_and_annotations_does_not_run_again():
    async with running_system() as system:
        await prepare(system, allow_restore="undo")
        await system.apply(restore())
        await shows(system, "Available")
        await forget_record(system)
        live = await system.get(KIND, "undo")
        blank = {**live, "metadata": live["metadata"] | {"annotations": {}}, "status": {}}
        system.kubernetes._store.put("volumerestores.arubacloud.com", blank)
        await shows(system, "MayHaveRun")
        assert len(await sent(system)) == 1


@pytest.mark.parametrize("record", ["Available", "ConsentMissing"], ids=["with record", "without"])
@pytest.mark.parametrize("source", ["git", "early backup", "late backup"])
async def test_a_restored_cluster_does_not_run_it_again(source, record):
    async with running_system() as first:
        await prepare(first, allow_restore="undo")
        saved = {"git": [*stack(allow_restore="undo"), restore()], "early backup": [*await first.objects(), restore()]}
        await first.apply(restore())
        await shows(first, "Available")
        saved["late backup"] = await first.objects()
        if record != "Available":
            await forget_record(first)
        async with second_cluster(first, ARUBA_ADOPTION_POLICY="always") as second:
            await apply_backup(saved[source], second)
            await shows(second, record)
            await asyncio.sleep(LONG)
            assert len(await sent(first)) == 1


async def test_a_snapshot_of_etcd_from_before_the_request_finds_the_record():
    async with running_system(environ={"ARUBA_CLUSTER_NAME": "prod"}) as first:
        await prepare(first, allow_restore="undo")
        await first.apply(restore())
        before = await first.objects()
        assert await sent(first) == []
        await shows(first, "Available")
        async with second_cluster(first, ARUBA_CLUSTER_NAME="prod") as second:
            await restore_database(first, second, before)
            await shows(second, "Ambiguous")
            assert len(await sent(first)) == 1


async def test_a_consent_that_was_just_withdrawn_does_not_count():
    class Frozen:
        """Keeps later versions of volumes from Metacontroller."""

        on = False

        async def deliver(self, resource, event):
            if self.on and resource.plural == "blockstorages":
                await asyncio.sleep(60)

    async with running_system(delivery=(cache := Frozen())) as system:
        await prepare(system, allow_restore="undo")
        cache.on = True
        await system.patch(VOLUME, "scratch", annotations_patch(allow_restore=None))
        await system.apply(restore())
        await shows(system, "ConsentMissing")
        assert await sent(system) == []


async def test_a_plan_marks_the_overwrite_and_foresees_a_missing_consent():
    async with running_system() as system:
        await prepare(system)
        made = await plan(system, restore())
        assert (exit_codes(made)[0], "does not allow this restore" in " ".join(map(str, made.lines))) == (1, True)
        made = await plan(system, *stack(allow_restore="undo"), restore())
        assert made.lines[:2] == [
            "+ VolumeRestore default/undo  (overwrites all data of BlockStorage default/scratch)",
            "    this cannot be undone",
        ]
        assert "overwritten-by" not in str(await system.get(VOLUME, "scratch"))
