"""The CPU time of every command that users run, with a small input and a large one, beside the BASELINE.

CPU time is that of the command and its children, in user and kernel mode. It excludes the API server and the operator,
and depends less on the load of the machine than the elapsed time does. To add a command, add a row to `INPUTS`.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import AbstractAsyncContextManager
from functools import partial
from pathlib import Path
from typing import NamedTuple

from benchmarks import command_inputs
from benchmarks.command_inputs import Shell
from benchmarks.figures import Figure
from benchmarks.rivals.comparisons import BASELINE, BASELINE_LIMIT, Run, medians
from benchmarks.shipped import ROOT

MAX_GROWTH = 10
"""Ten times the input may cost ten times as much."""


class Command(NamedTuple):
    line: str
    exit_code: int = 0
    before: str = "true"
    """Prepares each run, and is not measured."""
    limit: float | None = BASELINE_LIMIT
    """The highest acceptable ratio to the baseline. None if the baseline lacks the command."""


class Input(NamedTuple):
    build: Callable[[int], AbstractAsyncContextManager[Shell]]
    sizes: tuple[int, ...]
    """Each is ten times the previous one. The baseline runs with the first and the last."""
    commands: dict[str, Command]


INPUTS = {
    "stacks": Input(
        command_inputs.stacks,
        (10, 100, 1_000),
        {
            "check": Command("hooks check new", limit=0.6),
            "plan_new": Command("hooks plan -f new", limit=0.65),
            "plan_unchanged": Command("hooks plan -f all"),
            "confirm": Command("hooks confirm -A"),
            "why": Command("hooks why -A cloudserver/shop"),
            "tree": Command("hooks tree -A"),
            "doctor": Command("hooks doctor", exit_code=1),  # the cluster has no Metacontroller
            "completion": Command("hooks __complete why -n team-0 ''"),
        },
    ),
    "project": Input(
        command_inputs.project,
        (10, 100, 1_000),
        {
            "check": Command("hooks check more", limit=0.65),
            "plan_new": Command("hooks plan -f more", limit=0.85),
            "import": Command("hooks import --no-cluster --take-over --tenant t-100 --project $PROJECT"),
        },
    ),
    "components": Input(
        command_inputs.components,
        (10, 100),
        {
            "deploy": Command("hooks deploy web chart", before="! kubectl get component web || hooks remove web"),
            "remove": Command("hooks remove web", before="hooks deploy web chart"),
            "rollback": Command("hooks rollback shop", before="hooks deploy shop chart --set text=t$RANDOM"),
            "confirm": Command("hooks confirm component/pruning --dry-run"),
            "confirm_release": Command("hooks confirm component/gated --dry-run", limit=None),
            "why": Command("hooks why component/pruning"),
            "tree": Command("hooks tree component/shop"),
        },
    ),
    "example": Input(
        command_inputs.example,
        (2, 20),
        {
            "check": Command("hooks check main"),
            "plan_unchanged": Command("hooks plan main --detailed-exitcode"),
            "plan_changed": Command("hooks plan branch --detailed-exitcode", exit_code=2),
        },
    ),
}


async def time_commands(name: str) -> list[Figure]:
    """Returns the figures of all commands for one of the `INPUTS`."""
    build, sizes, commands = INPUTS[name]
    figures: dict[str, Figure] = {}
    for size in sizes:
        is_compared = bool(BASELINE) and size in (sizes[0], sizes[-1])
        async with build(size) as shell:
            for command_name, command in commands.items():
                baseline = Path(BASELINE) if is_compared and command.limit else None
                once = partial(_run_once, f"{command_name}_{size}", command, shell, baseline)
                if size == sizes[0]:
                    await once()  # compiles the modules
                figures |= {figure.name: figure for figure in await medians(once)}
    for command_name in commands:
        smaller, largest = (figures[f"{command_name}_{size}"].value for size in sizes[-2:])
        figures[command_name] = Figure(f"{command_name}_tenfold", largest / smaller, "times", MAX_GROWTH)
    return [figure._replace(name=f"{name}_{figure.name}") for figure in figures.values()]


async def _run_once(name: str, command: Command, shell: Shell, baseline: Path | None) -> Run:
    run = Run()
    seconds = await _time(command, shell, ROOT)
    run.note(name, seconds, "CPU seconds")
    if baseline:
        ratio = seconds / await _time(command, shell, baseline)
        run.note(f"{name}_to_baseline", ratio, "times", limit=command.limit)
    return run


async def _time(command: Command, shell: Shell, checkout: Path) -> float:
    await shell.run(command.before)
    return await shell.run(command.line, command.exit_code, checkout)
