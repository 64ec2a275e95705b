"""Finds the source of a Component, whatever its type is."""

from __future__ import annotations

from hooks.component.model.resources import BLUEPRINT
from hooks.component.model.spec import ComponentSpec, SourceRef
from hooks.component.model.status import Artifact
from hooks.component.sources import blueprints
from hooks.component.sources.source import Refused, Resolved, unmet_pin
from hooks.component.sources.versions import Version
from hooks.contract.replies import RelatedRule
from hooks.kube.objects import Objects
from hooks.meta.deadline import Deadline


async def resolve(
    namespace: str, spec: ComponentSpec, objects: Objects, deadline: Deadline, keep: Artifact | None = None
) -> Resolved:
    """Returns the files of the source that the spec of a Component in this Namespace names.

    `keep` is the version in the status of a sticky Component that is still being processed. It is used again, unless
    the spec now asks for another source or version, or the version is no longer stored.
    """
    named = blueprint_of(namespace, spec.sourceRef)
    if named is None:
        field = ", ".join(spec.sourceRef.model_dump(exclude_none=True))
        return Refused(f"spec.sourceRef.{field}: this source is not supported yet; use spec.sourceRef.blueprint")
    version = Version.parse(keep.url) if keep else None
    if keep and version and version[:2] == named and unmet_pin(spec, keep) is None:
        kept = await blueprints.stored(keep, objects, deadline)
        if kept is not None:
            return kept
    return await blueprints.current(*named, spec, objects, deadline)


def blueprint_of(namespace: str, ref: SourceRef) -> tuple[str, str] | None:
    """Returns Namespace and name of the Blueprint that a Component in this Namespace names as its source."""
    return (ref.blueprint.namespace or namespace, ref.blueprint.name) if ref.blueprint else None


def watched(namespace: str, ref: SourceRef) -> list[RelatedRule]:
    """Returns the rules for `customize` that make a change of the source start a pass of the Component."""
    named = blueprint_of(namespace, ref)
    if named is None:
        return []
    return [
        RelatedRule(apiVersion=BLUEPRINT.api_version, resource=BLUEPRINT.plural, namespace=named[0], names=[named[1]])
    ]
