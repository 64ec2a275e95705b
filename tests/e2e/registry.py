"""Runs Debian's OCI registry on loopback."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import bcrypt

from tests.e2e.controlplane.processes import background_process
from tests.support.waiting import until_blocking


@contextmanager
def running_registry(folder: Path, login: tuple[str, str] | None = None) -> Iterator[str]:
    """Yields the host of the registry. With `login`, it needs this user and password."""
    config, log, users = folder / "registry.yaml", folder / "registry.log", folder / "registry.users"
    storage = {"filesystem": {"rootdirectory": str(folder / "registry")}}
    settings = {"version": "0.1", "storage": storage, "http": {"addr": "127.0.0.1:0"}}
    if login:
        users.write_text(f"{login[0]}:{bcrypt.hashpw(login[1].encode(), bcrypt.gensalt(rounds=4)).decode()}\n")
        settings["auth"] = {"htpasswd": {"realm": "tests", "path": str(users)}}
    config.write_text(json.dumps(settings))
    with background_process(["docker-registry", "serve", config], log):
        yield until_blocking(lambda: re.search(r"listening on ([0-9.:]+)", log.read_text()), describe=log.read_text)[1]
