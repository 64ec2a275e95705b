"""The built-in kinds for network, storage, access, policies and extensions of the API."""

from __future__ import annotations

from uuid import UUID

from hooks.local.kubernetes.kinds.notation import (
    ATOMIC,
    FREE,
    STATUS,
    TEXT,
    TEXTS,
    WHOLE,
    fields,
    kind,
    listed,
    named,
    needs,
    otherwise,
    record,
    total,
    value,
)
from hooks.local.kubernetes.kinds.pods import CLAIM
from hooks.local.kubernetes.kinds.resources import Column, Resource
from hooks.local.kubernetes.kinds.table import AGE
from hooks.local.kubernetes.objects import Object, metadata

CREATED = Column("Created At", "date", lambda obj, now: metadata(obj).get("creationTimestamp"))


def cluster_kinds() -> list[Resource]:
    return [*_network(), *_storage(), *_access(), *_policies(), *_extensions()]


def _network() -> list[Resource]:
    port = fields("appProtocol name", "nodePort", free="targetPort", port=WHOLE, protocol=otherwise("TCP", TEXT))
    service = fields(
        "clusterIP externalName externalTrafficPolicy internalTrafficPolicy ipFamilyPolicy loadBalancerClass"
        " loadBalancerIP sessionAffinity trafficDistribution",
        "healthCheckNodePort",
        "allocateLoadBalancerNodePorts publishNotReadyAddresses",
        "clusterIPs externalIPs ipFamilies loadBalancerSourceRanges sessionAffinityConfig",
        ports=listed(port, "port", "protocol"),
        selector={**TEXTS, "x-kubernetes-map-type": "atomic"},
        type=otherwise("ClusterIP", TEXT),
    )
    ingress = fields("ingressClassName", free="defaultBackend rules tls")
    service_columns = (
        value("Type", ".spec.type"),
        value("Cluster-IP", ".spec.clusterIP"),
        value("External-IP", ".status.loadBalancer.ingress[*].ip"),
        value("Port(s)", ".spec.ports[*].port"),
        AGE,
    )
    ingress_columns = (
        value("Class", ".spec.ingressClassName"),
        value("Hosts", ".spec.rules[*].host", "*"),
        value("Address", ".status.loadBalancer.ingress[*].ip", ""),
        AGE,
    )
    group = "networking.k8s.io/v1"
    return [
        kind(
            "v1",
            "Service",
            "svc",
            record(spec=service, status=STATUS),
            service_columns,
            write=_with_address,
            categories=("all",),
            generations=False,
        ),
        kind(
            "v1",
            "Endpoints",
            "ep",
            fields(free="subsets"),
            (value("Endpoints", ".subsets[*].addresses[*].ip"), AGE),
            plural="endpoints",
            generations=False,
        ),
        kind(group, "Ingress", "ing", record(spec=ingress, status=STATUS), ingress_columns, plural="ingresses"),
        kind(
            group,
            "IngressClass",
            "",
            record(spec=fields("controller", free="parameters")),
            (value("Controller", ".spec.controller"), AGE),
            plural="ingressclasses",
            namespaced=False,
        ),
        kind(
            group,
            "NetworkPolicy",
            "netpol",
            record(spec=fields(free="egress ingress policyTypes", podSelector=ATOMIC)),
            (value("Pod-Selector", ".spec.podSelector.matchLabels"), AGE),
            plural="networkpolicies",
        ),
    ]


def _with_address(service: Object) -> Object:
    """Gives a Service its cluster IP, which follows from its UID."""
    spec = service.get("spec") or {}
    if spec.get("clusterIP") or spec.get("type") == "ExternalName":
        return service
    number = UUID(metadata(service)["uid"]).int
    address = f"10.96.{number % 256}.{number // 256 % 254 + 1}"
    return {**service, "spec": {**spec, "clusterIP": address, "clusterIPs": [address]}}


def _storage() -> list[Resource]:
    volume = {**fields("persistentVolumeReclaimPolicy storageClassName volumeMode", free="capacity claimRef"), **FREE}
    claim_columns = (
        value("Status", ".status.phase"),
        value("Volume", ".spec.volumeName", ""),
        value("Capacity", ".status.capacity.storage", ""),
        value("Access Modes", ".status.accessModes[*]", ""),
        value("StorageClass", ".spec.storageClassName", ""),
        AGE,
    )
    volume_columns = (
        value("Capacity", ".spec.capacity.storage"),
        value("Access Modes", ".spec.accessModes[*]"),
        value("Reclaim Policy", ".spec.persistentVolumeReclaimPolicy"),
        value("Status", ".status.phase"),
        value("Claim", ".spec.claimRef.name", ""),
        value("StorageClass", ".spec.storageClassName", ""),
        AGE,
    )
    storage_class = fields(
        "provisioner reclaimPolicy volumeBindingMode",
        flags="allowVolumeExpansion",
        free="allowedTopologies mountOptions",
        parameters=TEXTS,
    )
    class_columns = (
        value("Provisioner", ".provisioner"),
        value("ReclaimPolicy", ".reclaimPolicy", "Delete"),
        value("VolumeBindingMode", ".volumeBindingMode", "Immediate"),
        value("AllowVolumeExpansion", ".allowVolumeExpansion", "false"),
        AGE,
    )
    return [
        kind(
            "v1",
            "PersistentVolumeClaim",
            "pvc",
            needs("spec", record(spec=CLAIM, status=STATUS)),
            claim_columns,
            fixed="spec.accessModes spec.storageClassName spec.volumeMode",
            generations=False,
            returns_deleted=True,
        ),
        kind(
            "v1",
            "PersistentVolume",
            "pv",
            record(spec=volume, status=STATUS),
            volume_columns,
            generations=False,
            returns_deleted=True,
            namespaced=False,
        ),
        kind(
            "storage.k8s.io/v1",
            "StorageClass",
            "sc",
            storage_class,
            class_columns,
            plural="storageclasses",
            fixed="provisioner parameters reclaimPolicy volumeBindingMode",
            generations=False,
            namespaced=False,
        ),
    ]


