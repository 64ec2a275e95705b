"""Writes the chart of a story."""

from __future__ import annotations

import json

import yaml

from tests.e2e.controlplane.kubelet import EXIT_CODE, READY_AFTER
from tests.e2e.histories.story import ALWAYS, FIRST, MISSING, RUNNING, Story, Thing, among
from tests.support.component.user import crd_manifest
from tests.support.types import Object

LABEL, TEXT = "example.org/compared", "example.org/text"
"""Each object has the label, and its content in the annotation."""
KEEP, POLICY = "helm.sh/resource-policy", "helm.sh/hook-delete-policy"
HEAD = "{{- $step := max .Values.files .Values.values | int }}\n"
VERSIONS = {
    "Job": "batch/v1",
    "Deployment": "apps/v1",
    "StatefulSet": "apps/v1",
    "Widget": "{{ .Release.Namespace }}.example.org/v1",
}


def files_of(story: Story, namespace: str, number: int) -> dict[str, str]:
    """`number` is the last step that has changed the files. Each Namespace has its own API group."""
    files = {
        "Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}\n",
        "values.yaml": f"{{files: {number}, values: 0}}\n",
        **{f"templates/{at}.yaml": _template(thing) for at, thing in enumerate(story.things)},
    }
    if story.broken:
        files["templates/check.yaml"] = (
            HEAD + f'{{{{ if {among(story.broken)} }}}}{{{{ fail "broken" }}}}{{{{ end }}}}\n'
        )
    if story.defines:
        files["crds/widgets.yaml"] = crd_manifest(f"{namespace}.example.org")
    return files


def _template(thing: Thing) -> str:
    found = f'lookup "v1" "{thing.kind}" .Release.Namespace "{thing.name}"'
    text = f'{found} | dig "metadata" "annotations" "{TEXT}" $step' if thing.text == FIRST else thing.text
    lines = [
        f"{{{{- $text := {text} | toString }}}}",
        *([f"{{{{- $code := {among(thing.fails)} | ternary 1 0 }}}}"] if thing.fails else []),
        yaml.safe_dump(_manifest(thing), default_flow_style=None, sort_keys=False, width=1000).rstrip(),
    ]
    if thing.when != ALWAYS:
        lines = [f"{{{{- if {f'not ({found})' if thing.when == MISSING else thing.when} }}}}", *lines, "{{- end }}"]
    return HEAD + "\n".join(lines) + "\n"


def _manifest(thing: Thing) -> Object:
    notes = {
        TEXT: "{{ $text }}",
        "helm.sh/hook": ",".join(thing.events),
        "helm.sh/hook-weight": "" if thing.weight is None else json.dumps(thing.weight),
        POLICY: ",".join(thing.policies),
        KEEP: "keep" if thing.keep else "",
        **(_behaviour(thing) if thing.kind == "Pod" else {}),
    }
    meta = {"name": thing.name, "labels": {LABEL: "yes"}, "annotations": {k: v for k, v in notes.items() if v}}
    return {"apiVersion": VERSIONS.get(thing.kind, "v1"), "kind": thing.kind, "metadata": meta, **_body(thing)}


def _body(thing: Thing) -> Object:
    pod = {
        "containers": [{"name": "main", "image": "example.org/app:1"}],
        "restartPolicy": "Never" if thing.kind in RUNNING else "Always",
    }
    template = {"metadata": {"labels": {"app": thing.name}, "annotations": _behaviour(thing)}, "spec": pod}
    ttl = {} if thing.ttl is None else {"ttlSecondsAfterFinished": thing.ttl}
    strategy = {"strategy": {"type": "Recreate"}} if "$step" in thing.name else {}
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    pods = {"selector": {"matchLabels": {"app": thing.name}}, "template": template}
    # The API server adds defaults to this immutable field, and stores the size as 1Gi.
    volumes = [{"metadata": {"name": "data"}, "spec": claim | {"resources": {"requests": {"storage": "1024Mi"}}}}]
    retention = {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete", "whenScaled": "Delete"}}
    return {
        "Pod": {"spec": pod},
        "Job": {"spec": {"backoffLimit": 0, **ttl, "template": template}},
        "Deployment": {"spec": {**strategy, **pods}},
        "StatefulSet": {"spec": {"serviceName": thing.name, **pods, **retention, "volumeClaimTemplates": volumes}},
        "ConfigMap": {"data": {"text": "{{ $text }}"}},
        "Secret": {"data": {"text": "{{ b64enc $text }}"}},
        "PersistentVolumeClaim": {"spec": claim},
    }.get(thing.kind, {})


def _behaviour(thing: Thing) -> Object:
    notes = {TEXT: "{{ $text }}", READY_AFTER: thing.lasts, **({EXIT_CODE: "{{ $code }}"} if thing.fails else {})}
    return notes | ({"rollme": "{{ randAlphaNum 8 }}"} if thing.rolls else {})
