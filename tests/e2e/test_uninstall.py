"""Objects keep their finalizers through an uninstallation, with the oldest and with the pinned Metacontroller."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml

from hooks.common.kube_types.tool_keys import FLUX_KUSTOMIZATION
from hooks.component.model.names import PRUNE
from hooks.manifests.metacontroller import MIN_VERSION, VERSION
from tests.e2e.helm_installation import UNINSTALL_GUIDE
from tests.e2e.install_command import INSTALL, ONE_REPLICA, write_settings_file
from tests.e2e.install_environment import (
    FAST_METACONTROLLER_FLAGS,
    InstallEnvironment,
    install_environment,
    install_metacontroller,
)
from tests.e2e.pages import follow_page
from tests.e2e.released_code import prepare_released_code
from tests.support.component.user import blueprint, component
from tests.support.manifests import cloud_object
from tests.support.pages import REPO_ROOT
from tests.support.releases import LATEST_RELEASE, extract_release
from tests.support.stacks import stack_of

pytestmark = pytest.mark.real_time

BOTH_VERSIONS = pytest.mark.parametrize("version", [MIN_VERSION, VERSION])
APPLICATION = """
{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {word: "{{ randAlphaNum 9 }}"}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, annotations: {component-operator.cs.sap.com/status-hint: always-ready}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
"""
READY = "kubectl wait --for=condition=Ready -f objects.yaml --timeout=90s"
NO_WEBHOOKS = "kubectl wait pods -A -l app.kubernetes.io/component=hooks --for=delete --timeout=90s"
CHART_CRDS = "helm/aruba-cloud-operator/charts/metacontroller/crds/kinds.yaml"
CONTROLLERS = "kubectl get compositecontrollers -o name"


async def create_objects(env: InstallEnvironment, *cloud_objects) -> None:
    shop = component("shop")
    shop["metadata"]["annotations"] = {PRUNE: "confirm-deletion"}
    env.write("source.yaml", blueprint("shop", APPLICATION))
    env.write("objects.yaml", yaml.safe_dump_all([*cloud_objects, shop]))
    await env.sh("kubectl wait --for=condition=Established crd --all")
    await env.sh(f"kubectl apply -f source.yaml -f objects.yaml && {READY}")


async def read_data(env: InstallEnvironment) -> tuple[object, ...]:
    """Returns the password, and the identity of the volume and of each cloud resource."""
    volume = await env.sh("kubectl get pvc data -o jsonpath={.metadata.uid}{.metadata.deletionTimestamp}")
    resources = sorted(row["id"] for row in await env.cloud_resources())
    return await env.secret_value("default", "db", "word"), volume, resources


async def install_release(env: InstallEnvironment, folder: Path) -> None:
    """Installs the latest release with its own command. Its chart has a Metacontroller with only the generated role."""
    old = extract_release(LATEST_RELEASE, folder, "helm", "hooks")
    code = prepare_released_code(old)["controller"] | ONE_REPLICA["controller"]
    cloud = yaml.safe_load(env.with_simulator_url("{}")) | {"metacontroller": {"args": FAST_METACONTROLLER_FLAGS}}
    env.write("settings.yaml", {"aruba": cloud | {"controller": code}, "component": {"controller": dict(code)}})
    await env.sh(f"PYTHONPATH={old} {INSTALL}")


@BOTH_VERSIONS
async def test_a_waiting_deletion_outlasts_an_upgrade_and_a_reinstallation(tmp_path: Path, version: str) -> None:
    async with install_environment(tmp_path) as env:
        await install_release(env, tmp_path / "old")
        spec = {"projectReference": {"name": "shop"}, "sizeGB": 20}
        volume = cloud_object("BlockStorage", "waiting", spec)
        volume["metadata"]["labels"] = dict.fromkeys(FLUX_KUSTOMIZATION, "flux")  # so its deletion asks
        await create_objects(env, *stack_of("full"), volume)
        before, writes = await read_data(env), await env.cloud_writes()

        tag = "" if version == VERSION else f"--set aruba.metacontroller.image.tag=v{version}"
        env.write("new.yaml", {name: {"controller": {"extraEnv": []}} for name in ("aruba", "component")})
        await env.sh(f"aruba-hooks install --values new.yaml {tag}")
        assert version in await env.sh("kubectl -n aruba-system get statefulset metacontroller -o wide")
        await env.sh(f"aruba-hooks reconcile blockstorage/waiting component/shop --timeout 5m && {READY}")

        await env.sh("kubectl delete blockstorage/waiting component/shop --wait=false")
        await env.sh("aruba-hooks uninstall --operator component")  # Metacontroller continues to run
        await env.sh(f"aruba-hooks uninstall && {NO_WEBHOOKS}")
        await env.sh("kubectl get blockstorage/waiting component/shop")
        assert "not installed" in await env.sh("aruba-hooks doctor", fails=True)

        await env.sh("aruba-hooks install")
        await env.sh("aruba-hooks undelete blockstorage/waiting && aruba-hooks undelete component/shop")
        await env.sh(READY)
        assert await read_data(env) == before
        assert [call for call in (await env.cloud_writes())[len(writes) :] if not call.startswith("PUT")] == []


@BOTH_VERSIONS
async def test_a_metacontroller_that_keeps_running_releases_nothing_until_it_is_asked_to(
    tmp_path: Path, version: str
) -> None:
    async with install_environment(tmp_path) as env:
        await install_metacontroller(env, version=version)
        write_settings_file(env, enableGroups={"keys": True})
        await env.sh(INSTALL)
        address = cloud_object("ElasticIP", "front", {"projectReference": {"name": "front"}})
        await create_objects(env, cloud_object("Project", "front", {}), address)
        before, controllers = await read_data(env), await env.sh(CONTROLLERS)

        await env.sh("aruba-hooks install --operator aruba --set enableGroups.keys=false")
        assert "group keys" not in await env.sh("aruba-hooks doctor --operator aruba")
        await env.sh("helm uninstall component-operator -n component-system --no-hooks")
        await env.sh(f"aruba-hooks uninstall && {NO_WEBHOOKS}")
        await env.sh("kubectl delete elasticip/front component/shop --wait=false")
        assert await env.sh(CONTROLLERS) == controllers
        assert await read_data(env) == before

        await env.sh("kubectl -n aruba-system delete secret aruba-hook-token")  # Metacontroller must read the new one
        await env.sh(f"{INSTALL} --operator both")
        await env.sh("kubectl wait --for=delete elasticip/front --timeout=90s")
        assert [row["kind"] for row in await env.cloud_resources()] == ["Project"]

        await env.sh("kubectl aruba finalizers --cloud --remove", fails=True)
        assert "uninstall the operator" in await env.sh("kubectl component finalizers --remove", fails=True)
        sections = ["Component operator: keep the applications", "Aruba operator: keep only the cloud resources"]
        await follow_page(env, UNINSTALL_GUIDE, sections)
        assert await env.sh(CONTROLLERS) == ""
        assert await env.sh("kubectl get components -o name") == ""
        assert (await read_data(env))[:2] == before[:2]
        assert [row["kind"] for row in await env.cloud_resources()] == ["Project"]


async def test_an_installation_replaces_controllers_whose_deletion_nobody_has_finished(tmp_path: Path) -> None:
    async with install_environment(tmp_path) as env:
        env.write("crds.yaml", (REPO_ROOT / CHART_CRDS).read_text().replace("unapproved, ", "unapproved; "))
        await env.sh("kubectl apply --server-side -f crds.yaml")  # as another installer has left them
        values = {"metacontroller": {"args": FAST_METACONTROLLER_FLAGS}, **ONE_REPLICA}
        env.write("settings.yaml", env.with_simulator_url(yaml.safe_dump(values)))
        await env.sh(f"{INSTALL} --operator aruba")
        env.write("objects.yaml", yaml.safe_dump(cloud_object("Project", "front", {})))
        await env.sh(f"kubectl apply -f objects.yaml && {READY}")
        await env.sh("aruba-hooks uninstall && kubectl wait pods -A --all --for=delete --timeout=90s")
        await env.sh("kubectl delete -f objects.yaml --wait=false")
        await env.sh("kubectl delete compositecontrollers --all --wait=false")

        await env.sh("aruba-hooks install")
        await env.sh("kubectl wait --for=delete -f objects.yaml --timeout=90s")
        assert await env.cloud_resources() == []
