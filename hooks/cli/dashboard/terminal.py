"""Shows the phases on stdout: as a tree that is redrawn on a terminal, otherwise as one line per change."""

from __future__ import annotations

from collections.abc import Callable

from rich.console import Console
from rich.live import Live
from rich.text import Text

from hooks.cli.dashboard.board import Row
from hooks.cli.demo.view import COLOURS, EVERY, GONE, WIDTH
from hooks.clock import Clock


async def show(rows: Callable[[], list[Row]], clock: Clock, console: Console | None = None) -> None:
    """Runs until it is cancelled."""
    console = console or Console()
    before: list[Row] = []
    with Live(console=console, auto_refresh=False, redirect_stderr=False) as live:
        while True:
            now = rows()
            if now != before and console.is_interactive:
                live.update(_tree(now[: console.height + 1]), refresh=True)
            elif now != before:
                for row in _changes(before, now):
                    console.print(_line(f"{row.kind} {row.namespace}/{row.name}", row), soft_wrap=True)
            before = now
            await clock.sleep(EVERY)


def _changes(before: list[Row], now: list[Row]) -> list[Row]:
    old, new = ({(row.kind, row.namespace, row.name): row._replace(depth=0) for row in rows} for rows in (before, now))
    gone = [row._replace(phase=GONE, message="") for key, row in old.items() if key not in new]
    return gone + [row for key, row in new.items() if row != old.get(key)]


def _tree(rows: list[Row]) -> Text:
    lines = [_line(f"{'  ' * row.depth}{row.kind} {row.name}", row) for row in rows]
    return Text("\n", no_wrap=True, overflow="ellipsis").join(lines)


def _line(name: str, row: Row) -> Text:
    message = "".join(letter if letter.isprintable() else " " for letter in row.message)
    return Text.assemble(f"  {name:<{WIDTH}} ", (f"{row.phase:<17}", COLOURS.get(row.phase, "cyan")), (message, "dim"))