def _access() -> list[Resource]:
    group, lists = (
        "rbac.authorization.k8s.io/v1",
        ("apiGroups", "nonResourceURLs", "resourceNames", "resources", "verbs"),
    )
    rules = listed(record(**dict.fromkeys(lists, listed(TEXT))))
    binding = record(roleRef=fields("apiGroup kind name"), subjects=listed(fields("apiGroup kind name namespace")))
    columns = (value("Role", ".roleRef.name"), AGE)
    return [
        kind(group, "Role", "", record(rules=rules), (CREATED,), generations=False),
        kind(
            group,
            "ClusterRole",
            "",
            record(rules=rules, aggregationRule=FREE),
            (CREATED,),
            generations=False,
            namespaced=False,
        ),
        kind(group, "RoleBinding", "", binding, columns, fixed="roleRef", generations=False),
        kind(group, "ClusterRoleBinding", "", binding, columns, fixed="roleRef", generations=False, namespaced=False),
    ]


def _policies() -> list[Resource]:
    budget = fields("unhealthyPodEvictionPolicy", free="maxUnavailable minAvailable", selector=ATOMIC)
    budget_columns = (
        value("Min Available", ".spec.minAvailable", "N/A"),
        value("Max Unavailable", ".spec.maxUnavailable", "N/A"),
        total("Allowed Disruptions", ".status.disruptionsAllowed"),
        AGE,
    )
    scaler = fields(numbers="maxReplicas minReplicas", free="behavior metrics scaleTargetRef")
    scaler_columns = (
        value("Reference", ".spec.scaleTargetRef.name"),
        total("MinPods", ".spec.minReplicas"),
        total("MaxPods", ".spec.maxReplicas"),
        total("Replicas", ".status.currentReplicas"),
        AGE,
    )
    priority = fields("description preemptionPolicy", "value", "globalDefault")
    return [
        kind("policy/v1", "PodDisruptionBudget", "pdb", record(spec=budget, status=STATUS), budget_columns),
        kind(
            "autoscaling/v2",
            "HorizontalPodAutoscaler",
            "hpa",
            record(spec=scaler, status=STATUS),
            scaler_columns,
            categories=("all",),
            generations=False,
        ),
        kind(
            "scheduling.k8s.io/v1",
            "PriorityClass",
            "pc",
            priority,
            (total("Value", ".value"), value("Global-Default", ".globalDefault", "false"), AGE),
            plural="priorityclasses",
            fixed="value",
            namespaced=False,
        ),
        kind(
            "node.k8s.io/v1",
            "RuntimeClass",
            "",
            fields("handler", free="overhead scheduling"),
            (value("Handler", ".handler"), AGE),
            plural="runtimeclasses",
            fixed="handler",
            generations=False,
            namespaced=False,
        ),
    ]


def _extensions() -> list[Resource]:
    webhook = fields(
        "failurePolicy matchPolicy name reinvocationPolicy sideEffects",
        "timeoutSeconds",
        free="admissionReviewVersions clientConfig rules",
        matchConditions=named("name"),
        namespaceSelector=ATOMIC,
        objectSelector=ATOMIC,
    )
    hooks, hook_columns = record(webhooks=listed(webhook, "name")), (total("Webhooks", ".webhooks[*].name"), AGE)
    service = fields(
        "caBundle group version",
        "groupPriorityMinimum versionPriority",
        "insecureSkipTLSVerify",
        service=fields("name namespace", "port"),
    )
    service_columns = (
        value("Service", ".spec.service.name", "Local"),
        value("Available", '.status.conditions[?(@.type=="Available")].status', "Unknown"),
        AGE,
    )
    group = "admissionregistration.k8s.io/v1"
    return [
        kind(group, "ValidatingWebhookConfiguration", "", hooks, hook_columns, namespaced=False),
        kind(group, "MutatingWebhookConfiguration", "", hooks, hook_columns, namespaced=False),
        kind(
            "apiregistration.k8s.io/v1",
            "APIService",
            "",
            record(spec=service, status=STATUS),
            service_columns,
            generations=False,
            namespaced=False,
        ),
    ]
