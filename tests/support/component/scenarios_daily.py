"""Rollbacks, ignored fields and expressions, on any API server. Each scenario gets a name for all its objects."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Awaitable, Callable

import yaml

from hooks.component.model.names import DRIFT, RECONCILE_AT
from tests.support.component.app import AppUser, deployment, manifest
from tests.support.component.runs import hook_job
from tests.support.component.scenarios_edits import another_manager, to_yaml_texts, workload
from tests.support.component.scenarios_protection import delete_with_blueprint
from tests.support.component.user import blueprint, component, crd_manifest, custom_object
from tests.support.rendering import chart
from tests.support.types import MERGE_PATCH_HEADERS, Object

ROLLBACK_TIMEOUT = 240.0
"""Seconds to wait for a rollback on a real API server."""


async def deploy_files(user: AppUser, name: str, files: Object, **spec: object) -> None:
    await user.apply(blueprint(name) | {"spec": {"files": files}}, component(name, **spec))


async def an_image_that_never_starts(user: AppUser, name: str, is_chart: bool) -> None:
    """An upgrade that never gets ready is rolled back, with its changed password and its added object."""

    def files(version: int, takes: str) -> Object:
        web = deployment(name, ready_after="0s").replace("app:1", f"app:{version}")
        web = web.replace("      labels:\n", f"      annotations: {{simulated/ready-after: {takes}}}\n      labels:\n")
        web = web.replace("simulated/ready-after: 0s", f"simulated/ready-after: {takes}")
        word = f"stringData: {{word: '{version}-{{{{ randAlphaNum 8 }}}}'}}\n"
        parts = {"web": web, "db": manifest("Secret", name) + word, "more": manifest("ConfigMap", f"{name}-{version}")}
        if is_chart:
            return chart(**parts, hook=hook_job(f"{name}-back-{version}", "post-rollback", takes="0s"))
        listed = {f"{part}.yaml": text for part, text in parts.items()}
        return listed | {"kustomization.yaml": yaml.safe_dump({"resources": list(listed)})}

    await deploy_files(user, name, files(1, takes="0s"), rollback={"history": 3, "retries": 1}, timeout="3s")
    await user.until_state("Ready", name, within=ROLLBACK_TIMEOUT)
    password = (await user.live("Secret", name))["data"]
    await deploy_files(user, name, files(2, takes="never"), rollback={"history": 3}, timeout="3s")
    await user.until_live("Secret", name, lambda live: live["data"] != password, ROLLBACK_TIMEOUT)
    await user.until_state("Error/RolledBack", name, f"Deployment default/{name} is not ready", ROLLBACK_TIMEOUT)
    pod = (await user.live("Deployment", name))["spec"]["template"]["spec"]
    assert (pod["containers"][0]["image"], (await user.live("Secret", name))["data"]) == ("example.org/app:1", password)
    assert [bool(await user.get("ConfigMap", f"{name}-{version}")) for version in (1, 2)] == [True, False]
    assert [bool(await user.get("Job", f"{name}-back-{version}")) for version in (1, 2)] == [is_chart, False]
    [entry] = (await user.live("Component", name))["status"]["history"]
    await user.delete("Component", name)
    await user.until_gone("Component", name, within=ROLLBACK_TIMEOUT)
    assert await user.get("Secret", entry["secret"]) is None


async def fields_of_others_stay(user: AppUser, name: str, policy: str) -> None:
    """As an autoscaler and cert-manager do, others change fields that the manifests have too."""
    group, ours, theirs = f"{name}.example", b64encode(b"placeholder").decode(), b64encode(b"injected").decode()

    def objects(version: int) -> Object:
        rules = [{"apiGroups": [group], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["nothings"]}]
        common = {"sideEffects": "None", "admissionReviewVersions": ["v1"], "rules": rules, "timeoutSeconds": version}
        config = {"url": "https://hook.example/", "caBundle": ours}
        # Version 1 has the webhook b, and version 2 puts a in front of it.
        hooks = [{"name": f"{item}.{group}", "clientConfig": config, **common} for item in ["b", "a"][:version][::-1]]
        head = {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration"}
        web = workload(name, main={"image": f"example.org/app:{version}"}, paused=False)
        return {"all.yaml": "---\n".join(to_yaml_texts(head | {"metadata": {"name": name}, "webhooks": hooks}, web))}

    async def live_fields() -> tuple[object, ...]:
        """Returns the replicas, the image's tag, and the caBundle by the first letter of each webhook."""
        web, hooks = await user.live("Deployment", name), await user.live("ValidatingWebhookConfiguration", name)
        bundles = {webhook["name"][0]: webhook["clientConfig"]["caBundle"] for webhook in hooks["webhooks"]}
        return web["spec"]["replicas"], web["spec"]["template"]["spec"]["containers"][0]["image"][-1], bundles

    ignored = [{"kind": "Deployment", "paths": ["/spec/replicas"]}, {"paths": ["/webhooks/*/clientConfig/caBundle"]}]
    always_ready = [{"apiVersion": "apps/v1", "kind": "Deployment", "current": "true"}]
    spec = {"ignoreFields": ignored, "updatePolicy": policy, "healthCheckExprs": always_ready}
    await deploy_files(user, name, objects(version=1), **spec)
    await user.until_state("Ready", name)
    assert await live_fields() == (0, "1", {"b": ours})
    [hook] = (await user.live("ValidatingWebhookConfiguration", name))["webhooks"]
    hook["clientConfig"]["caBundle"] = theirs
    await another_manager(user).patch("ValidatingWebhookConfiguration", name, {"webhooks": [hook]})
    await user.patch("Deployment", name, {"spec": {"replicas": 1}})
    await user.patch("Component", name, {"metadata": {"annotations": {DRIFT: "correct", RECONCILE_AT: "now"}}})
    await deploy_files(user, name, objects(version=2), **spec)

    async def upgraded() -> bool:
        status = (await user.live("Component", name))["status"]
        return (status["state"], status.get("lastAppliedRevision")) == ("Ready", "generation:2")

    await user.until(upgraded)
    assert await live_fields() == (1, "2", {"a": ours, "b": theirs})
    await delete_with_blueprint(user, name)


