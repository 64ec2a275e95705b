"""Installs the real programs of the end-to-end tests into a cache outside the repository.

The control plane, Helm and Flux come from conda-forge. Go builds the oracles, which are small wrappers of libraries,
or programs that conda-forge lacks. Programs from npm run with a Node.js from conda-forge.
A program in the folder PREBUILT replaces the pinned one. Arguments limit the installation to these programs.

This module needs only the standard library, so it can run before the virtual environment exists.
"""

from __future__ import annotations

import fcntl
import hashlib
import os
import platform
import shutil
import subprocess
import sys
import time
from collections import ChainMap
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from tools.go import kustomize

KUBERNETES = "kubernetes-server==1.34.3"
PACKAGES = {
    "etcd": "etcd==3.4.16",
    "kube-apiserver": KUBERNETES,
    "kube-controller-manager": KUBERNETES,
    "helm": "kubernetes-helm==4.2.0",
    "flux": "flux==2.8.8",
    "actionlint": "actionlint==1.7.12",
}
"""The package of conda-forge that has each program."""
NODE = "kubernetes-node==1.34.3"
NODE_PACKAGES = {"kube-scheduler": KUBERNETES, "kubelet": NODE, "kube-proxy": NODE}
"""Only `make e2e-node` needs these programs, so they are installed only by name."""
_PINS = ChainMap(PACKAGES, NODE_PACKAGES)
_ORACLE_NAMES = ("kstatus", "fluxsubst", "envsubst", "cron", "kubeconform")
ORACLES = {name: Path(__file__).parent / "oracles" / name for name in _ORACLE_NAMES}
"""The Go module of each oracle. A module without a main.go names its program with the directive `tool`."""
NODEJS = "nodejs==24.16.0"
NPM_PROJECTS = {lock.parent.name: lock.parent for lock in sorted(Path(__file__).parent.glob("npm/*/package-lock.json"))}
"""The folder that pins each program from npm. It has the name of the program."""
NAMES = (*PACKAGES, *ORACLES, *NPM_PROJECTS)
KUSTOMIZE_PINS = Path(__file__).parents[2] / kustomize.PINS
GO = {
    "CGO_ENABLED": "0",
    # Without debug data and inlining, the compiler needs much less time.
    "GOFLAGS": "-mod=readonly -buildvcs=false -trimpath '-gcflags=all=-dwarf=false -l' '-ldflags=-s -w'",
    "GOWORK": "off",
    "GOGC": "400",
}
_NPM_LAUNCHER = """#!/bin/sh
folder=$(dirname "$0")
PATH="$folder/nodejs/bin:$PATH" exec "$folder/node_modules/.bin/{name}" "$@"
"""


class Unavailable(Exception):
    """The message says in one line why a program is missing, and what to do."""


def binary(name: str) -> Path:
    """Returns the path of a program. Raises Unavailable if it is missing."""
    found = _path(name)
    if not found.is_file():
        raise Unavailable(f"{found} is missing: run make e2e")
    return found


def install(names: Sequence[str] = NAMES) -> None:
    """Installs those of the programs that are missing, and prints its progress. Raises Unavailable."""
    if unknown := [name for name in names if name not in (*NAMES, *NODE_PACKAGES)]:
        raise Unavailable(f"{unknown[0]} is unknown: choose from {', '.join((*NAMES, *NODE_PACKAGES))}")
    with _locked_draft_folder() as draft:
        missing = [name for name in names if not _path(name).is_file()]
        packaged = [name for name in missing if name in _PINS]
        oracles = [name for name in missing if name in ORACLES]
        from_npm = [name for name in missing if name in NPM_PROJECTS]
        _check_tools([*packaged, *from_npm], oracles)
        if packaged:
            with _timed(f"Installing {', '.join(packaged)} from conda-forge"):
                _download(packaged, draft)
        for name in oracles:
            with _timed(f"Building the oracle {name}"):
                package = "." if (ORACLES[name] / "main.go").exists() else "tool"
                _run(["go", "build", "-o", str(draft / name), package], ORACLES[name], GO)
                _move_into_cache(draft / name)
        for name in from_npm:
            with _timed(f"Installing {name} from npm"):
                _install_from_npm(name, draft)


def go_proxy() -> Path:
    """Returns a module proxy in a folder, with all that the image needs to build kustomize. Raises Unavailable."""
    folder = cache_home() / "go-modules" / hashlib.sha256((KUSTOMIZE_PINS / "go.mod").read_bytes()).hexdigest()[:16]
    with _locked_draft_folder() as draft:
        if folder.exists():
            return folder
        if shutil.which("go") is None:
            raise Unavailable("Cannot get the sources of kustomize: install Go 1.26 or newer")
        environ = {"GOMODCACHE": str(draft), "GOFLAGS": "-modcacherw", "GOTOOLCHAIN": "auto", "GOWORK": "off"}
        version = kustomize.toolchain_version(KUSTOMIZE_PINS, platform.machine())
        with _timed("Downloading the sources of kustomize"):
            _run(["go", "mod", "download", f"{kustomize.TOOLCHAIN}@{version}"], draft, environ)
            _run(["go", "mod", "download"], KUSTOMIZE_PINS, environ)
        folder.parent.mkdir(exist_ok=True)
        return (draft / "cache/download").rename(folder)


