"""Writes the chart of a history."""

from __future__ import annotations

import json

import yaml

from comparisons.histories.generator import (
    ALWAYS,
    FIRST_VALUE,
    IF_MISSING,
    RUNNING_KINDS,
    ChartObject,
    History,
    in_steps,
)
from hooks.fakes.kubernetes.kinds.readiness import READY_AFTER
from tests.e2e.controlplane.kubelet import EXIT_CODE
from tests.support.component.user import crd_manifest
from tests.support.types import Object

COMPARED_LABEL, TEXT_KEY = "example.org/compared", "example.org/text"
"""Each object has the label, and its content in the annotation TEXT_KEY."""
RESOURCE_POLICY, DELETE_POLICY = "helm.sh/resource-policy", "helm.sh/hook-delete-policy"
# Each step writes its number into one of these values.
DEFINE_STEP = "{{- $step := max .Values.files .Values.values | int }}\n"
VERSIONS = {
    "Job": "batch/v1",
    "Deployment": "apps/v1",
    "StatefulSet": "apps/v1",
    "Widget": "{{ .Release.Namespace }}.example.org/v1",
}


def files_of(history: History, namespace: str, number: int) -> dict[str, str]:
    """`number` is the last step that has changed the files. Each Namespace has its own API group."""
    files = {
        "Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}\n",
        "values.yaml": f"{{files: {number}, values: 0}}\n",
        **{f"templates/{at}.yaml": _template(item) for at, item in enumerate(history.objects)},
    }
    if history.broken_steps:
        is_broken = in_steps(history.broken_steps)
        files["templates/check.yaml"] = DEFINE_STEP + f'{{{{ if {is_broken} }}}}{{{{ fail "broken" }}}}{{{{ end }}}}\n'
    if history.has_crds:
        files["crds/widgets.yaml"] = crd_manifest(f"{namespace}.example.org")
    return files


def _template(item: ChartObject) -> str:
    found = f'lookup "v1" "{item.kind}" .Release.Namespace "{item.name}"'
    text = f'{found} | dig "metadata" "annotations" "{TEXT_KEY}" $step' if item.text == FIRST_VALUE else item.text
    lines = [
        f"{{{{- $text := {text} | toString }}}}",
        *([f"{{{{- $code := {in_steps(item.fails)} | ternary 1 0 }}}}"] if item.fails else []),
        yaml.safe_dump(_manifest(item), default_flow_style=None, sort_keys=False, width=1000).rstrip(),
    ]
    if item.when != ALWAYS:
        lines = [f"{{{{- if {f'not ({found})' if item.when == IF_MISSING else item.when} }}}}", *lines, "{{- end }}"]
    return DEFINE_STEP + "\n".join(lines) + "\n"


def _manifest(item: ChartObject) -> Object:
    annotations = {
        TEXT_KEY: "{{ $text }}",
        "helm.sh/hook": ",".join(item.events),
        "helm.sh/hook-weight": "" if item.weight is None else json.dumps(item.weight),
        DELETE_POLICY: ",".join(item.policies),
        RESOURCE_POLICY: "keep" if item.keep else "",
        **(_behaviour(item) if item.kind == "Pod" else {}),
    }
    annotations = {key: value for key, value in annotations.items() if value}
    meta = {"name": item.name, "labels": {COMPARED_LABEL: "yes"}, "annotations": annotations}
    return {"apiVersion": VERSIONS.get(item.kind, "v1"), "kind": item.kind, "metadata": meta, **_body(item)}


def _body(item: ChartObject) -> Object:
    pod = {
        "containers": [{"name": "main", "image": "example.org/app:1"}],
        "restartPolicy": "Never" if item.kind in RUNNING_KINDS else "Always",
    }
    template = {"metadata": {"labels": {"app": item.name}, "annotations": _behaviour(item)}, "spec": pod}
    ttl = {} if item.ttl is None else {"ttlSecondsAfterFinished": item.ttl}
    # The Deployment that each step renames.
    strategy = {"strategy": {"type": "Recreate"}} if "$step" in item.name else {}
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    pods = {"selector": {"matchLabels": {"app": item.name}}, "template": template}
    # The API server adds defaults to this immutable field, and stores the size as 1Gi.
    volumes = [{"metadata": {"name": "data"}, "spec": claim | {"resources": {"requests": {"storage": "1024Mi"}}}}]
    retention = {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete", "whenScaled": "Delete"}}
    return {
        "Pod": {"spec": pod},
        "Job": {"spec": {"backoffLimit": 0, **ttl, "template": template}},
        "Deployment": {"spec": {**strategy, **pods}},
        "StatefulSet": {"spec": {"serviceName": item.name, **pods, **retention, "volumeClaimTemplates": volumes}},
        "ConfigMap": {"data": {"text": "{{ $text }}"}},
        "Secret": {"data": {"text": "{{ b64enc $text }}"}},
        "PersistentVolumeClaim": {"spec": claim},
    }.get(item.kind, {})


def _behaviour(item: ChartObject) -> Object:
    """Returns the annotations that tell the simulated kubelet how a Pod runs."""
    annotations = {
        TEXT_KEY: "{{ $text }}",
        READY_AFTER: item.duration,
        **({EXIT_CODE: "{{ $code }}"} if item.fails else {}),
    }
    return annotations | ({"rollme": "{{ randAlphaNum 8 }}"} if item.has_random_annotation else {})
