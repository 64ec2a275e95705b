"""Shows the phases on stdout: as a tree that is redrawn on a terminal, otherwise as one line per change."""

from collections.abc import Callable

from rich.console import Console
from rich.live import Live
from rich.text import Text

from hooks.cli.live_page.rows import BoardRow
from hooks.cli.output.live_table import COLOURS, GONE, NAME_WIDTH, REFRESH_INTERVAL
from hooks.common.clock import Clock


async def show_phases(rows: Callable[[], list[BoardRow]], clock: Clock, console: Console | None = None) -> None:
    """Prints the rows as they change, until it is cancelled."""
    console = console or Console()
    previous: list[BoardRow] = []
    with Live(console=console, auto_refresh=False, redirect_stderr=False) as live:
        while True:
            current = rows()
            if current != previous and console.is_interactive:
                live.update(_format_tree(current[: console.height + 1]), refresh=True)
            elif current != previous:
                for row in _changed_rows(previous, current):
                    console.print(
                        _format_line(f"{row.key.kind} {row.key.namespace}/{row.key.name}", row), soft_wrap=True
                    )
            previous = current
            await clock.sleep(REFRESH_INTERVAL)


def _changed_rows(before: list[BoardRow], after: list[BoardRow]) -> list[BoardRow]:
    old = {row.key: _format_line("", row) for row in before}
    new = {row.key: row for row in after}
    deleted = [BoardRow(0, key, GONE, ready=False, message="") for key in old if key not in new]
    return deleted + [row for key, row in new.items() if _format_line("", row) != old.get(key)]


def _format_tree(rows: list[BoardRow]) -> Text:
    lines = [_format_line(f"{'  ' * row.depth}{row.key.kind} {row.key.name}", row) for row in rows]
    return Text("\n", no_wrap=True, overflow="ellipsis").join(lines)


def _format_line(name: str, row: BoardRow) -> Text:
    message = "".join(letter if letter.isprintable() else " " for letter in row.text or row.facts.line)
    phase = (f"{row.phase:<17}", "red" if row.failing else COLOURS.get(row.phase, "cyan"))
    return Text.assemble(f"  {name:<{NAME_WIDTH}} ", phase, (message, "dim"))
