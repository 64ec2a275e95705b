"""The commands `tree`, `why`, `reconcile`, `suspend` and `resume` work with a running operator."""

from __future__ import annotations

import asyncio

import pytest
from starlette.responses import JSONResponse

from hooks.cli.live_page.board import Board
from hooks.cli.live_page.server import run_in_background
from hooks.cli.objects.object_client import CommandError
from tests.support import kinds, schedules
from tests.support.cloud_commands import run_command
from tests.support.faults import inject, matching, respond_with
from tests.support.manifests import cloud_object, project, ref, vpc
from tests.support.system import HOOKS, KUBE, running_system


@pytest.fixture
def output_of(capsys, monkeypatch):
    """Returns a function that runs a command, checks its exit code and its width, and returns its output."""
    monkeypatch.setenv("COLUMNS", "120")

    async def run(system, line, code=0):
        assert await run_command(system, line) == code
        text = capsys.readouterr().out
        assert max(map(len, text.splitlines())) <= 120
        return text

    return run


@pytest.mark.core
async def test_why_names_a_shared_root_cause_once(output_of):
    async with running_system() as system:
        await system.apply(*(item for item in kinds.prerequisites("CloudServer") if item["kind"] != "VPC"))
        await system.apply(kinds.subject("CloudServer"), kinds.subject("VPC", tenant="ARU-000009"))  # not the Project's
        await asyncio.sleep(20)
        text = await output_of(system, "why cs shop")  # cs is short for CloudServer
        assert text.startswith("CloudServer default/shop is Pending")
        assert text.count("because VPC default/shop is Failed (TenantMismatch)") == text.count("spec.tenant is") == 1
        assert "KeyPair" not in text
        assert "No action is needed" in await output_of(system, "why keypair/shop")
        text = await output_of(system, "why projects.arubacloud.com/shop")
        assert ("\n  but VPC default/shop is Failed" in text, "No action" in text) == (True, False)
        assert "\n└─ Subnet/shop " in await output_of(system, "tree vpc/shop")
        with pytest.raises(CommandError, match="Choose one: project/shop -n default"):
            await run_command(system, "suspend shop")


async def test_tree_and_why_respect_namespaces_and_explain_wrong_names(output_of):
    async with running_system() as system:
        await system.apply(project(), vpc(namespace="app"), vpc("net-b", "app", projectReference=ref("prj-a", "app")))
        await asyncio.sleep(10)
        assert "VPC" not in await output_of(system, "tree")
        assert "\napp        └─ VPC/net-a " in await output_of(system, "tree -A")
        assert await output_of(system, "tree -n other") == "No objects in namespace other.\n"
        assert "Did you mean Project default/prj-a?" in await output_of(system, "why net-b -n app")
        for argument, text in (("net-a", "in namespace default"), ("prj-b", "mean prj-a"), ("app/net-a", "not a kind")):
            with pytest.raises(CommandError, match=text):
                await run_command(system, f"why {argument}")


async def test_why_names_the_child_that_holds_up_a_deletion(output_of):
    async with running_system() as system:
        await system.apply_until_active(project(), vpc())
        await system.set_quirks(neverSettle="VPC")  # the cloud never finishes an operation on a VPC
        await system.delete("Project", "prj-a")
        await system.until(lambda: system.calls(method="DELETE"))
        await system.annotate("VPC", "net-a", suspend="true")
        await asyncio.sleep(10)
        text = await output_of(system, "why prj-a")
        assert "because VPC default/net-a is Deleting (Suspended)" in text
        assert text.endswith(" arubacloud.com/suspend=false\n"), "advice that destroys data is last"


async def test_suspend_resume_and_reconcile_wait_for_the_operator(output_of):
    async with running_system() as system:
        await system.apply_until_active(project())
        calls = await system.calls()
        assert await output_of(system, "suspend prj-a") == "Project default/prj-a is Active (Suspended)\n"
        assert "is suspended" in await output_of(system, "reconcile prj-a", code=1)
        for line in ("resume prj-a", "reconcile --all -A"):
            assert await output_of(system, line) == "Project default/prj-a is Active (Available)\n"
            assert calls != (calls := await system.calls())  # each command made the operator call the cloud
        system.net.cut(HOOKS)  # the operator's webhooks become unreachable
        assert "annotated" in await output_of(system, "reconcile prj-a --no-wait")
        with pytest.raises(CommandError, match=r"within 5s\. To check the operator, run `kubectl aruba doctor"):
            await run_command(system, "reconcile prj-a --timeout 5s")


