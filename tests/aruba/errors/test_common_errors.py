"""Tests common errors: rate limits, revoked tokens, wrong credentials, outages, refused tags and exceptions."""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.engine import controllers
from hooks.common.http import AsyncClient
from hooks.fakes.aruba_cloud import token_path
from tests.support import kinds
from tests.support.apply_and_delete import all_active_and_ready, apply_all, delete_all, seeded_rng
from tests.support.backoff import times_of
from tests.support.checks import assert_no_duplicates, condition, is_active_and_ready
from tests.support.kinds import has_ready_reason, live_subject
from tests.support.manifests import project
from tests.support.manual_calls import manual_calls
from tests.support.stacks import stack_of
from tests.support.system import CLOUD, HOOKS, System, running_system
from tests.support.tenants import ready_reason, until_subject_has_reason
from tests.support.types import Object

pytestmark = pytest.mark.every_kind


CLIENT_ID, SECRET = "aruba-local", "aruba-local-secret"  # the API key of the operator in tests
RETRY_AFTER = 7  # seconds


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_a_429_pauses_the_requests(kind: str) -> None:
    """The operator sends nothing until the time in `Retry-After` is over, and then continues."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await asyncio.sleep(2)  # lets a volume finish reading which server uses it
        await kinds.inject_create_fault(
            system, kind, {"status": 429, "headers": {"Retry-After": str(RETRY_AFTER)}}, times=1
        )
        await system.apply(item)
        await system.until(lambda: was_throttled(system), within=20)
        refused = next(c for c in await system.calls() if c["status"] == 429)
        status = await system.status(kind, kinds.name(kind))
        assert (status["phase"], await ready_reason(system, kind)) == ("Creating", "Throttled")
        assert condition({"status": status}, "Stalled")["status"] == "False"
        await system.until(lambda: all_active_and_ready(system), within=40)
        refused_at, *later = times_of([refused, *await system.calls(since=refused["n"])])  # "n" is the number of a call
        assert RETRY_AFTER <= min(later) - refused_at <= 2 * RETRY_AFTER
        await assert_no_duplicates(system)


async def was_throttled(system: System) -> bool:
    return any(call["status"] == 429 for call in await system.calls())


async def test_revoked_tokens_do_not_disturb_creates_and_deletes() -> None:
    """A revoked token costs one 401 and one new token, and the request is repeated."""
    async with running_system() as system:
        await apply_all(system, stack_of("project"), seeded_rng(0))  # in random order; waits until all are Ready
        revoking = asyncio.create_task(keep_revoking(system))
        await apply_all(system, [i for i in stack_of("server") if i["kind"] != "Project"], seeded_rng(1))
        await delete_all(system, seeded_rng(2))
        revoking.cancel()
        calls = await system.admin("GET", "calls")
        tokens = [call for call in calls if call["path"] == token_path()]
        refused = [call for call in calls if call["status"] == 401]
        assert len(refused) >= 5  # the revocations have hit several calls
        assert len(tokens) <= len(refused) + 1
        for call in refused:
            assert any(is_repetition(call, later) for later in calls if later["n"] > call["n"]), "it was not repeated"


def is_repetition(call: Object, later: Object) -> bool:
    return (call["method"], call["path"]) == (later["method"], later["path"]) and later["status"] != 401


async def keep_revoking(system: System) -> None:
    while True:
        await asyncio.sleep(0.7)
        await system.admin("POST", "tokens", {"revoke": "all"})


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_an_object_recovers_when_wrong_credentials_are_corrected(kind: str) -> None:
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await system.admin("POST", "tokens", {"clients": {CLIENT_ID: "another"}, "revoke": "all"})  # changes the secret
        await system.apply(item)
        await until_subject_has_reason(system, kind, "CredentialsUnavailable", within=30)
        await asyncio.sleep(60)
        assert await has_ready_reason(system, kind, "CredentialsUnavailable")
        status = await system.status(kind, kinds.name(kind))
        assert SECRET not in str(status)
        await system.admin("POST", "tokens", {"clients": {CLIENT_ID: SECRET}})
        await system.until(lambda: all_active_and_ready(system), within=180)
        await assert_no_duplicates(system)


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_a_create_waits_while_the_cloud_is_unreachable(kind: str) -> None:
    """The object shows `ApiUnreachable` and becomes Active about a minute after the cloud is back."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        system.net.cut(CLOUD)  # the host is unreachable until it is put back into `net.hosts`
        await system.apply(item)
        await until_subject_has_reason(system, kind, "ApiUnreachable", within=60)
        await asyncio.sleep(60)
        status = await system.status(kind, kinds.name(kind))
        assert (status["phase"], status.get("resourceID")) == ("Creating", None)
        system.net.hosts[CLOUD] = system.simulator.app
        await system.until(lambda: all_active_and_ready(system), within=75)
        assert len(await kinds.create_requests(system, kind)) == 1


