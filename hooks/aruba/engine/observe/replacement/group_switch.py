"""Orders the steps with which a server and the rules of its security group change to another group (protocol §16).

One commit edits them all, as in a rename. Traffic is not interrupted if the new rules are created first, then the
server switches, and only then the replaced rules are deleted. Each side looks at the other's objects live.
"""

from hooks.aruba.engine.observe.differences.diff import Diff, PendingChange
from hooks.aruba.engine.observe.differences.values import actual_values
from hooks.aruba.engine.observe.preflight.detach_guard import list_by_ids
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.relative_search import RelativeSearch
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.live import Live
from hooks.aruba.model.phases import Phase
from hooks.aruba.model.replaced import Replaced
from hooks.common.reconcile.ports import KubePort


async def await_new_rules(ctx: Context, diff: Diff, kube: KubePort) -> Diff:
    """Holds back a switch of groups until the rules of the new groups are in effect, and records for which it waits."""
    for pending in diff.changes:
        field = ctx.kind.by_name[pending.fields[0]]
        if field not in ctx.kind.attachments or not (pending.add and pending.remove):
            continue
        rules = await _list_rules(ctx, field, pending, kube)
        if awaited := sorted({str(rule): rule for rule in rules if not is_in_effect(rule)}.values(), key=str):
            changes = tuple(change for change in diff.changes if change is not pending)
            diff = diff._replace(changes=changes, awaited_rules=(*diff.awaited_rules, *awaited))
    return diff


async def _list_rules(ctx: Context, field: FieldSpec, pending: PendingChange, kube: KubePort) -> list[OtherObject]:
    """Returns the rules whose spec names a new group, as their own group or as their target.

    A rule that was just edited still has the labels of the old group, so those are searched too.
    """
    kinds = ctx.catalog.children(ctx.catalog[field.target_kind])
    if not kinds:
        return []
    old = await list_by_ids(ctx, field, pending.remove, kube)
    new = [group for group in ctx.references.for_field(field.name) if group.id.lower() in pending.add]
    search, rules = RelativeSearch(kube), []
    for group in (*new, *old):
        rules += await search.children([group], kinds, only_blocking=True)
        rules += await search.users(group, kinds)
    return [rule for rule in rules if not rule.deleting and any(rule.has_reference_to(group) for group in new)]


def is_in_effect(rule: OtherObject) -> bool:
    """Whether the rule has a resource for its current spec. It is Updating while it deletes the replaced one."""
    is_current = rule.status.get("observedGeneration") == rule.metadata.get("generation")
    has_resource = bool(rule.id) and not rule.has_replaced(rule.id) and (rule.ready or rule.phase == Phase.UPDATING)
    return is_current and has_resource and rule.reason != "WaitingForReferences"


async def find_switching_server(ctx: Context, old: Replaced, live: Live, kube: KubePort) -> OtherObject | None:
    """Returns a server that is still in a group of the replaced rule, and that waits to get a group of the new rule."""
    if ctx.goal is not Goal.KEEP:
        return None
    values = (old.collection, *actual_values(ctx.kind, live).values())
    old_ids = {part.lower() for value in values if isinstance(value, str) for part in value.split("/")}
    search = RelativeSearch(kube)
    for group in ctx.references.objects:
        if not group.id or group.id.lower() in old_ids or ctx.kind not in ctx.catalog.children(group.kind):
            continue
        servers = await search.users(group, [kind for kind in ctx.catalog.users(group.kind) if kind.attachments])
        for server in servers:
            attached = {item for field in server.kind.uses(str(group.kind)) for item in server.recorded_ids(field)}
            if attached & old_ids and group.id.lower() not in attached:
                return server
    return None
