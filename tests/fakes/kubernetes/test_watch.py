"""Watches and lists of the fake Kubernetes API: resource versions, selectors, bookmarks, pages."""

from __future__ import annotations

import asyncio

from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient
from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.kubernetes.kinds.builtin import builtin_kinds
from hooks.fakes.kubernetes.registry.store import Store
from hooks.fakes.kubernetes.registry.watch import Watch
from hooks.fakes.loopback import Loopback
from tests.fakes.kubernetes.widgets import WIDGET_PATH, WIDGETS, create_widget, merge_patch, watching, widget_api
from tests.support.time import LoopClock


def type_and_name(event):
    return event["type"], event["object"]["metadata"]["name"]


async def test_a_watch_without_a_version_starts_with_the_existing_objects(client):
    await create_widget(client, "one")
    async with watching(client) as watch:
        assert type_and_name(await watch.next()) == ("ADDED", "one")
        await create_widget(client, "two")
        assert type_and_name(await watch.next()) == ("ADDED", "two")
        await merge_patch(client, WIDGET_PATH, {"spec": {"sizeGB": 11}})  # the path of the Widget "one"
        assert type_and_name(await watch.next()) == ("MODIFIED", "one")
        await client.delete(WIDGET_PATH)
        assert type_and_name(await watch.next()) == ("DELETED", "one")


async def test_a_watch_from_a_version_sends_the_later_changes(client):
    first = await create_widget(client, "one")
    await create_widget(client, "two")
    last = await merge_patch(client, WIDGET_PATH, {"spec": {"sizeGB": 11}})
    async with watching(client, resourceVersion=first["metadata"]["resourceVersion"]) as watch:
        assert type_and_name(await watch.next()) == ("ADDED", "two")
        changed = await watch.next()
        assert changed["object"] == last.json()


async def test_a_deletion_carries_the_last_state_under_a_new_version(client):
    created = await create_widget(client, "one")
    async with watching(client, resourceVersion=created["metadata"]["resourceVersion"]) as watch:
        await client.delete(WIDGET_PATH)
        gone = await watch.next()
        assert gone["type"] == "DELETED"
        assert gone["object"]["spec"] == created["spec"]
        assert int(gone["object"]["metadata"]["resourceVersion"]) > int(created["metadata"]["resourceVersion"])


async def test_an_object_that_stops_matching_the_selector_is_reported_as_deleted(client):
    await create_widget(client, "one", metadata={"labels": {"team": "a"}})
    async with watching(client, labelSelector="team=a") as watch:
        assert type_and_name(await watch.next()) == ("ADDED", "one")
        await merge_patch(client, WIDGET_PATH, {"metadata": {"labels": {"team": "b"}}})
        assert type_and_name(await watch.next()) == ("DELETED", "one")
        await merge_patch(client, WIDGET_PATH, {"metadata": {"labels": {"team": "a"}}})
        assert type_and_name(await watch.next()) == ("ADDED", "one")


