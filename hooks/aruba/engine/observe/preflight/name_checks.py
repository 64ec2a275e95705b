"""The checks before a request that addresses a resource by its name alone (protocol §17).

Before the fence, the pass lists the kind: an object that has sent its request goes first, then the older one. Otherwise
the younger object could get the name. Before the fence, and before a DELETE or PUT, a new GET shows what has the name.
Otherwise the request could reach a resource that a person has just made.
"""

from hooks.aruba.engine.observe.ownership.owners import list_others
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.model.annotations import CREATE_PENDING, REQUESTED
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.long_form import long_form
from hooks.aruba.model.ports import Ports
from hooks.common.kube_types.objects import raw_at
from hooks.common.kube_types.results import Stale
from hooks.common.times import format_time


async def check_name_free(ctx: Context, path: str, ports: Ports) -> Failure | None:
    """Checks before a create that no other object has a better claim to the name, and that the name is free."""
    if ctx.kind.collection.by_name is None:
        return None
    others, name = await list_others(ctx, ports.kube), ctx.references.resource_name(ctx.kind)
    advice = f"change spec.{ctx.kind.collection.by_name.field}"
    if rival := next((other for other in others if _has_priority(other, ctx, path, name)), None):
        text = f"{rival} requested the name {name!r} first: {advice}, or delete one of the two objects"
        return _name_failure(text, "NameTaken")
    reading = await ports.cloud.get_resource(ctx.tenant, path, name, ports.clock.now(), proof=True)
    if isinstance(reading, Failure):
        return reading._replace(sent=False)
    return _name_failure(f"{name!r} has just appeared in the cloud", "AlreadyExists") if reading.live else None


def _has_priority(other: OtherObject, ctx: Context, path: str, name: str) -> bool:
    """Whether `other` has the better claim: it has sent its request, or is older. The status cannot be forged."""
    kind, meta = ctx.kind, ctx.parent.metadata
    assert kind.collection.by_name is not None, "the caller has checked that"
    parents = {key: other.status.get(kind.parent_field(key).id_field) for key in kind.collection.placeholders}
    if parents != kind.collection.ids(path):
        return False
    if (strip_id_suffix(other.id) or other.recorded_value(REQUESTED)) == name:
        return bool(other.id) or not other.annotation(CREATE_PENDING).startswith("none")
    field = kind.collection.by_name.field
    same_name = raw_at(other.spec, field) == raw_at(long_form(kind, ctx.parent.spec, meta.namespace), field)
    own_age = format_time(meta.creationTimestamp) if meta.creationTimestamp else "", meta.uid
    return same_name and not other.deleting and (str(other.metadata.get("creationTimestamp")), other.uid) < own_age


async def check_name_not_reused(ctx: Context, live: Live, ports: Ports) -> Failure | Stale | None:
    """Checks before a DELETE that nobody has deleted the resource and reused its name."""
    if ctx.kind.collection.by_name is None:
        return None
    now = ports.clock.now()
    reading = await ports.cloud.get_resource(ctx.tenant, ctx.path or "", live.id, now, proof=True)
    if isinstance(reading, Failure):
        return reading._replace(sent=False)
    return None if reading.live else Stale("the resource has just been deleted")


def _name_failure(text: str, reason: str) -> Failure:
    return Failure(Cause.IN_USE, text, title="In the way", detail=text, sent=False, reason=reason)
