"""Tests what counts as proof for a pass that an object does not exist.

`Rollout.apply_waves` plans and writes until it is done or must wait, and returns its last `Plan`. Its `attempt_id`
only decides whether failed Jobs and Helm hooks run again.
"""

from __future__ import annotations

import asyncio
from datetime import timedelta
from typing import Any

from hooks.common.http import AsyncClient
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.act.deletion_checks import find_foreign_instance
from hooks.component.engine.act.rollout import Rollout
from hooks.component.engine.decide.pruning.late_creates import SETTLE_TIME  # how long an earlier write may still arrive
from hooks.component.engine.decide.steps import Plan
from hooks.component.model.component import Component, read_component
from hooks.component.model.names import API_VERSION, GROUP, SAP_OPERATOR_NAME, VERSION
from hooks.component.model.owners import OwnerId, owner_id
from hooks.component.model.status import Item
from hooks.kube import KubeClient
from hooks.kube.own_kinds import OwnKinds
from tests.support.component.cluster import KUBE, FakeCluster
from tests.unit.component.engine.manifests import (
    applied_object,
    config_map,
    crd,
    inventory_entry,
    manifest,
    valid_dependents,
)

WIDGET = manifest("Widget", "w", "x.io/v1", namespace="default")


def deleted_component(cluster: FakeCluster, *items: Item) -> Component:
    """Returns a Component that is being deleted and has these records in its inventory."""
    now = cluster.clock.now().isoformat()
    meta = {"name": "app", "namespace": "default", "uid": "u", "deletionTimestamp": now}
    status = {"inventory": [item.model_dump(mode="json") for item in items]}
    found = read_component({"apiVersion": API_VERSION, "metadata": meta, "spec": {"sourceRef": {}}, "status": status})
    assert isinstance(found, Component)
    return found


async def create(cluster: FakeCluster, path: str, body: Raw) -> None:
    response = await cluster.client.post(path, json=body)
    assert response.status_code == 201, response.text


async def define_widgets(cluster: FakeCluster, kube: OwnKinds) -> OwnerId:
    """Creates the CRD of Widget as the Component `app` does. Returns the owner ID."""
    uid = await kube.cluster_id()
    assert isinstance(uid, str)
    owner = owner_id(uid, "default", "app")
    definition = applied_object(valid_dependents(crd())[0], owner)
    schema = {"schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}}
    spec = definition["spec"]
    versions = [{**version, "storage": version["name"] == "v1", **schema} for version in spec["versions"]]
    names = {"kind": "Widget", "plural": "widgets"}
    body = {**definition, "spec": {**spec, "names": names, "versions": versions}}
    await create(cluster, "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", body)
    await asyncio.sleep(1)  # until the kind is served
    return owner


async def test_a_read_that_began_within_the_settle_time_does_not_prove_absence() -> None:
    """While the answer is on its way, an abandoned pass can still create the object."""
    cluster = await FakeCluster().prepare()

    async def slow(scope: Any, receive: Any, send: Any) -> None:
        async def late(message: Any) -> None:
            if scope["path"].endswith("/configmaps"):
                await asyncio.sleep(SETTLE_TIME.total_seconds())
            await send(message)

        await cluster.api.app(scope, receive, late)

    cluster.net.hosts["slow.test"] = slow
    client = AsyncClient(transport=cluster.net, base_url="http://slow.test")
    kube = OwnKinds(KubeClient(client, cluster.clock, SAP_OPERATOR_NAME), GROUP, VERSION)
    record = inventory_entry(valid_dependents(config_map(namespace="default"))[0]).model_copy(
        update={"since": cluster.clock.now() - timedelta(seconds=1)}  # since when the object is not needed
    )
    objects = KubeClient(client, cluster.clock, SAP_OPERATOR_NAME)  # the name is our field manager
    plan = await Rollout(objects, kube, attempt_id="").apply_waves(deleted_component(cluster, record), {})
    assert isinstance(plan, Plan)
    assert [item.name for item in plan.inventory] == ["a"]  # the record of the ConfigMap is kept


async def test_a_deletion_finds_dependents_of_a_kind_that_the_discovery_cache_lacks() -> None:
    """Another replica has created the CRD and the Widget after this replica cached the served kinds."""
    cluster = await FakeCluster().prepare()
    client = AsyncClient(transport=cluster.net, base_url=f"http://{KUBE}")
    kube = OwnKinds(KubeClient(client, cluster.clock, SAP_OPERATOR_NAME), GROUP, VERSION)
    await cluster.objects.resources()  # caches the served kinds before Widget exists
    owner = await define_widgets(cluster, kube)
    _, widget = valid_dependents(crd(), WIDGET)  # `crd()` defines the kind Widget
    await create(cluster, "/apis/x.io/v1/namespaces/default/widgets", applied_object(widget, owner))
    since = cluster.clock.now() - SETTLE_TIME
    record = inventory_entry(widget).model_copy(update={"since": since})
    plan = await Rollout(cluster.objects, kube, attempt_id="").apply_waves(deleted_component(cluster, record), {})
    assert isinstance(plan, Plan)
    assert (await cluster.client.get("/apis/x.io/v1/namespaces/default/widgets")).json()["items"] == []


async def test_a_deletion_finds_foreign_objects_of_a_kind_that_the_discovery_cache_lacks() -> None:
    cluster = await FakeCluster().prepare()
    client = AsyncClient(transport=cluster.net, base_url=f"http://{KUBE}")
    kube = OwnKinds(KubeClient(client, cluster.clock, SAP_OPERATOR_NAME), GROUP, VERSION)
    await cluster.objects.resources()
    await define_widgets(cluster, kube)
    await create(cluster, "/apis/x.io/v1/namespaces/default/widgets", WIDGET)
    component = deleted_component(cluster, inventory_entry(valid_dependents(crd())[0]))
    # A foreign instance is somebody else's object that would be deleted with the Component's CRD.
    found = await find_foreign_instance(component, cluster.objects, kube)
    assert str(found).startswith("Widget default/w does not belong to this Component")
