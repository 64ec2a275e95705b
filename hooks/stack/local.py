"""Local mode of any operator: a small Kubernetes API, a small Metacontroller and the same webhooks as in production.

All of them run in one process and listen on loopback. Local mode is for trying and testing, not for production.
"""

from __future__ import annotations

import asyncio
import json
import os
from collections.abc import Callable, Mapping
from contextlib import AsyncExitStack
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple

from hooks.clock import Clock, unpredictable
from hooks.edge import Server, watch_app
from hooks.http import AsyncClient, HTTPError
from hooks.kube import connect
from hooks.local.guard import CONTROLLERS, DEFINITIONS, Guard
from hooks.local.kubernetes import KubernetesApi, kubeconfig
from hooks.local.kubernetes.registry.lifecycle import Warn
from hooks.local.lean_client import LeanClient
from hooks.local.loopback import Loopback
from hooks.local.metacontroller import Metacontroller
from hooks.manifests import OperatorNames, composite_controllers
from hooks.reading.text import decoded
from hooks.settings.common import S
from hooks.stack.operator import Operator
from hooks.telemetry.log import Log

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


class Cluster(NamedTuple):
    """The cluster that this session uses; `name` is its User-Agent and field manager there."""

    kube: AsyncClient
    kubeconfig: Path
    guard: Guard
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
    warn: Warn | None = None,
) -> Cluster:
    """Starts the small Kubernetes API, or connects to the given cluster. `group` is the operator's API group.

    `no_orphans` says why the small API refuses `--cascade=orphan`, as an admission policy does in a cluster.
    Raises `Unusable` for an invalid kubeconfig, and `NotOurs` for a cluster with other objects of the operator.
    """
    options.state_dir.mkdir(parents=True, exist_ok=True)
    refusals = {group: no_orphans}
    api = (
        KubernetesApi(clock, unpredictable(), no_orphans=refusals, warn=warn)
        if options.kubernetes == "builtin"
        else None
    )
    config = Path(options.kubernetes) if api is None else await _kubernetes(stack, options, api)
    kube = await stack.enter_async_context(connect(config, name))
    guard = Guard(kube, options.state_dir, clock, group)
    await guard.check()
    return Cluster(kube, config, guard, clock, name, api)


async def install(
    stack: AsyncExitStack,
    cluster: Cluster,
    operator: Operator,
    crds: list[dict[str, Any]],
    names: Callable[[str], OperatorNames],
    options: LocalOptions,
    **others: str,
) -> dict[str, Any]:
    """Serves the operator and applies its manifests. Returns all endpoints by name, and writes them to files.

    `names` returns the names of the operator for a base URL. `others` are further endpoints.
    """
    hooks = await served(stack, cluster.guard.around(operator.app))
    metrics = await served(stack, watch_app(operator.telemetry.metrics))
    await _apply(cluster, DEFINITIONS, crds)
    controllers = composite_controllers(names(hooks))
    if options.metacontroller == "builtin":
        await _metacontroller(stack, cluster, controllers)
    else:
        await _external(stack, cluster, controllers, operator.telemetry.log)
    endpoints = {
        "hooks": hooks,
        "metrics": f"{metrics}/metrics",
        "kubernetes": str(cluster.kube.base_url).rstrip("/"),
        "kubeconfig": str(cluster.kubeconfig),
        "pid": os.getpid(),
        **others,
    }
    publish(endpoints, options)
    return endpoints


def publish(endpoints: Mapping[str, Any], options: LocalOptions) -> None:
    """Writes the endpoints to the state directory and to the ready file."""
    for file in (options.state_dir / "endpoints.json", options.ready_file):
        if file is not None:
            _write(file, json.dumps(endpoints, indent=1))


def load_settings(kind: type[S], environ: Mapping[str, str], defaults: Mapping[str, str]) -> S:
    """Returns the settings from the environment. `defaults` are variables that count if they are not set there.

    Raises ValueError if a setting is invalid.
    """
    own = {name: value for name, value in environ.items() if name.startswith(kind.PREFIX) and value}
    loaded = kind.load({}, {}, {**defaults, **own})
    if loaded.settings is None:
        raise ValueError("; ".join(loaded.faults))
    return loaded.settings


