"""A small Kubernetes API in memory, for trying and testing the operator without a cluster. kubectl works with it.

It has no access control, so serve it on loopback only. Requests for unsupported features return a Status error.
"""

from hooks.local.kubernetes.api import KubernetesApi
from hooks.local.kubernetes.kubeconfig import kubeconfig

__all__ = ["KubernetesApi", "kubeconfig"]
