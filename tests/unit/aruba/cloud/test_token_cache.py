"""Access tokens: shared, renewed early, and requested rarely; no message contains a secret (api §2)."""

import asyncio

import pytest

from hooks.aruba.credentials.credential import Credential, StaticCredentials
from hooks.aruba.model.failure import Cause
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Call
from tests.unit.aruba.cloud.script import CREATE, HTML, VPCS, ByTenant, Reply, World

GET_BY_ID = Call("PUT", f"{VPCS}/v1", {})


def only(*valid):
    """Returns a handler that accepts these tokens."""
    return lambda asked: Reply(200 if asked.bearer in valid else 401, {})


async def test_waiting_calls_share_one_token_request():
    world = World()
    world.keycloak.delay = 0.5
    answers = await asyncio.gather(*(world.send() for _ in range(20)))
    assert answers == [Live({})] * 20
    assert world.login.count() == 1
    assert {asked.bearer for asked in world.api.asked} == {"token-1"}


async def test_the_accepted_authentication_method_is_remembered():
    world = World()
    world.keycloak.accepts = {"basic"}
    world.keycloak.expires_in = 100
    assert await world.send() == Live({})
    assert world.keycloak.tried == {"body": 1, "basic": 1}
    await asyncio.sleep(200)
    assert await world.send() == Live({})
    assert world.keycloak.tried == {"body": 1, "basic": 2}


async def test_special_characters_in_a_secret_survive_both_methods():
    for way in ("body", "basic"):
        world = World()
        world.pair = ("id:+&", "s e+c&r=e:t%é")
        world.keycloak.clients = {"id:+&": "s e+c&r=e:t%é"}
        world.keycloak.accepts = {way}
        assert await world.send() == Live({})


@pytest.mark.parametrize(("expires_in", "life"), [(3600, 3600), ("3600", 3600), (20, 20), (5, 5), (0, 5), (-1, 5)])
@pytest.mark.field_case(76)
async def test_a_token_is_used_until_it_expires(expires_in, life):
    world = World()
    world.keycloak.expires_in = expires_in
    for _ in range(10):
        await world.send()
    assert world.login.count() == 1
    await asyncio.sleep(life + 0.01)
    await world.send()
    assert world.login.count() == 2
    assert world.api.asked[-1].bearer == "token-2"


@pytest.mark.parametrize("expires_in", [None, "soon", [], float("nan"), {}])
@pytest.mark.field_case(76)
async def test_without_a_lifetime_a_token_is_used_for_a_short_time(expires_in):
    world = World()
    world.keycloak.expires_in = expires_in
    await world.send()
    await asyncio.sleep(2)
    await world.send()
    assert world.login.count() == 1
    await asyncio.sleep(300)
    await world.send()
    assert world.login.count() == 2


@pytest.mark.field_case(76)
async def test_a_token_is_renewed_in_the_background_before_it_expires():
    world = World()
    await world.send()
    world.keycloak.delay = 3
    await asyncio.sleep(3600 - 50)
    before = world.clock.monotonic()
    await world.send()
    assert world.clock.monotonic() - before < 0.1
    assert world.api.asked[-1].bearer == "token-1"
    await asyncio.sleep(5)
    await world.send()
    assert world.api.asked[-1].bearer == "token-2"
    assert world.login.count() == 2


@pytest.mark.field_case(76)
async def test_a_failed_renewal_is_not_retried_with_every_request():
    world = World()
    await world.send()
    world.keycloak.override = Reply(503)
    await asyncio.sleep(3600 - 50)
    for _ in range(20):
        assert await world.send() == Live({})
        await asyncio.sleep(0.01)
    assert world.login.count() == 2


@pytest.mark.field_case(77)
async def test_a_hundred_401s_for_one_token_need_one_new_token():
    world = World(only("token-2"))
    answers = await asyncio.gather(*(world.send() for _ in range(100)))
    assert answers == [Live({})] * 100
    assert world.login.count() == 2


