"""Tests that a new Component is compared with the Flux Kustomization or HelmRelease that it replaces.

`installed_by_flux` applies manifests with Flux's labels, and creates Flux's object, which is suspended by default.
HELM_CHART has hook Jobs, and renders INSTALLED_CONFIG_MAP when it continues Helm's revision 1 with the value `n: 1`.
"""

from __future__ import annotations

from argparse import ArgumentParser

import pytest
import yaml

from hooks.cli.commands.import_.flux import import_cluster
from hooks.cli.commands.import_.flux_cluster import read_cluster
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.usage import usage_of
from hooks.component.importing.flux_setup import ALERT, IMAGE_AUTOMATION
from hooks.component.importing.switch import import_flux
from hooks.component.model.names import OWNER_ID
from tests.support.artifacts import ArtifactServer, FakeSourceController, pack
from tests.support.component.app import confirm_as_advised
from tests.support.component.cluster import KUBE
from tests.support.component.faults import refuse
from tests.support.component.flux_objects import FLUX_GROUPS, flux_object, installed_by_flux
from tests.support.component.helm_releases import HELM_CHART, INSTALLED_CONFIG_MAP, apply_as_helm, release_secret
from tests.support.component.scenarios_rendering import until_rendered_text
from tests.support.component.user import blueprint, component, config_map, crd_manifest, secret
from tests.support.rbac import bare_object, binding, role, rule
from tests.support.rendering import chart, config_map_template

BLOCKED = "Error/TakeoverBlocked"
CLUSTER_ROLE = "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: 'shop:view'}, rules: []}"
SECRET_REF = {"secretRef": {"name": "keys"}}


def team_permissions(group: str) -> list[dict]:
    """Returns all permissions in an API group for the ServiceAccount `team`."""
    return [role("team", "", rule("*", "*", group)), binding("team", namespace="", cluster_role="team")]


@pytest.mark.parametrize(
    ("setting", "text", "counterpart"),
    [
        pytest.param({"prune": False}, "later delete objects", {"deletePolicy": "Orphan"}, marks=pytest.mark.quick),
        ({"deletionPolicy": "Orphan"}, "later delete objects", {"deletePolicy": "Orphan"}),
        ({"serviceAccountName": "team"}, "ServiceAccount default/team", {"serviceAccountName": "team"}),
        ({"decryption": SECRET_REF}, "not decrypt", {"decryption": SECRET_REF}),
        ({"targetNamespace": "shop"}, "uses shop", {"postBuild": {"syntax": "Flux", "targetNamespace": "shop"}}),
    ],
)
async def test_a_takeover_needs_an_equivalent_of_each_safeguard_of_flux(user, setting, text, counterpart) -> None:
    """`setting` is in Flux's Kustomization, and `counterpart` is its equivalent in the Component's spec."""
    target_namespace = setting.get("targetNamespace", "default")
    await user.apply(bare_object("Namespace", "shop"), secret("keys"), *team_permissions(group=""))
    await installed_by_flux(user, "Kustomization", config_map("a", target_namespace), **setting)
    await user.deploy(config_map("a"))
    await user.until_status(BLOCKED, text)
    assert OWNER_ID not in (await user.live("ConfigMap", "a", target_namespace))["metadata"]["labels"]
    assert target_namespace == "default" or await user.get("ConfigMap", "a") is None
    await user.deploy(config_map("a"), **counterpart)
    await user.until_status("Ready")


@pytest.mark.parametrize(
    ("setting", "text"),
    [
        ({"suspend": False}, "compete with Kustomization other/apps, which is not suspended"),
        ({"kubeConfig": SECRET_REF}, "not use the kubeconfig"),
        ({"serviceAccountName": "team"}, "not act as the ServiceAccount other/team"),
        ({}, "leave out ConfigMap default/b of Kustomization other/apps"),
    ],
)
async def test_a_kustomization_with_another_name_is_found_by_labels_and_blocks_until_a_confirmation(
    user, setting, text
):
    await user.apply(bare_object("Namespace", "other"), *team_permissions(group="*"))
    applied = config_map("a"), config_map("b"), CLUSTER_ROLE
    await installed_by_flux(user, "Kustomization", *applied, name="apps", namespace="other", **setting)
    await user.deploy(config_map("a"), CLUSTER_ROLE, serviceAccountName="team")
    await confirm_as_advised(user, await user.until_status(BLOCKED, text))  # sets the advised annotation
    await user.until_status("Ready")
    assert await user.get("ConfigMap", "b")


