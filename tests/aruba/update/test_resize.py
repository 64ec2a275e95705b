"""Tests that with `resizePolicy: Replace` an edit of the flavor replaces the server, and keeps all volumes.

`resize` sets that policy and a flavor, by default `NEW_FLAVOR`. `assert_only_server` asserts that the cloud has exactly
one server, with the given flavor and all attachments, and returns its ID. A revert sets `OLD_FLAVOR` again.
`running_server` yields the system and the server's ID, and fails if a volume or the address is lost. Its keywords are
quirks of the simulated cloud. `until_server_has_reason` returns the status, and by default waits for `Available`.
"""

from __future__ import annotations

import asyncio
from itertools import count
from typing import Any

import pytest

from hooks.aruba.model.annotations import RESIZING
from tests.support import console, kinds
from tests.support.checks import is_active_and_ready
from tests.support.edits import try_patch
from tests.support.faults import add_second_replica, inject, matching
from tests.support.manifests import cloud_object, ref
from tests.support.resizing import (
    NEW_FLAVOR,
    OLD_FLAVOR,
    SERVER,
    SERVER_CREATES,
    SERVER_DELETES,
    assert_only_server,
    resize,
    running_server,
    servers,
    stack,
    until_replaced,
    until_server_has_reason,
)
from tests.support.shop import ORPHAN, PROTECTED, renamed, until_all_ready
from tests.support.system import CLOUD, HOOKS, KUBE, System
from tests.support.types import Object

SHORT_LISTING_AGE = {"ARUBA_LISTING_AGE": "20s"}  # how often the operator reads the cloud


async def send_server_action_in_console(system: System, action: str) -> None:
    server = await console.stored_resource(system, *SERVER)  # SERVER is the object's kind and name
    await console.call(system, "POST", f"{server['uri']}/{action}", body={})


@pytest.mark.core
@pytest.mark.kinds("ScheduledJob")
async def test_the_new_server_gets_the_volumes_the_address_the_power_state_and_the_jobs() -> None:
    async with running_server(SHORT_LISTING_AGE) as (system, old_id):
        job = {"serverReference": ref("shop"), "action": "PowerOn", "at": "2035-01-01T00:00:00Z"}
        await system.apply(cloud_object("ScheduledJob", "shop", job))
        await until_all_ready(system)
        await send_server_action_in_console(system, "poweroff")
        address = (await system.status(*SERVER))["publicIP"]
        await resize(system)
        await until_all_ready(system, within=30)
        status = await system.status(*SERVER)
        assert assert_only_server(system, NEW_FLAVOR, state="Stopped") == status["resourceID"] != old_id
        assert (status["publicIP"], status["flavorName"]) == (address, NEW_FLAVOR)
        assert not status.keys() & {"resize", "message"}  # `resize` records a resize in progress
        assert RESIZING not in (await system.get(*SERVER))["metadata"]["annotations"]  # names the server to delete
        [found] = await system.resources("ScheduledJob")
        server_of_job = system.simulator.world.store.find(found["id"]).hidden["server"]  # the simulator's own record
        assert server_of_job.id == status["resourceID"]
        assert await system.event_messages(event_type="Warning") == []


async def test_after_a_resize_the_power_state_is_left_alone_and_a_lost_server_is_only_reported() -> None:
    async with running_server(SHORT_LISTING_AGE) as (system, _):
        await send_server_action_in_console(system, "poweroff")
        await resize(system)
        await until_server_has_reason(system)
        await send_server_action_in_console(system, "poweron")
        await asyncio.sleep(60)
        assert_only_server(system, NEW_FLAVOR)
        await system.admin("DELETE", f"resources/{servers(system)[0].id}")
        await until_server_has_reason(system, "ExternallyDeleted")


async def test_a_new_flavor_is_refused_without_resize_policy_replace_and_the_message_names_the_policy() -> None:
    async with running_server() as (system, old_id):
        for spec in ({"flavorName": NEW_FLAVOR}, {"flavorName": NEW_FLAVOR, "resizePolicy": "Refuse"}):
            response = await try_patch(system, "CloudServer", spec)
            assert (response.status_code, "unless spec.resizePolicy is Replace" in response.text) == (422, True)
        await resize(system, OLD_FLAVOR)
        assert (await until_server_has_reason(system))["resourceID"] == old_id


async def test_if_the_cloud_refuses_the_new_flavor_the_message_names_the_old_one_and_a_revert_works() -> None:
    async with running_server(trialAccount=True) as (system, _):  # allows only OLD_FLAVOR
        await resize(system)
        message = (await until_server_has_reason(system, "ValidationFailed"))["message"]
        assert f"may not use spec.flavorName {NEW_FLAVOR}" in message
        assert f"To get it back as it was, set spec.flavorName to {OLD_FLAVOR}" in message
        await resize(system, OLD_FLAVOR, resizePolicy=None)
        await until_server_has_reason(system)
        assert_only_server(system, OLD_FLAVOR)


