"""Local mode of the Aruba operator: `hooks.cli.commands.local.stack` with a simulated Aruba Cloud."""

from collections.abc import AsyncIterator, Mapping
from contextlib import AsyncExitStack, asynccontextmanager
from functools import partial
from typing import Any

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.aruba.manifests.admission import admission_warnings, warning_rules
from hooks.aruba.model.groups import GROUPS
from hooks.aruba.model.phases import GROUP
from hooks.aruba.names import operator_names
from hooks.aruba.operator import METRICS_PREFIX, assemble
from hooks.aruba.settings import Settings
from hooks.cli.commands.local.remedies import ORPHAN_BY_POLICY
from hooks.cli.commands.local.stack import (
    LocalOptions,
    install_operator,
    kaas_kubeconfig,
    load_settings,
    open_cluster,
    serve_app,
)
from hooks.common.advice import Message
from hooks.common.clock import SystemClock, seeded_random
from hooks.common.http import clients
from hooks.fakes.aruba_cloud import ADMIN_PATH, Simulator, load_timings, token_path
from hooks.server import assembly

ADMIN_VARIABLE = "SIMULATOR_ADMIN"
NO_ORPHANS = Message("--cascade=orphan would not keep what belongs to it", (ORPHAN_BY_POLICY.advise(),))


@asynccontextmanager
async def run_local(options: LocalOptions, environ: Mapping[str, str]) -> AsyncIterator[dict[str, Any]]:
    """Runs the cloud, Kubernetes, Metacontroller and the operator; yields their endpoints when all are ready.

    Raises ValueError for invalid settings or timings, `KubeconfigError` for an invalid kubeconfig,
    `ForeignClusterError` for a cluster with other objects of the operator, and OSError if a directory or port is not
    available.
    """
    clock = SystemClock()
    async with AsyncExitStack() as stack:
        simulator = Simulator(clock, seed=options.seed, timings=load_timings(options.timings))
        simulator.world.kubeconfig = await kaas_kubeconfig(stack, options, clock)
        cloud = await serve_app(stack, simulator.app)
        cluster = await open_cluster(
            stack,
            options,
            clock,
            name="aruba-hooks-local",
            group=GROUP,
            no_orphans=str(NO_ORPHANS),
            warn=partial(admission_warnings, warning_rules(discover())),
        )
        variables = _without_earlier_session(environ)
        all_groups = {"ARUBA_KIND_GROUPS": ",".join(GROUPS)}
        settings = load_settings(Settings, variables, _default_variables(cloud) | all_groups)
        catalog = discover(settings.kind_groups)
        operator = assemble(
            settings,
            kube=cluster.kube,
            http=await stack.enter_async_context(clients.outbound_client()),
            clock=clock,
            rng=seeded_random(0),
            telemetry=assembly.start_telemetry(settings, clock, METRICS_PREFIX),
        )
        urls = {"cloud": settings.api_gateway, "token": settings.token_url, "admin": cloud + ADMIN_PATH}
        names_of = partial(operator_names, catalog)
        yield await install_operator(stack, cluster, operator, crds(catalog), names_of, options, **urls)
        await operator.limiter.drain(2.0)


def shell_exports(admin: str, environ: Mapping[str, str]) -> dict[str, str]:
    """Returns the variables that lead commands to the simulated cloud. The user's own values are not among them."""
    variables = _without_earlier_session(environ)
    defaults = _default_variables(admin.removesuffix(ADMIN_PATH))
    applicable_defaults = {name: value for name, value in defaults.items() if variables.get(name) in (None, "", value)}
    return applicable_defaults | {ADMIN_VARIABLE: admin}


def _without_earlier_session(environ: Mapping[str, str]) -> Mapping[str, str]:
    """Drops the `shell_exports` of an earlier session, because they lead to another cloud."""
    earlier = _default_variables(environ[ADMIN_VARIABLE].removesuffix(ADMIN_PATH)) if ADMIN_VARIABLE in environ else {}
    return {name: value for name, value in environ.items() if earlier.get(name) != value}


def _default_variables(cloud: str) -> dict[str, str]:
    return {
        "ARUBA_API_GATEWAY": cloud,
        "ARUBA_KEYCLOAK_URL": cloud + token_path().split("/realms/")[0],
        "ARUBA_CLIENT_ID": "aruba-local",
        "ARUBA_CLIENT_SECRET": "aruba-local-secret",
    }
