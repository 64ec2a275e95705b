"""A small Kubernetes API in memory, for local mode and tests. kubectl works with it. Start with `api`.

Every caller is the administrator, so serve it on loopback only. RBAC applies to the users whom a caller impersonates.
Requests for unsupported features return a Status error.
"""

from hooks.fakes.kubernetes.api import KubernetesApi
from hooks.fakes.kubernetes.kubeconfig import kubeconfig

__all__ = ["KubernetesApi", "kubeconfig"]
