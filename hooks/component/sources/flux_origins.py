"""Finds the objects from which Flux builds a source, so that commands can follow a chart or an artifact back to Git."""

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig, list_at
from hooks.component.sources.flux import EXTERNAL_ARTIFACT, GROUP

GENERATOR_GROUP = "source.extensions.fluxcd.io"
ARTIFACT_GENERATOR = GENERATOR_GROUP, "ArtifactGenerator"
FLUX_GROUPS = (GROUP, GENERATOR_GROUP)
"""The API groups of the objects that decide which files a source has."""


def origins_of(key: Key, raw: Raw) -> list[Key]:
    """Returns the repository of a HelmChart, the generator of an ExternalArtifact, or the sources of a generator."""
    reference = dig(raw, "spec", "sourceRef")
    if key[:2] == (GROUP, "HelmChart") and reference:
        return [_key_of(GROUP, reference, key.namespace)]
    if key[:2] == (GROUP, EXTERNAL_ARTIFACT) and dig(reference, "kind") == ARTIFACT_GENERATOR[1]:
        return [_key_of(GENERATOR_GROUP, reference, key.namespace)]
    if key[:2] == ARTIFACT_GENERATOR:
        return [_key_of(GROUP, source, key.namespace) for source in _entries(raw, "sources")]
    return []


def artifacts_of(key: Key, raw: Raw) -> dict[Key, Raw]:
    """Returns the entries of a generator by the ExternalArtifact that each creates. Any other object has none."""
    entries = _entries(raw, "artifacts") if key[:2] == ARTIFACT_GENERATOR else []
    return {_key_of(GROUP, entry | {"kind": EXTERNAL_ARTIFACT}, key.namespace): entry for entry in entries}


def _entries(generator: Raw, field: str) -> list[Raw]:
    """No API server has validated a generator from a file."""
    return [entry for entry in list_at(generator, "spec", field) if isinstance(entry, dict)]


def _key_of(group: str, reference: Raw, default_namespace: str) -> Key:
    namespace = dig(reference, "namespace") or default_namespace
    return Key(group, str(dig(reference, "kind")), str(namespace), str(dig(reference, "name")))
