"""Authentication with a bearer token, and the response to unauthorised callers."""

from __future__ import annotations

import hmac

import pytest

from hooks.server import TokenAuthenticator
from hooks.server import authentication as module
from tests.unit.server.world import World

ONE, TWO = "first-token-of-the-test", "second-token-of-the-test"


def world(*tokens: str, trusted: bool = False) -> World:
    return World(authorise=TokenAuthenticator(lambda: tokens, trusted))


async def ask(world: World, hook: str = "sync", **headers: str):
    return await world.post(hook, headers=headers)


@pytest.mark.parametrize("hook", ["sync", "finalize", "customize"])
@pytest.mark.field_case(19)
async def test_requests_without_the_right_token_are_rejected(hook):
    """A missing, wrong or partial token and another scheme get a 401, which does not repeat the sent value."""
    here = world(ONE)
    for sent in ("", ONE, f"Bearer {ONE[:-1]}", f"Bearer {ONE}x", "Bearer ", f"Basic {ONE}", "Bearer wróng", "Bearer"):
        answer = await ask(here, hook, **({"authorization": sent.encode()} if sent else {}))
        assert answer.status_code == 401, sent
        assert answer.headers["www-authenticate"] == "Bearer"
        assert ONE[:8] not in answer.text
        assert "wr" not in answer.json()["error"]
    assert here.engine.calls == []
    assert ONE[:8] not in here.lines.getvalue()
    assert (await ask(here, hook, authorization=f"Bearer {ONE}")).status_code == 200
    assert (await ask(here, hook, authorization=f"bearer {ONE} ")).status_code == 200


async def test_during_a_rotation_both_tokens_are_accepted():
    here = world(ONE, TWO)
    for token, status in ((ONE, 200), (TWO, 200), ("third-token-of-the-test", 401)):
        assert (await ask(here, authorization=f"Bearer {token}")).status_code == status


@pytest.mark.parametrize(("trusted", "status"), [(True, 200), (False, 401)])
async def test_without_a_configured_token_only_trusted_connections_are_accepted(trusted, status):
    """If a configured token disappears, the hooks do not become open."""
    assert (await ask(world(trusted=trusted))).status_code == status


@pytest.mark.field_case(19)
async def test_every_token_is_compared_in_constant_time(monkeypatch):
    """All tokens are compared with hmac, even after a match."""
    seen = []
    monkeypatch.setattr(module, "compare_digest", lambda a, b: seen.append((a, b)) or hmac.compare_digest(a, b))
    await ask(world(ONE, TWO), authorization=f"Bearer {ONE}")
    assert seen == [(ONE.encode(), ONE.encode()), (ONE.encode(), TWO.encode())]


async def test_health_and_metrics_need_no_token():
    here = world(ONE)
    for path in ("/healthz", "/readyz", "/metrics"):
        assert (await here.client.get(path)).status_code == 200
