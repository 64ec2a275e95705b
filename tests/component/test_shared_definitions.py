"""Tests several Components whose charts have the same CRD in the folder `crds`."""

from __future__ import annotations

import asyncio

import pytest

from hooks.component.model.names import OWNER_ID, SHARED_WITH_PREFIX
from tests.support.component.app import WIDGET_GROUP, AppUser, deployment, widget
from tests.support.component.scenarios_protection import live_uid
from tests.support.component.user import blueprint, component, crd_manifest
from tests.support.rendering import chart

CRD = ("CustomResourceDefinition", f"widgets.{WIDGET_GROUP}")
CHART_WITH_CRD = chart(own=widget("{{ .Release.Name }}")) | {"crds/widgets.yaml": crd_manifest(WIDGET_GROUP)}


async def install_components(user: AppUser, names: str, **spec: object) -> None:
    """Installs one Component for each letter of `names`."""
    await user.apply(blueprint("app") | {"spec": {"files": CHART_WITH_CRD}})
    for name in names:
        await user.apply(component(name, sourceRef={"blueprint": {"name": "app"}}, reapplyInterval="10m", **spec))
        await user.until_state("Ready", name)


@pytest.mark.sample(2)
@pytest.mark.parametrize("order", ["abc", "cba", "bac"])
@pytest.mark.parametrize("policy", ["IfUnowned", "Always"])
async def test_a_crd_is_kept_while_any_component_needs_it(user, order, policy) -> None:
    await install_components(user, names="abc", adoptionPolicy=policy)
    before = (await user.live(*CRD))["metadata"]
    await asyncio.sleep(700)  # longer than the reapply interval, so the owner of the CRD applies it again
    assert (await user.live(*CRD))["metadata"]["annotations"] == before["annotations"]
    for position, name in enumerate(order):
        assert await live_uid(user, *CRD) == before["uid"]
        assert [item for item in order if await user.get("Widget", item)] == list(order[position:])
        await user.delete_and_wait("Component", name)
    assert await user.get(*CRD) is None


async def test_the_remaining_component_takes_ownership_of_the_crd_and_updates_it(user) -> None:
    await install_components(user, names="ab")
    await user.delete_and_wait("Component", "a")
    new_crd = crd_manifest(WIDGET_GROUP).replace("singular: widget", "singular: thing")
    await user.apply(blueprint("app") | {"spec": {"files": CHART_WITH_CRD | {"crds/widgets.yaml": new_crd}}})
    await user.until_live(*CRD, lambda live: live["spec"]["names"]["singular"] == "thing")
    annotations = (await user.live(*CRD))["metadata"]["annotations"]
    assert annotations[OWNER_ID].endswith("/b")  # the owner is now the Component `b`
    assert not [name for name in annotations if name.startswith(SHARED_WITH_PREFIX)]  # no other Component shares it


async def test_a_chart_and_its_subchart_may_have_the_same_crd(user) -> None:
    inner = {
        "charts/a/Chart.yaml": "{apiVersion: v2, name: a, version: 1.0.0}",
        "charts/a/crds/a.yaml": crd_manifest(WIDGET_GROUP),
    }
    await user.install_files(CHART_WITH_CRD | inner)


@pytest.mark.quick
async def test_with_skip_crds_a_crd_is_neither_applied_nor_deleted(user) -> None:
    files = chart(web=deployment("web", ready_after="0s")) | {"crds/widgets.yaml": crd_manifest(WIDGET_GROUP)}
    for revision, skip in enumerate((True, False, True), 1):
        await user.install_files(files, as_revision=revision, skipCrds=skip)
        assert bool(await user.get(*CRD)) == (revision > 1)
    await user.remove()  # deletes the Component `app` and its Blueprint
    meta = (await user.live(*CRD))["metadata"]
    assert [name for name in ("finalizers", "labels") if meta.get(name)] == []


async def test_the_status_names_a_custom_resource_that_waits_for_the_other_objects_of_its_chart(user) -> None:
    await user.deploy_files(CHART_WITH_CRD | chart(web=deployment("web")))
    message = await user.until_status("Processing", "because this Component defines the kind: Widget default/app")
    assert "annotate that object with component-operator.cs.sap.com/apply-order=1" in message
