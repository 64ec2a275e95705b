"""The built-in kinds of the fake Kubernetes API: discovery, merged lists, immutable fields and printer columns."""

from __future__ import annotations

import asyncio
from copy import deepcopy

import pytest

from tests.fakes.kubernetes.manifests import POD_TEMPLATE, WORKLOAD_SPEC, apply, manifest, path
from tests.fakes.kubernetes.widgets import CRDS, crd, merge_patch

KINDS = """
v1 Pod po pods, v1 Service svc services, v1 Endpoints ep endpoints, v1 PersistentVolumeClaim pvc persistentvolumeclaims,
v1 PersistentVolume pv persistentvolumes, apps/v1 Deployment deploy deployments, apps/v1 StatefulSet sts statefulsets,
apps/v1 DaemonSet ds daemonsets, apps/v1 ReplicaSet rs replicasets, batch/v1 Job - jobs, batch/v1 CronJob cj cronjobs,
rbac.authorization.k8s.io/v1 Role - roles, rbac.authorization.k8s.io/v1 RoleBinding - rolebindings,
rbac.authorization.k8s.io/v1 ClusterRole - clusterroles,
rbac.authorization.k8s.io/v1 ClusterRoleBinding - clusterrolebindings,
networking.k8s.io/v1 Ingress ing ingresses, networking.k8s.io/v1 IngressClass - ingressclasses,
networking.k8s.io/v1 NetworkPolicy netpol networkpolicies, policy/v1 PodDisruptionBudget pdb poddisruptionbudgets,
autoscaling/v2 HorizontalPodAutoscaler hpa horizontalpodautoscalers,
scheduling.k8s.io/v1 PriorityClass pc priorityclasses,
storage.k8s.io/v1 StorageClass sc storageclasses, node.k8s.io/v1 RuntimeClass - runtimeclasses,
admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration - validatingwebhookconfigurations,
admissionregistration.k8s.io/v1 MutatingWebhookConfiguration - mutatingwebhookconfigurations,
apiregistration.k8s.io/v1 APIService - apiservices
"""
"""For each kind: its API version, name, short name (or a dash) and plural."""
CLUSTER_WIDE = set(
    "PersistentVolume ClusterRole ClusterRoleBinding IngressClass PriorityClass StorageClass RuntimeClass"
    " ValidatingWebhookConfiguration MutatingWebhookConfiguration APIService".split()
)


async def test_the_kinds_that_charts_use_are_served(client):
    accept = {"accept": "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"}
    groups = [*(await client.get("/api", headers=accept)).json()["items"]]
    groups += (await client.get("/apis", headers=accept)).json()["items"]
    found = {
        (entry["responseKind"]["group"], version["version"], entry["responseKind"]["kind"]): entry
        for group in groups
        for version in group["versions"]
        for entry in version["resources"]
    }
    for line in KINDS.split(","):
        api_version, kind, short, plural = line.split()
        group, _, version = api_version.rpartition("/")
        entry = found[group, version, kind]
        assert entry["resource"] == plural
        assert entry.get("shortNames", ["-"]) == [short]
        assert (entry["scope"] == "Cluster") == (kind in CLUSTER_WIDE)


class TestMerging:
    async def test_two_managers_share_the_lists_of_a_pod_template(self, client):
        body = manifest("Deployment", deepcopy(WORKLOAD_SPEC))
        container = body["spec"]["template"]["spec"]["containers"][0]
        container |= {"env": [{"name": "A", "value": "1"}], "ports": [{"containerPort": 80}], "args": ["a", "b"]}
        assert (await apply(client, body)).status_code == 201
        main_patch = {"name": "main", "env": [{"name": "B", "value": "2"}], "ports": [{"containerPort": 81}]}
        pods = {"spec": {"containers": [main_patch, {"name": "proxy"}], "volumes": [{"name": "tmp", "emptyDir": {}}]}}
        other = manifest("Deployment", {"template": pods})
        merged = (await apply(client, other, manager="other")).json()["spec"]["template"]["spec"]
        main, proxy = merged["containers"]
        assert (main["image"], proxy) == ("web:1", {"name": "proxy"})
        assert main["env"] == [{"name": "A", "value": "1"}, {"name": "B", "value": "2"}]
        assert main["ports"] == [{"containerPort": port, "protocol": "TCP"} for port in (80, 81)]
        container["args"] = ["c"]
        again = (await apply(client, body)).json()["spec"]["template"]["spec"]
        assert again["containers"][0]["args"] == ["c"]
        assert len(again["containers"]) == 2

    async def test_the_same_deployment_again_changes_nothing(self, client):
        body = manifest("Deployment", WORKLOAD_SPEC)
        await apply(client, body)
        before = (await client.get(path("Deployment", "web"))).json()
        await asyncio.sleep(5)  # a write would now get another time in managedFields
        assert (await apply(client, body)).json() == before

    async def test_the_subresource_scale_changes_only_the_replicas(self, client):
        before, scale = (
            (await apply(client, manifest("Deployment", WORKLOAD_SPEC))).json(),
            f"{path('Deployment', 'web')}/scale",
        )
        outdated = (await client.get(scale)).json()
        headers = {"content-type": "application/merge-patch+json"}
        patched = (await client.patch(scale, json={"spec": {"replicas": 3}}, headers=headers)).json()
        assert (patched["kind"], patched["spec"]) == ("Scale", {"replicas": 3})
        assert (await client.get(path("Deployment", "web"))).json()["spec"] == before["spec"] | {"replicas": 3}
        assert (await client.put(scale, json=outdated)).status_code == 409
        assert (await client.patch(scale, json={"spec": {"replicas": "x"}}, headers=headers)).is_client_error

    async def test_an_apply_refuses_a_number_as_env_value_and_a_misspelled_field(self, client):
        body = manifest("Deployment", deepcopy(WORKLOAD_SPEC))
        body["spec"]["template"]["spec"]["containers"][0]["env"] = [{"name": "PORT", "value": 80}]
        message = (await apply(client, body)).json()["message"]
        assert '.spec.template.spec.containers[name="main"].env[name="PORT"].value: expected string' in message
        message = (await apply(client, manifest("Deployment", {**WORKLOAD_SPEC, "replica": 2}))).json()["message"]
        assert message.endswith("apps/v1, Kind=Deployment): .spec.replica: field not declared in schema")

    async def test_a_workload_needs_a_template(self, client):
        refused = await client.post(path("Job"), json=manifest("Job", {}))
        assert refused.status_code == 422
        assert "spec.template: Required value" in refused.json()["message"]


