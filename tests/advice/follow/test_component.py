"""Follows the advice in a Component's status. Most functions produce a problem for a row of `CASES`, at the end."""

from __future__ import annotations

import asyncio
import json
import re
import tempfile
from base64 import b64decode, b64encode
from pathlib import Path

import pytest
import yaml

from hooks.aruba.kinds import discover
from hooks.aruba.manifests.crd import crd as cloud_crd
from hooks.common.advice import Tool
from hooks.common.advice.remedies import CONFIRM as REVIEW
from hooks.component.model import remedies
from hooks.component.model.names import APPLY_ORDER, DISABLE_SUBSTITUTION, PRUNE, ROLLBACK
from hooks.component.names import KEY_SECRET, NAMESPACE
from hooks.component.render.remedies import (
    ENCODE_VALUE,
    ESCAPE_VARIABLE,
    GENERATE_SECRET,
    KEEP_BACKSLASHES,
    KEEP_BRACES,
    KEEP_DOLLARS,
    KEEP_GENERATING,
    QUOTE_VARIABLE,
    RENAME_MANIFEST,
    RENDER_TEMPLATES,
    SET_VARIABLE,
    USE_VALUES_FILE,
)
from hooks.fakes.kubernetes import kubeconfig
from tests.advice.catalog import REPO_ROOT
from tests.advice.component import OTHER_CLUSTER, Row, as_cases
from tests.advice.follow.component_objects import HISTORY, NEW, OLD, VOLUME, Problem, has_text
from tests.advice.harness import follow, parameters
from tests.advice.shell import run_line
from tests.support import rbac
from tests.support.artifacts import ArtifactServer, FakeSourceController, pack
from tests.support.component import deploying
from tests.support.component.app import WIDGET_GROUP, deployment, job, manifest, widget
from tests.support.component.cloud_objects import cloud_manifest
from tests.support.component.commands import Commands, fake_host
from tests.support.component.crds import crd_with_versions
from tests.support.component.flux_objects import flux_object, installed_by_flux
from tests.support.component.gates import APPROVAL
from tests.support.component.rollbacks import claim
from tests.support.component.runs import hook_job, with_helm_annotations
from tests.support.component.scenarios_protection import namespace
from tests.support.component.scenarios_transitions import apply_as_flux, lose_lease, with_metadata
from tests.support.component.upgrades import (
    PVC,
    changed_database,
    claim_spec,
    database_stateful_set,
    pod_mounting,
    scale,
    size_of,
    workload,
)
from tests.support.component.user import User, blueprint, component, config_map, crd_manifest, secret
from tests.support.rendering import config_map_template
from tests.support.sops import age_key, encrypted
from tests.support.types import MERGE_PATCH_HEADERS

SECRET_TEMPLATE = "{apiVersion: v1, kind: Secret, metadata: {name: data}, stringData: {word: 'a{{ %s }}'}}"
RANDOM_SECRET = SECRET_TEMPLATE % '.Values.word | default (randAlphaNum 20) | trimPrefix "a"'
DECRYPTION = {"secretRef": {"name": "keys"}}
TARGET_PATH = {"valuesFrom": [{"name": "input", "key": "word", "targetPath": "word"}]}
JSON = json.dumps(secret("data", word="x9"))
WITH_JSON = {"a.yaml": OLD, "b.json": JSON}
DELETES_CLAIMS = {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}
SMALL, LARGE = (database_stateful_set(size, **DELETES_CLAIMS) for size in ("1Gi", "2Gi"))  # manifests of a StatefulSet


def publishes(*manifests: str):
    """Returns a step that replaces the manifests in the Component's Blueprint."""
    return lambda problem: problem.set_manifests(*manifests)


def has_state(*states: str):  # each is "State/Reason"
    async def solved(problem: Problem) -> bool:
        status = await problem.user.status()
        return f"{status['state']}/{status['conditions'][0]['reason']}" in states

    return solved


async def has_no_advice(problem: Problem) -> bool:
    return await problem.is_ready() and not (await problem.message()).advice


def with_wave(kind: str, order: int):
    """Returns a `postBuild` that puts all objects of this kind into the wave `order`."""
    patch = {"kind": kind, "metadata": {"name": "any", "annotations": {APPLY_ORDER: str(order)}}}
    return {"patches": [{"target": {"kind": kind}, "patch": yaml.safe_dump(patch)}]}


def crd_with_rule(**rule: str) -> str:
    """Returns the CRD of Widgets with a rule for their spec."""
    crd = yaml.safe_load(crd_manifest(WIDGET_GROUP))
    spec = {"type": "object", "properties": {name: {"type": "integer"} for name in ("size", "limit")}}
    properties = {"spec": spec | {"x-kubernetes-validations": [rule]}}
    crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"] = properties
    return yaml.safe_dump(crd)


# Refused writes


async def changed_job(problem: Problem) -> None:
    await problem.install(job("migrate"))
    await problem.set_manifests(job("migrate", "example.org/job:2"))


async def changed_job_after_deploy(problem: Problem) -> None:
    """The command `deploy` creates the Component, and the user adds a patch, which the advice must keep."""
    problem.manifest = None  # so no tool applies the Component again
    await deploying.deploy(problem.user, deploying.packed_manifests(job("migrate")))
    patch = {"target": {"kind": "Job"}, "patch": "{kind: Job, metadata: {name: any, labels: {mine: kept}}}"}
    await problem.user.patch("Component", "app", {"spec": {"postBuild": {"patches": [patch]}}})
    assert await deploying.deploy(problem.user, deploying.packed_manifests(job("migrate", "example.org/job:2"))) == 1


async def is_deployed_again(problem: Problem) -> bool:
    if not await problem.is_ready():
        return False
    assert await deploying.deploy(problem.user, deploying.packed_manifests(job("migrate", "example.org/job:3"))) == 0
    return "mine" in (await problem.user.live("Job", "migrate"))["metadata"]["labels"]


async def duplicate_keys_in_another_namespace(problem: Problem) -> None:
    main = {"name": "main", "image": "app:1", "env": [{"name": "A", "value": value} for value in "12"]}
    await problem.deploy(workload("web.v1", {"containers": [main]}), namespace="shop", postBuild={"syntax": "Flux"})


async def has_both_env_entries(problem: Problem) -> bool:
    if not await problem.is_ready():
        return False
    [main] = (await problem.user.live("Deployment", "web.v1", "shop"))["spec"]["template"]["spec"]["containers"]
    return [variable["value"] for variable in main["env"]] == ["1", "2"]


