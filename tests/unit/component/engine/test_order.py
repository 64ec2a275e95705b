"""The order of applying and deleting inside a wave. An instance is an object of a kind that the Component defines."""

from __future__ import annotations

import pytest

from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.component.engine.decide.order import apply_key, delete_key
from hooks.component.model.kinds import covers_kind
from hooks.component.model.spec import TypeSelector
from hooks.component.model.status import ManagedType, selected_types
from tests.unit.component.engine.manifests import (
    SERVED,  # the kinds that the tests' cluster serves
    api_service,
    config_map,
    crd,
    inventory_entry,
    manifest,
    valid_dependents,
    widget,
)

RBAC = "rbac.authorization.k8s.io"
FURTHER_KINDS = [
    ApiResource("admissionregistration.k8s.io", "v1", "MutatingWebhookConfiguration", "x", namespaced=False),
    ApiResource("storage.k8s.io", "v1", "StorageClass", "storageclasses", namespaced=False),
    ApiResource("storage.k8s.io", "v1", "CSIDriver", "csidrivers", namespaced=False),
    ApiResource("", "v1", "Service", "services", namespaced=True),
    ApiResource("", "v1", "ServiceAccount", "serviceaccounts", namespaced=True),
    ApiResource("", "v1", "Pod", "pods", namespaced=True),
    ApiResource(RBAC, "v1", "RoleBinding", "rolebindings", namespaced=True),
]
OBJECTS = (
    widget(),  # an instance of `crd()`
    manifest("Gadget", "g", "y.io/v1"),  # an instance of the APIService below
    api_service(),
    manifest("Deployment", "d", "apps/v1"),
    manifest("Pod", "p"),
    manifest("Service", "s"),
    config_map(),
    manifest("RoleBinding", "r", f"{RBAC}/v1"),
    manifest("StorageClass", "c", "storage.k8s.io/v1"),
    manifest("CSIDriver", "d", "storage.k8s.io/v1"),
    manifest("ServiceAccount", "a"),
    manifest("ClusterRole", "r", f"{RBAC}/v1"),
    crd(),
    manifest("MutatingWebhookConfiguration", "m", "admissionregistration.k8s.io/v1"),
    manifest("Namespace", "n"),
    config_map("early", apply_order="-1", delete_order="-1"),
    config_map("late", apply_order="1", delete_order="1"),
)


def dependents_and_managed_types():
    found = valid_dependents(*OBJECTS, cluster=ApiResources([*SERVED, *FURTHER_KINDS]))
    return found, [managed for dependent in found for managed in dependent.managed_types]  # the kinds that they define


@pytest.mark.component_scenario(46, 47)
def test_instances_and_api_services_are_applied_last_in_their_wave():
    found, managed = dependents_and_managed_types()
    assert [dependent.key.kind for dependent in sorted(found, key=lambda each: apply_key(each, managed))] == [
        "ConfigMap",  # wave -1
        "Namespace",
        "StorageClass",
        "CSIDriver",
        "ServiceAccount",
        "ClusterRole",
        "CustomResourceDefinition",
        "ConfigMap",
        "RoleBinding",
        "Service",
        "Deployment",
        "Pod",
        "MutatingWebhookConfiguration",
        "APIService",
        "Widget",
        "Gadget",
        "ConfigMap",  # wave 1
    ]


def test_instances_are_deleted_first_in_their_wave():
    found, managed = dependents_and_managed_types()
    inventory = [inventory_entry(dependent) for dependent in reversed(found)]
    assert [item.kind for item in sorted(inventory, key=lambda item: delete_key(item, managed))] == [
        "ConfigMap",  # wave -1
        "Gadget",
        "Widget",
        "CustomResourceDefinition",
        "APIService",
        "Pod",
        "Deployment",
        "MutatingWebhookConfiguration",
        "ClusterRole",
        "ServiceAccount",
        "RoleBinding",
        "ConfigMap",
        "Service",
        "Namespace",
        "CSIDriver",
        "StorageClass",
        "ConfigMap",  # wave 1
    ]


@pytest.mark.parametrize(
    ("pattern", "group", "matches"),
    [
        ("*.x.io", "a.x.io", True),
        ("*.x.io", "a.b.x.io", True),
        ("*.x.io", "x.io", False),
        ("*.x.io", "ax.io", False),
        ("x.io", "x.io", True),
        ("x.io", "a.x.io", False),
        ("*", "", True),
        ("*", "x.io", True),
        ("a.*.io", "a.b.io", False),
        ("*.*.io", "a.b.io", False),
        ("*x.io", "ax.io", False),
        ("", "x.io", False),
    ],
)
@pytest.mark.component_scenario(73)
def test_a_wildcard_in_a_type_selector_matches_api_groups(pattern, group, matches):
    types = selected_types([TypeSelector(group=pattern, kind="*")])
    assert covers_kind(types, group, "v1", "Widget") is matches


def test_a_managed_type_must_match_group_version_and_kind():
    types = [ManagedType(group="x.io", version="*", kind="Widget"), ManagedType(group="y.io", version="v1", kind="*")]
    assert covers_kind(types, "x.io", "v9", "Widget")
    assert not covers_kind(types, "x.io", "v9", "Gadget")
    assert covers_kind(types, "y.io", "v1", "Gadget")
    assert not covers_kind(types, "y.io", "v2", "Gadget")
    assert not covers_kind([], "y.io", "v1", "Gadget")
