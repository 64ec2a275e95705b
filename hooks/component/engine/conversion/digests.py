"""Keeps the digests of a converted status while the inputs and manifests that they stand for are unchanged.

SAP's digests of objects cannot be computed here, because they depend on Go's types. A new digest would re-create
objects and run hooks again, and once more on the way back. So a record keeps that digest, and `standsFor` says for
what: first for the version of the Component, and from the first render on for our own digest of the manifest.
"""

from collections.abc import Iterable, Mapping
from contextlib import suppress

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.conversion.sap_digest import sap_digests
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.digest import component_digest
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.status import ComponentStatus, Item, SourceStatus


def keep_sap_source_digest(status: ComponentStatus, source: SourceStatus) -> SourceStatus:
    """Keeps the stored digest for the same file behind a URL. SAP's operator has the target of a redirect in it."""
    stored = status.sourceRef
    if status.releaseService != SAP_OPERATOR_NAME or not (stored and stored.artifact and source.artifact):
        return source
    same = stored.artifact.model_copy(update={"url": source.artifact.url}) == source.artifact
    return source.model_copy(update={"digest": stored.digest}) if same else source


def effective_digest(component: Raw, status: ComponentStatus, references: Mapping[str, str]) -> str:
    """Returns the digest of a Component: that of SAP's operator until the first change, to keep the revision."""
    if status.releaseService == SAP_OPERATOR_NAME:
        with suppress(RecursionError):  # from values with hundreds of levels
            if status.processingDigest and status.processingDigest in sap_digests(component, references):
                return status.processingDigest
    return component_digest(component, references)


def is_only_resumed(component: Raw, references: Mapping[str, str]) -> bool:
    """Says whether only `spec.suspend` has changed since a migrated operation, which has no digest of its values."""
    status, spec = component["status"], component["spec"]
    last = status.get("operation")
    if not last or last.get("digest") or not status.get("appliedGeneration"):
        return False
    meta = component["metadata"] | {"generation": status["appliedGeneration"]}
    base = {name: value for name, value in spec.items() if name != "suspend"}
    earlier = [component | {"metadata": meta, "spec": variant} for variant in (base, base | {"suspend": False})]
    with suppress(RecursionError):  # from values with hundreds of levels
        known = ({component_digest(variant, references), *sap_digests(variant, references)} for variant in earlier)
        return any(last.get("processingDigest") in digests for digests in known)
    return False


def inherit_digests(
    dependents: Iterable[Dependent], inventory: Iterable[Item], parent_digest: str
) -> dict[Key, Dependent]:
    """Returns the dependents by key, with the stored digest if unchanged. `parent_digest` is the current digest."""
    wanted = {obj.key: obj for obj in dependents}
    for item in inventory:
        if item.digest and (obj := wanted.get(item.key)) and item.standsFor in (parent_digest, obj.digest):
            wanted[item.key] = obj._replace(digest=item.digest, stands_for=obj.digest)
    return wanted
