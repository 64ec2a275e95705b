"""The engine's real decisions in place of `first_step` in the model of the create protocol.

One tick of the model is 15 seconds, so its window of 4 ticks is the real 60 seconds. Results are cached: the search
asks a few thousand different questions millions of times.
"""

from __future__ import annotations

from collections.abc import Coroutine, Iterator
from dataclasses import replace
from datetime import datetime, timedelta
from functools import cache
from typing import Any, NamedTuple

from hooks.aruba.engine.decide.step import Step, classify_situation, decide
from hooks.aruba.engine.observe.dependents import Dependents
from hooks.aruba.engine.observe.diff import Diff, compute_diff
from hooks.aruba.engine.observe.replacement import create_only_digest, with_replacement
from hooks.aruba.engine.observe.resource import observe
from hooks.aruba.engine.read.context import build_context
from hooks.aruba.engine.read.metadata import MetadataPatch
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.engine.read.status import History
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
from hooks.aruba.model.wire import Listing, ProjectVisibility, Reading
from hooks.common.deadline import Deadline
from hooks.common.kube_types.objects import ObjectMeta
from hooks.common.times import format_time
from hooks.common.webhook_api.requests import Parent, SyncCall
from tests.properties import create_protocol as model
from tests.properties.create_protocol import (
    INTENT,
    Obj,
    Rules,
    World,
    amend,
    answer,
    listed,
    patch,
    replace_call,
    write,
)
from tests.support.time import EPOCH

TICK = timedelta(seconds=15)
UID = "0b6f6d0e-2f0a-4a58-9f27-3e3f1b1f0001"
CATALOG = discover()
KIND, RULE = CATALOG["VPC"], CATALOG["SecurityRule"]
RULES = RULE.collection.at({"project": "project-1", "vpc": "vpc-1", "securitygroup": "group-1"})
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


class Ruling(NamedTuple):
    """The engine's decision: the step, the resource that it found, and how it classified the history and the mark."""

    step: Step
    seen: int | None
    memory: History
    mark: CreateMark
    replaces: bool = False
    known: int | None = None
    """The recorded resource, unless it is replaced."""
    left: tuple[int, ...] = ()
    proven: tuple[int, ...] = ()
    """The replaced resources that must be deleted, and those of them that the status gets."""


class Seen(NamedTuple):
    """A resource in a listing."""

    rid: int
    lands: int
    tagged: bool
    spec: int = 0


def at_tick(tick: int) -> datetime:
    return EPOCH + tick * TICK


class OneListing:
    """A cloud with one listing that started at the given tick. `asked` is the freshness that the first call required.

    A second, newer listing has the same content. This makes the search stricter than the real cloud.
    """

    def __init__(self, found: frozenset[Seen], at: int) -> None:
        self.rows = tuple(map(_row, sorted(found)))
        self.started = at_tick(at)
        self.asked: datetime | None = None

    async def list_resources(
        self, tenant: str, path: str, since: datetime, deadline: Deadline, *, proof: bool
    ) -> Listing:
        self.asked = self.asked or since
        return Listing(self.rows, True, self.started)

    async def get_resource(
        self, tenant: str, path: str, resource_id: str, since: datetime, deadline: Deadline, *, proof: bool
    ) -> Reading:
        self.asked = since
        return Reading(next((row for row in self.rows if row.id == resource_id), None), self.started)

    async def account(self, tenant: str, deadline: Deadline) -> str:
        return "account"

    async def project_visibility(
        self, tenant: str, path: str, resource_id: str, since: datetime, deadline: Deadline
    ) -> ProjectVisibility:
        return ProjectVisibility.PROJECT_EXISTS


def _row(seen: Seen) -> Live:
    created = format_time(at_tick(seen.lands))
    tags = [owner_tag(UID)] if seen.tagged else []
    metadata = {"id": str(seen.rid), "name": "net-x", "tags": tags, "creationDate": created}
    return Live({"metadata": metadata, "status": {"state": "Active"}, "properties": _rule(seen.spec)})


def _rule(spec: int) -> dict[str, Any]:
    return {"protocol": "TCP", "port": str(80 + spec)}


def _run(coroutine: Coroutine[Any, Any, Any]) -> Any:
    try:
        coroutine.send(None)
    except StopIteration as done:
        return done.value
    raise AssertionError("the engine waited for something that this model does not have")


def _parent(obj: Obj) -> Parent:
    names = {"name": "net-x", "namespace": "n", "uid": UID}
    meta: dict[str, Any] = {**names, "generation": 1, "resourceVersion": str(obj.rv)}
    if obj.deleting:
        meta["deletionTimestamp"] = "2026-07-01T08:00:00Z"
    annotations: dict[str, str | None] = {}
    plain = ObjectMeta.model_validate(meta)
    if obj.mark is not None:
        path = RULES if obj.spec else KIND.collection.at({"project": "project-1"})
        tried = (
            mark_attempt(plain, at_tick(obj.mark), ResourceLocation("", path, "account"))
            if obj.mark != INTENT
            else mark_intent(plain, "")
        )
        refused_at = at_tick(obj.mark) - timedelta(milliseconds=1)  # `mark_refused` rounds up to the next millisecond
        annotations |= tried | (mark_refused(plain, refused_at) if obj.refused else {})
    if obj.created is not None:
        annotations |= mark_created(plain, str(obj.created))
    if obj.old or obj.gone:
        annotations[REPLACED] = " ".join([*map(str, obj.gone), *(f"{RULES}/{item}" for item in obj.old), UID])
    if obj.sent is not None:
        annotations[REQUESTED] = f"{_requested(obj.sent)} {UID}"
    meta["annotations"] = annotations
    meta["labels"] = {}
    return Parent.model_validate(
        {
            "apiVersion": "arubacloud.com/v1alpha1",
            "kind": str(RULE if obj.spec else KIND),
            "metadata": meta,
            "spec": _rule_spec(obj.spec) if obj.spec else IN_PROJECT,
            "status": _status(obj),
        }
    )


