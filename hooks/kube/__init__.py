"""The Kubernetes client of the webhooks (docs/design.md#http)."""

from hooks.kube.client import Kube
from hooks.kube.config import Unusable, connect

__all__ = ["Kube", "Unusable", "connect"]