async def test_the_volumes_stay_in_use_while_no_server_exists() -> None:
    async with running_server(trialAccount=True) as (system, _):  # the cloud refuses NEW_FLAVOR
        await resize(system)
        await until_server_has_reason(system, "ValidationFailed")
        await system.delete("BlockStorage", "shop-data")
        await asyncio.sleep(60)
        assert "Still used by CloudServer" in (await system.status("BlockStorage", "shop-data"))["message"]


async def test_a_revert_replaces_a_new_server_that_has_failed() -> None:
    async with running_server() as (system, old_id):
        await resize(system)
        await system.admin("POST", f"resources/{await until_replaced(system, old_id)}", {"state": "Failed"})
        await until_server_has_reason(system, "CloudFailed", text=f"set spec.flavorName to {OLD_FLAVOR}")
        await resize(system, OLD_FLAVOR, resizePolicy=None)
        await until_server_has_reason(system)
        assert_only_server(system, OLD_FLAVOR)


async def test_a_revert_after_a_delete_that_never_arrived_keeps_the_server() -> None:
    async with running_server(SHORT_LISTING_AGE) as (system, old_id):
        await system.inject_faults({"match": SERVER_DELETES, "then": {"drop": "before"}})  # the request is lost
        await resize(system)
        await system.until(lambda: system.calls(method="DELETE"))
        await resize(system, OLD_FLAVOR, resizePolicy=None)
        assert "resize" not in await until_server_has_reason(system)
        assert assert_only_server(system, OLD_FLAVOR) == old_id


@pytest.mark.parametrize("policy", [PROTECTED, ORPHAN], ids=["protected", "orphan"])
async def test_protection_or_orphaning_set_during_a_resize_keeps_the_new_server(policy: dict[str, str]) -> None:
    async with running_server() as (system, _):
        await resize(system)
        await system.until(lambda: system.calls(method="DELETE"), every=0.05)
        await system.annotate(*SERVER, **policy)
        await until_server_has_reason(system)
        await system.delete(*SERVER)
        await asyncio.sleep(30)
        assert_only_server(system, NEW_FLAVOR)


async def test_a_revert_by_kubectl_replace_just_after_the_delete_brings_the_server_back() -> None:
    async with running_server() as (system, old_id):
        await system.inject_faults({"match": SERVER_DELETES, "times": 1, "then": {"delay": 3.0}})
        await resize(system)

        async def has_resizing_annotation() -> bool:
            return RESIZING in (await system.get(*SERVER))["metadata"]["annotations"]

        await system.until(has_resizing_annotation, every=0.05)
        system.net.cut(HOOKS)  # drops running webhook calls, and refuses new ones
        assert await system.replace(stack()[-1]) == 200  # the original server
        system.operator = system.start_hooks()
        assert (await until_server_has_reason(system))["resourceID"] == assert_only_server(system, OLD_FLAVOR) != old_id


async def test_an_edit_during_a_create_that_succeeded_despite_an_error_resizes_again() -> None:
    async with running_server() as (system, _):
        refusal = {"status": 403, "body": {"title": "No", "status": 403}, "work": True}
        await system.inject_faults({"match": SERVER_CREATES, "times": 1, "then": refusal})
        await resize(system)
        await until_server_has_reason(system, "Forbidden")
        await resize(system, flavor="CSO2A4")
        await until_server_has_reason(system)
        assert_only_server(system, "CSO2A4")


async def test_a_refused_delete_is_reported_and_repeated() -> None:
    async with running_server() as (system, old_id):
        await system.inject_faults({"match": SERVER_DELETES, "times": 2, "then": {"status": 403}})
        await resize(system)
        status = await until_server_has_reason(system, "ResizeBlocked", text="cannot delete the server")
        assert (status["phase"], assert_only_server(system, OLD_FLAVOR)) == ("Active", old_id)
        await until_server_has_reason(system)
        assert_only_server(system, NEW_FLAVOR)


@pytest.mark.sample(2)
@pytest.mark.parametrize("match", [SERVER_DELETES, SERVER_CREATES], ids=["DELETE", "POST"])
@pytest.mark.parametrize("drop_when", ["before", "after"])  # before or after the cloud performs the request
async def test_a_resize_survives_a_lost_request_or_response_with_two_replicas(match: Object, drop_when: str) -> None:
    async with running_server() as (system, _):
        add_second_replica(system)
        await system.inject_faults({"match": match, "times": 1, "then": {"delay": 0.5, "drop": drop_when}})
        await resize(system)
        await until_server_has_reason(system)
        assert_only_server(system, NEW_FLAVOR)
        assert len(await kinds.resources_ever_created(system, "CloudServer")) == 2  # the old and the new server


