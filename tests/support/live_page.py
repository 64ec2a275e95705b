"""Runs the data of the live page against the small Kubernetes API."""

from __future__ import annotations

import asyncio
from contextlib import asynccontextmanager

from starlette.responses import JSONResponse

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.cli.connection.cluster import ARUBA_API
from hooks.cli.live_page.board import Board
from hooks.cli.live_page.informer import REFUSED_RETRY_DELAY
from hooks.cli.live_page.server import run_in_background
from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient
from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.loopback import Loopback
from tests.fakes.kubernetes.widgets import CRDS
from tests.support.time import LoopClock

PROJECTS = f"{ARUBA_API}/namespaces/default/projects"


@asynccontextmanager
async def running_board(forbidden: str = "nothing", requests: list | None = None):
    """Yields a Board (the dashboard's data), its network and a user's client. The Board gets 403 for `forbidden`."""
    api = KubernetesApi(LoopClock(), seeded_random(1))

    async def record_and_authorize(scope, *rest):
        if requests is not None:
            requests.append((scope["path"], scope["query_string"]))
        await (JSONResponse({"message": "no"}, 403) if forbidden in scope["path"] else api.app)(scope, *rest)

    net = Loopback({"k8s": record_and_authorize})
    board = Board(AsyncClient(transport=net, base_url="http://k8s"), LoopClock())
    user = AsyncClient(transport=Loopback({"k8s": api.app}), base_url="http://k8s")
    async with run_in_background(board.run()):
        await asyncio.sleep(1)
        yield board, net, user
    await api.aclose()


async def install_project_crd(user):
    await user.post(CRDS, json=next(crd for crd in crds(discover()) if crd["spec"]["names"]["kind"] == "Project"))
    await asyncio.sleep(REFUSED_RETRY_DELAY)  # until the board looks for the kind again
