"""Builds all images, and a disk on which containerd has already unpacked them.

An import inside the emulated machine would take longer than all checks. So the machine's own containerd program does it
here, without its CRI plugin. It starts no container, and all its files and sockets are in a temporary folder.
"""

import subprocess
import tempfile
from collections.abc import Iterator
from functools import partial
from pathlib import Path

from hooks import __version__
from hooks.cli.installation.operators import CHARTS
from hooks.manifests.metacontroller import VERSION
from tests.e2e import debian
from tests.e2e.controlplane.processes import die_with_parent
from tests.e2e.node.disks import cached, write_disk
from tests.support.pages import REPO_ROOT
from tools.release.image import build_command

REGISTRY = "registry.test/team"
"""No such registry exists: the node has all images already."""
METACONTROLLER = f"ghcr.io/metacontroller/metacontroller:v{VERSION}"
BUSYBOX = f"{REGISTRY}/busybox:1"
PAUSE = f"{REGISTRY}/pause:1"
UNPACKER = """
version = 2
root = "{folder}/root"
state = "{folder}/state"
disabled_plugins = ["io.containerd.grpc.v1.cri", "io.containerd.internal.v1.opt"]
grpc.address = "{folder}/containerd.sock"
"""


def image_disk(system: Path, metacontroller: Path) -> Path:
    """Returns a disk for /var/lib/containerd. It is built again when anything in an image changes."""
    files = [Path(__file__), Path(debian.__file__), metacontroller, *_build_context()]
    inputs = [system.name.encode(), *(file.name.encode() + file.read_bytes() for file in files)]
    return cached("node-images", inputs, partial(_build_disk, system / "root", metacontroller)) / "disk.img"


def _build_context() -> Iterator[Path]:
    """Yields the files that .dockerignore admits."""
    for line in (REPO_ROOT / ".dockerignore").read_text().splitlines():
        if line.startswith("!"):
            path = REPO_ROOT / line[1:]
            yield from (
                file for file in (path, *sorted(path.rglob("*"))) if file.is_file() and "__pycache__" not in file.parts
            )


def _build_disk(root: Path, metacontroller: Path, target: Path) -> None:
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        _unpack(root, _build_archives(root, metacontroller, folder), folder)
        write_disk(folder / "root", target / "disk.img", "16G")


def _build_archives(root: Path, metacontroller: Path, folder: Path) -> list[Path]:
    environ = debian.engine(folder)

    def run(*arguments: str | Path) -> None:
        result = subprocess.run(arguments, cwd=REPO_ROOT, env=environ, capture_output=True, text=True, check=False)
        assert result.returncode == 0, f"{arguments} failed:\n{result.stdout[-2000:]}{result.stderr[-2000:]}"

    def wrap(image: str, base: str, program: Path, path: str, entrypoint: str) -> None:
        run("buildah", "from", "--name=draft", base)
        run("buildah", "add", "--chmod=755", "draft", program, path)
        run("buildah", "config", "--user=65532", f"--entrypoint={entrypoint}", "draft")
        run("buildah", "commit", "--rm", "draft", image)

    operators = {operator: f"{REGISTRY}/{chart.name}:{__version__}" for operator, chart in CHARTS.items()}
    for operator, image in operators.items():
        run(*build_command("buildah", REPO_ROOT, image, debian.BASE, operator))
    wrap(METACONTROLLER, debian.BASE, metacontroller, "/usr/bin/metacontroller", '["/usr/bin/metacontroller"]')
    wrap(BUSYBOX, "scratch", root / "bin/busybox", "/bin/busybox", '["/bin/busybox"]')
    wrap(PAUSE, "scratch", root / "bin/busybox", "/bin/busybox", '["/bin/busybox", "sleep", "365d"]')
    archives = []
    for number, image in enumerate([*operators.values(), METACONTROLLER, BUSYBOX, PAUSE]):
        archives.append(folder / f"{number}.tar")
        run("buildah", "push", image, f"docker-archive:{archives[-1]}:{image}")
    return archives


def _unpack(root: Path, archives: list[Path], folder: Path) -> None:
    (config := folder / "containerd.toml").write_text(UNPACKER.format(folder=folder))
    server = subprocess.Popen(
        [root / "usr/bin/containerd", f"--config={config}", "--log-level=fatal"],
        preexec_fn=die_with_parent,  # noqa: PLW1509 - it makes one system call and takes no lock
    )
    ctr = [root / "usr/bin/ctr", f"--address={folder}/containerd.sock", "--connect-timeout=60s", "--namespace=k8s.io"]
    try:
        for archive in archives:
            subprocess.run([*ctr, "images", "import", archive], check=True, stdout=subprocess.DEVNULL)
    finally:
        server.terminate()
        server.wait()
