"""The live page while its cluster hangs, refuses, or is replaced by another."""

from __future__ import annotations

import asyncio
import json
from contextlib import asynccontextmanager
from datetime import timedelta

import pytest
from starlette.responses import JSONResponse

from hooks.cli.live_page.board import Board
from hooks.cli.live_page.details import LOST, read_details
from hooks.cli.live_page.informer import WATCH_TIMEOUT
from hooks.cli.live_page.reconnection import Connector, follow_simulator
from hooks.cli.live_page.server import run_in_background
from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient
from hooks.common.times import parse_time
from hooks.fakes.kubernetes import KubernetesApi, kubeconfig
from hooks.fakes.loopback import Loopback
from tests.support.live_page import PROJECTS, install_project_crd
from tests.support.manifests import project
from tests.support.time import LoopClock


class UnreliableCluster:
    """The page reaches it through `net`. The `user` is not affected by the faults."""

    def __init__(self) -> None:
        self.api = KubernetesApi(LoopClock(), seeded_random(1))
        self.user = AsyncClient(transport=Loopback({"k8s": self.api.app}), base_url="http://k8s")
        self.net = Loopback({"k8s": self._serve})
        self.hangs = False
        self.status = 0
        """The answer to all requests, unless it is 0."""

    def client(self) -> AsyncClient:
        return AsyncClient(transport=self.net, base_url="http://k8s")

    async def _serve(self, scope, receive, send) -> None:
        async def send_or_hang(message):
            if self.hangs:
                await asyncio.Event().wait()
            await send(message)

        await (JSONResponse({"message": "no"}, self.status) if self.status else self.api.app)(
            scope, receive, send_or_hang
        )


@asynccontextmanager
async def cluster_with(*names: str):
    cluster = UnreliableCluster()
    await install_project_crd(cluster.user)
    for name in names:
        (await cluster.user.post(PROJECTS, json=project(name))).raise_for_status()
    yield cluster
    cluster.net.cut("k8s")
    await cluster.api.aclose()


def is_old_by_name(board: Board) -> dict[str, bool]:
    return {row["name"]: "asOf" in row for row in board.build_state()["objects"]}


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(("fault", "value"), [("hangs", True), ("status", 401), ("status", 503)])
async def test_the_rows_of_a_lost_cluster_are_old_and_what_was_deleted_meanwhile_disappears(fault, value):
    clock = LoopClock()
    async with cluster_with("kept", "deleted") as cluster:
        board = Board(cluster.client(), clock)
        async with run_in_background(board.run()):
            await asyncio.sleep(26)
            assert is_old_by_name(board) == {"kept": False, "deleted": False}
            setattr(cluster, fault, value)
            lost_at = clock.now()
            await asyncio.sleep(16)
            await cluster.user.delete(f"{PROJECTS}/deleted")
            state = board.build_state()
            assert is_old_by_name(board) == {"kept": True, "deleted": True}
            assert timedelta() <= lost_at - parse_time(state["asOf"]) <= timedelta(seconds=6)
            assert state["problems"][0].startswith("the cluster is lost")
            assert (await read_details(board, "", state["objects"][0]["id"]))["why"]["note"] == LOST

            setattr(cluster, fault, 0)
            await asyncio.sleep(13)
            assert is_old_by_name(board) == {"kept": False}
            assert board.build_state()["problems"] == []


@pytest.mark.sweep
@pytest.mark.core
async def test_the_rows_are_old_right_after_the_machine_has_slept():
    clock = LoopClock()
    async with cluster_with("shop") as cluster:
        board = Board(cluster.client(), clock)
        async with run_in_background(board.run()):
            await asyncio.sleep(1)
            clock.skipped = timedelta(hours=1)
            assert is_old_by_name(board) == {"shop": True}
            await asyncio.sleep(5)
            assert is_old_by_name(board) == {"shop": False}


@pytest.mark.sweep
@pytest.mark.core
async def test_the_rows_are_kept_as_old_when_a_permission_is_withdrawn():
    async with cluster_with("shop") as cluster:
        board = Board(cluster.client(), LoopClock())
        async with run_in_background(board.run()):
            await asyncio.sleep(1)
            cluster.status = 403
            await asyncio.sleep(WATCH_TIMEOUT + 5)
            assert is_old_by_name(board) == {"shop": True}
            assert "may not read projects" in board.build_state()["refusals"]


@pytest.mark.sweep
@pytest.mark.core
async def test_the_board_follows_a_cluster_that_has_restarted_at_another_address():
    async with cluster_with("old") as first, cluster_with("new") as second:
        board = Board(first.client(), LoopClock(), reconnect=second.client)
        async with run_in_background(board.run()):
            await asyncio.sleep(1)
            assert is_old_by_name(board) == {"old": False}
            first.net.cut("k8s")
            await asyncio.sleep(7)
            assert is_old_by_name(board) == {"new": False}


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("namespace", "problems"), [("default", []), ("typo", ["the Namespace typo does not exist: check --namespace"])]
)
async def test_a_missing_namespace_is_reported(namespace, problems):
    async with cluster_with() as cluster:
        board = Board(cluster.client(), LoopClock(), namespace)
        async with run_in_background(board.run()):
            await asyncio.sleep(1)
            assert board.build_state()["problems"] == problems


def test_the_connector_follows_the_address_of_its_context_but_no_other_context(tmp_path):
    file = tmp_path / "kubeconfig"
    file.write_text(kubeconfig("http://first.test"))
    connector = Connector(file, "", {}, LoopClock())
    assert connector.reconnect() is None
    file.unlink()
    assert connector.reconnect() is None
    file.write_text(kubeconfig("http://second.test"))
    assert connector.reconnect().base_url.host == "second.test"
    other = {
        "current-context": "other",
        "contexts": [{"name": "other", "context": {"cluster": "other"}}],
        "clusters": [{"name": "other", "cluster": {"server": "http://other.test"}}],
    }
    file.write_text(json.dumps(other))
    assert connector.reconnect() is None


def test_only_the_simulator_of_local_mode_is_followed_to_its_new_address(tmp_path):
    (tmp_path / "endpoints.json").write_text('{"admin": "http://first.test"}')
    local, other = (
        follow_simulator(url, [tmp_path / "kubeconfig"]) for url in ("http://first.test", "http://own.test")
    )
    (tmp_path / "endpoints.json").write_text('{"admin": "http://second.test"}')
    assert (local(), other()) == ("http://second.test", "http://own.test")
