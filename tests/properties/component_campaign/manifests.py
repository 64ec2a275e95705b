"""Random manifests for the Components of a seed. Each set is valid. Only the ConfigMap `shared` can be in two."""

from __future__ import annotations

import json
from typing import Any

from hooks.common.clock import Random
from hooks.common.kube_types.keys import Key
from hooks.component.model.names import PREFIX
from hooks.fakes.kubernetes.kinds.readiness import READY_AFTER
from tests.support.types import Object

SHARED = "shared"
"""Name of the ConfigMap that all Components can ask for."""
PASSWORD_SUFFIX = "-password"
"""Ends the name of each Secret with a generated value."""
UPDATE_POLICIES = ("ssa-override", "ssa-merge", "replace", "recreate")


def draw_manifests(owner: str, rng: Random, namespace_share: float = 0.4) -> list[Object]:
    """Returns a set with random contents, waves and policies. `namespace_share` is the share with a Namespace."""
    found = [_object("v1", "ConfigMap", f"{owner}-{index}", rng, data=_data(rng)) for index in range(3)]
    found.append(_object("v1", "Secret", owner, rng, stringData=_data(rng)))
    found.append(_object("apps/v1", "Deployment", owner, rng, spec=deployment_spec(owner)))
    found.append(_object("v1", "ConfigMap", SHARED, rng, data={"of": owner}))
    always = rng.choice(found[:3])  # one of the ConfigMaps, because an empty source is refused
    found = [item for item in found if item is always or rng.random() < 0.55]
    for item in found:
        if item["metadata"]["name"] != SHARED and rng.random() < 0.1:
            item["metadata"]["annotations"][PREFIX + "delete-policy"] = "orphan"
        if item["kind"] == "Deployment":
            item["metadata"]["annotations"][READY_AFTER] = rng.choice(("0s", "1s", "4s"))
    if rng.random() < 0.4:
        pod = {"spec": {"restartPolicy": "Never", "containers": [{"name": "main", "image": "main"}]}}
        job = _object("batch/v1", "Job", f"{owner}-{rng.randint(0, 1)}", rng, spec={"template": pod})
        job["metadata"]["annotations"][PREFIX + "purge-order"] = str(rng.randint(0, 2))
        found.append(job)
    if rng.random() < namespace_share:
        found += _namespace_with_object(owner, rng)
    if rng.random() < 0.4:
        found += _crd_with_instance(owner, rng)
    rng.shuffle(found)
    return found


def core_object(kind: str, name: str, annotations: dict[str, str]) -> Object:
    return {"apiVersion": "v1", "kind": kind, "metadata": {"name": name, "annotations": annotations}}


def as_file(manifests: list[Object]) -> str:
    return "\n---\n".join(map(json.dumps, manifests))


def key_of(manifest: Object) -> Key:
    """Returns the key of the object. Only the kinds of this module are known."""
    cluster_scoped = manifest["kind"] in ("Namespace", "CustomResourceDefinition")
    meta = {"namespace": "" if cluster_scoped else "default"} | manifest["metadata"]
    return Key.of({**manifest, "metadata": meta})


def path_of(key: Key) -> str:
    root = f"/apis/{key.group}/v1" if key.group else "/api/v1"
    return f"{root}{f'/namespaces/{key.namespace}' if key.namespace else ''}/{key.kind.lower()}s/{key.name}"


def without_shared(manifests: list[Object]) -> list[Object]:
    return [manifest for manifest in manifests if manifest["metadata"]["name"] != SHARED]


def is_purged(manifest: Object) -> bool:
    """Whether the operator deletes the object again after it has completed."""
    return PREFIX + "purge-order" in manifest["metadata"]["annotations"]


def _object(api_version: str, kind: str, name: str, rng: Random, **fields: Any) -> Object:
    annotations = {
        PREFIX + "apply-order": str(rng.randint(0, 2)),
        PREFIX + "delete-order": str(rng.randint(-2, 0)),
        PREFIX + "update-policy": rng.choice(UPDATE_POLICIES),
        PREFIX + "reconcile-policy": rng.choice(("on-object-change", "on-object-or-component-change")),
    }
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "annotations": annotations}, **fields}


def _namespace_with_object(owner: str, rng: Random) -> list[Object]:
    """Returns a Namespace and an object in it, which is applied later and deleted earlier."""
    inner = _object("v1", "ConfigMap", "inner", rng, data=_data(rng))
    inner["metadata"]["namespace"] = owner
    return [inner, core_object("Namespace", owner, {})]


def _crd_with_instance(owner: str, rng: Random) -> list[Object]:
    """Returns a CustomResourceDefinition with an instance. Some instances are in a version that other sets lack."""
    group, instance = f"{owner}.example.com", _object("", "Widget", "w", rng, spec=_data(rng))
    versions = ("v1", "v1beta1") if instance["spec"]["value"] == "1" else ("v1",)  # in one set of three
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
    crd = {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": meta, "spec": spec}
    return [instance, crd]


def _data(rng: Random) -> dict[str, str]:
    return {"value": str(rng.randint(1, 3))}


def deployment_spec(name: str) -> Object:
    labels = {"app": name}
    pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": "main"}]}}
    return {"selector": {"matchLabels": labels}, "template": pod}
