"""Builds kustomize from its Go module for the Component operator's image, and updates the pins of that build.

The Go project publishes its toolchains as modules too. So the build needs no second base image, and everything that it
downloads is pinned by hash in requirements/kustomize.
"""

import hashlib
import json
import os
import platform
import re
import shutil
import subprocess
import sys
from argparse import ArgumentParser
from base64 import b64encode
from pathlib import Path
from tempfile import TemporaryDirectory, TemporaryFile
from types import MappingProxyType
from urllib.request import urlopen
from zipfile import BadZipFile, ZipFile

from tools.go.modules import GoModule, read_modules

MODULE = "sigs.k8s.io/kustomize/kustomize/v5"
TOOLCHAIN = "golang.org/toolchain"
PINS = Path("requirements/kustomize")
TOOLCHAIN_DOWNLOADS = "https://go.dev/dl/mod"
"""Where the Go project publishes its toolchains. Without GOPROXY, the toolchain's own default serves the sources."""
ARCHITECTURES = MappingProxyType({"x86_64": "amd64", "aarch64": "arm64"})
"""Go's name for each type of machine."""


class BuildError(Exception):
    """Kustomize cannot be built as it is pinned. The message says what to do."""


def build(pins: Path, output: Path, proxy: str) -> None:
    """Builds kustomize for this Linux machine, and checks that the bill of materials describes it."""
    with TemporaryDirectory() as scratch:
        go = _download_toolchain(pins, proxy or TOOLCHAIN_DOWNLOADS, Path(scratch))
        settings = {
            "GOROOT": str(go.parents[1]),
            "GOTOOLCHAIN": "local",
            "GOPROXY": proxy,
            "GOMODCACHE": f"{scratch}/modules",
            "GOCACHE": f"{scratch}/cache",
        }
        _compile(str(go), pins, output, settings)
    if read_modules(output) != read_pinned_modules(pins):
        raise BuildError(f"the program has other modules than {pins / 'modules.txt'}: run `make kustomize-pins`")


def update_pins(pins: Path) -> None:
    """Derives go.sum, toolchain.sum and modules.txt from go.mod. Go verifies new hashes with its checksum database."""
    settings = {"GOTOOLCHAIN": f"go{read_go_version(pins)}"}
    _run(["go", "mod", "tidy"], pins, settings)
    with TemporaryDirectory() as scratch:
        lines = []
        for machine in ARCHITECTURES:
            version = toolchain_version(pins, machine)
            report = _run(["go", "mod", "download", "-json", f"{TOOLCHAIN}@{version}"], Path(scratch), settings)
            lines.append(f"{TOOLCHAIN} {version} {json.loads(report)['Sum']}\n")
        program = Path(scratch, "kustomize")
        _compile("go", pins, program, settings)
        modules = read_modules(program)
    (pins / "toolchain.sum").write_text("".join(lines), "utf-8")
    (pins / "modules.txt").write_text("".join(f"{module}\n" for module in modules), "utf-8")


def read_pinned_modules(pins: Path) -> list[GoModule]:
    """Returns the modules in the program. go.mod also has modules that a build for Linux leaves out."""
    lines = (pins / "modules.txt").read_text("utf-8").splitlines()
    return [GoModule(*line.split()) for line in lines]


def read_go_version(pins: Path) -> str:
    lines = (pins / "go.mod").read_text("utf-8").splitlines()
    return next(line.split()[1] for line in lines if line.startswith("go "))


def toolchain_version(pins: Path, machine: str) -> str:
    """Returns the version of the module that contains the pinned Go for this type of machine."""
    if machine not in ARCHITECTURES:
        raise BuildError(f"no Go toolchain is pinned for {machine}: build for linux/amd64 or linux/arm64")
    return f"v0.0.1-go{read_go_version(pins)}.linux-{ARCHITECTURES[machine]}"


def _download_toolchain(pins: Path, proxy: str, folder: Path) -> Path:
    """Verifies and unpacks the toolchain. Returns the path of `go`."""
    version = toolchain_version(pins, platform.machine())
    first_proxy = re.split("[,|]", proxy)[0].rstrip("/")
    sums = pins / "toolchain.sum"
    with TemporaryFile() as file:
        try:
            with urlopen(f"{first_proxy}/{TOOLCHAIN}/@v/{version}.zip", timeout=120) as response:  # noqa: S310 - GOPROXY may be a file URL
                shutil.copyfileobj(response, file)
            archive = ZipFile(file)
        except (OSError, ValueError, BadZipFile) as error:
            raise BuildError(f"cannot download Go ({error}): try again, or name a module proxy in GOPROXY") from error
        if f"{TOOLCHAIN} {version} {hash_module(archive)}" not in sums.read_text("utf-8").splitlines():
            raise BuildError(f"the hash of {TOOLCHAIN} {version} is not in {sums}: check GOPROXY and the pins")
        archive.extractall(folder)
    root = folder / f"{TOOLCHAIN}@{version}"
    for program in (*root.glob("bin/*"), *root.glob("pkg/tool/*/*")):
        program.chmod(0o755)
    return root / "bin" / "go"


def hash_module(archive: ZipFile) -> str:
    """Returns the hash that go.sum uses. It does not depend on how a proxy has compressed the files."""
    summary = hashlib.sha256()
    for name in sorted(archive.namelist()):
        digest = hashlib.sha256(archive.read(name)).hexdigest()
        summary.update(f"{digest}  {name}\n".encode())
    return f"h1:{b64encode(summary.digest()).decode()}"


def _compile(go: str, pins: Path, output: Path, settings: dict[str, str]) -> None:
    """With -mod=readonly, Go refuses every module whose hash is not in go.sum."""
    flags = ["-mod=readonly", "-buildvcs=false", "-trimpath", "-gcflags=all=-dwarf=false", "-ldflags=-s -w"]
    # The compiler is faster if it collects garbage less often.
    settings = settings | {"CGO_ENABLED": "0", "GOOS": "linux", "GOGC": "400"}
    _run([go, "build", *flags, "-o", str(output.absolute()), MODULE], pins, settings)


def _run(argv: list[str], folder: Path, settings: dict[str, str]) -> bytes:
    environ = os.environ | settings | {"GOWORK": "off"}
    return subprocess.run(argv, cwd=folder, env=environ, stdout=subprocess.PIPE, check=True).stdout


def main() -> None:
    parser = ArgumentParser(prog="python -m tools.go.kustomize")
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("build", help="build the pinned kustomize").add_argument("output", type=Path)
    commands.add_parser("pin", help="update the pins after an edit of go.mod (needs Go)")
    args = parser.parse_args()
    try:
        if args.command == "build":
            build(PINS, args.output, os.environ.get("GOPROXY", ""))
        else:
            update_pins(PINS)
    except (BuildError, OSError, subprocess.CalledProcessError) as error:
        sys.exit(f"kustomize: {error}")


if __name__ == "__main__":
    main()
