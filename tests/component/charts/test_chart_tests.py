"""A chart's tests run on request, or at the end of each operation."""

from __future__ import annotations

from typing import Any

import pytest

from hooks.cli.connection.cluster import CommandClient
from hooks.cli.objects.object_client import CommandError
from hooks.common.http import Response
from hooks.component.model.names import TEST_AT
from tests.support.component.app import AppUser, manifest
from tests.support.component.commands import Commands
from tests.support.component.runs import hook_job, with_helm_annotations
from tests.support.component.user import config_map
from tests.support.rendering import chart

CHART_WITH_TESTS = chart(
    conf=config_map("conf", text="{{ .Values.result }}"),
    input=with_helm_annotations(config_map("input"), hook="test", hook_weight=-1, hook_delete_policy="hook-succeeded"),
    first=hook_job("first", "test-success", policy="hook-succeeded"),
    second=hook_job("second", "test", takes="{{ .Values.result }}"),  # the value `result`: a duration, failed or never
)


async def until_the_inventory_has_no_test(user: AppUser) -> None:
    await user.until_live(  # only the entries of hooks and tests have the field `hook`
        "Component", "app", lambda live: all("hook" not in item for item in live["status"]["inventory"])
    )


@pytest.mark.core
async def test_the_command_runs_the_tests_each_time_and_changes_nothing_else(user, runs) -> None:
    await user.install_files(CHART_WITH_TESTS, values={"result": "2s"})
    assert runs.take_started() == []  # the Jobs and Pods that have started since the last call
    for _ in range(2):
        printed = await Commands(user)("component test app")
        assert [line for line in printed.splitlines() if "log" not in line] == [  # without notes about Pod logs
            "Job default/first: passed",
            "Job default/second: passed",
            "All tests passed (2)",
        ]
        assert runs.take_started() == ["first", "second"]
    await until_the_inventory_has_no_test(user)
    assert [await user.get("Job", "first"), await user.get("ConfigMap", "input")] == [None, None]
    assert not (await user.live("Job", "second"))["metadata"].get("finalizers")
    await user.until_ready(revision=1)


async def test_the_objects_of_the_tests_are_kept_while_the_request_annotation_exists(user, runs) -> None:
    await user.install_files(CHART_WITH_TESTS, values={"result": "2s"})
    await user.annotate("Component", "app", {TEST_AT: "1"})  # requests the tests, as the command does
    await user.until_live("Component", "app", lambda live: "result" in live["status"].get("tests", {}))
    await user.restart_hooks()
    await user.clock.sleep(700)  # longer than the default requeue interval
    assert await user.get("Job", "first")
    await user.install_files(CHART_WITH_TESTS, as_revision=2, values={"result": "1s"})
    assert runs.take_started() == ["first", "second"]
    await user.remove()


@pytest.mark.sample(1)
@pytest.mark.parametrize(("result", "text"), [("failed", "Job default/second failed"), ("never", "did not finish")])
async def test_a_failure_on_request_does_not_count_for_the_component(user, result, text) -> None:
    await user.install_files(CHART_WITH_TESTS, values={"result": result}, rollback={"history": 2}, timeout="10s")
    with pytest.raises(CommandError, match=text):
        await Commands(user)("component test app --timeout 60s")
    assert TEST_AT not in (await user.live("Component", "app"))["metadata"].get("annotations", {})
    await until_the_inventory_has_no_test(user)
    assert not (await user.live("Job", "second"))["metadata"].get("finalizers")
    await user.until_ready(revision=1)


async def test_a_failed_test_rolls_the_upgrade_back(user, runs) -> None:
    files = CHART_WITH_TESTS | chart(both=hook_job("both", "post-install,post-upgrade,test", hook_weight=-2))
    spec = {"runTests": True, "rollback": {"history": 3}}
    await user.install_files(files, values={"result": "2s"}, **spec)
    assert runs.take_started() == ["both", "both", "first", "second"]  # `both` runs as a hook, then as a test
    await user.deploy_files(files, values={"result": "failed"}, **spec)
    await user.until_status("Error/RolledBack", "test hook Job default/second failed", within=120)
    assert runs.take_started() == ["both", "both", "first", "second"]
    assert (await user.live("ConfigMap", "conf"))["data"] == {"text": "2s"}
    assert [entry["revision"] for entry in (await user.status())["history"]] == [1]
    with pytest.raises(CommandError, match="is not Ready"):
        await Commands(user)("component test app")


async def test_the_command_says_when_a_component_has_no_tests(user) -> None:
    await user.install(config_map("conf"))
    assert "has no tests" in await Commands(user)("component test app")


async def test_the_command_reads_the_log_of_a_test_pod_before_the_pod_is_deleted(user, monkeypatch) -> None:
    send = CommandClient.request

    async def with_logs(self: CommandClient, method: str, path: str, **options: Any) -> Any:
        if not path.endswith("/log"):
            return await send(self, method, path, **options)
        await self.clock.sleep(30)
        pod = await send(self, method, path.removesuffix("/log"))  # the log has a terminal escape sequence
        return Response(200, text=f"{options['query']['container']}: ok\x1b[2J\n") if pod.is_success else pod

    monkeypatch.setattr(CommandClient, "request", with_logs)
    pod = manifest("Pod", "check", spec={"containers": [{"name": "main", "image": "a"}], "restartPolicy": "Never"})
    test = with_helm_annotations(pod, hook="test", hook_delete_policy="hook-succeeded")
    await user.install_files(chart(conf=config_map("conf"), test=test))
    assert "Pod default/check: passed\n  main: ok?[2J\n" in await Commands(user)("component test app")
    await user.until_gone("Pod", "check")
