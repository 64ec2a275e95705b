"""`undelete` turns a Component that is being deleted back into the one that it was."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from itertools import count

import pytest
import yaml

from hooks.cli.objects.object_client import CommandError
from hooks.component.model.names import OWNER_ID, RESULT_FINALIZER, UNDELETE
from tests.component.pruning.generated_chart import GENERATED, chart_blueprint
from tests.support.component.app import job, manifest
from tests.support.component.cloud_objects import (
    PROJECT,
    PROTECTED,
    both_operators,  # yields a user of Components and the Aruba system
    disk,
    running_both_operators,
)
from tests.support.component.commands import Commands
from tests.support.component.runs import RunRecorder, hook_job, running_operator_and_job_recorder, with_ttl
from tests.support.component.upgrades import PVC, claim_spec
from tests.support.component.user import User, blueprint, component, config_map
from tests.support.manifests import project, vpc

pytestmark = pytest.mark.core

SETUP_HOOK = hook_job("setup", "pre-install,pre-upgrade,pre-rollback")
TEMPLATES = (GENERATED, with_ttl(job("migrate"), seconds=1), SETUP_HOOK, hook_job("cleanup", "pre-delete"))
ADD_FINALIZER = {"metadata": {"finalizers": ["example.com/slow"]}}


@pytest.fixture(autouse=True)
def _journal(tmp_path, monkeypatch):
    """Gives `undelete` a temporary folder for the journal from which it continues after an interruption."""
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))


@asynccontextmanager
async def app_required_by_another_component() -> AsyncIterator[tuple[User, RunRecorder, Commands]]:
    """Installs the Component `app`, and the Component `user`, which depends on it and so blocks its deletion."""
    async with running_operator_and_job_recorder() as (user, runs):
        await user.apply(chart_blueprint(*TEMPLATES), component("app", rollback={"history": 3}))
        await user.apply(blueprint("user", config_map("b")), component("user", dependencies=[{"name": "app"}]))
        await user.until_state("Ready", "user")
        await asyncio.sleep(5)
        yield user, runs, Commands(user)


async def begin_deletion(user: User, runs: RunRecorder) -> dict:
    """Deletes `app`, waits until that is blocked, and returns the Secret with the generated values."""
    runs.take_started()  # clears the list of the Jobs that have started
    await user.delete("Component", "app")
    await user.until_state("DeletionPending", "app", "kubectl component undelete app -n default")
    return await user.live("Secret", "generated")


async def assert_restored_unchanged(user: User, runs: RunRecorder, secret: dict, state: str = "Ready") -> None:
    await asyncio.sleep(15)
    await user.until_state(state, "app")
    live = await user.live("Component", "app")
    assert UNDELETE not in live["metadata"].get("annotations", {})  # the command sets it while it works
    assert (await user.live("Secret", "generated"), runs.take_started()) == (secret, [])
    for entry in live["status"]["history"]:
        assert "ownerReferences" not in (await user.live("Secret", entry["secret"]))["metadata"]


async def assert_deletable(user: User, runs: RunRecorder) -> None:
    await user.delete("Component", "user")
    await user.delete_and_wait("Component", "app")
    assert runs.take_started() == ["cleanup"]
    assert (await user.client.get("/api/v1/namespaces/default/secrets")).json()["items"] == []


async def test_undelete_after_an_install_or_a_rollback_keeps_generated_values_and_runs_no_hook() -> None:
    async with app_required_by_another_component() as (user, runs, kubectl):
        secret = await begin_deletion(user, runs)
        assert "Undeleted: Component default/app is Ready" in await kubectl("component undelete app")
        await assert_restored_unchanged(user, runs, secret)

        await user.patch("Component", "app", {"spec": {"values": {"version": 2}}})
        await user.until_state("Ready", "app")
        assert (await user.live("Secret", "generated"))["data"]["password"] == secret["data"]["password"]
        await kubectl("component rollback app")
        secret = await begin_deletion(user, runs)
        await kubectl("aruba undelete component/app")
        await assert_restored_unchanged(user, runs, secret, "Pending/RolledBack")
        await assert_deletable(user, runs)


async def test_undelete_continues_an_interrupted_run(tmp_path) -> None:
    async with app_required_by_another_component() as (user, runs, kubectl):
        for step in count():
            secret, writes = await begin_deletion(user, runs), count()

            async def interrupt(_method, request, step=step, writes=writes):
                if "dryRun" not in request["query"] and next(writes) == step:
                    raise InterruptedError

            kubectl.before_write = interrupt  # called before each write request of the command
            with suppress(InterruptedError):
                await kubectl("component undelete app")
                break
            await asyncio.sleep(5)
            await kubectl("component undelete app")
            await assert_restored_unchanged(user, runs, secret)
        assert step > 7  # `step` is now the number of the command's writes, each of which was interrupted
        assert not list(tmp_path.rglob("*.json"))  # no journal file is left
        await assert_deletable(user, runs)


async def test_undelete_restores_the_status_also_if_another_tool_creates_the_component_first() -> None:
    async with app_required_by_another_component() as (user, runs, kubectl):
        secret = await begin_deletion(user, runs)

        async def create_component_first(method, request):
            if method == "POST" and request["content"]["kind"] == "Component" and "dryRun" not in request["query"]:
                await user.apply(component("app", rollback={"history": 3}))
                await asyncio.sleep(5)

        kubectl.before_write = create_component_first
        await kubectl("component undelete app")
        await assert_restored_unchanged(user, runs, secret)


async def test_a_deletion_that_an_older_operator_began_is_cancelled_too(user, runs) -> None:
    await user.apply(chart_blueprint(GENERATED, SETUP_HOOK, config_map("a")), component("app"))
    await user.until_state("Ready", "app")
    await user.patch("ConfigMap", "a", ADD_FINALIZER)
    secret = await user.live("Secret", "generated")
    await user.delete("Component", "app")
    await asyncio.sleep(5)
    await user.set_status("Component", "app", beforeDeletion=None)  # an older operator saved no copy of the inventory
    await Commands(user)("component undelete app")
    await user.patch("ConfigMap", "a", {"metadata": {"finalizers": None}})
    await user.until_state("Ready", "app")
    assert ((await user.live("Secret", "generated"))["data"], runs.take_started()) == (secret["data"], ["setup"])


async def test_undelete_names_what_is_lost_and_creates_it_again(user) -> None:
    volumes = [manifest(PVC, name, spec=claim_spec()) for name in ("gone", "used")]
    source = chart_blueprint(GENERATED, *volumes)
    await user.apply(source, component("app"))
    await user.until_state("Ready", "app")
    secret = await user.live("Secret", "generated")
    await user.patch(PVC, "used", ADD_FINALIZER)
    await user.delete("Component", "app")
    await user.delete("Blueprint", "app")
    await asyncio.sleep(10)
    lines = (await Commands(user)("component undelete app", code=1)).splitlines()
    line_above = {line.strip(): lines[index - 1] for index, line in enumerate(lines)}
    assert "WITHOUT THEIR DATA" in line_above[f"{PVC} default/gone"]
    assert "COPY THEIR DATA" in line_above[f"{PVC} default/used"]
    assert any("Blueprint default/app was deleted too" in line for line in lines)
    await user.patch(PVC, "used", {"metadata": {"finalizers": None}})
    await user.apply(source)
    await user.until_state("Ready", "app")
    assert (await user.live("Secret", "generated"))["data"] == secret["data"]


async def test_a_running_delete_hook_is_stopped_and_runs_in_the_next_deletion(user, runs) -> None:
    await user.apply(chart_blueprint(config_map("a"), hook_job("cleanup", "pre-delete", takes="30s")), component("app"))
    await user.until_state("Ready", "app")
    await user.delete("Component", "app")
    await user.until_state("Deleting", "app", "has not finished")
    # This finalizer keeps a Job until its result is stored.
    assert RESULT_FINALIZER in (await user.live("Job", "cleanup"))["metadata"]["finalizers"]
    assert "Job default/cleanup" in await Commands(user)("component undelete app")
    assert runs.killed == runs.take_started() == ["cleanup"]  # `killed` has the Jobs deleted while they ran
    await user.delete_and_wait("Component", "app")
    assert runs.take_started() == ["cleanup"]


async def test_without_a_permission_the_deletion_stays_paused_until_the_next_run() -> None:
    async with app_required_by_another_component() as (user, runs, kubectl):
        secret = await begin_deletion(user, runs)
        for path in ("/status", "/secrets"):
            kubectl.read_only = (path,)  # a write whose path contains this text gets a 403
            with pytest.raises(CommandError, match="not you"):  # the message of that 403
                await kubectl("component undelete app")
        await user.delete_and_wait("Component", "user")  # only the pause holds the deletion back now
        await asyncio.sleep(600)
        kubectl.read_only = ()
        await kubectl("component undelete app")
        await assert_restored_unchanged(user, runs, secret)


async def test_a_deletion_continues_after_a_pause_that_has_stopped_its_hook(user, runs) -> None:
    kubectl = Commands(user)
    kubectl.read_only = ("/status",)
    await user.apply(chart_blueprint(config_map("a"), hook_job("cleanup", "pre-delete", takes="30s")), component("app"))
    await user.until_state("Ready", "app")
    await user.delete("Component", "app")
    await user.until_state("Deleting", "app", "has not finished")
    with pytest.raises(CommandError, match="The deletion is paused"):
        await kubectl("component undelete app")
    await asyncio.sleep(60)
    assert runs.killed == runs.take_started() == ["cleanup"]
    await user.annotate("Component", "app", {UNDELETE: None})
    await user.until_gone("Component", "app")
    assert runs.take_started() == ["cleanup"]


async def test_undelete_refuses_a_component_whose_namespace_is_being_deleted() -> None:
    async with app_required_by_another_component() as (user, _, kubectl):
        team = component("team", sourceRef={"blueprint": {"name": "none"}})
        team["metadata"] |= {"namespace": "team", **ADD_FINALIZER["metadata"]}
        await user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "team"}}, team)
        await asyncio.sleep(2)
        await user.delete("Namespace", "team")
        await asyncio.sleep(5)
        assert "undelete" not in await kubectl("component why team -n team")
        with pytest.raises(CommandError, match="the Namespace of Component team/team is being deleted"):
            await kubectl("component undelete team -n team")


async def test_a_parent_is_undeleted_with_its_child_and_their_cloud_objects() -> None:
    async with both_operators() as (user, system):
        kubectl, child = Commands(user), yaml.safe_dump(component("app"))
        await user.apply(blueprint("app", yaml.safe_dump(project()), yaml.safe_dump(vpc())))
        await user.apply(blueprint("parent", child), component("parent"))
        await user.until_state("Ready", "parent")
        writes = await system.writes()
        await system.annotate("VPC", "net-a", deletion_protection="true")
        await system.delete("VPC", "net-a")
        await user.annotate("Component", "app", {"poll": "now"})  # any change starts a pass
        message = await user.until_state("Processing", "app", "is protected")
        assert "finalizers" not in message
        finalizers = (await user.live("Component", "app"))["metadata"]["finalizers"]
        await user.patch("Component", "app", {"metadata": {"finalizers": [*finalizers, "example.com/slow"]}})
        await user.delete("Component", "app")
        await user.delete("Component", "parent")
        await asyncio.sleep(5)
        for line in ("aruba undelete vpc/net-a", "component undelete app"):
            with pytest.raises(CommandError, match="kubectl component undelete parent -n default"):
                await kubectl(line)
        assert "kubectl component undelete parent" in await kubectl("aruba why vpc/net-a")

        await kubectl("component undelete parent")
        await kubectl("component reconcile app")
        await user.until_state("Ready", "parent")
        assert await system.all_active()
        assert await system.writes() == writes
        assert "example.com/slow" in (await user.live("Component", "app"))["metadata"]["finalizers"]
        live = await system.get("VPC", "net-a")
        assert OWNER_ID in live["metadata"]["labels"]
        assert live["status"]["origin"] == "Created"  # and not "Adopted"
        # The command leaves none of its temporary annotations.
        assert not {"arubacloud.com/mode", "arubacloud.com/suspend"} & {*live["metadata"]["annotations"]}


async def test_undelete_refuses_a_cloud_object_that_its_component_would_prune_again() -> None:
    async with both_operators() as (user, system):
        kubectl, manifests = Commands(user), [yaml.safe_dump(project()), yaml.safe_dump(vpc())]
        await user.apply(blueprint("app", *manifests), component("app"))
        await user.until_state("Ready", "app")
        await system.annotate("VPC", "net-a", deletion_protection="true")
        await system.delete("VPC", "net-a")
        await user.apply(blueprint("app", manifests[0]))
        await asyncio.sleep(10)
        before = await system.get("VPC", "net-a")
        with pytest.raises(CommandError, match=r"would delete VPC default/net-a again.*put it back into the manifests"):
            await kubectl("aruba undelete vpc/net-a")
        assert (await system.get("VPC", "net-a"))["metadata"]["annotations"] == before["metadata"]["annotations"]


async def test_undelete_of_a_component_that_a_protected_volume_blocks_changes_no_cloud_object() -> None:
    async with running_both_operators() as platform:
        await platform.deploy(PROJECT, disk("data", PROTECTED))  # a BlockStorage with deletion protection
        before = [obj["metadata"] for obj in await platform.system.objects()]
        message = await platform.blocked_deletion()  # deletes `app`, and waits for DeletionBlocked
        assert message.split("`")[1] == "kubectl component undelete app -n default"  # the first command in it
        with pytest.raises(CommandError, match="kubectl component undelete app"):
            await Commands(platform.user)("aruba undelete blockstorage/data")
        assert (await Commands(platform.user)("component undelete app")).startswith("Undeleted: Component")
        await platform.user.until_state("Ready", "app")
        assert [obj["metadata"] for obj in await platform.system.objects()] == before


async def test_suspend_says_that_only_undelete_stops_a_deletion(user) -> None:
    await user.install(config_map("a"))
    await user.patch("ConfigMap", "a", {"metadata": {"finalizers": ["example.org/hold"]}})
    await user.delete("Component", "app")
    with pytest.raises(CommandError, match=r"does not stop the deletion.*undelete"):
        await Commands(user)("component suspend app")
