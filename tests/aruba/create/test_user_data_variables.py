"""User data gets values from Secrets. A later change of a value is reported, and rebuilds nothing."""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.model.marks import CONNECTION, PASSWORD
from tests.aruba.adopt.lost_cluster import lose_cluster
from tests.support import kinds
from tests.support.checks import whole_message
from tests.support.cloud_plans import plan_report
from tests.support.connection_secrets import assert_not_reported
from tests.support.databases import DBAAS_CHILD_KINDS, database, dbaas_user, grant, password_in_cloud
from tests.support.fleet import fleet, node, running_servers, secret, store_secret, variable
from tests.support.resizing import SERVER_CREATES, boot_volume, built_from, servers, until_server_has_reason
from tests.support.second_cluster import second_cluster
from tests.support.shop import apply_and_wait, renamed, until_all_ready
from tests.support.system import System, running_system

NODE = ("CloudServer", "node-1")
SCRIPT = "#!/bin/sh\nlogin ${TOKEN} ${HOME} $TOKEN\n"
WITH_TOKEN = {"userData": SCRIPT, "userDataVariables": {"TOKEN": variable("login", "token")}}
FROM_SECRET = {"userDataFrom": {"secretKeyRef": {"name": "init", "key": "text"}}}
DEBUG_LOGGING = {"ARUBA_LOG_LEVEL": "debug"}
CHANGED = "user data has changed in Secret"


def booted_with(system: System) -> str:
    [server] = servers(system)
    return built_from(server)[2]


async def until_node(system: System, reason: str = "Available", text: str = "") -> dict:
    return await until_server_has_reason(system, reason, "node-1", text)


@pytest.mark.core
async def test_a_server_waits_for_a_value_and_later_reports_its_change_until_it_is_rebuilt_on_request():
    async with running_system(environ=DEBUG_LOGGING) as system:
        await system.apply(*fleet(1, rebuildPolicy="Replace", **WITH_TOKEN))
        assert (await until_node(system, "WaitingForSecret", "Secret default/login"))["phase"] == "Pending"
        await store_secret(system, secret("login", PASSWORD, token="first-canary"))
        first_id = (await until_node(system))["resourceID"]
        assert booted_with(system) == "#!/bin/sh\nlogin first-canary ${HOME} $TOKEN\n"

        await store_secret(system, secret("login", PASSWORD, token="second-canary"))
        await asyncio.sleep(30)
        status = await system.status(*NODE)
        assert (status["resourceID"], status["userDataChanged"]) == (first_id, True)
        assert CHANGED in status["message"]

        await system.patch(*NODE, {"spec": {"userDataRevision": "2"}})
        await system.until(lambda: servers(system) and "second-canary" in booted_with(system))
        status = await until_node(system)
        assert not {"userDataChanged", "message"} & set(status)
        await assert_not_reported(system, "first-canary", "second-canary")


@pytest.mark.core
async def test_the_plan_names_a_server_whose_secret_changes_and_shows_no_value():
    async with running_system() as system:
        await store_secret(system, secret("init", text="#cloud-config\n# first-canary\n"))
        await apply_and_wait(system, *fleet(1, rebuildPolicy="Replace", **FROM_SECRET))
        same = await plan_report(system, secret("init", text="#cloud-config\n# first-canary\n"))
        changed = await plan_report(system, secret("init", text="#cloud-config\n# second-canary\n"))
        assert CHANGED not in str(same.lines)
        assert CHANGED in str(changed.lines)
        assert "CloudServer default/node-1" in str(changed.lines)
        assert changed.data["changes"] == []
        assert "canary" not in repr(changed)


async def test_only_another_value_counts_as_a_change_also_after_a_rename_and_kubectl_replace():
    async with running_system() as system:
        await store_secret(system, secret("login", token="first", other="a"))
        await apply_and_wait(system, *fleet(1, **WITH_TOKEN))
        await system.replace(node("node-1", **WITH_TOKEN))
        await system.apply(renamed(node("node-1", **WITH_TOKEN), "next", moved_from="node-1"))
        await until_server_has_reason(system, name="next")
        for token, has_changed in (("first", None), ("second", True), ("first", None)):
            await store_secret(system, secret("login", token=token, other="b"))
            await asyncio.sleep(30)
            assert (await system.status("CloudServer", "next")).get("userDataChanged") is has_changed


async def test_a_server_without_a_recorded_digest_reports_no_change():
    async with running_system() as system:
        await store_secret(system, secret("init", text="first"))
        await apply_and_wait(system, *fleet(1, **FROM_SECRET))
        await system.annotate(*NODE, delete_policy="orphan")
        await system.delete_and_wait(*NODE)
        await store_secret(system, secret("init", text="second"))
        await system.apply(renamed(node("node-1", **FROM_SECRET), "node-1", adoption_policy="always"))
        await until_node(system)
        await asyncio.sleep(60)
        assert CHANGED not in whole_message(await system.status(*NODE))


async def test_a_deleted_secret_leaves_the_server_ready_and_prevents_its_replacement():
    async with running_system() as system:
        await store_secret(system, secret("login", token="first"))
        await apply_and_wait(system, *fleet(1, **WITH_TOKEN))
        await system.kube.delete("/api/v1/namespaces/default/secrets/login")
        old_id = (await until_node(system, text="cannot be replaced"))["resourceID"]
        await system.patch(*NODE, {"spec": {"flavorName": "CSO2A4", "resizePolicy": "Replace"}})
        await until_node(system, "ResizeBlocked", "Secret default/login")
        assert running_servers(system)["node-1"].id == old_id