def cache_home() -> Path:
    return Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache").absolute() / "aruba-cloud-operator"


def _path(name: str) -> Path:
    if not (folder := os.environ.get("PREBUILT")):
        return _cached(name)
    if not any(Path(folder, item).is_file() for item in NAMES):
        raise Unavailable(f"PREBUILT is {folder}, which has none of {', '.join(NAMES)}: correct or unset it")
    given = Path(folder, name).absolute()
    return given if given.is_file() else _cached(name)


def _cached(name: str) -> Path:
    """Returns the place of a program in the cache. Another pin or another source leads to another folder."""
    if name in _PINS:
        return cache_home() / _PINS[name].replace("==", "/") / name
    if name in NPM_PROJECTS:
        sources = NODEJS.encode() + (NPM_PROJECTS[name] / "package-lock.json").read_bytes()
    else:
        sources = b"\0".join(file.read_bytes() for file in sorted(ORACLES[name].glob("*go*")))
    return cache_home() / name / hashlib.sha256(sources).hexdigest()[:16] / name


def _check_tools(packaged: list[str], oracles: list[str]) -> None:
    """Names all missing tools in one message, before the first download."""
    needs = [(packaged, "micromamba", "micromamba"), (oracles, "go", "Go 1.26 or newer")]
    if lacking := [(names, title) for names, tool, title in needs if names and shutil.which(tool) is None]:
        programs = ", ".join(name for names, _ in lacking for name in names)
        tools = " and ".join(title for _, title in lacking)
        raise Unavailable(f"Cannot get {programs}: install {tools}, or name their folder with PREBUILT=FOLDER")


def _download(names: list[str], draft: Path) -> None:
    """Takes only the programs out of their packages. They need no library but the system's."""
    _create_environment(draft / "prefix", ["--no-deps", *sorted({_PINS[name] for name in names})], draft)
    for name in names:
        _move_into_cache(draft / "prefix" / "bin" / name)


def _create_environment(prefix: Path, arguments: list[str], draft: Path) -> None:
    words = ["micromamba", "create", "--yes", "--quiet", "--override-channels", "--channel=conda-forge"]
    _run([*words, f"--root-prefix={draft / 'root'}", f"--prefix={prefix}", "--always-copy", *arguments], draft, {})


def _install_from_npm(name: str, draft: Path) -> None:
    """Builds a folder with Node.js, the locked packages and a launcher. No script of a package runs."""
    folder = shutil.copytree(NPM_PROJECTS[name], draft / name)
    _create_environment(folder / "nodejs", [NODEJS], draft)
    environ = {"PATH": f"{folder / 'nodejs/bin'}{os.pathsep}{os.environ['PATH']}"}
    _run(["npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund", "--no-update-notifier"], folder, environ)
    (folder / name).write_text(_NPM_LAUNCHER.format(name=name))
    (folder / name).chmod(0o755)
    target = _cached(name).parent
    target.parent.mkdir(exist_ok=True)
    folder.rename(target)


def _run(words: list[str], folder: Path, environ: dict[str, str]) -> None:
    done = subprocess.run(words, cwd=folder, env=os.environ | environ, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        last = (done.stderr.strip() or done.stdout.strip()).splitlines()[-5:]
        raise Unavailable(f"{words[0]} {words[1]} failed: {' / '.join(line.strip() for line in last)}")


def _move_into_cache(file: Path) -> None:
    """Moves a complete program into the cache in one step, so that an interrupted run leaves no part of one."""
    target = _cached(file.name)
    target.parent.mkdir(parents=True, exist_ok=True)
    file.replace(target)


@contextmanager
def _locked_draft_folder() -> Iterator[Path]:
    """Waits for other installations, and returns an empty folder. It removes what a killed run has left."""
    folder = cache_home() / "draft"
    folder.parent.mkdir(parents=True, exist_ok=True)
    with folder.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir()
        try:
            yield folder
        finally:
            shutil.rmtree(folder, ignore_errors=True)


@contextmanager
def _timed(title: str) -> Iterator[None]:
    began = time.monotonic()
    print(f"{title} (once, until the pins change)", flush=True)
    yield
    print(f"  {time.monotonic() - began:.0f} s", flush=True)


if __name__ == "__main__":
    try:
        install(sys.argv[1:] or NAMES)
        if not sys.argv[1:] and sys.platform == "linux" and shutil.which("go"):  # with PREBUILT, Go is optional
            go_proxy()
    except Unavailable as fault:
        sys.exit(str(fault))
