"""Adopts an existing cloud resource, unless a rival object owns it or is adopting it too (protocol §10).

The object first records its intent in an annotation, and then lists its kind live. If two objects compete, at least one
therefore sees the other. The younger object withdraws. Nothing is sent to the cloud.

A fenced PATCH then replaces the annotation `adopting` by `resource-id`, `resource-tenant` and `resource-path`.
"""

from hooks.aruba.engine.act.hand_over import (
    inherited_annotations,
    inherited_replacement,
    inherited_tag,
    mark_predecessor,
)
from hooks.aruba.engine.act.outcome import Done, Result, annotate_self, patch_self
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.observation import MaxAge, read_uri
from hooks.aruba.engine.observe.ownership.owners import (
    creation_tag,
    foreign_tag,
    list_others,
    owns,
    read_reported_owner,
)
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.references import reference_uri
from hooks.aruba.model.annotations import (
    ADOPTING,
    INSTALLATION,
    RESOURCE_NAME,
    RESTORED,
    ResourceLocation,
    go_finalizer,
    is_copy,
    is_owner_tag,
    mark_adopted,
    mark_adopting,
    owner_tag,
)
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.phases import Phase
from hooks.aruba.model.ports import Ports
from hooks.common.kube_types.results import Stale
from hooks.common.times import format_time


async def adopt(assessment: Assessment, ports: Ports) -> Result:
    """Looks for rivals, records the intent to adopt, looks again, and records the resource on the object."""
    live, meta = assessment.observation.live, assessment.parent.metadata
    assert live is not None, "only a resource that was seen can be adopted"
    if assessment.only_observes:  # it claims nothing, so it has no rivals, and only its status records the ID
        return Done(live)
    intent = mark_adopting(meta, live.id)
    has_intent = meta.annotations.get(ADOPTING) == intent[ADOPTING]
    result, version = await _find_rival(assessment, live, ports), meta.resourceVersion
    if not has_intent and (not result.rival or result.rival_yields):
        patched = await patch_self(assessment, ports, intent)
        if isinstance(patched, Stale):
            return patched
        version = str(patched["metadata"].get("resourceVersion", ""))
        result = await _find_rival(assessment, live, ports)
    if result.rival_yields:
        return result
    account = await ports.cloud.account(assessment.tenant)
    if isinstance(account, Failure):
        return account
    if not result.rival:
        return await _complete_adoption(assessment, live, account, version, ports)
    if has_intent or version != meta.resourceVersion:
        return await annotate_self(assessment, ports, {ADOPTING: None}, version) or result
    return result


async def _complete_adoption(assessment: Assessment, live: Live, account: str, version: str, ports: Ports) -> Result:
    """Records the resource on the object. In a rename, the old object is marked as handed over first."""
    meta = assessment.parent.metadata
    old = assessment.move.predecessor if assessment.move.offered_id else None
    if old is not None and (stale := await mark_predecessor(assessment, old, ports.kube)):
        return stale
    location = ResourceLocation(assessment.tenant, assessment.path or "", account)
    annotations: dict[str, str | None] = {}
    if str(assessment.installation):  # a restored status, which may be written at any time, names the old installation
        annotations[INSTALLATION] = f"{assessment.installation} {meta.uid}"
    if old is not None and assessment.move.continues_replacement:
        annotations |= inherited_replacement(assessment, old, location)
        return await annotate_self(assessment, ports, annotations, version) or Done()
    tag = creation_tag(assessment, live) if old is None else inherited_tag(old)
    annotations |= mark_adopted(meta, live.id, location, tag)
    if old is not None:
        annotations |= inherited_annotations(assessment, old, live)
    elif (restored := await _is_restored_login(assessment, ports)) is True:
        annotations[RESTORED] = f"true {meta.uid}"
    elif isinstance(restored, Failure):
        return restored
    return await annotate_self(assessment, ports, annotations, version) or Done(live, created=bool(tag))


async def _is_restored_login(assessment: Assessment, ports: Ports) -> bool | Failure:
    """Whether this is a database user restored after the loss of a cluster, so that its password must be set.

    A user has no tags. With the policy `always`, the evidence is that an object of another cluster created its server.
    """
    if assessment.kind.rotation is None or assessment.kind.collection.by_name is None or assessment.kind.owner is None:
        return False
    if assessment.policies.restoring or assessment.policies.adoption != "always" or assessment.annotated_id:
        return assessment.policies.restoring
    [server] = assessment.references.for_field(assessment.kind.owner.name)
    live = await read_uri(assessment, reference_uri(server), assessment.now - MaxAge.TO_ADOPT, ports.cloud, proof=True)
    if isinstance(live, Failure):
        return live._replace(sent=False)
    tags = live.tags if live is not None else ()
    return server.moved_from is None and any(is_owner_tag(tag) and tag != owner_tag(server.uid) for tag in tags)


async def _find_rival(assessment: Assessment, live: Live, ports: Ports) -> Done:
    """Finds an object with a better claim: the owner of the resource, else the oldest object that is adopting it."""
    moving = bool(assessment.move.offered_id)
    owner = None if moving else await read_reported_owner(assessment, live, ports.kube)
    outsider = None if moving else _external_rival(assessment, live)
    if owner:
        return Done(live, rival=owner)
    if outsider and owner is not None:
        return outsider
    others = await list_others(assessment, ports.kube)
    if moving and (old := assessment.move.predecessor) is not None:
        others = [other for other in others if other.uid != old.uid]
    for other in others:
        if owns(other, live):
            return Done(live, rival=other.object_key)
    if outsider:
        return outsider
    rivals = sorted((other for other in others if _is_adopting(other, live)), key=_age_key)
    if not assessment.annotated_id:
        rivals = [*(other for other in others if _has_go_create_pending(other, live)), *rivals]
    if not rivals:
        return Done(live)
    meta = assessment.parent.metadata
    own_age = (format_time(meta.creationTimestamp) if meta.creationTimestamp is not None else "", meta.uid)
    yields = _is_adopting(rivals[0], live) and _age_key(rivals[0]) > own_age
    return Done(live, rival=rivals[0].object_key, rival_yields=yields)


def _external_rival(assessment: Assessment, live: Live) -> Done | None:
    """Returns a rival if the resource may have an owner in another cluster, unless the policy overrides that."""
    foreign = foreign_tag(assessment, live)
    if foreign and assessment.policies.adoption != "always":
        return Done(live, rival=f"an object outside this cluster (tag {foreign})")
    if is_copy(assessment.parent.metadata) and assessment.policies.adoption not in ("if-unowned", "always"):
        return Done(live, rival="the object from which this manifest was copied")
    return None


def _is_adopting(other: OtherObject, live: Live) -> bool:
    return (other.recorded_value(ADOPTING) or "").lower() == live.id.lower() and not other.handed_over


def _has_go_create_pending(other: OtherObject, live: Live) -> bool:
    """Whether the Go operator may have created the resource for this object without recording the ID."""
    by_go_operator = go_finalizer(other.kind.names.singular) in (other.metadata.get("finalizers") or ())
    requested = any(c.get("type") == Phase.CREATING for c in other.status.get("conditions") or ())
    name = other.annotation(RESOURCE_NAME) or other.name
    return by_go_operator and requested and not other.id and name == live.name


def _age_key(other: OtherObject) -> tuple[str, str]:
    """Returns a sort key that puts older objects first."""
    return str(other.metadata.get("creationTimestamp")), other.uid
