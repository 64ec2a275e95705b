"""Access tokens: shared, renewed early, and requested rarely; no message contains a secret (aruba-api.md §2)."""

import asyncio

import pytest

from hooks.aruba.credentials.credential import Credential, StaticCredentials
from hooks.aruba.model.failure import Cause
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Call
from tests.unit.aruba.cloud.harness import CREATE, HTML_HEADERS, VPCS, CloudHarness, CredentialsByTenant, Reply

UPDATE = Call("PUT", f"{VPCS}/v1", {})


def accepting(*valid):
    """Returns a handler that accepts these tokens."""
    return lambda request: Reply(200 if request.bearer_token in valid else 401, {})


@pytest.fixture
def harness():
    return CloudHarness()


async def test_waiting_calls_share_one_token_request(harness):
    harness.keycloak.delay = 0.5  # `keycloak` is the fake token endpoint
    responses = await asyncio.gather(*(harness.send() for _ in range(20)))
    assert responses == [Live({})] * 20  # `send` writes to the cloud, and `Live({})` means success
    assert harness.login.count() == 1  # `login` records the requests to the token endpoint
    assert {request.bearer_token for request in harness.api.requests} == {"token-1"}  # `api` is the fake cloud


async def test_the_accepted_authentication_method_is_remembered(harness):
    harness.keycloak.accepts = {"basic"}  # only HTTP Basic; the client first tries the form in the body
    harness.keycloak.expires_in = 100
    assert await harness.send() == Live({})
    assert harness.keycloak.attempts == {"body": 1, "basic": 1}
    await asyncio.sleep(200)  # past `expires_in`
    assert await harness.send() == Live({})
    assert harness.keycloak.attempts == {"body": 1, "basic": 2}


async def test_special_characters_in_a_secret_work_with_both_authentication_methods():
    for method in ("body", "basic"):
        harness = CloudHarness()
        harness.credentials = ("id:+&", "s e+c&r=e:t%é")
        harness.keycloak.clients = {"id:+&": "s e+c&r=e:t%é"}  # the valid secret of each client ID
        harness.keycloak.accepts = {method}
        assert await harness.send() == Live({})


# The assumed lifetime is at least 5 s.
@pytest.mark.parametrize(("expires_in", "lifetime"), [(3600, 3600), ("3600", 3600), (20, 20), (5, 5), (0, 5), (-1, 5)])
@pytest.mark.field_case(76)
async def test_a_token_is_used_until_it_expires(harness, expires_in, lifetime):
    harness.keycloak.expires_in = expires_in
    for _ in range(10):
        await harness.send()
    assert harness.login.count() == 1
    await asyncio.sleep(lifetime + 0.01)
    await harness.send()
    assert harness.login.count() == 2
    assert harness.api.requests[-1].bearer_token == "token-2"


@pytest.mark.parametrize("expires_in", [None, "soon", [], float("nan"), {}])
@pytest.mark.field_case(76)
async def test_without_a_lifetime_a_token_is_used_for_a_short_time(harness, expires_in):
    harness.keycloak.expires_in = expires_in
    await harness.send()
    await asyncio.sleep(2)
    await harness.send()
    assert harness.login.count() == 1
    await asyncio.sleep(300)  # the lifetime that the client then assumes
    await harness.send()
    assert harness.login.count() == 2


@pytest.mark.field_case(76)
async def test_a_token_is_renewed_in_the_background_before_it_expires(harness):
    await harness.send()
    harness.keycloak.delay = 3
    await asyncio.sleep(3600 - 50)  # within RENEWAL_MARGIN (60 s) of the token's end
    before = harness.clock.monotonic()
    await harness.send()
    assert harness.clock.monotonic() - before < 0.1
    assert harness.api.requests[-1].bearer_token == "token-1"
    await asyncio.sleep(5)
    await harness.send()
    assert harness.api.requests[-1].bearer_token == "token-2"
    assert harness.login.count() == 2


@pytest.mark.field_case(76)
async def test_a_failed_renewal_is_not_retried_with_every_request(harness):
    await harness.send()
    harness.keycloak.override = Reply(503)  # replaces every response of the token endpoint
    await asyncio.sleep(3600 - 50)
    for _ in range(20):
        assert await harness.send() == Live({})
        await asyncio.sleep(0.01)
    assert harness.login.count() == 2


