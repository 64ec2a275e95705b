"""The content of a commit: its objects by `Kind/name`, and the files that define them."""

from __future__ import annotations

import json
from collections.abc import Iterator
from enum import StrEnum
from hashlib import sha256
from typing import Any, NamedTuple

import yaml

from hooks.fakes.kubernetes.kinds.readiness import READY_AFTER
from tests.support.component.cloud_objects import cloud_manifest
from tests.support.component.git_team import REPOSITORY
from tests.support.component.user import component, operator_annotations
from tests.support.types import Object

PVC = "PersistentVolumeClaim"
ADMISSION_RULE = "ValidatingWebhookConfiguration"
ROOT = "Component/root"
NOBODY = ""
"""The owner of the objects that the user applies by hand."""
VERSION = "example.org/version"
"""An annotation with a digest of the manifest, which shows whether a live object has that manifest."""


class Form(StrEnum):
    """The form of a Component's folder."""

    PLAIN = "plain manifests"
    CHART = "chart"
    """The names that begin with `shop-` are computed, so no search finds them."""
    SWITCHED = "chart with switches"
    """The chart renders only the objects that `spec.values` lists, so a new object also needs the parent's write."""


class Obstacle(StrEnum):
    """The reason why an object does not become ready."""

    IMAGE = "a bad image"
    QUOTA = "a quota of the cloud"
    INPUT = "a missing Secret"
    SUSPENSION = "spec.suspend"


class Entry(NamedTuple):
    owner: str
    """The key of the Component that applies the object."""
    manifest: Object
    obstacle: Obstacle | None = None
    form: Form = Form.PLAIN


Repository = dict[str, Entry]


def key_of(obj: Object) -> str:
    return f"{obj['kind']}/{obj['metadata']['name']}"


def kind_of(key: str) -> str:
    return key.partition("/")[0]


def name_of(key: str) -> str:
    return key.partition("/")[2]


def owned_by(owner: str, *manifests: Object, obstacle: Obstacle | None = None) -> Repository:
    return {key_of(manifest): Entry(owner, manifest, obstacle) for manifest in manifests}


def below(repository: Repository, owner: str) -> set[str]:
    """Returns the objects of a Component and of its descendants. The root is not below anything."""
    own = {key for key, entry in repository.items() if entry.owner == owner and key != ROOT}
    return own.union(*(below(repository, key) for key in own if kind_of(key) == "Component"))


def without(repository: Repository, *keys: str) -> Repository:
    """Removes these objects, and the folders of the Components among them."""
    removed = set(keys).union(*(below(repository, key) for key in keys))
    return {key: entry for key, entry in repository.items() if key not in removed}


def moved(repository: Repository, owner: str, *keys: str) -> Repository:
    return repository | {key: repository[key]._replace(owner=owner) for key in keys}


def with_spec(repository: Repository, key: str, **spec: Any) -> Repository:
    entry = repository[key]
    return repository | {key: entry._replace(manifest=entry.manifest | {"spec": entry.manifest["spec"] | spec})}


def manifest_of(repository: Repository, key: str) -> Object:
    """Returns the complete manifest, with the annotation `VERSION`."""
    if repository[key].form is Form.SWITCHED:
        repository = with_spec(repository, key, values={"enabled": sorted(map(kind_of, below(repository, key)))})
    manifest = repository[key].manifest
    version = sha256(json.dumps(manifest).encode()).hexdigest()[:8]
    annotations = manifest["metadata"].get("annotations", {}) | {VERSION: version}
    return manifest | {"metadata": manifest["metadata"] | {"annotations": annotations}}


def files_of(repository: Repository) -> dict[str, str]:
    """Each Component has the folder of its name. The root's manifest has a file of its own if nobody applies it."""
    files = {"cluster.yaml": json.dumps(manifest_of(repository, ROOT))} if repository[ROOT].owner == NOBODY else {}
    for key in repository:
        if kind_of(key) == "Component":
            files |= {f"{name_of(key)}/{path}": text for path, text in _folder_of(repository, key)}
    return files


def _folder_of(repository: Repository, owner: str) -> Iterator[tuple[str, str]]:
    form = repository[owner].form
    if form is not Form.PLAIN:
        yield "Chart.yaml", f"{{apiVersion: v2, name: {name_of(owner)}, version: 1.0.0}}"
        yield "values.yaml", "application: shop"
    for number, key in enumerate(key for key, entry in repository.items() if entry.owner == owner):
        text = json.dumps(manifest_of(repository, key))
        if form is Form.SWITCHED:
            text = f'{{{{ if has "{kind_of(key)}" .Values.enabled }}}}\n{text}\n{{{{ end }}}}'
        if form is Form.PLAIN:
            yield f"{number}.yaml", text
        else:
            yield f"templates/{number}.yaml", text.replace('"shop-', '"{{ .Values.application }}-')


