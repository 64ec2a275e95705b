"""The Kubernetes client of the webhooks (docs/decisions/0004)."""

from hooks.kube.client import Kube
from hooks.kube.config import Unusable, connect

__all__ = ["Kube", "Unusable", "connect"]
