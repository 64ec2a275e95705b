"""Follows docs/cloud/from-go-operator.md on a real cluster with Helm, from each installation of the Go operator.

The tests check the simulated cloud, the UIDs and the IDs in the statuses. The last part shows why the steps are
necessary.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from pathlib import Path
from types import MappingProxyType

import pytest

from tests.behaviour.go_operator.test_takeover import theirs
from tests.e2e.gooperator.before import KINDS, Before, kinds, left_by_go, objects, told
from tests.e2e.gooperator.install import CHART, chart, kustomization
from tests.e2e.gooperator.left import leave, tree
from tests.e2e.pages import walk
from tests.e2e.site import KEYS, Site, metacontroller, site
from tests.support.adoption import Key, kind_and_name
from tests.support.checks import is_current
from tests.support.system import API, GROUP, PLURALS

pytestmark = pytest.mark.real_time

PAGE = "docs/cloud/from-go-operator.md"
WAITING: Key = ("ElasticIP", "waiting")
ITS = f"arubacloud-operator {CHART} --namespace aruba-system"
INSTALL, UPGRADE = f"helm install {ITS} --create-namespace --values its-values.yaml", f"helm upgrade {ITS}"
OURS = "helm install aruba ./helm/aruba-cloud-operator --namespace aruba-system --values values.yaml"
RUNS = "kubectl -n aruba-system wait --for=condition=Available deployment --all --timeout=60s"


async def changed_over(before: Before, section: str) -> str:
    """Runs the page's steps until the operator observes. Returns the output of step 4."""
    here = before.here

    async def engine(command: str) -> str:
        """The chart is in a public registry, so it is installed differently, with the page's flags."""
        (flags,) = re.findall(r"commandArgs=\{(.*?)\}", command)
        await metacontroller(here, flags.split(","))
        return ""

    async def before_it_is_there(command: str) -> str:
        return await here.sh(command, fails=True)

    looked = await walk(here, PAGE, ["1. Check the cluster"], {"doctor": before_it_is_there})
    assert "the Go operator is running" in looked
    await walk(here, PAGE, [section])
    third = ["3. Install this operator in observe mode"]
    await walk(here, PAGE, third, {"oci://": engine}, lambda _name, text: here.with_cloud(text))
    await here.until(lambda: _watched(before))
    return await walk(here, PAGE, ["4. Check the result"])


async def _taken_up(here: Site) -> bool:
    """Checks that each object has Metacontroller's finalizer and the label of its owner."""
    found = [item["metadata"] for item in await objects(here)]
    held = [any(name.startswith("metacontroller.io/") for name in meta.get("finalizers", ())) for meta in found]
    owned = [meta for meta in found if any("/owner-" in name for name in meta.get("labels", {}))]
    return all(held) and len(owned) == len(found) - 1


async def _watched(before: Before) -> bool:
    """Checks that each object was reconciled and shows what the operator would do."""
    now = await told(before.here)
    return {name: said[:2] for name, said in now.items()} == {
        kind_and_name(one.item): BY_NAME.get(kind_and_name(one.item), RESTING)[:2] for one in before.ones
    }


def read_well(read: str) -> None:
    """Checks that `doctor` reports no failure but the expected warning, and that all planned calls are listed."""
    assert not re.search("^fail", read, re.MULTILINE), read
    assert "warn  the Go operator's finalizer is on" in read
    for said in ("Would send DELETE", "Would send POST", "Would adopt"):
        assert said in read, said


async def watched(before: Before) -> None:
    """Checks that idle objects are Active, the others show what the operator would do, and nothing was sent."""
    await before.unchanged()
    assert await before.here.writes() == []
    now = await told(before.here)
    for one in before.ones:
        found, expected = now[kind_and_name(one.item)], BY_NAME.get(kind_and_name(one.item), RESTING)
        assert found[:2] == expected[:2], (one.item, found)
        assert found[2].startswith(expected[2]), found