@pytest.mark.field_case(77)
async def test_a_permanent_401_ends_in_a_failure_without_more_tokens():
    world = World(only())
    answers = await asyncio.gather(*(world.send() for _ in range(100)))
    assert {answer.cause for answer in answers} == {Cause.CREDENTIALS}
    assert {answer.sent for answer in answers} == {False}
    assert answers[0].text == "the access token was rejected: Unknown API error (HTTP 401)"
    assert world.login.count() == 2
    assert world.api.count() == 200
    for _ in range(10):
        assert (await world.send()).cause is Cause.CREDENTIALS
    assert (world.login.count(), world.api.count()) == (2, 210)
    await asyncio.sleep(31)
    world.api.handler = only("token-3")
    assert await world.send() == Live({})


@pytest.mark.field_case(77)
async def test_a_late_401_for_an_old_token_does_not_replace_the_new_one():
    def handler(asked):
        slow = asked.path.endswith("slow")
        return Reply(401 if asked.bearer == "token-1" else 200, {}, delay=2.0 if slow else 0.1)

    world = World(handler)
    answers = await asyncio.gather(world.send(CREATE), world.send(Call("PUT", f"{VPCS}/slow", {})))
    assert answers == [Live({})] * 2
    assert world.login.count() == 2


@pytest.mark.field_case(77)
async def test_one_operation_that_always_gets_401_does_not_affect_others():
    world = World(lambda asked: Reply(401 if asked.method == "PUT" else 200, {}))
    for _ in range(5):
        assert (await world.send(GET_BY_ID)).cause is Cause.CREDENTIALS
        assert await world.send(CREATE) == Live({})
    assert world.login.count() == 2


@pytest.mark.parametrize("pair", [("", "secret-1"), ("id-1", ""), ("", ""), (" \n", "secret-1")])
@pytest.mark.field_case(80)
async def test_with_empty_credentials_nothing_is_sent(pair):
    world = World()
    world.pair = pair
    failure = await world.send()
    assert (failure.cause, failure.sent) == (Cause.CREDENTIALS, False)
    assert ("client-id" if not pair[0].strip() else "client-secret") in failure.text
    assert (world.login.count(), world.api.count()) == (0, 0)


@pytest.mark.field_case(83)
async def test_the_message_names_the_settings_but_not_the_secret():
    world = World()
    world.pair = ("id-1", "wrong-canary")
    failure = await world.send()
    assert (failure.cause, failure.sent, failure.status) == (Cause.CREDENTIALS, False, 401)
    assert "check client-id and client-secret" in failure.text
    assert "invalid_client" in failure.text
    assert "canary" not in repr(failure)
    assert world.api.count() == 0


@pytest.mark.parametrize("status", [400, 401, 403])
async def test_a_page_of_a_firewall_does_not_blame_the_key(status):
    world = World()
    world.keycloak.override = Reply(status, b"<html><title>Access denied</title></html>", HTML)
    failure = await world.send()
    assert (failure.cause, failure.sent) == (Cause.TECHNICAL, False)
    assert "a gateway or firewall in front of" in failure.text


@pytest.mark.field_case(83)
async def test_token_and_secret_are_masked_in_api_messages():
    world = World(lambda asked: Reply(403, {"title": f"no {asked.bearer}", "detail": "secret-1"}))
    failure = await world.send()
    assert failure.text == "no ***: *** (HTTP 403)"
    assert "token-1" not in repr(failure)


async def test_a_rejected_credential_is_not_tried_again_for_a_few_seconds():
    world = World()
    world.keycloak.clients = {}
    for _ in range(50):
        assert (await world.send()).cause is Cause.CREDENTIALS
    assert world.login.count() == 2  # one for each authentication method
    world.keycloak.clients = {"id-1": "secret-1"}
    await asyncio.sleep(11)
    assert await world.send() == Live({})


async def test_the_message_names_a_token_endpoint_that_cannot_be_reached():
    world = World()
    world.net.cut("login")
    failure = await world.send()
    assert (failure.cause, failure.sent) == (Cause.TECHNICAL, False)
    assert "no access token: the request to login failed: nobody listens at login" in failure.text


