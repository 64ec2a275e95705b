"""`why`: follows waiting and failure from an object to the root causes, and says what to do."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace
from collections.abc import AsyncIterator
from contextlib import suppress
from difflib import get_close_matches

from hooks.aruba.engine.report.wording import named_objects
from hooks.aruba.model.annotations import SUSPEND, UNDELETE
from hooks.aruba.model.phases import Phase
from hooks.cli.shared.arguments import NAMES, add_scope, run_with, select
from hooks.cli.shared.cluster import at
from hooks.cli.shared.hierarchy import Family, Key, Member
from hooks.cli.shared.objects import CommandError, Objects
from hooks.cli.shared.text import paragraph, state
from hooks.meta.text import one_line

EXAMPLES = """
%(prog)s web1
%(prog)s subnet/front -n shop
"""
WAITS = frozenset({"WaitingForReferences", "DependencyFailed", "ChildrenExist", "InUse", "Timeout"})
"""Reasons whose message names the objects that one waits for."""
UNDER_WAY = frozenset({"Creating", "Created", "Provisioning", "Updating", "Deleting", "Deleted"})


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("names", nargs="+", metavar="OBJECT", help=NAMES)
    add_scope(parser)


def run(args: Namespace) -> int:
    return run_with("why", args, work)


async def work(objects: Objects, namespace: str, args: Namespace) -> int:
    family = await objects.family(namespace)
    chosen = select(objects.catalog, family.members.values(), args.names, namespace)
    search = Search(objects, family)
    for one in [one for one in chosen if not _fine(one)] or chosen:
        if one.key not in search.seen:
            print(*[line async for line in search.explain(one, "")], sep="\n")
    return 0


class Search:
    """Explains each object once, so that shared causes are not repeated and circles end."""

    def __init__(self, objects: Objects, family: Family) -> None:
        self._objects = objects
        self._family = family
        self.seen: set[Key] = set()

    async def explain(self, one: Member, indent: str) -> AsyncIterator[str]:
        """Yields the state of an object, and below it its causes or what to do."""
        self.seen.add(one.key)
        yield f"{indent}{'because ' if indent else ''}{state(one)}"
        indent += "  "
        causes = await self._causes(one)
        for text in () if causes else _advice(one):
            for line in paragraph(text, indent):
                yield line
        if causes and self.seen.issuperset(causes):
            yield f"{indent}because of {one_line(str(next(iter(causes))))}: see above"
        for key, cause in causes.items():
            if key in self.seen:
                continue
            if isinstance(cause, Member):
                lines = [line async for line in self.explain(cause, indent)]
            else:
                lines = [*paragraph(f"because {key} {cause[0]}", indent), *paragraph(cause[1], f"{indent}  ")]
            self.seen.add(key)
            for line in lines:
                yield line

    async def _causes(self, one: Member) -> dict[Key, Member | tuple[str, str]]:
        """Returns what the object waits for: each as an object, or as what is wrong with it and what to do."""
        found: dict[Key, Member | tuple[str, str]] = {}
        for key in self._awaited(one):
            try:
                other = self._family.members.get(key) or await self._objects.get(key)
            except CommandError as fault:
                found[key] = ("may not be Ready", f"{one.message} ({fault})")
                continue
            if other is None and not one.deleting:
                found[key] = ("does not exist", await self._missing(one, key))
            elif other is not None and (other.deleting or (not one.deleting and _in_the_way(one, other))):
                found[key] = other
        return found

    def _awaited(self, one: Member) -> list[Key]:
        """Returns the possible causes. A missing reference is one even if the status complains about a mismatch."""
        if _fine(one) or one.suspended or not one.reason:
            return []
        if not one.deleting:
            keys = [key for _, key in one.references]
            return keys if one.reason in WAITS or one.reason.endswith("Mismatch") else []
        named = [Key(*text.replace("/", " ").split()) for text in sorted(named_objects(one.message))]
        return [key for key in named if one.reason in WAITS and self._objects.catalog.get(key.kind)]

    async def _missing(self, one: Member, key: Key) -> str:
        field = next(name for name, named in one.references if named == key)
        known = self._family
        with suppress(CommandError):  # few people may list all namespaces
            known = await self._objects.family("")
        same_kind = [other for other in known.members if other.kind == key.kind]
        names = {other.name: other for other in sorted(same_kind, key=lambda other: other.namespace == key.namespace)}
        guess = "".join(f" Did you mean {names[name]}?" for name in get_close_matches(key.name, names, 1))
        return f"Create it, or correct spec.{field} of {one.key}.{guess}"


def _in_the_way(one: Member, other: Member) -> bool:
    """An Active reference holds nobody up, even if it is not Ready, unless the operator says so."""
    named = str(other.key) in named_objects(one.message)
    return (
        one.reason in WAITS and not other.ready and (named or (other.phase != Phase.ACTIVE and one.reason != "Timeout"))
    )


def _behind(one: Member) -> bool:
    return bool(at(one.raw, "status", "observedGeneration") != at(one.raw, "metadata", "generation"))


def _fine(one: Member) -> bool:
    return one.ready and not (one.suspended or one.deleting or _behind(one))


def _advice(one: Member) -> list[str]:
    """Returns the operator's message, which says what to correct, and the command that helps."""
    which = one.key.arguments
    if UNDELETE in one.annotations:
        return [f"An undelete has not finished. Run: kubectl aruba undelete {which}"]
    if one.suspended:
        return [one.message, f"To continue, run: kubectl aruba resume {which}" if SUSPEND in one.annotations else ""]
    if _behind(one):
        return ["The operator has not reported on this version yet. If that lasts, run: kubectl aruba doctor"]
    if one.deleting and not one.deletion_sent:
        return [one.message, f"To take the deletion back, run: kubectl aruba undelete {which}"]
    if at(one.raw, "status", "nextAttemptTime") and one.reason not in UNDER_WAY:
        return [one.message, f"To retry now, run: kubectl aruba reconcile {which}"]
    needless = one.reason in UNDER_WAY or (one.ready and not one.message)
    return [one.message, "No action is needed." if needless else ""]
