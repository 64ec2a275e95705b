"""Scenarios that depend on the API server and its garbage collector. Each gets a name for all its objects."""

from __future__ import annotations

import yaml

from hooks.component.model.names import API_VERSION, RECONCILE_AT
from tests.support.component.app import confirm_as_advised, deployment, job, manifest
from tests.support.component.registry import Scenarios
from tests.support.component.scenarios_protection import (
    change_manifests,
    delete_with_blueprint,
    deploy,
    live_uid,
    until_next_revision,
)
from tests.support.component.user import User, blueprint, component, config_map, crd_manifest
from tests.support.types import MERGE_PATCH_HEADERS, Object

PVC = "PersistentVolumeClaim"
SCENARIOS = Scenarios()
CLAIM_SPEC = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}


def stateful_set(name: str, image: str = "db:1", size: str = "1Gi", replicas: int = 0, **retention: str) -> str:
    """Returns a StatefulSet with a volume. Without replicas, it is ready without a node."""
    labels, storage = {"app": name}, CLAIM_SPEC | {"resources": {"requests": {"storage": size}}}
    spec = {
        "serviceName": name,
        "replicas": replicas,
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": image}]}},
        "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": storage}],
        "persistentVolumeClaimRetentionPolicy": retention or {"whenDeleted": "Retain"},
    }
    return manifest("StatefulSet", name, "apps/v1", spec)


def with_metadata(text: str, part: str = "annotations", /, **values: str) -> str:
    item = yaml.safe_load(text)
    item["metadata"][part] = (item["metadata"].get(part) or {}) | values
    return yaml.safe_dump(item)


async def apply_as_flux(user: User, *manifests: str) -> None:
    labels = {"kustomize.toolkit.fluxcd.io/name": "apps", "kustomize.toolkit.fluxcd.io/namespace": "flux-system"}
    flux = User(user.client, user.clock, manager="kustomize-controller")
    await flux.apply(*(with_metadata(text, "labels", **labels) for text in manifests))


async def create_owned_claim(user: User, name: str, owner: Object, annotations: Object | None = None) -> None:
    """Creates a PVC as the controller of `owner` would."""
    reference = {field: owner[field] for field in ("apiVersion", "kind")}
    reference |= {field: owner["metadata"][field] for field in ("name", "uid")}
    meta = {"name": name, "ownerReferences": [reference], "annotations": annotations or {}}
    await user.apply({"apiVersion": "v1", "kind": PVC, "metadata": meta, "spec": CLAIM_SPEC})


async def reapply(user: User, name: str) -> None:
    """Asks for a reapply, and waits until the Component is Ready again."""
    before = (await user.live("Component", name))["status"]["revision"]
    await user.patch("Component", name, {"metadata": {"annotations": {RECONCILE_AT: str(before)}}})
    await until_next_revision(user, name, before)


async def delete_component(user: User, name: str, propagation: str) -> None:
    path = f"/apis/{API_VERSION}/namespaces/default/components/{name}"
    assert (await user.client.request("DELETE", path, json={"propagationPolicy": propagation})).is_success


async def lose_lease(user: User, name: str) -> None:
    """Deletes the Lease by whose owner reference the operator recognizes `--cascade=orphan`."""
    await user.delete("Lease", f"component-{await live_uid(user, 'Component', name)}")


@SCENARIOS.add
async def recreate_spares_a_stateful_set_that_owns_claims(user: User, name: str) -> None:
    await deploy(user, name, stateful_set(name, whenDeleted="Delete"), updatePolicy="Recreate")
    before = await user.live("StatefulSet", name)
    await create_owned_claim(user, name, before)
    await change_manifests(user, name, stateful_set(name, "db:2", whenDeleted="Delete"))
    assert await live_uid(user, "StatefulSet", name) == before["metadata"]["uid"]

    message = await change_manifests(user, name, stateful_set(name, "db:2", "2Gi", whenDeleted="Delete"), state="Error")
    assert f"kubectl delete statefulset.apps/{name} -n default --cascade=orphan" in message
    assert await live_uid(user, PVC, name)
    await confirm_as_advised(user, message, name)
    await user.until_state("Ready", name)
    assert await live_uid(user, "StatefulSet", name) != before["metadata"]["uid"]
    await delete_with_blueprint(user, name)


@SCENARIOS.add
async def orphaning_deletion_without_a_lease(user: User, name: str) -> None:
    await deploy(user, name, stateful_set(name, whenDeleted="Delete"), config_map(name))
    await lose_lease(user, name)
    await delete_component(user, name, propagation="Orphan")

    async def has_decided() -> bool:  # a pass may still see the finalizer `orphan`, or create the Lease in time
        live = await user.get("Component", name)
        return live is None or "cannot tell" in live["status"]["conditions"][0]["message"]

    await user.until(has_decided)
    if await user.get("Component", name):
        await user.patch("Component", name, {"spec": {"deletePolicy": "Orphan"}})
    await user.until_gone("Component", name)
    assert await live_uid(user, "StatefulSet", name)
    assert await live_uid(user, "ConfigMap", name)
    for kind in ("StatefulSet", "Blueprint"):
        await user.delete(kind, name)


