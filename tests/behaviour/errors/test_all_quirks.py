"""The tutorial and the demo reach their end on a cloud that has all plausible quirks together."""

from __future__ import annotations

import re

import pytest
import yaml

from tests.support import kinds
from tests.support.checks import assert_no_leftovers, is_settled
from tests.support.pages import TOP
from tests.support.plausible_quirks import plausible_quirks
from tests.support.system import running_system


def tutorial() -> str:
    text = (TOP / "docs/cloud/tutorial.md").read_text()
    blocks = re.findall(r"^(apiVersion:.*?)^(?:```|YAML)$", text, re.DOTALL | re.MULTILINE)
    return "---\n".join(blocks).replace("$(cat website-key.pub)", kinds.subject("KeyPair")["spec"]["value"])


def demo() -> str:
    return (TOP / "hooks/cli/demo/shop.yaml").read_text()


@pytest.mark.sample(3)
@pytest.mark.parametrize("more", [{}, {"thinCreate": "noBody"}, {"projectPreset": True}], ids=str)
@pytest.mark.parametrize("manifests", [tutorial, demo])
async def test_a_stack_is_created_once_changed_and_deleted(manifests, more: dict) -> None:
    items = list(filter(None, yaml.safe_load_all(manifests())))
    names = {item["kind"]: item["metadata"]["name"] for item in items}

    async def all_ready() -> bool:
        return all(map(is_settled, await system.objects()))

    async with running_system() as system:
        await system.set_quirks(**plausible_quirks(lag=10.0) | more)
        await system.apply(*items)
        await system.until(all_ready, within=600, every=1)
        await system.patch("VPC", names["VPC"], {"spec": {"tags": ["website", "production"]}})
        await system.until(all_ready)
        assert len([call for call in await system.writes() if call["status"] == 201]) == len(items)
        await system.delete("Project", names["Project"])
        await system.until(system.all_gone, within=600, every=1)
        await assert_no_leftovers(system)