async def field_of_another_manager(problem: Problem) -> None:
    """Another manager has set `limit`, and the CRD's rule refuses a size above it."""
    await problem.user.install_crd(
        crd_with_rule(rule="!has(self.limit) || self.size <= self.limit", message="too large")
    )
    await problem.install(widget("w"))
    await User(problem.user.client, problem.user.clock, manager="other").patch("Widget", "w", {"spec": {"limit": 1}})
    await problem.set_manifests(widget("w", size=2))


async def recreated_namespace(problem: Problem) -> None:
    problem.has_chart = False  # plain manifests, not the templates of a chart
    await problem.install(namespace("shop", update_policy="recreate"))
    await problem.user.apply(config_map("data", "shop", delete_policy="orphan"))
    await problem.set_manifests(namespace("shop", label="b", update_policy="recreate"))


async def changed_selector_in_another_cluster(problem: Problem) -> None:
    await problem.install(workload("web"), **await problem.use_other_cluster())
    await problem.set_manifests(workload("web").replace("app: web", "app: new"))


async def shrinking_widget(problem: Problem) -> None:
    await problem.user.install_crd(crd_with_rule(rule="self.size >= oldSelf.size", message="it only grows"))
    await problem.install(widget("w", size=2))
    await problem.set_manifests(widget("w", size=1))


def disk(size: int) -> str:  # a volume of Aruba Cloud, with its size in GB
    spec = {"projectReference": {"name": "shop"}, "sizeGB": size, "region": "ITBG-Bergamo", "zone": "ITBG-1"}
    return manifest("BlockStorage", "data", "arubacloud.com/v1alpha1", spec | {"billingPeriod": "Hour"})


async def install_cloud_kind(problem: Problem) -> None:
    await problem.user.apply((REPO_ROOT / "crds" / "blockstorages.yaml").read_text())
    await problem.user.until_served("BlockStorage")


async def shrinking_cloud_disk(problem: Problem) -> None:
    await install_cloud_kind(problem)
    await problem.deploy(disk(size=30))
    await problem.user.until_live("BlockStorage", "data")
    path = "/apis/arubacloud.com/v1alpha1/namespaces/default/blockstorages/data/status"
    await problem.user.client.patch(
        path, json={"status": {"resourceID": "1", "sizeGB": 30}}, headers=MERGE_PATCH_HEADERS
    )
    await problem.set_manifests(disk(size=20))
    await problem.user.until_status("Error")
    assert [advice.name for advice in (await problem.message()).advice] == [remedies.KEEP_LIVE_VALUE.name]


async def has_cloud_disk(problem: Problem) -> bool:
    """Whether the volume exists and the error has ended. No operator runs that would make the volume ready."""
    return await problem.user.get("BlockStorage", "data") and (await problem.user.status())["state"] != "Error"


async def scaled_database(problem: Problem, **spec: object) -> None:
    await problem.install(database_stateful_set(**DELETES_CLAIMS, **spec))
    await scale(problem.user, "statefulsets", "db", replicas=3)
    for number in range(3):
        await problem.user.apply(manifest(PVC, f"data-db-{number}", spec=claim_spec()))


async def changed_service_name(problem: Problem) -> None:
    await scaled_database(problem)
    await problem.set_manifests(database_stateful_set(**DELETES_CLAIMS, serviceName="other"))


async def refused_database(problem: Problem, text: str, changed: str) -> list[str]:
    """Publishes `changed`, waits for an error with `text`, and returns the names of the advice."""
    await scaled_database(problem)
    pod = {"containers": [{"name": "main", "image": "db:1"}]}
    await problem.user.apply(*(manifest("Pod", f"db-{number}", spec=pod) for number in range(2)))
    await problem.set_manifests(changed)
    await problem.user.until_status("Error", text)
    return [advice.name for advice in (await problem.message()).advice]


async def extended_selector(problem: Problem) -> None:
    await refused_database(problem, "changed: spec.selector; the new", changed_database(SMALL, {"tier": "data"}))


async def added_pvc(problem: Problem) -> None:
    await refused_database(problem, "new volumes for logs would be empty", changed_database(SMALL, claims="data logs"))


async def renamed_pvc(problem: Problem) -> None:
    shown = await refused_database(problem, "no longer have the data", changed_database(SMALL, claims="pgdata"))
    assert shown == [remedies.KEEP_LIVE_VALUE.name]


async def larger_annotated_pvc(problem: Problem) -> None:
    changed = changed_database(LARGE, annotations={"chart": "v2"})
    text = "changed: spec.volumeClaimTemplates[data].metadata.annotations, the size of data in"
    assert remedies.REPLACE_STATEFUL_SET.name not in await refused_database(problem, text, changed)


async def larger_pvc_and_extended_selector(problem: Problem) -> None:
    await refused_database(problem, "stop all its Pods", changed_database(LARGE, {"tier": "data"}))


def is_replaced(size: str, keeps_pods: bool):
    """Returns a check that the PVCs have this size and that the Pods are kept or gone. No controller recreates them."""

    async def solved(problem: Problem) -> bool:
        sizes = {size_of(await problem.user.live(PVC, f"data-db-{number}")) for number in range(3)}
        pods = {bool(await problem.user.get("Pod", f"db-{number}")) for number in range(2)}
        return (sizes, pods) == ({size}, {keeps_pods}) and await has_replicas(count=3)(problem)

    return solved


def has_replicas(count: int):
    async def solved(problem: Problem) -> bool:
        return (
            await has_no_advice(problem) and (await problem.user.live("StatefulSet", "db"))["spec"]["replicas"] == count
        )

    return solved


async def kept_replicas(problem: Problem) -> None:  # the manifest still says 1 after scaling to 3
    await scaled_database(problem, replicas=1)
    await problem.set_manifests(database_stateful_set(**DELETES_CLAIMS, replicas=1, minReadySeconds=1))


async def dropped_version_in_crds(problem: Problem) -> None:
    await problem.install(OLD, files={"crds/widgets.yaml": crd_with_versions("v1")})
    await problem.user.apply(widget("w"))
    await problem.set_manifests(NEW, files={"crds/widgets.yaml": crd_with_versions("v2")})


async def crd_of_another_installer(problem: Problem) -> None:
    await problem.user.apply(crd_with_versions("v1"))
    await problem.install(OLD, files={"crds/widgets.yaml": crd_with_versions("v2", "v1")})


async def install_newer_crd(problem: Problem) -> None:
    await problem.user.apply(crd_with_versions("v2", "v1"))