@pytest.mark.parametrize(
    "reply",
    [
        Reply(200, b"<html>sign in</html>", {"content-type": "text/html"}),
        Reply(200, {"access_token": ""}),
        Reply(200, {"access_token": "a\r\nX-Evil: 1"}),
        Reply(200, {"access_token": 7}),
        Reply(204),
        Reply(404, {"error": "Realm does not exist"}),
        Reply(500),
        Reply(302, None, {"location": "http://evil/"}),
    ],
)
async def test_other_responses_of_the_token_endpoint_are_technical_failures(reply):
    world = World()
    world.keycloak.override = reply
    failure = await world.send()
    assert (failure.cause, failure.sent) == (Cause.TECHNICAL, False)
    assert failure.text.startswith("no access token: ")
    assert world.api.count() == 0


@pytest.mark.field_case(89)
async def test_a_token_endpoint_that_returns_429_is_not_called_again():
    world = World()
    world.keycloak.override = Reply(429, None, {"retry-after": "20"})
    failure = await world.send()
    assert (failure.cause, failure.retry_after, failure.sent) == (Cause.THROTTLED, 20.0, False)
    await asyncio.sleep(15)
    await world.send()
    assert world.login.count() == 1


async def test_a_caller_stops_waiting_at_its_deadline_but_the_token_is_kept():
    world = World()
    world.keycloak.delay = 6
    before = world.clock.monotonic()
    failure = await world.send(seconds=2)
    assert (failure.cause, failure.sent) == (Cause.TECHNICAL, False)
    assert world.clock.monotonic() - before <= 2.01
    await asyncio.sleep(5)
    assert await world.send(seconds=2) == Live({})
    assert world.login.count() == 1


@pytest.mark.field_case(79)
async def test_a_new_credential_gets_its_own_token():
    world = World()
    await world.send()
    world.keycloak.clients = {"id-2": "secret-2"}
    world.pair = ("id-2", "secret-2")
    await world.send()
    assert [world.keycloak.owner[asked.bearer] for asked in world.api.asked] == ["id-1", "id-2"]
    assert world.login.count() == 2


@pytest.mark.field_case(4)
async def test_no_tenant_ever_uses_the_token_of_another():
    world = World(lambda asked: Reply(200, {}, delay=0.02))
    world.keycloak.clients = {"a": "sa", "b": "sb"}
    world.keycloak.expires_in = 10
    cloud = world.made(ByTenant({"t-100": ("a", "sa"), "t-200": ("b", "sb")}))

    async def one(number):
        tenant, owner = ("t-100", "a") if number % 2 else ("t-200", "b")
        await asyncio.sleep(number * 0.3)
        call = Call("POST", f"/projects/{owner}/providers/Aruba.Network/vpcs", {})
        assert await cloud.write(tenant, call, world.deadline()) == Live({})

    await asyncio.gather(*(one(number) for number in range(50)))
    for asked in world.api.asked:
        assert world.keycloak.owner[asked.bearer] == asked.path.split("/")[2]


async def test_tenants_with_the_same_credential_share_a_token():
    world = World()
    cloud = world.made(ByTenant({"t-100": ("id-1", "secret-1"), "t-200": ("id-1", "secret-1")}))
    await cloud.write("t-100", CREATE, world.deadline())
    await cloud.write("t-200", CREATE, world.deadline())
    assert world.login.count() == 1


async def test_direct_mode_strips_whitespace_from_credentials():
    assert await StaticCredentials(lambda: ("id-1\n", " secret-1\n")).get_credential("any") == Credential(
        "id-1", "secret-1"
    )


@pytest.mark.field_case(83)
def test_a_credential_does_not_show_its_secret():
    credential = Credential("id-1", "canary")
    assert "canary" not in f"{credential} {credential!r} {credential.cache_key}"
    assert credential.cache_key == Credential("id-1", "canary").cache_key
    assert len({Credential(*pair).cache_key for pair in [("a", "bc"), ("ab", "c"), ("a", "b"), ("", "abc")]}) == 4
