"""The objects that the drills commit. Most name no Namespace, because each run of a drill has its own."""

from __future__ import annotations

from copy import deepcopy

from hooks.component.model.names import APPLY_ORDER, HOOK
from hooks.fakes.kubernetes.kinds.readiness import FAILED, READY_AFTER
from tests.e2e.controlplane.kubelet import NEEDS_CONFIG_MAP
from tests.support.types import Object

BAD = "bad"
"""The tag of an image whose containers crash."""
ADMISSION = "admissionregistration.k8s.io/v1"
CLUSTER_SCOPED = (
    "APIService",
    "CustomResourceDefinition",
    "Namespace",
    "ValidatingAdmissionPolicy",
    "ValidatingAdmissionPolicyBinding",
    "ValidatingWebhookConfiguration",
)


def manifest(api_version: str, kind: str, name: str, **fields: object) -> Object:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields}


def in_namespace(obj: Object, namespace: str) -> Object:
    """Returns a copy of a namespaced object with this Namespace as its default, and any other object unchanged."""
    if obj["kind"] in CLUSTER_SCOPED:
        return obj
    return obj | {"metadata": {"namespace": namespace} | obj["metadata"]}


def in_wave(obj: Object, wave: int) -> Object:
    """Returns a copy of the object for this apply wave. Flux ignores the annotation."""
    return annotated(obj, APPLY_ORDER, str(wave))


def image(tag: str) -> str:
    return f"example.org/app:{tag}"


def pod_spec(tag: str) -> Object:
    container = {"name": "main", "image": image(tag), "resources": {"limits": {"memory": "128Mi"}}}
    return {"containers": [container]}


def deployment(name: str, tag: str = "1", *, config: Object | None = None, ready_after: str = "0s") -> Object:
    """Returns a Deployment with one Pod, which cannot start without the ConfigMap `config`."""
    annotations = {READY_AFTER: FAILED if tag == BAD else ready_after}
    pod = pod_spec(tag)
    if config:
        config_name = config["metadata"]["name"]
        annotations[NEEDS_CONFIG_MAP] = config_name
        pod["containers"][0]["envFrom"] = [{"configMapRef": {"name": config_name}}]
    template = {"metadata": {"labels": {"app": name}, "annotations": annotations}, "spec": pod}
    spec = {"replicas": 1, "selector": {"matchLabels": {"app": name}}, "template": template}
    return manifest("apps/v1", "Deployment", name, spec=spec)


def with_other_selector(workload: Object) -> Object:
    """Returns a copy of the workload that the API server refuses as an update, because the selector is immutable."""
    changed = deepcopy(workload)
    changed["spec"]["selector"]["matchLabels"]["tier"] = "new"
    changed["spec"]["template"]["metadata"]["labels"]["tier"] = "new"
    return changed


def stateful_set(name: str, tag: str = "1") -> Object:
    return deployment(name, tag) | {"kind": "StatefulSet"}


def hook(name: str, event: str, ends_after: str = "0s", needs: Object | None = None) -> Object:
    """Returns a Job that is a Helm hook. It fails at once if the ConfigMap `needs` is missing."""
    annotations = {READY_AFTER: ends_after} | ({NEEDS_CONFIG_MAP: needs["metadata"]["name"]} if needs else {})
    metadata = {"labels": {"app": name}, "annotations": annotations}
    template = {"metadata": metadata, "spec": pod_spec("1") | {"restartPolicy": "Never"}}
    job = manifest("batch/v1", "Job", name, spec={"template": template, "backoffLimit": 0})
    return annotated(job, HOOK, event)


def config_map(name: str, text: str = "1") -> Object:
    return manifest("v1", "ConfigMap", name, data={"text": text})


def service(name: str, port: int = 80) -> Object:
    return manifest("v1", "Service", name, spec={"ports": [{"port": port}]})


def ingress(name: str) -> Object:
    backend = {"service": {"name": name, "port": {"number": 80}}}
    return manifest("networking.k8s.io/v1", "Ingress", name, spec={"defaultBackend": backend})


def role_binding(name: str) -> Object:
    role = {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "view"}
    user = {"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": name}
    return manifest("rbac.authorization.k8s.io/v1", "RoleBinding", name, roleRef=role, subjects=[user])


