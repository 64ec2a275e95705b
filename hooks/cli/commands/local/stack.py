"""Local mode of any operator: a small Kubernetes API, a small Metacontroller and the same webhooks as in production.

All of them run in one process and listen on loopback. Local mode is for trying and testing, not for production.
"""

from __future__ import annotations

import asyncio
import json
import os
from collections.abc import Callable, Coroutine, Mapping
from contextlib import AsyncExitStack
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple

from hooks.cli.connection.cluster_guard import ClusterGuard
from hooks.common.clock import Clock, system_random
from hooks.common.http import AsyncClient, HTTPError
from hooks.common.parsing.files import read_file
from hooks.common.parsing.text import decode_text
from hooks.common.settings.base import S
from hooks.common.telemetry.log import Log
from hooks.fakes.kubernetes import KubernetesApi, kubeconfig
from hooks.fakes.kubernetes.registry.lifecycle import WarningPolicy
from hooks.fakes.lean_client import LeanClient
from hooks.fakes.loopback import Loopback
from hooks.fakes.metacontroller import Metacontroller
from hooks.kube import connect
from hooks.manifests import OperatorNames, all_controllers
from hooks.server import Server, build_metrics_app
from hooks.server.assembly import OperatorApp

CRD_INTERVAL = 0.5
"""Seconds between two checks for the CRD of CompositeControllers."""


@dataclass(frozen=True)
class LocalOptions:
    """`kubernetes` is `builtin` or the path of a kubeconfig, and `metacontroller` is `builtin` or `external`.

    `timings` and `seed` are for the simulated cloud of an operator that has one.
    """

    state_dir: Path
    timings: str = "fast"
    seed: int = 0
    kubernetes: str = "builtin"
    metacontroller: str = "builtin"
    ready_file: Path | None = None
    kaas: str = "builtin"
    """The cluster that each simulated KaaS leads to: `builtin`, or the path of a kubeconfig."""
    repository: Path | None = None
    """The folder that is the content of every GitRepository. Without it, the cluster does not have that kind."""


class LocalCluster(NamedTuple):
    """The cluster that this session uses; `name` is its User-Agent and field manager there."""

    kube: AsyncClient
    kubeconfig: Path
    guard: ClusterGuard
    clock: Clock
    name: str
    builtin: KubernetesApi | None = None


async def open_cluster(
    stack: AsyncExitStack,
    options: LocalOptions,
    clock: Clock,
    *,
    name: str,
    group: str,
    no_orphans: str = "",
    warn: WarningPolicy | None = None,
) -> LocalCluster:
    """Starts the small Kubernetes API, or connects to the given cluster. `group` is the operator's API group.

    `no_orphans` says why the small API refuses `--cascade=orphan`, as an admission policy does in a cluster.
    Raises `KubeconfigError` for an invalid kubeconfig, and `ForeignClusterError` for a cluster that is in use.
    """
    options.state_dir.mkdir(parents=True, exist_ok=True)
    refusals = {group: no_orphans}
    is_builtin = options.kubernetes == "builtin"
    api = KubernetesApi(clock, system_random(), no_orphans=refusals, warn=warn) if is_builtin else None
    config = Path(options.kubernetes) if api is None else await _serve_builtin_cluster(stack, options, api)
    kube = await stack.enter_async_context(connect(config, name))
    guard = ClusterGuard(kube, options.state_dir, clock, group)
    await guard.check()
    return LocalCluster(kube, config, guard, clock, name, api)


async def install_operator(
    stack: AsyncExitStack,
    cluster: LocalCluster,
    operator: OperatorApp,
    crds: list[dict[str, Any]],
    names: Callable[[str], OperatorNames],
    options: LocalOptions,
    **extra_urls: str,
) -> dict[str, Any]:
    """Serves the operator and applies its manifests. Returns all endpoints by name, and writes them to files.

    `names` returns the names of the operator for a base URL. `extra_urls` are further endpoints.
    """
    webhooks = await serve_app(stack, cluster.guard.wrap(operator.app))
    metrics = await serve_app(stack, build_metrics_app(operator.telemetry.metrics))
    await _apply(cluster, crds)
    controllers = all_controllers(names(webhooks))
    if options.metacontroller == "builtin":
        await _start_metacontroller(stack, cluster, controllers)
    else:
        await _apply_controllers(stack, cluster, controllers, operator.telemetry.log)
    endpoints = {
        "hooks": webhooks,
        "metrics": f"{metrics}/metrics",
        "kubernetes": str(cluster.kube.base_url).rstrip("/"),
        "kubeconfig": str(cluster.kubeconfig),
        "pid": os.getpid(),
        **extra_urls,
    }
    publish_endpoints(endpoints, options)
    return endpoints


def publish_endpoints(endpoints: Mapping[str, Any], options: LocalOptions) -> None:
    """Writes the endpoints to the state directory and to the ready file."""
    for file in (options.state_dir / "endpoints.json", options.ready_file):
        if file is not None:
            _write_atomically(file, json.dumps(endpoints, indent=1))


