"""Decides whether a chart's notes may be stored where all readers of the Component's Secrets can see them."""

from hooks.component.controllers.desired.own_objects import lookups_of
from hooks.component.controllers.desired.rendering import Desired
from hooks.component.engine.read.component import Component


def may_store_notes(component: Component, desired: Desired) -> bool:
    """Notes can repeat any Secret that the chart renders or looks up, so all of these must be in its Namespace."""
    if component.spec is None or component.spec.kubeConfig or desired.namespace != component.namespace:
        return False
    secrets = (manifest for manifest in desired.rendered.objects if manifest["kind"] == "Secret")
    namespaces = {manifest["metadata"].get("namespace") or desired.namespace for manifest in secrets}
    for _, _, kind, namespace, _, kubeconfig in lookups_of(desired.rendered):
        if kind == "Secret":
            namespaces.add("" if kubeconfig else namespace)
    return namespaces <= {component.namespace}
