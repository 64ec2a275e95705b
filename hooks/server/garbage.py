"""Sets when Python's garbage collector runs in the webhook server."""

import asyncio
import gc
from collections.abc import Iterator
from contextlib import contextmanager

YOUNG_THRESHOLD = 10_000
"""New objects after which the collector examines the young ones. Reference counting frees the objects of a pass."""
FULL_INTERVAL = 120.0
"""Seconds between two full collections."""


@contextmanager
def tuned_collector() -> Iterator[None]:
    """Makes the collector skip the objects that exist now, and run rarely, but at least every `FULL_INTERVAL` seconds.

    Python starts a full collection only after the number of objects has grown, which can take days in a server. Until
    then, a few objects in a reference cycle can hold large buffers, such as those of a failed TLS connection.
    """
    loop = asyncio.get_running_loop()
    timer: asyncio.TimerHandle

    def collect() -> None:
        nonlocal timer
        gc.collect()
        timer = loop.call_later(FULL_INTERVAL, collect)

    gc.freeze()
    gc.set_threshold(YOUNG_THRESHOLD)
    timer = loop.call_later(FULL_INTERVAL, collect)
    try:
        yield
    finally:
        timer.cancel()
