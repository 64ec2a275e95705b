"""`make demo-platform` and the samples on real API servers, with the real Metacontroller if there is one."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest

from hooks.cli.demo import platform
from hooks.cli.demo.harness import Kubectl, fetch_statistics, run_stack, stop_process
from hooks.cli.demo.view import WAIT_TIMEOUT
from hooks.common.clock import SystemClock
from tests.e2e.controlplane.cluster import Cluster
from tests.e2e.controlplane.kubelet import kubelet
from tests.e2e.installed import BINARY, DEFINITIONS, FLAGS
from tests.support import samples

pytestmark = pytest.mark.real_time


def _empty(folder: Path) -> Iterator[Cluster]:
    """Local mode needs an empty cluster."""
    made = Cluster(folder)
    try:
        made.start()
        yield made
    finally:
        made.stop()


@pytest.fixture
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    yield from _empty(tmp_path_factory.mktemp("home"))


@pytest.fixture
def kaas(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    yield from _empty(tmp_path_factory.mktemp("kaas"))


@asynccontextmanager
async def real_metacontroller(cluster: Cluster, folder: Path) -> AsyncIterator[None]:
    if not BINARY:
        yield
        return
    with (folder / "metacontroller.log").open("ab") as log:
        words = (BINARY, f"--kubeconfig={cluster.admin}", *FLAGS)
        process = await asyncio.create_subprocess_exec(*words, stdout=log, stderr=log)
        try:
            yield
        finally:
            await stop_process(process)


@pytest.mark.sample(0)
async def test_the_demo(home: Cluster, kaas: Cluster, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    clock = SystemClock()
    options = ["--operator=both", f"--kubernetes={home.admin}", f"--kaas={kaas.admin}"]
    if BINARY:
        await Kubectl(str(home.admin))("apply", "--server-side", "-f", DEFINITIONS)
        options.append("--metacontroller=external")
    async with (
        run_stack(tmp_path, clock, *options) as endpoints,
        real_metacontroller(home, tmp_path),
        kubelet(kaas),
    ):
        # tests/component/test_platform.py checks the minute, in virtual time.
        await platform.run_scenario(endpoints, tmp_path, platform.new_view(clock), clock, timeout=WAIT_TIMEOUT)
    said = " ".join(capsys.readouterr().out.split())
    assert "duplicates 0 leftovers 0" in said
    assert "aA1!" not in said + (tmp_path / "local.log").read_text()


async def test_the_samples_of_all_kinds(home: Cluster, tmp_path: Path) -> None:
    kubectl = Kubectl(str(home.admin))
    options = [f"--kubernetes={home.admin}"]
    if BINARY:
        await kubectl("apply", "--server-side", "-f", DEFINITIONS)
        options.append("--metacontroller=external")
    (secrets := tmp_path / "secrets.json").write_text("\n".join(map(json.dumps, samples.sample_secrets())))
    async with run_stack(tmp_path, SystemClock(), *options) as endpoints, real_metacontroller(home, tmp_path):
        await kubectl("apply", "-f", str(samples.FOLDER), "-f", str(secrets))
        await kubectl("wait", "--for=condition=Ready", "-f", str(samples.FOLDER), f"--timeout={WAIT_TIMEOUT}s")
        await kubectl("delete", "projects.arubacloud.com", "--all", f"--timeout={WAIT_TIMEOUT}s")
        assert await kubectl.list_objects() == []
        seen = await fetch_statistics(endpoints)
    assert (seen.refused, seen.duplicates, seen.leftovers) == (0, 0, 0)
    assert seen.created >= sum(item["kind"] != "DBaaSRestore" for item in samples.all_samples())  # it has no resource
