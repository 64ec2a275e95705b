"""`plan` shows the warnings of cloud objects that a Component leaves unchanged."""

from __future__ import annotations

import asyncio
import json
from unittest.mock import AsyncMock

import pytest
import yaml

from hooks.aruba.planning import simulation
from tests.support.component.cloud_objects import NETWORK, running_both_operators, security_rule
from tests.support.component.commands import Commands, fake_host
from tests.support.component.user import blueprint, component
from tests.support.console import open_port


@pytest.mark.core
async def test_a_rule_from_the_console_is_a_difference_with_and_without_an_api_key(tmp_path, monkeypatch):
    async with running_both_operators() as platform:
        system, file = platform.system, tmp_path / "app.yaml"
        manifests = [blueprint("app", *NETWORK, security_rule()), component("app")]
        await platform.user.apply(*manifests)
        await platform.user.until_ready(revision=1)
        file.write_text(
            yaml.safe_dump_all(yaml.safe_load(item) if isinstance(item, str) else item for item in manifests)
        )
        with_key = Commands(platform.user, fake_host(system.net, system.environ))
        without_key = Commands(platform.user, fake_host(system.net, {}))
        line = f"aruba plan -f {file} --detailed-exitcode"
        monkeypatch.setattr(simulation, "reconcile", passes := AsyncMock(wraps=simulation.reconcile))
        assert "Warning" not in await with_key(line, 0)
        assert {str(call.args[0]) for call in passes.await_args_list} == {"SecurityGroup"}  # not its rules or users

        await open_port(system, "open-door", 22)
        assert "open-door" in await with_key(line, 2)
        assert "open-door" not in await without_key(line, 0)  # the status does not have the rule yet

        await system.annotate("SecurityGroup", "shop", reconcile_at="1")
        await asyncio.sleep(5)
        [warning] = json.loads(await without_key(f"{line} -o json", 2))["aruba"]["warnings"]
        assert warning["unmanaged"][0].startswith("open-door")
