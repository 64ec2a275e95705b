"""Reads the repositories of `helm repo add`. Helm's library ignores that file, unlike the logins for OCI registries."""

import sys
from collections.abc import Mapping, Sequence
from pathlib import Path

from pydantic import BaseModel, Field, TypeAdapter, ValidationError

from hooks.common.parsing.documents import read_map
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.files import read_file
from hooks.component.render.fault import BadInput


class HelmRepository(BaseModel):
    """An entry of repositories.yaml."""

    name: str = ""
    url: str = ""
    username: str = ""
    password: str = Field("", repr=False)
    pass_credentials_all: bool = False
    insecure_skip_tls_verify: bool = False
    caFile: str = ""  # noqa: N815 - Helm's name
    certFile: str = ""  # noqa: N815 - Helm's name


def read_repositories(environ: Mapping[str, str]) -> list[HelmRepository]:
    """Raises `BadInput`, which quotes nothing from the file."""
    file = _find_file(environ)
    try:
        entries = read_map(str(file), read_file(file)).get("repositories") if file.exists() else None
        return TypeAdapter(list[HelmRepository]).validate_python(entries or [])
    except (InvalidFileError, ValidationError, OSError):
        raise BadInput(f"cannot read Helm's repositories from {file}: correct that file, or move it away") from None


def find_by_url(repositories: Sequence[HelmRepository], url: str) -> HelmRepository | None:
    """Returns the innermost repository that has this URL, or a URL above it."""
    above = (entry for entry in repositories if entry.url and f"{url}/".startswith(f"{entry.url.rstrip('/')}/"))
    return max(above, key=lambda entry: len(entry.url), default=None)


def _find_file(environ: Mapping[str, str]) -> Path:
    """Returns the path that `helm env HELM_REPOSITORY_CONFIG` prints."""
    default = Path.home() / ("Library/Preferences" if sys.platform == "darwin" else ".config")
    home = environ.get("HELM_CONFIG_HOME") or Path(environ.get("XDG_CONFIG_HOME") or default, "helm")
    return Path(environ.get("HELM_REPOSITORY_CONFIG") or Path(home, "repositories.yaml"))
