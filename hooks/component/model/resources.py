"""The kinds of this operator and those that it always needs, as the API server serves them."""

from difflib import get_close_matches

from hooks.common.kube_types.api_resources import ApiResource
from hooks.component.model.names import GROUP, VERSION

COMPONENT = ApiResource(GROUP, VERSION, "Component", "components", namespaced=True)
BLUEPRINT = ApiResource(GROUP, VERSION, "Blueprint", "blueprints", namespaced=True)
BLUEPRINT_VERSION = ApiResource(GROUP, VERSION, "BlueprintVersion", "blueprintversions", namespaced=True)

NAMESPACES = ApiResource("", "v1", "Namespace", "namespaces", namespaced=False)
PVCS = ApiResource("", "v1", "PersistentVolumeClaim", "persistentvolumeclaims", namespaced=True)
LEASES = ApiResource("coordination.k8s.io", "v1", "Lease", "leases", namespaced=True)
WORKLOADS = (
    ApiResource("apps", "v1", "Deployment", "deployments", namespaced=True),
    ApiResource("apps", "v1", "StatefulSet", "statefulsets", namespaced=True),
    ApiResource("apps", "v1", "DaemonSet", "daemonsets", namespaced=True),
    ApiResource("batch", "v1", "Job", "jobs", namespaced=True),
)
"""They are watched, so that their Component notices at once when they are ready, fail or are deleted."""
WORKLOAD_KINDS = frozenset((kind.group, kind.kind) for kind in WORKLOADS)


def intended_kind(group: str, kind: str) -> str | None:
    """Returns Component or Blueprint if the kind is one of them, or a misspelling of it."""
    kinds = {resource.kind.lower(): resource.kind for resource in (COMPONENT, BLUEPRINT) if resource.group == group}
    return next((kinds[near] for near in get_close_matches(kind.lower(), kinds, 1, 0.85)), None)
