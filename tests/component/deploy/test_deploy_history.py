"""Tests how `deploy` sets `spec.rollback`, and the hints that it prints. The helper `deploy` returns the exit code."""

from __future__ import annotations

import pytest

from hooks.cli.bundles.bundle import PackedFiles
from tests.support.component.app import deployment
from tests.support.component.commands import Commands
from tests.support.component.deploying import deploy, packed_manifests
from tests.support.component.faults import refuse
from tests.support.component.running import running_user
from tests.support.component.runs import with_helm_annotations
from tests.support.component.user import config_map
from tests.support.rendering import chart

ONE_CONFIG_MAP = packed_manifests(config_map("a"))


async def rollback_spec(user):
    return (await user.live("Component", "app"))["spec"].get("rollback")


async def test_a_stuck_upgrade_is_not_rolled_back_by_itself_but_can_be(user):
    assert await deploy(user, ONE_CONFIG_MAP, "--ready-within", "5s") == 0  # sets spec.timeout, also for later runs
    assert await deploy(user, packed_manifests(deployment("web"))) == 1
    await user.clock.sleep(120)
    assert await user.get("Deployment", "web")
    await Commands(user)("component rollback app")
    assert await user.get("Deployment", "web") is None


async def test_only_explicit_options_change_the_rollback_settings_of_an_existing_component(user):
    for flags, expected in (
        ("", {"history": 5, "automatic": False}),
        ("--history 3", {"history": 3, "automatic": False}),
        ("--auto-rollback", {"history": 3, "automatic": True}),
        ("--history 4", {"history": 4, "automatic": True}),
        ("--history 0", {"history": 0}),
        ("", {"history": 0}),
        ("--history 2", {"history": 2, "automatic": False}),
    ):
        assert await deploy(user, ONE_CONFIG_MAP, *flags.split()) == 0
        assert await rollback_spec(user) == expected, flags


async def test_an_operator_that_may_not_store_the_history_still_deploys(cluster, user, capsys):
    refuse(cluster, "POST", "/default/secrets$")  # returns 403 for the Secrets that store the history
    assert await deploy(user, ONE_CONFIG_MAP) == 0
    out, err = capsys.readouterr()
    assert ("cannot be stored for a rollback" in out, "add --history 0" in err) == (True, True)
    assert await deploy(user, ONE_CONFIG_MAP, "--history", "0") == 0
    assert "stored" not in "".join(capsys.readouterr())


@pytest.mark.parametrize(("hook", "prints_note"), [("test", True), ("post-install", False)])
async def test_a_chart_with_tests_gets_a_note(hook, prints_note, capsys):
    files = chart(a=with_helm_annotations(config_map("a"), hook=hook), b=config_map("b"))
    encoded = {name: text.encode() for name, text in files.items()}
    async with running_user() as user:
        assert await deploy(user, PackedFiles("a chart", encoded)) == 0
    assert ("kubectl component test app -n default" in capsys.readouterr().err) is prints_note


@pytest.mark.quick
async def test_the_option_history_keeps_automatic_rollbacks_that_the_spec_has_by_default(user):
    assert await deploy(user, ONE_CONFIG_MAP) == 0
    await user.patch("Component", "app", {"spec": {"rollback": {"automatic": None}}})
    assert await deploy(user, ONE_CONFIG_MAP, "--history", "3") == 0
    spec = await rollback_spec(user)
    assert (spec["history"], spec.get("automatic", True)) == (3, True)