async def has_crd_of_chart(problem: Problem) -> bool:
    return (
        len((await problem.user.live("CustomResourceDefinition", f"widgets.{WIDGET_GROUP}"))["spec"]["versions"]) == 2
    )


async def dropped_version(problem: Problem) -> None:
    await problem.install(crd_with_versions("v1"))
    await problem.user.apply(widget("w"))
    await problem.set_manifests(crd_with_versions("v2"))


async def missing_namespace(problem: Problem) -> None:
    await problem.deploy(config_map("a", "shop"), missingNamespacesPolicy="DoNotCreate")


# Invalid manifests


async def object_before_its_namespace(problem: Problem) -> None:
    objects = namespace("shop"), config_map("a", "shop"), config_map("b", "shop")
    await problem.deploy(*objects, postBuild=with_wave("Namespace", order=2))


async def argo_hook(problem: Problem) -> None:
    problem.has_chart = False
    await problem.deploy(with_metadata(job("migrate"), **{"argocd.argoproj.io/hook": "PreSync"}))


async def unknown_kind(problem: Problem) -> None:
    await problem.deploy(widget("a"), widget("b"))
    assert (await problem.user.until_status("Error")).count("the cluster has no Widget") == 1


async def disabled_cloud_kind(problem: Problem) -> None:
    await problem.user.apply((REPO_ROOT / "crds" / "projects.yaml").read_text())
    await problem.user.until_served("Project")
    await problem.deploy(cloud_manifest("KMS", projectReference="shop"))
    await problem.user.until_status("Error", "enableGroups.keys=true")


async def install_kms_crd(problem: Problem) -> None:
    await problem.user.apply(yaml.safe_dump(cloud_crd(discover()["KMS"])))


async def has_kms_object(problem: Problem) -> bool:
    return await problem.user.get("KMS", "shop") and (await problem.user.status())["state"] != "Error"


async def protected_widget(problem: Problem) -> None:
    description = json.dumps({"data": True, "protectedBy": [{"annotation": "things.example/protected"}]})
    await problem.user.install_crd(crd_manifest(WIDGET_GROUP, kind_description=description))
    await problem.install(OLD, widget("w"))
    await problem.user.patch("Widget", "w", {"metadata": {"annotations": {"things.example/protected": "yes"}}})


async def pruned_protected_widget(problem: Problem) -> None:
    await protected_widget(problem)
    await problem.set_manifests(OLD)


async def deleted_protected_widget(problem: Problem) -> None:
    await protected_widget(problem)
    await problem.delete()


async def dropped_own_namespace(problem: Problem) -> None:
    await problem.install(namespace("default"), OLD)
    await problem.set_manifests(OLD)


async def can_drop_namespace(problem: Problem) -> bool:
    if not await problem.is_ready():
        return False
    await problem.set_manifests(NEW)
    return await has_text("new")(problem)


async def shell_script(problem: Problem) -> None:
    await problem.deploy(config_map("a", text="${!x}"), postBuild={"substitute": {"a": "1"}})


async def forgotten_variable(problem: Problem) -> None:
    await problem.deploy(config_map("a", text="${a}.${b}"), postBuild={"substitute": {"a": "1"}})


async def set_variable(problem: Problem) -> None:
    await problem.user.patch("Component", "app", {"spec": {"postBuild": {"substitute": {"b": "2"}}}})


def changed_text(text: str, syntax: str = "SAP"):
    """Returns a step that deploys the ConfigMap `a` with this text, as a plain manifest and with a variable."""

    async def deploy(problem: Problem) -> None:
        problem.has_chart = False
        await problem.deploy(config_map("a", text=text), postBuild={"substitute": {"a": "1"}, "syntax": syntax})

    return deploy


def moves_into_variable(text: str):
    async def move(problem: Problem) -> None:
        await problem.user.patch("Component", "app", {"spec": {"postBuild": {"substitute": {"b": text}}}})
        await problem.set_manifests(config_map("a", text="${b}"))

    return move


def password_secret(word: str, field: str = "stringData") -> str:
    return json.dumps({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "data"}, field: {"word": word}})


def encoded_password(word: str):
    return publishes(password_secret(b64encode(word.encode()).decode(), "data"))


def has_password(pattern: str):
    async def solved(problem: Problem) -> bool:
        live = await problem.user.get("Secret", "data")
        word = b64decode(live["data"]["word"]).decode() if live else ""
        return await problem.is_ready() and bool(re.fullmatch(pattern, word))

    return solved


async def dollars_in_secret(problem: Problem) -> None:
    await problem.deploy(password_secret("pa$$w0rd"), postBuild={"substitute": {"a": "1"}})


async def unrendered_password(problem: Problem) -> None:
    problem.has_chart = False
    await problem.deploy(password_secret("{{ randAlpha 9 }}"), skipTemplates=True)


async def profile_over_a_password(problem: Problem) -> None:
    problem.has_chart = False
    await problem.install(password_secret("{{ randAlpha 9 }}"))
    await problem.edit({"spec": {"profile": "recommended-v1"}})


def sets(**spec: object):
    return lambda problem: problem.edit({"spec": spec})


def excludes_from_substitution(text: str):
    return publishes(with_metadata(config_map("a", text=text), **{DISABLE_SUBSTITUTION: "true"}))


async def empty_source(problem: Problem) -> None:
    await problem.install(VOLUME)
    await problem.set_manifests()


async def dropped_claim(problem: Problem) -> None:
    await problem.install(VOLUME, workload("db", pod_mounting("files")))
    await problem.set_manifests(workload("db", pod_mounting("files")))


# Waits


async def deployment_that_needs_a_hook(problem: Problem, timeout: str = "1h") -> None:
    await problem.deploy(
        deployment("web"), with_helm_annotations(config_map("key"), hook="post-install"), timeout=timeout
    )


async def timed_out_deployment_that_needs_a_hook(problem: Problem) -> None:
    await deployment_that_needs_a_hook(problem, timeout="5s")


async def deployment_that_needs_a_widget(problem: Problem) -> None:
    await problem.deploy(deployment("web"), crd_manifest(WIDGET_GROUP), widget("key"), timeout="5s")


async def hotfix_behind_a_broken_workload(problem: Problem) -> None:
    await problem.install(manifest("ConfigMap", "key"), timeout="5s", postBuild=with_wave("ConfigMap", order=1))
    await problem.set_manifests(deployment("web"), manifest("ConfigMap", "hotfix"))