@pytest.mark.parametrize(
    ("path", "suspend", "state"), [("./", True, BLOCKED), ("b", True, "Ready"), ("", None, "Ready")]
)
async def test_a_suspended_kustomization_of_the_same_folder_is_compared_despite_another_name_and_no_labels(
    cluster, user, path, suspend, state
):
    source = await (await FakeSourceController(user, ArtifactServer(cluster.net)).install()).publish(
        "apps", pack({"a.yaml": config_map("a")})
    )
    await user.apply(bare_object("Namespace", "shop"))
    await installed_by_flux(user, "Kustomization", config_map("a", "shop"), name="shop", path=path, suspend=suspend)
    await user.apply(component("app", sourceRef=source))  # it uses the root folder
    await user.until_status(state)


async def test_a_kustomization_in_another_namespace_is_read_only_with_the_permissions_of_the_component(user) -> None:
    await user.apply(bare_object("Namespace", "other"), *team_permissions(group=""))
    await installed_by_flux(user, "Kustomization", config_map("a"), config_map("private"), namespace="other")
    await user.deploy(config_map("a"), serviceAccountName="team")
    assert "private" not in await user.until_status(BLOCKED, "replace Kustomization other/app without comparing it")


async def test_a_component_that_has_objects_is_not_compared_again(user) -> None:
    await user.install(config_map("a"))
    await installed_by_flux(user, "Kustomization", config_map("b"), prune=False)
    await user.set_manifests(config_map("a"), config_map("b"))
    await user.until_ready(revision=2)


async def test_a_helm_release_of_flux_must_be_the_same_release_and_a_confirmation_runs_no_hook(user, runs) -> None:
    await installed_by_flux(user, "HelmRelease", INSTALLED_CONFIG_MAP, config_map("extra"))
    await apply_as_helm(user, INSTALLED_CONFIG_MAP, release_secret(revision=1, state="deployed"))
    await user.deploy_files(HELM_CHART, values={"n": 1}, name="other")
    await user.until_status(BLOCKED, "install another release than app of HelmRelease default/app")
    await user.deploy_files(HELM_CHART, values={"n": 1})
    await confirm_as_advised(user, await user.until_status(BLOCKED, "would leave out ConfigMap default/extra"))
    await user.until_status("Ready")
    assert runs.take_started() == []  # the names of the Jobs and Pods that have started


async def test_helms_release_secret_is_compared_if_the_helm_release_of_flux_has_no_inventory(user) -> None:
    manifest = "\n---\n".join((INSTALLED_CONFIG_MAP, CLUSTER_ROLE, config_map("extra")))
    files = HELM_CHART | chart(role=CLUSTER_ROLE)
    await installed_by_flux(user, "HelmRelease")
    await apply_as_helm(
        user, INSTALLED_CONFIG_MAP, CLUSTER_ROLE, release_secret(1, "deployed", files, manifest=manifest)
    )
    await user.deploy_files(files, values={"n": 1})
    await user.until_status(BLOCKED, "would leave out ConfigMap default/extra of HelmRelease default/app.")


def chart_with_version(version: str) -> dict:
    """Returns a chart whose ConfigMap `shown` has the text "VERSION N", where N is the value `n`."""
    metadata = yaml.safe_dump({"apiVersion": "v2", "name": "app", "version": version})
    return chart(a=config_map_template("cat .Chart.Version .Values.n")) | {"Chart.yaml": metadata}


@pytest.mark.parametrize(("from_registry", "last_text"), [(True, "1.3.0+bbbbbbbbbbbb 2"), (False, "v1.3.0 2")])
async def test_a_chart_keeps_the_digest_that_flux_has_appended_to_its_version(
    cluster, user, from_registry, last_text
) -> None:
    flux = await FakeSourceController(user, ArtifactServer(cluster.net)).install()

    async def deploy(version: str, digest: str, n: int) -> None:
        if not from_registry:
            await user.deploy_files(chart_with_version(version), values={"n": n})
            return
        tag = f"{version}@sha256:{digest * 64}"
        source = await flux.publish("chart", pack(chart_with_version(version)), tag, "OCIRepository")
        await user.apply(component("app", sourceRef=source, values={"n": n}))

    installed = "1.2.0+aaaaaaaaaaaa"
    await apply_as_helm(
        user,
        config_map("shown", text=f"{installed} 1"),
        release_secret(1, "deployed", chart_with_version(installed)),
    )
    await deploy("v1.2.0", digest="a", n=1)
    await user.until_ready()
    assert not (await user.status())["operation"]["takeover"].get("otherChart")  # it counts as the installed chart
    await deploy("v1.2.0", digest="a", n=2)
    await until_rendered_text(user, f"{installed} 2")
    await deploy("v1.3.0", digest="b", n=2)
    await until_rendered_text(user, last_text)


