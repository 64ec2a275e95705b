"""The kinds that the operator treats specially, and which kinds a managed type covers."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, Literal

from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.names import GROUP

if TYPE_CHECKING:  # the render worker uses this module, and pydantic would add 11 MB to each
    from hooks.common.kube_types.keys import Key
    from hooks.component.model.status import ManagedType

NAMESPACE = ("", "Namespace")
CRD = ("apiextensions.k8s.io", "CustomResourceDefinition")
API_SERVICE = ("apiregistration.k8s.io", "APIService")
COMPONENT_KIND, BLUEPRINT_KIND = (GROUP, "Component"), (GROUP, "Blueprint")
FLUX_SOURCE_GROUP = "source.toolkit.fluxcd.io"
CONFIG_MAP, SECRET = ("", "ConfigMap"), ("", "Secret")
DEPLOYMENT, STATEFUL_SET, DAEMON_SET = ("apps", "Deployment"), ("apps", "StatefulSet"), ("apps", "DaemonSet")
SERVING_KINDS = frozenset({DEPLOYMENT, STATEFUL_SET, DAEMON_SET})
"""The workloads whose Pods keep running, and are replaced when their template changes."""
SERVICE, SERVICE_ACCOUNT = ("", "Service"), ("", "ServiceAccount")
RBAC_GROUP = "rbac.authorization.k8s.io"
BINDING_KINDS = frozenset({(RBAC_GROUP, "RoleBinding"), (RBAC_GROUP, "ClusterRoleBinding")})
HPA = ("autoscaling", "HorizontalPodAutoscaler")
STORAGE_CLASS = ("storage.k8s.io", "StorageClass")
PVC = ("", "PersistentVolumeClaim")
FIREWALL_RULE = ("arubacloud.com", "SecurityRule")
PERMISSION_KINDS = (FIREWALL_RULE, ("arubacloud.com", "DBaaSGrant"))
PROJECT = ("arubacloud.com", "Project")
"""It counts as data only because of the objects inside it, which a kind description cannot say."""
JOB, POD = ("batch", "Job"), ("", "Pod")
RUN_KINDS = frozenset({JOB, POD})
"""Kinds whose objects run to completion."""
POD_METADATA = frozenset({"annotations", "podAnnotations"})
"""The fields below `spec` that are copied to Pods, in workloads and in the custom objects of operators."""


def is_custom(key: Key) -> bool:
    return "." in key.group and not key.group.endswith(".k8s.io")


def deletes_pvcs(obj: Raw, when: Literal["whenDeleted", "whenScaled"]) -> bool:
    """Says whether the object is a StatefulSet whose PVCs Kubernetes deletes in this case."""
    spec = obj.get("spec") if (obj["apiVersion"].rpartition("/")[0], obj["kind"]) == STATEFUL_SET else None
    policy = dig(spec, "persistentVolumeClaimRetentionPolicy", when)
    return bool(dig(spec, "volumeClaimTemplates") and policy == "Delete")


def has_ttl(job: Raw) -> bool:
    return dig(job, "spec", "ttlSecondsAfterFinished") is not None


def covers_kind(managed_types: Iterable[ManagedType], group: str, version: str, kind: str) -> bool:
    """Says whether one of the types covers this kind.

    `*` stands for any version, kind or group, and `*.example.com` for the groups below example.com.
    """
    for managed in managed_types:
        if managed.kind in ("*", kind) and managed.version in ("*", version) and _matches_group(managed.group, group):
            return True
    return False


def _matches_group(pattern: str, group: str) -> bool:
    if pattern in ("*", group):
        return True
    return pattern.startswith("*.") and "*" not in pattern[1:] and group.endswith(pattern[1:])


SHORT_NAMES = {
    NAMESPACE: "ns",
    DEPLOYMENT: "deploy",
    STATEFUL_SET: "sts",
    DAEMON_SET: "ds",
    JOB: "job",
    POD: "po",
    PVC: "pvc",
    SERVICE: "svc",
}
"""The names that kubectl also accepts for the kinds that `why` examines."""