async def removal_behind_a_broken_workload(problem: Problem) -> None:
    await problem.install(manifest("ServiceAccount", "key"), timeout="5s")
    await problem.set_manifests(deployment("web"), manifest("ConfigMap", "hotfix"))


async def has_only_the_hotfix(problem: Problem) -> bool:
    dropped = [await problem.user.get(kind, "key") for kind in ("ConfigMap", "ServiceAccount")]
    return bool(await problem.user.get("ConfigMap", "hotfix")) and not any(dropped)


async def deployment_starts(problem: Problem) -> bool:
    """Starts the Deployment once the object `key` exists, and returns whether the Component is ready."""
    has_key = await problem.user.get("ConfigMap", "key") or await problem.user.get("Widget", "key")
    if has_key and await problem.user.get("Deployment", "web"):
        await problem.user.mark_deployment_ready("web")
    return await problem.is_ready()


# A duration with which a hook fails until the ConfigMap `fixed` exists.
FAILS_UNTIL_FIXED = '{{ if lookup "v1" "ConfigMap" "default" "fixed" }}1s{{ else }}failed{{ end }}'


async def failed_hook(problem: Problem) -> None:
    await problem.deploy(OLD, hook_job("migrate", "pre-install", takes="TAKES").replace("TAKES", FAILS_UNTIL_FIXED))


async def rolled_back_in_an_outage(problem: Problem) -> None:
    await problem.install(OLD, **HISTORY)
    await problem.set_manifests(NEW, job("check", ready_after="TAKES").replace("TAKES", FAILS_UNTIL_FIXED))


async def ends_the_outage(problem: Problem) -> None:
    await problem.user.apply(config_map("fixed"))


async def edit_that_an_upgrade_leaves(problem: Problem) -> None:
    await problem.install(OLD)
    await asyncio.sleep(5)
    await problem.user.patch("ConfigMap", "a", {"data": {"text": "edited"}})
    await asyncio.sleep(5)
    await problem.set_manifests(OLD, config_map("b"))


async def job_with_the_name_of_a_hook(problem: Problem) -> None:
    await problem.user.apply(job("migrate"))
    await problem.deploy(OLD, hook_job("migrate", "pre-install"))


# Objects of others


async def object_of_another_component(problem: Problem) -> None:
    await problem.user.apply(blueprint("other", OLD), component("other"))
    await problem.user.until_state("Ready", "other")
    await problem.deploy(NEW)


async def renamed_component(problem: Problem) -> None:
    await problem.set_manifests(OLD, VOLUME)
    await problem.user.apply(component("former", sourceRef={"blueprint": {"name": "app"}}))
    await problem.user.until_state("Ready", "former")
    await problem.deploy(NEW, VOLUME)


async def unowned_object(problem: Problem) -> None:
    await problem.user.apply(OLD, config_map("data"))
    await problem.deploy(NEW, config_map("data", text="new"), adoptionPolicy="Never")


async def unowned_volume(problem: Problem) -> None:
    await problem.user.apply(claim("data"))
    await problem.deploy(claim("data"), adoptionPolicy="Never")


async def changed_job_without_a_chart(problem: Problem) -> None:
    problem.has_chart = False
    await changed_job(problem)


async def object_of_a_deleted_component(problem: Problem) -> None:
    await problem.user.apply(blueprint("other", OLD), component("other", deletePolicy="Orphan"))
    await problem.user.until_state("Ready", "other")
    await problem.user.delete_and_wait("Component", "other")
    await problem.deploy(NEW)
    assert "To move" not in await problem.user.until_status("Error")


async def takeover(problem: Problem) -> None:
    await apply_as_flux(problem.user, OLD)
    await problem.deploy(NEW)


async def kustomization_that_keeps_objects(problem: Problem) -> None:
    flux = await FakeSourceController(problem.user, ArtifactServer(problem.cluster.net)).install()
    source = await flux.publish("apps", pack({"a.yaml": OLD}))
    await installed_by_flux(problem.user, "Kustomization", OLD, prune=False)
    await problem.edit({"spec": {"sourceRef": source | {"blueprint": None}}})


async def resumed_kustomization(problem: Problem) -> None:
    user = problem.user
    await installed_by_flux(user, "Kustomization", OLD, name="child")
    await user.apply(blueprint("child", OLD), component("child"))
    await user.until_state("Ready", "child")
    await problem.install(config_map("b"), json.dumps(flux_object("Kustomization", "child")))
    await user.patch("Kustomization", "child", {"spec": {"suspend": False}})
    await problem.set_manifests(config_map("b"))


async def apply_output(problem: Problem, line: str) -> None:
    await run_line(f"{line} | kubectl apply --server-side --force-conflicts -f -", problem.user.client)


# Generated values


async def lost_key(problem: Problem) -> None:  # the operator's key for random functions such as `randAlphaNum`
    await problem.install(RANDOM_SECRET)
    problem.saved = (await problem.user.live("Secret", KEY_SECRET, NAMESPACE))["data"]
    await problem.user.delete("Secret", KEY_SECRET, NAMESPACE)
    await problem.user.forget_release()
    await problem.set_manifests(RANDOM_SECRET, OLD)


async def restore_key(problem: Problem) -> None:
    metadata = {"name": KEY_SECRET, "namespace": NAMESPACE}
    await problem.user.apply(secret(KEY_SECRET) | {"metadata": metadata, "data": problem.saved})


async def existing_password(problem: Problem) -> None:
    """The chart's function cannot have generated this value, so the operator does not keep it."""
    await problem.user.apply(secret("data", word="an-old-word"))
    await problem.deploy(RANDOM_SECRET)


async def password_of_flux(problem: Problem) -> None:
    """The takeover needs two confirmations. This gives that for the password, which the advice must not replace."""
    await apply_as_flux(problem.user, yaml.safe_dump(secret("word", word="an-old-word")))
    await problem.deploy(RANDOM_SECRET.replace("name: data", "name: word"))
    await problem.user.until_status("Error", "would generate another value")
    await run_line((await problem.message()).advice[-1].command_line, problem.user.client)


async def removed_decryption(problem: Problem) -> None:
    key = age_key()
    await problem.user.apply(secret("keys", **{"a.agekey": key.private.decode()}))
    files = {"word": encrypted("word", "example", key).decode()}
    await problem.install(config_map_template('.Files.Get "word"', "a"), files=files, decryption=DECRYPTION)
    await problem.edit({"spec": {"decryption": None}})


