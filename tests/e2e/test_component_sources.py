"""Runs the scenarios about sources with a real API server, Flux's real definitions, and archives behind a socket."""

from __future__ import annotations

import asyncio
import os
import subprocess
from pathlib import Path

import pytest
import yaml

from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import Cluster
from tests.e2e.programs import GO, ORACLES, binary
from tests.support.artifacts import GROUP, KINDS, Flux, listening
from tests.support.component import scenarios_sources as scenarios

pytestmark = pytest.mark.real_time


@pytest.fixture
def definitions() -> list[str]:
    """Generates the definitions of the four kinds from Flux's API module."""
    printed = subprocess.check_output([binary("flux")], cwd=ORACLES["flux"], env=os.environ | GO, text=True)
    found = [yaml.safe_dump(crd) for crd in yaml.safe_load_all(printed) if crd["spec"]["names"]["kind"] in KINDS]
    assert len(found) == len(KINDS)
    return found


async def test_cs_10_to_21(definitions: list[str], cluster: Cluster, tmp_path: Path) -> None:
    """At the end Flux is removed, and all Components can still be deleted."""
    async with listening() as artifacts, real_components(cluster, tmp_path) as user:
        flux = Flux(user, artifacts, definitions)
        await scenarios.flux_comes_later(flux)
        async with asyncio.TaskGroup() as group:
            for scenario in scenarios.WITH_FLUX:
                group.create_task(scenario(flux), name=scenario.__name__)

        for _, plural, _ in KINDS.values():
            await user.delete("CustomResourceDefinition", f"{plural}.{GROUP}")
            await user.until_gone("CustomResourceDefinition", f"{plural}.{GROUP}")
        deleted = await user.client.delete("/apis/core.cs.sap.com/v1alpha1/namespaces/default/components")
        for item in deleted.json()["items"]:
            await user.until_gone("Component", item["metadata"]["name"])
        assert await user.get("ConfigMap", "cs17") is None