RESTING = ("Active", "Available", "")
BY_NAME: Mapping[Key, tuple[str, str, str]] = MappingProxyType(
    {
        WAITING: ("Pending", "Observing", "Would send POST"),
        ("ElasticIP", "half-way"): ("Pending", "Observing", "Would adopt"),
        ("BlockStorage", "late"): ("Pending", "Observing", "Would adopt"),
        ("ElasticIP", "going"): ("Deleting", "Observing", "Would send DELETE"),
        ("CloudServer", "shop"): ("Active", "Drifted", "Drift: spec.dataVolumeReferences"),
    }
)
"""All other objects are Active and Ready. The Go operator never attached the server's data volume (W12)."""


async def switched_on(before: Before) -> None:
    """Checks that pending deletions and creates are sent, nothing else changes, and an edit works."""
    here = before.here

    async def one_namespace_is_on(command: str) -> str:
        await here.until(lambda: _settled(here, len(before.ones) - 1))
        return await here.sh(command)

    await walk(here, PAGE, ["5. Let the operator manage the resources"], {"helm upgrade aruba": one_namespace_is_on})
    await before.unchanged(gone=True)
    now = {kind_and_name(item): item for item in await objects(here)}
    for one in before.ones:
        if one.left.there and not one.going:
            status = now[kind_and_name(one.item)]["status"]
            assert (status["resourceID"], status["origin"]) == (before.ids[kind_and_name(one.item)], "TakenOver")
    path = f"/projects/{before.ids['Project', 'shop']}/providers/Aruba.Network/elasticIps"
    asked = await here.writes()
    assert sorted(asked) == [f"DELETE {path}/{before.ids['ElasticIP', 'going']}", f"POST {path}"]
    await here.sh("""kubectl patch vpc half-way --type=merge --patch '{"spec": {"tags": ["edited"]}}'""")
    await here.until(lambda: _sent(here, f"PUT {path.replace('elasticIps', 'vpcs')}/{before.ids['VPC', 'half-way']}"))
    await here.sh("kubectl wait vpc/half-way --for=condition=Ready --timeout=60s")


async def _sent(here: Site, call: str) -> bool:
    return call in await here.writes()


async def _settled(here: Site, count: int) -> bool:
    """Checks that all objects are Active and that their origin is recorded."""
    found = await objects(here)
    done = [item for item in found if item["status"]["phase"] == "Active" and "origin" in item["status"]]
    return len(found) == len(done) == count and all(map(is_current, done))


async def test_from_its_helm_release_back_and_for_good(tmp_path: Path) -> None:
    """At the end, deleting the Project deletes everything, as with the Go operator."""
    async with site(tmp_path) as here:
        chart(here.folder)
        its_values(here)
        await here.sh(f"{INSTALL} && {RUNS}")
        before = await left_by_go(here)
        read_well(await changed_over(before, "2. Stop the Go operator"))
        held = await here.sh("helm get manifest arubacloud-operator --namespace aruba-system")
        assert "replicas: 0" in held
        assert "CustomResourceDefinition" not in held
        await watched(before)
        await switched_on(before)
        await gone_back(before, "Undo: restart the Go operator")
        await here.sh(f"{UPGRADE} --reuse-values --set controller.replicas=0 && {OURS}")
        await here.until(lambda: _taken_up(here))
        await walk(here, PAGE, ["6. Remove the Go operator"])
        await before.unchanged(gone=True)
        assert await here.sh("helm list -A --short") == "aruba\n"
        assert len(await here.writes()) == 3, "those of the switch, and the edit"
        await here.sh("kubectl delete project shop --timeout=90s")
        assert await objects(here) == []
        assert await here.resources() == []
        await with_kinds_of_their_own(here)
        await without_the_steps(here)


