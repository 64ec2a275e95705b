"""Reads what a Component refers to: its source and its Secrets."""

from __future__ import annotations

from typing import NamedTuple

from hooks.component.clusters.target import Target
from hooks.component.controllers.ports import Ports
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.hook_waves import is_only_resumed
from hooks.component.engine.read.sap_status import continued_digest, continued_source
from hooks.component.model.faults import Fault, invalid, missing
from hooks.component.sources.secrets import Secrets, read_secrets
from hooks.component.sources.source import Source
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure


class Inputs(NamedTuple):
    """What a Component refers to."""

    source: Source
    secrets: Secrets
    digest: str
    """Of the Component and of all that."""
    only_resumed: bool = False
    """The last operation goes on, although it has no digest that could prove it."""


async def fetch(component: Component, target: Target, ports: Ports, deadline: Deadline) -> Inputs | Fault | KubeFailure:
    """Reads the source and the Secrets, with the operator's own rights."""
    assert component.spec is not None, "the caller has checked the spec"
    kept = component.kept_source(ports.clock.now())
    source = await ports.sources.resolve(
        component.namespace, component.spec, deadline, kept, component.status.sourceRef
    )
    if not isinstance(source, Source):
        return source
    component.hider.learn_texts(source.hidden)
    secrets = await learn_secrets(component, ports, deadline)
    if not isinstance(secrets, Secrets):
        return secrets
    if component.spec.sourceRef.httpRepository:
        source = source._replace(status=continued_source(component.status, source.status))
    references = {"source": source.status.digest or "", **secrets.digests, **target.digests}
    digest = continued_digest(component.raw, component.status, references)
    if source.stale and source.stale.outdated and digest != component.status.processingDigest:
        return missing(source.stale.text)  # the change may be meant for the files that are still to come
    return Inputs(source, secrets, digest, is_only_resumed(component.raw, references))


async def learn_secrets(component: Component, ports: Ports, deadline: Deadline) -> Secrets | Fault | KubeFailure:
    """Reads the Secrets that the spec names, and shows them to the filter of messages."""
    if component.spec is None:
        return invalid(component.fault)
    secrets = await read_secrets(component.namespace, component.spec, ports.objects, deadline)
    if isinstance(secrets, Secrets):
        component.hider.learn_texts(secrets.hidden)
    return secrets
