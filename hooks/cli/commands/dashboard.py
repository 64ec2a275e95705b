"""`dashboard`: serves a page on this machine that shows objects and Events as they change. See `live_page`."""

import asyncio
import os
from argparse import Namespace
from functools import partial

from hooks.cli.connection.cluster_flags import with_cluster_flags
from hooks.cli.live_page.board import Board
from hooks.cli.live_page.reconnection import Connector, follow_simulator
from hooks.cli.live_page.server import serve_dashboard
from hooks.cli.output.formatting import report_failure
from hooks.common.clock import SystemClock
from hooks.common.http import InvalidURL
from hooks.kube import KubeconfigError
from hooks.server import CannotListen, stop_signal


def run(args: Namespace) -> int:
    """Returns 0 after a regular stop; 2, with one line on stderr, if it cannot start."""
    try:
        asyncio.run(_serve_until_stopped(args))
    except (KubeconfigError, InvalidURL, CannotListen, ValueError) as error:
        return report_failure("dashboard", str(error))
    return 0


async def _serve_until_stopped(args: Namespace) -> None:
    if not 0 <= args.port < 1 << 16:
        raise ValueError(f"--port {args.port} is not between 0 and 65535")
    clock = SystemClock()
    connector = Connector(args.kubeconfig, args.context, os.environ, clock)
    find_simulator = follow_simulator(args.simulator, connector.files)
    with_flags = partial(with_cluster_flags, args=args)
    board = Board(connector.connect(), clock, args.namespace, with_flags, connector.reconnect)
    try:
        async with stop_signal() as stop, serve_dashboard(board, find_simulator, args.port) as url:
            print(f"The live page for {board.mirror.source} is at {url}\nPress Ctrl-C to stop.", flush=True)
            await stop.wait()
    finally:
        await board.mirror.cluster.client.aclose()
