"""The controllers for CRDs, Namespaces and garbage collection, in a fake API (`client`) that serves Widgets."""

from __future__ import annotations

import asyncio

from tests.fakes.kubernetes.widgets import (
    CRDS,
    GROUP,
    WIDGETS,
    WITH_FINALIZER,
    crd,
    create_widget,
    merge_patch,
    watching,
    widget,
)

CRD = f"{CRDS}/widgets.{GROUP}"
NAMESPACES = "/api/v1/namespaces"


def namespace(name):
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}


class TestDefinitions:
    async def test_a_definition_is_established_at_once(self, client):
        status = (await client.get(CRD)).json()["status"]
        assert [(condition["type"], condition["status"]) for condition in status["conditions"]] == [
            ("NamesAccepted", "True"),
            ("Established", "True"),
        ]
        assert status["acceptedNames"]["listKind"] == "WidgetList"
        assert status["storedVersions"] == ["v1"]

    async def test_a_changed_schema_takes_effect(self, client):
        changed = crd()
        spec = changed["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"]
        spec = {**spec, "properties": {**spec["properties"], "colour": {"type": "string", "default": "red"}}}
        changed["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"] = {"spec": spec}
        await merge_patch(client, CRD, {"spec": changed["spec"]})
        assert (await create_widget(client))["spec"]["colour"] == "red"

    async def test_deleting_a_crd_deletes_its_objects_and_waits_for_them(self, client):
        await create_widget(client, "one", metadata=WITH_FINALIZER)
        await create_widget(client, "two")
        marked = (await client.delete(CRD)).json()
        assert marked["metadata"]["deletionTimestamp"]
        assert (await client.get(f"{WIDGETS}/two")).status_code == 404
        assert (await client.post(WIDGETS, json=widget("three"))).status_code == 405
        await merge_patch(client, f"{WIDGETS}/one", {"metadata": {"finalizers": None}})
        assert (await client.get(CRD)).status_code == 404
        assert (await client.get(WIDGETS)).status_code == 404

    async def test_a_definition_that_cannot_be_served_is_refused(self, client):
        for change, field in (
            ({"metadata": {"name": "else.toys.example.com"}}, "metadata.name"),
            ({"spec": {**crd()["spec"], "scope": "Planet"}}, "spec.scope"),
        ):
            response = await client.post(CRDS, json={**crd(), **change})
            assert response.status_code == 422, response.text
            assert response.json()["details"]["causes"][0]["field"] == field

    async def test_a_cluster_scoped_crd_is_served_in_each_of_its_versions(self, client):
        body = crd()
        body["metadata"]["name"] = f"globes.{GROUP}"
        one = body["spec"]["versions"][0]
        body["spec"] |= {
            "scope": "Cluster",
            "names": {"kind": "Globe", "plural": "globes"},
            "versions": [{**one, "name": "v1beta1", "storage": False}, one],
        }
        assert (await client.post(CRDS, json=body)).status_code == 201
        globe = {**widget(), "kind": "Globe"}
        created = await client.post(f"/apis/{GROUP}/v1/globes", json=globe)
        assert created.status_code == 201, created.text
        assert "namespace" not in created.json()["metadata"]
        older = (await client.get(f"/apis/{GROUP}/v1beta1/globes/one")).json()
        assert older["apiVersion"] == f"{GROUP}/v1beta1"
        assert (await client.get(f"/apis/{GROUP}")).json()["preferredVersion"]["version"] == "v1"


