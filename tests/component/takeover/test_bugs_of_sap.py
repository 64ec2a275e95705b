"""Guards against bugs that SAP's component-operator has fixed, and that no scenario in scenarios.md covers."""

from __future__ import annotations

import asyncio

import pytest
import yaml

from hooks.component.engine.observe.readiness import assess_readiness
from hooks.component.model.names import SAP_OPERATOR_NAME  # the finalizer on CRDs that a Component manages
from tests.support.component.app import WIDGET_GROUP, manifest
from tests.support.component.scenarios_rendering import until_rendered_text
from tests.support.component.user import config_map, crd_manifest, custom_object
from tests.support.rendering import chart, config_map_template, in_folder, render_objects
from tests.support.time import EPOCH
from tests.support.types import MERGE_PATCH_HEADERS

CRD = ("CustomResourceDefinition", f"widgets.{WIDGET_GROUP}")  # its kind and name
FOREIGN_FINALIZER = "example.com/somebody"


async def test_a_custom_object_blocks_the_deletion_of_its_crd_whose_first_version_is_not_served(user) -> None:
    crd = yaml.safe_load(crd_manifest(WIDGET_GROUP))
    versions = crd["spec"]["versions"]
    versions.insert(0, versions[0] | {"name": "v2", "served": False, "storage": False})
    await user.install(yaml.safe_dump(crd))
    await user.apply(custom_object(WIDGET_GROUP, "foreign"))
    await user.delete("Component", "app")
    await user.until_status("Deleting/DeletionBlocked", "Widget default/foreign")
    await user.delete("Widget", "foreign")
    await user.until_gone(*CRD)


async def test_an_update_keeps_all_finalizers_and_orphaning_keeps_the_foreign_ones(user) -> None:
    await user.install(crd_manifest(WIDGET_GROUP), updatePolicy="SsaMerge")
    await user.patch(*CRD, {"metadata": {"finalizers": [SAP_OPERATOR_NAME, FOREIGN_FINALIZER]}})
    await user.set_manifests(crd_manifest(WIDGET_GROUP, delete_policy="orphan"))
    await user.until_ready(revision=2)
    assert set((await user.live(*CRD))["metadata"]["finalizers"]) == {SAP_OPERATOR_NAME, FOREIGN_FINALIZER}
    await user.remove()  # deletes the Component and its Blueprint
    assert (await user.live(*CRD))["metadata"]["finalizers"] == [FOREIGN_FINALIZER]


async def test_a_field_that_was_written_with_put_is_removed_by_an_apply(user) -> None:
    await user.install(config_map("one", update_policy="replace"))
    await user.set_manifests(manifest("ConfigMap", "one", update_policy="ssa-merge"))
    await user.until_ready(revision=2)
    assert not (await user.live("ConfigMap", "one")).get("data")


async def test_the_fields_of_kubectl_are_taken_over_but_not_those_of_helm_outside_a_release(user) -> None:
    await user.apply(config_map("one"))
    await user.patch("ConfigMap", "one", {"data": {"kubectl": "x"}})
    path = "/api/v1/namespaces/default/configmaps/one?fieldManager=helm"
    await user.client.patch(path, json={"data": {"helm": "x"}}, headers=MERGE_PATCH_HEADERS)
    await user.install(config_map("one"))
    assert set((await user.live("ConfigMap", "one"))["data"]) == {"text", "helm"}


async def test_an_object_without_last_applied_at_is_applied_again_after_one_interval(user) -> None:
    await user.install(config_map("one"), requeueInterval="30s", reapplyInterval="1m")
    await asyncio.sleep(1)
    entry = await user.inventory_entry("one")
    del entry["lastAppliedAt"]
    await user.set_status("Component", "app", inventory=[entry])
    await user.patch("ConfigMap", "one", {"data": {"text": "changed"}})
    await user.until_live("ConfigMap", "one", lambda item: item["data"]["text"] == "hello", within=130)


async def test_a_role_is_written_before_its_binding(cluster, user) -> None:
    group = "rbac.authorization.k8s.io"
    binding = manifest("RoleBinding", "a", f"{group}/v1") + f"roleRef: {{apiGroup: {group}, kind: Role, name: b}}"
    await user.install(binding, manifest("Role", "b", f"{group}/v1"))
    written = [path.rpartition("/")[2] for method, path in cluster.requests if method == "PATCH" and group in path]
    assert written == ["b", "a"]  # the Role, then the RoleBinding


@pytest.mark.parametrize("as_chart", [False, True])
async def test_lookup_works_inside_include_and_tpl(user, as_chart) -> None:
    call = '{{ (lookup "v1" "ConfigMap" "default" "other").data.text }}'
    text = '{{ define "h" }}' + call + "{{ end }}" + config_map_template(f'cat (include "h" .) (tpl `{call}` .)')
    await user.apply(config_map("other", text="found"))
    await user.deploy_files(chart(a=text) if as_chart else {"a.yaml": text})
    await until_rendered_text(user, "found found")  # in the ConfigMap of `config_map_template`


def test_a_missing_value_is_an_empty_text() -> None:
    for files in ({"a.yaml": config_map("a", text="<{{ .x }}>")}, chart(a=config_map("a", text="<{{ .Values.x }}>"))):
        assert render_objects(files)[0]["data"]["text"] == "<>"


def test_the_files_of_a_chart_are_relative_to_it() -> None:
    files = chart(a=config_map_template('cat (.Files.Get "conf/a") (.Files.Glob "conf/*").AsConfig')) | {"conf/a": "x"}
    assert render_objects(in_folder("charts/shop", files), path="./charts/shop/")[0]["data"]["text"] == "x a: x"


@pytest.mark.parametrize("files", [{"kustomization.yaml": "resources: []"}, {"a.yaml": "{{ if .x }}a: b{{ end }}"}])
def test_a_kustomization_may_have_no_objects(files: dict[str, str]) -> None:
    assert render_objects(in_folder("app", files), path="app") == []


@pytest.mark.parametrize(
    ("group", "kind", "needed"),
    [("apiextensions", CRD[0], ("NamesAccepted", "Established")), ("apiregistration", "APIService", ("Available",))],
)
def test_a_crd_or_api_service_is_ready_when_it_is_served(group: str, kind: str, needed: tuple[str, ...]) -> None:
    for given in (needed[:-1], needed):
        status = {"conditions": [{"type": name, "status": "True"} for name in given]}
        live = {"apiVersion": f"{group}.k8s.io/v1", "kind": kind, "metadata": {}, "status": status}
        assert assess_readiness(live, EPOCH).ready == (given == needed)  # the time does not matter
