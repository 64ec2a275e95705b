"""What `deploy` does after a failed upgrade or a rollback. The helper `deploy` returns the exit code."""

from __future__ import annotations

import asyncio
import io

import pytest

from hooks.cli.bundles.bundle import PackedFiles
from hooks.cli.commands import deploy as command
from hooks.cli.commands.deploy import rejected_values, waiting
from hooks.cli.components.verdict import repeats_failed_attempt
from hooks.common.parsing.documents import merge_values
from hooks.component.model.names import RECONCILE_AT, ROLLBACK
from tests.component.deploy.git_source import GIT_SOURCE, URL, running_source_controller
from tests.support.artifacts import pack
from tests.support.component.app import deployment
from tests.support.component.deploying import deploy, deploy_git, parse_arguments
from tests.support.component.faults import refuse
from tests.support.component.rollbacks import config_map_text
from tests.support.component.runs import hook_job
from tests.support.component.user import config_map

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


@pytest.mark.core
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


@pytest.mark.core
async def test_only_an_unchanged_failure_is_retried_and_the_old_status_is_then_no_result(user):
    files = chart(TEXT, SMOKE_TEST)
    assert await deploy(user, files, "--set", "text=1", "--auto-rollback") == 0
    await user.apply(config_map("outage"))
    assert await deploy(user, files, "--set", "text=2") == 1
    failed = await user.live("Component", "app")
    assert repeats_failed_attempt(failed, failed)
    for change in (
        {"metadata": {"generation": 99}},
        {"status": {"lastAttemptedDigest": "other"}},
        {"status": {"state": "Processing"}},
    ):
        assert not repeats_failed_attempt(failed, merge_values(failed, change))
    for status in (
        {"state": "Pending"},
        {"operation": {"rollback": {"failure": None}}},  # a person has requested the rollback
        {"conditions": [failed["status"]["conditions"][0] | {"reason": "Timeout"}]},  # the rollback is not finished
    ):
        other = merge_values(failed, {"status": status})
        assert not repeats_failed_attempt(other, other)
    requested = merge_values(failed, {"metadata": {"annotations": {RECONCILE_AT: "now"}}})
    assert waiting._explain_outdated(requested, requested, None, awaits_retry=True)
    assert not waiting._explain_outdated(requested, requested, None, awaits_retry=False)


@pytest.mark.core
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


@pytest.mark.core
async def test_the_same_command_only_follows_an_upgrade_that_waits_for_its_rollback(user):
    files = chart(TEXT, SMOKE_TEST)
    assert await deploy(user, files, "--set", "text=1", "--auto-rollback") == 0
    await user.apply(config_map("outage"))
    await deploy(user, files, "--set", "text=2", "--timeout", "0s")
    await user.until_status("Error")
    assert (await deploy(user, files, "--set", "text=2"), await has_retry_request(user)) == (1, False)


@pytest.mark.core
async def test_the_same_command_does_not_reapply_a_finished_upgrade_whose_workload_broke_later(user):
    files = chart(deployment("web"))
    await deploy(user, files, "--ready-within", "20s", "--timeout", "0s")
    await user.until_live("Deployment", "web")
    await user.mark_deployment_ready("web")
    await user.until_ready()
    await user.set_status("Deployment", "web", readyReplicas=0, availableReplicas=0)
    await user.until_status("Error", within=700)
    assert (await deploy(user, files), await has_retry_request(user)) == (1, False)


@pytest.mark.quick
async def test_the_same_command_does_not_end_a_requested_rollback(user):
    assert [await deploy(user, chart(TEXT), "--set", f"text={text}") for text in ("good", "bad")] == [0, 0]
    await roll_back(user)
    assert await deploy(user, chart(TEXT), "--set", "text=bad") == 1
    assert (await config_map_text(user), await has_retry_request(user)) == ("good", False)


@pytest.mark.core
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
    assert "warning" not in capsys.readouterr().err
    await roll_back(user)
    await deploy(user, chart(TEXT), "--reuse-values", "--set", given, "--timeout", "0s")
    printed = " ".join(capsys.readouterr().err.split())
    assert f"These differ from revision 1: {named}." in printed if named else "warning" not in printed


@pytest.mark.core
@pytest.mark.parametrize("change", [{"manifests": "YQ=="}, None])
async def test_the_warning_remains_if_the_values_of_the_revision_cannot_be_read(user, change, capsys):
    assert [await deploy(user, chart(TEXT), "--set", f"text={text}") for text in ("good", "bad")] == [0, 0]
    await roll_back(user)
    name = (await user.status())["history"][-1]["secret"]
    await (user.patch("Secret", name, {"data": change}) if change else user.delete("Secret", name))
    await deploy(user, chart(TEXT), "--reuse-values", "--set", "text=fixed", "--timeout", "0s")
    assert "upgrade that was rolled back. If one of them" in " ".join(capsys.readouterr().err.split())


class Terminal(io.StringIO):
    def isatty(self):
        return True


@pytest.mark.quick
@pytest.mark.parametrize(
    ("flags", "typed", "is_asked", "code"),
    [
        ("--reuse-values", Terminal("y\n"), True, 0),
        ("--reuse-values", Terminal("\n"), True, 1),
        ("--reuse-values", Terminal(""), True, 1),
        ("--reuse-values", io.StringIO(""), False, 0),
        ("--reuse-values --diff", Terminal(""), False, 0),
        ("--reuse-values -o yaml", Terminal(""), False, 0),
        ("", Terminal(""), False, 0),
    ],
)
def test_only_a_person_is_asked_before_rejected_values_are_applied(flags, typed, is_asked, code, monkeypatch, tmp_path):
    async def returns_warning(*_):
        return "these were rejected"

    runs = []
    monkeypatch.setattr("sys.stdin", typed)
    monkeypatch.setattr("sys.stderr", errors := Terminal())
    monkeypatch.setattr(rejected_values, "get_named", returns_warning)
    monkeypatch.setattr(rejected_values, "describe_rejected_values", returns_warning)
    monkeypatch.setattr(rejected_values, "with_cluster", lambda name, args, action: asyncio.run(action(None)))
    monkeypatch.setattr(command, "with_cluster", lambda name, args, action: runs.append(name) or 0)
    (tmp_path / "a.yaml").write_text(config_map("a"))
    assert command.run(parse_arguments(str(tmp_path), *flags.split())) == code
    assert ("these were rejected\nDeploy with these values?" in errors.getvalue()) == is_asked
    assert runs == ([] if code else ["deploy"])


@pytest.mark.core
async def test_deploy_succeeds_only_when_a_deleted_object_is_back(user, capsys):
    files = chart(config_map("a"), hook_job("migrate", "pre-upgrade"))
    assert await deploy(user, files) == 0
    await asyncio.sleep(30)
    await user.delete("ConfigMap", "a")
    assert await deploy(user, files) == 0
    assert await user.get("ConfigMap", "a")
    assert await user.get("Job", "migrate") is None
    assert "missing: ConfigMap default/a" in capsys.readouterr().out


@pytest.mark.core
async def test_deploy_fails_if_a_deleted_object_cannot_be_created_again(cluster, user):
    assert await deploy(user, chart(config_map("a"))) == 0
    await asyncio.sleep(30)
    await user.delete("ConfigMap", "a")
    for method in ("PATCH", "POST"):
        refuse(cluster, method, "/configmaps")
    assert await deploy(user, chart(config_map("a"))) == 1
