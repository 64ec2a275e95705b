"""The operator with real sockets, in real time and with a real server for secrets."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest

from hooks.aruba.credentials import vault
from hooks.cli.local.aruba import run_local
from hooks.cli.local.stack import LocalOptions
from hooks.common.clock import SystemClock
from hooks.common.http import AsyncClient
from tests.process.vault.place import Place
from tests.process.vault.proxy import Proxy
from tests.support.manifests import cloud_object, project, ref
from tests.support.system import API, PLURALS
from tests.support.types import Object

pytestmark = pytest.mark.real_time


async def apply(kube: AsyncClient, *items: Object) -> None:
    for item in items:
        answer = await kube.post(f"{API}/namespaces/default/{PLURALS[item['kind']]}", json=item)
        assert answer.status_code == 201, answer.text


async def ready(kube: AsyncClient, kind: str, name: str) -> tuple[str, str]:
    """Returns the reason of Ready and the message."""
    item = (await kube.get(f"{API}/namespaces/default/{PLURALS[kind]}/{name}")).json()
    status = item.get("status", {})
    reasons = [condition["reason"] for condition in status.get("conditions", []) if condition["type"] == "Ready"]
    return "".join(reasons), status.get("message", "")


async def until(kube: AsyncClient, kind: str, name: str, reason: str) -> str:
    async with asyncio.timeout(90):
        while True:
            found, message = await ready(kube, kind, name)
            if found == reason:
                return message
            await asyncio.sleep(0.1)


async def healthy(http: AsyncClient, hooks: str) -> float:
    """Requests `/healthz` until it is cancelled. Returns the longest time between two answers."""
    clock, slowest = SystemClock(), 0.0
    last = clock.monotonic()
    with suppress(asyncio.CancelledError):
        while True:
            assert (await http.get(f"{hooks}/healthz")).status_code == 200
            now = clock.monotonic()
            slowest, last = max(slowest, now - last), now
            await asyncio.sleep(0.02)
    return slowest


async def test_local_mode_with_two_tenants_in_vault(place: Place, tmp_path: Path) -> None:
    async with run_local(LocalOptions(tmp_path), place.environ()) as ends, AsyncClient(timeout=30) as http:
        clients = {"clients": {"id-100": "secret-100", "id-200": "secret-200"}}
        await http.post(f"{ends['admin']}/tokens", json=clients)
        async with AsyncClient(base_url=ends["kubernetes"], timeout=30) as kube:
            for number in (100, 200):
                inside = {"tenant": f"t-{number}", "projectReference": ref(f"prj-{number}")}
                await apply(
                    kube, project(f"prj-{number}", tenant=f"t-{number}"), cloud_object("VPC", f"net-{number}", inside)
                )
            await apply(kube, project("prj-300", tenant="t-300"))
            for number in (100, 200):
                await until(kube, "VPC", f"net-{number}", "Available")
            told = await until(kube, "Project", "prj-300", "CredentialsUnavailable")
            assert f"there is no secret {place.mount}/t-300" in told
        calls: list[dict[str, Any]] = (await http.get(f"{ends['admin']}/calls")).json()
        made = [call for call in calls if call["method"] == "POST" and call["path"].endswith("/vpcs")]
        assert {(call["clientId"], call["requestBody"]["metadata"]["name"]) for call in made} == {
            ("id-100", "net-100"),
            ("id-200", "net-200"),
        }
        page = (await http.get(ends["metrics"])).text
        assert 'aruba_credentials_total{outcome="found",tenant_mode="vault"} 2.0' in page
        assert 'aruba_credentials_total{outcome="missing",tenant_mode="vault"}' in page


@pytest.mark.field_case(93)
async def test_a_missing_answer_of_vault_blocks_only_one_tenant(
    place: Place, proxy: Proxy, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Fifty objects wait for a secret that Vault never returns. `/healthz` and other tenants still work."""
    monkeypatch.setattr(vault, "REQUEST_TIMEOUT", 8.0)
    proxy.hold = "/data/t-100$"
    async with run_local(LocalOptions(tmp_path), place.environ(proxy.url)) as ends, AsyncClient(timeout=30) as http:
        await http.post(f"{ends['admin']}/tokens", json={"clients": {"id-200": "secret-200"}})
        async with AsyncClient(base_url=ends["kubernetes"], timeout=30) as kube:
            asking = asyncio.ensure_future(healthy(http, ends["hooks"]))
            await apply(kube, project("prj-good", tenant="t-200"))
            await apply(kube, *(project(f"prj-held-{number}", tenant="t-100") for number in range(50)))
            told = await until(kube, "Project", "prj-held-49", "CredentialsUnavailable")
            assert "cannot be used: no answer in time" in told
            await until(kube, "Project", "prj-good", "Available")
            asking.cancel()
            [slowest] = await asyncio.gather(asking)
            assert (
                slowest < 6
            )  # some hundredths of a second on an idle machine, eight seconds if a read of Vault blocks the loop
    assert len([path for path in proxy.arrived if path.endswith("/t-100")]) <= 3
