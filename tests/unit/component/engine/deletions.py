"""Builds live objects, records and snapshots for the tests of what a Component deletes.

The group x.io has described kinds. A Server is a part of a Project, and uses a Network and a Secret. A Database is the
data of its Server. A Network is a part of a Project, and has no data.
"""

import json
from datetime import timedelta

from hooks.common.kube_types.keys import Key
from hooks.common.times import format_time
from hooks.component.engine.decide.pruning.keep_or_delete import DeletePolicies
from hooks.component.engine.decide.rules import CONVERTED, UPGRADE
from hooks.component.engine.decide.steps import Snapshot, WriteAction
from hooks.component.model.component import read_component
from hooks.component.model.descriptions import Kinds
from hooks.component.model.names import API_VERSION, DELETE_POLICY, OWNER_ID, SHARED_WITH_PREFIX
from hooks.component.model.owners import owner_id
from hooks.component.model.status import Item
from tests.support.time import EPOCH
from tests.unit.component.engine.manifests import config_map, valid_dependents

NOW = EPOCH
EARLIER = NOW - timedelta(hours=1)
OURS = owner_id("c1", "home", "app")
OTHER = owner_id("c1", "home", "other")
CRD = "CustomResourceDefinition"
PVC = "PersistentVolumeClaim"

GATED = UPGRADE.combine(CONVERTED)

KEEP = {DELETE_POLICY: "orphan"}
DELETE = {DELETE_POLICY: "delete"}
CONFIRM_PRUNING = {"argocd.argoproj.io/sync-options": "Prune=confirm"}
SHARED_WITH_OTHER = {SHARED_WITH_PREFIX + OTHER.label: OTHER.text}
CONTROLLED = [{"uid": "uid-of-an-owner"}, {"uid": "uid-of-a-controller", "controller": True}]
DELETES_PVCS = {"volumeClaimTemplates": [{}], "persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"}}
PROTECTED = {"x.io/protected": "true"}

_SWITCHES = {
    "external": True,
    "idField": "status.id",
    "protectedBy": [
        {"annotation": "x.io/protected", "namespace": True},
        {"annotation": "x.io/locked", "inherited": False},
    ],
    "pausedBy": [{"annotation": "x.io/paused"}],
    "orphanedBy": [{"annotation": "x.io/orphaned"}, {"annotation": "x.io/adopted", "inherited": False}],
    "adoptWith": {"x.io/adopt": "true"},
    "releasedBy": "x.io/allow-delete",
    "rename": {"from": "x.io/moved-from", "done": "x.io/handed-over"},
}
_IN_PROJECT = {"field": "spec.project", "kind": "Project"}
_RELATIONS = {
    "Project": {},
    "Network": {"partOf": [_IN_PROJECT]},
    "Server": {
        "data": True,
        "partOf": [_IN_PROJECT],
        "uses": [{"field": "spec.network", "kind": "Network"}, {"field": "spec.secret", "kind": "Secret", "group": ""}],
    },
    "Subnet": {"partOf": [{"field": "spec.network", "kind": "Network"}]},
    "Database": {"data": True, "partOf": [{"field": "spec.server", "kind": "Server", "content": True}]},
}
DESCRIPTIONS = {kind: json.dumps(_SWITCHES | fields) for kind, fields in _RELATIONS.items()}
KINDS = Kinds({("x.io", kind): text for kind, text in DESCRIPTIONS.items()})

API_VERSIONS = {
    **dict.fromkeys(("ConfigMap", "Secret", "Namespace", "Pod", "Event", "Endpoints", PVC), "v1"),
    **dict.fromkeys(("Deployment", "StatefulSet", "DaemonSet"), "apps/v1"),
    "Job": "batch/v1",
    "HorizontalPodAutoscaler": "autoscaling/v2",
    "ValidatingWebhookConfiguration": "admissionregistration.k8s.io/v1",
    "APIService": "apiregistration.k8s.io/v1",
    CRD: "apiextensions.k8s.io/v1",
    "Component": API_VERSION,
}
_DEPENDENT = valid_dependents(config_map())[0]


def live(kind, name="a", annotations=None, *, owner=OURS, deleting=False, **fields):
    """Returns an object in the Namespace `home`. All `fields` except spec and status belong to its metadata."""
    body = {part: fields.pop(part) for part in ("spec", "status") if part in fields}
    meta = {"name": name, "uid": f"uid-{name}", "resourceVersion": "7", "annotations": dict(annotations or {})}
    if kind not in ("Namespace", "APIService", CRD):
        meta["namespace"] = "home"
    if owner:
        meta["labels"] = {OWNER_ID: owner.label}
        meta["annotations"][OWNER_ID] = owner.text
    if deleting:
        meta["deletionTimestamp"] = format_time(NOW)
    return {"apiVersion": API_VERSIONS.get(kind, "x.io/v1"), "kind": kind, "metadata": meta | fields, **body}


def record(obj, **changes):
    """Returns the record of an object that the manifests have dropped. A CRD or APIService defines the kind Widget."""
    fields = {
        **Key.of(obj)._asdict(),
        "version": "v1",
        "adoptionPolicy": "IfUnowned",
        "reconcilePolicy": "OnObjectChange",
        "updatePolicy": "SsaOverride",
        "deletePolicy": "Delete",
        "applyOrder": 0,
        "deleteOrder": 0,
        "digest": "digest",
        "since": EARLIER,
    }
    if obj["kind"] in (CRD, "APIService"):
        fields["managedTypes"] = [{"group": "x.io", "version": "*", "kind": "Widget"}]
    return Item.model_validate(fields | changes)


def policies(**fields):
    return DeletePolicies(KINDS, component_uid="uid-app", **fields)


def by_key(objects):
    return {Key.of(obj): obj for obj in objects}


def inventory(dropped, needed=(), changed=()):
    """Returns the records by key. The `changed` records replace those of the same objects."""
    items = [*map(record, dropped), *(record(obj, since=None) for obj in needed), *changed]
    return {item.key: item for item in items}


def snapshot(dropped, needed=(), **fields):
    """Returns the state in which all these objects exist, and the manifests have only the `needed` ones."""
    dependents = {key: _DEPENDENT._replace(key=key, body=obj) for key, obj in by_key(needed).items()}
    empty = Snapshot(dependents, {}, OURS, False, (), NOW, policies=policies())
    return empty._replace(**fields).with_live(by_key((*dropped, *needed)))


def deleted_names(plan):
    return [step.item.name for step in plan.steps if step.action is WriteAction.DELETE]


def component(*records, spec=None, status=None, **metadata):
    """Returns the Component home/app with these records."""
    raw = {
        "apiVersion": API_VERSION,
        "kind": "Component",
        "metadata": {"name": "app", "namespace": "home", "uid": "uid-app", **metadata},
        "spec": {"sourceRef": {}, **(spec or {})},
        "status": {"inventory": [item.model_dump(mode="json") for item in records], **(status or {})},
    }
    return read_component(raw)