async def decrypted_file_in_a_config_map(problem: Problem) -> None:
    key = age_key()
    await problem.user.apply(secret("keys", **{"a.agekey": key.private.decode()}))
    problem.saved = encrypted("word", "example", key).decode()
    await generates_with("configMapGenerator")(problem)
    await problem.edit({"spec": {"decryption": DECRYPTION}})


def generates_with(generator: str):
    async def publish(problem: Problem) -> None:
        entry = {"name": "data", "files": ["word"], "options": {"disableNameSuffixHash": True}}
        await publishes_files({"kustomization.yaml": json.dumps({generator: [entry]}), "word": problem.saved})(problem)

    return publish


def publishes_files(files: dict[str, str]):
    return lambda problem: problem.user.apply(blueprint("app") | {"spec": {"files": files}})


async def skipped_manifest(problem: Problem) -> None:
    await publishes_files(WITH_JSON)(problem)
    await problem.edit({"spec": {"profile": "recommended-v1"}})


async def comma_in_a_target_path(problem: Problem) -> None:
    await problem.user.apply(secret("input", word="x9,"))
    await problem.deploy(password_secret("{{ .Values.word }}"), **TARGET_PATH)


async def use_values_file(problem: Problem) -> None:
    await problem.user.apply(secret("input", word="x9,", values='word: "x9,"'))
    await problem.edit({"spec": {"valuesFrom": [{"name": "input", "key": "values"}]}})


async def value_without_quotes(problem: Problem) -> None:
    await problem.user.apply(secret("input", word="x9 #7"))
    template = "apiVersion: v1\nkind: Secret\nmetadata: {name: data}\nstringData:\n  word: {{ .Values.word }}\n"
    await problem.deploy(template, **TARGET_PATH)


async def comment_in_a_variable(problem: Problem) -> None:
    await problem.user.apply(secret("input", WORD="x9 #7"))
    post_build = {"syntax": "Flux", "substituteFrom": [{"name": "input"}]}
    await problem.deploy(password_secret("u:${WORD}"), postBuild=post_build)


async def quote_whole_field(problem: Problem) -> None:
    await problem.user.apply(secret("input", WORD="x9 #7", FIELD=json.dumps("u:x9 #7")))
    await problem.set_manifests(password_secret("${FIELD}"))


async def pass_password(problem: Problem) -> None:
    await problem.user.apply(secret("values", values="word: an-old-word"))
    await problem.edit({"spec": {"valuesFrom": [{"name": "values"}]}})


# Rollbacks


async def rolled_back(problem: Problem, *manifests: str) -> None:
    await problem.install(OLD, *manifests, **HISTORY)
    await problem.set_manifests(NEW)
    await problem.until(lambda: has_text("new")(problem))
    await Commands(problem.user)("component rollback app --no-wait")


async def failed_rollback_hook(problem: Problem) -> None:
    await rolled_back(problem, hook_job("undo", "pre-rollback", takes="failed"))


async def job_of_an_older_revision(problem: Problem) -> None:
    """The stored revision lacks the patch with which the upgrade has replaced the Job."""
    await problem.install(job("migrate"), **HISTORY)
    await problem.set_manifests(job("migrate", "example.org/job:2"))
    await problem.user.until_status("Error", "update-policy")
    await run_line((await problem.message()).advice[1].command_line, problem.user.client)
    await problem.until(problem.is_ready)
    problem.manifest, line = None, "component rollback app --to-revision 1"
    assert "Would stop in the state Error: Cannot update Job" in await Commands(problem.user)(f"{line} --no-wait")
    await problem.user.until_status("Error", "Rolling back")
    assert [advice.name for advice in (await problem.message()).advice] == [remedies.REPLACE_OBJECT.name]
    assert "Would stop in the state Error: Cannot update Job" in await Commands(problem.user)(f"{line} --dry-run")


async def job_of_a_rolled_back_parent(problem: Problem) -> None:
    async def deploy_parent(manifest: str) -> None:
        child = map(yaml.safe_dump, (blueprint("app", manifest), component("app")))
        await problem.user.apply(blueprint("parent", *child), component("parent", skipTemplates=True, **HISTORY))
        await asyncio.sleep(20)

    problem.manifest = None
    await deploy_parent(job("migrate"))
    await deploy_parent(job("migrate", "example.org/job:2", update_policy="recreate"))
    await Commands(problem.user, fake_host())("component rollback parent --no-wait")
    await problem.user.until_status("Error")
    assert [advice.name for advice in (await problem.message()).advice] == [remedies.REPLACE_OBJECT.name]


async def volume_of_an_older_revision(problem: Problem) -> None:
    """The rollback cannot finish, because the PVC of revision 1 was replaced by one with another immutable field."""
    await problem.install(OLD, VOLUME, **HISTORY)
    await problem.set_manifests(OLD)
    await problem.user.until_gone(PVC, "files")
    await problem.set_manifests(NEW, manifest(PVC, "files", spec=claim_spec() | {"accessModes": ["ReadWriteMany"]}))
    await problem.until(lambda: has_text("new")(problem))
    await Commands(problem.user)("component rollback app --to-revision 1 --no-wait")
    await problem.user.until_status("Error", "Rolling back")


async def unknown_revision(problem: Problem) -> None:
    await problem.install(OLD, **HISTORY)
    request = {"metadata": {"annotations": {ROLLBACK: "7"}}}  # only revision 1 exists
    await (problem.user.patch("Component", "app", request) if problem.tool is Tool.HAND else problem.edit(request))


# Clusters


async def other_cluster(problem: Problem) -> None:  # an installed Component gets another target cluster
    await problem.install(OLD)
    await problem.edit({"spec": await problem.use_other_cluster()})


async def account_without_cloud_role(problem: Problem) -> None:
    """The kind stands for any cloud object. It is ready without an operator."""
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
    spec = {"group": "arubacloud.com", "scope": "Namespaced", "names": {"kind": "Disk", "plural": "disks"}}
    crd = rbac.bare_object("CustomResourceDefinition", "disks.arubacloud.com", api_version="apiextensions.k8s.io/v1")
    await problem.user.apply(
        crd | {"spec": spec | {"versions": [version]}},
        rbac.role("aruba-cloud-operator-edit", "", rbac.rule("disks", group="arubacloud.com")),
        rbac.role("deployer", "default", rbac.rule("disks", "get list", "arubacloud.com")),
        rbac.binding("deployer", "default"),
    )
    disk = "{apiVersion: arubacloud.com/v1, kind: Disk, metadata: {name: data}}"
    await problem.deploy(disk, serviceAccountName="deployer")