class TestImmutableFields:
    @pytest.mark.parametrize(
        ("kind", "change", "field"),
        [
            ("Deployment", {"spec": {"selector": {"matchLabels": {"app": "x"}}}}, "spec.selector"),
            ("Job", {"spec": {"template": {"spec": {"containers": [{"name": "x"}]}}}}, "spec.template"),
            ("StatefulSet", {"spec": {"serviceName": "x"}}, "spec.serviceName"),
        ],
    )
    async def test_immutable_fields_cannot_be_changed(self, client, kind, change, field):
        assert (await apply(client, manifest(kind, WORKLOAD_SPEC))).status_code == 201
        refused = await merge_patch(client, path(kind, "web"), change)
        assert refused.status_code == 422
        assert f"{field}: Invalid value" in refused.json()["message"]
        assert "field is immutable" in refused.json()["message"]
        labelled = await merge_patch(client, path(kind, "web"), {"metadata": {"labels": {"a": "b"}}})
        assert labelled.status_code == 200


async def test_a_service_keeps_its_cluster_ip(client):
    created = (await client.post(path("Service"), json=manifest("Service", {"ports": [{"port": 80}]}))).json()
    assert created["spec"]["type"] == "ClusterIP"
    assert created["spec"]["clusterIP"].startswith("10.96.")  # the usual range of Services
    replaced = await client.put(path("Service", "web"), json=manifest("Service", {"ports": [{"port": 81}]}))
    assert replaced.json()["spec"]["clusterIP"] == created["spec"]["clusterIP"]
    headless = manifest("Service", {"clusterIP": "None"}, "headless")
    assert (await client.post(path("Service"), json=headless)).json()["spec"]["clusterIP"] == "None"


async def test_a_status_in_a_manifest_is_ignored(client):
    body = {**manifest("Service", {}), "status": {"loadBalancer": {"ingress": [{"ip": "1.2.3.4"}]}}}
    assert "status" not in (await client.post(path("Service"), json=body)).json()


async def test_an_invalid_pattern_in_a_crd_is_refused(client):
    body = crd(properties={"spec": {"type": "object", "properties": {"a": {"type": "string", "pattern": "("}}}})
    assert (await client.put(f"{CRDS}/{body['metadata']['name']}", json=body)).status_code == 422


@pytest.mark.parametrize(
    ("kind", "spec", "columns"),
    [
        ("Pod", POD_TEMPLATE["spec"], {"Ready": "1/1", "Status": "Running", "Restarts": 0}),
        ("Deployment", {**WORKLOAD_SPEC, "replicas": 2}, {"Ready": "2/2", "Up-to-date": 2, "Available": 2}),
        ("StatefulSet", WORKLOAD_SPEC, {"Ready": "1/1"}),
        ("DaemonSet", WORKLOAD_SPEC, {"Desired": 1, "Current": 1, "Ready": 1, "Up-to-date": 1, "Available": 1}),
        ("ReplicaSet", WORKLOAD_SPEC, {"Desired": 1, "Current": 1, "Ready": 1}),
        ("Job", {"template": POD_TEMPLATE}, {"Status": "Complete", "Completions": "1/1", "Duration": "0s"}),
        ("Service", {"ports": [{"port": 80}, {"port": 443}]}, {"Type": "ClusterIP", "Port(s)": "80,443"}),
        (
            "PersistentVolumeClaim",
            {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
            {"Status": "Bound", "Capacity": "1Gi", "Access Modes": "ReadWriteOnce"},
        ),
    ],
)
async def test_kubectl_prints_the_usual_columns(client, kind, spec, columns):
    assert (await apply(client, manifest(kind, spec))).status_code == 201
    accept = {"accept": "application/json;as=Table;v=v1;g=meta.k8s.io"}
    table = (await client.get(path(kind), headers=accept)).json()
    names = [column["name"] for column in table["columnDefinitions"]]
    cells = dict(zip(names, table["rows"][0]["cells"], strict=True))
    assert {name: cells[name] for name in columns} == columns
    assert cells["Age"] == "0s"


async def test_the_data_column_counts_the_entries_of_a_config_map(client):
    body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "two"}, "data": {"a": "1", "b": "2"}}
    assert (await client.post("/api/v1/namespaces/default/configmaps", json=body)).status_code == 201
    accept = {"accept": "application/json;as=Table;v=v1;g=meta.k8s.io"}
    table = (await client.get("/api/v1/namespaces/default/configmaps", headers=accept)).json()
    assert [row["cells"][:2] for row in table["rows"]] == [["two", 2]]  # the columns Name and Data
