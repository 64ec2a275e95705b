"""The names under which the Component operator is installed."""

from hooks.component.model.names import GROUP, VERSION
from hooks.manifests import OperatorNames

NAME = "component-operator"
NAMESPACE = "component-system"
ACCOUNT = f"{NAME}-hooks"
METACONTROLLER_ROLE = f"{NAME}-metacontroller"
BASE_URL = f"http://{ACCOUNT}.{NAMESPACE}.svc:8080"
KEY_SECRET = f"{NAME}-random"
"""The Secret with the key of the random functions."""
PLURALS = ("components", "blueprints")
"""The kinds that have a controller. Passes over Components and Blueprints manage the BlueprintVersions."""


def operator_names(base_url: str = BASE_URL) -> OperatorNames:
    """Returns the names for an installation whose webhooks have this URL."""
    return OperatorNames(
        GROUP,
        VERSION,
        PLURALS,
        NAMESPACE,
        ACCOUNT,
        METACONTROLLER_ROLE,
        base_url,
        ignore_status_changes=True,
        own_interval=("components",),
    )
