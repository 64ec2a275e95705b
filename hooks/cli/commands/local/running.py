"""Starts the operators of `local`, says how to use them, and waits for a signal."""

import asyncio
import os
import sys
from argparse import Namespace
from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import AsyncExitStack, asynccontextmanager, redirect_stderr
from dataclasses import replace
from functools import partial
from importlib import import_module
from pathlib import Path
from shlex import quote
from types import ModuleType
from typing import Any

import uvloop

from hooks.cli.commands.local.stack import LocalOptions, publish_endpoints
from hooks.cli.commands.manifests import CLUSTER_FILE
from hooks.cli.connection.local_cluster import Variables, default_state_dir
from hooks.cli.installation.operators import OperatorInfo, operator_info
from hooks.cli.usage.options import BOTH
from hooks.common.clock import SystemClock
from hooks.kube import connect
from hooks.server import CannotListen, stop_signal

WELCOME = """\
The operator is up, with a small Kubernetes API on this machine. Try this in another terminal:

  source {env}
{first_steps}

{live}{also_runs}For other tools:  export KUBECONFIG={kubeconfig}
{hints}Press Ctrl-C to stop. All objects are then lost.

"""
AUTO_DETECT_HINT = "aruba-hooks finds this cluster without `source`. If you have your own kubeconfig, add --local.\n"
LIVE_PAGE_HINT = "For a live page:  restart with --live, or run `aruba-hooks dashboard`\n"


def run_until_stopped(operator: str, state: Path, args: Namespace, announce: Callable[[Variables], None]) -> int:
    options = LocalOptions(
        state,
        args.timings,
        args.seed,
        args.kubernetes,
        args.metacontroller,
        args.ready_file,
        args.kaas,
        args.repository,
    )
    return uvloop.run(_serve(operator, options, args.live, announce))


def _import_local_mode(operator: str) -> ModuleType:
    """Imports the local mode of one operator. The dependencies of the other may not be installed."""
    return import_module(f"hooks.cli.commands.local.{operator}")


async def _serve(operator: str, options: LocalOptions, live: bool, announce: Callable[[Variables], None]) -> int:
    run_mode = _run_both if operator == BOTH else _import_local_mode(operator).run_local
    state = options.state_dir.absolute()
    is_default_dir = state == default_state_dir(os.environ)
    async with stop_signal() as stop, AsyncExitStack() as exit_stack:
        if live or is_default_dir:
            log = exit_stack.enter_context((state / "log").open("w", buffering=1, encoding="utf-8"))
            exit_stack.enter_context(redirect_stderr(log))
        endpoints = await exit_stack.enter_async_context(run_mode(replace(options, ready_file=None), os.environ))
        announce(_write_env(state / "env", operator, endpoints))
        if live:
            endpoints["dashboard"] = await exit_stack.enter_async_context(
                _run_dashboard(endpoints, state / "page-port")
            )
        publish_endpoints(endpoints, options)
        sys.stdout.write(_format_welcome(operator, endpoints, state, is_default_dir, options.repository))
        sys.stdout.flush()
        await stop.wait()
    return 0


@asynccontextmanager
async def _run_dashboard(endpoints: Mapping[str, Any], port_file: Path) -> AsyncIterator[str]:
    """Shows the phases on stdout, and yields the URL of the live page.

    The page gets the port of the previous run if that is free, so that an open tab continues after a restart.
    """
    from hooks.cli.live_page import board, server, terminal  # noqa: PLC0415 - they import both operators

    clock = SystemClock()
    async with connect(Path(endpoints["kubeconfig"]), "aruba-hooks-dashboard") as kube, AsyncExitStack() as stack:
        data = board.Board(kube, clock)
        serve = partial(server.serve_dashboard, data, lambda: endpoints.get("admin", ""))
        try:
            url = await stack.enter_async_context(serve(_read_port(port_file)))
        except CannotListen:
            url = await stack.enter_async_context(serve(0))
        await asyncio.to_thread(port_file.write_text, url.rpartition(":")[2], "utf-8")
        async with server.run_in_background(terminal.show_phases(data.rows, clock)):
            yield url