async def test_readyz_shows_rejected_credentials() -> None:
    """`/readyz` still responds with 200, and gives the reason under `peers`, the servers that the operator calls."""
    async with running_system() as system:
        hooks = AsyncClient(transport=system.net, base_url=f"http://{HOOKS}")

        async def token_endpoint_health() -> Object:
            response = await hooks.get("/readyz")
            assert response.status_code == 200
            return dict(response.json()["peers"]["token endpoint"])

        await system.inject_faults({"match": {"path": "openid-connect/token"}, "then": {"status": 401, "body": {}}})
        await system.apply(project())
        await asyncio.sleep(20)
        health = await token_endpoint_health()
        assert (health["state"], health["detail"]) == ("failing", "refused the credentials (401)")
        await system.admin("DELETE", "faults")
        await system.until(system.all_active, within=120)
        assert (await token_endpoint_health())["state"] == "ok"


DELETED_WITH_A_LIST = ("Backup", "VPCPeering", "VPCPeeringRoute")  # to find later increments, or the mirror


@pytest.mark.parametrize("kind", [kind for kind in kinds.WITH_ID if kind not in DELETED_WITH_A_LIST])
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_an_object_stays_ready_and_can_be_deleted_while_lists_fail(kind: str) -> None:
    """Only the lookup before a create needs a list, and the proof that an irreplaceable resource is gone."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:  # frequent reads of the cloud
        await kinds.create_subject(system, kind)
        fault = {"match": {"method": "GET", "path": f"(?i){kinds.collection_pattern(kind)}"}, "then": {"status": 500}}
        await system.inject_faults(fault)
        for _ in range(6):
            await asyncio.sleep(10)
            assert is_active_and_ready(await live_subject(system, kind)), (await live_subject(system, kind))["status"]
        await system.delete(kind, kinds.name(kind))
        if kinds.KINDS[kind].irreplaceable:
            await system.until(lambda: kinds.deleted_paths(system, kind), within=60)
            await system.admin("DELETE", "faults")
        await system.until_gone(kind, kinds.name(kind), within=60)
        assert len(await kinds.deleted_paths(system, kind)) == 1


@pytest.mark.parametrize("tags", [[], ["blue"]])
async def test_the_message_about_refused_tags_names_the_owner_tag(tags: list[str]) -> None:
    """A create request has one tag more than the spec. If the cloud refuses tags, the message says so."""
    async with running_system() as system:
        await kinds.create_prerequisites(system, "VPC")
        await system.set_quirks(rejectTags=True)  # a POST with tags gets a 400
        await system.apply(kinds.subject("VPC", tags=tags))
        message = (await until_subject_has_reason(system, "VPC", "ValidationFailed"))["status"]["message"]
        assert "owner tag" in message
        assert ("Correct the spec" in message) == bool(tags)


async def test_an_exception_causes_one_warning_without_its_text(monkeypatch: pytest.MonkeyPatch) -> None:
    async def fail(*_: object) -> None:
        raise OverflowError("confidential")

    async with manual_calls("Project", settled=True) as caller:  # settled: the subject is Active
        monkeypatch.setattr(controllers, "reconcile", fail)
        assert [(await caller.sync()).code for _ in range(3)] == [500] * 3
        await asyncio.sleep(1)
        [event] = await caller.system.events(reason="InternalError")
        assert (event["type"], event["count"]) == ("Warning", 1)
        assert event["involvedObject"]["uid"] == (await caller.live_object())["metadata"]["uid"]
        assert "OverflowError" in event["message"]
        assert "confidential" not in event["message"]
