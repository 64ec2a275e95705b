"""Starts child processes so that they end with the tests, even after a timeout, a signal or a crash."""

from __future__ import annotations

import asyncio
import ctypes
import os
import signal
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from tests.e2e.programs import binary

PR_SET_PDEATHSIG = 1
LIBC = ctypes.CDLL(None) if sys.platform == "linux" else None
"""Loaded before any fork, since a child must not load libraries."""


def die_with_parent() -> None:
    """For `preexec_fn`: the kernel kills the child when its parent thread ends. This works only on Linux."""
    if LIBC is not None:
        LIBC.prctl(PR_SET_PDEATHSIG, signal.SIGKILL)


@contextmanager
def background_process(command: Sequence[Any], log: Path, **options: Any) -> Iterator[subprocess.Popen[bytes]]:
    """Runs a program during the block, and kills it afterwards. `options` are those of Popen."""
    with log.open("wb") as output:
        process = subprocess.Popen(
            command,
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=output,
            preexec_fn=die_with_parent,  # noqa: PLW1509 - it makes one system call and takes no lock
            **options,
        )
    try:
        yield process
    finally:
        process.kill()
        process.wait()


async def run_program(*command: Any, stdin: bytes = b"", **options: Any) -> subprocess.CompletedProcess[str]:
    """Like `subprocess.run`, for asynchronous code. Captures the output, and kills the program on a cancellation."""
    pipes = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE)
    if not stdin:  # uvloop refuses even an empty write to a program that has ended
        pipes["stdin"] = subprocess.DEVNULL
    process = await asyncio.create_subprocess_exec(*command, **pipes | options)
    try:
        stdout, stderr = await process.communicate(stdin or None)
    finally:
        if process.returncode is None:
            process.kill()
    return subprocess.CompletedProcess(command, await process.wait(), stdout.decode(), (stderr or b"").decode())


async def run_plugin(kubeconfig: Path, *arguments: Any) -> subprocess.CompletedProcess[str]:
    """Runs `kubectl component`, without the detour through kubectl. The folder of the kubeconfig is its home folder."""
    env = {"HOME": str(kubeconfig.parent), "KUBECONFIG": str(kubeconfig), "PATH": os.environ["PATH"]}
    return await run_program(Path(sys.executable).with_name("kubectl-component"), *arguments, env=env)


async def run_helm(kubeconfig: Path, *arguments: Any) -> subprocess.CompletedProcess[str]:
    """Runs the real Helm. The folder of the kubeconfig is its home folder."""
    env = {"HOME": str(kubeconfig.parent), "KUBECONFIG": str(kubeconfig), "PATH": os.environ["PATH"], "GOGC": "400"}
    return await run_program(binary("helm"), *arguments, env=env)
