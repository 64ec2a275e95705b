"""The refusal of an installation that would stop existing objects, or delete their data."""

from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from hooks.cli.output.formatting import wrap_message
from hooks.common.advice import Advice, Message
from hooks.common.text import MAX_LISTED, one_line


class Stopped(NamedTuple):
    """Objects that would stop working for one cause, and the step that prevents it. Each name begins with its kind."""

    names: tuple[str, ...]
    cause: str
    step: Advice | str


class StopsObjectsError(Exception):
    """An installation is refused for the sake of existing objects. `change` names what would have the `effect`."""

    def __init__(self, change: str, found: Sequence[Stopped], effect: str = "would stop these objects") -> None:
        super().__init__(f"{change} {effect}, so nothing was changed:")
        self.found = found

    def format_list(self, with_flags: Callable[[Advice], Advice], *, lists_all: bool) -> Iterator[str]:
        """Yields the lines of a list with one item for each cause. `with_flags` selects the cluster in a command."""
        for names, cause, step in self.found:
            shown = names if lists_all else names[:MAX_LISTED]
            yield one_line(f"- Because {cause}:")
            yield from (f"    {one_line(name)}" for name in shown)
            if len(shown) < len(names):
                yield f"    and {len(names) - len(shown)} more, which --dry-run lists"
            yield from wrap_message(Message(f"{step}.") if isinstance(step, str) else Message("", (with_flags(step),)))
