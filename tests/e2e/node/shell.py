"""Runs commands as the cluster's administrator or on the node, and waits for states."""

import json
import os
import shlex
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

from tests.e2e.node.machine import ssh_command
from tests.e2e.programs import binary
from tests.support.pages import REPO_ROOT
from tests.support.waiting import until_blocking

TIMEOUT = 900
"""Seconds to wait for a state. Emulated programs are 10 to 30 times slower than usual."""


class NodeShell:
    """Commands run in bash, with kubectl, helm and `aruba-hooks`. `folder` is that of a running testbed."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.workdir = folder / "workdir"
        self.workdir.mkdir(exist_ok=True)
        self._environ = {name: text for name, text in os.environ.items() if not name.startswith("ARUBA_")} | {
            "PATH": f"{Path(sys.executable).parent}:{binary('helm').parent}:{os.environ['PATH']}",
            "KUBECONFIG": str(folder / "cluster/admin.kubeconfig"),
            "HOME": str(self.workdir),
            "PYTHONPATH": str(REPO_ROOT),
        }

    def run(self, text: str, *, check: bool = True) -> str:
        """Returns the standard output. With `check`, it fails if the command does."""
        script = f'aruba-hooks() {{ {shlex.quote(sys.executable)} -m hooks "$@"; }}\n{text}'
        result = subprocess.run(
            ["bash", "-euo", "pipefail", "-c", script],
            cwd=self.workdir,
            env=self._environ,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )
        assert result.returncode == 0 or not check, f"$ {text}\n{result.stdout}{result.stderr}"
        return result.stdout

    def on_node(self, text: str, *, check: bool = True) -> str:
        return self.run(shlex.join([*ssh_command(self.folder), f"PATH=$PATH:/busybox; {text}"]), check=check)

    def items(self, what: str) -> list[dict[str, Any]]:
        """Returns the objects that `kubectl get` lists for these arguments."""
        return json.loads(self.run(f"kubectl get {what} -o json"))["items"]

    def apply(self, manifests: str) -> None:
        self.run(f"kubectl apply -f - <<'END'\n{manifests}\nEND")


def wait_for(what: str, condition: Callable[[], Any]) -> Any:
    """Waits with the timeout of the emulated node, and returns the result of the condition."""
    return until_blocking(condition, TIMEOUT, every=3, describe=lambda: what)
