"""Flux's real CRDs and other manifests, as its command prints them."""

from __future__ import annotations

import os
import subprocess
from functools import cache
from pathlib import Path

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


def newest_definition(kind: str) -> tuple[dict, bool]:
    """Returns the CRD of a real controller if a variable names it, and whether it is that of the pinned `flux`."""
    controller = {"Kustomization": "KUSTOMIZE", "HelmRelease": "HELM"}.get(kind, "SOURCE")
    path = os.environ.get(f"{controller}_CONTROLLER_CRDS")
    crds = yaml.safe_load_all(Path(path).read_text() if path else flux_definitions(kind)[0])
    return next(crd for crd in crds if crd and crd["spec"]["names"]["kind"] == kind), not path