async def served(stack: AsyncExitStack, app: Any) -> str:
    """Serves an app on a free port until the stack is closed. Returns its URL."""
    server = Server(app)
    await server.start()
    stack.push_async_callback(server.stop)
    return server.url


async def _kubernetes(stack: AsyncExitStack, options: LocalOptions, api: KubernetesApi) -> Path:
    """Serves the small Kubernetes API and returns its kubeconfig."""
    file = (options.state_dir / "kubeconfig").absolute()
    _write(file, kubeconfig(await _served_api(stack, api)))
    return file


async def second_cluster(stack: AsyncExitStack, options: LocalOptions, clock: Clock) -> str:
    """Returns the text of a kubeconfig for the cluster of `options.kaas`. Raises OSError."""
    if options.kaas != "builtin":
        return decoded(Path(options.kaas).read_bytes())  # noqa: ASYNC240 - once, before anything is served
    return kubeconfig(await _served_api(stack, KubernetesApi(clock, unpredictable())))


async def _served_api(stack: AsyncExitStack, api: KubernetesApi) -> str:
    url = await served(stack, api.app)
    stack.push_async_callback(api.aclose)  # ends open watches first, because the server waits for them
    return url


async def _apply(cluster: Cluster, path: str, objects: list[dict[str, Any]]) -> None:
    """Applies the objects server-side, marked as objects of this session."""
    for item in objects:
        body = cluster.guard.marked(item)
        url = f"{path}/{body['metadata']['name']}"
        headers = {"Content-Type": "application/apply-patch+yaml"}
        query = {"fieldManager": cluster.name, "force": "true"}
        answer = await cluster.kube.patch(url, params=query, content=json.dumps(body), headers=headers)
        if answer.status_code not in (200, 201):
            raise ValueError(f"{item['kind']} {item['metadata']['name']} was rejected: {answer.text[:500]}")


async def _external(stack: AsyncExitStack, cluster: Cluster, controllers: list[dict[str, Any]], log: Log) -> None:
    """Applies the CompositeControllers: now, or in the background when their CRD is installed.

    It cannot wait for the CRD: users install it after the ready file tells them where the API is.
    """
    if await _served_at(cluster.kube, CONTROLLERS):
        await _apply(cluster, CONTROLLERS, controllers)
        return
    log.warning("the CompositeControllers are applied when the CRDs of Metacontroller are installed")

    async def once_served() -> None:
        while not await _served_at(cluster.kube, CONTROLLERS):
            await cluster.clock.sleep(CRD_INTERVAL)
        try:
            await _apply(cluster, CONTROLLERS, controllers)
        except (ValueError, HTTPError) as fault:
            log.exception("the CompositeControllers could not be applied", error=str(fault))
        else:
            log.info("the CompositeControllers are applied")

    stack.push_async_callback(_cancel, asyncio.get_running_loop().create_task(once_served()))


async def _served_at(kube: AsyncClient, path: str) -> bool:
    try:
        return (await kube.get(path, params={"limit": "1"})).status_code == 200
    except HTTPError:
        return False


async def _metacontroller(stack: AsyncExitStack, cluster: Cluster, controllers: list[dict[str, Any]]) -> None:
    kube = await stack.enter_async_context(_client_of_metacontroller(cluster))
    hooks = await stack.enter_async_context(LeanClient(timeout=None, trust_env=False))
    engine = Metacontroller(controllers, kube=kube, hooks=hooks, clock=cluster.clock)
    running = asyncio.get_running_loop().create_task(engine.run())
    stack.push_async_callback(_cancel, running)
    await engine.started()
    if running.done():
        running.result()


def _client_of_metacontroller(cluster: Cluster) -> AsyncClient:
    """Connects one fake to the other without a socket, which would cost more than the call."""
    if cluster.builtin is None:
        return connect(cluster.kubeconfig, cluster.name)
    net = Loopback({"kubernetes": cluster.builtin.app})
    return LeanClient(transport=net, base_url="http://kubernetes", headers={"User-Agent": cluster.name}, timeout=None)


async def _cancel(task: asyncio.Task[None]) -> None:
    task.cancel()
    await asyncio.gather(task, return_exceptions=True)


def _write(file: Path, text: str) -> None:
    """Replaces the file in one step, so that readers never see a part of it."""
    draft = file.with_name(f"{file.name}.{os.getpid()}")
    draft.write_text(text, encoding="utf-8")
    draft.replace(file)
