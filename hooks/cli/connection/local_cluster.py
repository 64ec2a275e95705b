"""Lets only one `local` run in a state directory, and lets other commands find it.

`local` locks two files: `running` for its whole life, and `starting` until it responds. The system releases both when
the process ends, so files that are left over mean nothing.
"""

from __future__ import annotations

import json
from argparse import Namespace
from collections.abc import Callable, Iterator, Mapping, MutableMapping
from contextlib import contextmanager
from fcntl import LOCK_EX, LOCK_NB, LOCK_SH, LOCK_UN, flock
from pathlib import Path
from shlex import quote
from typing import IO

from hooks.cli.connection.kubeconfigs import find_kubeconfigs
from hooks.cli.output.formatting import print_stderr
from hooks.cli.remedies import START_LOCAL
from hooks.common.advice import Message

Variables = Mapping[str, str]
"""The environment that leads a command to a local cluster and its simulated cloud."""


def default_state_dir(environ: Mapping[str, str]) -> Path:
    """Returns the state directory. It is not below the current folder, which could be a chart or a repository."""
    xdg_home = Path(environ.get("XDG_STATE_HOME", ""))
    base = xdg_home if xdg_home.is_absolute() else Path(environ.get("HOME") or "/") / ".local" / "state"
    return base / "aruba-hooks" / "local"


@contextmanager
def lock_state_dir(state: Path) -> Iterator[Callable[[Variables], None]]:
    """Yields the function that announces the cluster. Raises ValueError if another process has this directory."""
    state.mkdir(parents=True, exist_ok=True)
    with (state / "starting").open("a") as starting, (state / "running").open("a", encoding="utf-8") as running:
        flock(starting, LOCK_EX)
        if not _try_lock(running):
            raise ValueError(
                f"already running in {state}. To use it, run: source {quote(str(state.absolute() / 'env'))}. "
                "To start over, stop it first. For a second instance, pass another --state-dir"
            )
        running.truncate(0)

        def announce(variables: Variables) -> None:
            print(json.dumps(variables), file=running, flush=True)
            flock(starting, LOCK_UN)

        yield announce


def find_running(state: Path) -> Variables | None:
    """Returns the variables of the `local` that runs in this directory, or None. Waits for one that is starting."""
    try:
        with (state / "starting").open() as starting, (state / "running").open(encoding="utf-8") as running:
            flock(starting, LOCK_SH)
            return None if _try_lock(running, LOCK_SH) else dict(json.load(running))
    except (OSError, ValueError):
        return None


def select_cluster(args: Namespace, environ: MutableMapping[str, str]) -> Message:
    """Points `environ` at the local cluster, with `--local` or if nothing else is configured. Returns any error."""
    if args.local and (args.kubeconfig or args.context):
        return Message("--local cannot be combined with --kubeconfig or --context: remove one of them")
    if not args.local and (args.kubeconfig or args.context or environ.get("KUBECONFIG")):
        return Message()
    variables = find_running(default_state_dir(environ))
    if variables is None:
        return Message("--local: no local cluster is running", (START_LOCAL.advise(),)) if args.local else Message()
    if not args.local and _is_configured(args, environ):
        print_stderr(args.command, "note: using your own configuration. For the local cluster, add --local")
        return Message()
    if not args.local:
        print_stderr(args.command, "note: there is no kubeconfig, so the local cluster is used")
    environ.update(variables)
    return Message()


def _is_configured(args: Namespace, environ: Mapping[str, str]) -> bool:
    """Whether the user has configured a cluster, or a cloud, which the fake cloud must not silently replace."""
    has_cloud_variables = any(name.startswith("ARUBA_") for name in environ)
    cloud = hasattr(args, "secret_dir") and (args.secret_dir or args.config_dir or has_cloud_variables)
    return bool(cloud or find_kubeconfigs(None, environ) or environ.get("KUBERNETES_SERVICE_HOST"))


def _try_lock(file: IO[str], mode: int = LOCK_EX) -> bool:
    try:
        flock(file, mode | LOCK_NB)
    except BlockingIOError:
        return False
    return True
