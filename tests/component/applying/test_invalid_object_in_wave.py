"""An invalid object stops its wave, unless another write of the wave may make it valid."""

import json

import pytest
import yaml

from hooks.component.model.gitops_annotations import FLUX_SSA
from tests.support.component.app import WIDGET_GROUP, deployment, manifest
from tests.support.component.rollbacks import config_map_text
from tests.support.component.user import config_map, crd_manifest

pytestmark = pytest.mark.core


def crd_with(*fields):
    crd = yaml.safe_load(crd_manifest(WIDGET_GROUP))
    spec = {"type": "object", "properties": {name: {"type": "string"} for name in fields}}
    crd["spec"]["versions"][0]["schema"] = {"openAPIV3Schema": {"type": "object", "properties": {"spec": spec}}}
    return json.dumps(crd)


def widget(**spec):
    return manifest("Widget", "orders", f"{WIDGET_GROUP}/v1", spec)


def operator(image):
    return deployment("operator", ready_after="1s").replace("example.org/app:1", image)


async def test_an_operator_and_a_new_field_of_its_objects_arrive_in_one_commit(user):
    await user.install_crd(crd_with("size"))
    await user.install(operator("operator:1"), widget(size="1"), retryInterval="5s")
    await user.set_manifests(operator("operator:2"), widget(size="1", ttl="5m"))
    await user.until_status("Error", "Cannot update Widget default/orders")
    assert "operator:2" in json.dumps(await user.live("Deployment", "operator"))
    await user.apply(crd_with("size", "ttl"))  # as the new version does when it starts
    await user.until_ready(revision=2)


async def test_the_status_names_the_changes_that_an_invalid_object_holds_back(user):
    await user.install(crd_with("size"), config_map("a", text="old"), widget(size="1"))
    await user.set_manifests(crd_with("size"), config_map("a", text="new"), widget(size="1", ttl="5m"))
    message = await user.until_status("Error", "Cannot update Widget default/orders")
    assert "The other changes of the same wave are held back: ConfigMap default/a" in message
    assert await config_map_text(user) == "old"


@pytest.mark.quick
async def test_the_advice_to_skip_an_invalid_object_lets_the_other_changes_pass_and_keeps_the_object(user):
    await user.install(crd_with("size"), config_map("a", text="old"), widget(size="1"))
    before = await user.live("Widget", "orders")
    invalid = yaml.safe_load(widget(size="1", ttl="5m"))
    await user.set_manifests(crd_with("size"), config_map("a", text="new"), yaml.safe_dump(invalid))
    await user.until_status("Error", f"annotate Widget default/orders with {FLUX_SSA}=Ignore")
    invalid["metadata"]["annotations"] = {FLUX_SSA: "Ignore"}
    await user.set_manifests(crd_with("size"), config_map("a", text="new"), yaml.safe_dump(invalid))
    await user.until_status("Ready")
    assert await config_map_text(user) == "new"
    await user.set_manifests(crd_with("size"), config_map("a", text="new"), widget(size="2"))
    await user.until_ready(revision=4)
    after = await user.live("Widget", "orders")
    assert (after["metadata"]["uid"], after["spec"]["size"]) == (before["metadata"]["uid"], "2")
