"""Tests that no data is deleted when a parent Component is rolled back, or when a requested rollback is withdrawn."""

from __future__ import annotations

import asyncio

import pytest
import yaml

from hooks.component.model.names import (
    CONFIRM,
    PARENT_ROLLBACK,  # a label on a child while its parent is rolled back
)
from tests.component.applying.database import db, spec_of  # both are about the StatefulSet `db`
from tests.support.component.app import AppUser, confirm_as_advised, manifest
from tests.support.component.commands import Commands, fake_host
from tests.support.component.rollbacks import (
    ROLLBACK_TIMEOUT,
    WITH_QUICK_ROLLBACK,
    claim,
    request_rollback,
    until_rolled_back,
)
from tests.support.component.upgrades import PVC, size_of
from tests.support.component.user import blueprint, component, config_map


def child_component(name: str, *manifests: str, **spec: object) -> list[str]:
    return [yaml.safe_dump(obj) for obj in (blueprint(name, *manifests), component(name, skipTemplates=True, **spec))]


def in_blueprint(*manifests: str) -> list[str]:
    """Returns a child Component whose Blueprint has the manifests."""
    return child_component("db", *manifests)


def in_spec(*manifests: str) -> list[str]:
    """Returns a child Component whose Blueprint has all versions, and whose `spec.path` selects these manifests."""
    files = {f"{number}/all.yaml": "---\n".join(texts) for number, texts in enumerate(VERSIONS)}
    source = blueprint("db") | {"spec": {"files": files}}
    return [yaml.safe_dump(source), yaml.safe_dump(component("db", path=str(VERSIONS.index(manifests))))]


def in_grandchild(*manifests: str) -> list[str]:
    return child_component("middle", *in_blueprint(*manifests))


VERSIONS = (  # the manifests of the child Component `db`; the text of the ConfigMap `a` is the index
    (db(replicas=2), claim("grown"), claim("old"), config_map("a", text="0")),  # "grown" is enlarged in each version
    (db(replicas=4), claim("grown", "2Gi"), claim("new"), config_map("a", text="1")),
    (db(replicas=3), claim("grown", "3Gi"), config_map("a", text="2")),
)


async def until_applied(user: AppUser, version: int) -> None:
    await user.until_live("ConfigMap", "a", lambda live: live["data"]["text"] == str(version), within=ROLLBACK_TIMEOUT)
    await asyncio.sleep(1)
    await user.until_state("Ready", "db", within=ROLLBACK_TIMEOUT)


@pytest.mark.parametrize("as_child", [in_spec, in_blueprint, in_grandchild])
@pytest.mark.prune_automatic
async def test_the_rollback_of_a_parent_keeps_the_pvcs_and_replicas_of_its_children(user, as_child) -> None:
    for version in (0, 1):
        await user.deploy(*as_child(*VERSIONS[version]), rollback={"history": 3}, skipTemplates=True)
        await until_applied(user, version)
        await user.until_ready(version + 1)
    assert await user.get(PVC, "old") is None
    added = (await user.live(PVC, "new"))["metadata"]["uid"]
    preview = " ".join((await Commands(user, fake_host())("component rollback app --no-wait")).split())
    for line in (
        "hold PersistentVolumeClaim default/new (is kept until you confirm its deletion WITH ITS DATA)",
        "create PersistentVolumeClaim default/old (comes back EMPTY, without its earlier data)",
        "StatefulSet default/db keeps its 4 replicas",
    ):
        assert line in preview.partition("Component default/db, ")[2]
    await until_applied(user, version=0)
    await until_rolled_back(user, state="Pending")  # a requested rollback is Pending, an automatic one is an Error
    assert ((await spec_of(user))["replicas"], size_of(await user.live(PVC, "grown"))) == (4, "2Gi")
    # The message asks for a confirmation to delete this PVC, which it names as kind/namespace/name@end-of-UID.
    await user.until_state("Ready", "db", "PersistentVolumeClaim/default/new@")

    await request_rollback(user, value=None)  # removes the request
    await until_applied(user, version=1)
    assert (await user.live(PVC, "new"))["metadata"]["uid"] == added
    await user.until_state("Ready", "db", "PersistentVolumeClaim/default/old@")
    assert PARENT_ROLLBACK not in (await user.live("Component", "db"))["metadata"]["labels"]

    await user.set_manifests(*as_child(*VERSIONS[2]))
    await until_applied(user, version=2)
    assert ((await spec_of(user))["replicas"], size_of(await user.live(PVC, "grown"))) == (3, "3Gi")
    assert await user.get(PVC, "new") is None


async def test_changing_both_blueprint_and_spec_of_a_child_prunes_no_pvc_that_a_rollback_has_kept(user) -> None:
    for version in (0, 1):
        await user.deploy(*in_spec(*VERSIONS[version]), rollback={"history": 3}, skipTemplates=True)
        await until_applied(user, version)
    await request_rollback(user, value="1")
    await until_applied(user, version=0)
    entries = (await user.live("Component", "db"))["metadata"]["managedFields"]
    assert any(entry["operation"] == "Apply" and PARENT_ROLLBACK in str(entry) for entry in entries), (
        "the write that restores the spec must itself have the label"
    )
    await user.set_manifests(*in_spec(*VERSIONS[2]))
    await until_applied(user, version=2)
    await user.until_state("Ready", "db", "PersistentVolumeClaim/default/new@")


async def test_withdrawing_a_rollback_prunes_a_pvc_that_it_brought_back_only_after_a_confirmation(user) -> None:
    for revision, manifests in enumerate(([claim("files"), config_map("old")], []), 1):
        await user.install(config_map("a"), *manifests, as_revision=revision, **WITH_QUICK_ROLLBACK)
    await request_rollback(user, value="1")
    await until_rolled_back(user, state="Pending")
    await request_rollback(user, value=None)  # removes the request
    message = await user.until_status("Ready", "PersistentVolumeClaim/default/files@")
    assert await user.get("ConfigMap", "old") is None
    await confirm_as_advised(user, message)  # sets the annotation that the message advises
    await user.until_gone(PVC, "files")


@pytest.mark.core
async def test_a_rollback_keeps_the_secret_of_the_data_that_it_keeps(user) -> None:
    await user.install(config_map("a"), rollback={"history": 3})
    await user.set_manifests(config_map("a"), config_map("db"), claim("db"), manifest("Secret", "db"))
    await user.until_ready(revision=2)
    assert "hold       Secret default/db " in await Commands(user)("component rollback app --no-wait")
    await until_rolled_back(user, state="Pending")
    assert await user.get("ConfigMap", "db") is None
    assert "kubectl component why app -n default" in await Commands(user)("component why pvc db")
    assert await user.get("Secret", "db"), "the data may need its password"

    (token,) = (await user.status())["unconfirmed"]
    await user.patch("Component", "app", {"metadata": {"annotations": {CONFIRM: token}}})
    await user.until_gone(PVC, "db")
    await user.until_gone("Secret", "db")
