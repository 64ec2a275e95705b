"""If the cloud differs from its published API, the user sees the difference, and can continue with a setting."""

import asyncio
import json
import re

import pytest

from hooks.aruba.settings import Settings
from hooks.cli.connection.cloud import RetryingCloud
from hooks.cli.objects.object_client import CommandError
from hooks.common.http import AsyncClient, clients
from tests.support import kinds
from tests.support.cloud_commands import run_command
from tests.support.deviating_cloud import deviate, rename_state, require_property, set_overrides
from tests.support.system import running_system


def cloud_lines(text):
    lines = (json.loads(line) for line in text.splitlines() if line.startswith("{"))
    return [line for line in lines if line["message"].startswith("cloud request")]


@pytest.fixture
def show_requests(monkeypatch, capsys):
    async def run(system, name):
        for variable, value in system.environ.items():
            monkeypatch.setenv(variable, value)
        monkeypatch.setattr(clients, "outbound_client", lambda: AsyncClient(transport=system.net))
        writes = await system.writes()
        assert await run_command(system, f"why {name} --show-requests") == 0
        assert await system.writes() == writes
        return re.split(
            "What the operator would send .*", capsys.readouterr().out.partition("What the cloud returns")[2]
        )

    return run


@pytest.mark.core
@pytest.mark.parametrize(("level", "has_successes", "has_bodies"), [("info", 0, 0), ("debug", 1, 0), ("trace", 1, 1)])
async def test_the_log_has_each_failed_call_and_more_at_lower_levels(level, has_successes, has_bodies):
    async with running_system(environ={"ARUBA_LOG_LEVEL": level}, kinds=["VPC"]) as system:
        refusal = {"code": "E1042", "errorDescription": "No payment method"}
        await kinds.apply_with_create_fault(system, "VPC", {"status": 400, "body": refusal})
        await kinds.until_message(system, "VPC", "No payment method")
        lines = cloud_lines(system.log.getvalue())
        failed = next(line for line in lines if line["level"] == "WARN")
        assert (failed["name"], failed["method"], failed["status"]) == ("shop", "POST", 400)
        assert failed["path"].endswith("/vpcs")
        assert "No payment method" in failed["error"]
        assert any(line["status"] == 200 for line in lines) == has_successes
        assert (failed.get("response") == refusal, "request" in failed) == (has_bodies, has_bodies)


@pytest.mark.quick
@pytest.mark.parametrize(("level", "paths"), [("info", []), ("debug", ["token", "projects"])])
async def test_commands_log_their_calls_on_request(level, paths, capsys):
    async with running_system(environ={"ARUBA_LOG_LEVEL": level}, kinds=["Project"]) as system:
        settings = Settings.load({}, {}, system.environ).settings
        async with RetryingCloud(settings, AsyncClient(transport=system.net), system.clock, "", print) as cloud:
            await cloud.list_resources("/projects")
        assert [line["path"].rpartition("/")[2] for line in cloud_lines(capsys.readouterr().err)] == paths


@pytest.mark.core
async def test_a_required_member_is_shown_and_can_be_added(show_requests):
    async with running_system(kinds=["VPC"], replicas=2) as system:
        require_property(system, "vpcs", "costCenter")
        await system.apply(await kinds.create_prerequisites(system, "VPC"))
        await kinds.until_message(system, "VPC", "The spec has no field for CostCenter")
        message = await kinds.subject_message(system, "VPC")
        assert ("cloud-overrides" in message, "probe" in message, "Correct the spec" in message) == (True, True, False)
        returned, sent = await show_requests(system, "vpc/shop")
        assert ("/vpcs\n  HTTP 200" in returned, '"total": 0' in returned) == (True, True)
        assert ("POST /projects/" in sent, '"preset": false' in sent, "costCenter" in sent) == (True, True, False)

        set_overrides(system, {"VPC": {"create": {"add": {"properties.costCenter": "shop"}}}})
        assert '"costCenter": "shop"' in (await show_requests(system, "vpc/shop"))[1]
        await run_command(system, "reconcile vpc/shop")
        await system.until(system.all_active, within=60)
        await kinds.assert_created_once(system, "VPC")
        returned, sent = await show_requests(system, "vpc/shop")
        assert ('"state": "Active"' in returned, sent.strip()) == (True, "Nothing.")


