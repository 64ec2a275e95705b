"""`undelete` replaces an object that is being deleted and keeps its cloud resource, or says that it is too late."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from copy import deepcopy
from itertools import count

import pytest

from hooks.aruba.model.annotations import OPERATOR_ANNOTATIONS, RESOURCE_ID
from hooks.cli.objects.object_client import CommandError
from hooks.common.http import Response
from tests.support import kinds
from tests.support.adoption import with_annotations
from tests.support.apply_and_delete import until_all_deleted
from tests.support.checks import whole_message
from tests.support.cloud_commands import run_command
from tests.support.databases import create_dbaas, database, dbaas_user, grant
from tests.support.manifests import project, vpc
from tests.support.second_cluster import restore_status
from tests.support.system import System, running_system


@pytest.fixture(autouse=True)
def state_folder(tmp_path, monkeypatch):
    """Keeps the files in which `undelete` saves objects out of the home folder."""
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))


@asynccontextmanager
async def running_with_vpc(**environ: str) -> AsyncIterator[System]:
    async with running_system(environ=environ, kinds=["VPC"]) as system:
        await system.apply_until_active(project(), vpc())
        yield system


async def start_blocked_deletion(system: System, kind: str = "VPC", name: str = "net-a") -> None:
    await system.annotate(kind, name, deletion_protection="true")
    await system.delete(kind, name)
    await asyncio.sleep(2)


async def assert_undeleted(system: System, writes: list) -> None:
    """Checks that the cloud got only `writes`, and that deleting the Project now deletes every resource."""
    await asyncio.sleep(70)  # longer than the setting propagation-window (60 s)
    assert await system.all_active(), await system.describe()
    assert await system.writes() == writes
    for item in await system.objects():
        assert item["status"]["origin"] == "Created"  # created by this operator, and not adopted
        temporary = {f"arubacloud.com/{key}" for key in ("mode", "suspend", "undelete")}  # set during `undelete`
        assert temporary.isdisjoint(item["metadata"]["annotations"])
        await system.annotate(item["kind"], item["metadata"]["name"], deletion_protection=None)
    await system.delete("Project", (await system.list("Project"))[0]["metadata"]["name"])
    await until_all_deleted(system, within=300)


async def test_everything_that_a_running_server_uses_can_be_undeleted_twice():
    async with running_system() as system:
        stack = deepcopy([*kinds.prerequisites("CloudServer"), kinds.subject("CloudServer")])
        for item in stack:
            if "vpcReference" in item["spec"]:  # then only the status names the Project
                del item["spec"]["projectReference"]
        await system.apply_until_active(*stack)
        writes = await system.writes()
        used = [(item["kind"], item["metadata"]["name"]) for item in stack[:-1] if item["kind"] != "Project"]
        for kind, name in used:
            await system.delete(kind, name)
            assert await run_command(system, f"undelete {kind} {name}") == 0
        await start_blocked_deletion(system, "CloudServer", name="shop")
        for kind, name in used:
            await system.delete(kind, name)
        assert await run_command(system, "undelete cs/shop") == 0  # cs is short for CloudServer
        await assert_undeleted(system, writes)


async def test_undelete_withdraws_the_consent_to_the_deletion():
    async with running_with_vpc() as system:
        await system.annotate("VPC", "net-a", allow_delete="net-a")
        await start_blocked_deletion(system)
        assert await run_command(system, "undelete net-a") == 0
        assert "arubacloud.com/allow-delete" not in (await system.get("VPC", "net-a"))["metadata"]["annotations"]


async def test_the_status_is_copied_again_if_a_late_reply_has_replaced_it():
    async with running_system(kinds=["DBaaSDatabase"]) as system:
        await create_dbaas(system, database())
        writes = await system.writes()
        await start_blocked_deletion(system, "DBaaS", "shop")

        async def lose_status(_method, request):  # `run_command` calls it before each write
            if "managedFields" in str(request):  # the last write, which ends the suspension
                live = await system.get("DBaaS", "shop")
                await restore_status(live | {"status": {"resourceID": None, "origin": None}}, system)

        assert await run_command(system, "undelete dbaas/shop", lose_status) == 0
        await assert_undeleted(system, writes)


@pytest.mark.parametrize("interrupted_write", range(12))  # the index of the write at which `undelete` stops
@pytest.mark.sample(4)
async def test_a_second_run_finishes_an_interrupted_one(interrupted_write, tmp_path):
    async with running_with_vpc() as system:
        writes, counter = await system.writes(), count()
        await start_blocked_deletion(system)
        await start_blocked_deletion(system, "Project", name="prj-a")

        async def interrupt(_method, _request):
            if next(counter) == interrupted_write:
                raise InterruptedError

        with pytest.raises(InterruptedError):
            await run_command(system, "undelete prj-a", interrupt)
        await asyncio.sleep(70)
        assert await run_command(system, "undelete prj-a") == 0
        assert not list(tmp_path.rglob("*.json"))  # no saved object is left
        await assert_undeleted(system, writes)


@pytest.mark.parametrize("fault", [{"delay": 3}, {"delay": 3, "drop": "after"}], ids=["slow", "response lost"])
async def test_undelete_restores_the_project_but_not_a_vpc_whose_delete_was_already_sent(fault, capsys):
    async with running_with_vpc() as system:
        await system.inject_faults({"match": {"method": "DELETE"}, "times": 1, "then": fault})
        await system.delete("Project", "prj-a")
        await asyncio.sleep(5 + 2)  # the setting deletion-delay, and two of the three seconds of the DELETE
        assert await run_command(system, "undelete prj-a") == 1
        assert "Too late for VPC default/net-a" in capsys.readouterr().out
        await asyncio.sleep(90)
        assert await system.list("VPC") == []
        await assert_undeleted(system, await system.writes())


@pytest.mark.quick
async def test_undelete_stops_a_pass_that_is_about_to_send_the_delete():
    async with running_with_vpc(ARUBA_DELETION_DELAY="0s") as system:  # the pass starts to delete at once
        writes = await system.writes()
        await asyncio.sleep(5)
        await system.inject_faults({"match": {"method": "GET"}, "times": 2, "then": {"delay": 3}})  # slows the pass
        await system.delete("VPC", "net-a")
        await asyncio.sleep(1)
        assert await run_command(system, "undelete net-a") == 0
        await assert_undeleted(system, writes)


async def test_if_gitops_recreates_the_object_during_undelete_that_object_gets_the_resource():
    async with running_with_vpc() as system:
        writes = await system.writes()
        await start_blocked_deletion(system)

        async def recreate_before_undelete(method, request):
            if method == "POST" and "dryRun" not in request["query"]:
                await system.apply(vpc())
                await asyncio.sleep(10)

        assert await run_command(system, "undelete net-a", recreate_before_undelete) == 0
        await assert_undeleted(system, writes)


@pytest.mark.core
async def test_undelete_fails_and_keeps_the_old_object_if_it_cannot_create_the_new_object():
    async with running_with_vpc() as system:
        finalizers = (await system.list("VPC"))[0]["metadata"]["finalizers"]
        await system.patch("VPC", "net-a", {"metadata": {"finalizers": [*finalizers, "example.com/keep"]}})
        await start_blocked_deletion(system)

        async def refuse(method, _request):  # a returned response replaces that of the API server
            return Response(403, json={"kind": "Status", "message": "denied"}) if method == "POST" else None

        async def remove_observe_mode(method, _request):
            if method == "POST":
                await system.annotate("VPC", "net-a", mode=None)  # `undelete` has set it to hold the deletion

        with pytest.raises(CommandError, match=r"remove example\.com/keep first"):
            await run_command(system, "undelete net-a")
        await system.patch("VPC", "net-a", {"metadata": {"finalizers": finalizers}})
        with pytest.raises(CommandError, match=r"denied.*on hold"):
            await run_command(system, "undelete net-a", refuse)
        with pytest.raises(CommandError, match="someone removed"):
            await run_command(system, "undelete net-a", remove_observe_mode)
        assert (await system.status("VPC", "net-a"))["phase"] == "Deleting"
        assert await run_command(system, "undelete net-a") == 0


async def test_undelete_refuses_a_vpc_while_its_project_is_being_deleted():
    async with running_with_vpc() as system:
        await start_blocked_deletion(system)
        await start_blocked_deletion(system, "Project", name="prj-a")
        with pytest.raises(CommandError, match=r"undelete project\.arubacloud\.com/prj-a -n default"):
            await run_command(system, "undelete net-a")


async def test_suspended_objects_stay_suspended_and_keep_their_owner():
    async with running_with_vpc() as system:
        writes = await system.writes()
        await run_command(system, "suspend --all")
        await system.delete("Project", "prj-a")
        assert await run_command(system, "undelete prj-a") == 0
        (owner,), (child,) = await system.list("Project"), await system.list("VPC")
        assert owner["metadata"]["annotations"]["arubacloud.com/suspend"] == "true"
        assert child["metadata"]["labels"]["arubacloud.com/owner-project"] == owner["metadata"]["uid"]
        await run_command(system, "resume --all")
        await assert_undeleted(system, writes)


@pytest.mark.parametrize("may_patch_status", [True, False])
async def test_undelete_succeeds_in_a_suspended_namespace(may_patch_status):
    async def authorize(_method, request):
        is_refused = "status" in request["content"] and not may_patch_status
        return Response(403, json={"kind": "Status", "message": "denied"}) if is_refused else None

    async with running_with_vpc() as system:
        writes = await system.writes()
        await system.annotate("Namespace", "default", suspend="true")
        await asyncio.sleep(70)  # until the operator has read the Namespace again
        await system.delete("VPC", "net-a")
        assert await run_command(system, "undelete net-a", authorize) == 0
        await system.annotate("Namespace", "default", suspend=None)
        await assert_undeleted(system, writes)


@pytest.mark.parametrize("is_suspended", [False, True])
async def test_undelete_keeps_the_connection_secret_and_sends_no_password(is_suspended):
    async def secret() -> dict:
        return (await system.kube.get("/api/v1/namespaces/default/secrets/login")).json()

    async with running_system(kinds=["DBaaSGrant"]) as system:
        await create_dbaas(system, database(), dbaas_user(), grant(connectionSecret={"name": "login"}))
        before, writes = await secret(), await system.writes()
        await system.annotate("Namespace", "default", suspend=str(is_suspended).lower())
        await asyncio.sleep(70)  # until the operator has read the Namespace again
        for kind in ("DBaaSGrant", "DBaaSUser", "DBaaSGrant"):  # a suspended grant does not rewrite its status
            await start_blocked_deletion(system, kind, "shop")
            assert await run_command(system, f"undelete {kind}/shop") == 0
        after = await secret()
        assert (after["metadata"].get("uid"), after.get("data")) == (before["metadata"]["uid"], before["data"])
        await system.annotate("Namespace", "default", suspend=None)
        await assert_undeleted(system, writes)
        assert (await secret())["code"] == 404


async def test_undelete_names_an_object_that_refers_to_the_undeleted_one_and_is_still_being_deleted(capsys):
    async with running_system(kinds=["DBaaSGrant"]) as system:
        await create_dbaas(system, database(), dbaas_user(), grant())
        writes = await system.writes()
        for kind in ("DBaaSGrant", "DBaaSUser"):
            await start_blocked_deletion(system, kind, "shop")
        assert await run_command(system, "undelete DBaaSUser/shop") == 0
        advised = capsys.readouterr().out.partition("is still being deleted")[2]
        command = "undelete dbaasgrant.arubacloud.com/shop -n default"
        assert command in advised
        assert await run_command(system, command) == 0
        assert "still being deleted" not in capsys.readouterr().out
        await assert_undeleted(system, writes)


async def test_a_pruned_volume_in_use_announces_its_question_and_is_saved_by_undelete():
    async with running_system() as system:
        await kinds.create_subject(system, "CloudServer")
        flux = {"kustomize.toolkit.fluxcd.io/name": "shop", "kustomize.toolkit.fluxcd.io/namespace": "default"}
        await system.patch("BlockStorage", "shop", {"metadata": {"labels": flux}})
        await system.delete("BlockStorage", "shop")
        await system.until_reason("BlockStorage", "shop", "InUse")
        message = whole_message(await system.status("BlockStorage", "shop"))
        assert "then needs a confirmation" in message
        assert "kubectl aruba undelete" in message
        writes = await system.writes()
        assert await run_command(system, "undelete blockstorage/shop") == 0
        await assert_undeleted(system, writes)


@pytest.mark.quick
async def test_an_adopted_resource_stays_adopted():
    async with running_with_vpc() as system:
        await system.admin("POST", "resources", {"kind": "Project", "name": "theirs"})
        await system.apply_until_active(
            with_annotations(project("theirs"), adoption_policy="if-unowned", delete_policy="delete")
        )
        await start_blocked_deletion(system, "Project", name="theirs")
        assert await run_command(system, "undelete theirs") == 0
        await system.until(system.all_active)
        assert (await system.status("Project", "theirs"))["origin"] == "Adopted"


async def test_undelete_does_not_correct_drift_that_is_only_reported():
    async with running_with_vpc() as system:
        await system.patch("VPC", "net-a", {"spec": {"tags": ["ours"]}})
        await system.until(system.all_active)
        await system.annotate("VPC", "net-a", drift_policy="report")
        (resource,), writes = await system.resources("VPC"), await system.writes()
        await system.admin("POST", f"resources/{resource['id']}", {"metadata": {"tags": [*resource["tags"], "theirs"]}})
        await start_blocked_deletion(system)
        assert await run_command(system, "undelete net-a") == 0
        await assert_undeleted(system, writes)


async def test_a_user_who_may_not_write_the_status_keeps_the_resource():
    async def refuse(_method, request):
        return Response(403, json={"kind": "Status", "message": "denied"}) if "status" in request["content"] else None

    async with running_with_vpc() as system:
        writes = await system.writes()
        await start_blocked_deletion(system)
        assert await run_command(system, "undelete net-a", refuse) == 0
        await assert_undeleted(system, writes)


def may_not_adopt() -> Response:
    return Response(403, json={"kind": "Status", "message": "may not adopt"})


async def refusing_records(_method, request):
    """Stands in for the admission policy, for a user without the permission `adopt`."""
    annotations = request["content"].get("metadata", {}).get("annotations", {})
    return may_not_adopt() if annotations.keys() & {*OPERATOR_ANNOTATIONS, RESOURCE_ID} else None


async def refusing_labels(method, request):
    """Stands in for the admission policy, for a user who has `adopt` only for the undeleted object."""
    return may_not_adopt() if method == "PATCH" and request["content"].get("metadata", {}).get("labels") else None


async def assert_refused_and_on_hold(system: System, kind: str, name: str, refuse) -> None:
    """Checks that `undelete` leaves the old object in place, and that its deletion does not continue."""
    uid, writes = (await system.get(kind, name))["metadata"]["uid"], await system.writes()
    with pytest.raises(CommandError, match=r"may not adopt.* remain on hold.* cluster administrator"):
        await run_command(system, f"undelete {kind} {name}", refuse)
    await asyncio.sleep(30)
    assert (await system.get(kind, name))["metadata"]["uid"] == uid
    assert await system.writes() == writes


@pytest.mark.quick
async def test_a_user_who_may_not_adopt_is_refused_before_the_old_object_is_removed():
    """The records of the old object do not count here, as if it had none. The new object gets some all the same."""

    async def refuse(method, request):
        annotations = request["content"].get("metadata", {}).get("annotations", {})
        new = {key: value for key, value in annotations.items() if old["annotations"].get(key) != value}
        return await refusing_records(method, {"content": {"metadata": {"annotations": new}}})

    async with running_with_vpc() as system:
        writes = await system.writes()
        await start_blocked_deletion(system)
        old = (await system.get("VPC", "net-a"))["metadata"]
        await assert_refused_and_on_hold(system, "VPC", "net-a", refuse)
        assert await run_command(system, "undelete net-a") == 0
        await assert_undeleted(system, writes)


@pytest.mark.quick
async def test_a_user_who_may_not_relabel_a_suspended_child_is_refused_before_the_old_object_is_removed():
    async with running_with_vpc() as system:
        await system.annotate("VPC", "net-a", suspend="true")
        await start_blocked_deletion(system, "Project", "prj-a")
        await assert_refused_and_on_hold(system, "Project", "prj-a", refusing_labels)


@pytest.mark.quick
async def test_a_second_run_checks_the_permissions_again():
    async def interrupt(_method, request):
        is_removal = request["content"].get("metadata", {}).get("finalizers") == []
        return Response(403, json={"kind": "Status", "message": "denied"}) if is_removal else None

    async with running_with_vpc() as system:
        await start_blocked_deletion(system)
        uid = (await system.get("VPC", "net-a"))["metadata"]["uid"]
        with pytest.raises(CommandError, match="the objects are saved"):
            await run_command(system, "undelete net-a", interrupt)
        with pytest.raises(CommandError, match="may not adopt"):
            await run_command(system, "undelete net-a", refusing_records)
        assert (await system.get("VPC", "net-a"))["metadata"]["uid"] == uid


async def test_a_second_run_keeps_an_edit_that_was_made_after_the_interrupted_run():
    async with running_with_vpc() as system:
        await start_blocked_deletion(system)

        async def interrupt(_method, request):
            if request.get("content", {}).get("metadata", {}).get("finalizers") == []:
                raise InterruptedError

        with pytest.raises(InterruptedError):
            await run_command(system, "undelete net-a", interrupt)
        await system.patch("VPC", "net-a", {"spec": {"tags": ["later"]}})
        assert await run_command(system, "undelete net-a") == 0
        assert (await system.get("VPC", "net-a"))["spec"]["tags"] == ["later"]
