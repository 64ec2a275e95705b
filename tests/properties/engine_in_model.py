"""Lets the real engine make the decisions of the hook calls in the model of create_protocol.py.

One tick of the model is 15 seconds, so its window of 4 ticks is the real 60 seconds. Results are cached: the search
asks a few thousand different questions millions of times. The *mark* is the annotation create-pending, and the *fence*
is the conditional PATCH that writes it before a POST.
"""

from __future__ import annotations

import math
from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime, timedelta
from functools import cache
from typing import Any, NamedTuple

from hooks.aruba.engine.decide.step import Step, classify_situation, decide
from hooks.aruba.engine.observe.deletion.dependents import Dependents
from hooks.aruba.engine.observe.differences.diff import Diff
from hooks.aruba.engine.observe.lookup.resource import observe
from hooks.aruba.engine.observe.replacement.immutable_edits import create_only_digest, diff_with_replacement
from hooks.aruba.engine.read.context import build_context
from hooks.aruba.engine.read.metadata import MetadataPatch
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.kinds import discover
from hooks.aruba.model.annotations import (
    REPLACED,
    REQUESTED,
    CreateMark,
    ResourceLocation,
    mark_attempt,
    mark_created,
    mark_intent,
    mark_refused,
    owner_tag,
)
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Listing, Reading
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.times import format_time
from hooks.common.webhook_api.requests import Parent, SyncCall
from tests.properties.create_protocol import (
    INTENT,
    Rules,
    State,
    Version,
    amend_last_write,
    delete_resource,
    end_call,
    has_version,
    live_ids,
    reply,
    set_call,
    write,
    write_mark,
)
from tests.properties.exploration import CloudWithoutLimits, run_without_loop
from tests.support.time import EPOCH

TICK = timedelta(seconds=15)
UID = "0b6f6d0e-2f0a-4a58-9f27-3e3f1b1f0001"
CATALOG = discover()
VPC, RULE = CATALOG["VPC"], CATALOG["SecurityRule"]
RULES_PATH = RULE.collection.at({"project": "project-1", "vpc": "vpc-1", "securitygroup": "group-1"})
PROJECT = {
    "metadata": {"name": "p", "namespace": "n", "uid": "p-uid"},
    "spec": {},
    "status": {"phase": "Active", "resourceID": "project-1"},
}
IN_PROJECT = {"projectReference": {"name": "p", "namespace": "n"}}
IN_VPC = IN_PROJECT | {"vpcReference": {"name": "p", "namespace": "n"}}
RELATED = {
    f"{kind}.arubacloud.com/v1alpha1": {"n/p": PROJECT | {"spec": spec, "status": {"phase": "Active", **ids}}}
    for kind, spec, ids in (
        ("Project", {}, {"resourceID": "project-1"}),
        ("VPC", IN_PROJECT, {"resourceID": "vpc-1", "projectID": "project-1"}),
        ("SecurityGroup", IN_VPC, {"resourceID": "group-1", "projectID": "project-1", "vpcID": "vpc-1"}),
    )
}


class Decision(NamedTuple):
    step: Step
    found_id: int | None
    """The resource that the engine has found in the cloud."""
    recorded_id: int | None
    """The resource in the status, unless it is replaced."""
    mark: CreateMark
    needs_replacement: bool
    to_delete: tuple[int, ...]
    replaces: tuple[int, ...]
    """The resources of `to_delete` that the status gets."""


class Listed(NamedTuple):
    """A resource in a listing."""

    resource_id: int
    exists_from: int
    tagged: bool
    spec: int = 0


def at_tick(tick: int) -> datetime:
    return EPOCH + tick * TICK


class OneListing(CloudWithoutLimits):
    """A cloud with one listing that started at a given tick. `required_start` is the earliest that the engine accepts.

    A second, newer listing has the same content. This makes the search stricter than the real cloud.
    """

    def __init__(self, found: frozenset[Listed], at: int) -> None:
        self.rows = tuple(map(_live, sorted(found)))
        self.started = at_tick(at)
        self.required_start: datetime | None = None

    async def list_resources(self, tenant: str, path: str, since: datetime, *, proof: bool) -> Listing:
        self.required_start = self.required_start or since
        return Listing(self.rows, complete=True, started=self.started)

    async def get_resource(self, tenant: str, path: str, resource_id: str, since: datetime, *, proof: bool) -> Reading:
        self.required_start = since
        return Reading(next((row for row in self.rows if row.id == resource_id), None), self.started)


