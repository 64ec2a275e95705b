"""Several Components have a chart with the same definitions in its folder crds."""

from __future__ import annotations

import asyncio

import pytest

from hooks.component.model.names import OWNER_ID, SHARED_WITH_PREFIX
from tests.support.component.app import GROUP, AppUser, deployment, widget
from tests.support.component.running import running_user
from tests.support.component.scenarios_protection import uid
from tests.support.component.user import blueprint, component, crd_manifest
from tests.support.rendering import chart

CRD = ("CustomResourceDefinition", f"widgets.{GROUP}")
FILES = chart(own=widget("{{ .Release.Name }}")) | {"crds/widgets.yaml": crd_manifest(GROUP)}


async def install(user: AppUser, names: str, **spec: object) -> None:
    await user.apply(blueprint("app") | {"spec": {"files": FILES}})
    for name in names:
        await user.apply(component(name, sourceRef={"blueprint": {"name": "app"}}, reapplyInterval="10m", **spec))
        await user.until_state("Ready", name)


async def remove(user: AppUser, name: str) -> None:
    await user.delete("Component", name)
    await user.until_gone("Component", name)


@pytest.mark.parametrize("order", [pytest.param("abc", marks=pytest.mark.quick), "cba", "bac"])
@pytest.mark.parametrize("policy", ["IfUnowned", "Always"])
async def test_a_definition_stays_while_one_needs_it(order: str, policy: str) -> None:
    async with running_user() as user:
        await install(user, "abc", adoptionPolicy=policy)
        before = (await user.live(*CRD))["metadata"]
        await asyncio.sleep(1500)  # its owner applies it again
        assert (await user.live(*CRD))["metadata"]["annotations"] == before["annotations"]
        for position, name in enumerate(order):
            assert await uid(user, *CRD) == before["uid"]
            assert [item for item in order if await user.get("Widget", item)] == list(order[position:])
            await remove(user, name)
        assert await user.get(*CRD) is None


async def test_the_next_owner_updates_the_definition() -> None:
    async with running_user() as user:
        await install(user, "ab")
        await remove(user, "a")
        changed = FILES | {"crds/widgets.yaml": crd_manifest(GROUP).replace("singular: widget", "singular: thing")}
        await user.apply(blueprint("app") | {"spec": {"files": changed}})
        await user.until_live(*CRD, lambda live: live["spec"]["names"]["singular"] == "thing")
        marks = (await user.live(*CRD))["metadata"]["annotations"]
        assert marks[OWNER_ID].endswith("/b")
        assert not [name for name in marks if name.startswith(SHARED_WITH_PREFIX)]


async def test_subcharts_can_bring_the_same_definition() -> None:
    inner = {
        "charts/a/Chart.yaml": "{apiVersion: v2, name: a, version: 1.0.0}",
        "charts/a/crds/a.yaml": crd_manifest(GROUP),
    }
    async with running_user() as user:
        await user.deploy_files(FILES | inner)
        await user.until_ready()


@pytest.mark.quick
async def test_skipped_definitions_are_not_applied_and_stay() -> None:
    files = chart(web=deployment("web", ready_after="0s")) | {"crds/widgets.yaml": crd_manifest(GROUP)}
    async with running_user() as user:
        for revision, skip in enumerate((True, False, True), 1):
            await user.deploy_files(files, skipCrds=skip)
            await user.until_ready(revision)
            assert bool(await user.get(*CRD)) == (revision > 1)
        await user.remove()
        meta = (await user.live(*CRD))["metadata"]
        assert [name for name in ("finalizers", "labels") if meta.get(name)] == []


async def test_the_status_names_an_instance_that_is_held_back() -> None:
    async with running_user() as user:
        await user.deploy_files(FILES | chart(web=deployment("web")))
        message = await user.until_status("Processing", "because this Component defines the kind: Widget default/app")
        assert "annotate that object with component-operator.cs.sap.com/apply-order=1" in message
