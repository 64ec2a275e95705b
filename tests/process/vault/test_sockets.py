"""The Aruba operator in Vault mode, with real sockets, in real time and with a real OpenBao server."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest

from hooks.aruba.credentials import vault
from hooks.cli.commands.local.aruba import run_local
from hooks.cli.commands.local.stack import LocalOptions
from hooks.common.clock import SystemClock
from hooks.common.http import AsyncClient
from tests.process.vault.mounts import VaultMounts  # an OpenBao server and the settings for its mounts
from tests.process.vault.proxy import Proxy  # forwards to OpenBao; `arrived` has the path of each request
from tests.support.checks import condition
from tests.support.manifests import cloud_object, project, ref
from tests.support.system import API, PLURALS
from tests.support.types import Object
from tests.support.waiting import until

pytestmark = pytest.mark.real_time


async def apply(kube: AsyncClient, *items: Object) -> None:
    for item in items:
        response = await kube.post(f"{API}/namespaces/default/{PLURALS[item['kind']]}", json=item)
        assert response.status_code == 201, response.text


async def until_reason(kube: AsyncClient, kind: str, name: str, reason: str) -> str:
    """Waits until the condition Ready of an object has this reason. Returns the message of its status."""

    async def read() -> Object | None:
        item = (await kube.get(f"{API}/namespaces/default/{PLURALS[kind]}/{name}")).json()
        return item if condition(item, "Ready").get("reason") == reason else None

    return (await until(read))["status"].get("message", "")


async def longest_pause_of_healthz(http: AsyncClient, hooks_url: str) -> float:
    """Requests `/healthz` until it is cancelled. Returns the longest time between two answers."""
    clock, slowest = SystemClock(), 0.0
    last = clock.monotonic()
    with suppress(asyncio.CancelledError):
        while True:
            assert (await http.get(f"{hooks_url}/healthz")).status_code == 200
            now = clock.monotonic()
            slowest, last = max(slowest, now - last), now
            await asyncio.sleep(0.02)
    return slowest


async def test_local_mode_uses_the_credentials_of_each_tenant_in_vault(mounts: VaultMounts, tmp_path: Path) -> None:
    async with run_local(LocalOptions(tmp_path), mounts.environ()) as endpoints, AsyncClient(timeout=30) as http:
        clients = {"clients": {"id-100": "secret-100", "id-200": "secret-200"}}
        await http.post(f"{endpoints['admin']}/tokens", json=clients)
        async with AsyncClient(base_url=endpoints["kubernetes"], timeout=30) as kube:
            for number in (100, 200):
                spec = {"tenant": f"t-{number}", "projectReference": ref(f"prj-{number}")}
                await apply(
                    kube, project(f"prj-{number}", tenant=f"t-{number}"), cloud_object("VPC", f"net-{number}", spec)
                )
            await apply(kube, project("prj-300", tenant="t-300"))
            for number in (100, 200):
                await until_reason(kube, "VPC", f"net-{number}", "Available")
            message = await until_reason(kube, "Project", "prj-300", "CredentialsUnavailable")
            assert f"there is no secret {mounts.mount}/t-300" in message
        calls: list[dict[str, Any]] = (await http.get(f"{endpoints['admin']}/calls")).json()
        created = [call for call in calls if call["method"] == "POST" and call["path"].endswith("/vpcs")]
        assert {(call["clientId"], call["requestBody"]["metadata"]["name"]) for call in created} == {
            ("id-100", "net-100"),
            ("id-200", "net-200"),
        }
        page = (await http.get(endpoints["metrics"])).text
        assert 'aruba_credentials_total{outcome="found",tenant_mode="vault"} 2.0' in page
        assert 'aruba_credentials_total{outcome="missing",tenant_mode="vault"}' in page


@pytest.mark.field_case(93)
async def test_a_missing_answer_of_vault_blocks_only_one_tenant(
    mounts: VaultMounts, proxy: Proxy, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Fifty objects wait for a secret that Vault never returns. `/healthz` and other tenants still work."""
    monkeypatch.setattr(vault, "REQUEST_TIMEOUT", 8.0)
    proxy.unanswered_path = "/data/t-100$"
    async with (
        run_local(LocalOptions(tmp_path), mounts.environ(proxy.url)) as endpoints,
        AsyncClient(timeout=30) as http,
    ):
        await http.post(f"{endpoints['admin']}/tokens", json={"clients": {"id-200": "secret-200"}})
        async with AsyncClient(base_url=endpoints["kubernetes"], timeout=30) as kube:
            probing = asyncio.ensure_future(longest_pause_of_healthz(http, endpoints["hooks"]))
            await apply(kube, project("prj-good", tenant="t-200"))
            await apply(kube, *(project(f"prj-held-{number}", tenant="t-100") for number in range(50)))
            message = await until_reason(kube, "Project", "prj-held-49", "CredentialsUnavailable")
            assert "cannot be used: no answer in time" in message
            await until_reason(kube, "Project", "prj-good", "Available")
            probing.cancel()
            [slowest] = await asyncio.gather(probing)
            assert slowest < 6, "a read that blocks the event loop takes 8 s"
    assert len([path for path in proxy.arrived if path.endswith("/t-100")]) <= 3  # the 50 Projects share their reads
