"""Rate limit, revoked token, rejected request, wrong credentials, and an unreachable cloud."""

from __future__ import annotations

import asyncio
from datetime import datetime

import pytest

from hooks.aruba.kinds import discover
from hooks.common.http import AsyncClient
from hooks.fakes.aruba_cloud import token_path
from tests.support import kinds
from tests.support.apply_and_delete import all_settled, apply_all, delete_all, seeded_rng
from tests.support.backoff import assert_invalid_request_backoff, times_of
from tests.support.checks import assert_no_duplicates, condition
from tests.support.manifests import name_of, project
from tests.support.stacks import stack_of
from tests.support.system import CLOUD, HOOKS, System, running_system
from tests.support.tag_in_name import metadata
from tests.support.types import Object

pytestmark = pytest.mark.every_kind

COLLECTIONS = {kind.names.kind: kind.collection.path.rpartition("/")[2] for kind in discover()}
CLIENT, SECRET = "aruba-local", "aruba-local-secret"
RETRY_AFTER = 7


async def ready_reason(system: System, kind: str, name: str) -> str:
    live = await system.get(kind, name) or {}
    return str(condition(live, "Ready").get("reason"))


def at(call: Object) -> float:
    return datetime.fromisoformat(call["time"]).timestamp()


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
async def test_a_429_pauses_the_requests(kind: str) -> None:
    """The operator sends nothing until the time in `Retry-After` is over, and then continues."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await asyncio.sleep(2)  # a volume reads which server uses it
        answer = {"status": 429, "headers": {"Retry-After": str(RETRY_AFTER)}}
        place = f"/{COLLECTIONS[kind]}$"
        await system.inject_faults({"match": {"method": "POST", "path": place}, "times": 1, "then": answer})
        await system.apply(item)
        await system.until(lambda: throttled(system), within=20)
        refused = next(c for c in await system.calls() if c["status"] == 429)
        status = await system.status(kind, kinds.name(kind))
        assert (status["phase"], await ready_reason(system, kind, kinds.name(kind))) == ("Creating", "Throttled")
        assert condition({"status": status}, "Stalled")["status"] == "False"
        await system.until(lambda: all_settled(system), within=40)
        later = [at(call) for call in await system.calls(since=refused["n"])]
        assert min(later) - at(refused) >= RETRY_AFTER
        assert min(later) - at(refused) <= 2 * RETRY_AFTER
        await assert_no_duplicates(system)


async def throttled(system: System) -> bool:
    return any(call["status"] == 429 for call in await system.calls())


@pytest.mark.quick
async def test_tokens_are_revoked_during_creates_and_deletes() -> None:
    """A revoked token costs one 401 and one new token. No object shows an error."""
    async with running_system() as system:
        await apply_all(system, stack_of("project"), seeded_rng(0))
        revoked = asyncio.create_task(keep_revoking(system))
        await apply_all(system, [i for i in stack_of("server") if i["kind"] != "Project"], seeded_rng(1))
        await delete_all(system, seeded_rng(2))
        revoked.cancel()
        calls = await system.admin("GET", "calls")
        tokens = [call for call in calls if call["path"] == token_path()]
        refused = [call for call in calls if call["status"] == 401]
        assert len(refused) >= 5
        assert len(tokens) <= len(refused) + 1
        again = [c for c in calls if c["status"] == 401 and any(same(c, d) for d in calls if d["n"] > c["n"])]
        assert len(again) == len(refused), "each was sent once more"


def same(one: Object, other: Object) -> bool:
    return (one["method"], one["path"]) == (other["method"], other["path"]) and other["status"] != 401


async def keep_revoking(system: System) -> None:
    while True:
        await asyncio.sleep(0.7)
        await system.admin("POST", "tokens", {"revoke": "all"})


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.usual_bodies
async def test_a_rejected_request_is_corrected(kind: str) -> None:
    """The object shows the cloud's message. The same request is repeated with pauses, a new spec at once (S3, S4)."""
    body = {
        "title": "One or more validation errors occurred.",
        "status": 400,
        "errors": [{"fieldName": "Tag", "errorMessage": "length must be at least 4"}],
    }
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        match = {"method": "POST", "path": f"/{COLLECTIONS[kind]}$"}
        await system.set_quirks(dropsTags={})
        await system.inject_faults({"match": match, "then": {"status": 400, "body": body}})
        await system.apply(item)
        await system.until(lambda: failed(system, kind), within=20)
        status = await system.status(kind, kinds.name(kind))
        [told] = [c for c in status["conditions"] if c["type"] == "Failed"]
        assert (told["status"], told["reason"]) == ("True", "ValidationFailed")
        assert "Tag: length must be at least 4" in told["message"]
        assert told["message"].startswith("Failed ValidationFailed - ERROR [semantic]: ")
        assert condition({"status": status}, "Stalled")["status"] == "True"
        await asyncio.sleep(400)
        assert_invalid_request_backoff(times_of(await kinds.create_requests(system, kind)), attempts=9)
        await system.admin("DELETE", "faults")
        await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["shop-front"]}})
        await system.until(lambda: all_settled(system), within=20)
        [row] = [r for r in await system.resources(kind) if r["name"] == name_of(item)]
        assert "shop-front" in row["tags"]


