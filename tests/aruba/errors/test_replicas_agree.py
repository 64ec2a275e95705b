"""Tests that replicas with different caches, API keys or connections agree on whether the cloud can be read."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from itertools import cycle, groupby
from statistics import mean

import pytest

from hooks.fakes.loopback import Loopback
from tests.support import kinds
from tests.support.apply_and_delete import all_active_and_ready
from tests.support.checks import condition
from tests.support.faults import DelayedEvents, inject, matching, record_requests
from tests.support.history import History, recording
from tests.support.kinds import live_subject
from tests.support.manual_calls import MANUAL_HOOKS, HookCaller, manual_calls
from tests.support.schedules import KINDS, SCHEDULE, create_schedule, reason_and_message
from tests.support.stacks import stack_of
from tests.support.system import CLOUD, HOOKS, KUBE, System, running_system
from tests.support.tenants import OWN_TENANT
from tests.support.types import Object
from tests.support.vault import FakeVault, vault_options

UNREADABLE = "CloudUnreadable"
UNREAD_NOTE = "The cloud cannot be read"
RESYNC_SECONDS = 330
"""Seconds within which each object at rest reads its resource, and confirms a failure."""
OTHER_HOOKS = "other.test"

Incident = Callable[[System], Awaitable[None]]


@asynccontextmanager
async def with_replicas(replicas: int, **options) -> AsyncIterator[System]:
    vault = FakeVault(**{OWN_TENANT: ("one", "s1")})
    async with running_system(replicas=replicas, **vault_options(vault), **options) as system:
        system.net.latency = 0.02
        await system.admin("POST", "tokens", {"clients": {"one": "s1"}})
        yield system


async def seal_vault(system: System) -> None:
    """Seals Vault after the first replica has read the API key, and restarts the second."""
    with inject(system.net, HOOKS, lambda _app, *request: system.replicas[0].app(*request)):
        await system.patch("Project", "shop", {"metadata": {"labels": {"ticket": "0"}}})
        await asyncio.sleep(1)
    system.vault.down = "Vault is sealed"
    system.restart_replica(1)


async def delete_key_but_not_its_tokens(system: System) -> None:
    await system.admin("POST", "tokens", {"clients": {"one": "withdrawn"}})
    system.restart_replica(1)


async def disconnect_one_replica(system: System) -> None:
    system.restart_replica(1, cloud_net=Loopback({}))


async def revoke_key(system: System) -> None:
    await system.admin("POST", "tokens", {"clients": {"one": "withdrawn"}, "revoke": "all"})


async def remove_permissions(system: System) -> None:
    await system.inject_faults({"match": {"method": "GET"}, "then": {"status": 403, "body": {"title": "Forbidden"}}})


async def disconnect_cloud(system: System) -> None:
    system.net.cut(CLOUD)


async def end_incident(system: System) -> None:
    system.net.hosts[CLOUD] = system.simulator.app
    await system.admin("DELETE", "faults")
    await system.admin("POST", "tokens", {"clients": {"one": "s1"}})


async def label_all(system: System) -> None:
    """Starts a pass of each object."""
    for item in await system.objects():
        await system.patch(item["kind"], item["metadata"]["name"], {"metadata": {"labels": {"ticket": "1"}}})


def ready_sequences(history: History) -> list[list[str]]:
    """Returns the successive values of the condition Ready for each object."""
    values = ((condition(item.object, "Ready")["status"] for item in items) for items in history.objects().values())
    return [[value for value, _ in groupby(sequence)] for sequence in values]


def alternate_calls(system: System) -> None:
    """Sends the calls to the replicas in turn, so that an exchange of statuses cannot end by chance."""
    turns = cycle(range(len(system.replicas)))
    inject(system.net, HOOKS, lambda _app, *request: system.replicas[next(turns)].app(*request))


@pytest.mark.sample(1)
@pytest.mark.parametrize("cache_lag", [0, 1])
@pytest.mark.parametrize("pause", [20, 340])
@pytest.mark.parametrize("replicas", [2, 3])
@pytest.mark.parametrize("incident", [revoke_key, remove_permissions, disconnect_cloud])
async def test_no_object_returns_to_ready_while_every_request_fails(
    incident: Incident, replicas: int, pause: int, cache_lag: int
) -> None:
    async with with_replicas(replicas, delivery=DelayedEvents(cache_lag)) as system:
        await system.apply_until_active(*stack_of("server"))
        await asyncio.sleep(pause)
        async with recording(system) as history:
            await incident(system)
            await label_all(system)
            await asyncio.sleep(30)
            system.restart_replica(0)
            await asyncio.sleep(RESYNC_SECONDS - 30)
        assert ready_sequences(history) == [["True", "Unknown"]] * len(history.objects())
        await end_incident(system)
        await system.until(lambda: all_active_and_ready(system), within=60)


@pytest.mark.sample(1)
@pytest.mark.parametrize("replicas", [2, 3])
@pytest.mark.parametrize("incident", [seal_vault, delete_key_but_not_its_tokens, disconnect_one_replica])
async def test_objects_stay_ready_while_another_replica_can_read(incident: Incident, replicas: int) -> None:
    async with with_replicas(replicas) as system:
        await system.apply_until_active(*stack_of("server"))
        async with recording(system) as history:
            await incident(system)
            await label_all(system)
            await asyncio.sleep(2 * RESYNC_SECONDS)
        assert ready_sequences(history) == [["True"]] * len(history.objects())
        # The labels, and two writes for each due read. One object may get the failing replica more often by chance.
        assert mean(map(len, history.objects().values())) <= 10


@pytest.mark.sample(1)
@pytest.mark.every_kind
@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_a_deletion_finishes_while_one_replica_cannot_read(kind: str) -> None:
    async with with_replicas(2) as system:
        await kinds.create_subject(system, kind)
        await seal_vault(system)
        await system.delete_and_wait(kind, kinds.name(kind), within=300)


@pytest.mark.quick
@pytest.mark.kinds("Project")
@pytest.mark.parametrize("has_drift", [False, True])
async def test_a_status_write_starts_no_endless_exchange(has_drift: bool) -> None:
    async with with_replicas(2) as system:
        resource = await kinds.create_subject(system, "Project")
        if has_drift:
            await system.admin("POST", f"resources/{resource}", {"properties": {"description": "changed"}})
            await system.annotate("Project", "shop", drift_policy="report", reconcile_at="1")
            await system.until_reason("Project", "shop", "Drifted")
        ready = condition(await live_subject(system, "Project"), "Ready")
        await seal_vault(system)
        system.replicas.reverse()  # the new replica gets the first call
        alternate_calls(system)
        writes = record_requests(system.net, KUBE, matching("PUT", "/status"))
        await label_all(system)
        await asyncio.sleep(50)
        assert len(writes) == 2
        assert condition(await live_subject(system, "Project"), "Ready") == ready


@pytest.mark.core
@pytest.mark.kinds(*KINDS)
async def test_the_replicas_agree_on_the_message_of_a_schedule() -> None:
    async with with_replicas(2) as system:
        await create_schedule(system)
        for ticket in ("1", "2"):  # each replica caches a listing
            alternate_calls(system)
            await system.patch(SCHEDULE, "nightly", {"metadata": {"labels": {"ticket": ticket}}})
            await asyncio.sleep(2)
            system.replicas.reverse()
        await revoke_key(system)
        system.restart_replica(0)
        alternate_calls(system)
        writes = record_requests(system.net, KUBE, matching("PUT", "/backupschedules/"))
        await system.patch(SCHEDULE, "nightly", {"metadata": {"labels": {"ticket": "3"}}})
        await asyncio.sleep(10)
        assert UNREAD_NOTE not in (await reason_and_message(system))[1]
        await asyncio.sleep(10)
        assert UNREAD_NOTE in (await reason_and_message(system))[1]
        assert len(writes) == 2

        await end_incident(system)
        await system.until(lambda: is_schedule_readable(system), within=75, every=5)
        await revoke_key(system)
        system.start_hooks()
        await system.patch(SCHEDULE, "nightly", {"spec": {"keep": 3}})
        await asyncio.sleep(2)
        assert UNREAD_NOTE in (await reason_and_message(system))[1]  # the response to an edit does not wait


async def is_schedule_readable(system: System) -> bool:
    return condition(await system.get(SCHEDULE, "nightly"), UNREADABLE)["status"] == "False"


async def sync_and_store(caller: HookCaller, host: str = MANUAL_HOOKS) -> Object:
    """Runs a pass in this replica, and returns the object with its new status."""
    await caller.write_status((await caller.sync(host)).status)
    return await caller.live_object()


def statuses(item: Object) -> tuple[str, str]:
    return condition(item, "Ready")["status"], condition(item, UNREADABLE)["status"]


@pytest.mark.core
@pytest.mark.kinds("Project")
async def test_only_a_reading_after_the_failure_restores_ready() -> None:
    async with manual_calls("Project", settled=True) as caller:
        system = caller.system
        system.start_hooks(OTHER_HOOKS)
        await sync_and_store(caller, OTHER_HOOKS)  # this replica now has a reading
        await disconnect_cloud(system)
        await asyncio.sleep(1)
        first = await caller.sync()
        assert first.body["resyncAfterSeconds"] == 2
        await caller.write_status(first.status)
        unconfirmed = await sync_and_store(caller, OTHER_HOOKS)
        assert statuses(unconfirmed) == ("True", "True")
        await asyncio.sleep(16)
        assert statuses(await sync_and_store(caller)) == ("Unknown", "True")
        assert statuses(await sync_and_store(caller, OTHER_HOOKS)) == ("Unknown", "True")

        system.net.hosts[CLOUD] = system.simulator.app
        await asyncio.sleep(3)  # the backoff of the token request
        assert (await caller.call("sync", unconfirmed)).code == 429  # a stale call
        assert statuses(await sync_and_store(caller)) == ("True", "False")


@pytest.mark.core
@pytest.mark.kinds("Project")
@pytest.mark.parametrize(
    ("patch", "ready"),
    [
        ({"spec": {"description": "edited"}}, "False"),
        ({"metadata": {"annotations": {"arubacloud.com/reconcile-at": "1"}}}, "Unknown"),
    ],
    ids=["edit", "reconcile-at"],
)
async def test_a_request_of_a_person_gets_the_failure_at_once(patch: Object, ready: str) -> None:
    async with manual_calls("Project", settled=True) as caller:
        await disconnect_cloud(caller.system)
        await caller.system.patch("Project", "shop", patch)
        assert statuses(await sync_and_store(caller)) == (ready, "True")
