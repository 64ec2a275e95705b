"""Holds back a new server until all that its first boot needs is there, because cloud-init runs only once.

Besides the references of the request, that is its data volumes, the rules of its security groups, and the Secrets of
its user data. A server that is down for a replacement, or was lost, waits only for its user data: a failing rule or
volume must not prolong an outage.
"""

from hooks.aruba.engine.observe.replacement.group_switch import is_in_effect
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.other_object import OtherObject, list_kind
from hooks.aruba.engine.read.references import ResolvedRefs
from hooks.aruba.engine.read.relative_search import RelativeSearch
from hooks.aruba.engine.read.secrets import SecretRead
from hooks.aruba.engine.read.user_data import read_user_data
from hooks.aruba.model.annotations import OWNER_LABEL, CreateMark
from hooks.aruba.model.kind import Kind
from hooks.common.kube_types.results import RequestFailed
from hooks.common.reconcile.ports import KubePort


async def with_boot_waits(ctx: Context, kube: KubePort) -> ResolvedRefs:
    """Returns the references with these further waits. It reads objects only if nothing else holds the create back."""
    references, spec = ctx.references, ctx.references.spec
    if ctx.kind.variables is None or spec is None or not _is_create_next(ctx):
        return references
    is_new = not (ctx.previous.resize or ctx.previous.text_of("lostResourceID"))
    if is_new:
        problems = (other.problem for other in references.objects if other.problem)
        references = references._replace(waits=tuple(dict.fromkeys((*references.waits, *problems))))
    if references.waits or not (ctx.metadata_patch.is_empty and ctx.retry_due):
        return references
    rules = await _find_awaited_rules(ctx, kube) if is_new else []
    if rules:
        return references._replace(waits=tuple(f"{rule} is not in effect" for rule in rules), rules=tuple(rules))
    user_data = await read_user_data(ctx.kind, spec, ctx.parent.metadata.namespace or "", kube)
    if not isinstance(user_data, SecretRead):
        return references
    if user_data.failure:
        raise RequestFailed(user_data.failure)
    return references._replace(waits=(user_data.error,), secret=user_data)


def _is_create_next(ctx: Context) -> bool:
    """Whether the object has no resource, and names none. An adoption by name ignores these waits."""
    if ctx.goal is not Goal.KEEP or ctx.previous.resource_id or ctx.create_mark is CreateMark.RECENT:
        return False
    if ctx.violations or ctx.create_violations or ctx.policies.suspended or ctx.move.handed_over:
        return False
    return not (ctx.id_to_adopt or ctx.move.offered_id or ctx.only_observes)


async def _find_awaited_rules(ctx: Context, kube: KubePort) -> list[OtherObject]:
    """Returns the declared rules of the server's groups that have no resource for their spec yet."""
    awaited: list[OtherObject] = []
    for field in ctx.kind.attachments:
        groups = ctx.references.for_field(field.name)
        for kind in ctx.catalog.children(groups[0].kind) if groups else ():
            candidates = await _list_candidates(kind, groups, kube)
            awaited += (rule for rule in candidates if _is_awaited(ctx, rule, groups))
    return sorted({str(rule): rule for rule in awaited}.values(), key=str)


async def _list_candidates(kind: Kind, groups: tuple[OtherObject, ...], kube: KubePort) -> list[OtherObject]:
    """Lists the rules that have had no pass, and so have no label, before those that have a label of a group.

    In the other order, a rule that gets its label between the lists would be in none. A rule that is moving into a
    group has only the label of a user.
    """
    candidates = await list_kind(kind, kube, f"!{OWNER_LABEL}{groups[0].kind.names.singular}")
    search = RelativeSearch(kube)
    searches = (search.children(groups, [kind]), *(search.users(group, [kind]) for group in groups))
    for labeled in await kube.gather(searches):
        candidates += labeled
    return candidates


def _is_awaited(ctx: Context, rule: OtherObject, groups: tuple[OtherObject, ...]) -> bool:
    """A third team's rule holds no server back, nor does a rule that the operator is not going to create."""
    assert rule.kind.owner is not None, "a child has an owner"
    group = next((group for group in groups if rule.refers_to(rule.kind.owner.name, *group.key)), None)
    if group is None or rule.namespace not in (group.namespace, ctx.parent.metadata.namespace):
        return False
    return not (rule.deleting or rule.handed_over or rule.reason == "Observing" or is_in_effect(rule))