def load_settings(kind: type[S], environ: Mapping[str, str], defaults: Mapping[str, str]) -> S:
    """Returns the settings from the environment. `defaults` are variables that count if they are not set there.

    Raises ValueError if a setting is invalid.
    """
    variables = {name: value for name, value in environ.items() if name.startswith(kind.PREFIX)}
    loaded = kind.load({}, {}, variables | {name: variables.get(name) or value for name, value in defaults.items()})
    if loaded.settings is None:
        raise ValueError("; ".join(loaded.faults))
    return loaded.settings


async def serve_app(stack: AsyncExitStack, app: Any) -> str:
    """Serves an app on a free port until the stack is closed. Returns its URL."""
    server = Server(app)
    await server.start()
    stack.push_async_callback(server.stop)
    return server.url


async def _serve_builtin_cluster(stack: AsyncExitStack, options: LocalOptions, api: KubernetesApi) -> Path:
    """Serves the small Kubernetes API and returns its kubeconfig."""
    file = (options.state_dir / "kubeconfig").absolute()
    _write_atomically(file, kubeconfig(await _serve_api(stack, api)))
    return file


async def kaas_kubeconfig(stack: AsyncExitStack, options: LocalOptions, clock: Clock) -> str:
    """Returns the text of a kubeconfig for the cluster of `options.kaas`. Raises `InvalidFileError`."""
    if options.kaas != "builtin":
        return decode_text(read_file(options.kaas))
    return kubeconfig(await _serve_api(stack, KubernetesApi(clock, system_random())))


async def _serve_api(stack: AsyncExitStack, api: KubernetesApi) -> str:
    url = await serve_app(stack, api.app)
    stack.push_async_callback(api.aclose)  # ends open watches first, because the server waits for them
    return url


async def _apply(cluster: LocalCluster, objects: list[dict[str, Any]]) -> None:
    """Applies cluster-scoped objects server-side, marked as objects of this session."""
    for item in objects:
        body = cluster.guard.annotate(item)
        url = f"{_collection_path(item)}/{item['metadata']['name']}"
        headers = {"Content-Type": "application/apply-patch+yaml"}
        query = {"fieldManager": cluster.name, "force": "true"}
        response = await cluster.kube.patch(url, params=query, content=json.dumps(body), headers=headers)
        if response.status_code not in (200, 201):
            raise ValueError(f"{item['kind']} {item['metadata']['name']} was rejected: {response.text[:500]}")


def _collection_path(item: dict[str, Any]) -> str:
    return f"/apis/{item['apiVersion']}/{item['kind'].lower()}s"


async def _apply_controllers(
    stack: AsyncExitStack, cluster: LocalCluster, controllers: list[dict[str, Any]], log: Log
) -> None:
    """Applies the CompositeControllers: now, or in the background when their CRD is installed.

    It cannot wait for the CRD: users install it after the ready file tells them where the API is.
    """
    if await _are_served(cluster.kube, controllers):
        await _apply(cluster, controllers)
        return
    log.warning("the CompositeControllers will be applied when the CRDs of Metacontroller are installed")

    async def apply_later() -> None:
        while not await _are_served(cluster.kube, controllers):
            await cluster.clock.sleep(CRD_INTERVAL)
        try:
            await _apply(cluster, controllers)
        except (ValueError, HTTPError) as error:
            log.exception("the CompositeControllers could not be applied", error=str(error))
        else:
            log.info("the CompositeControllers are applied")

    start_task(stack, apply_later())


async def _are_served(kube: AsyncClient, objects: list[dict[str, Any]]) -> bool:
    try:
        responses = [await kube.get(path, params={"limit": "1"}) for path in set(map(_collection_path, objects))]
        return all(response.status_code == 200 for response in responses)
    except HTTPError:
        return False


async def _start_metacontroller(
    stack: AsyncExitStack, cluster: LocalCluster, controllers: list[dict[str, Any]]
) -> None:
    kube = await stack.enter_async_context(_metacontroller_client(cluster))
    webhooks = await stack.enter_async_context(LeanClient(timeout=None, trust_env=False))
    engine = Metacontroller(controllers, kube=kube, hooks=webhooks, clock=cluster.clock)
    task = start_task(stack, engine.run())
    await engine.started()
    if task.done():
        task.result()


def _metacontroller_client(cluster: LocalCluster) -> AsyncClient:
    """Connects one fake to the other without a socket, which would cost more than the call."""
    manager = "metacontroller"  # like the real program, so that its finalizers do not count as a person's edit
    if cluster.builtin is None:
        return connect(cluster.kubeconfig, manager)
    net = Loopback({"kubernetes": cluster.builtin.app})
    return LeanClient(transport=net, base_url="http://kubernetes", headers={"User-Agent": manager}, timeout=None)


def start_task(stack: AsyncExitStack, work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
    """Runs the work in the background until the stack is closed."""
    task = asyncio.get_running_loop().create_task(work)
    stack.push_async_callback(_cancel, task)
    return task


async def _cancel(task: asyncio.Task[None]) -> None:
    task.cancel()
    await asyncio.gather(task, return_exceptions=True)


def _write_atomically(file: Path, text: str) -> None:
    """Replaces the file in one step, so that readers never see a part of it."""
    temporary = file.with_name(f"{file.name}.{os.getpid()}")
    temporary.write_text(text, encoding="utf-8")
    temporary.replace(file)
