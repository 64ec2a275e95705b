"""Upgrades with stored objects: of an older chart, and of CRDs that were applied without Helm."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest
import yaml

from hooks.aruba.model.annotations import REQUESTED
from tests.e2e.looser import loosen
from tests.e2e.pages import walk
from tests.e2e.site import Site, site
from tests.e2e.test_install import ALL, OPTIONS, UNINSTALL, live, newcomer, uids, upgrade
from tests.support.releases import RELEASES, extract_release
from tests.support.stacks import stack_of
from tools.charts import CHART

pytestmark = pytest.mark.real_time

SAID = "{.spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.tags.type}"
SECOND = len("2026-01-01T00:00:00")
NEW = "registry.example/team/aruba-cloud-operator:0.1.0"
NOT_OURS = "metadata: {name: alien, namespace: default}\nspec: {tenant: ARU-000001, tags: [UPPER CASE, UPPER CASE]}\n"


def older(folder: Path) -> None:
    """Writes an older version of the chart, with CRDs that check nothing and lack `tags` of a VPC."""
    shutil.copytree(CHART, folder)
    for file in sorted((folder / "generated" / "crds").glob("*.yaml")):
        definition = yaml.safe_load(file.read_text())
        spec = definition["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"]
        loosen(spec, "required")
        if file.stem == "vpcs":
            del spec["properties"]["tags"]
        file.write_text(yaml.safe_dump(definition))
    controllers = folder / "generated" / "compositecontrollers.yaml"
    controllers.write_text(controllers.read_text().replace("timeout: 30s", "timeout: 25s"))
    made = yaml.safe_load((folder / "Chart.yaml").read_text())
    (folder / "Chart.yaml").write_text(yaml.safe_dump({**made, "version": "0.0.9", "appVersion": "0.0.9"}))


@pytest.mark.field_case(113)
async def test_the_release_is_upgraded_with_objects_stored(tmp_path: Path) -> None:
    """The new fields and rules apply. Stored objects stay, even those that the rules would reject now."""
    async with site(tmp_path) as here:
        (here.folder / "helm").unlink()
        older(here.folder / "helm" / "aruba-cloud-operator")
        await newcomer(here, "aruba-hooks doctor")  # it would report the old CRDs
        await live(here)
        here.write("alien.yaml", f"apiVersion: arubacloud.com/v1alpha1\nkind: ElasticIP\n{NOT_OURS}")
        await here.sh("kubectl apply -f alien.yaml")
        before, calls = await uids(here), await here.writes()
        assert await here.sh(f"kubectl get crd vpcs.arubacloud.com -o jsonpath='{SAID}'") == ""
        shutil.rmtree(here.folder / "helm")
        shutil.copytree(CHART.parent, here.folder / "helm")
        assert await _timeouts(here) == {"25s"}
        await upgrade(here)
        assert await _timeouts(here) == {"30s"}
        await here.sh("kubectl -n aruba-system rollout status deployment/aruba-cloud-operator-hooks --timeout=90s")
        assert await _controllers_applied(here) <= await _first_served(here, NEW)
        assert await here.sh(f"kubectl get crd vpcs.arubacloud.com -o jsonpath='{SAID}'") == "array"
        await here.sh(f"kubectl label {ALL} --all team=blue")
        await here.sh("kubectl wait --for=condition=Ready -f tree.yaml --timeout=60s")
        assert (await uids(here), await here.writes()) == (before, calls)
        refused = await here.sh("kubectl create -f alien.yaml --dry-run=server", fails=True)
        assert "alien" in refused
        await here.sh('kubectl patch vpc shop --type=merge -p \'{"spec":{"tags":["new-field"]}}\'')
        await here.until(lambda: _put(here, len(calls)))
        events = await here.sh("kubectl get events -A -o jsonpath='{.items[*].reason}'")
        assert "SyncError" not in events, "no call failed meanwhile"
        await here.sh(f"kubectl delete {ALL} --all --timeout=90s")
        assert await here.resources() == []


@pytest.mark.parametrize("commit", RELEASES)
async def test_a_released_version_is_upgraded_in_place(tmp_path: Path, commit: str) -> None:
    """Its chart and its webhooks create a stack. The upgrade changes nothing, and one command deletes the stack."""
    old = extract_release(commit, tmp_path / "old", "helm", "hooks", "crds")
    source = [{"name": "PYTHONSAFEPATH", "value": "1"}, {"name": "PYTHONPATH", "value": str(old)}]
    async with site(tmp_path) as here:
        await newcomer(here, "helm install aruba", "rollout status", "aruba-hooks doctor")
        here.write("source.yaml", {"controller": {"extraEnv": source}})
        await here.sh(f"helm install aruba {old}/helm/{CHART.name} -n aruba-system -f aruba-values.yaml -f source.yaml")
        here.write("stack.yaml", yaml.safe_dump_all(stack_of("full")))
        await here.sh("kubectl wait --for=condition=Established crd --all && kubectl apply -f stack.yaml")
        await here.sh("kubectl wait --for=condition=Ready -f stack.yaml --timeout=90s")
        assert REQUESTED not in await here.sh("kubectl get securityrules -o yaml"), "the old webhooks run"
        calls = await here.writes()

        await here.sh(f"helm upgrade aruba {CHART} -n aruba-system --reuse-values --set-json 'controller.extraEnv=[]'")
        await here.sh("kubectl -n aruba-system rollout status deployment/aruba-cloud-operator-hooks --timeout=90s")
        await here.sh("aruba-hooks reconcile --all --timeout 5m")
        await here.sh("kubectl wait --for=condition=Ready -f stack.yaml --timeout=90s")
        assert await here.writes() == calls
        assert "dbaas" not in await here.sh("kubectl get crd,compositecontrollers -o name"), "groups stay off"
        await here.sh(f"aruba-hooks doctor --back-to {old}/crds")

        await here.sh("kubectl delete -f stack.yaml --timeout=90s")
        assert await here.resources() == []


async def _timeouts(here: Site) -> set[str]:
    """Returns the timeouts of the sync hooks of all controllers."""
    said = "{.items[*].spec.hooks.sync.webhook.timeout}"
    return set((await here.sh(f"kubectl get compositecontrollers -o jsonpath='{said}'")).split())


async def _controllers_applied(here: Site) -> str:
    """Returns the second in which the last CompositeController was written."""
    items = json.loads(await here.sh("kubectl get compositecontrollers -o json --show-managed-fields"))["items"]
    return max(entry["time"][:SECOND] for item in items for entry in item["metadata"]["managedFields"])


async def _first_served(here: Site, image: str) -> str:
    """Returns the second in which the first of the two Pods with this image started to serve, from their logs."""
    pods = json.loads(await here.sh("kubectl -n aruba-system get pods -o json"))["items"]
    names = [pod["metadata"]["name"] for pod in pods if pod["spec"]["containers"][0]["image"] == image]
    assert len(names) == 2
    lines = [json.loads(line) for name in names for line in here.node.logs(name).splitlines() if line[0] == "{"]
    return min(line["timestamp"][:SECOND] for line in lines if line["message"] == "serving")


async def _put(here: Site, since: int) -> bool:
    return [call.split()[0] for call in (await here.writes())[since:]] == ["PUT"]


async def test_kinds_that_were_applied_are_taken_over_with_their_objects(tmp_path: Path) -> None:
    """The CRDs were installed with `kubectl apply -k crds`. The Helm release takes them over and changes no object."""
    async with site(tmp_path) as here:
        await here.sh("kubectl apply -k crds && kubectl wait --for=condition=Established crd --all")
        await newcomer(here, "helm install aruba", "rollout status", "aruba-hooks doctor")
        await here.sh("kubectl create -f - <<'Y'\n" + PROJECT + "Y")
        before = await uids(here)
        refused = await here.sh(
            "helm install aruba ./helm/aruba-cloud-operator -n aruba-system -f aruba-values.yaml", fails=True
        )
        assert "cannot be imported into the current release" in refused
        await walk(here, OPTIONS, ["Take over existing CRDs"])
        await here.sh("kubectl wait --for=condition=Ready project/first --timeout=90s")
        assert await uids(here) == before
        calls, there = await here.writes(), await here.resources()
        await walk(here, UNINSTALL, ["Aruba operator: keep only the cloud resources"])
        assert "arubacloud.com" not in await here.sh("kubectl get crd -o name")
        assert (await here.writes(), await here.resources()) == (calls, there)
        assert len(there) == 1


PROJECT = """apiVersion: arubacloud.com/v1alpha1
kind: Project
metadata: {name: first, namespace: default}
spec: {tenant: ARU-000001}
"""
