"""Runs local mode on real API servers: `make demo-platform`, the samples of all kinds, and the guide to a restore."""

from __future__ import annotations

import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, nullcontext
from pathlib import Path
from typing import Any

import pytest

from hooks.cli.commands.demo import platform
from hooks.cli.commands.demo.harness import Kubectl, fetch_statistics, run_stack
from hooks.cli.commands.demo.view import WAIT_TIMEOUT
from hooks.common.clock import SystemClock
from tests.e2e.controlplane.cluster import ControlPlane, temporary_control_plane
from tests.e2e.controlplane.kubelet import kubelet
from tests.e2e.install_environment import AdminShell
from tests.e2e.metacontroller import METACONTROLLER_BINARY, METACONTROLLER_CRDS, metacontroller_process
from tests.support import samples
from tests.support.pages import steps

pytestmark = pytest.mark.real_time


@asynccontextmanager
async def local_mode_on(cluster: ControlPlane, folder: Path, *options: str) -> AsyncIterator[Any]:
    """Runs local mode on a real cluster, with the real Metacontroller if there is one. Yields its endpoints."""
    if METACONTROLLER_BINARY:
        await Kubectl(str(cluster.admin))("apply", "--server-side", "-f", METACONTROLLER_CRDS)
        options += ("--metacontroller=external",)
    async with run_stack(folder, SystemClock(), f"--kubernetes={cluster.admin}", *options) as endpoints:
        with metacontroller_process(cluster.admin, folder) if METACONTROLLER_BINARY else nullcontext():
            yield endpoints


async def test_the_demo_leaves_nothing_and_shows_no_password(
    empty_cluster: ControlPlane, tmp_path: Path, capsys
) -> None:
    clock = SystemClock()
    with temporary_control_plane() as kaas:  # the cluster behind the simulated KaaS
        async with local_mode_on(empty_cluster, tmp_path, "--operator=both", f"--kaas={kaas.admin}") as endpoints:
            async with kubelet(kaas):
                # A test in virtual time checks that a password arrives within a minute.
                await platform.run_scenario(endpoints, tmp_path, platform.new_view(clock), clock, timeout=WAIT_TIMEOUT)
    output = " ".join(capsys.readouterr().out.split())
    assert "duplicates 0 leftovers 0" in output  # no cloud resource existed twice, and none is left
    assert "aA1!" not in output + (tmp_path / "local.log").read_text()  # a part of each password of the demo


LOSE_THE_CLUSTER = """
kubectl annotate aruba --all arubacloud.com/delete-policy=orphan
kubectl delete aruba --all
kubectl delete secrets --all
"""
"""Deletes the objects as the loss of a cluster would: the cloud keeps everything, and restored objects get new UIDs."""


async def test_the_samples_of_all_kinds_survive_a_restore(empty_cluster: ControlPlane, tmp_path: Path) -> None:
    """Runs the commands of docs/operate/restore.md."""
    kubectl, shell = Kubectl(str(empty_cluster.admin)), AdminShell(empty_cluster, tmp_path)
    sections = ["Back up/Back up the cloud objects", *(f"Restore from a backup/{number}." for number in (3, 4, 5))]
    save, *restore = (step.text for step in steps("docs/operate/restore.md", *sections))

    async def ids_and_secret_keys() -> tuple[dict, dict]:
        objects = await shell.items("aruba")  # the category of the operator's kinds
        secrets = await shell.items("secrets")
        ids = {(item["kind"], item["metadata"]["name"]): item["status"]["resourceID"] for item in objects}
        return ids, {secret["metadata"]["name"]: sorted(secret["data"]) for secret in secrets}

    (secrets := tmp_path / "secrets.json").write_text("\n".join(map(json.dumps, samples.sample_secrets())))
    async with local_mode_on(empty_cluster, tmp_path) as endpoints:
        await kubectl("apply", "-f", str(samples.SAMPLES_FOLDER), "-f", str(secrets))
        await kubectl("wait", "--for=condition=Ready", "-f", str(samples.SAMPLES_FOLDER), f"--timeout={WAIT_TIMEOUT}s")
        before, created = await ids_and_secret_keys(), (await fetch_statistics(endpoints)).created
        assert {"DBaaSDatabase", "KaaS", "KMSKey"} <= {kind for kind, _ in before[0]}
        for block in (save, LOSE_THE_CLUSTER, *restore):
            await shell.sh(block)
        assert await ids_and_secret_keys() == before
        await kubectl("delete", "projects.arubacloud.com", "--all", f"--timeout={WAIT_TIMEOUT}s")
        assert await kubectl.list_objects() == []
        statistics = await fetch_statistics(endpoints)  # `refused` counts the writes that the cloud has rejected
    assert (statistics.created, statistics.refused, statistics.duplicates, statistics.leftovers) == (created, 0, 0, 0)
    assert created >= sum(item["kind"] != "DBaaSRestore" for item in samples.all_samples())  # it has no cloud resource
