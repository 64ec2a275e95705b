"""Runs the commands of docs/operate/restore-cloud.md on a real API server, for the samples of all kinds."""

from __future__ import annotations

import asyncio
import json
import os
import sys
from pathlib import Path

import pytest

from hooks.cli.demo.harness import Kubectl, fetch_statistics, run_stack
from hooks.cli.demo.view import WAIT_TIMEOUT
from hooks.common.clock import SystemClock
from tests.e2e.controlplane.cluster import Cluster
from tests.e2e.installed import BINARY, DEFINITIONS
from tests.e2e.test_platform import home, real_metacontroller  # noqa: F401 - `home` is a fixture
from tests.support import samples
from tests.support.pages import steps

pytestmark = pytest.mark.real_time
LOSE = """
kubectl annotate aruba --all arubacloud.com/delete-policy=orphan
kubectl delete aruba --all
kubectl delete secrets --all
"""
"""The objects go as with their cluster: the cloud keeps everything, and the restored objects get new UIDs."""


async def test_a_project_with_a_database_a_cluster_and_a_key(home: Cluster, tmp_path: Path) -> None:  # noqa: F811
    kubectl, options = Kubectl(str(home.admin)), [f"--kubernetes={home.admin}"]
    save, *restore = (step.text for step in steps("docs/operate/restore-cloud.md"))
    environ = {"KUBECONFIG": str(home.admin), "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}"}

    async def run(block: str) -> None:
        shell = await asyncio.create_subprocess_exec("bash", "-euc", block, cwd=tmp_path, env=os.environ | environ)
        assert await shell.wait() == 0, await kubectl("get", "aruba")

    async def state() -> tuple[dict, dict]:
        objects = json.loads(await kubectl("get", "aruba", "-o", "json"))["items"]
        secrets = json.loads(await kubectl("get", "secrets", "-o", "json"))["items"]
        ids = {(item["kind"], item["metadata"]["name"]): item["status"]["resourceID"] for item in objects}
        return ids, {secret["metadata"]["name"]: sorted(secret["data"]) for secret in secrets}

    if BINARY:
        await kubectl("apply", "--server-side", "-f", DEFINITIONS)
        options.append("--metacontroller=external")
    (secrets := tmp_path / "secrets.json").write_text("\n".join(map(json.dumps, samples.sample_secrets())))
    async with run_stack(tmp_path, SystemClock(), *options) as endpoints, real_metacontroller(home, tmp_path):
        await kubectl("apply", "-f", str(samples.FOLDER), "-f", str(secrets))
        await kubectl("wait", "--for=condition=Ready", "-f", str(samples.FOLDER), f"--timeout={WAIT_TIMEOUT}s")
        before, made = await state(), (await fetch_statistics(endpoints)).created
        assert {"DBaaSDatabase", "KaaS", "KMSKey"} <= {kind for kind, _ in before[0]}
        for block in (save, LOSE, *restore):
            await run(block)
        assert await state() == before
        await kubectl("delete", "projects.arubacloud.com", "--all", f"--timeout={WAIT_TIMEOUT}s")
        seen = await fetch_statistics(endpoints)
    assert (seen.created, seen.duplicates, seen.leftovers) == (made, 0, 0)
