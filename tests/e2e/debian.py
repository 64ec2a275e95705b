"""Makes promtool and a base image from Debian packages.

With the pinned wheels and Go modules, buildah then needs no network.
`make e2e` runs this first, so that the tests download nothing.
"""

from __future__ import annotations

import hashlib
import os
import subprocess
import sys
import tempfile
import zipfile
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from tests.e2e.programs import KUSTOMIZE_PINS, cache_home, go_proxy
from tests.support.pages import REPO_ROOT
from tools.go import kustomize

BASE = "localhost/debian-python"
SUITE, PYTHON = "bookworm", "3.11"
PACKAGES = "coreutils,dash,libstdc++6,python-is-python3,python3-venv"


def _cached(made_of: Path, make: Callable[[Path], None], name: str) -> Path:
    """Returns a folder that `make` fills once for each content of a file. An interrupted run leaves none."""
    folder = cache_home() / name / hashlib.sha256(made_of.read_bytes()).hexdigest()[:16]
    if not folder.exists():
        folder.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=folder.parent) as temporary:
            make(draft := Path(temporary) / "draft")
            if not folder.exists():
                draft.rename(folder)
    return folder


def _unpack(packages: str, root: Path) -> None:
    mode = "root" if os.geteuid() == 0 else "chrootless"
    words = ["mmdebstrap", "--quiet", f"--mode={mode}", "--variant=extract", f"--include={packages}"]
    subprocess.run([*words, "--skip=setup/mknod", SUITE, root], check=True, stdin=subprocess.DEVNULL)


def promtool() -> Path:
    """Only unpacks the package, because installing it would start a server."""
    return _cached(Path(__file__), partial(_unpack, "prometheus"), "prometheus") / "usr/bin/promtool"


def _python(root: Path) -> None:
    """Unpacks Python, and puts pip below /usr/local, where the official image has it."""
    _unpack(PACKAGES, root)
    with zipfile.ZipFile(next(root.glob("usr/share/python-wheels/pip-*.whl"))) as pip:
        pip.extractall(root / f"usr/local/lib/python{PYTHON}/dist-packages")
    (root / f"usr/lib/python{PYTHON}/EXTERNALLY-MANAGED").unlink()
    (root / "etc/pip.conf").write_text("[global]\nno-index = true\nfind-links = /mnt/build /mnt/component\n")


def _download(pins: Path, folder: Path) -> None:
    words = [sys.executable, "-m", "pip", "download", "--quiet", "--no-deps", "--only-binary=:all:"]
    subprocess.run([*words, f"--python-version={PYTHON}", "--requirement", pins, "--dest", folder], check=True)


def standalone_kustomize() -> Path:
    """Builds kustomize as the Containerfile does. That takes a minute, so it waits until a test needs the program."""

    def build(folder: Path) -> None:
        kustomize.build(KUSTOMIZE_PINS, folder / "kustomize", go_proxy().as_uri())

    return _cached(KUSTOMIZE_PINS / "go.mod", build, "kustomize") / "kustomize"


def _base() -> Path:
    return _cached(Path(__file__), _python, "base")


def _volumes() -> list[str]:
    """Returns the volumes with the wheels."""
    lists = [REPO_ROOT / "requirements" / f"{name}.txt" for name in ("build", "component")]
    return [f"{_cached(pins, partial(_download, pins), 'wheels')}:/mnt/{pins.stem}:ro" for pins in lists]


def engine(folder: Path) -> dict[str, str]:
    """Returns the environment of a buildah that has the base, and keeps all its images in this folder."""
    root = _base()
    volumes = [*_volumes(), f"{go_proxy()}:/mnt/go:ro"]
    storage, containers = folder / "storage.conf", folder / "containers.conf"
    storage.write_text(f'[storage]\ndriver = "vfs"\ngraphroot = "{folder}/images"\nrunroot = "{folder}/run"\n')
    containers.write_text(f"[containers]\nvolumes = {volumes}\n")
    # vfs and chroot also work inside a container.
    own = {"CONTAINERS_STORAGE_CONF": str(storage), "CONTAINERS_CONF": str(containers), "BUILDAH_ISOLATION": "chroot"}
    environ = os.environ | own
    for words in (
        ["from", "--name=base", "scratch"],
        ["add", "base", root, "/"],
        ["config", "--env=GOPROXY=file:///mnt/go", "base"],
        ["commit", "--rm", "base", BASE],
    ):
        subprocess.run(["buildah", *words], env=environ, check=True)
    return environ


if __name__ == "__main__":
    with ThreadPoolExecutor() as pool:  # each mostly waits for the network
        for job in [pool.submit(_base), pool.submit(_volumes), pool.submit(promtool)]:
            job.result()
