"""`remove` with a running operator."""

from __future__ import annotations

import asyncio
import json

import pytest

from hooks.cli.shared.object_client import CommandError
from hooks.component.model.names import OWNER_ID
from tests.support.component.app import manifest
from tests.support.component.commands import Commands
from tests.support.component.deploying import deploy, manifests
from tests.support.component.running import running_user
from tests.support.component.user import blueprint, component, config_map, operator_annotations, secret

CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
PVC = "PersistentVolumeClaim"


async def existing(user, *keys):
    return [key for key in keys if await user.get(*key.split("/"))]


@pytest.mark.quick
async def test_it_lists_what_it_deletes_and_needs_consent_for_data():
    async with running_user() as user:
        claims = (manifest(PVC, name, spec=CLAIM) for name in ("cache", "orders"))
        files = manifests(config_map("a"), json.dumps(secret("db", password="made-up")), *claims)
        await deploy(user, files, "--secret-files")
        await user.patch(
            PVC, "orders", {"metadata": {"annotations": operator_annotations({"delete_policy": "orphan"})}}
        )
        await user.patch("Secret", "blueprint-files-app", {"metadata": {"ownerReferences": None}})
        everything = ("ConfigMap/a", f"{PVC}/cache", f"{PVC}/orders", "Component/app", "Blueprint/app")
        everything += ("Secret/blueprint-files-app",)
        run = Commands(user)
        deleted, kept = (await run("component remove app --dry-run")).split("Will be kept")
        assert f"{PVC} default/cache (WITH ITS DATA)" in deleted
        assert "default/blueprint-files-app\n  Component default/app\n  Blueprint default/app" in deleted
        assert f"{PVC} default/orders (by its delete policy)" in kept
        with pytest.raises(CommandError, match=rf"data would be lost with {PVC} default/cache\. "):
            await run("component remove app")
        assert await existing(user, *everything) == list(everything)
        await run("component remove app --delete-data")
        assert await existing(user, *everything) == [f"{PVC}/orders"]
        assert "Nothing to remove" in await run("component remove app")


async def test_data_that_cannot_be_read_is_not_taken_for_absent():
    async with running_user() as user:
        await deploy(user, manifests(manifest(PVC, "cache", spec=CLAIM)))
        await user.patch("Component", "app", {"spec": {"kubeConfig": {"secretRef": {"name": "elsewhere"}}}})
        with pytest.raises(CommandError, match="data would be lost"):
            await Commands(user)("component remove app")


async def test_the_source_outlasts_the_component_and_a_later_run_finishes():
    async with running_user() as user:
        await deploy(user, manifests(config_map("a")))
        await user.patch("ConfigMap", "a", {"metadata": {"finalizers": ["example.org/wait"]}})
        run = Commands(user)
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(run("component remove app"), 10)
        with pytest.raises(CommandError, match=r"still being deleted.*why"):
            await run("component remove app --timeout 5s")
        assert "deletionTimestamp" not in (await user.live("Blueprint", "app"))["metadata"]
        await user.patch("ConfigMap", "a", {"metadata": {"finalizers": None}})
        await user.until_gone("Component", "app")
        assert "is already deleted" in await run("component remove app")
        assert await user.get("Blueprint", "app") is None


@pytest.mark.quick
async def test_what_deploy_has_not_created_is_not_deleted():
    async with running_user() as user:
        await user.apply(blueprint("app", config_map("a")), component("app"))
        with pytest.raises(CommandError, match="does not use a source that deploy has created"):
            await Commands(user)("component remove app")
        await user.delete("Component", "app")
        await Commands(user)("component remove app")
        assert "deletionTimestamp" not in (await user.live("Blueprint", "app"))["metadata"]


async def test_what_another_component_needs_is_not_deleted():
    async with running_user() as user:
        await deploy(user, manifests(config_map("a")))
        other = {"sourceRef": {"blueprint": {"name": "app"}}, "suspend": True}
        await user.apply(component("other", **other, dependencies=[{"name": "app"}]))
        run = Commands(user)
        with pytest.raises(CommandError, match="depend on default/app, so nothing was deleted: default/other"):
            await run("component remove app")
        await user.apply(component("other", **other))
        assert "it is the source of Component default/other" in await run("component remove app")
        await user.delete("Component", "other")
        run.forbidden = ("v1alpha1/components",)
        assert "cannot check whether other Namespaces use it" in await run("component remove app")
        assert "deletionTimestamp" not in (await user.live("Blueprint", "app"))["metadata"]


@pytest.mark.parametrize(
    ("metadata", "source"),
    [
        ({"labels": {"kustomize.toolkit.fluxcd.io/name": "shop"}}, "the Flux Kustomization shop"),
        ({"annotations": {OWNER_ID: "cluster/default/parent"}}, "Component default/parent"),
    ],
)
async def test_deploy_and_remove_name_the_tool_that_applies_the_component(metadata, source, capsys):
    async with running_user() as user:
        assert await deploy(user, manifests(config_map("a"))) == 0
        assert "comes from" not in capsys.readouterr().err
        await user.patch("Component", "app", {"metadata": metadata})
        assert await deploy(user, manifests(config_map("b"))) == 0
        assert f"{source}, and the next apply from there can undo" in " ".join(capsys.readouterr().err.split())
        before, _ = " ".join((await Commands(user)("component remove app")).split()).split("app is deleted", 1)
        assert f"{source}, and the next apply from there creates it again" in before
