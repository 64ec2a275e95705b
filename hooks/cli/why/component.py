"""Examines a Component: its source, its dependencies, and its objects and hooks."""

from __future__ import annotations

import re

from hooks.cli.shared.cluster import at
from hooks.cli.shared.hierarchy import Key, Member, component_key, member_of
from hooks.cli.shared.inventory import Record, dependencies, records, source
from hooks.cli.why import workload
from hooks.cli.why.finding import NOT_FOUND, Cause, Finding, Inquiry, Suspect, of_member, unreadable
from hooks.component.engine.decide.dependencies import is_ready
from hooks.component.model.status import Phase, Reason, State
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure

_NAMED = re.compile(r"([a-z0-9-]+)/([a-z0-9.-]*[a-z0-9])")


async def examine(inquiry: Inquiry, one: Member) -> Finding:
    causes: list[Cause] = []
    if one.deleting:
        causes = await _dependers(inquiry, one) or await _objects(inquiry, one)
    elif one.fine:
        causes = await _source(inquiry, one)
    elif not (one.suspended or one.behind):
        causes = [*await _source(inquiry, one), *await _dependencies(inquiry, one)] or await _objects(inquiry, one)
    return of_member(one, "" if causes else _advice(one), causes)


def _advice(one: Member) -> str:
    if one.behind:
        doctor = "kubectl component doctor"
        return f"The operator has not reported on this version yet. If that lasts, run: {doctor}"
    if one.suspended:
        return f"To continue, run: {one.key.command('resume')}"
    if one.phase == State.ERROR:
        return f"To retry now, run: {one.key.command('reconcile')}"
    # A second sentence tells of a stale source, or asks for consent.
    return "No action is needed." if one.fine and ". " not in one.message else ""


async def _source(inquiry: Inquiry, one: Member) -> list[Cause]:
    """A source that the message does not name holds nothing up: the operator may work with its last version."""
    key = source(one)
    if key is None or str(key) not in one.message:
        return []
    found = await inquiry.reader.get(key)
    if found is None:
        return [await inquiry.missing(key, "spec.sourceRef", one.key)]
    if isinstance(found, KubeFailure):
        return [unreadable(key, found)]
    return [] if _is_fine(inquiry, key, found) else [Suspect(key, found)]


async def _dependencies(inquiry: Inquiry, one: Member) -> list[Cause]:
    causes: list[Cause] = []
    for key in dependencies(one):
        found = await inquiry.reader.get(key)
        if found is None:
            causes.append(await inquiry.missing(key, "spec.dependencies", one.key))
        elif isinstance(found, KubeFailure):
            causes += [unreadable(key, found)] * (f"dependency {key.namespace}/{key.name} " in one.message.lower())
        elif not is_ready(found):
            causes.append(Suspect(key, found))
    return causes


async def _dependers(inquiry: Inquiry, one: Member) -> list[Cause]:
    """Returns the Components that must go first. They can be in any namespace, so the message tells where to look."""
    causes: list[Cause] = []
    for name in dict.fromkeys(_NAMED.findall(one.message) if one.phase == State.DELETION_PENDING else ()):
        other = await inquiry.reader.member(component_key(*name))
        if isinstance(other, Member) and other.key != one.key and one.key in dependencies(other):
            advice = f"Delete it, or remove {one.key.name} from its spec.dependencies."
            staying = of_member(other, advice, [])._replace(message=f"It depends on {one.key}.")
            causes.append(Suspect(other.key, other.raw) if other.deleting else staying)
    return causes


async def _objects(inquiry: Inquiry, one: Member) -> list[Cause]:
    """Returns the objects that it waits for. After an error such as a bad template, they are not what holds it up."""
    waiting = [record for record in records(one) if record.begun and not record.ready and record.key != one.key]
    if one.deleting:
        waiting = [record for record in waiting if record.phase == Phase.DELETING or record.reason == "Hook"]
    busy = one.phase in (State.PROCESSING, State.DELETING) or one.reason == Reason.TIMEOUT
    if not (busy or any(str(record.key) in one.message for record in waiting)):
        return []
    found = [await _object(inquiry, record) for record in sorted(waiting)]
    return [cause for cause in found if cause is not None]


async def _object(inquiry: Inquiry, record: Record) -> Cause | None:
    key = record.key
    if key.cluster:
        advice = f"It is in the cluster {key.cluster}. Look at it there."
        return Finding(key, record.phase, record.reason, record.message, advice)
    found = await inquiry.reader.get(key)
    if isinstance(found, KubeFailure):
        return unreadable(key, found, record.message)
    if found is None:  # a failed hook may have been deleted by its policy
        return None if record.phase == Phase.DELETING else Finding(key, NOT_FOUND, message=record.message)
    if not _is_fine(inquiry, key, found):
        return Suspect(key, found)
    by_expression = "spec.healthCheckExprs" in record.message  # only the operator evaluates those
    return Finding(key, record.phase, record.reason, record.message) if by_expression else None


def _is_fine(inquiry: Inquiry, key: Key, raw: Raw) -> bool:
    objects = inquiry.reader.objects
    if objects.knows(key):
        return member_of(objects.catalog, key, raw).fine
    return not at(raw, "metadata", "deletionTimestamp") and workload.assessed(inquiry, Suspect(key, raw)).ready
