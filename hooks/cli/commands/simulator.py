"""`simulator`: runs the simulated Aruba Cloud with its token endpoint on a loopback port."""

import argparse
import json
import logging
import os
import signal
import socket
import sys
from collections.abc import Callable
from pathlib import Path

import uvicorn
import uvloop

from hooks.common.clock import SystemClock
from hooks.fakes.aruba_cloud import ADMIN_PATH, Simulator, load_timings, token_path

_HOST = "127.0.0.1"
_KEEP_ALIVE = 120  # seconds; longer than clients keep idle connections, so that none is closed when they reuse it
_STOP_GRACE = 3  # seconds for open requests after a stop signal; the whole stop takes less than 5


def run(args: argparse.Namespace) -> int:
    """Serves until SIGTERM or SIGINT. Returns 2 if the timings or the port are not usable."""
    try:
        timings = load_timings(args.timings)
        listener = _listen(args.port)
    except (ValueError, OSError) as error:
        sys.stderr.write(f"simulator: {error}\n")
        return 2
    simulator = Simulator(SystemClock(), seed=args.seed, timings=timings)
    # uvicorn raises the signal again after its shutdown. These handlers ignore it, so that the exit code is 0.
    for stop in (signal.SIGTERM, signal.SIGINT):
        signal.signal(stop, lambda *_: None)
    server = _Server(_server_config(simulator), lambda: _announce(listener, args.ready_file))
    uvloop.run(server.serve(sockets=[listener]))
    return 0


class _Server(uvicorn.Server):
    """Calls `on_ready` once the server accepts requests."""

    def __init__(self, config: uvicorn.Config, on_ready: Callable[[], None]) -> None:
        super().__init__(config)
        self._on_ready = on_ready

    async def startup(self, sockets: list[socket.socket] | None = None) -> None:
        await super().startup(sockets)
        if self.started:
            self._on_ready()


def _server_config(simulator: Simulator) -> uvicorn.Config:
    return uvicorn.Config(
        simulator.app,
        http="httptools",
        lifespan="off",
        access_log=False,
        proxy_headers=False,
        log_config=_log_config(),
        timeout_keep_alive=_KEEP_ALIVE,
        timeout_graceful_shutdown=_STOP_GRACE,
    )


def _listen(port: int) -> socket.socket:
    """Opens the socket with an explicit protocol: otherwise asyncio keeps Nagle's algorithm, 40 ms per response."""
    listener = socket.socket(socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP)
    listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    listener.bind((_HOST, port))
    return listener


def _announce(listener: socket.socket, ready_file: Path | None) -> None:
    base = f"http://{_HOST}:{listener.getsockname()[1]}"
    addresses = {"cloud": base, "token": base + token_path(), "admin": base + ADMIN_PATH, "pid": os.getpid()}
    if ready_file is not None:
        draft = ready_file.with_name(f"{ready_file.name}.{os.getpid()}")
        draft.write_text(json.dumps(addresses), encoding="utf-8")
        draft.replace(ready_file)
    logging.getLogger("uvicorn.error").info("the simulated cloud is listening at %s", base)


class JsonLines(logging.Formatter):
    """Formats each record as one line of JSON."""

    default_time_format = "%Y-%m-%dT%H:%M:%S"
    default_msec_format = "%s.%03d"

    def format(self, record: logging.LogRecord) -> str:
        line = {"time": self.formatTime(record), "level": record.levelname.lower(), "message": record.getMessage()}
        if record.exc_info:
            line["exception"] = self.formatException(record.exc_info)
        return json.dumps(line)


def _log_config() -> dict[str, object]:
    return {
        "version": 1,
        "disable_existing_loggers": False,
        "formatters": {"json": {"()": f"{__name__}.JsonLines"}},
        "handlers": {"stderr": {"class": "logging.StreamHandler", "formatter": "json", "stream": "ext://sys.stderr"}},
        "loggers": {"uvicorn": {"handlers": ["stderr"], "level": "INFO", "propagate": False}},
    }
