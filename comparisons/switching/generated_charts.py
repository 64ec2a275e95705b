"""Generates small charts in two versions, with hooks, a test, a CRD and values from several places."""

from __future__ import annotations

import random

import yaml

from comparisons.switching.cases import Files, manifest
from comparisons.switching.generated_folders import RBAC, STORAGE
from tests.support.types import Object

CHART = "shop"
_RELEASE = "{{ .Release.Name }}"
_CHART_LABEL = '{{ .Chart.Name }}-{{ .Chart.Version | replace "+" "_" }}'
_VALUES = {"greeting": "default", "replicas": 1, "database": {"host": "default", "password": "example-default"}}


def widget_definition(namespace: str, version: int) -> Object:
    """Returns a CRD that no other case has. Each version has one more field."""
    fields = {f"field{number}": {"type": "string"} for number in range(version)}
    schema = {"openAPIV3Schema": {"type": "object", "properties": fields}}
    spec = {
        "group": f"{namespace}.example.org",
        "scope": "Namespaced",
        "names": {"kind": "Widget", "plural": "widgets"},
        "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}],
    }
    return manifest("apiextensions.k8s.io/v1", "CustomResourceDefinition", f"widgets.{spec['group']}", spec=spec)


def cluster_role(namespace: str) -> Object:
    return manifest(
        RBAC, "ClusterRole", f"{namespace}-added", rules=[{"nonResourceURLs": ["/version"], "verbs": ["get"]}]
    )


def small_chart(name: str) -> Files:
    return _files(name, "1.0.0", [manifest("v1", "ConfigMap", name)])


def generated_chart(seed: int, namespace: str, version: int, *, with_crd: bool, with_role: bool) -> Files:
    """All versions after the first have the same objects, apart from the ClusterRole."""
    rng = random.Random(f"chart {seed}")  # noqa: S311 - repeatable test data
    own = "only-in-first" if version == 1 else "only-in-second"
    data = {"values": "{{ toJson .Values | sha256sum }}", "greeting": "{{ .Values.greeting }}", own: "yes"}
    password = {"password": "{{ .Values.database.password | b64enc }}"}
    objects = [
        _labelled("v1", "ConfigMap", "settings", data=data | {"namespace": "{{ .Release.Namespace }}"}),
        _labelled("v1", "Secret", "login", data=password),
        _labelled("v1", "ConfigMap", own),
        _labelled("v1", "PersistentVolumeClaim", own, spec=STORAGE),
        _labelled("v1", "Service", "web", spec={"selector": {"app": _RELEASE}, "ports": [{"port": 80}]}),
        _labelled("apps/v1", "Deployment", "web", spec=_workload(rng.random() < 0.5)),
        _hook("install", "pre-install", "before-hook-creation"),
        _hook("migrate", rng.choice(("pre-upgrade", "post-install,post-upgrade")), "before-hook-creation"),
        _hook("notify", "post-upgrade", "before-hook-creation,hook-succeeded"),
        _hook("test", "test", "before-hook-creation,hook-succeeded"),
    ]
    prefix = rng.choice(("", "v"))
    if rng.random() < 0.5 and version == 1:
        objects.append(kept := _labelled("v1", "PersistentVolumeClaim", "kept", spec=STORAGE))
        kept["metadata"]["annotations"] = {"helm.sh/resource-policy": "keep"}
    files = _files(CHART, f"{prefix}{version}.0.0", objects + [cluster_role(namespace)] * with_role)
    crds = (
        {"crds/widgets.yaml": yaml.safe_dump(widget_definition(namespace, min(version, 2))).encode()}
        if with_crd
        else {}
    )
    return files | crds | {"values.yaml": yaml.safe_dump(_VALUES).encode()}


def _files(name: str, version: str, objects: list[Object]) -> Files:
    texts = {"Chart.yaml": yaml.safe_dump({"apiVersion": "v2", "name": name, "version": version})}
    for number, obj in enumerate(objects):
        text = yaml.safe_dump(obj, width=1000)
        texts[f"templates/{number}.yaml"] = text.replace("'{{ .Values.replicas }}'", "{{ .Values.replicas }}")
    return {path: text.encode() for path, text in texts.items()}


def _labelled(api_version: str, kind: str, name: str, **fields: object) -> Object:
    obj = manifest(api_version, kind, f"{_RELEASE}-{name}", **fields)
    obj["metadata"]["labels"] = {
        "helm.sh/chart": _CHART_LABEL,
        "app.kubernetes.io/managed-by": "{{ .Release.Service }}",
    }
    return obj


def _workload(has_replicas: bool) -> Object:
    labels = {"app": _RELEASE, "helm.sh/chart": _CHART_LABEL}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": "app:1"}]}}
    replicas = {"replicas": "{{ .Values.replicas }}"} if has_replicas else {}
    return {"selector": {"matchLabels": {"app": _RELEASE}}, "template": template, **replicas}


def _hook(name: str, events: str, deletion: str) -> Object:
    pod = {"restartPolicy": "Never", "containers": [{"name": "main", "image": "app:1"}]}
    hook = _labelled("batch/v1", "Job", name, spec={"template": {"spec": pod}})
    hook["metadata"]["annotations"] = {"helm.sh/hook": events, "helm.sh/hook-delete-policy": deletion}
    return hook
