"""What a command uses of the machine that it runs on. A test passes its own, to run a whole command in virtual time."""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, NamedTuple

from hooks.common.http import AsyncClient, clients

if TYPE_CHECKING:
    from hooks.component.render.pool import Worker


class Host(NamedTuple):
    environ: Mapping[str, str]
    open_http: Callable[[], AsyncClient]
    """Returns a client for the cloud and for downloads."""
    new_worker: Callable[[], Worker]
    """Returns a worker that renders templates."""


def this_host() -> Host:
    return Host(os.environ, clients.outbound_client, _new_worker_process)


def _new_worker_process() -> Worker:
    from hooks.component.render.process import WorkerProcess  # noqa: PLC0415 - slow to import

    return WorkerProcess()
