"""The Kubernetes client of the webhooks (docs/design.md#http)."""

from hooks.kube.client import KubeClient
from hooks.kube.config import KubeconfigError, connect

__all__ = ["KubeClient", "KubeconfigError", "connect"]
