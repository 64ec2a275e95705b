"""Manifests of any operator: CustomResourceDefinitions, CompositeControllers, RBAC and the values of a Helm chart.

The functions take everything that is specific to one operator as arguments.
"""

from hooks.manifests.controllers import CUSTOMIZE_TIMEOUT, HOOK_TIMEOUT, RESYNC_PERIOD, composite_controllers
from hooks.manifests.crd import custom_resource_definition
from hooks.manifests.names import OperatorNames
from hooks.manifests.rbac import hooks_rbac, metacontroller_rbac, metacontroller_secrets
from hooks.manifests.served import Served

__all__ = [
    "CUSTOMIZE_TIMEOUT",
    "HOOK_TIMEOUT",
    "RESYNC_PERIOD",
    "OperatorNames",
    "Served",
    "composite_controllers",
    "custom_resource_definition",
    "hooks_rbac",
    "metacontroller_rbac",
    "metacontroller_secrets",
]
