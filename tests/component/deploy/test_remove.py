"""Tests the command `kubectl component remove`, which undoes `deploy`, with a running operator."""

from __future__ import annotations

import asyncio
import json

import pytest

from hooks.cli.objects.object_client import CommandError
from hooks.component.model.names import OWNER_ID
from tests.support.component.commands import Commands
from tests.support.component.deploying import deploy, packed_manifests
from tests.support.component.rollbacks import claim
from tests.support.component.upgrades import PVC
from tests.support.component.user import blueprint, component, config_map, operator_annotations, secret

pytestmark = pytest.mark.core


async def existing_keys(user, *keys):
    """Returns those of the keys, such as `ConfigMap/a`, whose object exists."""
    return [key for key in keys if await user.get(*key.split("/"))]


async def test_remove_lists_what_it_deletes_and_needs_consent_for_data(user):
    claims = (claim(name) for name in ("cache", "orders"))
    files = packed_manifests(config_map("a"), json.dumps(secret("db", password="made-up")), *claims)
    await deploy(user, files)  # `deploy app`, which stores sensitive files in a Secret
    await user.patch(PVC, "orders", {"metadata": {"annotations": operator_annotations({"delete_policy": "orphan"})}})
    # Without an owner, the Secret with the files is not garbage-collected, so `remove` itself must delete it.
    await user.patch("Secret", "blueprint-files-app", {"metadata": {"ownerReferences": None}})
    everything = ("ConfigMap/a", f"{PVC}/cache", f"{PVC}/orders", "Component/app", "Blueprint/app")
    everything += ("Secret/blueprint-files-app",)
    kubectl = Commands(user)
    deleted, kept = (await kubectl("component remove app --dry-run")).split("Will be kept")
    assert f"{PVC} default/cache (WITH ITS DATA)" in deleted
    assert "default/blueprint-files-app\n  Component default/app\n  Blueprint default/app" in deleted
    assert f"{PVC} default/orders (by its delete policy)" in kept
    with pytest.raises(CommandError, match=rf"data would be lost with {PVC} default/cache\. "):
        await kubectl("component remove app")
    assert await existing_keys(user, *everything) == list(everything)
    await kubectl("component remove app --delete-data")
    assert await existing_keys(user, *everything) == [f"{PVC}/orders"]
    assert "Nothing to remove" in await kubectl("component remove app")


async def test_remove_needs_consent_for_a_pvc_in_a_cluster_that_it_cannot_read(user):
    await deploy(user, packed_manifests(claim("cache")))
    await user.patch("Component", "app", {"spec": {"kubeConfig": {"secretRef": {"name": "elsewhere"}}}})
    with pytest.raises(CommandError, match="data would be lost"):
        await Commands(user)("component remove app")


async def test_the_blueprint_is_kept_until_the_component_is_gone_and_a_later_remove_deletes_it(user):
    await deploy(user, packed_manifests(config_map("a")))
    await user.patch("ConfigMap", "a", {"metadata": {"finalizers": ["example.org/wait"]}})
    kubectl = Commands(user)
    with pytest.raises(TimeoutError):
        await asyncio.wait_for(kubectl("component remove app"), 10)
    with pytest.raises(CommandError, match=r"still being deleted.*why"):
        await kubectl("component remove app --timeout 5s")
    assert "deletionTimestamp" not in (await user.live("Blueprint", "app"))["metadata"]
    await user.patch("ConfigMap", "a", {"metadata": {"finalizers": None}})
    await user.until_gone("Component", "app")
    assert "is already deleted" in await kubectl("component remove app")
    assert await user.get("Blueprint", "app") is None


@pytest.mark.quick
async def test_what_deploy_has_not_created_is_not_deleted(user):
    await user.apply(blueprint("app", config_map("a")), component("app"))
    with pytest.raises(CommandError, match="does not use a source that deploy has created"):
        await Commands(user)("component remove app")
    await user.delete("Component", "app")
    await Commands(user)("component remove app")
    assert "deletionTimestamp" not in (await user.live("Blueprint", "app"))["metadata"]


async def test_what_another_component_needs_is_not_deleted(user):
    await deploy(user, packed_manifests(config_map("a")))
    other = {"sourceRef": {"blueprint": {"name": "app"}}, "suspend": True}
    await user.apply(component("other", **other, dependencies=[{"name": "app"}]))
    kubectl = Commands(user)
    with pytest.raises(CommandError, match="depend on default/app, so nothing was deleted: default/other"):
        await kubectl("component remove app")
    await user.apply(component("other", **other))
    assert "it is the source of Component default/other" in await kubectl("component remove app")


async def test_the_operator_keeps_a_blueprint_for_a_component_that_the_user_cannot_see(user):
    await deploy(user, packed_manifests(config_map("a")))
    other = component("other", sourceRef={"blueprint": {"name": "app", "namespace": "default"}})
    await user.apply(other | {"metadata": {"name": "other", "namespace": "kube-system"}})
    kubectl = Commands(user)
    kubectl.forbidden = ("v1alpha1/components",)  # a 403 for the list of all Namespaces' Components
    with pytest.raises(CommandError, match="kept while a Component uses it"):
        await kubectl("component remove app")
    await user.delete("ConfigMap", "a", namespace="kube-system")
    await user.clock.sleep(700)
    assert await user.get("ConfigMap", "a", "kube-system")


@pytest.mark.parametrize(
    ("metadata", "source"),
    [
        ({"labels": {"kustomize.toolkit.fluxcd.io/name": "shop"}}, "the Flux Kustomization shop"),
        ({"annotations": {OWNER_ID: "cluster/default/parent"}}, "Component default/parent"),
    ],
)
async def test_deploy_and_remove_name_the_tool_that_applies_the_component(user, metadata, source, capsys):
    assert await deploy(user, packed_manifests(config_map("a"))) == 0
    assert "comes from" not in capsys.readouterr().err
    await user.patch("Component", "app", {"metadata": metadata})
    assert await deploy(user, packed_manifests(config_map("b"))) == 0
    assert f"{source}, and the next apply from there can undo" in " ".join(capsys.readouterr().err.split())
    before, _ = " ".join((await Commands(user)("component remove app")).split()).split("app is deleted", 1)
    assert f"{source}, and the next apply from there creates it again" in before
