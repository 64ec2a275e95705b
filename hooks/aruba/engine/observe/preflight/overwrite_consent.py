"""Decides whether a create may overwrite the data of another resource: with consent, and once (protocol §18).

After the fence, the pass reads the consent live and adds the object to the target's `overwritten-by`, fenced by that
version. Otherwise a deleted object could come back from Git, and run again.

A name counts as consent only on a target whose own create mark is intact, and not with `moved-from`, because a backup
from before the restore has the consent, but not its use. Neither the end of the window nor a lost record in the cloud
allows another request.
"""

from hooks.aruba.engine.observe.observation import MaxAge, Observation, ResourceState
from hooks.aruba.engine.observe.other_policies import as_parent, is_kept, read_policies_of
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.other_object import OtherObject, list_kind
from hooks.aruba.engine.read.owners import read_ancestors
from hooks.aruba.engine.read.references import reference_uri
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import (
    ALLOW_RESTORE,
    CREATE_PENDING,
    MOVED_FROM,
    OVERWRITTEN_BY,
    OWNER_TAG,
    RESOURCE_ID,
    CreateMark,
    is_copy,
)
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.reasons import MAY_HAVE_RUN
from hooks.common.advice import Advice
from hooks.common.kube_types.results import RequestFailed
from hooks.common.reconcile.ports import KubePort
from hooks.common.text import list_first
from hooks.common.times import parse_time

NO_CONSENT = "ConsentMissing"
NO_RECORD = "A request may have reached the cloud, which shows no record of it"


def overwrite_target(ctx: Context) -> OtherObject | None:
    field = ctx.kind.overwrites
    return next(iter(ctx.references.for_field(field.name)), None) if field else None


def own_entry(ctx: Context) -> str:
    """Returns this object's entry in the target's annotation overwritten-by."""
    meta = ctx.parent.metadata
    return f"{meta.namespace}/{meta.name} {meta.uid}"


def overwriters(target: OtherObject) -> list[str]:
    return [item for item in target.annotation(OVERWRITTEN_BY).split(",") if item]


def check_consent(ctx: Context, target: OtherObject) -> Violation | None:
    """Returns a violation if the target has not consented, or if an earlier request may already have run."""
    mark = ctx.create_mark
    if mark is CreateMark.EXPIRED or (own_entry(ctx) in overwriters(target) and mark is not CreateMark.REFUSED):
        return may_have_run_violation(ctx)
    caveat = _reason_to_require_uid(ctx, target)
    by_uid = bool(caveat) or not _has_complete_history(target)
    if _consents(ctx, target, by_uid):
        return None
    if not caveat and _consents(ctx, target, by_uid=False):
        caveat = (
            f": {ALLOW_RESTORE} must have the UID of this object instead of its name, because the {target.kind} was "
            "adopted, undeleted, restored or replaced"
        )
    text = f"This would overwrite all data of {target}, which does not allow this restore{caveat}. Nothing was sent"
    return Violation(NO_CONSENT, text, NO_CONSENT, _advise_consent(ctx, target, by_uid))


def _own_name(ctx: Context, other: OtherObject) -> str:
    meta = ctx.parent.metadata
    return meta.name if other.namespace == meta.namespace else f"{meta.namespace}/{meta.name}"


def _consents(ctx: Context, other: OtherObject, by_uid: bool) -> bool:
    meta = ctx.parent.metadata
    names = () if by_uid else (_own_name(ctx, other), f"{meta.namespace}/{meta.name}")
    return other.annotation(ALLOW_RESTORE).strip() in (meta.uid, *names)


def _advise_consent(ctx: Context, other: OtherObject, by_uid: bool, caveat: str = "") -> tuple[Advice, ...]:
    value = ctx.parent.metadata.uid if by_uid else _own_name(ctx, other)
    cancel = remedies.advise_removal(ctx.subject, "To cancel the restore")
    return cancel, remedies.ALLOW_RESTORE.advise(other.subject, value=value, caveat=caveat)


async def check_sibling_consent(ctx: Context, found: Observation, ports: Ports) -> Observation:
    """Extends the consent to the siblings of the target, such as the other databases of a server.

    The request of an `Invocation` names no target, and nothing confirms that it leaves the siblings untouched.
    """
    target = overwrite_target(ctx) if ctx.kind.invocation and ctx.goal is Goal.KEEP else None
    refusal = found.violation if found.violation and found.violation.reason == NO_CONSENT else None
    if target is None or ctx.previous.resource_id or not (refusal or found.state is ResourceState.GONE):
        return found
    path, since = reference_uri(target).rpartition("/")[0], ctx.now - MaxAge.OF_NAMED_RESOURCE
    listing = await ports.cloud.list_resources(ctx.tenant, path, since, proof=True)
    in_cloud = None
    if not isinstance(listing, Failure) and listing.complete:
        in_cloud = {row.name for row in listing.rows} - {strip_id_suffix(target.id)}
    refusal = refusal or await _check_siblings(ctx, target, in_cloud, ports.kube)
    if refusal is None:
        return found
    collection = target.kind.collection.name
    if in_cloud is None:
        note = f"Nothing confirms that a restore leaves the other {collection} of the server untouched. "
    else:
        names = list_first(sorted(map(repr, in_cloud)))
        note = names and f"Nothing confirms that a restore leaves the server's other {collection} untouched: {names}. "
    return Observation(ResourceState.NOT_OURS, violation=refusal._replace(text=f"{note}{refusal.text}"))