async def another_tool_applies_ignored_fields(user: AppUser, name: str) -> None:
    """Another tool can apply ignored fields without force, which fails if the operator owns them too."""
    path = f"/apis/apps/v1/namespaces/default/deployments/{name}"

    def objects(version: int) -> Object:
        main = {"image": f"example.org/app:{version}", "env": [{"name": "OURS", "value": str(version)}]}
        return {"all.yaml": to_yaml_texts(workload(name, main=main, minReadySeconds=version))[0]}

    async def apply_as_other_tool(number: int, force: bool) -> None:
        pod = {"containers": [{"name": "main", "env": [{"name": f"THEIRS{number}", "value": "x"}]}]}
        spec = {"minReadySeconds": number, "template": {"spec": pod}}
        meta = {"name": name, "annotations": {"example.com/mark": str(number)}}
        response = await user.client.patch(
            f"{path}?fieldManager=injector&force={str(force).lower()}",
            json={"apiVersion": "apps/v1", "kind": "Deployment", "metadata": meta, "spec": spec},
            headers={"Content-Type": "application/apply-patch+yaml"},
        )
        assert response.is_success, response.text

    paths = ["/spec/replicas", "/spec/minReadySeconds", "/metadata/annotations", "/spec/template/spec/containers/*/env"]
    ready = [{"apiVersion": "apps/v1", "kind": "Deployment", "current": "true"}]
    await deploy_files(user, name, objects(version=1), ignoreFields=[{"paths": paths}], healthCheckExprs=ready)
    await user.until_state("Ready", name)
    await apply_as_other_tool(7, force=True)  # sets minReadySeconds to 7
    scale_path = f"{path}/scale?fieldManager=hpa"
    scaled = await user.client.patch(scale_path, json={"spec": {"replicas": 1}}, headers=MERGE_PATCH_HEADERS)
    if scaled.status_code == 501:  # the small Kubernetes API has no such subresource
        await another_manager(user).patch("Deployment", name, {"spec": {"replicas": 1}})
    await user.apply(blueprint(name) | {"spec": {"files": objects(version=2)}})
    await user.until_live("Deployment", name, lambda live: "app:2" in str(live["spec"]))
    assert (await user.live("Deployment", name))["spec"]["minReadySeconds"] == 7
    await apply_as_other_tool(8, force=False)
    spec = (await user.live("Deployment", name))["spec"]
    variables = {item["name"]: item["value"] for item in spec["template"]["spec"]["containers"][0]["env"]}
    assert (spec["replicas"], variables) == (1, {"OURS": "1", "THEIRS8": "x"})
    await delete_with_blueprint(user, name)


async def an_expression_says_when_it_is_ready(user: AppUser, name: str) -> None:
    group = f"{name}.example"
    rule = {"apiVersion": f"{group}/v9", "kind": "Pool", "failed": "status.phase == 'Broken'"}  # v9 is ignored
    rule["current"] = "status.members.filter(one, one.up).size() >= 2"
    files = {"crd.yaml": crd_manifest(group, "Pool"), "pool.yaml": custom_object(group, name, "Pool")}
    await deploy_files(user, name, files, healthCheckExprs=[rule])
    await user.until_state("Processing", name, "[0].failed cannot be evaluated: the object has no field phase")
    path = f"/apis/{group}/v1/namespaces/default/pools/{name}/status"
    for phase, members_up, state, text in (
        ("Broken", 2, "Error", "spec.healthCheckExprs[0].failed is true"),
        ("Up", 1, "Processing", "spec.healthCheckExprs[0].current is false"),
        ("Up", 2, "Ready", ""),
    ):
        status = {"phase": phase, "members": [{"up": index < members_up} for index in range(3)]}
        assert (await user.client.patch(path, json={"status": status}, headers=MERGE_PATCH_HEADERS)).is_success
        await user.until_state(state, name, text)
    await delete_with_blueprint(user, name)


SCENARIOS: dict[str, Callable[[AppUser, str], Awaitable[None]]] = {
    "chart-back": lambda user, name: an_image_that_never_starts(user, name, is_chart=True),
    "kustomization-back": lambda user, name: an_image_that_never_starts(user, name, is_chart=False),
    "ignored-apply": lambda user, name: fields_of_others_stay(user, name, "SsaOverride"),
    "ignored-replace": lambda user, name: fields_of_others_stay(user, name, "Replace"),
    "ignored-shared": another_tool_applies_ignored_fields,
    "expression": an_expression_says_when_it_is_ready,
}
