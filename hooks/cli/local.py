"""`local`: runs the operator on this machine, to try it with kubectl."""

from __future__ import annotations

import asyncio
import os
import sys
from argparse import ArgumentParser, Namespace
from collections.abc import AsyncIterator, Mapping
from contextlib import AsyncExitStack, asynccontextmanager, redirect_stderr
from dataclasses import replace
from pathlib import Path
from shlex import quote
from typing import Any

import uvloop

from hooks.cli.shared.operators import BOTH, OPERATORS, TOGETHER, add_operator, missing, part
from hooks.clock import SystemClock
from hooks.edge import stop_signal
from hooks.kube import Unusable, connect
from hooks.local.guard import NotOurs
from hooks.stack.local import LocalOptions, publish

EXAMPLES = """
aruba-hooks local --state-dir .local-state --live
aruba-hooks local --state-dir .local-state --ready-file ready.json 2>log.jsonl
"""
TRY = """\
The operator is up, with a small Kubernetes API on this machine. Try this in another terminal:

  source {env}
{first_steps}

{live}{also_runs}For other tools:  export KUBECONFIG={kubeconfig}
Press Ctrl-C to stop. All objects are then lost.

"""
LIVE = """\
Live page:        {dashboard}
Log:              {log}
"""


def add_arguments(parser: ArgumentParser) -> None:
    add_operator(parser, BOTH)
    parser.add_argument("--state-dir", type=Path, required=True, help="directory for kubeconfig, env, endpoints.json")
    parser.add_argument(
        "--timings",
        default="fast",
        help="speed of the simulated cloud: fast, realistic, or a YAML file (default: fast)",
    )
    parser.add_argument("--seed", type=int, default=0, help="seed for the IDs in the simulated cloud (default: 0)")
    parser.add_argument("--kubernetes", default="builtin", help="builtin, or the kubeconfig of an empty test cluster")
    parser.add_argument(
        "--metacontroller",
        choices=("builtin", "external"),
        default="builtin",
        help="external: run this command, apply Metacontroller's CRDs with the kubeconfig, then start Metacontroller",
    )
    parser.add_argument("--ready-file", type=Path, help="JSON file with all addresses, written once they answer")
    parser.add_argument(
        "--live", action="store_true", help="show the phases, serve the live page, and log to a file instead of stderr"
    )


def run(args: Namespace) -> int:
    """Returns 0 after a regular stop; 2, with one line on stderr, if it cannot start."""
    if lacking := missing(args.operator):
        sys.stderr.write(f"local: {lacking}\n")
        return 2
    options = LocalOptions(
        args.state_dir, args.timings, args.seed, args.kubernetes, args.metacontroller, args.ready_file
    )
    try:
        with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
            return runner.run(_stay_up(args.operator, options, args.live))
    except (ValueError, OSError, Unusable, NotOurs) as fault:
        sys.stderr.write(f"local: {fault}\n")
        return 2


async def _stay_up(operator: str, options: LocalOptions, live: bool) -> int:
    local = _both if operator == BOTH else part(operator, "local").local
    options.state_dir.mkdir(parents=True, exist_ok=True)
    async with stop_signal() as stop, AsyncExitStack() as opened:
        if live:
            log = opened.enter_context((options.state_dir / "log").open("w", buffering=1, encoding="utf-8"))
            opened.enter_context(redirect_stderr(log))
        endpoints = await opened.enter_async_context(local(replace(options, ready_file=None), os.environ))
        _write_env(options.state_dir / "env", endpoints)
        if live:
            endpoints["dashboard"] = await opened.enter_async_context(_shown(endpoints))
        publish(endpoints, options)
        sys.stdout.write(_welcome(operator, endpoints, options.state_dir.absolute()))
        sys.stdout.flush()
        await stop.wait()
    return 0


@asynccontextmanager
async def _shown(endpoints: Mapping[str, Any]) -> AsyncIterator[str]:
    """Shows the phases on stdout, and yields the URL of the live page."""
    from hooks.cli.dashboard import board, page, terminal  # noqa: PLC0415 - they import both operators

    clock = SystemClock()
    async with connect(Path(endpoints["kubeconfig"]), "aruba-hooks-dashboard") as kube:
        seen = board.Board(kube, clock)
        async with (
            page.serving(seen, endpoints.get("admin", "")) as url,
            page.meanwhile(terminal.show(seen.rows, clock)),
        ):
            yield url


@asynccontextmanager
async def _both(options: LocalOptions, environ: Mapping[str, str]) -> AsyncIterator[dict[str, Any]]:
    """Runs the Aruba operator, and the Component operator in its cluster."""
    async with (
        part("aruba", "local").local(options, environ) as first,
        part("component", "local").local(replace(options, kubernetes=first["kubeconfig"]), environ) as second,
    ):
        yield first | {f"component-{name}": second[name] for name in ("hooks", "metrics")}


def _write_env(file: Path, endpoints: Mapping[str, Any]) -> None:
    """Writes the shell commands that lead kubectl, `plan` and `import` to this session."""
    variables = {"KUBECONFIG": str(Path(endpoints["kubeconfig"]).absolute())}
    if "admin" in endpoints:
        variables |= part("aruba", "local").exports(endpoints["admin"], os.environ)
    lines = [f"export {name}={quote(value)}\n" for name, value in variables.items()]
    file.write_text("".join(lines) + f'export PATH={quote(str(Path(sys.executable).parent))}:"$PATH"\n', "utf-8")


def _welcome(operator: str, endpoints: dict[str, Any], state: Path) -> str:
    entry = TOGETHER if operator == BOTH else OPERATORS[operator]
    folder = quote(str(Path(__file__).parent))
    return TRY.format(
        env=quote(str(state / "env")),
        kubeconfig=quote(endpoints["kubeconfig"]),
        first_steps="\n".join(f"  {command}" for command in entry.first_steps).format(folder=folder),
        live=LIVE.format(log=state / "log", **endpoints) if "dashboard" in endpoints else "",
        also_runs=entry.also_runs.format(**endpoints),
    )