async def test_a_refused_backup_is_shown_as_failing(output_of):
    async with running_system(kinds=schedules.KINDS) as system:
        await schedules.create_schedule(system)
        assert "No action is needed" in await output_of(system, "why nightly")
        refusal = {"status": 400, "body": {"title": "The quota is used up"}}
        await system.inject_faults({"match": {"method": "POST", "path": "backups"}, "then": refusal})
        await system.annotate(schedules.SCHEDULE, "nightly", run_at="1")  # makes a backup now
        await asyncio.sleep(60)
        text = await output_of(system, "why nightly")
        assert ("quota is used up" in text, "No action" in text) == (True, False)
        async with run_in_background((board := Board(system.kube, system.clock)).run()):  # the dashboard
            for _ in range(300):  # the row keeps its colour and its place while the request is repeated
                await asyncio.sleep(1)
                row = board.build_state()["objects"][1]  # the row of the Backup
                assert (row["kind"], row["phase"]) == ("Backup", "Creating")
                assert (row["tone"], row["words"]) == ("warn", "failing")  # the colour and the note of the row


async def test_reconcile_fails_at_once_if_the_api_key_is_refused(output_of):
    async with running_system() as system:
        await system.apply_until_active(project())
        await system.inject_faults({"match": {}, "then": {"status": 401}})
        await asyncio.sleep(700)  # more than twice the setting listing-age (300 s)
        started = system.clock.monotonic()
        with pytest.raises(CommandError, match=r"cannot read Project default/prj-a: .*401"):
            await run_command(system, "reconcile prj-a")
        assert system.clock.monotonic() - started < 10  # seconds: it does not wait for its timeout


async def test_why_says_that_the_namespace_of_a_protected_object_is_being_deleted(output_of):
    # An admission policy refuses to delete a protected object, so only its Namespace shows the deletion.
    namespace = JSONResponse({"metadata": {"name": "default", "deletionTimestamp": "2026-07-01T08:00:00Z"}})
    async with running_system() as system:
        await system.apply_until_active(project())
        with inject(system.net, KUBE, respond_with(namespace), matching("GET", "/namespaces/default$")):
            text = await output_of(system, "why prj-a")
        assert "Its Namespace is being deleted" in text
        assert "delete-policy=orphan" in text


async def test_tree_does_not_cut_the_cause_of_a_credentials_error(capsys):
    async with running_system(environ={"ARUBA_CLIENT_SECRET": "wrong"}) as system:
        await system.apply(project("shop"))
        await system.until_reason("Project", "shop", "CredentialsUnavailable")
        await run_command(system, "tree")
        assert "check client-id and client-secret (unauthorized_client" in capsys.readouterr().out


async def test_why_follows_a_namespace_to_the_object_that_holds_up_its_deletion(output_of):
    async with running_system() as system:
        await system.apply_until_active(project(), vpc(namespace="app"))
        assert "No Component or cloud object in it reports a problem" in await output_of(system, "why ns/app")
        await system.annotate("VPC", "net-a", namespace="app", suspend="true")
        await asyncio.sleep(10)
        assert "Namespace app is Active\n  but VPC app/net-a is " in await output_of(system, "why ns/app")
        (await system.kube.delete("/api/v1/namespaces/app")).raise_for_status()
        await asyncio.sleep(10)
        text = await output_of(system, "why namespace/app")
        assert text.startswith("Namespace app is Terminating\n  because VPC app/net-a is ")
        assert "arubacloud.com/suspend" in text


@pytest.mark.core
async def test_nothing_advises_undelete_in_a_deleted_namespace(output_of):
    async with running_system(environ={"ARUBA_CONFIRM_DELETION": "true"}) as system:
        volume = cloud_object("BlockStorage", "data", {"sizeGB": 20, "projectReference": {"name": "office"}}, "team")
        await system.apply_until_active(cloud_object("Project", "office", {}, "team"), volume)
        await system.delete("BlockStorage", "data", "team")
        await system.until_reason("BlockStorage", "data", "ConfirmationRequired", namespace="team")
        assert "undelete" in await output_of(system, "why blockstorage/data -n team")
        await system.kube.delete("/api/v1/namespaces/team")
        await asyncio.sleep(60)
        for line in ("why blockstorage/data -n team", "why project/office -n team", "confirm --all --dry-run -n team"):
            assert "undelete" not in await output_of(system, line)
        assert "undelete" not in str(await system.status("BlockStorage", "data", "team"))
