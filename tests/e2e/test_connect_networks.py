"""Follows docs/how-to/connect-networks.md on a real cluster with a real Helm."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.e2e.pages import nothing, walk
from tests.e2e.site import site
from tests.e2e.test_install import BUNDLED, FIRST_PART
from tests.e2e.test_install import PAGE as INSTALL
from tests.support.pages import steps

pytestmark = pytest.mark.real_time

PAGE = "docs/how-to/connect-networks.md"
[BINDING] = [step.text for step in steps("docs/how-to/databases.md") if "create rolebinding" in step.text]
BOTH = "sed 's|remoteCIDR|localCIDR: 10.1.1.0/24, &|; s/^metadata: {name: /&new-/' office.yaml"


@pytest.mark.sample(0)
async def test_two_vpcs_and_an_office(tmp_path: Path) -> None:
    async with site(tmp_path) as here:
        here.keys()
        instead = {"make image": nothing, "podman push": nothing}
        sections = [*FIRST_PART, "4. A first VPC"]
        await walk(here, INSTALL, sections, instead, lambda _, text: here.with_cloud(text) if BUNDLED in text else text)
        printed = await walk(here, PAGE, ["Enable the kinds", "Two VPCs"])
        await here.sh(BINDING)
        printed += await walk(here, PAGE, ["An office over VPN"])
        assert "Warning" not in printed
        address = await here.sh("kubectl get elasticip office -o jsonpath={.status.address}")
        assert address.strip() in await here.sh("kubectl get vpntunnel office")
        made = {row["kind"] for row in await here.resources()}
        assert {"VPCPeering", "VPCPeeringRoute", "VPNTunnel", "VPNRoute"} <= made
        refusal = await here.sh(f"{BOTH} | kubectl apply --dry-run=server -f -", fails=True)
        assert "set either subnetReference or localCIDR" in refusal

        await here.sh("kubectl delete project.arubacloud.com first --timeout=300s")
        assert await here.resources() == []
