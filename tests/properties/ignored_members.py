"""Runs a create or a change while the cloud ignores one member of the request, and classifies how it ends.

The members come from the requests of a run without the quirk. What the cloud shows after that run is the reference: an
object may be Ready only if the cloud shows the same, or shows nothing where it differs. An empty list is
not nothing, except for tags, which the live cloud is known to drop.

`python -m tests.properties.ignored_members [KIND ...]` runs all cases, and prints each with the totals.
"""

from __future__ import annotations

import asyncio
import sys
from collections import Counter
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from enum import StrEnum
from typing import Any, NamedTuple

from hooks.aruba.model.kind import Action, Switch
from hooks.aruba.model.marks import PASSWORD
from hooks.common.kube_types.objects import raw_at
from hooks.common.parsing.documents import merge_values
from hooks.fakes.aruba_cloud import lifecycle, token_path
from tests.aruba.kinds.data import kind_data
from tests.properties.ignored_values import CHANGES, CREATES, FIELD_BY_MEMBER, spare_objects
from tests.support import kinds
from tests.support.checks import OWNER_TAG, condition, is_active_and_ready, whole_message
from tests.support.console import TOKEN_FORM, last_call_number
from tests.support.databases import set_password, valid_password
from tests.support.edits import nest_value
from tests.support.manifests import cloud_object
from tests.support.system import System, running_system
from tests.support.time import virtual_loop
from tests.support.types import Object

PATIENCE = 150
"""Seconds after which an object must be Ready, or say why it is not."""
SETTINGS = {"ARUBA_PHASE_TIMEOUT": "70s", "ARUBA_LISTING_AGE": "15m"}
MAX_RESENDS = 3
"""One for each minute of `PATIENCE`. The pauses grow after that, and end."""
_EMPTY: tuple[Any, ...] = (None, "")
_TIMES = ("creationDate", "nextExecution")


class Outcome(StrEnum):
    REPORTED = "reported"
    """The object is not Ready, and its message names the field and a next step."""
    CORRECTED = "corrected"
    UNKNOWN = "cannot be confirmed"
    """The object is Ready, and no response contradicts it."""
    NO_EFFECT = "no effect"
    """The cloud's own value is the requested one."""
    NO_FIELD = "not in the spec"
    """The member has a value that the operator chooses, such as the name. No field of the spec depends on it."""


class Scenario(NamedTuple):
    """The create of a kind's subject with these changes to its spec, and then an edit if there is one."""

    kind: str
    spec: Object
    edit: Object | None = None

    @property
    def request_type(self) -> str:
        return "create" if self.edit is None else "change"


class Run(NamedTuple):
    """The end of a scenario. `before` is the create of a change, and `writes` are the later requests."""

    item: Object
    shown: dict[str, Any]
    before: list[Object]
    writes: list[Object]


class Case(NamedTuple):
    kind: str
    request_type: str
    member: str
    field: str
    outcome: Outcome | None
    problem: str = ""


def scenarios(kind: str) -> Iterator[Scenario]:
    """Yields the creates, and an edit for each field that a request can change."""
    data, declared = kind_data(kind), kinds.KINDS[kind]
    unusual: Object = {}
    for name, values in data.edits.items():
        if values and declared.by_name[name].to is None and name != "autoscaling.enabled":
            unusual = merge_values(unusual, nest_value(name, values[0]))
    for spec in CREATES.get(kind, ({},)):
        yield Scenario(kind, merge_values(unusual, spec))
    for name in sorted(declared.mutable):
        edits = CHANGES.get((kind, name)) or [({}, data.edits[name][0])]
        yield from (Scenario(kind, spec, nest_value(name, value)) for spec, value in edits)


async def run_kind(kind: str) -> list[Case]:
    """Ignores each member once in a create, and once in a change that gives it a new value."""
    cases: dict[tuple[str, str], Case] = {}
    async with prepared_trials(kind, *scenarios(kind)) as trials:
        for scenario in scenarios(kind):
            reference = await trials.run_reference(scenario)
            for member in _new_members(reference):
                if scenario.edit and field_of(kind, member) not in ("", *kinds.KINDS[kind].mutable):
                    continue  # the request only repeats a value that the cloud has chosen
                earlier = cases.get((scenario.request_type, member))
                if earlier is None or earlier.outcome is Outcome.NO_EFFECT:
                    cases[scenario.request_type, member] = await trials.run_case(scenario, member, reference)
    return list(cases.values())


@asynccontextmanager
async def prepared_trials(kind: str, *planned: Scenario) -> AsyncIterator[Trials]:
    """Starts a system with all objects that the scenarios refer to."""
    spares = spare_objects(kind, *(part for scenario in planned for part in (scenario.spec, scenario.edit or {})))
    async with running_system(kinds=[kind, *(item["kind"] for item in spares)], environ=SETTINGS) as system:
        await set_password(system, valid_password())
        await _create_second_password(system)
        await system.apply_until_active(*kinds.prerequisites(kind), *spares, within=900)
        yield Trials(system, kind)


