"""Builds a control plane, Helm and the oracles from pinned sources into a cache outside the repository.

`make e2e` runs this first, so that its progress is visible. The name of each cache folder depends on the pins, our own
Go files and the Go version, so a change leads to another folder. The programs in the folder PREBUILT are not built.
"""

from __future__ import annotations

import hashlib
import os
import shutil
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple


class Part(NamedTuple):
    """A binary: the folder of the go.mod that pins it, and its package."""

    module: Path
    package: str

    @property
    def cache(self) -> Path:
        """The cache folder for these sources and this Go version."""
        files = [self.module / "go.mod", self.module / "go.sum", *sorted(self.module.glob("*.go"))]
        made_of = [*(file.read_bytes() for file in files), _go_version()]
        name = hashlib.sha256(b"\0".join(made_of)).hexdigest()[:16]
        return cache_home() / self.module.name / name


HERE = Path(__file__).parent
HELM = HERE.parent / "helm"
ORACLES = HERE.parent / "oracles"
VERSION = "v1.36.3"
PARTS = {
    "etcd": Part(HERE, "go.etcd.io/etcd/server/v3"),
    "kube-controller-manager": Part(HERE, "k8s.io/kubernetes/cmd/kube-controller-manager"),
    "kube-apiserver": Part(HERE, "k8s.io/kubernetes/cmd/kube-apiserver"),
    "helm": Part(HELM, "helm.sh/helm/v4/cmd/helm"),
    "kstatus": Part(ORACLES / "kstatus", "."),
    "flux": Part(ORACLES / "flux", "."),
    "envsubst": Part(ORACLES / "envsubst", "."),
}
STAMPS = {"gitVersion": VERSION, "gitMajor": "1", "gitMinor": "36", "gitTreeState": "clean", "gitCommit": "unknown"}
"""The version that the binaries report. Clients reject a version that they cannot parse."""
QUICK = "-gcflags=all=-dwarf=false -l"
"""Without debug data and inlining, the compiler needs much less time."""
GO = {"CGO_ENABLED": "0", "GOFLAGS": "-mod=readonly -buildvcs=false", "GOWORK": "off", "GOGC": "400"}
NO_GO = "make e2e builds a real Kubernetes control plane, and needs Go 1.26 or newer on the path"


class CannotBuild(Exception):
    """The message says in one line why the build failed."""


def binary(name: str) -> Path:
    """Returns the path of a binary. Raises CannotBuild if it is missing."""
    found = _path(name)
    if not found.is_file():
        raise CannotBuild(f"{found} missing: run make e2e")
    return found


def build() -> None:
    """Builds the missing binaries and prints its progress. Raises CannotBuild."""
    missing = {name: part for name, part in PARTS.items() if not _path(name).is_file()}
    if not missing:
        return
    print(f"Building {', '.join(missing)} into {cache_home()}")
    print("Once, until the pins change: all together take ten minutes or more on two cores")
    for name, part in missing.items():
        began = time.monotonic()
        print(f"  {name} ...", end=" ", flush=True)
        _make(name, part)
        print(f"{time.monotonic() - began:.0f} s", flush=True)


def _path(name: str) -> Path:
    if not (folder := os.environ.get("PREBUILT")):
        return PARTS[name].cache / name
    if not any(Path(folder, part).is_file() for part in PARTS):
        raise CannotBuild(f"PREBUILT is {folder}, which has none of {', '.join(PARTS)}: correct or unset it")
    given = Path(folder, name).absolute()
    return given if given.is_file() else PARTS[name].cache / name


def _make(name: str, part: Part) -> None:
    """Builds a binary under a temporary name, so that an interrupted build leaves no incomplete file."""
    part.cache.mkdir(parents=True, exist_ok=True)
    draft = part.cache / f".{name}.{os.getpid()}"
    command = ["go", "build", "-trimpath", QUICK, "-ldflags", " ".join(_flags()), "-o", str(draft), part.package]
    done = subprocess.run(command, cwd=part.module, env=os.environ | GO, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        last = (done.stderr.strip() or done.stdout.strip()).splitlines()[-3:]
        raise CannotBuild(f"go build {part.package} failed: {' / '.join(last)}")
    draft.replace(part.cache / name)


def _flags() -> Iterator[str]:
    yield from ("-s", "-w")
    for package in ("k8s.io/component-base/version", "k8s.io/client-go/pkg/version"):
        for name, value in STAMPS.items():
            yield f"-X {package}.{name}={value}"


def cache_home() -> Path:
    return Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "aruba-cloud-operator"


def _go_version() -> bytes:
    if shutil.which("go") is None:
        raise CannotBuild(NO_GO)
    asked = subprocess.run(["go", "env", "GOVERSION"], capture_output=True, check=False, cwd=HERE)
    if asked.returncode != 0:  # too old for these modules, and unable to download a newer version
        raise CannotBuild(f"{NO_GO}: {asked.stderr.decode().strip().splitlines()[-1]}")
    return asked.stdout


if __name__ == "__main__":
    try:
        build()
    except CannotBuild as fault:
        sys.exit(str(fault))
