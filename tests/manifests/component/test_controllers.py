"""The CompositeControllers and the rights of the Component operator."""

from __future__ import annotations

from hooks.component.manifests.rbac import metacontroller_watch_rbac, operator_rbac
from hooks.component.names import operator_names  # the names in an installation; its argument is the webhooks' URL
from hooks.manifests import composite_controllers


def test_components_and_blueprints_have_a_controller():
    components, blueprints = composite_controllers(operator_names("http://127.0.0.1:9"))
    base = "http://127.0.0.1:9/v2/components"
    assert components["metadata"]["name"] == "components.core.cs.sap.com"
    assert components["spec"] == {
        "generateSelector": True,
        "resyncPeriodSeconds": 86_400,  # a day, because each Component has its own requeueInterval
        "parentResource": {
            "apiVersion": "core.cs.sap.com/v1alpha1",
            "resource": "components",
            "ignoreStatusChanges": True,
        },
        "hooks": {
            "sync": {"version": "v2", "webhook": {"url": f"{base}/sync", "timeout": "30s"}},
            "finalize": {"version": "v2", "webhook": {"url": f"{base}/finalize", "timeout": "30s"}},
            "customize": {"version": "v2", "webhook": {"url": f"{base}/customize", "timeout": "5s"}},
        },
    }
    assert blueprints["spec"]["parentResource"]["resource"] == "blueprints"


def test_the_hooks_have_all_rights_and_the_role_says_why():
    account, role, binding = operator_rbac(operator_names())
    assert account["metadata"] == {"name": "component-operator-hooks", "namespace": "component-system"}
    assert role["rules"] == [{"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]}]
    assert "objects of any kind" in role["metadata"]["annotations"]["kubernetes.io/description"]
    assert binding["roleRef"]["name"] == role["metadata"]["name"]
    assert binding["subjects"] == [{"kind": "ServiceAccount", **account["metadata"]}]


def test_metacontroller_writes_only_our_kinds_and_watches_workloads():
    (role,) = metacontroller_watch_rbac(operator_names())
    allowed = {(r["apiGroups"][0], name): set(r["verbs"]) for r in role["rules"] for name in r["resources"]}
    writable = {name for (_, name), verbs in allowed.items() if verbs - {"get", "list", "watch"}}
    own_kinds = {"components", "components/status", "blueprints", "blueprints/status"}
    assert writable == own_kinds | {"events", "compositecontrollers"}
    for workload in (("apps", "deployments"), ("apps", "statefulsets"), ("apps", "daemonsets"), ("batch", "jobs")):
        assert allowed[workload] == {"get", "list", "watch"}
    for source in ("gitrepositories", "ocirepositories", "buckets", "helmcharts", "externalartifacts"):
        assert allowed["source.toolkit.fluxcd.io", source] == {"get", "list", "watch"}