async def large_kubeconfig(problem: Problem) -> None:
    spec = await problem.use_other_cluster()
    config = yaml.safe_load(kubeconfig(f"http://{OTHER_CLUSTER}"))
    # Unused clusters make the kubeconfig too large.
    config["clusters"] += [{"name": f"c{number}", "cluster": {"server": "x" * 9000}} for number in range(20)]
    problem.saved = yaml.safe_dump(config)
    await problem.user.apply(secret("far", value=problem.saved))
    await problem.deploy(OLD, **spec)


async def store_output(problem: Problem, line: str) -> None:  # the command prints a smaller kubeconfig
    with tempfile.TemporaryDirectory() as folder:
        config, output = Path(folder, "config"), Path(folder, "output")
        config.write_text(problem.saved)  # noqa: ASYNC240 - virtual time stands still
        await run_line(f"export KUBECONFIG={config}; {line} >{output}", problem.user.client)
        await problem.user.apply(secret("far", value=output.read_text()))  # noqa: ASYNC240 - as above


# Pruning and deletion


async def dropped_volume_and_secret(problem: Problem) -> None:
    await problem.install(OLD, VOLUME, manifest("Secret", "login"))
    await problem.user.patch("Component", "app", {"metadata": {"annotations": {PRUNE: "confirm-data"}}})
    await problem.set_manifests(OLD)


async def has_kept_the_secret(problem: Problem) -> bool:
    return await has_no_advice(problem) and bool(await problem.user.get("Secret", "login"))


async def answer_keep(problem: Problem, line: str) -> None:
    await run_line(f"{line} --keep", problem.user.client)


async def release_without_approval(problem: Problem) -> None:
    await _change_behind_gate(problem, APPROVAL)


async def release_outside_its_window(problem: Problem) -> None:
    await _change_behind_gate(problem, {"windows": [{"schedule": "0 0 1 1 *", "duration": "1h"}]})


async def release_behind_a_dependency(problem: Problem) -> None:
    await problem.install(OLD)
    await problem.user.apply(component("db", sourceRef={"blueprint": {"name": "app"}}, namespace="db"))
    await problem.user.until_state("Ready", "db")
    await problem.user.patch("Component", "db", {"spec": {"release": APPROVAL}})
    await problem.edit({"spec": {"dependencies": [{"name": "db"}]}})
    await problem.until(problem.is_ready)
    await problem.set_manifests(NEW)


async def _change_behind_gate(problem: Problem, rules: object) -> None:
    await problem.install(OLD, VOLUME)
    await problem.edit({"spec": {"release": rules}})
    await problem.until(problem.is_ready)
    await problem.set_manifests(NEW, VOLUME)


async def answer_yes(problem: Problem, line: str) -> None:
    await run_line(f"{line} --yes", problem.user.client)


async def dropped_volume(problem: Problem) -> None:
    await problem.install(OLD, VOLUME)
    await problem.edit({"metadata": {"annotations": {PRUNE: "confirm-data"}}})  # pruning data needs consent
    await problem.set_manifests(OLD)


async def recreated_database(problem: Problem) -> None:
    await problem.install(
        database_stateful_set(persistentVolumeClaimRetentionPolicy={"whenDeleted": "Delete"}), updatePolicy="Recreate"
    )
    await problem.set_manifests(
        database_stateful_set(persistentVolumeClaimRetentionPolicy={"whenDeleted": "Delete"}, serviceName="other")
    )


async def dropped_crd_in_another_cluster(problem: Problem) -> None:
    await problem.install(OLD, crd_manifest(WIDGET_GROUP), **await problem.use_other_cluster())
    await problem.target.apply(widget("w"))  # `target` is the user of the other cluster
    await problem.set_manifests(OLD)


async def foreign_widget(problem: Problem) -> None:
    await problem.install(crd_manifest(WIDGET_GROUP))
    await problem.user.apply(widget("w"))
    await problem.delete()


async def widget_of_a_managed_type(problem: Problem) -> None:
    await problem.user.install_crd(crd_manifest(WIDGET_GROUP))
    await problem.install(OLD, additionalManagedTypes=[{"group": WIDGET_GROUP, "kind": "*"}])
    await problem.user.apply(widget("w"))
    await problem.delete()


async def lost_lease(problem: Problem) -> None:
    await problem.install(VOLUME)
    await lose_lease(problem.user, "app")  # by its Lease, the operator recognizes a deletion with `--cascade=orphan`
    await problem.user.patch("Component", "app", {"metadata": {"managedFields": [{}]}})  # clears all entries
    await problem.delete()


async def failed_delete_hook(problem: Problem) -> None:
    await problem.install(OLD, hook_job("cleanup", "pre-delete", takes="failed"))
    await problem.delete()


async def lost_role_binding(problem: Problem) -> None:
    await restore_role(problem)
    await restore_role_binding(problem)
    await problem.install(OLD, serviceAccountName="deployer")
    await problem.user.delete("RoleBinding", "deployer")
    await problem.delete()


async def restore_role_binding(problem: Problem) -> None:
    await problem.user.apply(rbac.binding("deployer", "default"))


async def lost_permission_to_delete(problem: Problem) -> None:
    await restore_role(problem)
    await restore_role_binding(problem)
    await problem.install(OLD, serviceAccountName="deployer")
    await problem.user.apply(rbac.role("deployer", "default", rbac.rule("configmaps", "get list patch update")))
    await problem.delete()


async def restore_role(problem: Problem) -> None:
    await problem.user.apply(rbac.role("deployer", "default", rbac.rule("configmaps")))


async def lost_kubeconfig(problem: Problem) -> None:
    await problem.install(VOLUME, **await problem.use_other_cluster())
    await problem.user.delete("Secret", "far")
    await problem.delete()