@pytest.mark.field_case(77)
async def test_a_hundred_401s_for_one_token_need_one_new_token():
    harness = CloudHarness(accepting("token-2"))
    responses = await asyncio.gather(*(harness.send() for _ in range(100)))
    assert responses == [Live({})] * 100
    assert harness.login.count() == 2


@pytest.mark.field_case(77)
async def test_a_permanent_401_ends_in_a_failure_without_more_tokens():
    harness = CloudHarness(accepting())
    responses = await asyncio.gather(*(harness.send() for _ in range(100)))
    assert {response.cause for response in responses} == {Cause.CREDENTIALS}
    assert {response.sent for response in responses} == {False}  # `sent` is also False if the API has refused
    assert responses[0].text == "the access token was rejected: Unknown API error (HTTP 401)"
    assert harness.login.count() == 2
    assert harness.api.count() == 200  # each call is repeated once
    for _ in range(10):
        assert (await harness.send()).cause is Cause.CREDENTIALS
    assert (harness.login.count(), harness.api.count()) == (2, 210)  # ten more calls, none repeated
    await asyncio.sleep(31)  # past REPLACE_BACKOFF (30 s), so a new token may be requested
    harness.api.handler = accepting("token-3")
    assert await harness.send() == Live({})


@pytest.mark.field_case(77)
async def test_a_late_401_for_an_old_token_does_not_replace_the_new_one():
    def handler(request):
        slow = request.path.endswith("slow")
        return Reply(401 if request.bearer_token == "token-1" else 200, {}, delay=2.0 if slow else 0.1)

    harness = CloudHarness(handler)
    responses = await asyncio.gather(harness.send(CREATE), harness.send(Call("PUT", f"{VPCS}/slow", {})))
    assert responses == [Live({})] * 2
    assert harness.login.count() == 2


@pytest.mark.field_case(77)
async def test_one_operation_that_always_gets_401_does_not_affect_others():
    harness = CloudHarness(lambda request: Reply(401 if request.method == "PUT" else 200, {}))
    for _ in range(5):
        assert (await harness.send(UPDATE)).cause is Cause.CREDENTIALS
        assert await harness.send(CREATE) == Live({})
    assert harness.login.count() == 2


@pytest.mark.parametrize("pair", [("", "secret-1"), ("id-1", ""), ("", ""), (" \n", "secret-1")])
@pytest.mark.field_case(80)
async def test_with_empty_credentials_nothing_is_sent(harness, pair):
    harness.credentials = pair
    failure = await harness.send()
    assert (failure.cause, failure.sent) == (Cause.CREDENTIALS, False)
    assert ("client-id" if not pair[0].strip() else "client-secret") in failure.text
    assert (harness.login.count(), harness.api.count()) == (0, 0)


@pytest.mark.field_case(83)
async def test_the_message_for_a_wrong_secret_names_the_settings_but_not_the_secret(harness):
    harness.credentials = ("id-1", "wrong-canary")
    failure = await harness.send()
    assert (failure.cause, failure.sent, failure.status) == (Cause.CREDENTIALS, False, 401)
    assert "check client-id and client-secret" in failure.text
    assert "invalid_client" in failure.text
    assert "canary" not in repr(failure)
    assert harness.api.count() == 0


@pytest.mark.parametrize("status", [400, 401, 403])
async def test_an_error_page_of_a_firewall_is_not_reported_as_a_wrong_api_key(harness, status):
    harness.keycloak.override = Reply(status, b"<html><title>Access denied</title></html>", HTML_HEADERS)
    failure = await harness.send()
    assert (failure.cause, failure.sent) == (Cause.TECHNICAL, False)
    assert "a gateway or firewall in front of" in failure.text


@pytest.mark.field_case(83)
async def test_token_and_secret_are_masked_in_api_messages():
    harness = CloudHarness(lambda request: Reply(403, {"title": f"no {request.bearer_token}", "detail": "secret-1"}))
    failure = await harness.send()
    assert failure.text == "no ***: *** (HTTP 403)"
    assert "token-1" not in repr(failure)