async def test_the_plan_of_a_resize_says_that_the_new_server_gets_the_changed_text():
    async with running_system() as system:
        await store_secret(system, secret("login", token="first"))
        await apply_and_wait(system, *fleet(1, **WITH_TOKEN))
        await store_secret(system, secret("login", token="second"))
        plan = await plan_report(system, node("node-1", flavorName="CSO2A4", resizePolicy="Replace", **WITH_TOKEN))
        assert "    the new server gets the user data that has changed since the old one was created" in plan.lines


@pytest.mark.core
async def test_a_short_value_is_hidden_if_the_cloud_quotes_it():
    async with running_system(environ=DEBUG_LOGGING) as system:
        body = {"title": "Invalid", "status": 400, "errors": [{"field": "userData", "message": "not 'canary' here"}]}
        await system.inject_faults({"match": SERVER_CREATES, "then": {"status": 400, "body": body}})
        await store_secret(system, secret("login", token="canary"))
        await system.apply(*fleet(1, **WITH_TOKEN))
        await until_node(system, "ValidationFailed")
        await assert_not_reported(system, "canary")


@pytest.mark.core
async def test_a_variable_gets_the_address_of_an_elastic_ip_that_is_applied_later():
    async with running_system() as system:
        spec = {"userData": "https://${IP}", "userDataVariables": {"IP": {"elasticIPReference": {"name": "shop"}}}}
        assert (await plan_report(system, *fleet(1, **spec), kinds.subject("ElasticIP"))).succeeds
        await system.apply(*fleet(1, **spec))
        await until_node(system, "WaitingForSecret", "ElasticIP default/shop, which does not exist")
        await system.apply(kinds.subject("ElasticIP"))
        await until_node(system)
        assert booted_with(system) == f"https://{(await system.status('ElasticIP', 'shop'))['address']}"
        await system.delete_and_wait("ElasticIP", "shop")
        await system.apply_until_active(renamed(kinds.subject("ElasticIP"), "gets-the-free-address"))
        await system.apply(kinds.subject("ElasticIP"))
        await until_node(system, text="user data has changed in ElasticIP shop")


@pytest.mark.core
async def test_the_commit_with_a_revision_can_be_reverted_without_another_rebuild():
    async with running_system() as system:
        await apply_and_wait(system, *fleet(1, rebuildPolicy="Replace", userDataRevision="2"))
        first_id = (await until_node(system))["resourceID"]
        for removed in ({"userDataRevision": None}, {"rebuildPolicy": None}):
            await system.patch(*NODE, {"spec": removed})
            assert (await until_node(system))["resourceID"] == first_id
        await system.patch(*NODE, {"spec": {"rebuildPolicy": "Replace", "userDataRevision": "2"}})
        second_id = (await until_node(system))["resourceID"]
        await system.patch(*NODE, {"spec": {"rebuildPolicy": None, "userDataRevision": None}})
        assert first_id != second_id == (await until_node(system))["resourceID"]


def server_with_database() -> list[dict]:
    generated = {"secretKeyRef": {"name": "generated", "key": "password"}, "generate": True}
    variables = {"HOST": variable("login", "host"), "PASSWORD": variable("login", "password")}
    return [
        node("node-1", userData="connect ${HOST} ${PASSWORD}", userDataVariables=variables),
        boot_volume("node-1"),
        grant(connectionSecret={"name": "login"}),
        dbaas_user(passwordFrom=generated),
        database(),
        kinds.subject("DBaaS"),
        *kinds.prerequisites("DBaaS"),
    ]


@pytest.mark.kinds("CloudServer", *DBAAS_CHILD_KINDS)
async def test_one_apply_gives_a_server_the_generated_password_of_its_database():
    async with running_system(environ=DEBUG_LOGGING) as system:
        plan = await plan_report(system, *server_with_database())
        assert plan.succeeds
        assert plan.data["notes"] == []
        await system.apply(*server_with_database())
        await until_all_ready(system)
        password, host = await password_in_cloud(system), (await system.status("DBaaS", "shop"))["privateIP"]
        assert booted_with(system) == f"connect {host} {password}"
        await assert_not_reported(system, password)

        rotation = await plan_report(system, secret("generated", PASSWORD, password="Another-1-word"))
        assert "CloudServer default/node-1 keeps the password that it booted with" in str(rotation.lines)


@pytest.mark.kinds("CloudServer", *DBAAS_CHILD_KINDS)
async def test_the_plan_knows_the_keys_of_a_connection_secret_that_is_not_written_yet():
    async with running_system() as system:
        items = server_with_database()
        items[0]["spec"]["userDataVariables"]["HOST"] = variable("login", "hots")
        [problem] = (await plan_report(system, *items)).data["problems"]
        assert f"the type {CONNECTION}" in problem["message"]
        assert "'hots'" in problem["message"]


@pytest.mark.kinds("CloudServer", *DBAAS_CHILD_KINDS)
async def test_the_plan_of_a_restore_needs_the_generated_secret_and_advises_no_rebuild():
    async with running_system() as system:
        await apply_and_wait(system, *server_with_database())
        password = await password_in_cloud(system)
        await lose_cluster(system)
        async with second_cluster(system) as second:
            await second.annotate("Namespace", "default", adoption_policy="restore")
            [problem] = (await plan_report(second, *server_with_database())).data["problems"]
            assert problem["kind"] == "DBaaSUser"
            assert "restore the Secret from your backup" in problem["message"]
            await store_secret(second, secret("generated", PASSWORD, password=password))
            plan = await plan_report(second, *server_with_database())
            assert plan.succeeds
            assert "userDataRevision" not in str(plan.lines)
