"""Runs the guides for both operators. The "platform" is a demo Component with a cluster, a database and an app."""

from __future__ import annotations

import asyncio
import re
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest

from hooks.cli.commands.demo.platform import MANIFESTS, PROPAGATION_TIMEOUT  # seconds for a new password to arrive
from hooks.common.clock import seeded_random
from hooks.fakes.kubernetes import KubernetesApi
from tests.advice.shell import run_line
from tests.support.databases import password_in_cloud
from tests.support.pages import REPO_ROOT, steps
from tests.support.platform import ManagedPlatform, running_platform, secret_value
from tests.support.system import CLOUD, CLOUD_FOR_TESTS

pytestmark = [pytest.mark.sweep, pytest.mark.usefixtures("_in_empty_folder")]

RESTORE_GUIDE = "docs/operate/restore.md"
RESTORE_STEPS = [f"Restore from a backup/{number}." for number in range(2, 8)]
PROTECTION = "arubacloud.com/deletion-protection"
COMPONENTS = ("shop", "shop-app")


@pytest.fixture
def _in_empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


async def run_guide(platform: ManagedPlatform, page: str, *sections: str, without: str = "") -> None:
    """Runs the commands of these sections, with the text `without` removed."""
    for step in steps(page):
        if step.is_under(*sections):
            block = step.text.replace(without, "")
            await run_line(f"set -e\n{block}", platform.user.client)


async def reapply(platform: ManagedPlatform) -> None:
    await run_line("kubectl component reconcile shop", platform.user.client)
    await asyncio.sleep(PROPAGATION_TIMEOUT)


@asynccontextmanager
async def successor_of(old: ManagedPlatform) -> AsyncIterator[ManagedPlatform]:
    """Starts an empty cluster with both operators, which reach the cloud and the managed cluster of `old`."""
    async with running_platform(KubernetesApi(old.cluster.clock, seeded_random(99))) as new:
        new.system.net.hosts |= dict.fromkeys((CLOUD, CLOUD_FOR_TESTS), old.system.simulator.app)
        new.cluster.net.hosts["kaas.test"] = old.cluster.net.hosts["kaas.test"]
        await new.user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "component-system"}})
        yield new


@pytest.mark.parametrize("scenario", ["loss", "move"])
async def test_a_platform_continues_in_another_cluster(scenario: str) -> None:
    """In a "loss", the old cluster just stops. In a "move", its objects are first removed as the guide says."""
    async with running_platform() as old:
        remote = await old.new_cluster()  # a client of the managed cluster, whose host is kaas.test

        async def state(platform: ManagedPlatform) -> tuple[object, ...]:
            return (
                [(await platform.cluster.status(name))["state"] for name in COMPONENTS],
                {item["status"]["resourceID"] for item in await platform.system.objects()},
                {row["id"] for row in await platform.system.resources()},
                await password_in_cloud(platform.system),
                await secret_value(remote, "database", "password"),
                (await remote.live("Deployment", "web"))["metadata"]["uid"],
                (await platform.user.live("DBaaS", "shop"))["metadata"]["annotations"].get(PROTECTION),
            )

        await old.user.apply(MANIFESTS.read_text())
        await old.until_ready()
        await run_line(f"kubectl annotate dbaas shop {PROTECTION}=true", old.user.client)
        before = await state(old)
        await run_guide(old, RESTORE_GUIDE, "Back up")
        if scenario == "move":
            await run_line("kubectl delete components --all --cascade=orphan", old.user.client)
            for name in COMPONENTS:
                await old.cluster.until_gone(name)
            await run_guide(old, RESTORE_GUIDE, "Move a project/1.", "Move a project/2.", without="--context old")
            await asyncio.sleep(PROPAGATION_TIMEOUT)
            assert await old.system.objects() == []

    async with successor_of(old) as new:
        await run_guide(new, RESTORE_GUIDE, *RESTORE_STEPS, without="-f passwords.yaml")  # as step 3 says
        await reapply(new)
        assert await state(new) == before


async def test_a_reapply_keeps_a_changed_password_although_the_manifests_contain_its_secret() -> None:
    (annotation,) = re.findall(r"```yaml\n(kustomize.*)\n```", (REPO_ROOT / "docs/operate/gitops.md").read_text())
    async with running_platform() as platform:  # `annotation` is Flux's `ssa: IfNotPresent`
        await platform.new_cluster()
        await platform.user.apply(re.sub(r"\S+/reconcile-policy: once", annotation, MANIFESTS.read_text()))
        await platform.until_ready()
        first = await password_in_cloud(platform.system)
        await run_guide(platform, "docs/cloud/database.md", "Change the password")
        await reapply(platform)
        assert await password_in_cloud(platform.system) == await secret_value(
            platform.user, "shop-password", "password"
        )
        assert await password_in_cloud(platform.system) != first
