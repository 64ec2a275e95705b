"""The checkout continues with the Components that the release has left, and with their history."""

from __future__ import annotations

import json
from base64 import b64decode

import pytest
import yaml

from hooks.component.model.names import API_VERSION
from tests.compat.breaks import find_losses
from tests.compat.corrections import assert_no_breaks
from tests.compat.outputs import find_output_breaks, read_outputs
from tests.compat.upgrade import UpgradeCluster, upgrade_cluster
from tests.support.component.app import deployment
from tests.support.component.rollbacks import claim
from tests.support.component.user import User, blueprint, component, config_map
from tests.support.types import Object

pytestmark = [pytest.mark.sweep, pytest.mark.core, pytest.mark.real_time]

TIMEOUT = 180.0
CHART = {
    "Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}",
    "templates/secret.yaml": """
apiVersion: v1
kind: Secret
metadata: {name: chart}
data:
  password: {{ randAlphaNum 20 | b64enc | quote }}
  word: {{ .Values.word | b64enc | quote }}
""",
}
RENAMED_CHART = {path.replace("secret", "renamed"): text for path, text in CHART.items()}
"""This chart keeps its password only if the checkout can read the seeds in the release Secret."""
STATES_AT_REST = {
    "plain": "Ready",
    "chart": "Ready",
    "depending": "Ready",
    "orphaning": "Ready",
    "suspended": "Pending/Suspended",
    "invalid": "Error",
}
DEPENDENTS_AT_REST = (
    ("ConfigMap", "plain"),
    ("ConfigMap", "pruned"),
    ("Deployment", "plain"),
    ("Secret", "chart"),
    ("ConfigMap", "depending"),
    ("ConfigMap", "orphan"),
    ("ConfigMap", "suspended"),
)
WORKING_COMMANDS = ("render -f edited.yaml", "plan -f edited.yaml -o json", "controllers --operator component")
OTHER_COMMANDS = ("finalizers", "render -f missing.yaml")


async def test_stored_components_continue_without_a_write_and_can_be_changed_and_deleted(release, checkout, tmp_path):
    edited = [blueprint("depending", config_map("depending", text="edited")), component("depending")]
    (tmp_path / "edited.yaml").write_text(yaml.safe_dump_all(edited))
    async with upgrade_cluster("component", tmp_path) as cluster:
        user = cluster.user
        async with cluster.running(release):
            await create_components_at_rest(user)
            await begin_installation_and_deletion(user)
            released_outputs = await read_outputs(cluster, release, WORKING_COMMANDS, OTHER_COMMANDS)
        revisions = await read_revisions(user)
        dependents = await read_dependents(user)

        async with cluster.running(checkout):
            await cluster.until(lambda: reconciled_components(cluster) >= set(STATES_AT_REST))
            outputs = await read_outputs(cluster, checkout, WORKING_COMMANDS, OTHER_COMMANDS)
            await finish_installation_and_deletion(user)
            await until_states(user, **STATES_AT_REST)
            present = await read_dependents(user)
            breaks = [f"dependents > {key}: written" for key in dependents if present[key] != dependents[key]]
            breaks += find_losses("revisions", revisions, await read_revisions(user))
            breaks += find_output_breaks(released_outputs, outputs)
            assert_no_breaks(breaks)

            await check_edits(user)
            await check_deletion(cluster)


async def test_a_rollback_restores_a_revision_of_the_release_with_its_password_and_pvc(release, checkout, tmp_path):
    files = CHART | {"templates/claim.yaml": claim("data"), "templates/app.yaml": deployment("app", ready_after="0s")}
    async with upgrade_cluster("component", tmp_path) as cluster:
        user = cluster.user
        async with cluster.running(release):
            await deploy_chart(user, files, rollback={"history": 3, "automatic": False})
            await until_states(user, chart="Ready")
            first_secret = await read_secret(user)
            first_claim = await user.live("PersistentVolumeClaim", "data")
            await change_word(user)

        async with cluster.running(checkout):
            line = f"rollback chart --timeout {TIMEOUT:.0f}s"
            results = await cluster.run_commands(checkout, line)
            assert results[line]["code"] == 0, results
            assert await read_secret(user) == first_secret
            present_claim = await user.live("PersistentVolumeClaim", "data")
            assert present_claim["metadata"]["uid"] == first_claim["metadata"]["uid"]


async def deploy(user: User, name: str, *manifests: str, **spec) -> None:
    await user.apply(blueprint(name, *manifests), component(name, **spec))


async def deploy_chart(user: User, files: Object, **spec) -> None:
    source = blueprint("chart") | {"spec": {"files": files}}
    await user.apply(source, component("chart", values={"word": "one"}, **spec))


async def change_word(user: User) -> None:
    """Upgrades the chart with another value, which must keep its generated password."""
    before = await read_secret(user)
    await user.patch("Component", "chart", {"spec": {"values": {"word": "two"}}})
    await until_states(user, chart="Ready")
    assert await read_secret(user) == before | {"word": "two"}


