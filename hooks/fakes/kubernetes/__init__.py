"""A small Kubernetes API in memory, for local mode and tests. kubectl works with it. Start with `api`.

Every caller is the administrator, so serve it on loopback only. RBAC applies to the users whom a caller impersonates.
Requests for unsupported features return a Status error.
"""

from importlib import import_module
from typing import TYPE_CHECKING

from hooks.fakes.kubernetes.kubeconfig import kubeconfig

if TYPE_CHECKING:
    from hooks.fakes.kubernetes.api import KubernetesApi

__all__ = ["KubernetesApi", "kubeconfig"]


def __getattr__(name: str) -> object:
    """Imports the server at its first use, because the command `check` needs only the validation of objects."""
    if name != "KubernetesApi":
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    return import_module(f"{__name__}.api").KubernetesApi
