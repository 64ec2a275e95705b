"""Lets Ctrl-C end blocking work in a coroutine."""

import signal
import threading
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def interruptible() -> Iterator[None]:
    """Raises `KeyboardInterrupt` in a block without an `await`, such as one that reads stdin.

    asyncio only cancels the main task on Ctrl-C, which has no effect before the next `await`.
    """
    handler = signal.getsignal(signal.SIGINT)
    if not callable(handler) or threading.current_thread() is not threading.main_thread():
        yield
        return
    signal.signal(signal.SIGINT, signal.default_int_handler)
    try:
        yield
    finally:
        signal.signal(signal.SIGINT, handler)
