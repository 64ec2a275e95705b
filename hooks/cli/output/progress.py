"""Shows on a terminal what a slow command has counted or transferred so far."""

import sys
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from importlib.util import find_spec
from threading import Event, Thread

START_DELAY = 2.0
"""Seconds. A command that ends sooner shows nothing."""
REFRESH_INTERVAL = 0.1


class ProgressLine:
    """One line on stderr, which is erased at the end. `text` is its content."""

    def __init__(self, text: str = "Working") -> None:
        self.text = text
        self._counts: Counter[str] = Counter()

    def count(self, label: str, amount: int = 1, total: int | None = None) -> None:
        self._counts[label] += amount
        self.text = f"{label}: {self._counts[label]:,}" + ("" if total is None else f" of {total:,}")

    @contextmanager
    def display(self) -> Iterator[None]:
        """Shows the line during a block, which must not write to stdout."""
        if not _can_draw():
            yield
            return
        ended = Event()
        thread = Thread(target=self._draw, args=(ended,), daemon=True)  # a plan computes without an `await`
        thread.start()
        try:
            yield
        finally:
            ended.set()
            thread.join()

    def _draw(self, ended: Event) -> None:
        if ended.wait(START_DELAY):
            return
        from rich.console import Console  # noqa: PLC0415 - quick commands do not pay for the import
        from rich.live import Live  # noqa: PLC0415 - as above
        from rich.spinner import Spinner  # noqa: PLC0415 - as above

        console, spinner = Console(file=sys.stderr), Spinner("line", self.text)
        if not console.is_interactive:
            return
        with Live(spinner, console=console, auto_refresh=False, transient=True, redirect_stdout=False) as live:
            console.show_cursor()  # a command that is killed could not show it again
            while not ended.wait(REFRESH_INTERVAL):
                spinner.update(text=self.text)
                live.refresh()


@contextmanager
def transfer_bar() -> Iterator[Callable[[int, int | None], None]]:
    """Shows a bar on stderr during a block. Yields a function that takes the new bytes, and the total if known."""
    if not _can_draw():
        yield lambda _count, _total: None
        return
    from rich import progress  # noqa: PLC0415 - quick commands do not pay for the import
    from rich.console import Console  # noqa: PLC0415 - as above

    console = Console(file=sys.stderr)
    columns = progress.BarColumn, progress.DownloadColumn, progress.TransferSpeedColumn, progress.TimeRemainingColumn
    with progress.Progress(*(column() for column in columns), console=console, transient=True) as bar:
        console.show_cursor()  # a command that is killed could not show it again
        task = bar.add_task("", total=None)
        yield lambda count, total: bar.update(task, advance=count, total=total)


def _can_draw() -> bool:
    return sys.stderr.isatty() and find_spec("rich") is not None  # the image of the Aruba operator lacks it
