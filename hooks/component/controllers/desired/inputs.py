"""Reads what a Component refers to: its source and its Secrets."""

from typing import NamedTuple

from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.ports import Ports
from hooks.component.engine.conversion.digests import effective_digest, is_only_resumed, keep_sap_source_digest
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError, invalid, missing
from hooks.component.sources.registry import source_objects
from hooks.component.sources.secrets import ReferencedData, read_secrets
from hooks.component.sources.source import FetchedSource


class Inputs(NamedTuple):
    source: FetchedSource
    secrets: ReferencedData
    digest: str
    """The digest of the Component and of everything that it refers to."""
    only_resumed: bool = False
    """Only `spec.suspend` has changed, so the last operation continues although it has no digest to prove that."""


async def fetch_inputs(component: Component, target: TargetCluster, ports: Ports) -> Inputs:
    """Reads the source and the Secrets with the operator's own permissions."""
    sticky = component.sticky_source(ports.clock.now())
    last = component.status.sourceRef
    source = await ports.steps.resolve_source(component.namespace, component.checked_spec, sticky, last)
    objects = source_objects(component.namespace, component.checked_spec.sourceRef)
    if not isinstance(source, FetchedSource):
        raise FaultError(source._replace(objects=objects))
    component.redactor.learn_texts(source.sensitive)
    secrets = await load_secrets(component, ports)
    if component.checked_spec.sourceRef.httpRepository:
        source = source._replace(status=keep_sap_source_digest(component.status, source.status))
    references = {"source": source.status.digest or "", **secrets.digests, **target.digests}
    digest = effective_digest(component.raw, component.status, references)
    if source.stale and source.stale.outdated and digest != component.status.processingDigest:
        # The change may be meant for the files that are still to come.
        raise FaultError(missing(source.stale.text)._replace(objects=objects))
    return Inputs(source, secrets, digest, is_only_resumed(component.raw, references))


async def load_secrets(component: Component, ports: Ports) -> ReferencedData:
    """Reads the Secrets that the spec names, and registers their values with the redactor."""
    if component.spec is None:
        raise FaultError(invalid(component.fault))
    secrets = await read_secrets(component.namespace, component.spec, ports.client)
    if not isinstance(secrets, ReferencedData):
        raise FaultError(secrets)
    component.redactor.learn_texts(secrets.sensitive)
    return secrets