async def test_a_rejected_credential_is_not_tried_again_for_a_few_seconds(harness):
    harness.keycloak.clients = {}
    for _ in range(50):
        assert (await harness.send()).cause is Cause.CREDENTIALS
    assert harness.login.count() == 2  # one for each authentication method
    harness.keycloak.clients = {"id-1": "secret-1"}
    await asyncio.sleep(11)  # a rejected credential is tried again after 10 s
    assert await harness.send() == Live({})


async def test_the_message_names_a_token_endpoint_that_cannot_be_reached(harness):
    harness.net.cut("login")  # makes the host of the token endpoint unreachable
    failure = await harness.send()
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
async def test_other_responses_of_the_token_endpoint_are_technical_failures(harness, reply):
    harness.keycloak.override = reply
    failure = await harness.send()
    assert (failure.cause, failure.sent) == (Cause.TECHNICAL, False)
    assert failure.text.startswith("no access token: ")
    assert harness.api.count() == 0


@pytest.mark.field_case(89)
async def test_a_token_endpoint_that_returns_429_is_not_called_until_retry_after_has_passed(harness):
    harness.keycloak.override = Reply(429, None, {"retry-after": "20"})
    failure = await harness.send()
    assert (failure.cause, failure.retry_after, failure.sent) == (Cause.THROTTLED, 20.0, False)
    await asyncio.sleep(15)
    await harness.send()
    assert harness.login.count() == 1


async def test_a_caller_stops_waiting_at_its_deadline_but_the_token_is_kept(harness):
    harness.keycloak.delay = 6
    before = harness.clock.monotonic()
    failure = await harness.send(seconds=2)  # `seconds` is the deadline
    assert (failure.cause, failure.sent) == (Cause.TECHNICAL, False)
    assert harness.clock.monotonic() - before <= 2.01
    await asyncio.sleep(5)
    assert await harness.send(seconds=2) == Live({})
    assert harness.login.count() == 1


@pytest.mark.field_case(79)
async def test_a_new_credential_gets_its_own_token(harness):
    await harness.send()
    harness.keycloak.clients = {"id-2": "secret-2"}
    harness.credentials = ("id-2", "secret-2")
    await harness.send()
    clients = [harness.keycloak.client_by_token[request.bearer_token] for request in harness.api.requests]
    assert clients == ["id-1", "id-2"]
    assert harness.login.count() == 2


@pytest.mark.field_case(4)
async def test_no_tenant_ever_uses_the_token_of_another():
    harness = CloudHarness(lambda request: Reply(200, {}, delay=0.02))
    harness.keycloak.clients = {"a": "sa", "b": "sb"}
    harness.keycloak.expires_in = 10
    cloud = harness.new_client(CredentialsByTenant({"t-100": ("a", "sa"), "t-200": ("b", "sb")}))

    async def write_as_tenant(number):
        tenant, owner = ("t-100", "a") if number % 2 else ("t-200", "b")
        await asyncio.sleep(number * 0.3)
        call = Call("POST", f"/projects/{owner}/providers/Aruba.Network/vpcs", {})
        assert await cloud.write(tenant, call) == Live({})

    await asyncio.gather(*(write_as_tenant(number) for number in range(50)))
    for request in harness.api.requests:
        assert harness.keycloak.client_by_token[request.bearer_token] == request.path.split("/")[2]  # the project


async def test_tenants_with_the_same_credential_share_a_token(harness):
    cloud = harness.new_client(CredentialsByTenant({"t-100": ("id-1", "secret-1"), "t-200": ("id-1", "secret-1")}))
    await cloud.write("t-100", CREATE)
    await cloud.write("t-200", CREATE)
    assert harness.login.count() == 1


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


class CorrectedCredentials(CredentialsByTenant):
    def report_rejected(self, tenant, credential):
        self.pairs[tenant] = ("id-2", "secret-2")


@pytest.mark.parametrize(("status", "last_client"), [(401, "id-2"), (403, "id-2"), (400, "id-1")])
async def test_a_key_that_is_refused_or_lacks_a_permission_is_read_again(status, last_client):
    harness = CloudHarness(lambda request: Reply(status, {"title": "Refused"}))
    harness.keycloak.clients["id-2"] = "secret-2"
    harness.cloud = harness.new_client(CorrectedCredentials({"t": ("id-1", "secret-1")}))
    await harness.send(UPDATE)
    assert harness.keycloak.client_by_token[harness.api.requests[-1].bearer_token] == last_client
