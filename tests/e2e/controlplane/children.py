"""Child processes that end with the tests, even after a timeout, a signal or a crash."""

from __future__ import annotations

import ctypes
import signal
import sys

PR_SET_PDEATHSIG = 1
LIBC = ctypes.CDLL(None) if sys.platform == "linux" else None
"""Loaded before any fork, since a child must not load libraries."""


def die_with_us() -> None:
    """For `preexec_fn`: the kernel kills the child when its parent thread ends. This works only on Linux."""
    if LIBC is not None:
        LIBC.prctl(PR_SET_PDEATHSIG, signal.SIGKILL)
