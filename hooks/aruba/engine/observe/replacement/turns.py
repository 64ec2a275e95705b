"""Lets the servers of a project take turns with their replacements, without a leader or a lock (protocol §16.1).

The annotation `resizing` is the claim. A server writes it, lists the others live, and sends its DELETE only if fewer
than the limit have a claim. Of any servers that compete, the last one to list sees all other claims, so the limit holds
with any number of replicas. A server that sees too many claims withdraws its own.

The queue before that only gives the order, and keeps competitors from withdrawing again and again. It is derived from
the statuses, so a revert or a deletion leaves nothing behind that could block the others.
"""

from enum import IntEnum, auto

from hooks.aruba.engine.observe.differences.diff import Diff
from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.observe.ownership.owners import list_others
from hooks.aruba.engine.observe.replacement.rebuild import has_consent
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.resize import RESIZING_REASON, WAITING_FOR_TURN, TurnWait, parse_record
from hooks.aruba.model.annotations import HANDED_OVER, RESIZING
from hooks.aruba.model.states import StateClass, classify_state
from hooks.common.reconcile.ports import KubePort


class Progress(IntEnum):
    """How far the replacement of a server has come. The queue is sorted by this value, and then by name."""

    BEGUN = auto()
    """The server may be down."""
    RECORDED = auto()
    """Its status has the record, and its next pass writes the claim."""
    QUEUED = auto()
    NONE = auto()


async def await_turn(ctx: Context, diff: Diff, kube: KubePort) -> Diff:
    """Records for which servers a running server must wait, if its differences may lead to a replacement."""
    resize = ctx.kind.resize
    if resize is None or ctx.goal is not Goal.KEEP or diff.changes or not diff.immutable:
        return diff
    is_allowed = ctx.parent.spec.get(resize.policy) == "Replace" or has_consent(ctx)
    if not (is_allowed or ctx.previous.resize):
        return diff
    return diff._replace(turn_wait=await _find_wait(ctx, kube))


async def _find_wait(ctx: Context, kube: KubePort) -> TurnWait | None:
    own_progress = _progress_of(ctx.as_object)
    if own_progress is Progress.BEGUN:
        return None
    siblings = await _list_siblings(ctx, kube)
    own_position = (min(own_progress, Progress.QUEUED), str(ctx.as_object))
    ahead = sorted((other for other in siblings if _position(other) < own_position), key=_position)
    limit = _limit(ctx)
    if len(ahead) >= limit:
        return TurnWait(tuple(ahead), limit)
    may_compete = ctx.edited and own_progress is Progress.NONE and len(siblings) >= limit
    return TurnWait((), limit) if may_compete else None


async def has_rival_claims(ctx: Context, observation: Observation, kube: KubePort) -> bool:
    """Whether this server must withdraw the claim that it has just written. A failed server is down already."""
    if observation.state is ResourceState.FAILED:
        return False
    siblings = await _list_siblings(ctx, kube)
    return sum(_progress_of(other) is Progress.BEGUN for other in siblings) >= _limit(ctx)


def _limit(ctx: Context) -> int:
    assert ctx.kind.resize is not None
    assert ctx.kind.owner is not None
    projects = ctx.references.for_field(ctx.kind.owner.name)
    return int(next((project.spec.get(ctx.kind.resize.limit) for project in projects), None) or 1)


async def _list_siblings(ctx: Context, kube: KubePort) -> list[OtherObject]:
    """Returns the other servers of the cloud project. Its ID, unlike a label, survives a rename of the Project."""
    assert ctx.kind.owner is not None
    others = await list_others(ctx, kube)
    project_ids = ctx.previous.ids_of(ctx.kind.owner.id_field)
    unreported = {str(other.key) for other in others if not (other.id or other.status.get("resize"))}
    return [
        other
        for other in others
        if other.recorded_ids(ctx.kind.owner) & project_ids
        # The old object of a rename keeps its last status, which counts only until the new object has a status.
        and (not other.handed_over or other.recorded_value(HANDED_OVER) in unreported)
    ]


def _position(server: OtherObject) -> tuple[Progress, str]:
    return _progress_of(server), str(server)


def _progress_of(server: OtherObject) -> Progress:
    """Reads the progress from a listed object, in which only the presence of a long annotation is known."""
    record = parse_record(server.status.get("resize"))
    if server.annotation(RESIZING) and (record or server.recorded_value(RESIZING)):
        return Progress.BEGUN
    if record is not None:
        state = classify_state(server.kind.states, str(server.status.get("cloudState") or ""))
        is_untouched = record.resourceID == server.id.lower() and not record.deleteAccepted
        return Progress.RECORDED if is_untouched and state is StateClass.READY else Progress.BEGUN
    if server.reason == RESIZING_REASON:  # the record is removed one pass before the server is Ready
        return Progress.BEGUN
    is_queued = server.reason == WAITING_FOR_TURN and not (server.is_status_outdated or server.deleting)
    return Progress.QUEUED if is_queued else Progress.NONE
