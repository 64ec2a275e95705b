"""`make demo-platform` with two real API servers, and with the real Metacontroller if there is one."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest

from hooks.cli.demo import platform
from hooks.cli.demo.view import PATIENCE
from hooks.cli.demo.world import Kubectl, local_stack, stop
from hooks.clock import SystemClock
from tests.e2e.controlplane.cluster import Cluster
from tests.e2e.controlplane.kubelet import kubelet
from tests.e2e.installed import BINARY, DEFINITIONS, FLAGS

pytestmark = pytest.mark.real_time


@pytest.fixture
def clusters(tmp_path_factory: pytest.TempPathFactory) -> Iterator[list[Cluster]]:
    """Local mode needs an empty cluster."""
    made = [Cluster(tmp_path_factory.mktemp(name)) for name in ("home", "kaas")]
    try:
        for one in made:
            one.start()
        yield made
    finally:
        for one in made:
            one.stop()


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
            await stop(process)


async def test_the_demo(clusters: list[Cluster], tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (home, kaas), clock = clusters, SystemClock()
    options = ["--operator=both", f"--kubernetes={home.admin}", f"--kaas={kaas.admin}"]
    if BINARY:
        await Kubectl(str(home.admin))("apply", "--server-side", "-f", DEFINITIONS)
        options.append("--metacontroller=external")
    async with local_stack(tmp_path, clock, *options) as endpoints, real_metacontroller(home, tmp_path), kubelet(kaas):
        # tests/component/test_platform.py checks the minute, in virtual time.
        await platform.walk(endpoints, tmp_path, platform.new_view(clock), clock, within=PATIENCE)
    said = " ".join(capsys.readouterr().out.split())
    assert "duplicates 0 leftovers 0" in said
    assert "aA1!" not in said + (tmp_path / "local.log").read_text()
