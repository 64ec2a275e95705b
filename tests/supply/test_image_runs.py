"""Runs the image's contents without a container engine: the installed wheel, read-only and without privileges."""

from __future__ import annotations

import asyncio
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from importlib.metadata import packages_distributions
from pathlib import Path

import pytest
from packaging.utils import canonicalize_name

from hooks.common.http import AsyncClient
from tests.supply.containerfile import stages
from tests.supply.wheel import ROOT, build_wheel, install, read_url, write_mounted_files
from tools.release.pins import read_pins

pytestmark = pytest.mark.sweep

CONTAINERFILE = (ROOT / "Containerfile").read_text("utf-8")
RUNTIME_STAGE = stages(CONTAINERFILE)[1][-1]  # the last stage of the build


@contextmanager
def read_only(folder: Path) -> Iterator[None]:
    """Makes everything in the folder read-only until the end of the test."""
    everything = [folder, *(path for path in folder.rglob("*") if not path.is_symlink())]
    modes = {path: path.stat().st_mode for path in everything}
    for path, mode in modes.items():
        path.chmod(mode & 0o7555)  # removes the write permissions
    try:
        yield
    finally:
        for path, mode in modes.items():
            path.chmod(mode)


def unprivileged(python: Path) -> list[str]:
    """Returns a command prefix that removes root's rights, so that read-only files are really protected.

    It switches to the image's user if that user can reach Python. Otherwise it keeps root without capabilities.
    """
    setpriv = shutil.which("setpriv")
    if os.geteuid() != 0 or setpriv is None:
        return []
    user, group = RUNTIME_STAGE.all("USER")[-1].split(":")  # the argument of the last USER instruction
    other = [setpriv, f"--reuid={user}", f"--regid={group}", "--clear-groups", "--no-new-privs"]
    probe = f"import hooks, sys; sys.exit(sys.base_prefix != {sys.base_prefix!r})"
    if subprocess.run([*other, python, "-c", probe], cwd="/", capture_output=True, check=False).returncode == 0:
        return other
    return [setpriv, "--no-new-privs", "--bounding-set=-all", "--inh-caps=-all"]


def cannot_write(command_prefix: list[str], python: Path, file: Path) -> bool:
    words = [*command_prefix, python, "-c", f"open({str(file)!r}, 'w')"]
    return subprocess.run(words, capture_output=True, check=False).returncode != 0


def mtimes_and_sizes(*folders: Path) -> dict[str, tuple[int, int]]:
    found = [path for folder in folders for path in [folder, *folder.rglob("*")]]
    return {str(path): (path.lstat().st_mtime_ns, path.lstat().st_size) for path in found}


@pytest.fixture
def public_folder():
    """A folder that other users can enter, unlike pytest's own."""
    with tempfile.TemporaryDirectory() as name:
        Path(name).chmod(0o755)
        yield Path(name)


@pytest.mark.real_time
async def test_the_wheel_runs_read_only(public_folder):
    tree, mounts = public_folder / "tree", public_folder / "mounts"
    mounts.mkdir()
    python = install(tree, build_wheel(public_folder / "wheel"))
    words = [RUNTIME_STAGE.words("CMD")[0], *write_mounted_files(mounts)]  # `serve` and its arguments
    environ = {**RUNTIME_STAGE.pairs("ENV"), "TMPDIR": str(mounts / "temporary")}
    with read_only(tree), read_only(mounts):
        command_prefix = unprivileged(python)
        stays_root = os.geteuid() == 0 and not command_prefix  # root can always write
        assert cannot_write(command_prefix, python, tree / "x") or stays_root, "the tree is not read-only"
        (tree / "x").unlink(missing_ok=True)
        before = mtimes_and_sizes(tree, mounts)
        script = tree / "bin" / RUNTIME_STAGE.words("ENTRYPOINT")[0]
        process = await asyncio.create_subprocess_exec(
            *command_prefix, script, *words, env=environ, cwd="/", stderr=asyncio.subprocess.PIPE
        )
        try:
            url = await read_url(process)
            async with AsyncClient(base_url=url, timeout=10) as client:
                assert (await client.get("/healthz")).status_code == 200
                assert (await client.get("/readyz")).status_code == 200
                assert (await client.post("/v2/projects/sync", content=b"{}")).status_code in {400, 401, 403}
            process.terminate()
            async with asyncio.timeout(10):
                await process.communicate()
        finally:
            if process.returncode is None:
                process.kill()
                await process.communicate()
        assert process.returncode == 0
        assert mtimes_and_sizes(tree, mounts) == before


IMPORT_MODULES = """
import json, pkgutil, sys
from importlib import import_module
from types import ModuleType

packages, lacking = json.loads(sys.argv[1])

class ImportBlocker:
    def find_spec(self, name, path=None, target=None):
        if any(f"{name}.".startswith(f"{other}.") for other in lacking):
            raise ModuleNotFoundError(f"the image has no {name}", name=name)

sys.meta_path.insert(0, ImportBlocker())
sys.modules["cel.cli"] = ModuleType("cel.cli")  # as in a render worker
for package in map(import_module, packages):
    for found in pkgutil.walk_packages(getattr(package, "__path__", ()), f"{package.__name__}."):
        import_module(found.name)
"""
"""Imports packages with all their modules, while other packages cannot be imported."""
SERVER_PACKAGES = "__main__ cli.commands.serve common kube server"
IMAGES = {
    "runtime": "aruba.operator aruba.cloud aruba.credentials aruba.engine aruba.schedules",
    "runtime-component": "cli.commands.finalizers component.operator component.controllers component.engine "
    "component.render component.sources component.stored",
}
"""For the list of pins of each image, the packages that its Pods can need."""


def removed_packages(pins: str) -> list[str]:
    """Returns the packages of this project that the Containerfile removes from an image."""
    everywhere, for_component, for_aruba = re.findall(r"rm -r ((?:hooks/\w[\w/]* ?)+)", CONTAINERFILE)
    return f"{everywhere} {for_aruba if pins == 'runtime' else for_component}".replace("/", ".").split()


@pytest.mark.core
@pytest.mark.parametrize("pins", IMAGES)
def test_an_operator_needs_only_the_packages_of_its_image(pins):
    """The test above has all packages of the test environment."""
    pinned = {pin.name for pin in read_pins(ROOT / "requirements" / f"{pins}.txt").pins}
    owners = {
        name: {canonicalize_name(o) for o in distributions} for name, distributions in packages_distributions().items()
    }
    lacking = [name for name, distributions in owners.items() if name.isidentifier() and not distributions & pinned]
    lacking = [name for name in lacking if name != "hooks"] + removed_packages(pins)
    assert {"rich", "pytest", "hooks.fakes"} <= set(lacking)  # examples that show that the list is right
    packages = [f"hooks.{name}" for name in f"{SERVER_PACKAGES} {IMAGES[pins]}".split()]
    command = [sys.executable, "-c", IMPORT_MODULES, json.dumps([packages, lacking])]
    result = subprocess.run(command, cwd=ROOT, check=False, capture_output=True, text=True)
    assert result.returncode == 0, result.stderr
