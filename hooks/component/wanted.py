"""Finds out which objects a Component asks for: its source, rendered and validated."""

from __future__ import annotations

from hooks.component.engine.component import Component
from hooks.component.engine.dependent import Dependent
from hooks.component.engine.faults import Faults
from hooks.component.engine.validation import check_against, read_defaults, read_dependents
from hooks.component.model.status import Key
from hooks.component.ports import Ports
from hooks.component.render.process import RenderFault
from hooks.component.sources.source import Source
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure

Wanted = dict[Key, Dependent]


async def find_wanted(
    component: Component, source: Source, digest: str, ports: Ports, deadline: Deadline
) -> Wanted | RenderFault | Faults | KubeFailure:
    """Returns the dependents by key. `digest` is that of the Component and everything that it refers to."""
    spec, artifact = component.spec, source.status.artifact
    assert spec is not None, "the caller has checked the spec"
    assert artifact is not None, "a resolved source has an artifact"
    objects = await ports.renderer.render(artifact.digest or "", source.files, spec.path or "")
    if isinstance(objects, RenderFault):
        return objects
    defaults = read_defaults(spec, component.namespace, digest)
    if isinstance(defaults, Faults):
        return defaults
    faults = Faults(())
    for fresh in (False, True):  # a kind that is unknown may have been installed a moment ago
        resources = await ports.objects.resources(deadline, fresh)
        if isinstance(resources, KubeFailure):
            return resources
        dependents = read_dependents(objects, defaults, resources)
        if not isinstance(dependents, Faults):
            faulty = check_against(component.status.inventory, dependents, component.namespace)
            return faulty or {one.key: one for one in dependents}
        faults = dependents
    return faults
