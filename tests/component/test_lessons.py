"""Faults that SAP's operator once had, and that no scenario covers."""

from __future__ import annotations

import asyncio

import pytest
import yaml

from hooks.component.engine.observe.readiness import assess_readiness
from hooks.component.model.names import SAP_OPERATOR_NAME
from tests.support.component.app import GROUP, manifest
from tests.support.component.running import running_components, running_user
from tests.support.component.scenarios_rendering import until_text
from tests.support.component.user import config_map, crd_manifest, custom_object
from tests.support.rendering import chart, config_map_template, in_folder, render_objects
from tests.support.time import EPOCH
from tests.support.types import MERGE_PATCH_HEADERS

CRD = ("CustomResourceDefinition", f"widgets.{GROUP}")
OTHER = "example.com/somebody"


async def test_instances_are_found_if_the_first_version_is_not_served() -> None:
    """Instances are found also if the first version of their CRD is not served (R#416)."""
    crd = yaml.safe_load(crd_manifest(GROUP))
    versions = crd["spec"]["versions"]
    versions.insert(0, versions[0] | {"name": "v2", "served": False, "storage": False})
    async with running_user() as user:
        await user.deploy(yaml.safe_dump(crd))
        await user.until_ready()
        await user.apply(custom_object(GROUP, "foreign"))
        await user.delete("Component", "app")
        await user.until_status("Deleting/DeletionBlocked", "Widget default/foreign")
        await user.delete("Widget", "foreign")
        await user.until_gone(*CRD)


async def test_an_update_keeps_all_finalizers_and_a_release_those_of_others() -> None:
    """No write loses a finalizer (R#266, R#402)."""
    async with running_user() as user:
        await user.deploy(crd_manifest(GROUP), updatePolicy="SsaMerge")
        await user.until_ready()
        await user.patch(*CRD, {"metadata": {"finalizers": [SAP_OPERATOR_NAME, OTHER]}})
        await user.set_manifests(crd_manifest(GROUP, delete_policy="orphan"))
        await user.until_ready(2)
        assert set((await user.live(*CRD))["metadata"]["finalizers"]) == {SAP_OPERATOR_NAME, OTHER}
        await user.remove()
        assert (await user.live(*CRD))["metadata"]["finalizers"] == [OTHER]


async def test_a_field_that_was_written_with_put_is_removed_by_an_apply() -> None:
    """A change from PUT to server-side apply leaves no fields behind (R#82)."""
    async with running_user() as user:
        await user.deploy(config_map("one", update_policy="replace"))
        await user.until_ready()
        await user.set_manifests(manifest("ConfigMap", "one", update_policy="ssa-merge"))
        await user.until_ready(2)
        assert not (await user.live("ConfigMap", "one")).get("data")


async def test_the_fields_of_helm_stay() -> None:
    """The fields of kubectl are taken over, those of Helm only in an object of a release (R#268)."""
    async with running_user() as user:
        await user.apply(config_map("one"))
        await user.patch("ConfigMap", "one", {"data": {"kubectl": "x"}})
        path, media = "/api/v1/namespaces/default/configmaps/one", MERGE_PATCH_HEADERS
        await user.client.patch(f"{path}?fieldManager=helm", json={"data": {"helm": "x"}}, headers=media)
        await user.deploy(config_map("one"))
        await user.until_ready()
        assert set((await user.live("ConfigMap", "one"))["data"]) == {"text", "helm"}


async def test_an_object_without_a_recorded_time_is_applied_again() -> None:
    """An object without `lastAppliedAt` is applied again, here after one interval (R#220)."""
    async with running_user() as user:
        await user.deploy(config_map("one"), requeueInterval="30s", reapplyInterval="1m")
        await user.until_ready()
        await asyncio.sleep(1)
        live = await user.live("Component", "app")
        del live["status"]["inventory"][0]["lastAppliedAt"]
        path = f"/apis/{live['apiVersion']}/namespaces/default/components/app/status"
        assert (await user.client.put(path, json=live)).is_success
        await user.patch("ConfigMap", "one", {"data": {"text": "changed"}})
        await user.until_live("ConfigMap", "one", lambda one: one["data"]["text"] == "hello", within=130)


async def test_a_role_is_written_before_its_binding() -> None:
    """A Role is written before its RoleBinding (R#273)."""
    group = "rbac.authorization.k8s.io"
    binding = manifest("RoleBinding", "a", f"{group}/v1") + f"roleRef: {{apiGroup: {group}, kind: Role, name: b}}"
    async with running_components() as cluster:
        await cluster.user().deploy(binding, manifest("Role", "b", f"{group}/v1"))
        await cluster.user().until_ready()
        assert [path[-1] for method, path in cluster.requests if method == "PATCH" and group in path] == ["b", "a"]


@pytest.mark.parametrize("as_chart", [False, True])
async def test_lookup_works_inside_include_and_tpl(as_chart: bool) -> None:
    """`lookup` works inside `include` and `tpl` (R#79)."""
    call = '{{ (lookup "v1" "ConfigMap" "default" "other").data.text }}'
    text = '{{ define "h" }}' + call + "{{ end }}" + config_map_template(f'cat (include "h" .) (tpl `{call}` .)')
    async with running_user() as user:
        await user.apply(config_map("other", text="found"))
        await user.deploy_files(chart(a=text) if as_chart else {"a.yaml": text})
        await until_text(user, "found found")


def test_a_missing_value_is_an_empty_text() -> None:
    """A missing value prints nothing (R#227)."""
    for files in ({"a.yaml": config_map("a", text="<{{ .x }}>")}, chart(a=config_map("a", text="<{{ .Values.x }}>"))):
        assert render_objects(files)[0]["data"]["text"] == "<>"


def test_the_files_of_a_chart_are_relative_to_it() -> None:
    """The paths of `.Files` are relative to the chart (R#278, R#280)."""
    files = chart(a=config_map_template('cat (.Files.Get "conf/a") (.Files.Glob "conf/*").AsConfig')) | {"conf/a": "x"}
    assert render_objects(in_folder("charts/shop", files), path="./charts/shop/")[0]["data"]["text"] == "x a: x"


@pytest.mark.parametrize("files", [{"kustomization.yaml": "resources: []"}, {"a.yaml": "{{ if .x }}a: b{{ end }}"}])
def test_a_kustomization_may_have_no_objects(files: dict[str, str]) -> None:
    """A source without objects is valid (R#304, R#406)."""
    assert render_objects(in_folder("app", files), path="app") == []


@pytest.mark.parametrize(
    ("group", "kind", "needed"),
    [("apiextensions", CRD[0], ("NamesAccepted", "Established")), ("apiregistration", "APIService", ("Available",))],
)
def test_a_definition_is_ready_when_its_kinds_can_be_used(group: str, kind: str, needed: tuple[str, ...]) -> None:
    """A CRD or APIService is ready only when its kinds can be used (R#234)."""
    for given in (needed[:-1], needed):
        status = {"conditions": [{"type": name, "status": "True"} for name in given]}
        live = {"apiVersion": f"{group}.k8s.io/v1", "kind": kind, "metadata": {}, "status": status}
        assert assess_readiness(live, EPOCH).ready == (given == needed)
