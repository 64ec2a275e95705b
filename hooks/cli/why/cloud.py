"""Examines an object of the Aruba operator: what it waits for, or what the cloud has refused."""

from __future__ import annotations

from hooks.aruba.engine.report.wording import named_objects
from hooks.aruba.model.annotations import SUSPEND, UNDELETE
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import Phase
from hooks.cli.shared.cluster import at
from hooks.cli.shared.hierarchy import Key, Member
from hooks.cli.why.finding import Cause, Finding, Inquiry, Suspect, of_member, unreadable
from hooks.meta.outcomes import KubeFailure

WAITS = frozenset({"WaitingForReferences", "DependencyFailed", "ChildrenExist", "InUse", "Timeout"})
"""Reasons whose message names the objects that one waits for."""
UNDER_WAY = frozenset({"Creating", "Created", "Provisioning", "Updating", "Deleting", "Deleted"})


async def examine(inquiry: Inquiry, one: Member) -> Finding:
    causes: dict[Key, Cause] = {}
    for key in _awaited(inquiry.reader.objects.catalog, one):
        other = await inquiry.reader.member(key)
        if isinstance(other, KubeFailure):
            causes[key] = unreadable(key, other, one.message)
        elif other is None and not one.deleting:
            field = next(name for name, named in one.references if named == key)
            causes[key] = await inquiry.missing(key, f"spec.{field}", one.key)
        elif other is not None and (other.deleting or (not one.deleting and _in_the_way(one, other))):
            causes[key] = Suspect(key, other.raw)
    return of_member(one, "" if causes else _advice(one), list(causes.values()))


def _awaited(catalog: Catalog, one: Member) -> list[Key]:
    """Returns the possible causes. A missing reference is one even if the status complains about a mismatch."""
    if one.fine or one.suspended or not one.reason:
        return []
    if not one.deleting:
        keys = [key for _, key in one.references]
        return keys if one.reason in WAITS or one.reason.endswith("Mismatch") else []
    named = [Key(*text.replace("/", " ").split()) for text in sorted(named_objects(one.message))]
    return [key for key in named if one.reason in WAITS and catalog.get(key.kind)]


def _in_the_way(one: Member, other: Member) -> bool:
    """An Active reference holds nobody up, even if it is not Ready, unless the operator says so."""
    named = str(other.key) in named_objects(one.message)
    return (
        one.reason in WAITS and not other.ready and (named or (other.phase != Phase.ACTIVE and one.reason != "Timeout"))
    )


def _advice(one: Member) -> str:
    """Returns the command that helps. The operator's message says what to correct."""
    if UNDELETE in one.annotations:
        return f"An undelete has not finished. Run: {one.key.command('undelete')}"
    if one.suspended:
        return f"To continue, run: {one.key.command('resume')}" if SUSPEND in one.annotations else ""
    if one.behind:
        return "The operator has not reported on this version yet. If that lasts, run: kubectl aruba doctor"
    if one.deleting and not one.deletion_sent:
        return f"To take the deletion back, run: {one.key.command('undelete')}"
    if at(one.raw, "status", "nextAttemptTime") and one.reason not in UNDER_WAY:
        return f"To retry now, run: {one.key.command('reconcile')}"
    return "No action is needed." if one.reason in UNDER_WAY or (one.ready and not one.message) else ""
