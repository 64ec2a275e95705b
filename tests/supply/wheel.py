"""Builds and installs the wheel as the Containerfile does, and prepares a start of its server."""

from __future__ import annotations

import asyncio
import json
import subprocess
import sys
import sysconfig
from pathlib import Path

ROOT = Path(__file__).parents[2]
KUBECONFIG = """
apiVersion: v1
kind: Config
current-context: none
contexts: [{name: none, context: {cluster: none, user: none}}]
clusters: [{name: none, cluster: {server: "http://127.0.0.1:9"}}]
users: [{name: none, user: {}}]
"""


def build_wheel(folder: Path) -> Path:
    """Builds the wheel like the build stage of the Containerfile."""
    words = [sys.executable, "-m", "hatchling", "build", "--target", "wheel", "--directory", str(folder)]
    subprocess.run(words, cwd=ROOT, check=True, capture_output=True)
    return next(folder.glob("*.whl"))


def create_environment(tree: Path) -> Path:
    """Creates a virtual environment with the dependencies of the test environment, and returns its Python."""
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", str(tree)], check=True)
    python = tree / "bin" / "python"
    command = [python, "-c", "import sysconfig; print(sysconfig.get_path('purelib'))"]
    site = Path(subprocess.run(command, check=True, capture_output=True, text=True).stdout.strip())
    (site / "dependencies.pth").write_text(sysconfig.get_path("purelib") + "\n", "utf-8")
    return python


def install(tree: Path, wheel: Path | str) -> Path:
    """Installs a wheel or a URL like the build stage, but with the dependencies of the test environment."""
    python = create_environment(tree)
    pip = [sys.executable, "-m", "pip", "--python", str(python), "install", "--quiet", "--disable-pip-version-check"]
    subprocess.run([*pip, "--no-compile", "--no-deps", "--no-index", "--no-build-isolation", str(wheel)], check=True)
    compile_all = [python, "-m", "compileall", "-q", "--invalidation-mode", "unchecked-hash", str(tree / "lib")]
    subprocess.run(compile_all, check=True)
    return python


def write_mounted_files(folder: Path) -> list[str]:
    """Writes the files that a pod mounts. Returns the arguments of `serve` for them."""
    for name, key, text in [
        ("config", "api-gateway", "http://127.0.0.1:9"),
        ("config", "keycloak-url", "http://127.0.0.1:9/auth"),
        ("secret", "client-id", "made-up"),
        ("secret", "client-secret", "made-up"),
        ("kube", "config", KUBECONFIG),
    ]:
        (folder / name).mkdir(exist_ok=True)
        (folder / name / key).write_text(text, "utf-8")
    (folder / "temporary").mkdir()
    return [
        *("--config-dir", str(folder / "config"), "--secret-dir", str(folder / "secret")),
        *("--kubeconfig", str(folder / "kube" / "config"), "--host", "127.0.0.1", "--port", "0", "--metrics-port", "0"),
    ]


async def read_url(process: asyncio.subprocess.Process) -> str:
    """Returns the URL from the server's log."""
    assert process.stderr is not None
    async with asyncio.timeout(120):
        while line := await process.stderr.readline():
            record = json.loads(line)
            if record.get("event") == "serving" or record.get("message") == "serving":
                return str(record["url"])
    raise AssertionError("it ended without serving")
