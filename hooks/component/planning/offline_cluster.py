"""Stands in for the cluster in an offline render: the built-in kinds of Kubernetes, and objects from files."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence

from hooks.component.controllers.lookups import api_resources
from hooks.component.engine.read.definitions import Definition, Scope, read_definition
from hooks.component.engine.read.manifest import Manifest
from hooks.component.render.fault import BadInput
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.resources import Resource, Resources

_BUILT_IN = {
    "v1": "ConfigMap Endpoints Event LimitRange *Namespace *Node *PersistentVolume PersistentVolumeClaim Pod "
    "PodTemplate ReplicationController ResourceQuota Secret Service ServiceAccount",
    "admissionregistration.k8s.io/v1": "*MutatingAdmissionPolicy *MutatingAdmissionPolicyBinding "
    "*MutatingWebhookConfiguration *ValidatingAdmissionPolicy *ValidatingAdmissionPolicyBinding "
    "*ValidatingWebhookConfiguration",
    "apiextensions.k8s.io/v1": "*CustomResourceDefinition",
    "apiregistration.k8s.io/v1": "*APIService",
    "apps/v1": "ControllerRevision DaemonSet Deployment ReplicaSet StatefulSet",
    "autoscaling/v2": "HorizontalPodAutoscaler",
    "autoscaling/v1": "HorizontalPodAutoscaler",
    "batch/v1": "CronJob Job",
    "certificates.k8s.io/v1": "*CertificateSigningRequest",
    "coordination.k8s.io/v1": "Lease",
    "core.cs.sap.com/v1alpha1": "Blueprint BlueprintVersion Component",
    "discovery.k8s.io/v1": "EndpointSlice",
    "events.k8s.io/v1": "Event",
    "flowcontrol.apiserver.k8s.io/v1": "*FlowSchema *PriorityLevelConfiguration",
    "networking.k8s.io/v1": "*IPAddress Ingress *IngressClass NetworkPolicy *ServiceCIDR",
    "node.k8s.io/v1": "*RuntimeClass",
    "policy/v1": "PodDisruptionBudget",
    "rbac.authorization.k8s.io/v1": "*ClusterRole *ClusterRoleBinding Role RoleBinding",
    "resource.k8s.io/v1": "*DeviceClass ResourceClaim ResourceClaimTemplate *ResourceSlice",
    "scheduling.k8s.io/v1": "*PriorityClass",
    "storage.k8s.io/v1": "*CSIDriver *CSINode CSIStorageCapacity *StorageClass *VolumeAttachment "
    "*VolumeAttributesClass",
}
"""What Kubernetes 1.36 stores by default, and the kinds of the operator. Those with a star are in no Namespace."""
VERBS = frozenset({"create", "delete", "get", "list", "patch", "update", "watch"})
_REQUIREMENT = re.compile(r"!\s*([\w./-]+)|([\w./-]+)(?:\s*(==?|!=)\s*([\w.-]*)|\s+(in|notin)\s*\(([^()]*)\))?")


class OfflineCluster:
    """Serves the built-in kinds, those that the given objects define or have, and `api_versions`.

    An entry of `api_versions` is `group/version` or `group/version/Kind`. `home` is for objects without a Namespace.
    """

    def __init__(self, given: Sequence[Manifest], api_versions: Sequence[str], home: str) -> None:
        self._versions = {name for name in api_versions if name.islower()}
        known = [_resource(version, kind) for version, kinds in _BUILT_IN.items() for kind in kinds.split()]
        named = [_resource(*name.rsplit("/", 1)) for name in api_versions if name not in self._versions]
        self._kinds: dict[tuple[str, str], Resource] = {}
        for one in (*known, *_defined(given), *named, *(_resource(one.raw["apiVersion"], one.kind) for one in given)):
            self._kinds.setdefault((one.api_version, one.kind), one)
        self._objects: dict[tuple[str, str, str, str], Raw] = {}
        for item in given:
            namespace = (item.namespace or home) if self._kinds[item.raw["apiVersion"], item.kind].namespaced else ""
            self._objects[item.group, item.kind, namespace, item.name] = item.body(namespace)

    def api_resources(self) -> list[Raw]:
        empty = sorted(self._versions - {version for version, _ in self._kinds})
        return [*api_resources(self._kinds.values()), *({"GroupVersion": name, "APIResources": []} for name in empty)]

    def resources_for(self, rendered: Sequence[Manifest]) -> tuple[Resources, list[Resource]]:
        """Returns the kinds to validate with, and those among them that only a real cluster can confirm."""
        closed = {version.rpartition("/")[0] for version in _BUILT_IN}
        known = {*self._kinds, *((one.api_version, one.kind) for one in _defined(rendered))}
        used = {_resource(one.raw["apiVersion"], one.kind) for one in rendered}
        possible = (one for one in used if one.group not in closed or one.api_version in self._versions)
        assumed = sorted(one for one in possible if (one.api_version, one.kind) not in known)
        return Resources([*self._kinds.values(), *assumed]), assumed

    async def get(self, resource: Resource, namespace: str, name: str, _deadline: Deadline | None = None) -> Raw | None:
        return self._objects.get((resource.group, resource.kind, namespace, name))

    def look_up(self, subject: str, api_version: str, kind: str, namespace: str, which: str) -> Raw | list[Raw] | None:
        """Reads an `object` by name, or a `list` by label selector."""
        resource = self._kinds.get((api_version, kind))
        if resource is None:
            raise BadInput(f"the kind {kind} in {api_version} is not known: add --api-versions {api_version}/{kind}")
        namespace = namespace if resource.namespaced else ""
        if subject == "object":
            return self._objects.get((resource.group, kind, namespace, which))
        keys = sorted(key for key in self._objects if key[:2] == (resource.group, kind) and namespace in ("", key[2]))
        return [self._objects[key] for key in keys if selects(which, self._objects[key]["metadata"]["labels"])]


def _resource(api_version: str, starred: str) -> Resource:
    (group, _, version), kind = api_version.rpartition("/"), starred.removeprefix("*")
    stem = re.sub(r"(?<![aeou])y$", "ie", re.sub(r"ss$", "sse", kind.lower()))
    return Resource(group, version, kind, f"{stem.removesuffix('s')}s", kind == starred, VERBS)


def _defined(manifests: Sequence[Manifest]) -> Iterator[Resource]:
    for found in map(read_definition, manifests):
        if isinstance(found, Definition):
            kind = "*" * (found.scope is Scope.CLUSTER) + found.managed.kind
            yield from (_resource(f"{found.managed.group}/{version}", kind) for version in found.versions)


def selects(selector: str, labels: Mapping[str, str]) -> bool:
    def holds(requirement: str) -> bool:
        found = _REQUIREMENT.fullmatch(requirement.strip())
        if found is None:
            raise BadInput(f'"{selector}" is no label selector: write one such as app=web,tier in (a,b)')
        absent, key, sign, value, word, values = found.groups()
        if not (sign or word):
            return absent not in labels if absent else key in labels
        among = labels.get(key) in [one.strip() for one in (value if sign else values).split(",")]
        return among != (sign == "!=" or word == "notin")

    return not selector.strip() or all(map(holds, re.split(r",(?![^(]*\))", selector)))
