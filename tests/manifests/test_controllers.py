"""The Aruba operator's CompositeControllers have the right settings, and its roles have no needless permissions."""

from __future__ import annotations

from hooks.aruba.names import operator_names
from hooks.manifests import composite_controllers, metacontroller_rbac, webhooks_rbac
from tests.support.kinds import KINDS

PLURALS = sorted(["backupschedules", *(kind.names.plural for kind in KINDS.values())])  # BackupSchedule is not in KINDS


def test_each_kind_has_one_controller_with_a_fixed_name(catalog):
    names = [controller["metadata"]["name"] for controller in composite_controllers(operator_names(catalog))]
    assert names == [f"{plural}.arubacloud.com" for plural in PLURALS]
    assert all(len(name) <= 43 for name in names)  # so the finalizer's name fits in 63 characters


def test_the_controller_of_a_kind_has_the_expected_resync_period_urls_and_timeouts(catalog):
    subnets = composite_controllers(operator_names(catalog))[PLURALS.index("subnets")]
    base = "http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/subnets"
    assert subnets == {
        "apiVersion": "metacontroller.k8s.io/v1alpha1",
        "kind": "CompositeController",
        "metadata": {"name": "subnets.arubacloud.com"},
        "spec": {
            "generateSelector": True,
            "resyncPeriodSeconds": 300,
            "parentResource": {"apiVersion": "arubacloud.com/v1alpha1", "resource": "subnets"},
            "hooks": {
                "sync": {"version": "v2", "webhook": {"url": f"{base}/sync", "timeout": "30s"}},
                "finalize": {"version": "v2", "webhook": {"url": f"{base}/finalize", "timeout": "30s"}},
                "customize": {"version": "v2", "webhook": {"url": f"{base}/customize", "timeout": "5s"}},
            },
        },
    }


def test_the_rbac_permissions_of_the_webhooks(catalog):
    account, role, binding = webhooks_rbac(operator_names(catalog))
    assert account["metadata"] == {"name": "aruba-cloud-operator-hooks", "namespace": "aruba-system"}
    assert role["rules"] == [
        {"apiGroups": ["arubacloud.com"], "resources": PLURALS, "verbs": ["get", "list", "patch", "delete", "adopt"]},
        {"apiGroups": ["arubacloud.com"], "resources": ["tenants"], "verbs": ["use"]},
        {"apiGroups": [""], "resources": ["namespaces"], "verbs": ["get"]},
        {
            "apiGroups": ["apiextensions.k8s.io"],
            "resources": ["customresourcedefinitions"],
            "verbs": ["get"],
            "resourceNames": [f"{plural}.arubacloud.com" for plural in PLURALS],
        },
        {"apiGroups": [""], "resources": ["events"], "verbs": ["create", "patch"]},
        {"apiGroups": ["arubacloud.com"], "resources": ["backups", "dbaasbackups", "snapshots"], "verbs": ["create"]},
    ]
    assert binding["roleRef"]["name"] == role["metadata"]["name"]
    assert binding["subjects"] == [{"kind": "ServiceAccount", **account["metadata"]}]


def test_the_rbac_permissions_of_metacontroller(catalog):
    (role,) = metacontroller_rbac(operator_names(catalog))
    allowed = {(r["apiGroups"][0], name): set(r["verbs"]) for r in role["rules"] for name in r["resources"]}
    read = {"get", "list", "watch"}
    assert allowed[("arubacloud.com", "vpcs")] == read | {"update"}
    assert allowed[("arubacloud.com", "vpcs/status")] == {"update"}
    assert allowed[("", "namespaces")] == read
    assert allowed[("", "events")] == {"create", "patch"}
    assert allowed[("metacontroller.k8s.io", "compositecontrollers")] == read | {"patch"}
    assert allowed[("apiregistration.k8s.io", "apiservices")] == {"get"}
