"""Finds and prints the warnings of cloud objects that are Ready, so that "No changes" hides nothing.

A Ready object has a message only if a person should know something, so every such message is a warning.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from hooks.aruba.kinds import discover
from hooks.aruba.planning import FinalStatus, PlannedAction, ShadowObjects
from hooks.aruba.planning.simulation import PlanVerb
from hooks.cli.connection.cluster import path_name
from hooks.cli.objects.views import parse_cloud_object
from hooks.cli.previews.output import prefixed, remedies_of
from hooks.common.advice import Message
from hooks.common.kube_types.objects import Raw, dig, strings_in
from hooks.common.text import list_first


class ObjectWarning(NamedTuple):
    kind: str
    path: str
    message: Message
    unmanaged: tuple[str, ...] = ()
    """The resources inside the object's own that no manifest declares. Each counts as a difference."""

    def as_json(self) -> Raw:
        namespace, _, name = self.path.partition("/")
        return {
            "kind": self.kind,
            "namespace": namespace,
            "name": name,
            "message": str(self.message),
            "remedies": remedies_of(self.message),
            "unmanaged": list(self.unmanaged),
        }


def read_warnings(items: Iterable[Raw]) -> Iterator[ObjectWarning]:
    """Yields the warnings in the status of these objects."""
    for item in items:
        kind = discover().get(item["kind"])
        if kind is None:
            continue
        obj = parse_cloud_object(kind, item)
        if obj.is_healthy and obj.message:
            contents = kind.reported_contents
            unmanaged = strings_in(dig(item, "status", contents.field)) if contents else ()
            yield ObjectWarning(item["kind"], path_name(item), obj.message, unmanaged)


def find_planned_warnings(
    objects: ShadowObjects, actions: Iterable[PlannedAction], outcomes: Iterable[FinalStatus]
) -> list[ObjectWarning]:
    """Returns the warnings at the end of a plan. A new resource has none, because its values are only made up."""
    added = {(action.kind, action.path) for action in actions if action.verb is PlanVerb.ADD}
    names = ((outcome.kind, outcome.path) for outcome in outcomes if outcome.done)
    items = (objects.find(*name) for name in names if name not in added)
    return list(read_warnings(filter(None, items)))


def format_warnings(warnings: Sequence[ObjectWarning]) -> Iterator[Message | str]:
    """Objects with the same warning share its lines. A message names only the first unmanaged resources."""
    subjects: dict[tuple[Message, tuple[str, ...]], list[str]] = {}
    for warning in warnings:
        subjects.setdefault((warning.message, warning.unmanaged), []).append(f"{warning.kind} {warning.path}")
    for (message, unmanaged), names in subjects.items():
        yield f"Warning: {list_first(names)}"
        yield prefixed("    ", message)
        yield from (f"    Also unmanaged: {entry}" for entry in unmanaged if entry not in message.cause)
