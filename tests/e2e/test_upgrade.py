"""Upgrades with stored objects: of an older chart, and of CRDs that were applied without Helm."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest
import yaml

from tests.e2e.helm_installation import (
    INSTALL_GUIDE,
    INSTALLING_COMMANDS,
    NEW_TAG,
    PROJECT_TREE,
    TREE_KINDS,
    UNINSTALL_GUIDE,
    create_project_tree,
    install_with_helm,
    read_uids,
    upgrade_with_helm,
)
from tests.e2e.install_environment import InstallEnvironment, install_environment
from tests.e2e.loose_schemas import remove_checks
from tests.e2e.pages import follow_page  # runs the commands in the given sections of a page of the manual
from tests.e2e.released_code import count_passes, prepare_released_code, running_versions, until_only_checkout_runs
from tests.support.releases import LATEST_RELEASE, extract_release
from tests.support.stacks import stack_of
from tools.charts import CHART

pytestmark = pytest.mark.real_time

TAGS_TYPE_JSONPATH = "{.spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.tags.type}"
WITHOUT_FRACTION = slice(len("2026-01-01T00:00:00"))  # cuts a timestamp after its seconds
NEW_IMAGE = f"registry.example/team/aruba-cloud-operator:{NEW_TAG}"
INVALID_OBJECT = (
    "metadata: {name: outdated, namespace: default}\nspec: {tenant: ARU-000001, tags: [UPPER CASE, UPPER CASE]}\n"
)


def write_older_chart(folder: Path) -> None:
    """Writes an older version of the chart, with CRDs that check nothing and lack `tags` of a VPC."""
    shutil.copytree(CHART, folder)
    for file in sorted((folder / "generated" / "crds").glob("*.yaml")):
        definition = yaml.safe_load(file.read_text())
        spec = definition["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"]
        remove_checks(spec, "required")  # removes `required` as well as the other checks
        if file.stem == "vpcs":
            del spec["properties"]["tags"]
        file.write_text(yaml.safe_dump(definition))
    controllers = folder / "generated" / "compositecontrollers.yaml"
    controllers.write_text(controllers.read_text().replace("timeout: 30s", "timeout: 25s"))
    metadata = yaml.safe_load((folder / "Chart.yaml").read_text())
    (folder / "Chart.yaml").write_text(yaml.safe_dump({**metadata, "version": "0.0.9", "appVersion": "0.0.9"}))


@pytest.mark.field_case(113)
async def test_an_upgrade_keeps_the_stored_objects(tmp_path: Path) -> None:
    """The new fields and rules apply. Stored objects stay, even those that the rules would reject now."""
    async with install_environment(tmp_path) as env:
        (env.folder / "helm").unlink()
        write_older_chart(env.folder / "helm" / "aruba-cloud-operator")
        await install_with_helm(env, skip=["aruba-hooks doctor"])  # doctor would report the old CRDs
        await create_project_tree(env)  # applies tree.yaml: a Project and objects in it, of the kinds TREE_KINDS
        env.write("invalid.yaml", f"apiVersion: arubacloud.com/v1alpha1\nkind: ElasticIP\n{INVALID_OBJECT}")
        await env.sh("kubectl apply -f invalid.yaml")
        before, calls = await read_uids(env), await env.cloud_writes()
        assert await env.sh(f"kubectl get crd vpcs.arubacloud.com -o jsonpath='{TAGS_TYPE_JSONPATH}'") == ""
        shutil.rmtree(env.folder / "helm")
        shutil.copytree(CHART.parent, env.folder / "helm")
        assert await _sync_hook_timeouts(env) == {"25s"}  # as write_older_chart has set them
        await upgrade_with_helm(env)
        assert await _sync_hook_timeouts(env) == {"30s"}
        await env.sh("kubectl -n aruba-system rollout status deployment/aruba-cloud-operator-hooks --timeout=90s")
        assert await _time_of_last_controller_write(env) <= await _time_of_first_serving(env, NEW_IMAGE)
        assert await env.sh(f"kubectl get crd vpcs.arubacloud.com -o jsonpath='{TAGS_TYPE_JSONPATH}'") == "array"
        await env.sh(f"kubectl label {TREE_KINDS} --all team=blue")
        await env.sh("kubectl wait --for=condition=Ready -f tree.yaml --timeout=60s")
        assert (await read_uids(env), await env.cloud_writes()) == (before, calls)
        refused = await env.sh("kubectl create -f invalid.yaml --dry-run=server", fails=True)
        assert '"outdated" is invalid' in refused
        await env.sh('kubectl patch vpc shop --type=merge -p \'{"spec":{"tags":["new-field"]}}\'')
        await env.until(lambda: _has_sent_one_put(env, len(calls)))
        events = await env.sh("kubectl get events -A -o jsonpath='{.items[*].reason}'")
        assert "SyncError" not in events, "no call failed meanwhile"
        await env.sh(f"kubectl delete {TREE_KINDS} --all --timeout=90s")
        assert await env.cloud_resources() == []


@pytest.mark.core
async def test_the_latest_release_is_upgraded_in_place(tmp_path: Path) -> None:
    """The old release creates a set of objects. The upgrade writes nothing to the cloud; one command deletes them."""
    old = extract_release(LATEST_RELEASE, tmp_path / "old", "helm", "hooks", "crds")
    async with install_environment(tmp_path) as env:
        await install_with_helm(env, skip=INSTALLING_COMMANDS)  # only prepares Metacontroller, Secrets and values
        env.write("old.yaml", prepare_released_code(old))
        await env.sh(f"helm install aruba {old}/helm/{CHART.name} -n aruba-system -f aruba-values.yaml -f old.yaml")
        env.write("stack.yaml", yaml.safe_dump_all(stack_of("full")))
        await env.sh("kubectl wait --for=condition=Established crd --all && kubectl apply -f stack.yaml")
        await env.sh("kubectl wait --for=condition=Ready -f stack.yaml --timeout=90s")
        assert await running_versions(env, "aruba-system") == {"release"}
        calls = await env.cloud_writes()

        await env.sh(f"helm upgrade aruba {CHART} -n aruba-system --reuse-values --set-json 'controller.extraEnv=[]'")
        await env.sh("kubectl -n aruba-system rollout status deployment/aruba-cloud-operator-hooks --timeout=90s")
        await until_only_checkout_runs(env, "aruba-system")
        await env.sh("aruba-hooks reconcile --all --timeout 5m")
        passes = await count_passes(env, "aruba-system")
        assert set(passes) == {(item["kind"], item["metadata"]["name"]) for item in stack_of("full")}
        await env.sh("kubectl wait --for=condition=Ready -f stack.yaml --timeout=90s")
        assert await env.cloud_writes() == calls
        assert "dbaas" not in await env.sh("kubectl get crd,compositecontrollers -o name"), "optional groups stay off"
        await env.sh(f"aruba-hooks doctor --back-to {old}/crds")  # checks that the old version can read the objects

        await env.sh("kubectl delete -f stack.yaml --timeout=90s")
        assert await env.cloud_resources() == []


async def _sync_hook_timeouts(env: InstallEnvironment) -> set[str]:
    """Returns the timeouts of the sync hooks of all controllers."""
    path = "{.items[*].spec.hooks.sync.webhook.timeout}"
    return set((await env.sh(f"kubectl get compositecontrollers -o jsonpath='{path}'")).split())


async def _time_of_last_controller_write(env: InstallEnvironment) -> str:
    """Returns the second in which the last CompositeController was written."""
    items = await env.items("compositecontrollers --show-managed-fields")
    return max(entry["time"][WITHOUT_FRACTION] for item in items for entry in item["metadata"]["managedFields"])


async def _time_of_first_serving(env: InstallEnvironment, image: str) -> str:
    """Returns the second in which the first of the two Pods with this image started to serve, from their logs."""
    pods = await env.items("pods -n aruba-system")
    names = [pod["metadata"]["name"] for pod in pods if pod["spec"]["containers"][0]["image"] == image]
    assert len(names) == 2
    lines = [json.loads(line) for name in names for line in env.node.logs(name).splitlines() if line[0] == "{"]
    return min(line["timestamp"][WITHOUT_FRACTION] for line in lines if line["message"] == "serving")


async def _has_sent_one_put(env: InstallEnvironment, since: int) -> bool:
    return [call.split()[0] for call in (await env.cloud_writes())[since:]] == ["PUT"]


async def test_helm_takes_over_crds_that_kubectl_applied_and_keeps_their_objects(tmp_path: Path) -> None:
    """The CRDs were installed with `kubectl apply -k crds`. The Helm release takes them over and changes no object."""
    async with install_environment(tmp_path) as env:
        await env.sh("kubectl apply -k crds && kubectl wait --for=condition=Established crd --all")
        await install_with_helm(env, skip=INSTALLING_COMMANDS)
        await env.sh(f"kubectl create -f - <<'END'\n{PROJECT_TREE.partition('---')[0]}END")
        before = await read_uids(env)
        refused = await env.sh(
            "helm install aruba ./helm/aruba-cloud-operator -n aruba-system -f aruba-values.yaml", fails=True
        )
        assert "cannot be imported into the current release" in refused
        await follow_page(env, INSTALL_GUIDE, ["Take over existing CRDs"])
        await env.sh("kubectl wait --for=condition=Ready project/shop --timeout=90s")
        assert await read_uids(env) == before
        calls, resources = await env.cloud_writes(), await env.cloud_resources()
        await follow_page(env, UNINSTALL_GUIDE, ["Aruba operator: keep only the cloud resources"])
        assert "arubacloud.com" not in await env.sh("kubectl get crd -o name")
        assert (await env.cloud_writes(), await env.cloud_resources()) == (calls, resources)
        assert len(resources) == 1
