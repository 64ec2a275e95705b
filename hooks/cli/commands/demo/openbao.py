"""Runs a real OpenBao for the demo, with a secret for each tenant and a role that reads them.

docs/operate/vault.md has the same steps as commands.
"""

import asyncio
import socket
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager, suppress
from pathlib import Path
from typing import Any

from hooks.cli.commands.demo.harness import DemoFailed, find_program, stop_process
from hooks.cli.machine.package import install_command
from hooks.common.clock import Clock, Polling, Random
from hooks.common.http import AsyncClient, HTTPError

PREFIX = "aruba"
POLICY = f'path "kv/data/{PREFIX}/*" {{ capabilities = ["read"] }}'
START_TIMEOUT = 20.0
TenantKeys = Mapping[str, tuple[str, str]]
"""Client ID and secret of each tenant."""


@asynccontextmanager
async def run_openbao(folder: Path, keys: TenantKeys, clock: Clock, rng: Random) -> AsyncIterator[dict[str, str]]:
    """Runs the server while the block runs, and yields the operator's settings for it."""
    address, token = f"127.0.0.1:{_find_free_port()}", f"root-{rng.getrandbits(128):032x}"
    args = ["server", "-dev", f"-dev-listen-address={address}", f"-dev-root-token-id={token}", "-dev-no-store-token"]
    with (folder / "bao.log").open("wb") as log:
        environ = {"HOME": str(folder)}
        process = await asyncio.create_subprocess_exec(
            find_program("bao", f"OpenBao is missing. To install it, run `{install_command('vault')}`"),
            *args,
            stdout=log,
            stderr=log,
            env=environ,
        )
    try:
        headers = {"X-Vault-Token": token}
        async with AsyncClient(base_url=f"http://{address}/v1/", headers=headers, timeout=10, trust_env=False) as http:
            await _wait_until_ready(http, process, clock)
            yield {"ARUBA_VAULT_ADDRESS": f"http://{address}", **await _configure(http, keys)}
    finally:
        await stop_process(process)


def _find_free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return int(listener.getsockname()[1])


async def _wait_until_ready(http: AsyncClient, process: asyncio.subprocess.Process, clock: Clock) -> None:
    polling = Polling(clock, START_TIMEOUT, 0.1)
    while True:
        with suppress(HTTPError):  # it does not listen yet
            if (await http.get("sys/health")).status_code == 200:
                return
        if process.returncode is not None or not await polling.again():
            raise DemoFailed("OpenBao did not start")


async def _configure(http: AsyncClient, keys: TenantKeys) -> dict[str, str]:
    """Creates a KV engine, a secret for each tenant, and a role with a policy that reads only these secrets."""
    await _post(http, "sys/mounts/kv", {"type": "kv", "options": {"version": "2"}})
    for tenant, (client, secret) in keys.items():
        await _post(http, f"kv/data/{PREFIX}/{tenant}", {"data": {"client-id": client, "client-secret": secret}})
    await _post(http, "sys/policies/acl/aruba", {"policy": POLICY})
    await _post(http, "sys/auth/approle", {"type": "approle"})
    role = "auth/approle/role/aruba"
    await _post(http, role, {"token_policies": ["aruba"], "token_ttl": "20m", "token_max_ttl": "1h"})
    role_id = (await http.get(f"{role}/role-id")).json()["data"]["role_id"]
    secret_id = (await _post(http, f"{role}/secret-id", {}))["data"]["secret_id"]
    login = {"ARUBA_ROLE_ID": role_id, "ARUBA_ROLE_SECRET": secret_id}
    return {"ARUBA_VAULT_ENABLED": "true", "ARUBA_KV_PREFIX": PREFIX, **login}


async def _post(http: AsyncClient, path: str, body: dict[str, Any]) -> dict[str, Any]:
    response = await http.post(path, json=body)
    if response.status_code not in (200, 204):
        raise DemoFailed(f"OpenBao refused {path}: {response.text}")
    return dict(response.json()) if response.content else {}