async def gone_back(before: Before, section: str) -> None:
    """The Go operator runs again and no other finalizer is left. The test adds those of the Go operator."""
    here = before.here
    asked = await here.writes()
    printed = await walk(here, PAGE, ["Undo", section])
    assert "Not released" not in printed
    await here.sh(RUNS)
    await before.unchanged(gone=True)
    for item in await objects(here):
        assert item["status"]["phase"] == "Active"
        assert not item["metadata"].get("finalizers"), item["metadata"]
        its_own = {"metadata": {"finalizers": [theirs(item["kind"])]}}
        url = f"{API}/namespaces/default/{PLURALS[item['kind']]}/{item['metadata']['name']}"
        await here.kube.patch(url, json=its_own, headers={"Content-Type": "application/merge-patch+json"})
    assert await here.writes() == asked


async def with_kinds_of_their_own(here: Site) -> None:
    """If the CRDs are a separate release, Helm forgets the release and the CRDs stay."""
    await here.sh("helm uninstall aruba --namespace aruba-system")
    before = await kinds(here)
    await here.sh(f"helm install its-kinds {CHART}-crd --namespace aruba-system --take-ownership")
    await here.sh("kubectl -n aruba-system delete secret --selector owner=helm,name=its-kinds")
    assert await here.sh("helm list -A --short") == ""
    assert await kinds(here) == before


async def without_the_steps(here: Site) -> None:
    """Without the steps, uninstalling the Go operator deletes the CRDs and all objects, despite the annotation."""
    await here.sh(f"{INSTALL} --take-ownership")
    await leave(here, tree()[:1], {("Project", "shop"): "any"})
    await objects(here)  # wait until every kind is served again, since deleting a CRD takes long otherwise
    await here.sh(f"kubectl annotate crd {' '.join(KINDS)} helm.sh/resource-policy=keep --overwrite")
    await here.sh("helm uninstall arubacloud-operator --namespace aruba-system")
    await here.until(lambda: _on_their_way(here))


async def _on_their_way(here: Site) -> bool:
    """Checks that the Go operator's CRDs and the Project are being deleted.

    Only its finalizer still holds the Project. The Go operator would delete its resource now.
    """
    items = json.loads(await here.sh("kubectl get crd -o json"))["items"]
    left = [item for item in items if item["metadata"]["name"] in KINDS]
    (project,) = json.loads(await here.sh("kubectl get projects -A -o json"))["items"]
    return all(item["metadata"].get("deletionTimestamp") for item in [*left, project])


@pytest.mark.sample(0)
async def test_from_its_kustomization_back_and_for_good(tmp_path: Path) -> None:
    async with site(tmp_path) as here:
        kustomization(here.folder)
        its_settings(here)
        await here.sh(f"kubectl apply -k gooperator && {RUNS}")
        before = await left_by_go(here)
        read_well(await changed_over(before, "With kustomize: stop the Go operator"))
        await watched(before)
        await switched_on(before)
        await gone_back(before, "With kustomize: restart the Go operator")
        await walk(here, PAGE, ["With kustomize: remove the Go operator"])
        await before.unchanged(gone=True)
        left = await here.sh(f"kubectl get -k gooperator --ignore-not-found -o name | grep -v {GROUP}")
        assert left == "namespace/aruba-system\n"
        await here.sh("kubectl -n aruba-system get secret aruba-operator-secret aruba-hook-token")
        await here.sh(f"kubectl apply -k gooperator && {RUNS}")
        await before.unchanged(gone=True)


def its_values(here: Site) -> None:
    single = {"clientId": KEYS["client-id"], "clientSecret": KEYS["client-secret"]}
    auth = {"idp": f"{here.cloud}/auth", "single": single}
    here.write("its-values.yaml", {"config": {"gateway": here.cloud, "auth": auth}})


def its_settings(here: Site) -> None:
    """Writes the two files that users add to the kustomization."""
    lines = [f"api-gateway={here.cloud}", f"keycloak-url={here.cloud}/auth", "realm-api=cmp-new-apikey"]
    here.write("gooperator/config.env", "\n".join(lines) + "\n")
    here.write("gooperator/secrets.env", "".join(f"{name}={text}\n" for name, text in KEYS.items()))
