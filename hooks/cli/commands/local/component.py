"""Local mode of the Component operator."""

from collections.abc import AsyncIterator, Mapping
from contextlib import AsyncExitStack, asynccontextmanager
from functools import partial
from typing import Any

from hooks.cli.commands.local.repository import create_namespaces, serve_repository
from hooks.cli.commands.local.stack import LocalOptions, install_operator, load_settings, open_cluster
from hooks.common.clock import SystemClock, seeded_random
from hooks.common.http import clients
from hooks.component.manifests import crds, names
from hooks.component.model.names import GROUP
from hooks.component.operator import METRICS, assemble, worker_pool
from hooks.component.settings import Settings
from hooks.fakes import source_controller
from hooks.server import assembly


@asynccontextmanager
async def run_local(options: LocalOptions, environ: Mapping[str, str]) -> AsyncIterator[dict[str, Any]]:
    """Runs Kubernetes, Metacontroller and the operator; yields their endpoints when all are ready.

    Raises ValueError for invalid settings, `KubeconfigError` for an invalid kubeconfig, `ForeignClusterError` for a
    cluster with other objects of the operator, and OSError if a directory or port is not available.
    """
    clock = SystemClock()
    async with AsyncExitStack() as stack:
        cluster = await open_cluster(stack, options, clock, name="component-hooks-local", group=GROUP)
        settings = load_settings(Settings, environ, {})
        workers = worker_pool(settings)
        stack.push_async_callback(workers.aclose)
        operator = assemble(
            settings,
            kube=cluster.kube,
            http=await stack.enter_async_context(clients.outbound_client()),
            clock=clock,
            rng=seeded_random(0),
            telemetry=assembly.start_telemetry(settings, clock, METRICS),
            workers=workers,
        )
        if options.repository:
            await serve_repository(stack, cluster, options.repository, options.state_dir)
            await create_namespaces(cluster, options.repository)
        names_of = partial(names, flux_plurals=(source_controller.PLURAL,) if options.repository else ())
        yield await install_operator(stack, cluster, operator, crds(), names_of, options)
        await operator.limiter.drain(2.0)


def shell_exports(environ: Mapping[str, str]) -> dict[str, str]:
    """Returns the settings that the user has given to local mode, so that previews use them too. Omits secrets."""
    names = (Settings.variable(field.name) for field in Settings.all_fields() if field.repr)
    return {name: environ[name] for name in names if name in environ}
