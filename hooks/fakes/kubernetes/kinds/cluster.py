"""The built-in kinds for network, storage, access, policies and extensions of the API."""

from functools import partial
from uuid import UUID

from hooks.fakes.kubernetes.kinds.builders import (
    ANY,
    ATOMIC,
    INTEGER,
    STATUS,
    TEXT,
    TEXT_MAP,
    column,
    default_to,
    fields,
    keyed_list,
    kind,
    list_of,
    record,
    required,
    sum_column,
)
from hooks.fakes.kubernetes.kinds.pods import PVC_SPEC
from hooks.fakes.kubernetes.kinds.resources import Column, Resource
from hooks.fakes.kubernetes.kinds.table import AGE
from hooks.fakes.kubernetes.kinds.volumes import check_claim_size, normalize_claim
from hooks.fakes.kubernetes.objects import Object, metadata

CREATED_AT = Column("Created At", "date", lambda obj, now: metadata(obj).get("creationTimestamp"))
_plain_cluster_kind = partial(kind, namespaced=False, generations=False)
"""Returns a cluster-scoped kind whose objects have no generation."""


def cluster_kinds() -> list[Resource]:
    return [*_network_kinds(), *_storage_kinds(), *_rbac_kinds(), *_policy_kinds(), *_extension_kinds()]


def _network_kinds() -> list[Resource]:
    port = fields("appProtocol name", "nodePort", untyped="targetPort", port=INTEGER, protocol=default_to("TCP", TEXT))
    service = fields(
        "clusterIP externalName externalTrafficPolicy internalTrafficPolicy ipFamilyPolicy loadBalancerClass"
        " loadBalancerIP sessionAffinity trafficDistribution",
        "healthCheckNodePort",
        "allocateLoadBalancerNodePorts publishNotReadyAddresses",
        "clusterIPs externalIPs ipFamilies loadBalancerSourceRanges sessionAffinityConfig",
        ports=list_of(port, "port", "protocol"),
        selector={**TEXT_MAP, "x-kubernetes-map-type": "atomic"},
        type=default_to("ClusterIP", TEXT),
    )
    ingress = fields("ingressClassName", untyped="defaultBackend rules tls")
    service_columns = (
        column("Type", ".spec.type"),
        column("Cluster-IP", ".spec.clusterIP"),
        column("External-IP", ".status.loadBalancer.ingress[*].ip"),
        column("Port(s)", ".spec.ports[*].port"),
        AGE,
    )
    ingress_columns = (
        column("Class", ".spec.ingressClassName"),
        column("Hosts", ".spec.rules[*].host", "*"),
        column("Address", ".status.loadBalancer.ingress[*].ip", ""),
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
            write=_with_cluster_ip,
            categories=("all",),
            generations=False,
        ),
        kind(
            "v1",
            "Endpoints",
            "ep",
            fields(untyped="subsets"),
            (column("Endpoints", ".subsets[*].addresses[*].ip"), AGE),
            plural="endpoints",
            generations=False,
        ),
        kind(group, "Ingress", "ing", record(spec=ingress, status=STATUS), ingress_columns),
        kind(
            group,
            "IngressClass",
            "",
            record(spec=fields("controller", untyped="parameters")),
            (column("Controller", ".spec.controller"), AGE),
            namespaced=False,
        ),
        kind(
            group,
            "NetworkPolicy",
            "netpol",
            record(spec=fields(untyped="egress ingress policyTypes", podSelector=ATOMIC)),
            (column("Pod-Selector", ".spec.podSelector.matchLabels"), AGE),
        ),
    ]


def _with_cluster_ip(service: Object) -> Object:
    """Gives a Service its cluster IP, which follows from its UID."""
    spec = service.get("spec") or {}
    if spec.get("clusterIP") or spec.get("type") == "ExternalName":
        return service
    number = UUID(metadata(service)["uid"]).int
    address = f"10.96.{number % 256}.{number // 256 % 254 + 1}"
    return {**service, "spec": {**spec, "clusterIP": address, "clusterIPs": [address]}}


