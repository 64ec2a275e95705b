"""Random manifests for the Components of a trial. Each set is valid, and only `shared` can be in two of them."""

from __future__ import annotations

import json
from typing import Any

from hooks.common.clock import Random
from hooks.component.model.names import PREFIX
from hooks.component.model.status import Key
from hooks.fakes.kubernetes.kinds.readiness import READY_AFTER
from tests.support.types import Object

SHARED = "shared"
"""Name of the ConfigMap that all Components can ask for."""
PASSWORD = "-password"
"""Ends the name of each Secret with a generated value."""
UPDATE = ("ssa-override", "ssa-merge", "replace", "recreate")


def draw(owner: str, chance: Random, containers: float = 0.4) -> list[Object]:
    """Returns a set with random contents, waves and policies. `containers` is the share with a Namespace."""
    found = [_object("v1", "ConfigMap", f"{owner}-{index}", chance, data=_data(chance)) for index in range(3)]
    found.append(_object("v1", "Secret", owner, chance, stringData=_data(chance)))
    found.append(_object("apps/v1", "Deployment", owner, chance, spec=_workload(owner)))
    found.append(_object("v1", "ConfigMap", SHARED, chance, data={"of": owner}))
    always = chance.choice(found[:3])  # an empty source is refused
    found = [item for item in found if item is always or chance.random() < 0.55]
    for item in found:
        if item["metadata"]["name"] != SHARED and chance.random() < 0.1:
            item["metadata"]["annotations"][PREFIX + "delete-policy"] = "orphan"
        if item["kind"] == "Deployment":
            item["metadata"]["annotations"][READY_AFTER] = chance.choice(("0s", "1s", "4s"))
    if chance.random() < 0.4:
        job = _object("batch/v1", "Job", f"{owner}-{chance.randint(0, 1)}", chance, spec=_job())
        job["metadata"]["annotations"][PREFIX + "purge-order"] = str(chance.randint(0, 2))
        found.append(job)
    if chance.random() < containers:
        found += _namespace(owner, chance)
    if chance.random() < 0.4:
        found += _definition(owner, chance)
    chance.shuffle(found)
    return found


def text(manifests: list[Object]) -> str:
    """Returns the manifests as a file of a Blueprint."""
    return "\n---\n".join(map(json.dumps, manifests))


def key_of(manifest: Object) -> Key:
    """Returns the key of the object. Only the kinds of this module are known."""
    cluster_scoped = manifest["kind"] in ("Namespace", "CustomResourceDefinition")
    meta = {"namespace": "" if cluster_scoped else "default"} | manifest["metadata"]
    return Key.of({**manifest, "metadata": meta})


def is_purged(manifest: Object) -> bool:
    return PREFIX + "purge-order" in manifest["metadata"]["annotations"]


def _object(api_version: str, kind: str, name: str, chance: Random, **fields: Any) -> Object:
    annotations = {
        PREFIX + "apply-order": str(chance.randint(0, 2)),
        PREFIX + "delete-order": str(chance.randint(-2, 0)),
        PREFIX + "update-policy": chance.choice(UPDATE),
        PREFIX + "reconcile-policy": chance.choice(("on-object-change", "on-object-or-component-change")),
    }
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "annotations": annotations}, **fields}


def _namespace(owner: str, chance: Random) -> list[Object]:
    """Returns a Namespace and an object in it, which is applied later and deleted earlier."""
    space = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": owner, "annotations": {}}}
    inner = _object("v1", "ConfigMap", "inner", chance, data=_data(chance))
    inner["metadata"]["namespace"] = owner
    return [inner, space]


def _definition(owner: str, chance: Random) -> list[Object]:
    """Returns a CustomResourceDefinition with an instance. Some instances are in a version that other sets lack."""
    group, instance = f"{owner}.example.com", _object("", "Widget", "w", chance, spec=_data(chance))
    versions = ("v1", "v1beta1") if instance["spec"]["value"] == "1" else ("v1",)
    instance["apiVersion"] = f"{group}/{versions[-1]}"
    if len(versions) > 1:  # so that it is pruned after its version is removed
        instance["metadata"]["name"] = "old"
    schema = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
    spec = {
        "group": group,
        "scope": "Namespaced",
        "names": {"kind": "Widget", "plural": "widgets", "singular": "widget", "listKind": "WidgetList"},
        "versions": [
            {"name": name, "served": True, "storage": name == "v1", "schema": {"openAPIV3Schema": schema}}
            for name in versions
        ],
    }
    meta = {"name": f"widgets.{group}", "annotations": {}}
    definition = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": meta,
        "spec": spec,
    }
    return [instance, definition]


def _data(chance: Random) -> dict[str, str]:
    return {"value": str(chance.randint(1, 3))}


def _workload(name: str) -> Object:
    labels = {"app": name}
    pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": "main"}]}}
    return {"selector": {"matchLabels": labels}, "template": pod}


def _job() -> Object:
    return {"template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "main", "image": "main"}]}}}
