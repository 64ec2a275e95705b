"""The controller of Blueprints, called by the small Metacontroller: unused BlueprintVersions, and blocked deletion."""

from __future__ import annotations

import asyncio
import io
from contextlib import asynccontextmanager

from hooks.common.http import AsyncClient
from hooks.common.telemetry import Telemetry
from hooks.common.telemetry.log import create_logger
from hooks.common.telemetry.metrics import Metrics
from hooks.component.controllers.blueprint import BlueprintController
from hooks.component.controllers.search import ComponentSearch
from hooks.component.controllers.wake_labels import LabelWriter  # wakes a Component by changing a label
from hooks.component.model.names import API_VERSION, GROUP, SAP_OPERATOR_NAME, VERSION
from hooks.component.model.resources import BLUEPRINT, COMPONENT
from hooks.component.settings import Settings
from hooks.fakes.metacontroller import Metacontroller
from hooks.kube import KubeClient
from hooks.kube.own_kinds import OwnKinds
from hooks.server import InFlightLimiter, ServerLimits, build_webhook_app
from tests.support.component.cluster import FakeCluster

HOOKS = "hooks.test"


def composite_controller():
    hooks = {
        hook: {"version": "v2", "webhook": {"url": f"http://{HOOKS}/v2/blueprints/{hook}", "timeout": "30s"}}
        for hook in ("sync", "finalize", "customize")
    }
    parent = {"apiVersion": API_VERSION, "resource": "blueprints"}
    return {
        "apiVersion": "metacontroller.k8s.io/v1alpha1",
        "kind": "CompositeController",
        "metadata": {"name": f"blueprints.{GROUP}"},
        "spec": {"generateSelector": True, "resyncPeriodSeconds": 3600, "parentResource": parent, "hooks": hooks},
    }


@asynccontextmanager
async def running_controller():
    cluster = await FakeCluster().prepare()  # no controller of Components runs, so the tests play its part
    kube = OwnKinds(KubeClient(cluster.client, cluster.clock, SAP_OPERATOR_NAME), GROUP, VERSION)
    telemetry = Telemetry(create_logger(io.StringIO(), "error", cluster.clock.now), Metrics("component"))
    search, labels = ComponentSearch(cluster.objects, kube, Settings), LabelWriter(cluster.objects, kube, telemetry.log)
    controller = BlueprintController(cluster.objects, kube, search, labels).controller()
    limiter = InFlightLimiter(ServerLimits())
    cluster.net.hosts[HOOKS] = build_webhook_app(
        {"blueprints": controller}, limiter=limiter, clock=cluster.clock, telemetry=telemetry
    )
    hooks = AsyncClient(transport=cluster.net, timeout=None)
    metacontroller = Metacontroller([composite_controller()], kube=cluster.client, hooks=hooks, clock=cluster.clock)
    task = asyncio.ensure_future(metacontroller.run())
    try:
        await metacontroller.started()
        yield cluster
    finally:
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)
        await cluster.api.aclose()
        limiter.cancel_all()  # ends the passes that still run
        await asyncio.sleep(0)


async def blueprint_message(cluster):
    live = await cluster.get(BLUEPRINT, "web")
    return (live or {}).get("status", {}).get("message", "")


async def test_a_version_is_deleted_when_no_component_uses_it():
    async with running_controller() as cluster:
        await cluster.blueprint("web", a="1")  # a Blueprint whose file a.yaml has the text "1"
        await cluster.blueprint("other", a="other")
        for name in ("one", "two"):
            await cluster.component(name, "web")  # a Component whose source is the Blueprint `web`
            await cluster.run_component(name)  # stores the Blueprint's current version in the Component's status
        await cluster.component("three", "other")
        await cluster.run_component("three")
        await cluster.blueprint("web", a="2")
        await cluster.run_component("one")
        await asyncio.sleep(1000)
        assert await cluster.versions() == ["1", "2", "other"]  # each version's a.yaml; `two` still uses "1"
        await cluster.run_component("two")
        await asyncio.sleep(601)  # until the next regular search for unused versions
        assert await cluster.versions() == ["2", "other"]


async def test_the_current_version_is_kept_without_a_user():
    async with running_controller() as cluster:
        await cluster.blueprint("web", a="1")
        await cluster.resolve(await cluster.component("one", "web"))
        await cluster.delete(COMPONENT, "one")
        await asyncio.sleep(1300)  # two regular searches
        assert await cluster.versions() == ["1"]


