"""Follows the installation with Kustomize in docs/operate/install.md on a real cluster, and removes it."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml

from hooks.aruba.model.groups import GROUPS  # the optional groups of kinds, such as `databases`
from tests.e2e.helm_installation import (
    INSTALL_GUIDE,
    INSTALL_SECTION,
    PROJECT_TREE,
    create_project_tree,
    edit_vpc_and_wait,
    is_token_refused,
    read_hook_token,
    read_uids,  # the UIDs of all CRDs and of the objects in tree.yaml
)
from tests.e2e.install_environment import InstallEnvironment, install_environment, install_metacontroller
from tests.e2e.pages import follow_page, skip_command
from tests.support.pages import steps

pytestmark = pytest.mark.real_time

SECTIONS = [
    "Install with Kustomize/1. Apply Metacontroller",
    "Install with Kustomize/2. Apply the Aruba operator",
    "Check the installation",
]
REMOVAL = ["Install with Kustomize/Remove the Kustomize installation"]


async def test_the_guide_installs_upgrades_and_uninstalls_without_helm(tmp_path: Path) -> None:
    async with install_environment(tmp_path) as env:
        await _install(env)
        await env.sh("kubectl apply -f tree.yaml")
        await env.until_prints("kubectl get project shop -o jsonpath='{.status.message}'", "Would send POST")
        assert await env.cloud_writes() == []
        _leave_observe_mode(env)
        await _add_groups(env)
        # Installs only the operator again. `edit` keeps the changed files, which the page would overwrite.
        await follow_page(env, INSTALL_GUIDE, SECTIONS[1:2], edit=lambda name, _: (env.folder / name).read_text())
        assert (await env.sh("aruba-hooks doctor")).count("ok    the group") == len(GROUPS)
        await create_project_tree(env)
        await _rotate_token(env)
        before, calls = await read_uids(env), await env.cloud_writes()
        await follow_page(env, INSTALL_GUIDE, REMOVAL, {"delete -k component": skip_command})  # replaces that command
        assert (await read_uids(env), await env.cloud_writes()) == (before, calls)
        await env.sh("kubectl -n aruba-system get secret aruba-operator-secret aruba-hook-token")
        await env.sh("kubectl delete project shop --wait=false && kubectl apply -k aruba")
        await env.sh("kubectl wait --for=delete -f tree.yaml --timeout=90s")
        assert await env.cloud_resources() == []


async def _install(env: InstallEnvironment) -> None:
    async def install_metacontroller_offline(_command: str) -> str:
        """Installs Metacontroller with the page's flags, without fetching the manifests from its public repository."""
        (patch,) = yaml.safe_load((env.folder / "engine" / "kustomization.yaml").read_text())["patches"]
        await install_metacontroller(env, yaml.safe_load(patch["patch"])[0]["value"])
        return ""

    env.write("tree.yaml", PROJECT_TREE)  # a Project with a VPC and an ElasticIP
    await follow_page(
        env,
        INSTALL_GUIDE,
        INSTALL_SECTION,
        {"helm install": skip_command, "rollout status": skip_command},
    )
    instead = {"kubectl apply -k engine": install_metacontroller_offline}
    printed = await follow_page(
        env, INSTALL_GUIDE, SECTIONS, instead, lambda name, text: _with_simulator(env, name, text)
    )
    assert "fail" not in printed.partition("aruba-hooks doctor")[2]


def _with_simulator(env: InstallEnvironment, name: str, text: str) -> str:
    """Adds the simulated cloud to the settings in the page's kustomization."""
    if name != "aruba/kustomization.yaml":
        return text
    kustomization = yaml.safe_load(text)
    patch = yaml.safe_load(kustomization["patches"][0]["patch"])
    patch["data"] |= {"api-gateway": env.cloud, "keycloak-url": f"{env.cloud}/auth"}
    kustomization["patches"][0]["patch"] = yaml.safe_dump(patch)
    return yaml.safe_dump(kustomization)


def _leave_observe_mode(env: InstallEnvironment) -> None:
    file = env.folder / "aruba" / "kustomization.yaml"
    assert "mode: observe" in file.read_text()
    file.write_text(file.read_text().replace("mode: observe", "mode: manage"))


async def _add_groups(env: InstallEnvironment) -> None:
    """Enables all groups of kinds as the page says."""
    file = env.folder / "aruba" / "kustomization.yaml"
    kustomization = yaml.safe_load(file.read_text())
    kustomization["resources"].append("../metacontroller/secrets")
    file.write_text(
        yaml.safe_dump(kustomization | {"components": [f"../metacontroller/overlays/{group}" for group in GROUPS]})
    )
    await env.sh(" && ".join(f"kubectl apply -k crds/{group}" for group in GROUPS))


async def _rotate_token(env: InstallEnvironment) -> None:
    """Rotates the webhook token, and checks that the webhooks accept the new token and reject the old one."""
    old = await read_hook_token(env)
    section = "Rotating the token with kustomize"
    without_helm = (step.text for step in steps(INSTALL_GUIDE) if step.section == section)
    for step in steps("docs/operate/rotate.md"):
        if step.section == "The webhook token":
            await env.sh(re.sub("helm upgrade.*", lambda _: next(without_helm), step.text))
    await env.until(lambda: is_token_refused(env, old))
    await edit_vpc_and_wait(env, "rotated")
