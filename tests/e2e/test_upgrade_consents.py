"""Upgrades a strict installation of the last release without access policies, as the upgrade guide says."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import yaml

from hooks.aruba.model.groups import GROUPS
from tests.e2e.access_table import check_table, install_flux_kinds
from tests.e2e.helm_installation import UPGRADE_GUIDE
from tests.e2e.install_command import INSTALL, write_settings_file
from tests.e2e.install_environment import FAST_METACONTROLLER_FLAGS, PYTHON, InstallEnvironment, install_environment
from tests.e2e.released_code import prepare_released_code, running_versions
from tests.support.component.user import component
from tests.support.manifests import cloud_object
from tests.support.pages import REPO_ROOT
from tests.support.releases import BEFORE_ACCESS_POLICIES, extract_release

pytestmark = pytest.mark.real_time

IN_NETWORK = {"projectReference": {"name": "shared", "namespace": "network"}}
FROM_GIT = {"sourceRef": {"fluxGitRepository": {"name": "all", "namespace": "network"}}}
SOURCE = {"apiVersion": "source.toolkit.fluxcd.io/v1", "kind": "GitRepository", "metadata": {"name": "all"}}
CONSENTS = """
kubectl create namespace network
kubectl -n network apply -f source.yaml
kubectl -n network annotate gitrepository all component-operator.cs.sap.com/allow-references-from=blue
kubectl annotate namespace network arubacloud.com/allow-references-from=blue
kubectl annotate namespace blue 'arubacloud.com/allow-adoption-in=*'
"""
BLUE, GREEN = (f"--as=system:serviceaccount:{team}:deployer" for team in ("blue", "green"))
HELM_UPGRADE = "helm upgrade aruba helm/aruba-cloud-operator -n aruba-system --reuse-values"
NEW_CODE = "--values new-code.yaml"


async def install_strict_release(env: InstallEnvironment, old: Path) -> None:
    write_settings_file(env, metacontroller={"args": FAST_METACONTROLLER_FLAGS})
    env.write("old-code.yaml", prepare_released_code(old))
    env.write("new-code.yaml", {"controller": {"extraEnv": []}})
    command = INSTALL.replace("aruba-hooks", f"PYTHONPATH={old} {PYTHON} -m hooks")
    await env.sh(f"{command} --values old-code.yaml --strict --restrict-to blue --restrict-to green")
    assert await running_versions(env, "component-system") == {"release"}


def write_objects(env: InstallEnvironment, name: str, *objects: dict) -> None:
    env.write(f"{name}.yaml", yaml.safe_dump_all(objects))


async def check_refusals(env: InstallEnvironment) -> None:
    releases = await env.sh("helm list -A")
    refusal = await env.sh(f"aruba-hooks install {NEW_CODE}", fails=True)
    assert "does not allow references from green:\n    VPC green/uninvited\n" in refusal
    assert "they may not use gitrepositories network/all:\n    Component green/app\n" in refusal
    assert "blue/" not in refusal
    refusal = await env.sh(HELM_UPGRADE, fails=True)
    assert "--set settings.reference-policy=any" in refusal
    assert "holds back: VPC green/uninvited. " in refusal
    upgrade = "helm upgrade component-operator helm/component-operator -n component-system --reuse-values"
    refusal = await env.sh(f"{upgrade} --set options.crossNamespaceSources=true", fails=True)
    assert "holds back: Component green/app. " in refusal
    assert await env.sh("helm list -A") == releases


async def test_the_printed_bindings_replace_the_consents(tmp_path: Path) -> None:
    old = extract_release(BEFORE_ACCESS_POLICIES, tmp_path / "old", "helm", "hooks", "crds", "pyproject.toml")
    async with install_environment(tmp_path) as env:
        await install_flux_kinds(env.kube)
        await install_strict_release(env, old)
        write_objects(env, "source", SOURCE)
        write_objects(env, "app", component("app", **FROM_GIT))
        write_objects(env, "uninvited", cloud_object("VPC", "uninvited", IN_NETWORK, "green"))
        shared = cloud_object("Project", "shared", {}, "network")
        write_objects(env, "running", shared, cloud_object("VPC", "guest", IN_NETWORK, "blue"))
        await env.sh(f"{CONSENTS}kubectl apply -f running.yaml -f uninvited.yaml")
        await env.sh("kubectl -n blue apply -f app.yaml && kubectl -n green apply -f app.yaml")
        await env.sh("kubectl wait --for=condition=Ready -f running.yaml --timeout=90s")
        await env.until_prints("kubectl get -f uninvited.yaml -o yaml", "ReferenceNotPermitted")
        writes = await env.cloud_writes()

        await check_refusals(env)
        await env.sh("""
            kubectl annotate -f uninvited.yaml arubacloud.com/delete-policy=orphan
            kubectl delete -f uninvited.yaml --timeout=90s
            kubectl -n green patch component app --type=merge -p 'spec: {deletePolicy: Orphan}'
            kubectl -n green delete component app --timeout=90s
        """)
        await env.sh("aruba-hooks install --dry-run > report.txt")
        upgraded = await env.sh(f"aruba-hooks install {NEW_CODE}")
        assert "The access policies replace these values: settings.reference-policy=granted" in upgraded
        assert "reference-policy" not in await env.sh("helm get values aruba -n aruba-system")
        assert "takes effect" in await env.sh("aruba-hooks doctor --operator aruba")
        await env.sh("aruba-hooks reconcile vpc/guest -n blue --timeout 5m")
        await env.sh("kubectl wait --for=condition=Ready -f running.yaml --timeout=90s")
        assert await env.cloud_writes() == writes

        adopting = cloud_object("Project", "adopted", {}, "blue", resource_id="a" * 24)
        write_objects(env, "new", cloud_object("VPC", "second", IN_NETWORK, "blue"), adopting)
        write_objects(env, "new-app", component("second", **FROM_GIT))
        create = "kubectl -n blue create --dry-run=server -f new.yaml -f new-app.yaml"
        assert (await env.sh(f"{create} {BLUE}", fails=True)).count("deployer may not") == 3
        lines = (REPO_ROOT / UPGRADE_GUIDE).read_text().splitlines()
        await env.sh("\n".join(line for line in lines if line.endswith(" consents.yaml")))
        await env.until_prints(f"{create} {BLUE} && echo all are accepted", "all are accepted")
        assert "may not use" in await env.sh(f"kubectl create -f uninvited.yaml {GREEN}", fails=True)

        # The table needs all kinds, and no operator.
        await env.sh(f"{HELM_UPGRADE} --set controller.replicas=0 --set-json 'kindGroups={json.dumps(list(GROUPS))}'")
        await env.sh("kubectl -n aruba-system scale statefulset/metacontroller --replicas=0")
        await env.sh("kubectl wait crd --all --for=condition=Established")
        await env.sh("kubectl -n aruba-system wait pods --all --for=delete --timeout=90s")
        await check_table(env.cluster, env, default_account="deployer")