async def until_states(user: User, **states: str) -> None:
    for name, state in states.items():
        await user.until_state(state, name, within=TIMEOUT)


async def create_components_at_rest(user: User) -> None:
    await deploy(user, "plain", config_map("plain"), deployment("plain", ready_after="0s"), config_map("pruned"))
    await deploy_chart(user, CHART)
    await deploy(user, "depending", config_map("depending"), dependencies=[{"name": "plain"}])
    await deploy(user, "orphaning", config_map("orphan", delete_policy="orphan"))
    await deploy(user, "invalid", "not: [yaml")
    await deploy(user, "suspended", config_map("suspended"))
    await until_states(user, suspended="Ready")
    await user.patch("Component", "suspended", {"spec": {"suspend": True}})
    await until_states(user, **STATES_AT_REST)


async def begin_installation_and_deletion(user: User) -> None:
    await deploy(user, "starting", deployment("starting"), timeout="1h")
    await deploy(user, "leaving", config_map("leaving"))
    await until_states(user, leaving="Ready")
    await user.patch("ConfigMap", "leaving", {"metadata": {"finalizers": ["example.com/hold"]}})
    await user.delete("Component", "leaving")
    await until_states(user, starting="Processing", leaving="Deleting")
    await user.until(lambda: user.get("Deployment", "starting"), TIMEOUT)


async def finish_installation_and_deletion(user: User) -> None:
    await user.annotate("Deployment", "starting", {"simulated/ready-after": "0s"})
    await user.patch("ConfigMap", "leaving", {"metadata": {"finalizers": None}})
    await until_states(user, starting="Ready")
    await user.until_gone("Component", "leaving", within=TIMEOUT)
    assert await user.get("ConfigMap", "leaving") is None


def reconciled_components(cluster: UpgradeCluster) -> set[str]:
    """Returns the Components for which the running version has logged a complete pass."""
    records = [json.loads(line) for line in cluster.serve.lines if line.startswith("{") and line.endswith("}")]
    passes = [record for record in records if record["message"] == "pass" and record["outcome"] == "ok"]
    return {record["name"] for record in passes if record["kind"] == "Component"}


async def read_revisions(user: User) -> Object:
    """Returns the revision of each Component, and the digests whose change would start another operation."""
    revisions = {}
    for name in (*STATES_AT_REST, "starting"):
        live = await user.live("Component", name)
        status = live["status"]
        revisions[name] = {
            "revision": status.get("revision"),
            "processingDigest": status.get("processingDigest"),
            "operation.digest": status.get("operation", {}).get("digest"),
        }
    return revisions


async def read_dependents(user: User) -> Object:
    return {f"{kind}/{name}": await user.get(kind, name) for kind, name in DEPENDENTS_AT_REST}


async def read_secret(user: User) -> dict[str, str]:
    secret = await user.live("Secret", "chart")
    return {key: b64decode(value).decode() for key, value in secret["data"].items()}


async def check_edits(user: User) -> None:
    await user.apply(blueprint("plain", config_map("plain", text="edited"), deployment("plain", ready_after="0s")))
    await user.apply(blueprint("invalid", config_map("corrected")))
    await user.patch("Component", "suspended", {"spec": {"suspend": False}})
    before = await read_secret(user)
    await user.apply(blueprint("chart") | {"spec": {"files": RENAMED_CHART}})
    await change_word(user)
    assert (await read_secret(user))["password"] == before["password"]
    await user.until_gone("ConfigMap", "pruned", within=TIMEOUT)
    await until_states(user, plain="Ready", invalid="Ready", suspended="Ready")
    assert (await user.live("ConfigMap", "plain"))["data"] == {"text": "edited"}


async def check_deletion(cluster: UpgradeCluster) -> None:
    """Deletes all Components and Blueprints. Only the dependent with the policy `orphan` is kept."""
    for name in (*STATES_AT_REST, "starting"):
        await cluster.user.delete("Component", name)
        await cluster.user.delete("Blueprint", name)
    await cluster.user.delete("Blueprint", "leaving")

    async def remaining(*collections: str) -> set[str]:
        responses = [await cluster.kube.get(path) for path in collections]
        return {item["metadata"]["name"] for response in responses for item in response.json()["items"]}

    async def all_deleted() -> bool:
        group = f"/apis/{API_VERSION}"
        return not await remaining(f"{group}/components", f"{group}/blueprints", f"{group}/blueprintversions")

    await cluster.until(all_deleted)
    namespace = "/api/v1/namespaces/default"
    names = await remaining(f"{namespace}/configmaps", f"{namespace}/secrets", "/apis/apps/v1/deployments")
    assert names - {"kube-root-ca.crt"} == {"orphan"}
