"""Knows how this package was installed: where its files are, and which command adds an extra to it.

No command here asks an index for this package. It is not published, so anybody could put something under its name.
"""

import json
import re
import sys
from importlib.metadata import Distribution, distributions
from pathlib import Path
from shlex import join
from urllib.parse import unquote, urlsplit

import hooks

DISTRIBUTION = "aruba-cloud-operator"
PACKAGE = Path(hooks.__file__).parent
DEMO_FILES = PACKAGE / "cli" / "demo"
"""The manifests of the demos. `manifests examples` writes them under this path, so the folder must keep its name."""


def data_root() -> Path:
    """Returns the folder with the CRDs and charts: a checkout, or the copy that pyproject.toml puts in a wheel."""
    return PACKAGE / "carried" if (PACKAGE / "carried").is_dir() else PACKAGE.parent


def install_command(extra: str, package: Path = PACKAGE, prefix: Path = Path(sys.prefix)) -> str:
    """Returns the shell command that adds an extra to the environment in `prefix`."""
    config = prefix / "pyvenv.cfg"
    by_uv = config.is_file() and re.search(rb"(?m)^uv *=", config.read_bytes())  # such an environment has no pip
    python = sys.executable if prefix == Path(sys.prefix) else str(prefix / "bin" / "python")
    pip = ["uv", "pip", "install", "--python", python] if by_uv else [python, "-m", "pip", "install"]
    by_pipx, uv_tool = (prefix / "pipx_metadata.json").exists(), (prefix / "uv-receipt.toml").exists()
    dist = next(iter(distributions(name=DISTRIBUTION, path=[str(package.parent)])), None)
    origin = _install_source(dist, extra) if dist else None
    if origin is None:
        lock_file = str(package.parent / "requirements" / f"{extra}.txt")
        needs = _extra_requirements(dist, extra) if dist else ["--requirement", lock_file]
        return join(["pipx", "runpip", prefix.name, "install", *needs] if by_pipx else [*pip, *needs])
    if by_pipx or uv_tool:
        return join([*(["pipx"] if by_pipx else ["uv", "tool"]), "install", "--force", origin])
    return join([*pip, origin])


def _install_source(dist: Distribution, extra: str) -> str | None:
    """Returns the folder, wheel or URL that the installer has recorded, unless it is gone."""
    record = json.loads(dist.read_text("direct_url.json") or "{}")
    url, git = record.get("url", ""), record.get("vcs_info")
    path = Path(unquote(urlsplit(url).path), record.get("subdirectory", "")) if url.startswith("file:") else None
    if not url or (path and not git and not path.exists()):
        return None
    if path and not git:
        return f"{path}[{extra}]"
    if git:
        url = url.replace("file:///", "file://localhost/", 1)  # pip 23 refuses a URL without a host after a name
        url = f"{git['vcs']}+{url}@{git['commit_id']}"
    folder = f"#subdirectory={record['subdirectory']}" if "subdirectory" in record else ""
    return f"{DISTRIBUTION}[{extra}] @ {url}{folder}"


def _extra_requirements(dist: Distribution, extra: str) -> list[str]:
    lines = (line.partition(";") for line in dist.requires or ())
    return [spec.strip() for spec, _, marker in lines if re.search(rf"extra == ['\"]{extra}['\"]", marker)]


def check_checkout(root: Path) -> bool:
    """Says whether a folder is the root of a checkout. If not, it prints what to do."""
    if not (found := (root / "hooks" / "aruba" / "kinds").is_dir()):
        advice = "run this command in the checkout's root, or pass --root"
        print(f"{root.resolve()} is not a checkout of the operator: {advice}", file=sys.stderr)
    return found
