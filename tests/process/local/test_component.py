"""The Component operator in local mode: the commands that it prints, and every command of its page."""

from __future__ import annotations

import os
import signal
from pathlib import Path

import pytest

from tests.process.local.command import Local
from tests.process.local.conftest import Newcomer
from tests.support.pages import steps

pytestmark = pytest.mark.real_time

PAGE = "docs/how-to/component.md"
FURTHER = ("Dependencies", "Drift")


def _children(pid: int) -> list[int]:
    return [int(child) for child in Path(f"/proc/{pid}/task/{pid}/children").read_text().split()]


def _runs(pid: int) -> bool:
    stat = Path(f"/proc/{pid}/stat")
    return stat.exists() and stat.read_text().rpartition(")")[2].split()[0] != "Z"


def test_the_printed_commands_work_and_no_process_outlives_a_kill(tmp_path: Path) -> None:
    local = Local(tmp_path, "--operator", "component")
    assert "operator is up" in local.welcome
    assert set(local.endpoints) == {"kubernetes", "hooks", "metrics", "kubeconfig", "pid"}
    assert local.process.stdout is not None
    lines = iter(local.process.stdout.readline, "")
    apply, wait, delete = [next(line for line in lines if line.startswith("  kubectl ")).split()[1:] for _ in range(3)]
    local.kubectl(*apply)
    assert "condition met" in local.kubectl(*wait)
    local.kubectl(*delete)
    assert local.kubectl("get", "components,configmaps,deployments", "-o", "name") == ""

    workers = _children(local.process.pid)  # a slow render starts a second one
    assert workers
    os.kill(local.process.pid, signal.SIGKILL)
    assert local.ended() == -signal.SIGKILL
    local.until(lambda: not any(map(_runs, workers)))


def test_the_page_works(newcomer: Newcomer) -> None:
    start, export, *rest = (step for step in steps(PAGE) if step.section not in FURTHER)
    newcomer.start(start.text)
    newcomer.export(export.text)
    said: dict[str, str] = {}
    for step in rest:
        said[step.section] = said.get(step.section, "") + newcomer.follow(step)
    assert "deployment.apps/shop   1/1" in said["2. Create a Component"]
    assert "Job prepare: Completed" in said["4. Apply objects in waves"]
    assert "service/server" in said["5. Choose policies"] or "server   ClusterIP" in said["5. Choose policies"]
    wrong = said["6. Find out what is wrong"]
    assert "ConfigMop" in wrong
    assert "Deletion blocked: Menu default/lunch belongs to somebody else" in wrong
    assert newcomer.run("kubectl get components,blueprints,blueprintversions,deployments") == ""
    newcomer.interrupt()


def test_the_sections_on_dependencies_and_drift_work(newcomer: Newcomer) -> None:
    start, export, *_ = steps(PAGE)
    newcomer.start(start.text)
    newcomer.export(export.text)
    said = "".join(newcomer.follow(step) for step in steps(PAGE) if step.section in FURTHER)
    assert "cycle, default/web -> default/database -> default/web" in said
    assert newcomer.run("kubectl get components,blueprints,configmaps") == ""
    newcomer.interrupt()
