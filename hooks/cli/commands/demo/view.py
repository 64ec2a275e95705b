"""Output of the demos: a live table on a terminal, otherwise one line per change."""

from collections.abc import Awaitable, Callable, Iterator, Mapping
from contextlib import contextmanager
from typing import NamedTuple

from rich.console import Console, Group
from rich.live import Live
from rich.table import Table
from rich.text import Text

from hooks.cli.commands.demo.harness import DemoFailed, Kubectl
from hooks.cli.output.live_table import COLOURS, GONE, NAME_WIDTH, REFRESH_INTERVAL
from hooks.common.clock import Clock
from hooks.common.kube_types.objects import Raw

WAIT_TIMEOUT = 300.0
"""Seconds to wait for a state. The slowest takes about a minute, with `realistic` timings of the cloud."""


Predicate = Callable[[list[Raw]], Awaitable[bool]]


class DemoRow(NamedTuple):
    """What the view shows of an object."""

    name: str
    phase: str
    message: str = ""


class DemoView:
    """Prints the progress to stdout.

    `rows` says what to show of the objects that kubectl returns, and `headline` what to say above them.
    """

    def __init__(
        self,
        clock: Clock,
        rows: Callable[[list[Raw]], list[DemoRow]],
        headline: Callable[[list[Raw]], str] = lambda _: "",
        timeout: float = WAIT_TIMEOUT,
    ) -> None:
        self._timeout = timeout
        self._clock = clock
        self._rows = rows
        self._headline = headline
        self._console = Console(highlight=False, soft_wrap=True)
        self._phases: dict[str, str] = {}
        self._live: Live | None = None

    def announce(self, text: str) -> None:
        self._console.print(Text(f"\n{text}", style="bold"))

    def print_output(self, text: str) -> None:
        """Prints the output of a command, indented."""
        self._console.print(Text("\n".join(f"  {line}" for line in text.strip().splitlines()), style="dim"))

    def print_values(self, values: Mapping[str, str], width: int = NAME_WIDTH) -> None:
        """Prints one line for each name and its value."""
        for name, value in values.items():
            self._console.print(Text(f"  {name:<{width}} {value}".rstrip()))

    async def run_step(
        self, kubectl: Kubectl, words: tuple[str, ...], predicate: Predicate, failure: str
    ) -> tuple[list[Raw], float]:
        """Runs kubectl and waits until the predicate is true. Returns the objects, and the seconds that it all took."""
        start = self._clock.monotonic()
        self.print_output(await kubectl(*words))
        return await self.wait_until(kubectl, predicate, start, failure), self._clock.monotonic() - start

    async def wait_until(self, kubectl: Kubectl, predicate: Predicate, start: float, failure: str) -> list[Raw]:
        """Shows the phases until the predicate is true, and returns the objects."""
        with self._live_table():
            while True:
                objects = await kubectl.list_objects()
                elapsed = self._clock.monotonic() - start
                self._show(self._rows(objects), elapsed, self._headline(objects))
                if await predicate(objects):
                    return objects
                if elapsed > self._timeout:
                    raise DemoFailed(f"{failure} within {self._timeout:.0f} s:\n{await kubectl.get_table()}")
                await self._clock.sleep(REFRESH_INTERVAL)

    @contextmanager
    def _live_table(self) -> Iterator[None]:
        """On a terminal, redraws one table while the block runs."""
        if not self._console.is_terminal:
            yield
            return
        with Live(console=self._console, refresh_per_second=8) as self._live:
            yield
        self._live = None

    def _show(self, rows: list[DemoRow], elapsed: float, headline: str) -> None:
        """Shows the phases. Objects that no longer exist are shown as gone, at their former place."""
        phases = {**dict.fromkeys(self._phases, GONE), **{row.name: row.phase for row in rows}}
        if self._live is not None:
            line = Text(f"{elapsed:.1f} s  {headline}", no_wrap=True, overflow="ellipsis")
            self._live.update(Group(line, _build_table(rows, phases)))
        else:
            for name, phase in phases.items():
                if self._phases.get(name) != phase:
                    self._console.print(Text(f"  {elapsed:5.1f} s  {name:<{NAME_WIDTH}} {phase}"))
        self._phases = phases


def _build_table(rows: list[DemoRow], phases: dict[str, str]) -> Table:
    """Returns the table; it has messages only if there are any."""
    messages = {row.name: row.message for row in rows if row.message}
    table = Table()
    table.add_column("Object", overflow="ellipsis", no_wrap=True)
    table.add_column("Phase", no_wrap=True, min_width=10)
    if messages:
        table.add_column("Message", overflow="ellipsis", no_wrap=True, max_width=70)
    for name, phase in phases.items():
        message = [Text(messages.get(name, ""), style="dim")] if messages else []
        table.add_row(name, Text(phase, style=COLOURS.get(phase, "cyan")), *message)
    return table
