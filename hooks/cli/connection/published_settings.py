"""Reads the settings of the Component operator that its chart publishes for users who cannot read its Deployment."""

import json

from hooks.cli.connection.cluster import CommandClient
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import if_readable

SETTINGS_ROLE = "component-operator-settings"
_PATH = f"/apis/rbac.authorization.k8s.io/v1/clusterroles/{SETTINGS_ROLE}"
_ANNOTATION = "component-operator.cs.sap.com/settings"


async def read_published_settings(cluster: CommandClient) -> dict[str, str | None] | None:
    """Returns the settings by their variables, or None if none are published. A value that is None is unknown."""
    role = await if_readable(cluster.get_path(_PATH))
    try:
        published = json.loads(dig(role, "metadata", "annotations", _ANNOTATION) or "")
    except ValueError:
        return None
    if not isinstance(published, dict):
        return None
    return {name: value if isinstance(value, str) else None for name, value in published.items()}
