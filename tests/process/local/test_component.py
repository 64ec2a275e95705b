"""The Component operator in local mode: the commands that it prints, and its processes."""

from __future__ import annotations

import os
import signal
from pathlib import Path

import pytest

from benchmarks.process import children
from tests.process.local.process import LocalModeProcess
from tests.support.skips import needs_linux
from tests.support.waiting import until_blocking

pytestmark = pytest.mark.real_time


def _is_running(pid: int) -> bool:
    stat = Path(f"/proc/{pid}/stat")
    return stat.exists() and stat.read_text().rpartition(")")[2].split()[0] != "Z"  # Z is a zombie process


@needs_linux("it reads /proc")
def test_the_printed_commands_work_and_no_render_worker_survives_a_kill_of_local_mode(tmp_path: Path) -> None:
    local = LocalModeProcess(tmp_path, "--operator", "component")
    assert "operator is up" in local.welcome  # the first line of output
    assert set(local.endpoints) == {"kubernetes", "hooks", "metrics", "kubeconfig", "pid"}  # from its JSON ready file
    assert local.process.stdout is not None
    lines = iter(local.process.stdout.readline, "")
    apply, wait, delete = [next(line for line in lines if line.startswith("  kubectl ")).split()[1:] for _ in range(3)]
    local.kubectl(*apply)
    assert "condition met" in local.kubectl(*wait)
    local.kubectl(*delete)
    assert local.kubectl("get", "components,configmaps,deployments", "-o", "name") == ""

    workers = children(local.process.pid)  # the render workers; a slow render starts a second one
    assert workers
    os.kill(local.process.pid, signal.SIGKILL)
    assert local.wait_for_exit() == -signal.SIGKILL
    until_blocking(lambda: not any(map(_is_running, workers)))
