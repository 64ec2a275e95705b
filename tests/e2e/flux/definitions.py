"""Flux's real CRDs and other manifests, as its command prints them."""

from __future__ import annotations

import subprocess
from functools import cache

import yaml

from tests.e2e.programs import binary


@cache
def flux_installation() -> list[dict]:
    printed = subprocess.check_output([binary("flux"), "install", "--export"])
    return list(yaml.load_all(printed, yaml.CSafeLoader))


def flux_definitions(*kinds: str) -> list[str]:
    """Returns the CRD of each kind as YAML."""
    crds = {
        obj["spec"]["names"]["kind"]: obj for obj in flux_installation() if obj["kind"] == "CustomResourceDefinition"
    }
    return [yaml.safe_dump(crds[kind]) for kind in kinds]