async def test_a_watch_is_limited_to_the_selected_name_and_namespace(client):
    await client.post(
        "/api/v1/namespaces", json={"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "other"}}
    )
    async with watching(client, fieldSelector="metadata.name=two") as watch:
        await create_widget(client, "one")
        await client.delete(WIDGET_PATH)
        body = await create_widget(client, "two")
        assert type_and_name(await watch.next()) == ("ADDED", "two")
        other_namespace = {
            "apiVersion": body["apiVersion"],
            "kind": "Widget",
            "metadata": {"name": "two"},
            "spec": body["spec"],
        }
        await client.post(WIDGETS.replace("default", "other"), json=other_namespace)
        await client.delete(f"{WIDGETS}/two")
        assert type_and_name(await watch.next()) == ("DELETED", "two")


async def test_an_expired_version_gets_error_410():
    client = await widget_api(history=3)
    first = await create_widget(client, "one")
    for size in range(20, 26):  # more changes than the API keeps
        await merge_patch(client, WIDGET_PATH, {"spec": {"sizeGB": size}})
    async with watching(client, resourceVersion=first["metadata"]["resourceVersion"]) as watch:
        error = await watch.next()
    assert error["type"] == "ERROR"
    assert (error["object"]["code"], error["object"]["reason"]) == (410, "Expired")


async def test_a_watch_list_ends_its_initial_events_with_a_bookmark(client):
    await create_widget(client, "one")
    params = {
        "sendInitialEvents": "true",
        "allowWatchBookmarks": "true",
        "resourceVersionMatch": "NotOlderThan",
    }
    async with watching(client, **params) as watch:
        assert type_and_name(await watch.next()) == ("ADDED", "one")
        bookmark = await watch.next()
        assert bookmark["type"] == "BOOKMARK"
        assert bookmark["object"]["metadata"]["annotations"] == {"k8s.io/initial-events-end": "true"}
        assert bookmark["object"]["kind"] == "Widget"


async def test_bookmarks_come_once_a_minute_with_the_latest_resource_version(client):
    created = await create_widget(client, "one")
    params = {"allowWatchBookmarks": "true", "resourceVersion": created["metadata"]["resourceVersion"]}
    async with watching(client, **params) as watch:
        await client.post(
            "/api/v1/namespaces", json={"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "other"}}
        )
        bookmark = await watch.next()
        assert asyncio.get_running_loop().time() >= 60
        assert bookmark["type"] == "BOOKMARK"
        assert int(bookmark["object"]["metadata"]["resourceVersion"]) > int(created["metadata"]["resourceVersion"])


async def test_a_watch_ends_when_its_time_is_up(client):
    response = await client.get(WIDGETS, params={"watch": "1", "timeoutSeconds": "5"})
    assert response.text == ""
    assert 5 <= asyncio.get_running_loop().time() < 6


async def test_lists_are_sorted_selected_and_paged(client):
    for number in (3, 1, 2, 5, 4):
        await create_widget(client, f"w{number}", metadata={"labels": {"odd": str(number % 2), "n": str(number)}})

    async def names(**params):
        response = await client.get(WIDGETS, params=params)
        assert response.status_code == 200, response.text
        return [item["metadata"]["name"] for item in response.json()["items"]]

    assert await names() == ["w1", "w2", "w3", "w4", "w5"]
    assert await names(labelSelector="odd=1") == ["w1", "w3", "w5"]
    assert await names(labelSelector="odd!=1,n") == ["w2", "w4"]
    assert await names(labelSelector="n in (1, 2),odd notin (0)") == ["w1"]
    assert await names(labelSelector="!odd") == []
    assert await names(labelSelector="n>3") == ["w4", "w5"]
    assert await names(fieldSelector="metadata.name=w2") == ["w2"]
    assert await names(fieldSelector="metadata.namespace!=default") == []
    assert (await client.get(WIDGETS, params={"fieldSelector": "spec.x=1"})).status_code == 400
    assert (await client.get(WIDGETS, params={"labelSelector": "a in b"})).status_code == 400

    first = (await client.get(WIDGETS, params={"limit": "2"})).json()
    assert first["metadata"]["remainingItemCount"] == 3
    rest = (await client.get(WIDGETS, params={"limit": "9", "continue": first["metadata"]["continue"]})).json()
    assert [item["metadata"]["name"] for item in rest["items"]] == ["w3", "w4", "w5"]
    assert rest["metadata"] == {"resourceVersion": first["metadata"]["resourceVersion"]}
    assert first["kind"] == "WidgetList"


async def test_a_watch_that_has_timed_out_is_unsubscribed_from_the_store():
    store = Store()
    by_plural, query = {resource.plural: resource for resource in builtin_kinds()}, {"timeoutSeconds": "5"}
    watch = Watch(store, by_plural["configmaps"], namespace="", name="", query=query, rng=seeded_random(7))
    assert [event async for event in watch.events()] == []
    store.put("configmaps", {"metadata": {"name": "late", "namespace": "default"}})
    assert store._table("configmaps").feeds == []  # the queues of the subscribed watches


async def test_closing_the_api_ends_its_watches():
    api = KubernetesApi(LoopClock(), seeded_random(7))
    async with AsyncClient(transport=Loopback({"k8s": api.app}), base_url="http://k8s", timeout=30) as client:
        running = asyncio.create_task(client.get("/api/v1/namespaces", params={"watch": "1"}))
        await asyncio.sleep(1)
        assert not running.done()
        await api.aclose()
        assert (await running).text.count('"ADDED"') == 2  # the namespaces default and kube-system
        later = await client.get("/api/v1/namespaces", params={"watch": "1"})
        assert later.text.count('"ADDED"') == 2
    assert asyncio.get_running_loop().time() < 2  # neither watch has waited for a timeout
