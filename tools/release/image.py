"""`make image`: builds the image with an installed container engine, or says what is missing."""

from __future__ import annotations

import re
import shutil
import subprocess
import sys
import tomllib
from collections.abc import Callable, Sequence
from pathlib import Path
from types import MappingProxyType

PROBES = MappingProxyType({"docker": ("version",), "podman": ("info",), "buildah": ("info",)})
"""Engines in the order of preference, each with a command that fails if it cannot build."""
_PLATFORM = re.compile(r"linux/\w+(/\w+)?")
"""One platform. With several, podman and buildah would give the tag to only one of the images."""

FindProgram = Callable[[str], str | None]


def build_image(
    root: Path,
    tag: str,
    base: str | None = None,
    find: FindProgram = shutil.which,
    *,
    operator: str = "aruba",
    platform: str = "",
) -> int:
    """Builds the image. Returns 0, 1 if the build fails, or 2 with one line if it cannot start."""
    if platform and not _PLATFORM.fullmatch(platform):
        print(f"image: PLATFORM is {platform}: name one platform, such as linux/amd64 or linux/arm64", file=sys.stderr)
        return 2
    engine, reason = find_engine(find)
    if engine is None:
        print(f"image: {reason}", file=sys.stderr)
        return 2
    argv = build_command(engine, root, tag, base, operator, platform=platform)
    print(f"image: {' '.join(argv)}", flush=True)
    has_failed = subprocess.run(argv, check=False).returncode != 0
    if has_failed and platform:
        advice = f"install QEMU's user-mode emulation, or build on a machine with {platform}"
        print(f'image: the build failed. If the error above is "exec format error", {advice}', file=sys.stderr)
    return int(has_failed)


def push_images(
    root: Path,
    registry: str,
    base: str | None = None,
    find: FindProgram = shutil.which,
    platform: str = "",
    *,
    tag: str = "",
) -> int:
    """Builds both images and pushes them under the names that `install --registry` expects. Returns the exit code.

    With a `tag`, the version's tag is left alone, so that the running installation keeps its image.
    """
    if not registry:
        print("images: name your registry, as in: make images REGISTRY=registry.example/team", file=sys.stderr)
        return 2
    version = tomllib.loads((root / "pyproject.toml").read_text("utf-8"))["project"]["version"]
    for operator, name in (("aruba", "aruba-cloud-operator"), ("component", "component-operator")):
        image = f"{registry.rstrip('/')}/{name}:{tag or version}"
        if code := build_image(root, image, base, find, operator=operator, platform=platform):
            return code
        if subprocess.run([str(find_engine(find)[0]), "push", image], check=False).returncode:
            print(f"images: cannot push {image}: log in to the registry, and run the command again", file=sys.stderr)
            return 1
    return 0


def find_engine(find: FindProgram = shutil.which) -> tuple[str | None, str]:
    """Returns the path of a working engine, or None and the reason."""
    failures = []
    for name, probe_args in PROBES.items():
        path = find(name)
        if path is None:
            continue
        problem = _probe_engine([path, *probe_args])
        if problem is None:
            return path, ""
        failures.append(f"{name} is installed but does not answer ({problem})")
    if failures:
        return None, f"{'; '.join(failures)}: start it, or install podman or buildah, which need no daemon"
    return None, f"no container engine is installed: install one of {', '.join(PROBES)}"


def _probe_engine(argv: Sequence[str]) -> str | None:
    """Returns None if the engine works, otherwise its error message."""
    try:
        process = subprocess.run(argv, capture_output=True, text=True, timeout=30, check=False)
    except (OSError, subprocess.TimeoutExpired) as error:
        return type(error).__name__
    if process.returncode == 0:
        return None
    lines = (process.stderr or process.stdout).strip().splitlines()
    return lines[-1][:200] if lines else f"exit {process.returncode}"


def build_command(
    engine: str, root: Path, tag: str, base: str | None, operator: str, *, platform: str = ""
) -> list[str]:
    """Returns a build command that all three engines accept. Without `platform`, they build for their own."""
    version = tomllib.loads((root / "pyproject.toml").read_text("utf-8"))["project"]["version"]
    build_args = {"VERSION": version, "REVISION": read_revision(root), **({"BASE": base} if base else {})}
    if operator == "component":
        build_args["REQUIREMENTS"] = "runtime-component"
        build_args["TITLE"] = "component-operator"
        build_args["DESCRIPTION"] = "The Kubernetes operator for Helm charts, kustomizations and YAML"
    arguments = [word for name, value in build_args.items() for word in ("--build-arg", f"{name}={value}")]
    if platform:
        arguments += ["--platform", platform]
    return [engine, "build", "--file", str(root / "Containerfile"), *arguments, "--tag", tag, str(root)]


def read_revision(root: Path) -> str:
    """Returns the commit, with a mark if files have changed, or "unknown" outside of a repository."""
    try:
        argv = ["git", "-C", str(root), "describe", "--always", "--dirty", "--abbrev=40", "--exclude=*"]
        process = subprocess.run(argv, capture_output=True, text=True, timeout=30, check=False)
    except (OSError, subprocess.TimeoutExpired):
        return "unknown"
    return process.stdout.strip() or "unknown"