class Trials:
    """Runs scenarios one after the other in the same system, each with a new object."""

    def __init__(self, system: System, kind: str) -> None:
        self._system, self._kind = system, kind
        self._count = 0
        self._varying: set[str] | None = None
        """The members in which two resources of the same spec differ, such as their addresses."""

    async def run_reference(self, scenario: Scenario) -> Run:
        reference = await self._run(scenario)
        assert is_active_and_ready(reference.item), (scenario, reference.item["status"])
        if self._varying is None:
            self._varying = set(_differences(await self._run(scenario), reference))
        return reference

    async def run_case(self, scenario: Scenario, member: str, reference: Run) -> Case:
        run = await self._run(scenario, member)
        varying = {name: reference.shown.get(name) for name in self._varying or ()}
        run = run._replace(shown=run.shown | varying)
        field = field_of(self._kind, member)
        case = Case(self._kind, scenario.request_type, member, field, None)
        if problem := _find_problem(run, reference, field):
            return case._replace(problem=problem)
        return case._replace(outcome=_classify(run, reference, member, field))

    async def _run(self, scenario: Scenario, ignored: str = "") -> Run:
        system, kind = self._system, self._kind
        self._count += 1
        name = f"item-{self._count}"
        spec = merge_values(kinds.subject(kind)["spec"], scenario.spec)
        subject = cloud_object(kind, name, {key: value for key, value in spec.items() if value is not None})
        if target := kinds.KINDS[kind].overwrites:
            await system.annotate(target.to.kind, spec[target.name]["name"], allow_restore=name)
        known = {resource.id for resource in system.simulator.world.store}
        start = since = await last_call_number(system)
        if scenario.edit is not None:
            await system.apply(subject)
            await self._wait_for_end(name)
            since = await last_call_number(system)
        if ignored:
            await system.set_quirks(ignored=[{"kind": kind, "member": ignored, "requests": [scenario.request_type]}])
        if scenario.edit is None:
            await system.apply(subject)
        else:
            await system.patch(kind, name, {"spec": scenario.edit})
        await self._wait_for_end(name)
        await asyncio.sleep(20)  # time for a write that should not come
        writes = await system.writes(start)
        before = [call for call in writes if call["n"] <= since]
        shown = await _shown_values(system, writes[0], known)
        run = Run(await system.get(kind, name) or {}, shown, before, writes[len(before) :])
        await self._remove(name, known)
        return run

    async def _wait_for_end(self, name: str) -> None:
        """Waits until the object is Ready or waits for a person, but no longer than `PATIENCE`."""
        for _ in range(PATIENCE // 5):
            await asyncio.sleep(5)
            item = await self._system.get(self._kind, name) or {}
            if "True" in (condition(item, "Ready").get("status"), condition(item, "Stalled").get("status")):
                return

    async def _remove(self, name: str, known: set[str]) -> None:
        """Removes the object and, without the operator, all new resources."""
        system, world = self._system, self._system.simulator.world
        await system.set_quirks(ignored=[])
        await system.annotate(self._kind, name, delete_policy="orphan")
        await system.delete(self._kind, name)
        await system.until(lambda: self._is_gone(name), every=5)
        for resource in list(world.store):
            if resource.alive and resource.id not in known:
                lifecycle.delete(world, resource, world.now())
        await asyncio.sleep(20)  # until the operator's readings of the addresses and volumes are too old

    async def _is_gone(self, name: str) -> bool:
        return await self._system.get(self._kind, name) is None


def field_of(kind: str, member: str) -> str:
    """Returns the field of the spec that the member carries; empty if the operator chooses its value."""
    declared = kinds.KINDS[kind]
    paths = {"metadata.tags": "tags"} if "tags" in declared.by_name else {}
    prefix = "" if declared.collection.flat else "properties."
    for field in reversed(declared.fields):
        marks = (field.at, field.confidential)
        paths |= {f"{prefix}{mark.path}": field.name for mark in marks if mark is not None}
        paths |= {f"metadata.{field.at_meta.path}": field.name} if field.at_meta else {}
    for change in declared.changes:
        if isinstance(change, Action):
            paths |= dict.fromkeys((change.add, change.remove), change.field)
        if isinstance(change, Switch):
            paths |= dict.fromkeys(change.names.values(), change.field)
    paths |= FIELD_BY_MEMBER.get(kind, {})
    matching = [path for path in paths if f"{member}.".startswith(f"{path}.")]
    return paths[max(matching, key=len)] if matching else ""


async def _create_second_password(system: System) -> None:
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "second"}, "type": PASSWORD}
    secret["stringData"] = {"password": valid_password(2)}
    response = await system.kube.post("/api/v1/namespaces/default/secrets", json=secret)
    assert response.is_success, response.text


