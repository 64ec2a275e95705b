"""The Helm hooks that run before and after the objects of a chart are deleted."""

from __future__ import annotations

import asyncio
import zlib
from base64 import b64decode, b64encode
from secrets import token_hex

import pytest

from hooks.component.controllers import storing
from hooks.component.model.redaction import Redactor
from hooks.component.names import KEY_SECRET, NAMESPACE
from hooks.component.stored import release
from hooks.component.stored.revision import StoredRevision, pack_revision
from tests.component.charts.delete_hooks import DELETE_HOOKS_CHART
from tests.support.artifacts import ArtifactServer, pack
from tests.support.component.app import AppUser, manifest
from tests.support.component.runs import hook_job, start_new_revision, with_helm_annotations
from tests.support.component.scenarios_transitions import delete_component
from tests.support.component.user import component, config_map
from tests.support.rendering import chart

pytestmark = pytest.mark.core

SKIP_HOOKS_ADVICE = """-p '{"spec":{"skipHooks":true}}'`"""
"""The end of the command with which a message advises to delete without hooks."""


async def skip_hooks(user: AppUser) -> None:
    await user.patch("Component", "app", {"spec": {"skipHooks": True}})
    await user.until_gone("Component", "app")


@pytest.mark.quick
async def test_delete_hooks_run_around_the_deletion_when_the_source_is_gone(cluster, user, runs) -> None:
    cluster.net.hosts["files.test"] = server = ArtifactServer()  # an HTTP server for archives
    server.put("/a", pack(DELETE_HOOKS_CHART), etag="1")
    await user.apply(component("app", sourceRef={"httpRepository": {"url": "http://files.test/a"}}))
    await user.until_ready()
    assert runs.take_started() == []  # the names of the Jobs and Pods that have started since the last call
    del cluster.net.hosts["files.test"]
    await user.restart_hooks()  # restarts the operator's webhooks; the new process has no copy of the archive
    await user.delete("Component", "app")
    assert (await user.until_status("Deleting", "pre-delete hook Job default/before")).endswith(SKIP_HOOKS_ADVICE)
    assert await user.get("ConfigMap", "a")
    await user.until_status("Deleting", "post-delete hook Job default/after")
    assert await user.get("ConfigMap", "a") is await user.get("Job", "before") is None
    await user.until_gone("Component", "app")
    assert (runs.take_started(), await user.list_secrets()) == (["before", "after"], [])
    assert await user.get("Job", "after")


async def test_the_delete_hooks_of_the_last_upgrade_run(user, runs) -> None:
    files = chart(hook=hook_job("hook-{{ .Values.n }}", "pre-delete"))
    for revision in (1, 2, 3):
        await user.install_files(files, as_revision=revision, values={"n": revision})
    (release,) = await user.list_secrets()
    stored = "".join(
        zlib.decompress(b64decode(part)).decode() for key, part in release["data"].items() if len(key) == 64
    )
    assert ("hook-1" in stored, "hook-3" in stored) == (False, True)
    await user.patch("Component", "app", {"spec": {"namespace": "other", "suspend": True}})
    await user.remove()  # deletes the Component and its Blueprint, and waits until both are gone
    assert runs.take_started() == ["hook-3"]
    assert await user.get("Job", "hook-3")


@pytest.mark.parametrize("event", ["pre-delete", "post-delete"])
async def test_a_failed_delete_hook_blocks_the_deletion_and_the_message_says_how_to_skip_it(user, runs, event) -> None:
    await user.install_files(chart(a=config_map("a"), hook=hook_job("hook", event, "hook-failed", takes="failed")))
    await user.delete("Component", "app")
    assert (await user.until_status("Deleting/DeletionBlocked", " failed: ")).endswith(SKIP_HOOKS_ADVICE)
    await asyncio.sleep(40)
    await start_new_revision(user)  # a change of the Component runs the failed hook again
    await asyncio.sleep(40)
    assert runs.take_started() == ["hook", "hook"]
    assert bool(await user.get("ConfigMap", "a")) == (event == "pre-delete")
    await skip_hooks(user)
    assert (await user.get("ConfigMap", "a"), await user.list_secrets()) == (None, [])


@pytest.mark.parametrize("damage", ["deleted", "changed"])
async def test_a_missing_or_changed_secret_with_the_delete_hooks_blocks_the_deletion(user, runs, damage) -> None:
    await user.install_files(DELETE_HOOKS_CHART)
    (stored,) = await user.list_secrets()
    name, key = stored["metadata"]["name"], (await user.status())["release"]["target"]
    forged = b64encode(pack_revision(StoredRevision([], (), "default"), Redactor())).decode()  # it has no hooks
    await (user.delete("Secret", name) if damage == "deleted" else user.patch("Secret", name, {"data": {key: forged}}))
    await user.delete("Component", "app")
    assert (await user.until_status("Deleting/DeletionBlocked", f"{name} with the pre-delete")).endswith(
        SKIP_HOOKS_ADVICE
    )
    await skip_hooks(user)
    assert runs.take_started() == []


async def test_a_lost_secret_with_the_delete_hooks_is_created_again(user, runs) -> None:
    await user.install_files(DELETE_HOOKS_CHART, requeueInterval="10s")
    await user.delete("Secret", (await user.list_secrets())[0]["metadata"]["name"])
    await asyncio.sleep(20)
    await user.remove()
    assert runs.take_started() == ["before", "after"]


@pytest.mark.quick
async def test_encrypted_delete_hooks_are_stored_again_after_the_key_was_lost(user, runs) -> None:
    await user.apply(manifest("Namespace", "team"))
    await user.install_files(DELETE_HOOKS_CHART, namespace="team", requeueInterval="10s")
    await user.delete("Secret", KEY_SECRET, NAMESPACE)
    await asyncio.sleep(20)
    await user.remove()
    assert runs.take_started() == ["before", "after"]


@pytest.mark.quick
@pytest.mark.parametrize("orphaned_by", ["spec", "cascade"])
async def test_no_delete_hook_runs_if_the_objects_are_orphaned(user, runs, orphaned_by) -> None:
    await user.install_files(DELETE_HOOKS_CHART, **({"deletePolicy": "Orphan"} if orphaned_by == "spec" else {}))
    await delete_component(user, "app", propagation="Orphan" if orphaned_by == "cascade" else "Background")
    await user.until_gone("Component", "app")
    assert (runs.take_started(), await user.list_secrets()) == ([], [])
    assert await user.get("ConfigMap", "a")


async def test_delete_hooks_do_not_block_the_deletion_of_their_namespace(user, runs) -> None:
    await user.apply(manifest("Namespace", "team"))
    await user.install_files(DELETE_HOOKS_CHART, namespace="team")
    await user.delete("Namespace", "team")
    await user.remove()
    await user.until_gone("Namespace", "team")
    assert runs.take_started() == []


async def test_delete_hooks_too_large_to_store_are_refused_before_anything_is_applied(user, monkeypatch) -> None:
    monkeypatch.setattr(release, "MAX_HOOK_BYTES", 2048)
    monkeypatch.setattr(storing, "MAX_SECRET_BYTES", 4096)
    large = with_helm_annotations(config_map("large", text=token_hex(4096)), hook="pre-delete")
    await user.deploy_files(chart(a=config_map("a"), large=large))
    await user.until_status("Error", "the limit is 2 KiB")
    assert await user.get("ConfigMap", "a") is None
    await user.remove()