# Each `Remedy` has its problem and its text where it is defined. Without `solved`, the Component must become Ready.
CASES = as_cases(  # each row: remedy, what produces the problem, what the advice asks besides its command, `solved`
    [
        Row(
            remedies.ANNOTATE_MANIFEST,
            changed_job_without_a_chart,
            publishes(job("migrate", "example.org/job:2", update_policy="recreate")),
        ),
        Row(remedies.SET_UPDATE_POLICY, changed_job),
        Row(remedies.SET_UPDATE_POLICY, changed_job_after_deploy, solved=is_deployed_again),
        Row(remedies.SET_UPDATE_POLICY, duplicate_keys_in_another_namespace, solved=has_both_env_entries),
        Row(remedies.SET_UPDATE_POLICY, field_of_another_manager),
        Row(remedies.SET_UPDATE_POLICY, recreated_namespace),
        Row(remedies.REPLACE_OBJECT, changed_selector_in_another_cluster),
        Row(remedies.REPLACE_OBJECT, job_with_the_name_of_a_hook),
        Row(remedies.KEEP_LIVE_VALUE, shrinking_cloud_disk, publishes(disk(size=30)), has_cloud_disk),
        Row(
            remedies.KEEP_LIVE_VALUE,
            kept_replicas,
            publishes(database_stateful_set(**DELETES_CLAIMS, replicas=3)),
            has_replicas(3),
        ),
        Row(remedies.SCALE_DOWN, kept_replicas, solved=has_replicas(count=1)),
        Row(remedies.REPLACE_STATEFUL_SET, changed_service_name, solved=has_replicas(count=3)),
        Row(remedies.REPLACE_WITH_PODS, extended_selector, solved=is_replaced("1Gi", keeps_pods=False)),
        Row(remedies.REPLACE_WITH_PODS, added_pvc, solved=is_replaced("1Gi", keeps_pods=False)),
        Row(remedies.EXPAND_AND_REPLACE, larger_annotated_pvc, solved=is_replaced("2Gi", keeps_pods=True)),
        Row(remedies.EXPAND_AND_REPLACE, larger_pvc_and_extended_selector, solved=is_replaced("2Gi", keeps_pods=False)),
        Row(remedies.KEEP_LIVE_VALUE, renamed_pvc, publishes(SMALL), is_replaced("1Gi", keeps_pods=True)),
        Row(remedies.DELETE_OBJECT, shrinking_widget),
        Row(remedies.DELETE_OBJECT, foreign_widget, solved=Problem.is_gone),
        Row(remedies.SKIP_CRDS, dropped_version_in_crds, solved=has_text("new")),
        Row(remedies.UPDATE_CRDS, crd_of_another_installer, install_newer_crd, has_crd_of_chart),
        Row(remedies.OVERWRITE_CRDS, crd_of_another_installer, solved=has_crd_of_chart),
        Row(remedies.KEEP_STORED_VERSION, dropped_version, publishes(crd_with_versions("v1", "v2"))),
        Row(remedies.CREATE_NAMESPACE, missing_namespace),
        Row(remedies.SET_ORDER, object_before_its_namespace),
        Row(remedies.USE_ARGO_ORDER, argo_hook),
        Row(remedies.SET_ORDER, timed_out_deployment_that_needs_a_hook, solved=deployment_starts),
        Row(remedies.SET_ORDER, deployment_that_needs_a_widget, solved=deployment_starts),
        Row(
            remedies.CHANGE_WAVE,
            deployment_that_needs_a_hook,
            lambda problem: problem.edit({"spec": {"postBuild": with_wave("ConfigMap", order=0)}}),
            deployment_starts,
        ),
        Row(remedies.STOP_WAITING, hotfix_behind_a_broken_workload, solved=has_only_the_hotfix),
        Row(remedies.STOP_WAITING, removal_behind_a_broken_workload, solved=has_only_the_hotfix),
        Row(remedies.INSTALL_CRD, unknown_kind, lambda problem: problem.user.install_crd(crd_manifest(WIDGET_GROUP))),
        Row(remedies.ENABLE_KINDS, disabled_cloud_kind, install_kms_crd, has_kms_object),
        Row(remedies.RESTORE_MANIFESTS, pruned_protected_widget, publishes(OLD, widget("w")), prune="automatic"),
        Row(remedies.KEEP_NEEDED, pruned_protected_widget, prune="automatic"),
        Row(remedies.KEEP_NEEDED, deleted_protected_widget, solved=Problem.is_gone),
        Row(remedies.ALLOW_DELETION, deleted_protected_widget, solved=Problem.is_gone),
        Row(
            remedies.KEEP_OWN_NAMESPACE, dropped_own_namespace, publishes(namespace("default"), OLD), can_drop_namespace
        ),
        Row(ESCAPE_VARIABLE, shell_script, publishes(config_map("a", text="$${!x}")), has_text("${!x}")),
        Row(
            ESCAPE_VARIABLE,
            shell_script,
            publishes(with_metadata(config_map("a", text="${!x}"), **{DISABLE_SUBSTITUTION: "true"})),
        ),
        Row(SET_VARIABLE, forgotten_variable, set_variable, has_text("1.2")),
        Row(SET_VARIABLE, forgotten_variable, publishes(config_map("a", text="${a}.$${b}")), has_text("1.${b}")),
        Row(SET_VARIABLE, forgotten_variable, publishes(config_map("a", text="${a}.${b:-}")), has_text("1.")),
        Row(SET_VARIABLE, changed_text("v${b:?is missing}", "Flux"), set_variable, has_text("v2")),
        Row(RENDER_TEMPLATES, unrendered_password, sets(skipTemplates=False), has_password(r"\w{9}")),
        Row(RENDER_TEMPLATES, unrendered_password, encoded_password("{{ uuidv4 }}"), has_password("{{ uuidv4 }}")),
        Row(KEEP_GENERATING, profile_over_a_password, sets(skipTemplates=False), has_password(r"\w{9}")),
        Row(KEEP_BRACES, changed_text("a{{ .b }}"), sets(skipTemplates=True), has_text("a{{ .b }}")),
        Row(KEEP_BRACES, changed_text("a{{ .b }}"), sets(values={"b": "c"}), has_text("ac")),
        Row(
            KEEP_BRACES,
            changed_text("a{{ .b }}"),
            publishes_files({"a.yaml": config_map("a", text='a{{ .b | default "" }}'), ".component-config.yaml": ""}),
            has_text("a"),
        ),
        Row(
            KEEP_BRACES,
            changed_text("a{{ .b }}"),
            publishes(config_map("a", text='a{{"{{"}} .b }}')),
            has_text("a{{ .b }}"),
        ),
        Row(KEEP_BACKSLASHES, changed_text(r"a\/b"), sets(postBuild={"syntax": "Flux"}), has_text(r"a\/b")),
        Row(KEEP_BACKSLASHES, changed_text(r"a\/b"), excludes_from_substitution(r"a\/b"), has_text(r"a\/b")),
        Row(KEEP_BACKSLASHES, changed_text(r"a\/b"), moves_into_variable(r"a\/b"), has_text(r"a\/b")),
        Row(KEEP_DOLLARS, dollars_in_secret, encoded_password("pa$$w0rd"), has_password(r"pa\$\$w0rd")),
        *(
            Row(KEEP_DOLLARS, changed_text("password=a$$b", syntax), step, has_text(result))
            for syntax in ("SAP", "Flux")
            for step, result in (
                (excludes_from_substitution("password=a$$b"), "password=a$$b"),
                (moves_into_variable("password=a$$b"), "password=a$$b"),
                (publishes(config_map("a", text="password=a$b")), "password=a$b"),
            )
        ),
        Row(remedies.RESTORE_FILES, empty_source, publishes(VOLUME)),
        Row(
            remedies.RESTORE_CLAIM,
            dropped_claim,
            publishes(VOLUME, workload("db", pod_mounting("files"))),
            prune="automatic",
        ),
        Row(remedies.RETRY_UPGRADE, rolled_back_in_an_outage, ends_the_outage, has_text("new")),
        Row(remedies.RESTORE_EDITED, edit_that_an_upgrade_leaves, solved=has_text("old")),
        Row(remedies.RETRY, failed_hook, lambda problem: problem.user.apply(config_map("fixed"))),
        Row(
            remedies.MOVE,
            object_of_another_component,
            lambda problem: problem.user.apply(blueprint("other", config_map("a", moved="true"))),
            has_text("new"),
        ),
        Row(remedies.HAND_OVER, renamed_component, solved=has_text("new")),
        Row(remedies.RENAME, unowned_object, publishes(config_map("b"))),
        Row(remedies.ADOPT, unowned_object, solved=has_text("new")),
        Row(remedies.ADOPT, object_of_a_deleted_component, solved=has_text("new")),
        Row(remedies.TAKE_OWNERSHIP, unowned_volume),
        Row(remedies.MATCH_RELEASE, takeover, publishes(OLD)),
        Row(remedies.SUSPEND_FLUX, resumed_kustomization),
        Row(remedies.IMPORT_FLUX, kustomization_that_keeps_objects, run=apply_output),  # `run` runs the command
        Row(remedies.CONFIRM_TAKEOVER, takeover, solved=has_text("new")),
        Row(remedies.CONFIRM_TAKEOVER, password_of_flux),
        Row(remedies.KEEP_DECRYPTING, removed_decryption, sets(decryption=DECRYPTION), has_text("example")),
        Row(remedies.CONFIRM_DECRYPTION, removed_decryption),
        Row(
            GENERATE_SECRET, decrypted_file_in_a_config_map, generates_with("secretGenerator"), has_password("example")
        ),
        Row(RENAME_MANIFEST, skipped_manifest, publishes_files({"a.yaml": OLD, "b.yaml": JSON}), has_password("x9")),
        Row(RENAME_MANIFEST, skipped_manifest, publishes_files(WITH_JSON | {".component-ignore": "b.json"})),
        Row(USE_VALUES_FILE, comma_in_a_target_path, use_values_file, has_password("x9,")),
        Row(
            ENCODE_VALUE,
            value_without_quotes,
            publishes(password_secret("{{ .Values.word | b64enc }}", "data")),
            has_password("x9 #7"),
        ),
        Row(QUOTE_VARIABLE, comment_in_a_variable, quote_whole_field, has_password("u:x9 #7")),
        Row(remedies.RESTORE_KEY, lost_key, restore_key, has_text("old")),
        Row(remedies.CONFIRM_NEW_VALUES, existing_password),
        Row(remedies.CONFIRM_NEW_VALUES, lost_key, solved=has_text("old")),
        Row(remedies.PASS_VALUES, existing_password, pass_password),
        Row(remedies.SKIP_HOOKS, failed_rollback_hook, solved=has_state("Pending/RolledBack")),
        Row(remedies.SKIP_HOOKS, failed_delete_hook, solved=Problem.is_gone),
        Row(remedies.UNDO_ROLLBACK, rolled_back, solved=has_text("new")),
        Row(remedies.UNDO_ROLLBACK, volume_of_an_older_revision, solved=has_text("new"), prune="automatic"),
        Row(remedies.REPLACE_OBJECT, job_of_an_older_revision, solved=has_state("Pending/RolledBack")),
        Row(remedies.REPLACE_OBJECT, job_of_a_rolled_back_parent),
        Row(remedies.CANCEL_ROLLBACK, unknown_revision),
        Row(remedies.APPROVE_RELEASE, release_without_approval, solved=has_text("new"), run=answer_yes),
        Row(remedies.PASS_WINDOW, release_outside_its_window, solved=has_text("new"), run=answer_yes),
        Row(remedies.PASS_OTHER_RELEASE, release_behind_a_dependency, solved=has_text("new"), run=answer_yes),
        Row(remedies.CONFIRM_MOVE, other_cluster, solved=has_text("old")),
        Row(remedies.GRANT_CLOUD_ROLE, account_without_cloud_role),
        Row(remedies.MINIFY_KUBECONFIG, large_kubeconfig, run=store_output),
        Row(remedies.CONFIRM_DELETION, dropped_volume, solved=has_no_advice),
        Row(remedies.CONFIRM_DELETION, recreated_database),
        Row(remedies.CONFIRM_DELETION, empty_source, prune="automatic"),
        Row(remedies.CONFIRM_DELETION, lost_lease, solved=Problem.is_gone),
        Row(remedies.KEEP_DATA, dropped_volume, solved=has_no_advice),
        Row(REVIEW, dropped_volume, solved=has_no_advice, run=answer_keep),
        Row(remedies.ORPHAN, dropped_crd_in_another_cluster),
        Row(remedies.ORPHAN, foreign_widget, solved=Problem.is_gone),
        Row(remedies.KEEP_DATA, dropped_volume_and_secret, solved=has_kept_the_secret),
        Row(remedies.UNDELETE, widget_of_a_managed_type),
        Row(remedies.UNDELETE, lost_lease),
        Row(remedies.UNDELETE, failed_delete_hook),
        Row(remedies.IGNORE_TYPES, widget_of_a_managed_type, solved=Problem.is_gone),
        Row(remedies.KEEP_OBJECTS, lost_lease, solved=Problem.is_gone),
        Row(remedies.RESTORE_PERMISSIONS, lost_role_binding, restore_role_binding, Problem.is_gone),
        Row(remedies.RESTORE_PERMISSIONS, lost_permission_to_delete, restore_role, Problem.is_gone),
        Row(remedies.REMOVE_FINALIZER, lost_kubeconfig, solved=Problem.is_gone),
    ]
)


@pytest.mark.parametrize(("case", "tool"), parameters(CASES))
async def test_following_the_advice_solves_the_problem(case, tool):
    await follow(case, tool)
