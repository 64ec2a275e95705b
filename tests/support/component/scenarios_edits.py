"""Ordinary edits that only a real API server refuses. Each scenario gets a name for all its objects."""

from __future__ import annotations

import yaml

from hooks.component.model.names import UPDATE_POLICY
from tests.support.component.app import AppUser, job, manifest
from tests.support.component.plans import plan
from tests.support.component.registry import Scenarios
from tests.support.component.scenarios_protection import KEEP, change_manifests, delete_with_blueprint, deploy, live_uid
from tests.support.component.user import (
    User,
    blueprint,
    component,
    config_map,
    crd_manifest,
    custom_object,
    operator_annotations,
)
from tests.support.types import MERGE_PATCH_HEADERS, Object

SCENARIOS = Scenarios()
API_ERROR_PREFIX = "The Kubernetes API answered"


def workload(
    name: str, kind: str = "Deployment", main: Object | None = None, pod: Object | None = None, **spec
) -> Object:
    """Returns a workload without Pods, which is ready at once."""
    labels, containers = {"app": name}, [{"name": "main", "image": "example.org/app:1", **(main or {})}]
    template = {"metadata": {"labels": labels}, "spec": {"containers": containers, **(pod or {})}}
    spec = {"replicas": 0, "selector": {"matchLabels": labels}, "template": template, **spec}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name}, "spec": spec}


def service(name: str, port: Object | None = None, **spec) -> str:
    return manifest("Service", name, spec={"ports": [{"port": 80, **(port or {})}], **spec})


def to_yaml_texts(*objects: Object) -> list[str]:
    return [yaml.safe_dump(obj) for obj in objects]


def another_manager(user: User) -> User:
    return User(user.client, user.clock, manager="another-tool")


@SCENARIOS.add
async def removed_versions(user: AppUser, name: str) -> None:
    """An object stays editable after its CRD has lost the versions in which its fields were written."""
    group = f"{name}.example"
    crd = yaml.safe_load(crd_manifest(group, "Relic"))
    (stored,) = crd["spec"]["versions"]
    old = [{**stored, "name": version, "storage": False} for version in ("v1beta1", "v1alpha1")]
    await user.install_crd(yaml.safe_dump({**crd, "spec": {**crd["spec"], "versions": [stored, *old]}}))
    relic = custom_object(group, name, "Relic")
    await deploy(user, name, relic.replace("/v1", "/v1beta1") + "spec: {size: 1, dropped: true}\n")
    for version in ("v1alpha1", "v1"):  # another manager has an entry for each
        response = await user.client.patch(
            f"/apis/{group}/{version}/namespaces/default/relics/{name}?fieldManager=another-tool",
            json={"spec": {version: True}},
            headers=MERGE_PATCH_HEADERS,
        )
        assert response.is_success, response.text
    await user.apply(crd)

    async def removed() -> bool:
        return (await user.client.get(f"/apis/{group}/v1beta1/relics")).status_code == 404

    await user.until(removed)
    edited = relic + "spec: {size: 2}\n"
    assert (await plan(user, blueprint(name, edited))).says("spec.size: 1 → 2")
    await change_manifests(user, name, edited)
    live = await user.live("Relic", name)
    assert live["spec"] == {"size": 2, "v1alpha1": True, "v1": True}
    (theirs,) = (entry for entry in live["metadata"]["managedFields"] if entry["manager"] == "another-tool")
    assert theirs["fieldsV1"] == {"f:spec": {"f:v1": {}, "f:v1alpha1": {}}}
    await delete_with_blueprint(user, name)
    await user.delete("CustomResourceDefinition", crd["metadata"]["name"])