async def _check_siblings(
    ctx: Context, target: OtherObject, in_cloud: set[str] | None, kube: KubePort
) -> Violation | None:
    """Returns a violation if a sibling has not consented although it must, or if that is unknown."""
    try:
        guarded = await _list_guarded_siblings(ctx, target, in_cloud, kube)
    except RequestFailed as error:
        text = f"The operator cannot check whether another {target.kind} is protected, and tries again: {error}"
        return Violation(NO_CONSENT, text, NO_CONSENT)
    for other, cause in guarded:
        if not _consents(ctx, other, by_uid=True):  # a name would also allow a later restore of the sibling itself
            text = f"{other} {cause}, and does not allow this restore. Nothing was sent"
            advice = _advise_consent(ctx, other, by_uid=True, caveat=" too, if the cloud restores the whole server")
            return Violation(NO_CONSENT, text, NO_CONSENT, advice)
    return None


async def _list_guarded_siblings(
    ctx: Context, target: OtherObject, in_cloud: set[str] | None, kube: KubePort
) -> list[tuple[OtherObject, str]]:
    """Lists the objects that must consent too, each with the cause as a clause.

    `in_cloud` has the siblings' names, if they are known. The server of another Namespace consents for those that no
    object has.
    """
    kind, owner = target.kind, target.kind.owner
    assert owner is not None, "a project cannot be overwritten"
    others = [other for other in await list_kind(kind, kube) if other.id and other.uid != target.uid]
    siblings = sorted((other for other in others if other.recorded_ids(owner) == target.recorded_ids(owner)), key=str)
    policies = await read_policies_of(ctx, siblings, kube)
    owners = await read_ancestors(kind, ctx.catalog, as_parent(target), None, kube)
    keeper = next((item.object for item in owners if item.keeps_resource and item.object.kind.holds_data), None)

    def cause_of(other: OtherObject) -> str:
        if policies[other].protected:
            return "is protected"
        if is_kept(other, policies[other]):
            return "must be kept"
        if other.namespace != target.namespace:
            return "is in another Namespace"
        return f"must be kept with {keeper}" if keeper else ""

    guarded = [(other, cause) for other in siblings if not other.handed_over and (cause := cause_of(other))]
    has_unmanaged = in_cloud is None or bool(in_cloud - {strip_id_suffix(other.id) for other in siblings})
    servers = (item.object for item in owners if item.object.kind.holds_data and item.object.raw)
    foreign = [server for server in servers if has_unmanaged and server.namespace != target.namespace]
    cause = f"is in another Namespace, may have {kind.collection.name} that no object manages"
    return guarded + [(server, cause) for server in foreign]


def _reason_to_require_uid(ctx: Context, target: OtherObject) -> str:
    """Returns why this restore may have run before, or an empty string.

    A name can return from Git or a backup, so it is valid only once. After that, the consent must be the UID.
    """
    earlier = {item.partition(" ")[0] for item in overwriters(target) if item != own_entry(ctx)}
    if is_copy(ctx.parent.metadata) or own_entry(ctx).partition(" ")[0] in earlier:
        return ": an earlier object with this name or manifest already used the consent"
    if annotation := next((name for name in (MOVED_FROM, RESOURCE_ID) if name in ctx.parent.metadata.annotations), ""):
        return f": the annotation {annotation} says that this restore may have run before"
    return ""


def _has_complete_history(target: OtherObject) -> bool:
    """Whether the target has a record of all its restores. Otherwise a consent by name may already have been used."""
    created = target.status.get("origin") == "Created" and parse_time(target.recorded_value(CREATE_PENDING))
    return bool(created) and not target.recorded_value(OWNER_TAG)


def may_have_run_violation(ctx: Context) -> Violation:
    text = (
        f"{NO_RECORD}. The operator does not send it again: check the data of {overwrite_target(ctx)}, delete this "
        "object, and create an object with another name if you still need the restore"
    )
    return Violation(MAY_HAVE_RUN, text, MAY_HAVE_RUN)
