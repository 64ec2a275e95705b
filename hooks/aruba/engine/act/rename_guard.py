"""Protects the old boot volume of a rebuild, if the new one may only be its new name (protocol §16.1).

A rename without `moved-from` looks like a request for a rebuild, and the same commit prunes the old volume. Only the
running server kept that volume from being deleted, so it gets `deletion-protection` before the server is deleted.
"""

from hooks.aruba.engine.act.outcome import patch_other
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.rebuild import built_values
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.model.annotations import PROTECTION
from hooks.common.deadline import Deadline
from hooks.common.kube_types.objects import raw_at
from hooks.common.kube_types.results import KubeFailure, Stale
from hooks.common.reconcile.ports import KubePort


async def find_possibly_renamed(
    assessment: Assessment, kube: KubePort, deadline: Deadline
) -> list[OtherObject] | KubeFailure:
    """Returns the objects with data that the rebuild exchanges for one that nothing tells apart from them."""
    rebuilt = assessment.resize.rebuilt if assessment.resize else ()
    found = []
    for new in (other for other in assessment.references.objects if other.field in rebuilt and other.kind.holds_data):
        built = built_values(assessment)[new.field]
        namespace, _, name = built.name.partition("/")
        raw = await kube.get_object(new.kind.names.plural, namespace, name, deadline)
        if isinstance(raw, KubeFailure):
            return raw
        old = OtherObject(new.kind, namespace, name, raw)
        if (
            raw is not None
            and old.id.lower() == built.id
            and not (_is_return(old, new) or _has_other_contents(old, new))
        ):
            found.append(old)
    return found


def _is_return(old: OtherObject, new: OtherObject) -> bool:
    """Whether the server goes back to an object that existed first, which cannot be a new name."""
    new_time, old_time = new.meta.creationTimestamp, old.meta.creationTimestamp
    return new_time is not None and old_time is not None and new_time < old_time


def _has_other_contents(old: OtherObject, new: OtherObject) -> bool:
    """Whether the new object sets a value that the old resource can never get, such as another image or snapshot.

    The specs are read as they were written, because `OtherObject.spec` omits the snapshot of an existing volume.
    """
    old_spec, new_spec = raw_at(old.raw, "spec"), raw_at(new.raw, "spec")
    fixed = (f for f in new.kind.fields if f.name not in new.kind.mutable and (f.seed or (f.compared and not f.to)))
    return any(raw_at(new_spec, field.name) not in (None, raw_at(old_spec, field.name)) for field in fixed)


async def protect(objects: list[OtherObject], kube: KubePort, deadline: Deadline) -> Stale | KubeFailure | None:
    """Protects each object, unless its annotation already says whether it may be deleted."""
    for other in (other for other in objects if not other.annotation(PROTECTION)):
        if failure := await patch_other(other, {PROTECTION: "true"}, {}, kube, deadline):
            return failure
    return None


def describe_protection(old: OtherObject) -> str:
    return f"{old} is protected from deletion, because the new volume may be meant as its new name but lacks its files"
