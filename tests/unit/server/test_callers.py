"""Authentication with a bearer token, and the response to unauthorised callers."""

from __future__ import annotations

import hmac

import pytest

from hooks.server import TokenAuthenticator, authentication
from tests.unit.server.harness import WebhookHarness

FIRST_TOKEN, SECOND_TOKEN = "first-token-of-the-test", "second-token-of-the-test"


def harness_with_tokens(*tokens: str, trusted: bool = False) -> WebhookHarness:
    return WebhookHarness(authorise=TokenAuthenticator(lambda: tokens, trusted))


@pytest.mark.parametrize("hook", ["sync", "finalize", "customize"])
@pytest.mark.field_case(19)
async def test_requests_without_the_right_token_are_rejected(hook):
    """A missing, wrong or partial token and another scheme get a 401, which does not repeat the sent value."""
    harness = harness_with_tokens(FIRST_TOKEN)
    for sent in (
        "",
        FIRST_TOKEN,
        f"Bearer {FIRST_TOKEN[:-1]}",
        f"Bearer {FIRST_TOKEN}x",
        "Bearer ",
        f"Basic {FIRST_TOKEN}",
        "Bearer wróng",
        "Bearer",
    ):
        response = await harness.post(hook, headers={"authorization": sent.encode()} if sent else {})
        assert response.status_code == 401, sent
        assert response.headers["www-authenticate"] == "Bearer"
        assert FIRST_TOKEN[:8] not in response.text
        assert "wr" not in response.json()["error"]  # the start of "wróng"
    assert harness.engine.calls == []  # no request has reached the fake operator behind the server
    assert FIRST_TOKEN[:8] not in harness.log_stream.getvalue()  # the log
    assert (await harness.post(hook, headers={"authorization": f"Bearer {FIRST_TOKEN}"})).status_code == 200
    assert (await harness.post(hook, headers={"authorization": f"bearer {FIRST_TOKEN} "})).status_code == 200


async def test_during_a_rotation_both_tokens_are_accepted():
    harness = harness_with_tokens(FIRST_TOKEN, SECOND_TOKEN)
    for token, status in ((FIRST_TOKEN, 200), (SECOND_TOKEN, 200), ("third-token-of-the-test", 401)):
        assert (await harness.post("sync", headers={"authorization": f"Bearer {token}"})).status_code == status


@pytest.mark.parametrize(("trusted", "status"), [(True, 200), (False, 401)])
async def test_without_a_configured_token_only_trusted_connections_are_accepted(trusted, status):
    """`trusted` means that the server needed no token at startup. Any other server refuses calls without a token."""
    assert (await harness_with_tokens(trusted=trusted).post("sync", headers={})).status_code == status


@pytest.mark.field_case(19)
async def test_every_token_is_compared_in_constant_time(monkeypatch):
    seen = []  # all tokens must be compared, even after a match
    monkeypatch.setattr(authentication, "compare_digest", lambda a, b: seen.append((a, b)) or hmac.compare_digest(a, b))
    await harness_with_tokens(FIRST_TOKEN, SECOND_TOKEN).post(
        "sync", headers={"authorization": f"Bearer {FIRST_TOKEN}"}
    )
    assert seen == [(FIRST_TOKEN.encode(), FIRST_TOKEN.encode()), (FIRST_TOKEN.encode(), SECOND_TOKEN.encode())]


async def test_health_and_metrics_need_no_token():
    harness = harness_with_tokens(FIRST_TOKEN)
    for path in ("/healthz", "/readyz", "/metrics"):
        assert (await harness.client.get(path)).status_code == 200