@pytest.mark.parametrize(
    "quirks",
    [  # deletedRead: the response to a GET of a deleted resource. thinCreate: what the response to a create lacks.
        # serverInterfaces, serverLinks: what a server says is attached to it. backLinks: the servers that a volume,
        # address, subnet or group names. listLag: seconds until lists show a new resource.
        {"serverInterfaces": "null", "serverLinks": "null", "backLinks": "null", "deletedRead": 400},
        {"uniqueNames": True, "listLag": 12.0, "thinCreate": "noBody", "deletedRead": "Deleted", "deletedListed": True},
    ],
    ids=["no links between resources", "delayed lists and no body after a create"],
)
async def test_a_resize_works_although_the_cloud_omits_fields_from_its_responses(quirks: Object) -> None:
    async with running_server(**quirks) as (system, _):
        await resize(system)
        await until_server_has_reason(system)
        assert_only_server(system, NEW_FLAVOR)


async def kill_after(system: System, number: int, writes_only: bool) -> bool:
    """Starts a resize, and kills the webhooks after their nth request. Returns False if the resize ends earlier."""
    requests, killed = count(1), asyncio.Event()
    await resize(system)

    async def kill_after_request(app: Any, scope: Any, *exchange: Any) -> None:
        await app(scope, *exchange)
        if not (writes_only and scope["method"] == "GET") and next(requests) == number:
            system.net.cut(HOOKS)
            killed.set()

    inject(system.net, CLOUD, kill_after_request)
    inject(system.net, KUBE, kill_after_request, matching(path="cloudservers/"))

    async def is_over() -> bool:
        [server] = [item for item in await system.objects() if item["kind"] == "CloudServer"]
        return killed.is_set() or (is_active_and_ready(server) and server["status"].get("flavorName") == NEW_FLAVOR)

    await system.until(is_over, every=0.05)
    requests = count(number + 1)  # no kill comes later
    return killed.is_set()


async def continue_after_kill(system: System, then: str) -> None:
    """Makes the change that `then` names, starts the webhooks again, and checks the result."""
    *_, manifest = stack(flavorName=NEW_FLAVOR, resizePolicy="Replace")  # the server
    if then == "replace":
        assert await system.replace(manifest) == 200
    elif then == "revert":
        await resize(system, OLD_FLAVOR)
    elif then == "rename":
        await system.apply(renamed(manifest, "store", moved_from="shop"))
    if then in ("delete", "rename"):
        await system.delete(*SERVER)
    system.operator = system.start_hooks()
    if then == "delete":
        await system.until_gone("CloudServer", "shop", within=600)
        assert servers(system) == []
    elif then == "rename":
        await system.until_gone("CloudServer", "shop", within=600)
        await asyncio.sleep(150)
        [server] = servers(system)
        flavor = server.properties["flavorName"]
        status = await until_server_has_reason(
            system, "Available" if flavor == NEW_FLAVOR else "ChangeRefused", name="store"
        )
        assert assert_only_server(system, flavor) == status["resourceID"]
    else:
        await until_server_has_reason(system)
        await asyncio.sleep(70)  # longer than the setting propagation-window (60 s)
        server_id = assert_only_server(system, OLD_FLAVOR if then == "revert" else NEW_FLAVOR)
        assert server_id == (await until_server_has_reason(system))["resourceID"]


MAX_WRITES, MAX_REQUESTS = 19, 125
"""Upper limits for the writes and for all requests of a resize, to the cloud and for the server's object."""


async def test_the_kill_tests_cover_every_request_of_a_resize() -> None:
    for number, writes_only in ((MAX_WRITES, True), (MAX_REQUESTS, False)):
        async with running_server() as (system, _):
            assert not await kill_after(system, number + 1, writes_only)


@pytest.mark.sample(3)
@pytest.mark.parametrize("request_number", range(1, MAX_REQUESTS + 1))
async def test_a_resize_survives_a_kill_after_any_request(request_number: int) -> None:
    async with running_server() as (system, _):
        await kill_after(system, request_number, writes_only=False)
        await continue_after_kill(system, "nothing")
        assert len(await kinds.resources_ever_created(system, "CloudServer")) == 2


@pytest.mark.sample(4)
@pytest.mark.parametrize("then", ["replace", "revert", "rename", "delete"])
@pytest.mark.parametrize("write", range(1, MAX_WRITES + 1))
async def test_a_resize_survives_a_kill_after_any_write_and_a_further_change(write: int, then: str) -> None:
    async with running_server() as (system, _):
        await kill_after(system, write, writes_only=True)
        await continue_after_kill(system, then)