@SCENARIOS.add
async def defaults_give_way(user: AppUser, name: str) -> None:
    """An edit removes the API server's defaults that contradict it, such as `rollingUpdate` for `Recreate`."""
    before = (
        workload(name, pod={"volumes": [{"name": "data"}]}),
        workload(name, "StatefulSet"),
        workload(f"{name}-null"),
    )
    await deploy(user, name, *to_yaml_texts(*before))
    first = await live_uid(user, "Deployment", name)
    volumes = [{"name": "data", "configMap": {"name": name, "defaultMode": 0o400}}]
    after = to_yaml_texts(
        workload(name, pod={"volumes": volumes}, strategy={"type": "Recreate"}),
        workload(name, "StatefulSet", updateStrategy={"type": "OnDelete"}),
        workload(f"{name}-null", strategy={"type": "Recreate", "rollingUpdate": None}),
    )
    assert (await plan(user, blueprint(name, *after))).says("spec.strategy.type: RollingUpdate → Recreate")
    await change_manifests(user, name, *after)
    live = await user.live("Deployment", name)
    assert (live["metadata"]["uid"], live["spec"]["strategy"]) == (first, {"type": "Recreate"})
    assert live["spec"]["template"]["spec"]["volumes"] == volumes
    assert (await user.live("StatefulSet", name))["spec"]["updateStrategy"] == {"type": "OnDelete"}
    second_edit = workload(f"{name}-null", strategy={"type": "Recreate", "rollingUpdate": None}, minReadySeconds=1)
    await change_manifests(user, name, *after[:2], *to_yaml_texts(second_edit))
    await change_manifests(user, name, *to_yaml_texts(*before))
    assert (await user.live("Deployment", name))["spec"]["strategy"]["type"] == "RollingUpdate"
    await delete_with_blueprint(user, name)


@SCENARIOS.add
async def fields_of_others_give_way(user: AppUser, name: str) -> None:
    """Another tool has applied the objects before. Only its fields that conflict with the manifest are removed."""

    def budget(**spec) -> Object:
        return yaml.safe_load(manifest("PodDisruptionBudget", name, "policy/v1", spec))

    variable = {"name": "NODE", "valueFrom": {"fieldRef": {"apiVersion": "v1", "fieldPath": "spec.nodeName"}}}
    old = {"livenessProbe": {"httpGet": {"port": 80}, "periodSeconds": 7}, "env": [{"name": "NODE", "value": "a"}]}
    new = {"livenessProbe": {"tcpSocket": {"port": 80}}, "env": [variable]}
    await another_manager(user).apply(workload(name, main=old, pod={"volumes": [{"name": "data", "emptyDir": {}}]}))
    await another_manager(user).apply(budget(minAvailable=1))
    edited = workload(name, main=new, pod={"volumes": [{"name": "data", "secret": {"secretName": name}}]})
    await user.apply(blueprint(name, *to_yaml_texts(edited, budget(maxUnavailable=1))), component(name))
    await user.until_live("PodDisruptionBudget", name, lambda live: live["spec"] == {"maxUnavailable": 1})
    await user.until_live("Deployment", name, lambda live: live["metadata"]["generation"] > 1)
    pod = (await user.live("Deployment", name))["spec"]["template"]["spec"]
    probe = pod["containers"][0]["livenessProbe"]
    assert (probe.get("httpGet"), probe["tcpSocket"], probe["periodSeconds"]) == (None, {"port": 80}, 7)
    assert (pod["containers"][0]["env"], set(pod["volumes"][0])) == ([variable], {"name", "secret"})
    await delete_with_blueprint(user, name)


@SCENARIOS.add
async def service_types(user: AppUser, name: str) -> None:
    """A Service can change its type, but cannot become headless."""
    await deploy(user, name, service(name, type="NodePort", sessionAffinity="ClientIP"))
    for spec in ({"type": "ClusterIP"}, {"type": "ExternalName", "externalName": "example.org"}, {"type": "NodePort"}):
        await change_manifests(user, name, service(name, **spec))
        assert spec.items() <= (await user.live("Service", name))["spec"].items()
    message = await change_manifests(user, name, service(name, clusterIP="None"), state="Error")
    assert message.index("a field cannot be changed") < message.index(API_ERROR_PREFIX)
    await delete_with_blueprint(user, name)


@SCENARIOS.add
async def duplicate_entries(user: AppUser, name: str) -> None:
    """A list with a duplicate key cannot be applied, and the advised policy `replace` helps."""
    env = [{"name": "MODE", "value": "a"}, {"name": "MODE", "value": "b"}]
    ports = [{"containerPort": 80, "name": "web"}, {"containerPort": 80, "name": "metrics"}]
    await deploy(user, name, *to_yaml_texts(workload(name)))
    for twice in (workload(name, main={"env": env}), workload(f"{name}-new", main={"ports": ports})):
        message = await change_manifests(
            user, name, *to_yaml_texts(twice), state="Error", text="two entries with the same key"
        )
        assert f"{UPDATE_POLICY}=replace" in message
        twice["metadata"]["annotations"] = operator_annotations({"update_policy": "replace", "drift": "correct"})
        await change_manifests(user, name, *to_yaml_texts(twice))
    await user.patch("Deployment", f"{name}-new", {"spec": {"replicas": 1}})
    await user.until_live("Deployment", f"{name}-new", lambda live: live["spec"]["replicas"] == 0)
    await change_manifests(user, name, *to_yaml_texts(workload(f"{name}-new", main={"ports": ports[:1]})))
    await delete_with_blueprint(user, name)


