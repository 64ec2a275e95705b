"""Existing objects that an installation would stop, and the refusal that lists them."""

from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from hooks.aruba.model.remedies import GRANT
from hooks.cli.shared.formatting import wrap_message
from hooks.common.advice import Advice, Message, Subject
from hooks.common.text import MAX_LISTED, one_line


class Stopped(NamedTuple):
    """Objects that would stop working for one cause, and the step that prevents it. Each name begins with its kind."""

    names: tuple[str, ...]
    cause: str
    step: Advice | str


class StopsObjectsError(Exception):
    """An installation is refused, because it would stop existing objects. `option` is what the user has asked for."""

    def __init__(self, option: str, found: Sequence[Stopped]) -> None:
        super().__init__(f"{option} would stop these objects, so nothing was changed:")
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


def advise_consent(subject: Subject, annotation: str, entries: Sequence[str]) -> Advice:
    """Returns the command that adds entries to the list in an annotation, and keeps the existing ones."""
    existing = (entry.strip() for entry in subject.annotations.get(annotation, "").split(","))
    value = ",".join(dict.fromkeys(filter(None, (*existing, *entries))))
    return GRANT.advise(subject, key=annotation, value=value)
