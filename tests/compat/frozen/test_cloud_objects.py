"""The checkout continues with the cloud objects of each release, without a write of its own to the cloud."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import timedelta

from tests.compat.breaks import find_losses
from tests.compat.cloud_state import lasting_fields, reconcile_now, run_schedule, until_active
from tests.compat.frozen import aruba_states as states
from tests.compat.frozen.aruba_states import resources_by_name
from tests.compat.frozen.upgrades import Frozen, Upgrade, each_release, finish_transitions, upgraded_cloud
from tests.support import kinds, resizing
from tests.support.apply_and_delete import until_all_deleted
from tests.support.checks import condition, is_active_and_ready, is_deleting
from tests.support.component.user import User
from tests.support.databases import dbaas_user, set_password, valid_password
from tests.support.fleet import node_names, running_servers, watching_downtime
from tests.support.manifests import cloud_object, name_of, ref
from tests.support.releases import RELEASES
from tests.support.schedules import KINDS as SCHEDULE_KINDS
from tests.support.system import PLURALS, System
from tests.support.types import Object


async def writes(system: System) -> list[str]:
    """Returns the method and the name of the collection of each write to the cloud, such as "POST vpcs"."""
    found = []
    for call in await system.writes():
        names = [segment for segment in call["path"].split("/") if segment.isalpha()]
        found.append(f"{call['method']} {names[-1]}")
    return found


def stored_objects(upgrade: Upgrade) -> list[Object]:
    return [item for table in upgrade.content["objects"].values() for item in table if item["kind"] in PLURALS]


@asynccontextmanager
async def opened(frozen: Frozen, **options) -> AsyncIterator[tuple[System, Upgrade]]:
    """Upgrades the operator, lets it compare each object with the cloud, and checks that nothing has changed."""
    async with upgraded_cloud(frozen, **options) as (system, upgrade):
        stored = stored_objects(upgrade)
        await asyncio.sleep(5)
        await reconcile_now(system, [item for item in stored if name_of(item) != "suspended"], "upgraded")
        await asyncio.sleep(5)
        assert await writes(system) == []
        assert upgrade.writes == []
        assert list(find_losses("objects", lasting_fields(stored), lasting_fields(await system.objects()))) == []
        yield system, upgrade


async def ready_reason(system: System, kind: str, name: str) -> str:
    return condition(await system.get(kind, name), "Ready")["reason"]


# At rest


@each_release(states.samples)
async def test_the_samples_of_all_kinds_stay_ready(frozen):
    async with opened(frozen) as (system, _):
        unready = [item["kind"] for item in await system.objects() if not is_active_and_ready(item)]
        # The simulated cloud lets the registry of this release's samples fail, with either version of the operator.
        assert unready == (["ContainerRegistry"] if frozen.release == "dc96a66" else [])


@each_release(states.reported_drift, quick=["d35a473", "9e2089c4"])
async def test_drift_that_is_only_reported_is_not_corrected(frozen):
    async with opened(frozen) as (system, _):
        for name in ("tagged", "untagged"):
            assert await ready_reason(system, "ElasticIP", name) == "Drifted"


@each_release(states.database_users)
async def test_a_password_is_sent_again_only_if_it_changes(frozen):
    async with opened(frozen) as (system, _):
        user = User(system.kube, system.clock)
        await user.annotate("Secret", "password", {"example.com/note": "a new version with the same value"})
        await reconcile_now(system, [dbaas_user()], "annotated")
        assert await writes(system) == []

        await set_password(system, valid_password(2))
        await reconcile_now(system, [dbaas_user()], "rotated")
        await system.until(system.all_active)
        assert await writes(system) == ["PUT password"]


async def give_secret_to_adopted_user(system: System) -> None:
    await system.patch("DBaaSUser", "legacy", {"spec": {"passwordFrom": dbaas_user()["spec"]["passwordFrom"]}})


@each_release(states.database_users, quick=["dc96a66"])
async def test_a_secret_that_an_adopted_user_got_while_no_operator_ran_is_sent(frozen):
    async with upgraded_cloud(frozen, give_secret_to_adopted_user) as (system, _):
        await system.until(system.all_active)
        assert await writes(system) == ["PUT password"]


@each_release(states.server_and_adopted_addresses)
async def test_objects_at_rest_can_be_changed_and_are_deleted_as_their_origin_says(frozen):
    async with opened(frozen) as (system, _):
        await until_active(system, await system.patch("VPC", "shop", {"spec": {"tags": ["edited"]}}))
        await system.delete_and_wait("ElasticIP", "by-id")
        assert await writes(system) == ["PUT vpcs"]
        adopted = (await resources_by_name(system, "ElasticIP"))["from-console"]
        await system.admin("DELETE", f"resources/{adopted['id']}")  # it would block the Project's deletion

        await system.delete("Project", "shop")
        await system.until_reason("Project", "shop", "DeletionBlocked")
        assert await writes(system) == ["PUT vpcs"]
        await system.annotate("BlockStorage", "protected", deletion_protection=None)
        await until_all_deleted(system, system.timeout)


@each_release(states.restored_with_status, quick=RELEASES)
async def test_a_restored_status_that_the_release_has_accepted_stays_valid(frozen):
    async with opened(frozen) as (system, _):
        assert await system.all_active()


@each_release(states.unready_objects)
async def test_unready_objects_wait_for_the_same_steps(frozen):
    async with opened(frozen) as (system, _):
        await states.until_unready(system)

        await system.annotate("ElasticIP", "suspended", suspend=None)
        await system.apply(cloud_object("VPC", "later", states.IN_PROJECT))
        await system.annotate("BlockStorage", "blocked", deletion_protection=None)
        await system.delete_and_wait("ElasticIP", "name-taken")
        await system.until_gone("BlockStorage", "blocked")
        await until_active(system, states.address("suspended"), await system.get("SecurityGroup", "waiting"))
        expected = ["DELETE blockStorages", "POST securityGroups", "POST vpcs", "PUT elasticIps"]
        assert sorted(await writes(system)) == expected


@each_release(states.schedule_with_copy)
async def test_a_schedule_counts_its_stored_copy(frozen):
    async with opened(frozen, more_kinds=SCHEDULE_KINDS) as (system, _):
        [first] = await system.list("Snapshot")
        await run_schedule(system, "second")
        assert not is_deleting(await system.get("Snapshot", name_of(first)))
        await run_schedule(system, "third")
        await system.until_gone("Snapshot", name_of(first))
        assert await writes(system) == ["POST snapshots", "POST snapshots", "DELETE snapshots"]


async def lose_copy(system: System) -> None:
    """Leaves the cluster as a restore from Git does, which has the schedule but not its copies."""
    [copy] = await system.list("Snapshot")
    await system.patch("Snapshot", name_of(copy), {"metadata": {"finalizers": None}})
    await system.delete("Snapshot", name_of(copy))
    await system.annotate("Namespace", "default", adoption_policy="restore")


@each_release(states.schedule_with_copy, quick=["1a334da"])
async def test_a_schedule_finds_its_copy_in_the_cloud(frozen):
    async with upgraded_cloud(frozen, lose_copy, SCHEDULE_KINDS) as (system, _):
        [copy] = await system.until(lambda: system.list("Snapshot"))
        await until_active(system, copy | {"kind": "Snapshot"})
        [resource] = await system.resources("Snapshot")
        assert (await system.status("Snapshot", name_of(copy)))["resourceID"] == resource["id"]
        assert "POST snapshots" not in await writes(system)


async def resize_database_in_console(system: System) -> None:
    server = (await resources_by_name(system, "DBaaS"))["unnoticed"]
    await system.admin("POST", f"resources/{server['id']}", states.RESIZED)


@each_release(states.refused_database_edits)
async def test_differences_of_database_servers_cause_no_write_until_an_edit(frozen):
    async with upgraded_cloud(frozen, resize_database_in_console) as (system, _):
        for request in ("upgraded", "again"):
            await reconcile_now(system, await system.objects(), request)
        for name in ("resized", "edited", "redirected", "unnoticed"):
            refused = await system.until_reason("DBaaS", name, "ChangeRefused", within=0)
            assert "only after an edit" in refused["status"]["message"]
        assert await ready_reason(system, "DBaaS", "matching") == "Available"

        await system.patch("DBaaS", "redirected", {"spec": {"elasticIPReference": ref("first")}})
        await system.until_reason("DBaaS", "redirected", "Available")
        assert await writes(system) == []
        edited = await system.patch("DBaaS", "redirected", {"spec": {"elasticIPReference": ref("second")}})
        await until_active(system, edited)
        assert await writes(system) == ["PUT dbaas"]


# During an operation


@each_release(states.requests_in_flight, quick=["d35a473", "ff77afbb"])
async def test_requests_in_flight_finish_without_another_request(frozen):
    async with opened(frozen) as (system, upgrade):
        finish_transitions(system, upgrade)
        await system.until_gone("BlockStorage", "leaving")
        await system.until(system.all_active)
        assert await writes(system) == []
        assert (await system.status("ElasticIP", "unanswered"))["origin"] == "Created"


@each_release(states.resizing_server, quick=["1a334da"])
async def test_a_resize_creates_one_server_with_the_same_volumes(frozen):
    async with upgraded_cloud(frozen) as (system, upgrade):
        data = await resizing.data_resource_ids(system)
        await asyncio.sleep(10)
        assert await writes(system) == []
        finish_transitions(system, upgrade)
        await resizing.until_server_has_reason(system)
        resizing.assert_only_server(system, resizing.NEW_FLAVOR)
        assert await resizing.data_resource_ids(system) == data
        assert (await writes(system)).count("POST cloudServers") == 1


@each_release(states.waiting_for_turn, quick=RELEASES)
async def test_a_server_waits_for_its_turn_and_is_then_resized(frozen):
    async with upgraded_cloud(frozen) as (system, upgrade), watching_downtime(system, node_names(2)) as downtime:
        data = await resizing.data_resource_ids(system)
        await reconcile_now(system, [await system.get("CloudServer", "node-2")], "upgraded")
        assert await ready_reason(system, "CloudServer", "node-2") == "WaitingForTurn"
        assert await writes(system) == []

        finish_transitions(system, upgrade)
        await resizing.until_server_has_reason(system, name="node-2")
        assert [server.properties["flavorName"] for server in running_servers(system).values()] == [
            resizing.NEW_FLAVOR
        ] * 2
        assert len(downtime.most_down) == 1
        assert await resizing.data_resource_ids(system) == data


@each_release(states.restore_unanswered)
async def test_a_restore_that_may_have_run_is_not_sent_again(frozen):
    async with opened(frozen) as (system, _):
        system.clock.skipped += timedelta(hours=2)
        await reconcile_now(system, [kinds.subject("DBaaSRestore")], "later")
        assert await ready_reason(system, "DBaaSRestore", "shop") == "MayHaveRun"
        assert await writes(system) == []


@each_release(states.restore_unanswered)
async def test_the_status_alone_keeps_a_restore_from_being_sent_again(frozen):
    async def remove_mark(system: System) -> None:
        await system.annotate("DBaaSRestore", "shop", create_pending=None)

    async with upgraded_cloud(frozen, remove_mark) as (system, _):
        await system.until_reason("DBaaSRestore", "shop", "MayHaveRun")
        assert await writes(system) == []


@each_release(states.deleting_volume_of_flux, quick=["d35a473", "ff77afbb"])
async def test_a_deletion_that_was_sent_finishes_without_a_question(frozen):
    async with opened(frozen) as (system, upgrade):
        assert await ready_reason(system, "BlockStorage", "pruned") != "ConfirmationRequired"
        finish_transitions(system, upgrade)
        await system.until_gone("BlockStorage", "pruned")
        assert await writes(system) == []


# Waiting for a confirmation, or for the end of a block


@each_release(states.blocked_volume_of_flux, quick=["ff77afbb"])
async def test_a_blocked_deletion_of_flux_asks_when_the_block_ends(frozen):
    async with opened(frozen) as (system, _):
        await system.delete_and_wait("Snapshot", "shop")
        await system.until_reason("BlockStorage", "pruned", "ConfirmationRequired")
        await asyncio.sleep(60)
        assert await writes(system) == ["DELETE snapshots"]

        await system.annotate("BlockStorage", "pruned", allow_delete="pruned")
        await system.until_gone("BlockStorage", "pruned")
        assert await writes(system) == ["DELETE snapshots", "DELETE blockStorages"]


@each_release(states.asking_under_protected_owner, states.asking_to_delete, quick=["1a334da", "0aaf1e3a", "9e2089c4"])
async def test_the_answer_deletes_only_the_volume_in_question(frozen):
    async with opened(frozen) as (system, upgrade):
        asked = condition(upgrade.stored("BlockStorage", "asked"), "Ready")["reason"]
        assert await ready_reason(system, "BlockStorage", "asked") == asked
        await system.annotate("BlockStorage", "asked", allow_delete="asked")
        await system.until_gone("BlockStorage", "asked")
        await asyncio.sleep(10)
        assert await writes(system) == ["DELETE blockStorages"]
        assert list(await resources_by_name(system, "BlockStorage")) == ["other"]


@each_release(states.asking_under_protected_owner, quick=["1a334da"])
async def test_a_question_outlasts_the_object_of_the_protected_owner(frozen):
    async def remove_project_by_force(system: System) -> None:
        await system.patch("Project", "shop", {"metadata": {"finalizers": None}})

    async with upgraded_cloud(frozen, remove_project_by_force) as (system, _):
        await asyncio.sleep(120)
        assert await ready_reason(system, "BlockStorage", "asked") == "DeletionBlocked"
        assert await writes(system) == []
