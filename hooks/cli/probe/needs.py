"""Checks responses against the table of needs, and keeps a verdict for each row and kind."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from hooks.aruba.importing import FoundResource
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.states import StateClass, classify_state
from hooks.aruba.needs import NEEDS, Need

VERDICTS = ("contradicted", "confirmed", "not checked")


class NeedVerdict(NamedTuple):
    kind: str
    member: str
    verdict: str
    option: str
    """The option that creates a resource of the kind."""


class NeedChecker:
    """A need is contradicted if one resource has never shown the member, although it was ready."""

    def __init__(self, catalog: Catalog, options: Mapping[str, str]) -> None:
        self._catalog = catalog
        self._options = options
        self._shown: dict[tuple[str, Need], dict[tuple[str, str], bool]] = {}
        """By kind and need, and then by the type of response and the resource."""

    def check(self, source: str, found: FoundResource) -> None:
        """Checks the response to a `get`, or a row of a `list`. A row needs only the member that identifies it."""
        kind, live = found.kind, found.live
        state = classify_state(kind.states, live.state)
        for need in _needs_of(kind):
            identifies = need.member == kind.collection.id_member
            if source == "list" and not identifies:
                continue
            is_shown = _is_shown(need, found)
            is_state = need.member.partition(".")[0] == "status"
            if is_shown or identifies or state is StateClass.READY or (is_state and not live.state):
                resources = self._shown.setdefault((str(kind), need), {})
                resources[source, found.item_path] = is_shown or resources.get((source, found.item_path), False)

    @property
    def is_contradicted(self) -> bool:
        return not all(all(resources.values()) for resources in self._shown.values())

    def verdicts(self) -> list[NeedVerdict]:
        return [
            NeedVerdict(str(kind), need.member, self._verdict(kind, need), self._options[str(kind)])
            for need in NEEDS
            for kind in self._catalog
            if need.applies_to(kind)
        ]

    def _verdict(self, kind: Kind, need: Need) -> str:
        resources = self._shown.get((str(kind), need), {})
        if not all(resources.values()):
            return "contradicted"
        return "confirmed" if any(source == "get" for source, _ in resources) else "not checked"

    def format_lines(self) -> Iterator[str]:
        groups: dict[tuple[str, str, str], list[str]] = {}
        for row in sorted(self.verdicts(), key=lambda item: VERDICTS.index(item.verdict)):
            advice = {"contradicted": "; seen: it is missing", "not checked": f"; run with {row.option}"}
            groups.setdefault((row.verdict, row.member, advice.get(row.verdict, "")), []).append(row.kind)
        for (verdict, member, suffix), kinds in groups.items():
            yield f"{verdict:<12}  the operator needs {member} of {', '.join(kinds)}{suffix}"


def has_all_needs(found: FoundResource) -> bool:
    return all(_is_shown(need, found) for need in _needs_of(found.kind))


def _needs_of(kind: Kind) -> list[Need]:
    return [need for need in NEEDS if need.applies_to(kind)]


def _is_shown(need: Need, found: FoundResource) -> bool:
    body = found.live.body.get("properties") if found.kind.collection.flat else found.live.body
    return any(_has_member(body, member.split(".")) for member in (need.member, *need.alternatives))


def _has_member(value: Any, path: Sequence[str]) -> bool:
    """Whether the member at `path` has a value. In a list, each item must have the member."""
    if not path:
        return value not in (None, "", [], {})
    if isinstance(value, list):
        return bool(value) and all(_has_member(item, path) for item in value)
    return isinstance(value, Mapping) and _has_member(value.get(path[0]), path[1:])