def child(
    name: str, policy: str, owner: str = ROOT, form: Form = Form.PLAIN, wave: int = 0, home: str = "default"
) -> Repository:
    """Returns a Component in the Namespace `home`, with a ConfigMap so that its folder is never empty."""
    manifest = component(name, sourceRef=REPOSITORY.ref, path=name, timeout="60m")
    annotations = operator_annotations({"apply_order": wave} | ({"prune": policy} if policy else {}))
    manifest["metadata"] |= {"namespace": home, "annotations": annotations}
    key = key_of(manifest)
    return {key: Entry(owner, manifest, form=form)} | owned_by(key, core_object("ConfigMap", f"{name}-settings"))


def core_object(kind: str, name: str, namespace: str = "", **members: Any) -> Object:
    metadata = {"name": name} | ({"namespace": namespace} if namespace else {})
    return {"apiVersion": "v1", "kind": kind, "metadata": metadata, **members}


def volume(name: str, namespace: str = "") -> Object:
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    return core_object(PVC, name, namespace, spec=spec)


def admission_rule(name: str) -> Object:
    return core_object(ADMISSION_RULE, name) | {"apiVersion": "admissionregistration.k8s.io/v1"}


def network_policy(name: str, namespace: str = "") -> Object:
    policy = core_object("NetworkPolicy", name, namespace, spec={"podSelector": {}, "policyTypes": ["Ingress"]})
    return policy | {"apiVersion": "networking.k8s.io/v1"}


def workload(name: str, ready_after: str = "0s", wave: int = 0, mounts: str = "", **spec: Any) -> Object:
    """Returns a Deployment. Each value of `ready_after` has its own image."""
    pod: Object = {"containers": [{"name": "main", "image": f"example.org/app:{ready_after}"}]}
    if mounts:
        pod["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": mounts}}]
    spec |= {
        "selector": {"matchLabels": {"app": name}},
        "template": {"metadata": {"labels": {"app": name}}, "spec": pod},
    }
    annotations = {READY_AFTER: ready_after} | operator_annotations({"apply_order": wave} if wave else {})
    metadata = {"name": name, "annotations": annotations}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": spec}


def cloud_object(kind: str, name: str, /, **spec: Any) -> Object:
    return yaml.safe_load(cloud_manifest(kind, name, **spec))


def network() -> list[Object]:
    return [
        cloud_object("Project", "main"),
        cloud_object("VPC", "main", projectReference="main"),
        cloud_object("Subnet", "main", vpcReference="main", cidr="10.20.1.0/24"),
        cloud_object("SecurityGroup", "main", vpcReference="main"),
    ]


def firewall_rule(name: str, port: int) -> Object:
    traffic = {"direction": "Ingress", "protocol": "TCP", "port": port, "target": {"type": "Ip", "value": "0.0.0.0/0"}}
    return cloud_object("SecurityRule", name, securityGroupReference="main", **traffic)


def boot_volume(name: str) -> Object:
    return cloud_object("BlockStorage", name, projectReference="main", sizeGB=20, bootable=True, image="LU22-001")


def server(name: str) -> Object:
    """The server names no Project, so nothing shows its Project before it has a resource."""
    links = {
        "vpcReference": "main",
        "subnetReferences": [{"name": "main"}],
        "securityGroupReferences": [{"name": "main"}],
    }
    return cloud_object("CloudServer", name, bootVolumeReference=name, flavorName="CSO2A4", **links)


def database() -> list[Object]:
    links = dict.fromkeys(("vpcReference", "subnetReference", "securityGroupReference"), "main")
    return [
        cloud_object("DBaaS", "main", engine="mysql-8.0", flavorName="DBO1A2", sizeGB=20, **links),
        cloud_object("DBaaSDatabase", "main", dbaasReference="main", name="main"),
        core_object("Secret", "password", type="arubacloud.com/password", stringData={"password": "Example-1234!blue"}),
    ]


def login(name: str) -> list[Object]:
    password = {"secretKeyRef": {"name": "password", "key": "password"}}
    return [
        cloud_object("DBaaSUser", name, dbaasReference="main", username=name, passwordFrom=password),
        cloud_object("DBaaSGrant", name, databaseReference="main", userReference=name),
    ]
