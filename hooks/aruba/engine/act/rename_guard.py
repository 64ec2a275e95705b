"""Protects the old boot volume of a rebuild, if the new one may only be its new name (protocol §16.1).

A rename without `moved-from` looks like a request for a rebuild, and the same commit prunes the old volume. Only the
running server kept that volume from being deleted, so it gets `deletion-protection` before the server is deleted.
With the setting `confirm-deletion`, that is not needed: the deletion of the volume waits for a confirmation anyway.
"""

from hooks.aruba.engine.act.outcome import patch_other
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.replacement.rebuild import built_values
from hooks.aruba.engine.read.other_object import OtherObject, read_object
from hooks.aruba.model.annotations import PROTECTION
from hooks.common.kube_types.objects import raw_at
from hooks.common.kube_types.results import Stale
from hooks.common.reconcile.ports import KubePort


async def find_possibly_renamed(assessment: Assessment, kube: KubePort) -> list[OtherObject]:
    """Returns the objects with data that the rebuild exchanges for one that nothing tells apart from them."""
    if not assessment.settings.protects_old_volumes:
        return []
    rebuilt = assessment.resize.rebuilt if assessment.resize else ()
    found = []
    for new in (other for other in assessment.references.objects if other.field in rebuilt and other.kind.holds_data):
        built = built_values(assessment)[new.field]
        namespace, _, name = built.name.partition("/")
        old = await read_object(new.kind, namespace, name, kube)
        has_built_resource = old.raw is not None and old.id.lower() == built.id
        if has_built_resource and not (_is_return(old, new) or _has_other_contents(old, new)):
            found.append(old)
    return found


def _is_return(old: OtherObject, new: OtherObject) -> bool:
    """Whether the server goes back to an object that existed first, which cannot be a new name."""
    new_time, old_time = new.meta.creationTimestamp, old.meta.creationTimestamp
    return new_time is not None and old_time is not None and new_time < old_time


def _has_other_contents(old: OtherObject, new: OtherObject) -> bool:
    """Whether both objects name the image, snapshot or backup that they start from, and these differ."""
    old_source, new_source = _initial_content(old), _initial_content(new)
    return bool(old_source and new_source) and old_source != new_source


def _initial_content(other: OtherObject) -> dict[str, str]:
    """Returns the source by field, in one spelling.

    The spec is read as it was written, because `OtherObject.spec` omits the snapshot of an existing volume.
    """
    sources = {}
    for name in other.kind.initial_content:
        value = raw_at(other.raw, f"spec.{name}")
        if isinstance(value, dict):
            sources[name] = f"{value.get('namespace') or other.namespace}/{value.get('name')}"
        elif value:
            sources[name] = str(value).lower()
    return sources


async def protect(objects: list[OtherObject], kube: KubePort) -> Stale | None:
    """Protects each object, unless its annotation already says whether it may be deleted."""
    for other in (other for other in objects if not other.annotation(PROTECTION)):
        if stale := await patch_other(other, {PROTECTION: "true"}, {}, kube):
            return stale
    return None


def describe_protection(old: OtherObject) -> str:
    return f"{old} is protected from deletion, because the new volume may be meant as its new name but lacks its files"