def _read_port(file: Path) -> int:
    """Returns 0, which selects a free port, if the file has no port."""
    try:
        port = int(file.read_text("utf-8"))
    except (OSError, ValueError):
        return 0
    return port if 0 < port < 1 << 16 else 0


@asynccontextmanager
async def _run_both(options: LocalOptions, environ: Mapping[str, str]) -> AsyncIterator[dict[str, Any]]:
    """Runs the Aruba operator, and the Component operator in its cluster."""
    async with (
        _import_local_mode("aruba").run_local(options, environ) as aruba,
        _import_local_mode("component").run_local(
            replace(options, kubernetes=aruba["kubeconfig"]), environ
        ) as component,
    ):
        yield aruba | {f"component-{name}": component[name] for name in ("hooks", "metrics")}


def _write_env(file: Path, operator: str, endpoints: Mapping[str, Any]) -> Variables:
    """Writes the shell commands that lead kubectl, `plan` and `import` to this session, and returns the variables."""
    variables = {"KUBECONFIG": str(Path(endpoints["kubeconfig"]).absolute())}
    if "admin" in endpoints:
        variables |= _import_local_mode("aruba").shell_exports(endpoints["admin"], os.environ)
    if operator in (BOTH, "component"):
        variables |= _import_local_mode("component").shell_exports(os.environ)
    lines = [f"export {name}={quote(value)}\n" for name, value in variables.items()]
    file.write_text(
        "".join(lines) + f'export PATH={quote(str(_link_commands(file.parent / "commands")))}:"$PATH"\n', "utf-8"
    )
    return variables


def _link_commands(folder: Path) -> Path:
    """Fills a folder with links to kubectl and our commands. Their own folder would replace the user's `python`."""
    folder.mkdir(exist_ok=True)
    installed = Path(sys.executable).parent
    for command in (*installed.glob("kubectl*"), *installed.glob("aruba-hooks")):
        (link := folder / command.name).unlink(missing_ok=True)
        link.symlink_to(command)
    return folder


def _first_steps(info: OperatorInfo, repository: Path | None) -> list[str]:
    """Returns the commands for a first try: with the repository if it is laid out like the example."""
    if repository and (file := repository.absolute() / CLUSTER_FILE).is_file():
        return [f"kubectl apply -f {quote(str(file))}", "kubectl get components --all-namespaces --watch"]
    folder = quote(str(Path(__file__).parents[2]))
    return [command.format(folder=folder) for command in info.first_steps]


def _format_welcome(
    operator: str, endpoints: dict[str, Any], state: Path, is_default_dir: bool, repository: Path | None = None
) -> str:
    info = operator_info(operator)
    page = f"Live page:        {endpoints['dashboard']}\n" if "dashboard" in endpoints else LIVE_PAGE_HINT
    return WELCOME.format(
        env=quote(str(state / "env")),
        kubeconfig=quote(endpoints["kubeconfig"]),
        first_steps="\n".join(f"  {command}" for command in _first_steps(info, repository)),
        live=page + f"Log:              {state / 'log'}\n" * ("dashboard" in endpoints or is_default_dir),
        hints=AUTO_DETECT_HINT * is_default_dir,
        also_runs=_describe_cloud(info.extra_banner, endpoints),
    )


def _describe_cloud(banner: str, endpoints: Mapping[str, str]) -> str:
    """Names the cloud that the operator calls, which the environment can replace."""
    cloud = endpoints.get("cloud", "")
    if cloud and not endpoints["admin"].startswith(f"{cloud}/"):
        return f"Cloud:            {cloud}, from ARUBA_API_GATEWAY\n"
    return banner.format(**endpoints)
