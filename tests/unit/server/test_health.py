"""The routes for readiness and metrics. A peer is a server that the operator calls."""

from __future__ import annotations

import asyncio

from hooks.common.http import AsyncClient
from hooks.fakes.loopback import Loopback
from hooks.server import HealthChecks, PeerHealth, build_metrics_app
from tests.support.time import LoopClock
from tests.unit.server.harness import WebhookHarness


async def test_failing_peers_are_listed_but_do_not_change_readiness():
    clock, unready_reasons = LoopClock(), []
    cloud, token = PeerHealth(clock), PeerHealth(clock)
    health = HealthChecks(  # `notes` are problems that do not make the process unready
        unready=lambda: tuple(unready_reasons), notes=lambda: ("mode: bad",), peers={"cloud": cloud, "token": token}
    )
    harness = WebhookHarness(health=health)
    cloud.record_failure("503 from the gateway")
    await asyncio.sleep(40)
    cloud.record_failure("timed out")
    await asyncio.sleep(2)
    response = await harness.client.get("/readyz")
    assert response.status_code == 200
    assert response.json() == {
        "ready": True,
        "reasons": [],
        "notes": ["mode: bad"],
        "peers": {  # `age` counts from the last result, and `for` from the last change of the state
            "cloud": {"state": "failing", "age": 2.0, "for": 42.0, "detail": "timed out"},
            "token": {"state": "unknown", "age": None, "for": None},
        },
    }
    unready_reasons.append("client-id: missing")
    response = await harness.client.get("/readyz")
    assert (response.status_code, response.json()["reasons"]) == (503, ["client-id: missing"])


async def test_a_peer_that_responds_again_is_ok_from_then_on():
    peer = PeerHealth(LoopClock())
    peer.record_failure("x")
    await asyncio.sleep(5)
    peer.record_success()
    assert peer.view() == {"state": "ok", "age": 0.0, "for": 0.0}


async def test_metrics_are_served_with_the_hooks_and_on_a_separate_port():
    harness = WebhookHarness()
    await harness.post("sync")
    metrics_only = AsyncClient(
        transport=Loopback({"m": build_metrics_app(harness.telemetry.metrics)}), base_url="http://m"
    )
    for client in (harness.client, metrics_only):
        page = await client.get("/metrics")
        assert page.headers["content-type"].startswith("text/plain; version=")
        assert 'aruba_hook_duration_seconds_count{hook="sync",kind="VPC",outcome="ok"} 1.0' in page.text
    assert (await metrics_only.get("/readyz")).status_code == 404