def _live(listed: Listed) -> Live:
    created = format_time(at_tick(listed.exists_from))
    tags = [owner_tag(UID)] if listed.tagged else []
    metadata = {"id": str(listed.resource_id), "name": "net-x", "tags": tags, "creationDate": created}
    return Live({"metadata": metadata, "status": {"state": "Active"}, "properties": _rule(listed.spec)})


def _rule(spec: int) -> dict[str, Any]:
    return {"protocol": "TCP", "port": str(80 + spec)}  # each edit of the spec is another port


def _parent(obj: Version) -> Parent:
    """Returns the real object for a version of the model: a VPC, or a SecurityRule if it has been edited."""
    names = {"name": "net-x", "namespace": "n", "uid": UID}
    meta: dict[str, Any] = {**names, "generation": 1, "resourceVersion": str(obj.resource_version)}
    if obj.deleting:
        meta["deletionTimestamp"] = "2026-07-01T08:00:00Z"
    annotations: dict[str, str | None] = {}
    parsed = ObjectMeta.model_validate(meta)
    if obj.mark is not None:
        path = RULES_PATH if obj.spec else VPC.collection.at({"project": "project-1"})
        location = ResourceLocation("", path, "account")
        attempt = mark_intent(parsed, "") if obj.mark == INTENT else mark_attempt(parsed, at_tick(obj.mark), location)
        refused_at = at_tick(obj.mark) - timedelta(milliseconds=1)  # `mark_refused` rounds up to the next millisecond
        annotations |= attempt | (mark_refused(parsed, refused_at) if obj.refused else {})
    if obj.created_id is not None:
        annotations |= mark_created(parsed, str(obj.created_id))
    if obj.to_delete or obj.deleted:
        annotations[REPLACED] = " ".join(
            [*map(str, obj.deleted), *(f"{RULES_PATH}/{item}" for item in obj.to_delete), UID]
        )
    if obj.requested is not None:
        annotations[REQUESTED] = f"{_requested(obj.requested)} {UID}"
    return Parent.model_validate(
        {
            "apiVersion": "arubacloud.com/v1alpha1",
            "kind": str(RULE if obj.spec else VPC),
            "metadata": meta | {"annotations": annotations, "labels": {}},
            "spec": _rule_spec(obj.spec) if obj.spec else IN_PROJECT,
            "status": _status(obj),
        }
    )


def _rule_spec(spec: int) -> dict[str, Any]:
    rest = {"direction": "Egress", "target": {"type": "Ip", "value": "0.0.0.0/0"}}
    return IN_VPC | _rule(spec) | rest | {"securityGroupReference": {"name": "p", "namespace": "n"}}


@cache
def _requested(spec: int) -> str:
    """Returns the value of the annotation requested for a spec."""
    parent = _parent(Version(spec=1)).model_copy(update={"spec": _rule_spec(spec)})
    call = SyncCall(parent=parent, related=RELATED, finalizing=False)
    return create_only_digest(build_context(RULE, CATALOG, call, EngineSettings(), EPOCH))


def _status(obj: Version) -> dict[str, Any]:
    creating = {"Creating": ("True", "ShallSynchronize"), "Created": ("True", "Synchronizing")}
    status: dict[str, Any] = {"phase": "Creating" if obj.phase == "Created" else obj.phase, "conditions": []}
    if obj.phase in ("Active", "Updating"):
        status["conditions"] = [
            {"type": "Creating", "status": "False", "reason": "Synchronized"},
            {"type": "Active", "status": "True", "reason": "Synchronized"},
        ]
    elif obj.phase in creating:
        value, reason = creating[obj.phase]
        status["conditions"] = [{"type": "Creating", "status": value, "reason": reason}]
    if obj.phase != "Pending":
        status |= {"projectID": "project-1", "vpcID": "vpc-1", "securityGroupID": "group-1"}
    if obj.replaces:
        status["replaces"] = [f"{RULES_PATH}/{item}" for item in obj.replaces]
    if obj.resource_id is not None:
        status["resourceID"] = str(obj.resource_id)
    return status


