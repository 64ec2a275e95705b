"""Runs the simulated Metacontroller as the process of a Pod, with the controllers from the API server.

It uses the token, CA and client certificate that they name, and restarts when they change. It treats a deleted
controller as the version in the image's tag does.
"""

from __future__ import annotations

import argparse
import asyncio
import base64
import copy
import json
import os
import ssl
import sys
import tempfile
from contextlib import suppress
from pathlib import Path

from hooks.cli.installation.operators import parse_version
from hooks.common.clock import SystemClock
from hooks.common.http import AsyncClient
from hooks.fakes.metacontroller import Metacontroller
from hooks.fakes.metacontroller.api import KubeApi
from hooks.fakes.metacontroller.cleanup import clean_up, prepare_controller
from hooks.fakes.metacontroller.errors import ApiError
from hooks.kube import connect
from hooks.server import HealthChecks, Server, build_not_ready_app
from tests.support.types import Object

CONTROLLERS = [f"/apis/metacontroller.k8s.io/v1alpha1/{kind}controllers" for kind in ("composite", "decorator")]
FIRST_WITH_CLEANUP = (4, 17, 6)
CREDENTIAL_FIELDS = ("authorization", "caBundle", "clientTLS")


async def main(arguments: list[str]) -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("--kubeconfig", type=Path, required=True)
    parser.add_argument("--health-probe-bind-address", required=True)
    parser.add_argument("--version", type=parse_version, required=True)
    args = parser.parse_args(arguments)
    host, _, port = args.health_probe_bind_address.rpartition(":")
    async with connect(args.kubeconfig, "metacontroller") as kube:
        # No reason to be unready, so the probe succeeds.
        server = Server(build_not_ready_app(HealthChecks(unready=tuple)), host, int(port))
        await server.start()
        before: object = None
        engine: asyncio.Task[None] | None = None
        api = KubeApi(kube, SystemClock())
        has_cleanup = args.version >= FIRST_WITH_CLEANUP
        while True:
            listed = await list_controllers(kube)
            found = [item for item in listed if not has_cleanup or await prepare_controller(api, item)]
            specs = json.dumps([[item["metadata"]["name"], item["spec"]] for item in found], sort_keys=True)
            if specs != before or (engine is not None and engine.done()):
                if engine is not None:
                    engine.cancel()
                    await asyncio.gather(engine, return_exceptions=True)
                before, engine = specs, asyncio.ensure_future(run(kube, found)) if found else None
            for item in listed if has_cleanup else ():
                with suppress(ApiError):  # the next round tries again
                    await clean_up(api, item)
            await asyncio.sleep(0.5)


async def list_controllers(kube: AsyncClient) -> list[Object]:
    responses = [await kube.get(path) for path in CONTROLLERS]
    return [item for response in responses if response.status_code == 200 for item in response.json().get("items", ())]


async def run(kube: AsyncClient, controllers: list[Object]) -> None:
    """Runs until it is cancelled, with one client for each group of controllers that have the same credentials."""
    groups: dict[str, list[Object]] = {}
    for item in controllers:
        webhook = item["spec"]["hooks"]["sync"]["webhook"]
        credentials = json.dumps([webhook.get(name) for name in CREDENTIAL_FIELDS], sort_keys=True)
        groups.setdefault(credentials, []).append(item)
    async with asyncio.TaskGroup() as tasks:
        for group in groups.values():
            tasks.create_task(run_group(kube, group))


async def run_group(kube: AsyncClient, controllers: list[Object]) -> None:
    webhook = controllers[0]["spec"]["hooks"]["sync"]["webhook"]
    async with await webhook_client(kube, webhook) as hooks:
        await Metacontroller(
            [without_credentials(item) for item in controllers], kube=kube, hooks=hooks, clock=SystemClock()
        ).run()


async def webhook_client(kube: AsyncClient, webhook: Object) -> AsyncClient:
    context = ssl.create_default_context(cadata=(webhook.get("caBundle") or {}).get("inline"))
    if client := webhook.get("clientTLS"):
        pair = await secret(kube, client["secretRef"])
        with tempfile.TemporaryDirectory() as folder:
            for name in ("tls.crt", "tls.key"):
                (Path(folder) / name).write_bytes(pair[name])
            context.load_cert_chain(Path(folder) / "tls.crt", Path(folder) / "tls.key")
    headers = {}
    if authorization := webhook.get("authorization"):
        token = (await secret(kube, authorization["secretRef"]))[authorization["secretRef"]["key"]]
        headers["Authorization"] = f"{authorization['type']} {token.decode()}"
    return AsyncClient(timeout=None, verify=context, headers=headers, proxy=os.environ.get("HTTP_PROXY"))


async def secret(kube: AsyncClient, ref: Object) -> dict[str, bytes]:
    response = await kube.get(f"/api/v1/namespaces/{ref['namespace']}/secrets/{ref['name']}")
    return {key: base64.b64decode(text) for key, text in response.json()["data"].items()}


def without_credentials(item: Object) -> Object:
    """Returns the controller without credentials, which the client already has."""
    controller = copy.deepcopy(item)
    for hook in controller["spec"]["hooks"].values():
        for name in CREDENTIAL_FIELDS:
            hook["webhook"].pop(name, None)
    return controller


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1:]))
