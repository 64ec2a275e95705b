"""The client for the Kubernetes API. It has no watches, because Metacontroller does the watching.

The operators and commands connect with `config.connect`. Start with `client`, for objects of any kind.
`own_kinds` is its view of an operator's own API group. The previews implement `interface`.

A watch would repeat Metacontroller's cache in each replica of the webhooks.

The client is our own because it limits the memory that a response can take, also from a tenant's own cluster. The
library lightkube has no such limit. Only the commands support `exec` plugins in a kubeconfig.
"""

from hooks.kube.client import KubeClient
from hooks.kube.config import connect
from hooks.kube.kubeconfig import KubeconfigError

__all__ = ["KubeClient", "KubeconfigError", "connect"]