async def failed(system: System, kind: str) -> bool:
    return (await system.status(kind, kinds.name(kind))).get("phase") == "Failed"


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
async def test_wrong_credentials_are_corrected(kind: str) -> None:
    """The object shows `CredentialsUnavailable` and becomes Active when the credentials are correct."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await system.admin("POST", "tokens", {"clients": {CLIENT: "another"}, "revoke": "all"})
        await system.apply(item)
        await system.until(lambda: reason_is(system, kind, "CredentialsUnavailable"), within=30)
        await asyncio.sleep(60)
        assert await reason_is(system, kind, "CredentialsUnavailable")
        status = await system.status(kind, kinds.name(kind))
        assert SECRET not in str(status)
        await system.admin("POST", "tokens", {"clients": {CLIENT: SECRET}})
        await system.until(lambda: all_settled(system), within=180)
        await assert_no_duplicates(system)


async def reason_is(system: System, kind: str, wanted: str) -> bool:
    return await ready_reason(system, kind, kinds.name(kind)) == wanted


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_the_cloud_is_unreachable_during_a_create(kind: str) -> None:
    """The object shows `ApiUnreachable` and becomes Active about a minute after the cloud is back."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        system.net.cut(CLOUD)
        await system.apply(item)
        await system.until(lambda: reason_is(system, kind, "ApiUnreachable"), within=60)
        await asyncio.sleep(60)
        status = await system.status(kind, kinds.name(kind))
        assert (status["phase"], status.get("resourceID")) == ("Creating", None)
        system.net.hosts[CLOUD] = system.simulator.app
        await system.until(lambda: all_settled(system), within=75)
        posts = [c for c in await system.calls(method="POST") if c["path"].endswith(f"/{COLLECTIONS[kind]}")]
        assert len([c for c in posts if metadata(c["requestBody"])["name"] == name_of(item)]) == 1


async def test_the_cloud_is_unreachable_while_all_objects_are_active() -> None:
    """The phase stays Active. Ready is Unknown until the cloud is back."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "30s"}) as system:
        await apply_all(system, stack_of("server"), seeded_rng(3))
        system.net.cut(CLOUD)
        await asyncio.sleep(60)
        for item in await system.objects():
            assert item["status"]["phase"] == "Active"
            ready = condition(item, "Ready")
            assert (ready["status"], ready["reason"]) == ("Unknown", "ApiUnreachable"), item["kind"]
        system.net.hosts[CLOUD] = system.simulator.app
        await system.until(lambda: all_settled(system), within=60)


async def test_readyz_shows_rejected_credentials() -> None:
    """`/readyz` still answers 200, with the reason."""
    async with running_system() as system:
        hooks = AsyncClient(transport=system.net, base_url=f"http://{HOOKS}")

        async def peer() -> Object:
            answer = await hooks.get("/readyz")
            assert answer.status_code == 200
            return dict(answer.json()["peers"]["token endpoint"])

        await system.inject_faults({"match": {"path": "openid-connect/token"}, "then": {"status": 401, "body": {}}})
        await system.apply(project())
        await asyncio.sleep(20)
        shown = await peer()
        assert (shown["state"], shown["detail"]) == ("failing", "refused the credentials (401)")
        await system.admin("DELETE", "faults")
        await system.until(system.all_active, within=120)
        assert (await peer())["state"] == "ok"
