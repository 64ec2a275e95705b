"""What `deploy` does after a failed upgrade or a rollback. The helper `deploy` returns the exit code."""

from __future__ import annotations

import asyncio
import io
from argparse import Namespace

import pytest

from hooks.cli.deploy import rejected_values
from hooks.cli.deploy.bundle import PackedFiles, build_bundle
from hooks.component.model.names import RECONCILE_AT, ROLLBACK
from tests.component.test_deploy_git import GIT_SOURCE, URL, running_source_controller
from tests.support.artifacts import pack
from tests.support.component.app import deployment
from tests.support.component.deploying import deploy, deploy_git
from tests.support.component.rollbacks import config_map_text
from tests.support.component.runs import hook_job
from tests.support.component.user import config_map

pytestmark = pytest.mark.quick

TEXT = config_map("a", text="{{ .Values.text }}")
LOOKS_OUTSIDE = '{{ if lookup "v1" "ConfigMap" "default" "outage" }}failed{{ else }}500ms{{ end }}'
SMOKE_TEST = hook_job("smoke", "post-upgrade", takes="TAKES").replace("TAKES", LOOKS_OUTSIDE)
"""A hook that fails while the ConfigMap `outage` exists."""
RETRY = "has failed: trying again"


def chart(*templates):
    files = {f"templates/{number}.yaml": text for number, text in enumerate(templates)}
    files["Chart.yaml"] = "{apiVersion: v2, name: app, version: 1.0.0}"
    return PackedFiles("a chart", {name: text.encode() for name, text in files.items()})


async def has_retry_request(user):
    return RECONCILE_AT in ((await user.live("Component", "app"))["metadata"].get("annotations") or {})


async def roll_back(user):
    await user.annotate("Component", "app", {ROLLBACK: "1"})  # requests a rollback to revision 1
    await user.until_status("Pending", "as requested")


@pytest.mark.parametrize("rollback", ["--auto-rollback", "--no-auto-rollback"])
async def test_the_same_command_tries_a_failed_upgrade_again(user, rollback, capsys):
    files = chart(TEXT, SMOKE_TEST)
    assert await deploy(user, files, "--set", "text=1", rollback) == 0
    await user.apply(config_map("outage"))
    assert await deploy(user, files, "--set", "text=2") == 1
    assert not await has_retry_request(user)
    assert await deploy(user, files, "--set", "text=2") == 1
    assert capsys.readouterr().out.count(RETRY) == 1
    await user.delete("ConfigMap", "outage")
    assert (await deploy(user, files, "--set", "text=2"), await config_map_text(user)) == (0, "2")


async def test_a_new_commit_is_deployed_without_a_retry_of_the_failed_one(capsys):
    async with running_source_controller() as flux:
        failing = chart(config_map("a"), hook_job("smoke", "post-install", takes="failed"))
        await flux.release(GIT_SOURCE, "v1", pack(dict(failing.files)))
        assert await deploy_git(flux.user, URL, "--tag", "v1") == 1
        assert await deploy_git(flux.user, URL, "--tag", "v1") == 1
        assert RETRY in capsys.readouterr().out
        await flux.release(GIT_SOURCE, "v1", pack(dict(chart(config_map("a")).files)))
        assert await deploy_git(flux.user, URL, "--tag", "v1") == 0
        assert RETRY not in capsys.readouterr().out


async def test_the_same_command_only_follows_an_upgrade_that_waits_for_its_rollback(user):
    files = chart(TEXT, SMOKE_TEST)
    assert await deploy(user, files, "--set", "text=1", "--auto-rollback") == 0
    await user.apply(config_map("outage"))
    await deploy(user, files, "--set", "text=2", "--timeout", "0s")
    await user.until_status("Error")
    assert (await deploy(user, files, "--set", "text=2"), await has_retry_request(user)) == (1, False)


async def test_the_same_command_does_not_reapply_a_finished_upgrade_whose_workload_broke_later(user):
    files = chart(deployment("web"))
    await deploy(user, files, "--ready-within", "20s", "--timeout", "0s")
    await user.until_live("Deployment", "web")
    await user.mark_deployment_ready("web")
    await user.until_ready()
    await user.set_status("Deployment", "web", readyReplicas=0, availableReplicas=0)
    await user.until_status("Error", within=700)
    assert (await deploy(user, files), await has_retry_request(user)) == (1, False)


async def test_the_same_command_does_not_end_a_requested_rollback(user):
    assert [await deploy(user, chart(TEXT), "--set", f"text={text}") for text in ("good", "bad")] == [0, 0]
    await roll_back(user)
    assert await deploy(user, chart(TEXT), "--set", "text=bad") == 1
    assert (await config_map_text(user), await has_retry_request(user)) == ("good", False)


@pytest.mark.parametrize(
    ("given", "named"),
    [
        ("other=1", "added, image.tag, removed, text"),
        ("text=fixed,image=null", "added, removed"),
        ("text=fixed,image.tag=3,added=1,removed=1", None),
    ],
)
async def test_reusing_values_after_a_rollback_names_those_that_come_back(user, given, named, capsys):
    assert (
        await deploy(user, chart(TEXT), "--set", "text=good,image.tag=1,same=1,removed=1", "--substitute", "A=b") == 0
    )
    assert await deploy(user, chart(TEXT), "--reuse-values", "--set", "text=bad,image.tag=2,added=1,removed=null") == 0
    assert "rolled back" not in capsys.readouterr().err
    await roll_back(user)
    await deploy(user, chart(TEXT), "--reuse-values", "--set", given, "--timeout", "0s")
    printed = " ".join(capsys.readouterr().err.split())
    assert f"These differ from revision 1: {named}." in printed if named else "rolled back" not in printed


async def test_the_warning_remains_if_the_values_of_the_revision_cannot_be_read(user, capsys):
    assert [await deploy(user, chart(TEXT), "--set", f"text={text}") for text in ("good", "bad")] == [0, 0]
    await roll_back(user)
    await user.patch("Secret", (await user.status())["history"][-1]["secret"], {"data": {"value-digests": None}})
    await deploy(user, chart(TEXT), "--reuse-values", "--set", "text=fixed", "--timeout", "0s")
    assert "upgrade that was rolled back. If one of them" in " ".join(capsys.readouterr().err.split())


class Terminal(io.StringIO):
    def isatty(self):
        return True


@pytest.mark.parametrize(
    ("warning", "typed", "code"), [("rejected", "y\n", 0), ("rejected", "\n", 1), ("rejected", "", 1), (None, "", 0)]
)
def test_a_person_is_asked_before_rejected_values_are_applied(warning, typed, code, monkeypatch):
    async def returns_warning(*_):
        return warning

    args = Namespace(diff=False, output=None, namespace="default")
    assert not rejected_values.can_ask(args)
    monkeypatch.setattr("sys.stdin", Terminal(typed))
    monkeypatch.setattr("sys.stderr", errors := Terminal())
    monkeypatch.setattr(rejected_values, "get_named", returns_warning)
    monkeypatch.setattr(rejected_values, "describe_rejected_values", returns_warning)
    monkeypatch.setattr(rejected_values, "with_cluster", lambda name, args, action: asyncio.run(action(None)))
    assert rejected_values.can_ask(args)
    assert rejected_values.ask_about_rejected_values(build_bundle("app", chart(TEXT), {}, {}, ()), args) == code
    assert ("Deploy with these values?" in errors.getvalue()) == bool(warning)