def unbound_pvc(name: str) -> Object:
    spec = {"accessModes": ["ReadWriteOnce"], "storageClassName": "none", "resources": {"requests": {"storage": "1Gi"}}}
    return manifest("v1", "PersistentVolumeClaim", name, spec=spec)


def default_deny() -> Object:
    spec = {"podSelector": {}, "policyTypes": ["Ingress", "Egress"]}
    return manifest("networking.k8s.io/v1", "NetworkPolicy", "default-deny", spec=spec)


def allow_policy(app: str) -> Object:
    spec = {"podSelector": {"matchLabels": {"app": app}}, "policyTypes": ["Ingress"], "ingress": [{}]}
    return manifest("networking.k8s.io/v1", "NetworkPolicy", f"allow-{app}", spec=spec)


def tight_limit_range() -> Object:
    """Returns a LimitRange that refuses all Pods of the drills."""
    return manifest("v1", "LimitRange", "tight", spec={"limits": [{"type": "Container", "max": {"memory": "64Mi"}}]})


def quota(name: str, **hard: int) -> Object:
    return manifest("v1", "ResourceQuota", name, spec={"hard": {key: str(count) for key, count in hard.items()}})


def unreachable_webhook(namespace: str, *resources: str) -> Object:
    """Returns a webhook whose Service does not exist. It refuses all writes of these resources in one Namespace."""
    webhook = {
        "name": "check.example.org",
        "admissionReviewVersions": ["v1"],
        "sideEffects": "None",
        "failurePolicy": "Fail",
        "clientConfig": {"service": {"namespace": namespace, "name": "missing"}},
        "namespaceSelector": _selector_of(namespace),
        "rules": [_write_rule(*resources)],
    }
    return manifest(ADMISSION, "ValidatingWebhookConfiguration", namespace, webhooks=[webhook])


def denying_policy(namespace: str, *resources: str) -> tuple[Object, Object]:
    """Returns an admission policy and its binding, which refuse all writes of these resources in one Namespace."""
    constraints = {"namespaceSelector": _selector_of(namespace), "resourceRules": [_write_rule(*resources)]}
    policy_spec = {"matchConstraints": constraints, "validations": [{"expression": "false"}]}
    binding_spec = {"policyName": namespace, "validationActions": ["Deny"]}
    policy = manifest(ADMISSION, "ValidatingAdmissionPolicy", namespace, spec=policy_spec)
    binding = manifest(ADMISSION, "ValidatingAdmissionPolicyBinding", namespace, spec=binding_spec)
    return policy, binding


def unreachable_api(namespace: str) -> Object:
    """Returns an aggregated API whose Service does not exist."""
    group = _group_of(namespace)
    spec = {
        "group": group,
        "version": "v1",
        "groupPriorityMinimum": 100,
        "versionPriority": 100,
        "service": {"namespace": namespace, "name": "missing"},
    }
    return manifest("apiregistration.k8s.io/v1", "APIService", f"v1.{group}", spec=spec)


def widget_crd(namespace: str, *fields: str) -> Object:
    """Returns a CRD whose spec has only these string fields. Its group is named after the Namespace."""
    group = _group_of(namespace)
    spec_schema = {"type": "object", "properties": {field: {"type": "string"} for field in fields}}
    schema = {"openAPIV3Schema": {"type": "object", "properties": {"spec": spec_schema}}}
    spec = {
        "group": group,
        "names": {"kind": "Widget", "plural": "widgets"},
        "scope": "Namespaced",
        "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}],
    }
    return manifest("apiextensions.k8s.io/v1", "CustomResourceDefinition", f"widgets.{group}", spec=spec)


def widget(namespace: str, **spec: str) -> Object:
    return manifest(f"{_group_of(namespace)}/v1", "Widget", "widget", spec=spec)


def annotated(obj: Object, name: str, value: str) -> Object:
    copy = deepcopy(obj)
    copy["metadata"].setdefault("annotations", {})[name] = value
    return copy


def _group_of(namespace: str) -> str:
    return f"{namespace}.example.org"


def _selector_of(namespace: str) -> Object:
    return {"matchLabels": {"kubernetes.io/metadata.name": namespace}}


def _write_rule(*resources: str) -> Object:
    return {
        "apiGroups": ["", "apps"],
        "apiVersions": ["v1"],
        "operations": ["CREATE", "UPDATE"],
        "resources": list(resources),
    }
