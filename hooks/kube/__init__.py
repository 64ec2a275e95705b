"""The client for the Kubernetes API. It has no watches, because Metacontroller does the watching.

The operators and commands create it with `config.connect`. Start with `client`, for the operator's own kinds, or with
`dynamic`, for objects of any kind.

A watch would repeat Metacontroller's cache in each replica of the webhooks.
"""

from hooks.kube.client import KubeClient
from hooks.kube.config import connect
from hooks.kube.kubeconfig import KubeconfigError

__all__ = ["KubeClient", "KubeconfigError", "connect"]
