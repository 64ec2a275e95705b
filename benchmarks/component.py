"""Runs the Component operator in real time, on the control plane of local mode.

The webhooks run in a process of their own, as in production; the small Kubernetes API and the small Metacontroller run
in this one. On a busy machine, compare only CPU seconds and counts.
"""

from __future__ import annotations

from contextlib import AsyncExitStack
from pathlib import Path
from tempfile import TemporaryDirectory

from benchmarks.process import Process, start_webhooks
from hooks.cli.commands.local.stack import serve_app, start_task
from hooks.common.clock import SystemClock, seeded_random
from hooks.common.http import AsyncClient
from hooks.component.manifests import crds, names
from hooks.fakes.kubernetes import KubernetesApi, kubeconfig
from hooks.fakes.metacontroller import Metacontroller
from hooks.manifests import all_controllers
from tests.support.component.user import User

TIMEOUT = 600.0


async def start_component_operator(stack: AsyncExitStack) -> tuple[User, Process]:
    clock, folder = SystemClock(), Path(stack.enter_context(TemporaryDirectory()))
    api = KubernetesApi(clock, seeded_random(1))
    url = await serve_app(stack, api.app)
    stack.push_async_callback(api.aclose)  # ends open watches first, because the server waits for them
    config = folder / "kubeconfig"
    config.write_text(kubeconfig(url))
    process, hooks_url = await start_webhooks(stack, folder, "--operator", "component", secret={}, kubeconfig=config)
    kube = await stack.enter_async_context(AsyncClient(base_url=url, timeout=60))
    user = User(kube, clock, lambda: process.log.read_text()[-3000:])
    await user.apply(*crds())
    client = await stack.enter_async_context(AsyncClient(timeout=None))
    metacontroller = Metacontroller(all_controllers(names(hooks_url)), kube=kube, hooks=client, clock=clock)
    start_task(stack, metacontroller.run())
    await metacontroller.started()
    return user, process


async def until_revision_ready(
    user: User, name: str, namespace: str, revision: int, every: float | None = None
) -> None:
    async def ready() -> bool:
        status = (await user.live("Component", name, namespace)).get("status", {})
        return (status.get("state"), status.get("revision")) == ("Ready", revision)

    await user.until(ready, TIMEOUT, every)
