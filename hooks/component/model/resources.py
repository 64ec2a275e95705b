"""The kinds of this operator and those that it always needs, as the API server serves them."""

from __future__ import annotations

from hooks.component.model.names import GROUP, VERSION
from hooks.meta.resources import Resource

COMPONENT = Resource(GROUP, VERSION, "Component", "components", namespaced=True)
BLUEPRINT = Resource(GROUP, VERSION, "Blueprint", "blueprints", namespaced=True)
BLUEPRINT_VERSION = Resource(GROUP, VERSION, "BlueprintVersion", "blueprintversions", namespaced=True)

NAMESPACES = Resource("", "v1", "Namespace", "namespaces", namespaced=False)
LEASES = Resource("coordination.k8s.io", "v1", "Lease", "leases", namespaced=True)
WORKLOADS = (
    Resource("apps", "v1", "Deployment", "deployments", namespaced=True),
    Resource("apps", "v1", "StatefulSet", "statefulsets", namespaced=True),
    Resource("apps", "v1", "DaemonSet", "daemonsets", namespaced=True),
    Resource("batch", "v1", "Job", "jobs", namespaced=True),
)
"""Their changes start a pass of their Component, so that it notices at once when they are ready."""