@SCENARIOS.add
async def renamed_services(user: AppUser, name: str) -> None:
    """The message names the Service that has a fixed port or address. Values this low are not allocated by chance."""
    fixed = {
        "the node port 30011": {"port": {"nodePort": 30011}, "type": "NodePort"},
        "the cluster IP 10.0.0.11": {"clusterIP": "10.0.0.11"},
    }
    for fixed_value, spec in fixed.items():
        await deploy(user, name, service(f"{name}-old", **spec))
        text = f"Service default/{name}-old already uses {fixed_value}"
        message = await change_manifests(user, name, service(f"{name}-new", **spec), state="Error", text=text)
        assert f"kubectl delete service/{name}-old" in message
        await user.delete("Service", f"{name}-old")
        await user.until_state("Ready", name)

        await user.apply(blueprint(f"{name}-2", service(f"{name}-2", **spec)), component(f"{name}-2"))
        await user.until_state(
            "Error", f"{name}-2", f"Service default/{name}-new already uses {fixed_value}: choose another value"
        )
        await delete_with_blueprint(user, f"{name}-2")
        await delete_with_blueprint(user, name)


@SCENARIOS.add
async def refused_updates(user: AppUser, name: str) -> None:
    """The message advises another update policy only if that would help."""
    await user.apply(blueprint(name, job(name)), component(name))
    await user.until_live("Job", name)
    message = await change_manifests(
        user, name, job(name, "example.org/job:2"), state="Error", text="Cannot update Job"
    )
    assert f"{UPDATE_POLICY}=recreate" in message

    await change_manifests(user, name, *to_yaml_texts(workload(name)))
    await another_manager(user).apply(workload(name, main={"resources": {"limits": {"cpu": "1"}}}))
    above_cpu_limit = workload(name, main={"resources": {"requests": {"cpu": "2"}}})
    message = await change_manifests(
        user, name, *to_yaml_texts(above_cpu_limit), state="Error", text="only the live object has"
    )
    assert f"{UPDATE_POLICY}=replace" in message
    assert UPDATE_POLICY not in await change_manifests(
        user, name, *to_yaml_texts(workload(name, replicas=-1)), state="Error"
    )
    await delete_with_blueprint(user, name)


@SCENARIOS.add
async def kept_with_kubectl(user: AppUser, name: str) -> None:
    """A `resource-policy: keep` set by hand outlasts an update, and keeps the object when the chart drops it."""

    async def release(revision: int, *manifests: str) -> None:
        files = {
            "Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}",
            "templates/all.yaml": "---\n".join(manifests),
        }
        await user.apply(blueprint(name) | {"spec": {"files": files}}, component(name))
        await user.until_live("Component", name, lambda live: live.get("status", {}).get("revision") == revision)
        await user.until_state("Ready", name)

    await release(1, config_map(name), config_map(f"{name}-other"))
    await user.patch("ConfigMap", name, {"metadata": {"annotations": KEEP}})
    await release(2, config_map(name, text="new"), config_map(f"{name}-other"))
    await release(3, config_map(f"{name}-other"))
    await delete_with_blueprint(user, name)
    assert (await user.live("ConfigMap", name))["data"] == {"text": "new"}
    await user.delete("ConfigMap", name)


@SCENARIOS.add
async def changed_common_label(user: AppUser, name: str) -> None:
    """A Service selects the running Pods until the workload with the refused selector is replaced."""

    def manifests(label: str) -> list[str]:
        web = workload(label, main={"envFrom": [{"configMapRef": {"name": name}}]})
        web["metadata"]["name"] = name
        settings = manifest("ConfigMap", name) + f"data: {{label: {label}}}\n"
        return [settings, service(name, selector={"app": label}), yaml.safe_dump(web)]

    async def selected_label() -> str:
        return (await user.live("Service", name))["spec"]["selector"]["app"]

    # With this policy, the workload is written by a later plan than its ConfigMap and the Service.
    await deploy(user, name, *manifests("old"), annotations={"restart_policy": "on-config-change"})
    await change_manifests(user, name, *manifests("new"), state="Error", text="spec.selector")
    assert await selected_label() == "old"
    await user.delete("Deployment", name)
    await user.until_state("Ready", name)
    assert await selected_label() == "new"
    await delete_with_blueprint(user, name)
