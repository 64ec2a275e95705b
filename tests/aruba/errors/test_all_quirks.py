"""Tests that the tutorial and the demo succeed with all quirks that the real cloud plausibly has, at once."""

from __future__ import annotations

import re

import pytest
import yaml

from tests.support import kinds
from tests.support.apply_and_delete import all_active_and_ready
from tests.support.checks import assert_no_leftovers
from tests.support.pages import REPO_ROOT
from tests.support.plausible_quirks import plausible_quirks
from tests.support.system import running_system


def tutorial_manifests() -> str:
    text = (REPO_ROOT / "docs/start/get-started.md").read_text()
    blocks = re.findall(r"^(apiVersion: arubacloud.*?)^(?:```|YAML)$", text, re.DOTALL | re.MULTILINE)
    return "---\n".join(blocks).replace("$(cat website-key.pub)", kinds.subject("KeyPair")["spec"]["value"])


def demo_manifests() -> str:
    return (REPO_ROOT / "hooks/cli/demo/shop.yaml").read_text()


DEFAULT_VPC = {"projectPreset": True}  # a new project contains a default VPC
NO_BODY = {"thinCreate": "noBody"}  # the response to a create has no body
CASES = [(tutorial_manifests, DEFAULT_VPC), (demo_manifests, NO_BODY)]
SAMPLED_CASES = [
    (tutorial_manifests, {}),
    (tutorial_manifests, NO_BODY),
    (demo_manifests, {}),
    (demo_manifests, DEFAULT_VPC),
]


@pytest.mark.parametrize(
    ("manifests", "extra_quirks"),
    [*CASES, *(pytest.param(*case, marks=pytest.mark.sample(1)) for case in SAMPLED_CASES)],
)
async def test_a_stack_is_created_once_changed_and_deleted(manifests, extra_quirks: dict) -> None:
    items = list(filter(None, yaml.safe_load_all(manifests())))
    names = {item["kind"]: item["metadata"]["name"] for item in items}

    async with running_system() as system:
        await system.set_quirks(**plausible_quirks(lag=10.0) | extra_quirks)  # seconds of each lag quirk
        await system.apply(*items)
        await system.until(lambda: all_active_and_ready(system), within=600, every=1)
        await system.patch("VPC", names["VPC"], {"spec": {"tags": ["website", "production"]}})
        await system.until(lambda: all_active_and_ready(system))
        assert len([call for call in await system.writes() if call["status"] == 201]) == len(items)
        await system.delete("Project", names["Project"])
        await system.until(system.all_gone, within=600, every=1)
        await assert_no_leftovers(system)