@SCENARIOS.add
async def ordinary_deletions_without_a_lease(user: User, name: str) -> None:
    for propagation in ("Foreground", "Background"):
        await deploy(user, name, stateful_set(name, whenDeleted="Delete"))
        await lose_lease(user, name)
        await delete_component(user, name, propagation)
        await user.until_gone("Component", name)
        assert not await live_uid(user, "StatefulSet", name)
    await user.delete("Blueprint", name)


@SCENARIOS.add
async def a_job_of_flux_is_only_adopted(user: User, name: str) -> None:
    """Flux applies the manifest as Go's types print it, with an empty `metadata` in the template."""
    plain = yaml.safe_load(job(name))
    plain["spec"]["suspend"] = True
    typed = yaml.safe_load(yaml.safe_dump(plain))
    typed["spec"]["template"]["metadata"] = {}
    await apply_as_flux(user, yaml.safe_dump(typed))
    before = await user.live("Job", name)
    await user.apply(blueprint(name, yaml.safe_dump(plain)), component(name))

    async def adopted() -> bool:
        return "kustomize.toolkit.fluxcd.io/name" not in (await user.live("Job", name))["metadata"]["labels"]

    await user.until(adopted)
    after = await user.live("Job", name)
    assert (after["metadata"]["uid"], after["spec"]) == (before["metadata"]["uid"], before["spec"])
    await delete_with_blueprint(user, name)


@SCENARIOS.add
async def a_changed_script_stops_the_takeover(user: User, name: str) -> None:
    script, other = config_map(name, text='rm -rf "${CACHE_DIR:-/cache}/"*'), config_map(f"{name}-same")
    await apply_as_flux(user, script, other)
    before = [await user.live("ConfigMap", each) for each in (name, f"{name}-same")]
    await user.apply(blueprint(name, script, other), component(name, postBuild={"substitute": {"region": "eu"}}))
    message = await user.until_state("Error/TakeoverBlocked", name, f"change ConfigMap default/{name} in data.text")
    assert [await user.live("ConfigMap", each) for each in (name, f"{name}-same")] == before
    assert "CACHE_DIR" not in message

    await confirm_as_advised(user, message, name)
    await user.until_state("Ready", name)
    assert (await user.live("ConfigMap", name))["data"] == {"text": 'rm -rf "/cache/"*'}
    await delete_with_blueprint(user, name)


@SCENARIOS.add
async def a_restart_by_kubectl_outlasts_the_takeover(user: User, name: str) -> None:
    await apply_as_flux(user, stateful_set(name))
    restart = {"template": {"metadata": {"annotations": {"kubectl.kubernetes.io/restartedAt": "2026-01-01T00:00:00Z"}}}}
    await User(user.client, user.clock, manager="kubectl-rollout").patch("StatefulSet", name, {"spec": restart})
    before = (await user.live("StatefulSet", name))["spec"]
    await deploy(user, name, stateful_set(name))
    await reapply(user, name)
    assert (await user.live("StatefulSet", name))["spec"] == before
    await delete_with_blueprint(user, name)


async def nulls_in_a_custom_object(user: User, name: str) -> None:
    """Null values are dropped, as in a create by Helm 3. Only a real API server would refuse them in an apply."""
    crd = yaml.safe_load(crd_manifest(f"{name}.example", "Note"))
    fields = {"type": "object", "properties": {"size": {"type": "integer"}, "note": {"type": "string"}}}
    crd["spec"]["versions"][0]["schema"] = {"openAPIV3Schema": {"type": "object", "properties": {"spec": fields}}}
    await user.apply(crd)
    await user.until_served("Note")
    await apply_as_flux(user, manifest("Note", "old", f"{name}.example/v1", {"size": 1}))
    notes = [manifest("Note", each, f"{name}.example/v1", {"size": 1, "note": None}) for each in ("old", "new")]
    await deploy(user, name, notes[0])
    await change_manifests(user, name, *notes)
    assert [(await user.live("Note", each))["spec"] for each in ("old", "new")] == [{"size": 1}] * 2
    await delete_with_blueprint(user, name)
    await user.delete("CustomResourceDefinition", crd["metadata"]["name"])


async def scaled_before_the_takeover(user: User, name: str) -> None:
    """Replicas set through the subresource `scale` outlast a takeover. Only a real API server has it."""
    await apply_as_flux(user, deployment(name))
    path = f"/apis/apps/v1/namespaces/default/deployments/{name}/scale?fieldManager=kubectl"
    assert (await user.client.patch(path, json={"spec": {"replicas": 0}}, headers=MERGE_PATCH_HEADERS)).is_success
    await deploy(user, name, deployment(name))
    await reapply(user, name)
    assert (await user.live("Deployment", name))["spec"]["replicas"] == 0
    await delete_with_blueprint(user, name)


ON_A_REAL_SERVER = SCENARIOS | {"nulls": nulls_in_a_custom_object, "scaled": scaled_before_the_takeover}