async def test_a_blueprint_deletes_no_version_of_a_blueprint_with_its_name_in_another_namespace():
    async with running_controller() as cluster:
        namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "team"}}
        (await cluster.client.post("/api/v1/namespaces", json=namespace)).raise_for_status()
        await cluster.create(BLUEPRINT, "web", {"files": {"a.yaml": "of the team"}}, "team")
        user = await cluster.create(COMPONENT, "one", {"sourceRef": {"blueprint": {"name": "web"}}}, "team")
        await cluster.resolve(user)
        await cluster.blueprint("web", a="1")
        await asyncio.sleep(700)
        await cluster.delete(BLUEPRINT, "web")
        await asyncio.sleep(1)
        assert await cluster.get(BLUEPRINT, "web") is None
        assert len((await cluster.client.get(f"/apis/{API_VERSION}/blueprintversions")).json()["items"]) == 1


async def test_the_old_version_is_deleted_soon_after_an_edit():
    async with running_controller() as cluster:
        await cluster.blueprint("web", a="1")
        await cluster.component("one", "web")
        await cluster.run_component("one")
        await asyncio.sleep(700)  # past a regular search for unused versions, which runs every 600 s
        await cluster.blueprint("web", a="2")
        await asyncio.sleep(1)
        await cluster.run_component("one")
        await asyncio.sleep(61)  # a new version is kept for at least 60 s
        assert await cluster.versions() == ["2"]


async def test_a_new_version_is_kept_while_its_component_has_not_yet_recorded_it_in_the_status():
    async with running_controller() as cluster:
        await cluster.blueprint("web", a="0")
        await asyncio.sleep(700)
        live = await cluster.component("slow", "web")
        source = await cluster.resolve(live)  # creates the version, as a pass does
        await cluster.blueprint("web", a="1")  # starts a search for unused versions at once
        await asyncio.sleep(30)  # within the 60 s for which a new version is kept
        assert await cluster.versions() == ["0"]
        await cluster.store(live, source)  # writes it to the Component's status
        await asyncio.sleep(1300)  # two regular searches
        assert await cluster.versions() == ["0"]


async def test_a_component_that_is_being_deleted_needs_no_version():
    async with running_controller() as cluster:
        await cluster.blueprint("web", a="1")
        live = await cluster.component("one", "web")
        await cluster.run_component("one")
        await cluster.objects.patch(COMPONENT, live, {"metadata": {"finalizers": ["example.com/wait"]}})
        await cluster.delete(COMPONENT, "one")
        await cluster.blueprint("web", a="2")
        await asyncio.sleep(700)
        assert await cluster.versions() == []
        await cluster.delete(BLUEPRINT, "web")
        await asyncio.sleep(1)
        assert await cluster.get(BLUEPRINT, "web") is None


async def test_a_blueprint_is_kept_while_components_use_it():
    async with running_controller() as cluster:
        await cluster.blueprint("web", a="1")
        await cluster.blueprint("next", a="2")
        live = await cluster.component("moved", "web")
        await cluster.run_component("moved")
        await cluster.component("waiting", "web", suspend=True)
        await cluster.component("other", "next")
        await cluster.run_component("other")
        moved = {"spec": {"sourceRef": {"blueprint": {"name": "next"}}}}
        await cluster.objects.patch(COMPONENT, live, moved)
        await asyncio.sleep(1)
        await cluster.delete(BLUEPRINT, "web")
        await asyncio.sleep(1)
        assert "source of the Components default/moved, default/waiting." in await blueprint_message(cluster)
        (event,) = (await cluster.client.get("/api/v1/namespaces/default/events")).json()["items"]
        assert (event["type"], event["reason"]) == ("Warning", "DeletionBlocked")
        assert event["involvedObject"]["name"] == "web"
        assert "default/moved, default/waiting" in event["message"]
        await cluster.run_component("moved")
        await asyncio.sleep(10)  # a Blueprint in use is checked every 10 s
        assert "source of the Components default/waiting." in await blueprint_message(cluster)
        assert await cluster.versions() == ["1", "2"]
        await cluster.delete(COMPONENT, "waiting")
        await asyncio.sleep(10)
        assert await cluster.get(BLUEPRINT, "web") is None
        assert await cluster.versions() == ["2"]