def _storage_kinds() -> list[Resource]:
    volume = {**fields("persistentVolumeReclaimPolicy storageClassName volumeMode", untyped="capacity claimRef"), **ANY}
    pvc_columns = (
        column("Status", ".status.phase"),
        column("Volume", ".spec.volumeName", ""),
        column("Capacity", ".status.capacity.storage", ""),
        column("Access Modes", ".status.accessModes[*]", ""),
        column("StorageClass", ".spec.storageClassName", ""),
        AGE,
    )
    volume_columns = (
        column("Capacity", ".spec.capacity.storage"),
        column("Access Modes", ".spec.accessModes[*]"),
        column("Reclaim Policy", ".spec.persistentVolumeReclaimPolicy"),
        column("Status", ".status.phase"),
        column("Claim", ".spec.claimRef.name", ""),
        column("StorageClass", ".spec.storageClassName", ""),
        AGE,
    )
    untyped = "allowedTopologies mountOptions"
    text_fields = "provisioner reclaimPolicy volumeBindingMode"
    storage_class = fields(text_fields, flags="allowVolumeExpansion", untyped=untyped, parameters=TEXT_MAP)
    class_columns = (
        column("Provisioner", ".provisioner"),
        column("ReclaimPolicy", ".reclaimPolicy", "Delete"),
        column("VolumeBindingMode", ".volumeBindingMode", "Immediate"),
        column("AllowVolumeExpansion", ".allowVolumeExpansion", "false"),
        AGE,
    )
    return [
        kind(
            "v1",
            "PersistentVolumeClaim",
            "pvc",
            required("spec", record(spec=PVC_SPEC, status=STATUS)),
            pvc_columns,
            frozen="spec.accessModes spec.storageClassName spec.volumeMode",
            also_check=check_claim_size,
            normalize=normalize_claim,
            generations=False,
            returns_deleted=True,
        ),
        _plain_cluster_kind(
            "v1", "PersistentVolume", "pv", record(spec=volume, status=STATUS), volume_columns, returns_deleted=True
        ),
        _plain_cluster_kind(
            "storage.k8s.io/v1",
            "StorageClass",
            "sc",
            storage_class,
            class_columns,
            frozen="provisioner parameters reclaimPolicy volumeBindingMode",
        ),
    ]


def _rbac_kinds() -> list[Resource]:
    group = "rbac.authorization.k8s.io/v1"
    lists = ("apiGroups", "nonResourceURLs", "resourceNames", "resources", "verbs")
    rules = list_of(record(**dict.fromkeys(lists, list_of(TEXT))))
    binding = record(roleRef=fields("apiGroup kind name"), subjects=list_of(fields("apiGroup kind name namespace")))
    columns = (column("Role", ".roleRef.name"), AGE)
    return [
        kind(group, "Role", "", record(rules=rules), (CREATED_AT,), generations=False),
        _plain_cluster_kind(group, "ClusterRole", "", record(rules=rules, aggregationRule=ANY), (CREATED_AT,)),
        kind(group, "RoleBinding", "", binding, columns, frozen="roleRef", generations=False),
        _plain_cluster_kind(group, "ClusterRoleBinding", "", binding, columns, frozen="roleRef"),
    ]


def _policy_kinds() -> list[Resource]:
    budget = fields("unhealthyPodEvictionPolicy", untyped="maxUnavailable minAvailable", selector=ATOMIC)
    budget_columns = (
        column("Min Available", ".spec.minAvailable", "N/A"),
        column("Max Unavailable", ".spec.maxUnavailable", "N/A"),
        sum_column("Allowed Disruptions", ".status.disruptionsAllowed"),
        AGE,
    )
    scaler = fields(numbers="maxReplicas minReplicas", untyped="behavior metrics scaleTargetRef")
    scaler_columns = (
        column("Reference", ".spec.scaleTargetRef.name"),
        sum_column("MinPods", ".spec.minReplicas"),
        sum_column("MaxPods", ".spec.maxReplicas"),
        sum_column("Replicas", ".status.currentReplicas"),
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
            (sum_column("Value", ".value"), column("Global-Default", ".globalDefault", "false"), AGE),
            frozen="value",
            namespaced=False,
        ),
        _plain_cluster_kind(
            "node.k8s.io/v1",
            "RuntimeClass",
            "",
            fields("handler", untyped="overhead scheduling"),
            (column("Handler", ".handler"), AGE),
            frozen="handler",
        ),
    ]


def _extension_kinds() -> list[Resource]:
    webhook = fields(
        "failurePolicy matchPolicy name reinvocationPolicy sideEffects",
        "timeoutSeconds",
        untyped="admissionReviewVersions clientConfig rules",
        matchConditions=keyed_list("name"),
        namespaceSelector=ATOMIC,
        objectSelector=ATOMIC,
    )
    hooks, hook_columns = record(webhooks=list_of(webhook, "name")), (sum_column("Webhooks", ".webhooks[*].name"), AGE)
    reference = fields("name namespace", "port")
    priorities = "groupPriorityMinimum versionPriority"
    service = fields("caBundle group version", priorities, "insecureSkipTLSVerify", service=reference)
    available = column("Available", '.status.conditions[?(@.type=="Available")].status', "Unknown")
    service_columns = (column("Service", ".spec.service.name", "Local"), available, AGE)
    group = "admissionregistration.k8s.io/v1"
    return [
        kind(group, "ValidatingWebhookConfiguration", "", hooks, hook_columns, namespaced=False),
        kind(group, "MutatingWebhookConfiguration", "", hooks, hook_columns, namespaced=False),
        _plain_cluster_kind(
            "apiregistration.k8s.io/v1", "APIService", "", record(spec=service, status=STATUS), service_columns
        ),
    ]
