"""Manifests and a cluster for the tests of the engine."""

from __future__ import annotations

from typing import Any

import pytest

from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.validation import DependentDefaults, read_defaults, read_dependents
from hooks.component.model.faults import Fault, FaultError
from hooks.component.model.names import DIGEST, OWNER_ID, PREFIX
from hooks.component.model.owners import OwnerId
from hooks.component.model.spec import ComponentSpec
from hooks.component.model.status import Item

SERVED = (
    ApiResource("", "v1", "ConfigMap", "configmaps", namespaced=True),
    ApiResource("", "v1", "Secret", "secrets", namespaced=True),
    ApiResource("", "v1", "Namespace", "namespaces", namespaced=False),
    ApiResource("apps", "v1", "Deployment", "deployments", namespaced=True),
    ApiResource("rbac.authorization.k8s.io", "v1", "ClusterRole", "clusterroles", namespaced=False),
    ApiResource("apiextensions.k8s.io", "v1", "CustomResourceDefinition", "customresourcedefinitions", False),
    ApiResource("apiregistration.k8s.io", "v1", "APIService", "apiservices", namespaced=False),
)
SERVED_KINDS = ApiResources(SERVED)


def manifest(kind: str, name: str, api_version: str = "v1", namespace: str = "", **fields: Any) -> Raw:
    """Returns a manifest. Fields with underscores are annotations of the operator: `apply_order="1"`."""
    meta: Raw = {"name": name} | ({"namespace": namespace} if namespace else {})
    annotations = {PREFIX + key.replace("_", "-"): fields.pop(key) for key in list(fields) if "_" in key}
    return {
        "apiVersion": api_version,
        "kind": kind,
        "metadata": meta | ({"annotations": annotations} if annotations else {}),
        **fields,
    }


def config_map(name: str = "a", **fields: Any) -> Raw:
    return manifest("ConfigMap", name, **fields)


def crd(scope: str = "Namespaced", **fields: Any) -> Raw:
    """Defines the kind Widget in the group x.io."""
    versions = [{"name": "v1", "served": True}, {"name": "v0", "served": False}]
    spec = {"group": "x.io", "names": {"kind": "Widget"}, "scope": scope, "versions": versions}
    return manifest("CustomResourceDefinition", "widgets.x.io", "apiextensions.k8s.io/v1", spec=spec, **fields)


def api_service(**fields: Any) -> Raw:
    """Serves all kinds of y.io/v1."""
    spec = {"group": "y.io", "version": "v1"}
    return manifest("APIService", "v1.y.io", "apiregistration.k8s.io/v1", spec=spec, **fields)


def widget(**fields: Any) -> Raw:
    return manifest("Widget", "w", "x.io/v1", **fields)


def component_defaults(**spec: Any) -> DependentDefaults:
    """Returns the defaults of a Component in the Namespace `home`."""
    found = read_defaults(ComponentSpec.model_validate({"sourceRef": {}} | spec), "home", component_digest="c0ffee")
    assert isinstance(found, DependentDefaults)
    return found


def valid_dependents(*objects: Any, cluster: ApiResources = SERVED_KINDS, **spec: Any) -> tuple[Dependent, ...]:
    """Returns the dependents of valid manifests."""
    return read_dependents(objects, component_defaults(**spec), cluster)


def validation_fault(*objects: Any, cluster: ApiResources = SERVED_KINDS, **spec: Any) -> Fault:
    """Returns the faults of invalid manifests."""
    with pytest.raises(FaultError) as raised:
        valid_dependents(*objects, cluster=cluster, **spec)
    return raised.value.fault


def inventory_entry(dependent: Dependent) -> Item:
    """Returns the record of a dependent in the inventory."""
    return Item(
        **dependent.key._asdict(),
        version=dependent.version,
        adoptionPolicy=dependent.adoption,
        reconcilePolicy=dependent.reconcile,
        updatePolicy=dependent.update,
        deletePolicy=dependent.delete,
        applyOrder=dependent.apply_order,
        deleteOrder=dependent.delete_order,
        managedTypes=dependent.managed_types,
        digest=dependent.digest,
    )


def applied_object(dependent: Dependent, owner: OwnerId) -> Raw:
    """Returns the live object after this owner has applied the manifest."""
    meta = dependent.body["metadata"]
    ownership = {OWNER_ID: owner.text, DIGEST: dependent.digest}
    labels = {**(meta.get("labels") or {}), OWNER_ID: owner.label}
    annotations = {**(meta.get("annotations") or {}), **ownership}
    return {**dependent.body, "metadata": {**meta, "labels": labels, "annotations": annotations}}
