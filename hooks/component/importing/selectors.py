"""Finds the other objects of Flux that select a Kustomization or a HelmRelease, and will not select its Component."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import suppress

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.importing.flux_setup import ALERT, RECEIVER, FluxSetup
from hooks.component.importing.patches import find_patches_in_spec, note_patches
from hooks.component.importing.result import ImportNote
from hooks.component.importing.translation import MALFORMED
from hooks.component.model.flux import KUSTOMIZATION
from hooks.component.model.resources import COMPONENT

_ALERT_GUIDE = "docs/operate/monitor.md#send-notifications-to-slack-teams-or-a-pager"


def note_selectors(key: Key, setup: FluxSetup, staying: Collection[Key]) -> Iterator[ImportNote]:
    """Yields a note for each object that selects this one. `staying` are the objects that Flux continues to apply."""
    raw, component = setup.objects[key], setup.component_key(key)
    for other in setup.selecting:
        with suppress(*MALFORMED):  # Flux's CRD refuses such an object, so it selects nothing
            if text := _describe_selection(other, key, component, setup, other in staying):
                yield ImportNote(text)
    if parent := setup.parents.get(key):
        owner = parent if parent in setup.objects else setup.component_key(parent)
        yield from note_patches(list(find_patches_in_spec(owner, setup.objects.get(owner, {}))), raw)


def _describe_selection(other: Key, key: Key, component: Key, setup: FluxSetup, is_staying: bool) -> str | None:
    spec, labels = setup.objects[other]["spec"], dig(setup.objects[key], "metadata", "labels") or {}

    def selects(field: str, selected: Key) -> bool:
        return any(_matches(ref, other.namespace, selected, labels) for ref in spec.get(field) or ())

    if other[:2] == ALERT and selects("eventSources", key) and not selects("eventSources", component):
        step = f"add the kind {COMPONENT.kind} to its spec.eventSources, as {_ALERT_GUIDE} describes"
        return f"{other} selects it, but will report nothing about the Component: {step}"
    if other[:2] == RECEIVER and selects("resources", key):
        step = "name the Component's source in its spec.resources instead"
        return f"{other} selects it, but cannot trigger a Component: {step}"
    if other.kind == KUSTOMIZATION.kind and is_staying and not spec.get("wait") and selects("healthChecks", key):
        step = f"name {component} there instead"
        return f"{other} has it in spec.healthChecks, and will fail once it is deleted: {step}"
    return None


def _matches(ref: Raw, default_namespace: str, key: Key, labels: Raw) -> bool:
    if (ref["kind"], ref.get("namespace") or default_namespace) != (key.kind, key.namespace):
        return False
    if ref["name"] == "*":
        return bool((ref.get("matchLabels") or {}).items() <= labels.items())
    return bool(ref["name"] == key.name)