class TestNamespaces:
    async def test_a_new_namespace_is_active_and_labelled(self, client):
        created = (await client.post(NAMESPACES, json=namespace("other"))).json()
        assert created["status"] == {"phase": "Active"}
        assert created["metadata"]["labels"] == {"kubernetes.io/metadata.name": "other"}
        names = [item["metadata"]["name"] for item in (await client.get(NAMESPACES)).json()["items"]]
        assert names == ["default", "kube-system", "other"]

    async def test_deleting_a_namespace_deletes_its_contents_and_waits_for_finalizers(self, client):
        await client.post(NAMESPACES, json=namespace("other"))
        assert (await client.put(f"{NAMESPACES}/other", json=namespace("other"))).json()["spec"]["finalizers"]
        widgets_in_other = WIDGETS.replace("default", "other")
        await client.post(widgets_in_other, json=widget("one", metadata=WITH_FINALIZER))
        await client.post(widgets_in_other, json=widget("two"))
        unrelated = await create_widget(client)
        assert (await client.delete(f"{NAMESPACES}/other")).status_code == 200
        terminating = (await client.get(f"{NAMESPACES}/other")).json()
        assert terminating["status"]["phase"] == "Terminating"
        remaining = (await client.get(widgets_in_other)).json()["items"]
        assert [item["metadata"]["name"] for item in remaining] == ["one"]
        assert "deletionTimestamp" in remaining[0]["metadata"]
        refused = await client.post(widgets_in_other, json=widget("three"))
        assert (refused.status_code, refused.json()["reason"]) == (403, "Forbidden")
        assert refused.json()["details"]["causes"][0]["reason"] == "NamespaceTerminating"
        await merge_patch(client, f"{widgets_in_other}/one", {"metadata": {"finalizers": None}})
        assert (await client.get(f"{NAMESPACES}/other")).status_code == 404
        assert (await client.get(f"{WIDGETS}/one")).json() == unrelated

    async def test_an_empty_namespace_is_deleted_with_a_watch_event(self, client):
        await client.post(NAMESPACES, json=namespace("other"))
        async with watching(client, NAMESPACES, fieldSelector="metadata.name=other") as watch:
            await client.delete(f"{NAMESPACES}/other")
            seen = [(await watch.next())["type"] for _ in range(2)]
            while seen[-1] != "DELETED":
                seen.append((await watch.next())["type"])
            assert seen[0] == "ADDED"

    async def test_the_default_namespace_cannot_be_deleted(self, client):
        response = await client.delete(f"{NAMESPACES}/default")
        assert (response.status_code, response.json()["reason"]) == (403, "Forbidden")


class TestOwners:
    def owned_widget(self, name, owner, **more):
        meta = owner["metadata"]
        reference = {
            "apiVersion": f"{GROUP}/v1",
            "kind": "Widget",
            "name": meta["name"],
            "uid": meta["uid"],
            "controller": True,
            "blockOwnerDeletion": True,
        }
        return widget(name, metadata={"ownerReferences": [reference], **more})

    async def widget_names(self, client):
        return [item["metadata"]["name"] for item in (await client.get(WIDGETS)).json()["items"]]

    async def test_dependents_are_deleted_with_their_only_owner(self, client):
        owner = await create_widget(client, "owner")
        child = (await client.post(WIDGETS, json=self.owned_widget("child", owner))).json()
        await client.post(WIDGETS, json=self.owned_widget("grandchild", child))
        await client.delete(f"{WIDGETS}/owner")
        assert await self.widget_names(client) == []

    async def test_the_policy_orphan_keeps_the_dependents(self, client):
        owner = await create_widget(client, "owner")
        await client.post(WIDGETS, json=self.owned_widget("child", owner))
        await client.request("DELETE", f"{WIDGETS}/owner", json={"propagationPolicy": "Orphan"})
        assert await self.widget_names(client) == ["child"]
        assert "ownerReferences" not in (await client.get(f"{WIDGETS}/child")).json()["metadata"]

    async def test_in_the_foreground_the_owner_waits_for_its_children(self, client):
        owner = await create_widget(client, "owner")
        await client.post(WIDGETS, json=self.owned_widget("child", owner, **WITH_FINALIZER))
        await client.request("DELETE", f"{WIDGETS}/owner", json={"propagationPolicy": "Foreground"})
        assert await self.widget_names(client) == ["child", "owner"]
        waiting = (await client.get(f"{WIDGETS}/owner")).json()["metadata"]
        assert waiting["finalizers"] == ["foregroundDeletion"]
        await merge_patch(client, f"{WIDGETS}/child", {"metadata": {"finalizers": None}})
        await asyncio.sleep(0)  # lets pending tasks run
        assert await self.widget_names(client) == []
