from __future__ import annotations

import gzip
import io
import json
from argparse import ArgumentParser
from base64 import b64decode, b64encode
from contextlib import redirect_stderr, redirect_stdout
from pathlib import Path
from typing import NamedTuple

import yaml

from hooks.cli.commands.import_.helm import import_from_helm
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.usage import usage_of
from tests.support.artifacts import pack
from tests.support.component.helm_releases import apply_as_helm, release_secret
from tests.support.component.user import config_map
from tests.support.rendering import InProcessWorker, chart
from tests.support.types import Object


class ImportOutput(NamedTuple):
    code: int
    objects: list[Object]
    stderr: str


async def run_import(user, *arguments: str) -> ImportOutput:
    usage_of("import").add_arguments(parser := ArgumentParser())
    args = parser.parse_args(["--helm", *arguments])
    with redirect_stdout(io.StringIO()) as out, redirect_stderr(io.StringIO()) as err:
        code = await import_from_helm(args, CommandClient(user.client, user.clock), InProcessWorker)
    return ImportOutput(code, list(yaml.safe_load_all(out.getvalue())), err.getvalue())


def with_manifest(secret: Object, manifest: str) -> Object:  # replaces the rendered manifest in a release Secret
    content = json.loads(gzip.decompress(b64decode(b64decode(secret["data"]["release"])))) | {"manifest": manifest}
    return secret | {"data": {"release": b64encode(b64encode(gzip.compress(json.dumps(content).encode()))).decode()}}


async def install_with_subchart(user, folder: Path) -> Path:
    """Installs a release, and returns its chart's archive. Their default values differ, as after --reuse-values."""
    files = chart() | {f"charts/db/{name}": text for name, text in chart(a=config_map("db")).items()}
    installed = release_secret(1, "deployed", files | {"values.yaml": "size: 2"})  # Helm's release Secret
    await apply_as_helm(  # applies objects with Helm's field manager, for the release `app`
        user, config_map("db"), with_manifest(installed, "---\n# Source: app/charts/db/templates/a.yaml\n")
    )
    published = files | {"values.yaml": "size: 1"}
    (archive := folder / "app.tgz").write_bytes(pack({f"app/{name}": text for name, text in published.items()}))
    return archive