@pytest.mark.core
async def test_a_refused_duplicate_is_not_taken_for_a_missing_member():
    async with running_system(kinds=["SecurityRule"]) as system:
        body = {"title": "Invalid", "errors": [{"field": "Rule", "message": "An identical rule already exists"}]}
        await kinds.apply_with_create_fault(system, "SecurityRule", {"status": 400, "body": body})
        await kinds.until_message(system, "SecurityRule", "already exists")
        message = await kinds.subject_message(system, "SecurityRule")
        assert ("arubacloud.com/resource-id" in message, "cloud-overrides" in message) == (True, False)


async def test_a_server_uses_an_address_whose_state_is_declared_ready(show_requests):
    async with running_system(replicas=2) as system:
        rename_state(system, "elasticIps", "NotUsed", "Unassigned")
        server = kinds.subject("CloudServer", elasticIpReference={"name": "shop"})
        await system.apply(*kinds.prerequisites("CloudServer"), server)
        await kinds.until_message(system, "ElasticIP", "unknown state 'Unassigned'")
        await asyncio.sleep(60)  # the server's other dependencies become ready
        assert '"state": "Unassigned"' in (await show_requests(system, "cloudserver/shop"))[0]  # its root cause
        set_overrides(system, {"ElasticIP": {"readyStates": ["Unassigned"]}})
        await system.until(system.all_active, within=600)
        await system.delete("Project", "shop")
        await system.until(system.all_gone, within=600)
        assert await system.resources() == []


@pytest.mark.core
async def test_a_renamed_address_is_named_and_can_be_mapped():
    async with running_system(kinds=["ElasticIP"]) as system:
        deviate(
            system, rewrite=lambda path, body: json.loads(json.dumps(body).replace('"address":', '"publicAddress":'))
        )
        await kinds.create_subject(system, "ElasticIP")
        await kinds.until_message(system, "ElasticIP", "does not show properties.address")
        set_overrides(
            system, {"ElasticIP": {"response": {"rename": {"properties.publicAddress": "properties.address"}}}}
        )
        await run_command(system, "reconcile elasticip/shop")
        status = await kinds.subject_status(system, "ElasticIP")
        assert (status["address"], status.get("message", "")) == ("203.0.113.1", "")


async def test_a_change_that_the_setting_leaves_out_is_not_sent_in_a_loop():
    async with running_system(kinds=["BlockStorage"]) as system:
        await kinds.create_subject(system, "BlockStorage")
        size = (await kinds.live_subject(system, "BlockStorage"))["spec"]["sizeGB"]
        fixed_size = {"omit": ["properties.sizeGb"], "add": {"properties.sizeGb": size}}
        set_overrides(system, {"BlockStorage": {"update": fixed_size}})
        await system.patch("BlockStorage", "shop", {"spec": {"sizeGB": size + 10}})
        await asyncio.sleep(3600)
        assert len(await system.calls(method="PUT")) <= 20
        assert not await kinds.has_ready_reason(system, "BlockStorage", "Available")


async def test_show_requests_prints_a_waiting_deletion_and_a_failed_read(show_requests):
    async with running_system(kinds=["VPC"]) as system:
        await kinds.create_subject(system, "VPC")
        refusal = {"title": "Locked", "status": 400}
        with deviate(system, refuse=lambda method, path, body: method == "DELETE" and refusal):
            await system.delete("VPC", "shop")
            await kinds.until_message(system, "VPC", "Locked")
            assert "DELETE /projects/" in (await show_requests(system, "vpc/shop"))[1]
        with deviate(system, refuse=lambda method, path, body: "/vpcs" in path and refusal):
            assert "Locked (HTTP 400)" in (await show_requests(system, "vpc/shop"))[0]


async def test_show_requests_names_the_missing_api_key(monkeypatch):
    monkeypatch.delenv("ARUBA_CLIENT_ID", raising=False)
    async with running_system(kinds=["Project"]) as system:
        await kinds.create_subject(system, "Project")
        with pytest.raises(CommandError, match="client-id: missing"):
            await run_command(system, "why project/shop --show-requests")
