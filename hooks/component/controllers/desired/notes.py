"""Decides whether a chart's notes may be stored where all readers of the Component's Secrets can see them."""

from hooks.component.controllers.desired.rendering import Desired
from hooks.component.controllers.desired.secret_inputs import has_foreign_secrets
from hooks.component.model.component import Component


def may_store_notes(component: Component, desired: Desired) -> bool:
    """Notes can repeat any Secret that the chart renders or looks up, so all of these must be in its Namespace."""
    if component.spec is None or component.spec.kubeConfig or desired.namespace != component.namespace:
        return False
    return not has_foreign_secrets(component, desired.rendered, desired.namespace)
