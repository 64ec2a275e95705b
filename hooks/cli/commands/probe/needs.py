"""Checks responses against the table of needs, and keeps a verdict for each row and kind."""

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from hooks.aruba.importing import FoundResource
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.states import StateClass, classify_state
from hooks.aruba.needs import NEEDS, Need, needs_of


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
        for need in needs_of(kind):
            identifies = need.member == kind.collection.id_member
            if (source == "list" and not identifies) or not need.is_relevant(kind, live):
                continue
            is_shown = need.is_met(kind, live)
            is_state = need.member.partition(".")[0] == "status"
            if is_state and state is StateClass.UNKNOWN:  # such a state does not tell when the resource is ready
                continue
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

    def results(self) -> Iterator[tuple[str, str]]:
        """Yields the verdict and the text of each line of the summary."""
        groups: dict[tuple[str, str, str], list[str]] = {}
        for row in self.verdicts():
            advice = {"contradicted": "; seen: it is missing", "not checked": f"; run with {row.option}"}
            groups.setdefault((row.verdict, row.member, advice.get(row.verdict, "")), []).append(row.kind)
        for (verdict, member, suffix), kinds in groups.items():
            yield verdict, f"the operator needs {member} of {', '.join(kinds)}{suffix}"