def _rule_spec(spec: int) -> dict[str, Any]:
    rest = {"direction": "Egress", "target": {"type": "Ip", "value": "0.0.0.0/0"}}
    return IN_VPC | _rule(spec) | rest | {"securityGroupReference": {"name": "p", "namespace": "n"}}


@cache
def _requested(spec: int) -> str:
    parent = _parent(Obj(0, None, False, "Pending", None, spec=1)).model_copy(update={"spec": _rule_spec(spec)})
    call = SyncCall(parent=parent, related=RELATED, finalizing=False)
    return create_only_digest(build_context(RULE, CATALOG, call, EngineSettings(), EPOCH))


def _status(obj: Obj) -> dict[str, Any]:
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
    if obj.noted:
        status["replaces"] = [f"{RULES}/{item}" for item in obj.noted]
    if obj.rid is not None:
        status["resourceID"] = str(obj.rid)
    return status


@cache
def ruling(obj: Obj, now: int, found: frozenset[Seen], at: int) -> tuple[Ruling, int | None]:
    """Returns the engine's decision for one view, and the earliest tick for its listing, if it needed one."""
    call = SyncCall(parent=_parent(obj), related=RELATED, finalizing=obj.deleting)
    known = build_context(RULE if obj.spec else KIND, CATALOG, call, EngineSettings(), at_tick(now))
    known = replace(known, metadata_patch=MetadataPatch({}, {}))
    cloud = OneListing(found, at)
    observed = _run(observe(known, cloud, Deadline(1e9)))
    diff = with_replacement(known, compute_diff(known, observed.ready), observed.ready) if obj.spec else Diff()
    step = decide(classify_situation(known, observed, diff, (), Dependents()))
    seen = int(observed.live.id) if observed.live is not None else None
    asked = None if cloud.asked is None else -((EPOCH - cloud.asked) // TICK)
    left = tuple(int(item.id) for item in known.pending_replaced)
    proven = tuple(int(item.id) for item in known.pending_replaced if item.proven)
    rid = None if obj.rid is None or known.previous.is_replaced(str(obj.rid)) else obj.rid
    return Ruling(step, seen, known.history, known.create_mark, bool(diff.replaced), rid, left, proven), asked


def by_engine(w: World, i: int, rules: Rules) -> Iterator[World]:
    """Yields all results of everything before a call's fence. The listing may be as old as the engine accepts."""
    view = w.calls[i].view._replace(rv=0)
    _, asked = ruling(view, w.now, frozenset(), w.now)
    for at in {w.now} if asked is None else {w.now, min(w.now, max(0, asked))}:
        shown = ((k, w.cloud[k]) for k in listed(w) if w.cloud[k].shows <= at)
        found = frozenset(Seen(k, resource.lands, resource.whose != "other", resource.spec) for k, resource in shown)
        yield from effect(w, i, rules, ruling(view, w.now, found, at)[0])


def effect(w: World, i: int, rules: Rules, said: Ruling) -> Iterator[World]:
    """Yields the states of the model that follow from a decision."""
    v, step = w.calls[i].view, said.step
    hung_up = replace_call(w, i, None)
    if step is Step.RESTORE_MARK:
        yield replace_call(patch(w, i, w.now, rules) or w, i, None)
    elif step is Step.CREATE:
        yield replace_call(w, i, w.calls[i]._replace(pc="fence"))
    elif step is Step.DELETE:
        cloud = tuple(r._replace(dead=True) if k == said.seen else r for k, r in enumerate(w.cloud))
        yield from answer(w._replace(cloud=cloud), i, v.phase, said.known, said.proven)
    elif step is Step.RECORD_INTENT:
        first = said.replaces or said.known is not None or v.created is not None or said.mark is CreateMark.MISSING
        after, old = patch(w, i, INTENT, rules) if first else w, (said.seen,) * said.replaces
        after = amend(after, old=said.left + old) if after and old else after
        yield from answer(after, i, "Creating", None, said.proven + old) if after else (hung_up,)
    elif step is Step.DELETE_REPLACED:
        yield from _retire(w, i, said)
    elif step is Step.DONE and v.deleting:
        yield hung_up._replace(obj=None)
    elif step is Step.DONE:
        yield from answer(w, i, "Active", said.seen, said.proven)
    elif step is Step.BLOCKED or (
        step is Step.WAIT and said.known is None and said.mark is CreateMark.RECENT and not v.deleting
    ):
        yield hung_up
    elif step is Step.WAIT:
        yield from answer(w, i, v.phase, said.known, said.proven)
    else:
        raise AssertionError(f"{step} has no place in this world")


def _retire(w: World, i: int, said: Ruling) -> Iterator[World]:
    """Deletes the oldest replaced resource, or records that it is gone."""
    v, old = w.calls[i].view, said.left[0]
    if not w.cloud[old].dead:
        w = w._replace(cloud=tuple(r._replace(dead=True) if k == old else r for k, r in enumerate(w.cloud)))
    elif w.obj is not None and w.obj.rv == v.rv:
        w = write(w, w.obj._replace(old=said.left[1:], gone=(*v.gone, old)))
    else:
        yield replace_call(w, i, None)
        return
    phase, rid = (v.phase, said.known) if v.deleting else ("Updating", said.seen)
    yield from answer(w, i, phase, rid, said.proven)


__all__ = ["by_engine", "model"]