async def _shown_values(system: System, create: Object, known: set[str]) -> dict[str, Any]:
    """Returns by path what the cloud shows of the new resource, and the states of the known addresses and volumes."""
    token = (await system.cloud.post(token_path(), data=TOKEN_FORM)).json()["access_token"]
    headers = {"Authorization": f"Bearer {token}"}
    listing = (await system.cloud.get(create["path"], headers=headers, params=create["query"])).json()["values"]
    body = next(row for row in listing if raw_at(row, "metadata.id") not in known)
    if "metadata" in body:
        tags = [tag for tag in body["metadata"]["tags"] or () if not OWNER_TAG.fullmatch(tag)]
        metadata = {"tags": tags or None, "location": body["metadata"].get("location")}
        body = {"metadata": metadata, "properties": body["properties"], "state": raw_at(body, "status.state")}
    system.simulator.world.settle()
    occupied = (item for item in system.simulator.world.store if item.kind.settled_state == "NotUsed")
    states = {f"{item.kind.name} {item.name}": item.state for item in occupied if item.id in known and item.alive}
    return {name: value for name, value in _leaves(body) if not name.endswith(_TIMES)} | states


def _leaves(value: Any, path: str = "") -> Iterator[tuple[str, Any]]:
    """Yields each member with its value. The items of a list of objects give one list for each of their members."""
    if isinstance(value, dict):
        for name, item in value.items():
            yield from _leaves(item, f"{path}.{name}".lstrip("."))
    elif value and isinstance(value, list) and all(isinstance(item, dict) for item in value):
        items = [dict(_leaves(item, path)) for item in value]
        for name in dict.fromkeys(name for item in items for name in item):
            yield name, [item.get(name) for item in items]
    else:
        yield path, value


def _members_of(calls: list[Object]) -> dict[str, Any]:
    """Returns the members of requests. A reference is one member, and so is an action without a body."""
    members: dict[str, Any] = {}
    for call in calls:
        body = call["requestBody"]
        members |= {call["path"].rpartition("/")[2]: True} if body is None else dict(_leaves(body))
    return {name.removesuffix(".uri"): value for name, value in members.items() if value not in (None, [])}


def _new_members(reference: Run) -> list[str]:
    """Returns the members whose value the resource does not have yet. The simulator records secrets as `***`."""
    earlier = _members_of(reference.before)
    writes = reference.writes if reference.before else reference.writes[:1]
    return [name for name, value in _members_of(writes).items() if earlier.get(name) != value or value == "***"]


def _find_problem(run: Run, reference: Run, field: str) -> str:
    status = run.item["status"]
    requests = [f"{call['method']} {call['path'].rpartition('/')[2]} {call['status']}" for call in run.writes]
    collection = kinds.KINDS[run.item["kind"]].collection
    creates = [call for call in (*run.before, *run.writes) if call["method"] == "POST" and collection.has(call["path"])]
    if len(creates) != 1 or any(call["method"] == "DELETE" for call in run.writes):
        return f"the resource is replaced: {requests}"
    if len(run.writes) > len(reference.writes) + MAX_RESENDS or run.writes[0]["status"] >= 300:
        return f"too many writes, or a refusal: {requests}"
    if condition(run.item, "Ready")["status"] != "True":
        message = whole_message(status)
        has_step = raw_at(status, "details.advice") or ". Set it to " in message
        names_field = not field or f"spec.{field}" in message
        return "" if has_step and names_field else f"the message lacks the field or a step: {message}"
    contradictions = {name: value for name, value in _differences(run, reference).items() if value not in _EMPTY}
    return f"Ready, although the cloud shows {contradictions}" if field and contradictions else ""


def _differences(run: Run, reference: Run) -> dict[str, Any]:
    """A list may also have items that the cloud has added in the create, because the operator leaves those alone."""
    differences = {}
    for name in {**reference.shown, **run.shown}:
        value, expected = run.shown.get(name), reference.shown.get(name)
        is_same = value == expected
        if isinstance(value, list) and isinstance(expected, list):
            items, expected_items = Counter(map(str, value)), Counter(map(str, expected))
            is_same = items == expected_items if run.before else items >= expected_items
        if not is_same:
            differences[name] = value
    return differences


def _classify(run: Run, reference: Run, member: str, field: str) -> Outcome:
    if condition(run.item, "Ready")["status"] != "True":
        return Outcome.REPORTED
    if not field:
        return Outcome.NO_FIELD
    if _differences(run, reference):
        return Outcome.UNKNOWN
    if len(run.writes) > len(reference.writes):
        return Outcome.CORRECTED
    requested = _members_of(reference.writes)[member]
    is_shown = reference.shown.get(member) is not None or requested in reference.shown.values()
    return Outcome.NO_EFFECT if is_shown else Outcome.UNKNOWN


def main(names: list[str]) -> int:
    cases: list[Case] = []
    for kind in names or KINDS_WITH_BODY:
        with asyncio.Runner(loop_factory=virtual_loop) as runner:
            found = runner.run(run_kind(kind))
        for case in found:
            print(case.kind, case.request_type, case.member, "->", case.outcome or f"FAULT: {case.problem}")
        cases += found
    for request_type in ("create", "change"):
        counts = Counter(str(case.outcome or "faults") for case in cases if case.request_type == request_type)
        print(
            f"{request_type}: {counts.total()} members;", ", ".join(f"{n} {name}" for name, n in counts.most_common())
        )
    return int(any(case.problem for case in cases))


KINDS_WITH_BODY = [name for name, kind in kinds.KINDS.items() if not kind.invocation]

if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
