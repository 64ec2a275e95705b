"""Manifests of any operator: CustomResourceDefinitions, CompositeControllers, RBAC and the values of a Helm chart.

The functions take everything that is specific to one operator as arguments.
"""

from hooks.manifests.controllers import CUSTOMIZE_TIMEOUT, RESYNC_PERIOD, WEBHOOK_TIMEOUT, composite_controllers
from hooks.manifests.crd import custom_resource_definition
from hooks.manifests.names import OperatorNames
from hooks.manifests.rbac import metacontroller_rbac, metacontroller_secrets, webhooks_rbac
from hooks.manifests.served_kind import ServedKind

__all__ = [
    "CUSTOMIZE_TIMEOUT",
    "RESYNC_PERIOD",
    "WEBHOOK_TIMEOUT",
    "OperatorNames",
    "ServedKind",
    "composite_controllers",
    "custom_resource_definition",
    "metacontroller_rbac",
    "metacontroller_secrets",
    "webhooks_rbac",
]
