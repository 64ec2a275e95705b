"""Builds the manifests that both operators need: CRDs, CompositeControllers, RBAC, reference pages and chart files.

Each operator's own `manifests` package calls it with what is specific to that operator. Start with `files`.
"""

from hooks.manifests.controllers import RESYNC_PERIOD, WEBHOOK_TIMEOUT, all_controllers, composite_controllers
from hooks.manifests.crd import custom_resource_definition
from hooks.manifests.names import OperatorNames
from hooks.manifests.rbac import metacontroller_rbac, metacontroller_secrets, webhooks_rbac
from hooks.manifests.served_kind import ServedKind

__all__ = [
    "RESYNC_PERIOD",
    "WEBHOOK_TIMEOUT",
    "OperatorNames",
    "ServedKind",
    "all_controllers",
    "composite_controllers",
    "custom_resource_definition",
    "metacontroller_rbac",
    "metacontroller_secrets",
    "webhooks_rbac",
]