async def test_a_target_path_sets_one_value_that_overrides_all_others_and_is_hidden_in_errors(user) -> None:
    contents = {"plain": "example,other=1", "quoted": '"007"', "number": "7", "list": "{a,b}"}
    refs = [{"name": "db", "key": key, "targetPath": f"users[0].{key}"} for key in contents]
    await user.apply(secret("db", **contents))
    spec = {"valuesFrom": refs, "values": {"users": [{"plain": "", "name": "a"}]}}
    await user.deploy_files(chart(a=config_map_template("toJson .Values")), **spec)
    user_values = '{"list":["a","b"],"name":"a","number":7,"plain":"example,other=1","quoted":"007"}'
    await until_rendered_text(user, f'{{"users":[{user_values}]}}')
    await user.deploy_files(chart(a="{{ fail (first .Values.users).plain }}"), **spec)
    assert "example" not in await user.until_status("Error", "(hidden)")
    await user.deploy_files(HELM_CHART, valuesFrom=[refs[0] | {"targetPath": "a=b"}])
    await user.until_status("Error", 'the targetPath "a=b", which cannot be set')


async def test_import_notes_secret_values_that_a_parent_component_substitutes(user) -> None:
    child = flux_object("Kustomization", "child", postBuild={"substitute": {"A": "${PASSWORD}"}})
    await user.install_crd(crd_manifest(FLUX_GROUPS["Kustomization"], "Kustomization"))
    await user.apply(secret("variables", PASSWORD="example"))
    await user.install(yaml.safe_dump(child), postBuild={"substituteFrom": [{"name": "variables"}]})
    setup = await read_cluster(CommandClient(user.client, user.clock), "")
    (result,) = import_flux(setup, setup.applied)  # `applied`: all Kustomizations and HelmReleases
    assert "values from a Secret in plain text" in result.notes[0].text


@pytest.mark.parametrize("kind", FLUX_GROUPS)
async def test_an_unsuspended_flux_object_is_pruned_only_if_no_component_has_replaced_it(user, kind) -> None:
    await installed_by_flux(user, kind, config_map("a"), name="child")
    await user.apply(blueprint("child", config_map("a")), component("child"))
    await user.until_state("Ready", "child")
    await user.install(config_map("b"), *(yaml.safe_dump(flux_object(kind, name)) for name in ("child", "other")))
    await user.patch(kind, "child", {"spec": {"suspend": False}})
    await user.set_manifests(config_map("b"))
    await user.until_status("Processing", "Flux would delete the objects of Component default/child")
    await user.until_gone(kind, "other")
    assert await user.get(kind, "child")


@pytest.mark.core
async def test_an_import_from_the_cluster_names_alerts_and_the_markers_that_it_cannot_see(
    cluster, user, capsys
) -> None:
    await installed_by_flux(user, "Kustomization", config_map("a"))
    others = {
        ALERT: {"eventSources": [{"kind": "Kustomization", "name": "*"}]},
        IMAGE_AUTOMATION: {"update": {"path": "./apps"}},
    }
    for (group, kind), spec in others.items():
        await user.install_crd(crd_manifest(group, kind))
        await user.apply({"apiVersion": f"{group}/v1", "kind": kind, "metadata": {"name": "all"}, "spec": spec})
    parser = ArgumentParser()
    usage_of("import").add_arguments(parser)

    async def run_import() -> str:
        assert await import_cluster(CommandClient(user.client, user.clock), parser.parse_args(["--flux", "-A"])) == 0
        return " ".join(capsys.readouterr().err.split())

    messages = await run_import()
    assert "Kustomization default/app: Alert default/all selects it" in messages
    assert "ImageUpdateAutomation default/all updates the values with an $imagepolicy marker" in messages
    refuse(cluster, "GET", "/alerts", host=KUBE)
    assert "warning: cannot list all objects of the kind Alert" in await run_import()


@pytest.mark.core
@pytest.mark.parametrize(
    ("keys", "expected"),
    [
        ({"a.agekey": "AGE-SECRET-KEY-1A"}, None),
        ({"a.agekey": "AGE-SECRET-KEY-PQ-1A"}, ("post-quantum age keys", True)),
        ({"a.agekey": "AGE-SECRET-KEY-1A", "sops.vault-token": "a"}, ("Vault", False)),
    ],
)
async def test_an_import_from_the_cluster_names_unsupported_types_of_keys(user, keys, expected) -> None:
    await user.apply(secret("keys", **keys))
    await installed_by_flux(user, "Kustomization", config_map("a"), decryption={"secretRef": {"name": "keys"}})
    setup = await read_cluster(CommandClient(user.client, user.clock), "default")
    (result,) = import_flux(setup, setup.applied)
    notes = [note for note in result.notes if "spec.decryption" in note.text]
    assert [(expected[0] in note.text, note.blocks) for note in notes] == ([(True, expected[1])] if expected else [])
