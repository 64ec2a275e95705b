"""The files of docs/reference/samples, and the Secrets that they name."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Iterator
from pathlib import Path

import yaml

from tests.support.databases import PASSWORD, valid_password
from tests.support.system import System
from tests.support.types import Object

SAMPLES_FOLDER = Path(__file__).parents[2] / "docs" / "reference" / "samples"


def all_samples() -> list[Object]:
    return [yaml.safe_load(file.read_text()) for file in sorted(SAMPLES_FOLDER.glob("*.yaml"))]


def sample_secrets() -> list[Object]:
    keys = {key["name"]: key["key"] for item in all_samples() for key in _secret_keys(item["spec"])}
    base = {"apiVersion": "v1", "kind": "Secret", "type": PASSWORD}
    value = b64encode(valid_password().encode()).decode()
    return [base | {"metadata": {"name": name}, "data": {key: value}} for name, key in keys.items()]


def _secret_keys(spec: Object) -> Iterator[Object]:
    for name, value in spec.items():
        if name == "secretKeyRef":
            yield value
        elif isinstance(value, dict):
            yield from _secret_keys(value)


async def create_sample_secrets(system: System) -> None:
    await system.ensure_namespace("default")
    for secret in sample_secrets():
        (await system.kube.post("/api/v1/namespaces/default/secrets", json=secret)).raise_for_status()
