"""The hooks that run before and after the objects of a chart are deleted."""

from __future__ import annotations

import asyncio
from base64 import b64encode
from secrets import token_hex

import pytest

from hooks.component.controllers.stores import helm_hooks
from hooks.component.model.names import API_VERSION
from tests.support.artifacts import ArtifactServer, pack
from tests.support.component.app import AppUser, manifest
from tests.support.component.runs import hook_job, running_with_recorder, touch_component, with_helm_annotations
from tests.support.component.user import component, config_map
from tests.support.rendering import chart
from tests.support.types import Object

WAY_OUT = """-p '{"spec":{"skipHooks":true}}'`"""
FILES = chart(
    a=config_map("a"),
    before=hook_job("before", "pre-delete", "hook-succeeded", takes="9s"),
    after=hook_job("after", "post-delete", takes="9s"),
)


async def secrets(user: AppUser) -> list[Object]:
    return (await user.client.get("/api/v1/secrets")).json()["items"]


async def skip_hooks(user: AppUser) -> None:
    await user.patch("Component", "app", {"spec": {"skipHooks": True}})
    await user.until_gone("Component", "app")


@pytest.mark.quick
async def test_they_run_around_the_deletion_when_the_source_is_gone() -> None:
    async with running_with_recorder() as (user, runs):
        runs.cluster.net.hosts["files.test"] = server = ArtifactServer()
        server.put("/a", pack(FILES), etag="1")
        await user.apply(component("app", sourceRef={"httpRepository": {"url": "http://files.test/a"}}))
        await user.until_ready()
        assert runs.take_started() == []
        del runs.cluster.net.hosts["files.test"]
        await user.restart_hooks()
        await user.delete("Component", "app")
        assert (await user.until_status("Deleting", "pre-delete hook Job default/before")).endswith(WAY_OUT)
        assert await user.get("ConfigMap", "a")
        await user.until_status("Deleting", "post-delete hook Job default/after")
        assert await user.get("ConfigMap", "a") is await user.get("Job", "before") is None
        await user.until_gone("Component", "app")
        assert (runs.take_started(), await secrets(user)) == (["before", "after"], [])
        assert await user.get("Job", "after")


async def test_those_of_the_last_upgrade_run() -> None:
    files = chart(hook=hook_job("hook-{{ .Values.n }}", "pre-delete"))
    async with running_with_recorder() as (user, runs):
        for revision in (1, 2, 3):
            await user.deploy_files(files, values={"n": revision})
            await user.until_ready(revision)
        assert [len(secret["data"]) for secret in await secrets(user)] == [2]
        await user.patch("Component", "app", {"spec": {"namespace": "other", "suspend": True}})
        await user.remove()
        assert runs.take_started() == ["hook-3"]
        assert await user.get("Job", "hook-3")


@pytest.mark.parametrize("event", ["pre-delete", "post-delete"])
async def test_a_failed_one_blocks_and_names_the_way_out(event: str) -> None:
    async with running_with_recorder() as (user, runs):
        await user.deploy_files(chart(a=config_map("a"), hook=hook_job("hook", event, "hook-failed", takes="failed")))
        await user.until_ready()
        await user.delete("Component", "app")
        assert (await user.until_status("Deleting/DeletionBlocked", " failed (")).endswith(WAY_OUT)
        await asyncio.sleep(120)
        await touch_component(user)
        await asyncio.sleep(120)
        assert runs.take_started() == ["hook", "hook"]
        assert bool(await user.get("ConfigMap", "a")) == (event == "pre-delete")
        await skip_hooks(user)
        assert (await user.get("ConfigMap", "a"), await secrets(user)) == (None, [])


@pytest.mark.parametrize("damage", ["deleted", "changed"])
async def test_only_the_stored_manifests_run(damage: str) -> None:
    async with running_with_recorder() as (user, runs):
        await user.deploy_files(FILES)
        await user.until_ready()
        ((name, (key,)),) = ((secret["metadata"]["name"], secret["data"]) for secret in await secrets(user))
        forged = b64encode(helm_hooks.pack_hooks([])).decode()
        await (
            user.delete("Secret", name) if damage == "deleted" else user.patch("Secret", name, {"data": {key: forged}})
        )
        await user.delete("Component", "app")
        assert (await user.until_status("Deleting/DeletionBlocked", f"{name} with the pre-delete")).endswith(WAY_OUT)
        await skip_hooks(user)
        assert runs.take_started() == []


async def test_a_lost_secret_is_made_again() -> None:
    async with running_with_recorder() as (user, runs):
        await user.deploy_files(FILES, requeueInterval="10s")
        await user.until_ready()
        await user.delete("Secret", (await secrets(user))[0]["metadata"]["name"])
        await asyncio.sleep(20)
        await user.remove()
        assert runs.take_started() == ["before", "after"]


@pytest.mark.quick
@pytest.mark.parametrize("how", ["spec", "cascade"])
async def test_none_runs_if_the_objects_stay(how: str) -> None:
    async with running_with_recorder() as (user, runs):
        await user.deploy_files(FILES, **({"deletePolicy": "Orphan"} if how == "spec" else {}))
        await user.until_ready()
        options = {"propagationPolicy": "Orphan" if how == "cascade" else "Background"}
        await user.client.request("DELETE", f"/apis/{API_VERSION}/namespaces/default/components/app", json=options)
        await user.until_gone("Component", "app")
        assert (runs.take_started(), await secrets(user)) == ([], [])
        assert await user.get("ConfigMap", "a")


async def test_they_do_not_hold_up_the_deletion_of_their_namespace() -> None:
    async with running_with_recorder() as (user, runs):
        await user.apply(manifest("Namespace", "team"))
        await user.deploy_files(FILES, namespace="team")
        await user.until_ready()
        await user.delete("Namespace", "team")
        await user.remove()
        await user.until_gone("Namespace", "team")
        assert runs.take_started() == []


async def test_hooks_that_are_too_large_to_store_are_refused_first(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(helm_hooks, "MAX_PACKED_BYTES", 2048)
    large = with_helm_annotations(config_map("large", text=token_hex(4096)), hook="pre-delete")
    async with running_with_recorder() as (user, _):
        await user.deploy_files(chart(a=config_map("a"), large=large))
        await user.until_status("Error", "the limit is 2 KiB")
        assert await user.get("ConfigMap", "a") is None
        await user.remove()
