"""Recognizes the sources that `deploy` has created. They have the name of their Component, and a label."""

from collections.abc import Iterator

from hooks.common.advice import Subject, Tool
from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.webhook_api.controller import finalizer_name
from hooks.component.model.names import PREFIX
from hooks.component.model.resources import BLUEPRINT
from hooks.component.sources import flux

MANAGED_LABEL = f"{PREFIX}from-folder"
"""Label of a source that `deploy` may replace and `remove` may delete, also after its Component is gone."""
GIT_REPOSITORY = ApiResource(flux.GROUP, "v1", "GitRepository", "gitrepositories", True)
SOURCE_FIELDS = ((BLUEPRINT, "blueprint"), (GIT_REPOSITORY, "fluxGitRepository"))
"""The kinds of these sources, each with its field in `spec.sourceRef`."""


def is_deployed(source: Raw | None) -> bool:
    return bool(dig(source, "metadata", "labels", MANAGED_LABEL))


def source_kind(component: Raw, namespace: str, name: str) -> ApiResource | None:
    """Returns the kind of a Component's source, if that source has this Namespace and name and one of these kinds."""
    for resource, field in SOURCE_FIELDS:
        ref = dig(component, "spec", "sourceRef", field) or {}
        if (ref.get("namespace") or component["metadata"]["namespace"], ref.get("name")) == (namespace, name):
            return resource
    return None


def note_appliers(effect: str, *objects: Raw | None) -> Iterator[str]:
    """Yields a note for each live object that a tool applies. `effect` is what its next apply does after a command."""
    for live in filter(None, objects):
        subject = Subject.of("", live["kind"], live["metadata"])
        if subject.applier.tool is not Tool.HAND and not subject.deleting:
            yield f"note: {subject.key} comes from {subject.applier.manifests}, and the next apply from there {effect}"


def waits_for_users(source: Raw | None) -> bool:
    """Whether this is a deleted Blueprint that only the operator's finalizer keeps, as long as a Component uses it."""
    meta = dig(source, "metadata") or {}
    own = [finalizer_name(BLUEPRINT.plural, BLUEPRINT.group)]
    return bool(meta.get("deletionTimestamp")) and meta.get("finalizers") == own