@cache
def engine_decision(obj: Version, now: int, listed: frozenset[Listed], listed_at: int) -> tuple[Decision, int | None]:
    """Returns the engine's decision for one view, and the earliest tick for its listing, if it needed a listing."""
    call = SyncCall(parent=_parent(obj), related=RELATED, finalizing=obj.deleting)
    ctx = build_context(RULE if obj.spec else VPC, CATALOG, call, EngineSettings(), at_tick(now))
    ctx = replace(ctx, metadata_patch=MetadataPatch({}, {}))
    cloud = OneListing(listed, listed_at)
    observed = run_without_loop(observe(ctx, cloud))
    diff = diff_with_replacement(ctx, observed) if obj.spec else Diff()
    is_recorded = obj.resource_id is not None and not ctx.previous.is_replaced(str(obj.resource_id))
    decision = Decision(
        step=decide(classify_situation(ctx, observed, diff, (), Dependents())),
        found_id=int(observed.live.id) if observed.live is not None else None,
        recorded_id=obj.resource_id if is_recorded else None,
        mark=ctx.create_mark,
        needs_replacement=bool(diff.replaced),
        to_delete=tuple(int(item.id) for item in ctx.pending_replaced),
        replaces=tuple(int(item.id) for item in ctx.pending_replaced if item.proven),
    )
    return decision, None if cloud.required_start is None else math.ceil((cloud.required_start - EPOCH) / TICK)


def decide_by_engine(state: State, index: int, rules: Rules) -> Iterator[State]:
    """Yields all results of everything before a call's fence. The listing may be as old as the engine accepts."""
    view, now = state.calls[index].view._replace(resource_version=0), state.now  # so that versions share cached results
    _, earliest = engine_decision(view, now, frozenset(), now)  # only to learn which freshness the engine demands
    for listed_at in {now} if earliest is None else {now, min(now, max(0, earliest))}:
        visible = ((id_, state.cloud[id_]) for id_ in live_ids(state) if state.cloud[id_].listed_from <= listed_at)
        listed = frozenset(Listed(id_, item.exists_from, item.owner != "other", item.spec) for id_, item in visible)
        yield _apply(state, index, rules, engine_decision(view, now, listed, listed_at)[0])


def _apply(state: State, index: int, rules: Rules, decision: Decision) -> State:
    """Returns the state of the model that follows from a decision."""
    view, step = state.calls[index].view, decision.step
    if step is Step.RESTORE_MARK:
        return end_call(write_mark(state, index, state.now, rules) or state, index)
    if step is Step.CREATE:
        return set_call(state, index, state.calls[index]._replace(step="fence"))
    if step is Step.RECORD_INTENT:
        return _record_intent(state, index, rules, decision)
    if step is Step.DELETE_REPLACED:
        return _delete_replaced(state, index, decision)
    if step is Step.DONE and view.deleting:
        return end_call(state, index)._replace(obj=None)
    if step is Step.DONE:
        return reply(state, index, "Active", decision.found_id, decision.replaces)
    awaits_create = decision.recorded_id is None and decision.mark is CreateMark.RECENT and not view.deleting
    if step is Step.BLOCKED or (step is Step.WAIT and awaits_create):
        return end_call(state, index)
    assert step in (Step.WAIT, Step.DELETE), f"the model lacks the step {step}"
    state = delete_resource(state, decision.found_id) if step is Step.DELETE else state
    return reply(state, index, view.phase, decision.recorded_id, decision.replaces)


def _record_intent(state: State, index: int, rules: Rules, decision: Decision) -> State:
    had_resource = decision.recorded_id is not None or state.calls[index].view.created_id is not None
    needs_mark = decision.needs_replacement or had_resource or decision.mark is CreateMark.MISSING
    if not (after := write_mark(state, index, INTENT, rules) if needs_mark else state):
        return end_call(state, index)
    old = (decision.found_id,) * decision.needs_replacement
    after = amend_last_write(after, to_delete=decision.to_delete + old) if old else after
    return reply(after, index, "Creating", None, decision.replaces + old)


def _delete_replaced(state: State, index: int, decision: Decision) -> State:
    """Deletes the oldest replaced resource, or records that it is deleted."""
    view, old = state.calls[index].view, decision.to_delete[0]
    if not state.cloud[old].deleted:
        state = delete_resource(state, old)
    elif has_version(state, view.resource_version):
        state = write(state, to_delete=decision.to_delete[1:], deleted=(*view.deleted, old))
    else:
        return end_call(state, index)
    phase, resource_id = (view.phase, decision.recorded_id) if view.deleting else ("Updating", decision.found_id)
    return reply(state, index, phase, resource_id, decision.replaces)
