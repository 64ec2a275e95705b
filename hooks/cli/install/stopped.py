"""Existing objects that an installation would stop, and the refusal that names them."""

from collections.abc import Sequence
from typing import NamedTuple

from hooks.cli.shared.object_client import CommandError
from hooks.common.text import MAX_LISTED, list_first


class Stopped(NamedTuple):
    """Objects that would stop working for one cause. `what` is their plural, such as `Components`."""

    what: str
    names: tuple[str, ...]
    cause: str
    step: str


def refuse_to_stop(found: Sequence[Stopped], option: str, *, lists_all: bool) -> None:
    """Raises `CommandError` with a line for each cause, if there is any. `option` is what the user has asked for."""
    if not found:
        return
    lines = [
        f"{option} would stop the {item.what} {', '.join(item.names) if lists_all else list_first(item.names)}, "
        f"because {item.cause}. {item.step}"
        for item in found
    ]
    if not lists_all and any(len(item.names) > MAX_LISTED for item in found):
        lines.append("To see all names, add --dry-run")
    raise CommandError(".\n".join(lines))
