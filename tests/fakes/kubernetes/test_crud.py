"""CRUD of Widgets, a custom resource for tests. WIDGET_PATH is the path of the Widget `one`, of region `it`."""

from __future__ import annotations

import asyncio
import json

import pytest

from tests.fakes.kubernetes.widgets import WIDGET_PATH, WIDGETS, WITH_FINALIZER, create_widget, merge_patch, widget


async def test_a_new_object_gets_a_uid_a_creation_time_and_generation_one(client):
    created = await create_widget(client)
    meta = created["metadata"]
    assert meta["generation"] == 1
    assert meta["namespace"] == "default"
    assert meta["creationTimestamp"] == "2026-07-01T08:00:00Z"
    assert len(meta["uid"]) == 36  # a UUID
    assert (await client.get(WIDGET_PATH)).json() == created


async def test_defaults_are_stored_and_unknown_fields_are_not(client):
    created = await create_widget(client, nested={"foo": 1}, free={"any": [1]}, what="x")  # `free` may hold anything
    assert created["spec"] == {
        "region": "it",
        "sizeGB": 10,
        "hint": "none",  # this, sizeGB and nested.mode are defaults of the schema
        "nested": {"mode": "auto"},
        "free": {"any": [1]},
    }


async def test_a_status_in_a_create_request_is_ignored(client):
    response = await client.post(WIDGETS, json={**widget(), "status": {"phase": "Active"}})
    assert "status" not in response.json()


async def test_a_second_object_with_the_same_name_is_refused(client):
    await create_widget(client)
    again = await client.post(WIDGETS, json=widget())
    assert (again.status_code, again.json()["reason"]) == (409, "AlreadyExists")
    assert again.json()["message"] == 'widgets.toys.example.com "one" already exists'


async def test_generate_name_appends_five_letters(client):
    body = widget()
    body["metadata"] = {"generateName": "w-"}
    name = (await client.post(WIDGETS, json=body)).json()["metadata"]["name"]
    assert name.startswith("w-")
    assert len(name) == 7


async def test_names_follow_rfc_1123(client):
    response = await client.post(WIDGETS, json=widget("Not_OK"))
    assert response.status_code == 422
    cause = response.json()["details"]["causes"][0]
    assert cause["field"] == "metadata.name"
    assert cause["message"].startswith('Invalid value: "Not_OK": a lowercase RFC 1123 subdomain must consist of')


async def test_a_missing_object_and_a_missing_namespace_are_404(client):
    response = await client.get(WIDGET_PATH)
    assert response.status_code == 404
    assert response.json()["message"] == 'widgets.toys.example.com "one" not found'
    assert response.json()["details"] == {"name": "one", "group": "toys.example.com", "kind": "widgets"}
    elsewhere = await client.post(WIDGETS.replace("default", "nowhere"), json=widget())
    assert elsewhere.status_code == 404
    assert elsewhere.json()["message"] == 'namespaces "nowhere" not found'


async def test_an_unserved_path_gets_a_clear_error(client):
    response = await client.get("/apis/metrics.k8s.io/v1/pods")
    assert response.status_code == 404
    assert "/apis/metrics.k8s.io/v1/pods is not served" in response.json()["message"]
    subresource = await client.get(f"{WIDGET_PATH}/scale")
    assert subresource.status_code == 501
    assert "widgets.toys.example.com/scale is not supported" in subresource.json()["message"]
    assert (await client.request("POST", WIDGET_PATH, json={})).status_code == 405


async def test_a_spec_change_increases_the_generation_and_a_label_does_not(client):
    await create_widget(client)
    labelled = (await merge_patch(client, WIDGET_PATH, {"metadata": {"labels": {"a": "b"}}})).json()
    assert labelled["metadata"]["generation"] == 1
    changed = (await merge_patch(client, WIDGET_PATH, {"spec": {"sizeGB": 20}})).json()
    assert changed["metadata"]["generation"] == 2


async def test_a_write_that_changes_nothing_keeps_the_resource_version(client):
    created = await create_widget(client)
    same = (await merge_patch(client, WIDGET_PATH, {"spec": {"region": "it"}})).json()
    assert same == created
    put = await client.put(WIDGET_PATH, json=created)
    assert put.json() == created


async def test_the_main_resource_ignores_status_and_status_ignores_the_rest(client):
    created = await create_widget(client)
    both = {"spec": {"sizeGB": 30}, "status": {"phase": "Active"}, "metadata": {"labels": {"a": "b"}}}
    main = (await merge_patch(client, WIDGET_PATH, both)).json()
    assert "status" not in main
    assert main["spec"]["sizeGB"] == 30
    both["spec"]["sizeGB"] = 40
    both["metadata"]["labels"] = {"c": "d"}
    status = (await merge_patch(client, f"{WIDGET_PATH}/status", both)).json()
    assert status["status"] == {"phase": "Active"}
    assert status["spec"]["sizeGB"] == 30
    assert status["metadata"]["labels"] == {"a": "b"}
    assert status["metadata"]["generation"] == 2  # from the first patch
    assert int(status["metadata"]["resourceVersion"]) > int(created["metadata"]["resourceVersion"])


async def test_a_put_must_name_the_current_resource_version(client):
    created = await create_widget(client)
    await merge_patch(client, WIDGET_PATH, {"spec": {"sizeGB": 20}})
    stale = await client.put(WIDGET_PATH, json=created)
    assert (stale.status_code, stale.json()["reason"]) == (409, "Conflict")
    assert stale.json()["message"] == (
        'Operation cannot be fulfilled on widgets.toys.example.com "one": the object has been modified; '
        "please apply your changes to the latest version and try again"
    )
    unversioned = await client.put(WIDGET_PATH, json=widget())
    assert unversioned.status_code == 422
    assert "metadata.resourceVersion: Invalid value: 0: must be specified for an update" in unversioned.text


async def test_a_put_with_another_uid_is_refused(client):
    created = await create_widget(client)
    created["metadata"]["uid"] = "else"
    response = await client.put(WIDGET_PATH, json=created)
    assert (response.status_code, response.json()["reason"]) == (409, "Conflict")
    assert "Precondition failed: UID in precondition: else, UID in object meta: " in response.json()["message"]


async def test_the_date_header_and_the_creation_time_come_from_the_same_clock(client):
    await asyncio.sleep(61)  # the virtual clock starts at 08:00:00
    response = await client.post(WIDGETS, json=widget())
    assert response.headers["date"] == "Wed, 01 Jul 2026 08:01:01 GMT"
    assert response.json()["metadata"]["creationTimestamp"] == "2026-07-01T08:01:01Z"


async def test_a_change_of_the_creation_time_is_ignored(client):
    created = await create_widget(client)
    response = await merge_patch(client, WIDGET_PATH, {"metadata": {"creationTimestamp": "2020-01-01T00:00:00Z"}})
    assert response.json() == created


async def test_a_merge_patch_with_another_version_or_uid_is_refused(client):
    created = await create_widget(client)
    meta = created["metadata"]
    preconditions = {"resourceVersion": meta["resourceVersion"], "uid": meta["uid"]}
    good = await merge_patch(client, WIDGET_PATH, {"metadata": {**preconditions, "annotations": {"a": "1"}}})
    assert good.status_code == 200
    stale = await merge_patch(client, WIDGET_PATH, {"metadata": {**preconditions, "annotations": {"a": "2"}}})
    assert (stale.status_code, stale.json()["reason"]) == (409, "Conflict")
    preconditions["resourceVersion"] = good.json()["metadata"]["resourceVersion"]
    other = await merge_patch(client, WIDGET_PATH, {"metadata": {**preconditions, "uid": "else"}})
    assert (other.status_code, other.json()["reason"]) == (422, "Invalid")
    assert other.json()["details"]["causes"] == [
        {
            "reason": "FieldValueInvalid",
            "message": 'Invalid value: "else": field is immutable',
            "field": "metadata.uid",
        }
    ]


async def test_a_patch_of_a_missing_object_is_404(client):
    assert (await merge_patch(client, WIDGET_PATH, {"spec": {}})).status_code == 404


async def test_a_merge_patch_removes_null_fields_and_replaces_lists(client):
    await create_widget(client, code="ab", note="x", tags=["a", "b"], labels={"x": "1", "y": "2"})
    patched = (
        await merge_patch(client, WIDGET_PATH, {"spec": {"note": None, "tags": ["c"], "labels": {"x": None}}})
    ).json()
    assert patched["spec"] == {
        "region": "it",
        "sizeGB": 10,
        "hint": "none",
        "code": "ab",
        "tags": ["c"],
        "labels": {"y": "2"},
    }


async def test_a_json_patch_is_done_in_order_or_not_at_all(client):
    await create_widget(client, tags=["a"])
    headers = {"content-type": "application/json-patch+json"}
    steps = [
        {"op": "test", "path": "/spec/region", "value": "it"},
        {"op": "add", "path": "/spec/tags/-", "value": "b"},
        {"op": "add", "path": "/metadata/annotations", "value": {"x/y": "1"}},
        {"op": "replace", "path": "/metadata/annotations/x~1y", "value": "2"},
        {"op": "remove", "path": "/spec/sizeGB"},  # it gets its default, 10
    ]
    done = await client.patch(WIDGET_PATH, content=json.dumps(steps), headers=headers)
    assert done.json()["spec"] == {"region": "it", "tags": ["a", "b"], "sizeGB": 10, "hint": "none"}
    assert done.json()["metadata"]["annotations"] == {"x/y": "2"}
    steps[0]["value"] = "de"  # the operation `test` fails now
    assert (await client.patch(WIDGET_PATH, content=json.dumps(steps), headers=headers)).status_code == 422


async def test_custom_resources_take_no_strategic_merge_patch(client):
    await create_widget(client)
    headers = {"content-type": "application/strategic-merge-patch+json"}
    assert (await client.patch(WIDGET_PATH, content="{}", headers=headers)).status_code == 415


async def test_a_dry_run_returns_the_result_and_stores_nothing(client):
    dry_run = await client.post(WIDGETS, json=widget(), params={"dryRun": "All"})
    assert dry_run.status_code == 201
    assert (await client.get(WIDGET_PATH)).status_code == 404
    created = await create_widget(client)
    dry_run = await merge_patch(client, WIDGET_PATH, {"spec": {"sizeGB": 99}}, dryRun="All")
    assert dry_run.json()["spec"]["sizeGB"] == 99
    assert (await client.delete(WIDGET_PATH, params={"dryRun": "All"})).status_code == 200
    assert (await client.get(WIDGET_PATH)).json() == created


async def test_bodies_that_cannot_be_read_are_400(client):
    for body in ("{", "[]", '{"spec": NaN}', '{"apiVersion": "v1", "kind": "Pod"}'):
        response = await client.post(WIDGETS, content=body, headers={"content-type": "application/json"})
        assert (response.status_code, response.json()["reason"]) == (400, "BadRequest"), body


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    "body",
    [
        [],
        "x",
        {},
        {"metadata": "x"},
        {"metadata": {"name": 1}},
        {"metadata": {"labels": ["a"]}},
        {"metadata": {"finalizers": [1]}},
        {"metadata": {"managedFields": ["x"]}},
        {"metadata": {"ownerReferences": [{"uid": 1}]}},
        {"spec": []},
        {"spec": {"ports": ["x"]}},
        {"spec": {"ports": {"a": 1}}},
        {"spec": {"tags": [{"a": 1}]}},
        {"status": "x"},
        {"preconditions": "x"},
        {"dryRun": "x"},
    ],
)
async def test_a_malformed_object_is_a_client_error(client, body):
    type_meta = {"apiVersion": "toys.example.com/v1", "kind": "Widget"}
    merged_widget = {**widget(), **body} if isinstance(body, dict) else body
    await create_widget(client)
    responses = [
        await client.post(WIDGETS, json=merged_widget),
        await client.put(WIDGET_PATH, json={**type_meta, **body} if isinstance(body, dict) else body),
        await merge_patch(client, WIDGET_PATH, body),
        await merge_patch(client, f"{WIDGET_PATH}/status", body),
        await client.patch(WIDGET_PATH, json=body, headers={"content-type": "application/json-patch+json"}),
        await client.patch(
            WIDGET_PATH,
            json={**type_meta, **body} if isinstance(body, dict) else body,
            headers={"content-type": "application/apply-patch+yaml"},
            params={"fieldManager": "m", "force": "true"},
        ),
        await client.request("DELETE", WIDGET_PATH, json=body),
    ]
    decoded = [response for response in responses if "failed to create typed patch object" not in response.text]
    assert len(decoded) >= len(responses) - 1  # only the apply may fail in this way, with 500
    assert all(response.status_code < 500 for response in decoded), [response.text for response in responses]


async def test_yaml_is_read_and_written(client):
    head = "apiVersion: toys.example.com/v1\nkind: Widget\nmetadata: {name: one}\n"
    text = head + "spec: {region: it, when: 2026-01-01T00:00:00Z}\n"
    created = await client.post(WIDGETS, content=text, headers={"content-type": "application/yaml"})
    assert created.json()["spec"]["when"] == "2026-01-01T00:00:00Z"
    fetched = await client.get(WIDGET_PATH, headers={"accept": "application/yaml"})
    assert "region: it\n" in fetched.text


class TestDeletion:
    async def test_an_object_without_finalizers_is_deleted_at_once(self, client):
        created = await create_widget(client)
        response = await client.delete(WIDGET_PATH)
        assert response.json()["status"] == "Success"
        assert response.json()["details"]["uid"] == created["metadata"]["uid"]
        assert (await client.get(WIDGET_PATH)).status_code == 404

    async def test_a_finalizer_delays_the_deletion_until_it_is_removed(self, client):
        await create_widget(client, metadata=WITH_FINALIZER)
        marked = (await client.delete(WIDGET_PATH)).json()
        assert marked["metadata"]["deletionTimestamp"] == "2026-07-01T08:00:00Z"
        assert marked["metadata"]["generation"] == 2  # the start of a deletion increases it
        again = (await client.delete(WIDGET_PATH)).json()
        assert again["metadata"]["resourceVersion"] == marked["metadata"]["resourceVersion"]
        last = await merge_patch(client, WIDGET_PATH, {"metadata": {"finalizers": None}})
        assert last.status_code == 200
        assert (await client.get(WIDGET_PATH)).status_code == 404

    async def test_no_finalizer_can_be_added_during_a_deletion(self, client):
        await create_widget(client, metadata=WITH_FINALIZER)
        await client.delete(WIDGET_PATH)
        more = {"metadata": {"finalizers": ["toys.example.com/hold", "toys.example.com/more"]}}
        response = await merge_patch(client, WIDGET_PATH, more)
        assert response.status_code == 422
        assert response.json()["details"]["causes"][0]["message"] == (
            "Forbidden: no new finalizers can be added if the object is being deleted, "
            'found new finalizers []string{"toys.example.com/more"}'
        )

    async def test_a_deletion_checks_its_uid_precondition(self, client):
        created = await create_widget(client)
        body = {"preconditions": {"uid": "else"}}
        response = await client.request("DELETE", WIDGET_PATH, json=body)
        assert (response.status_code, response.json()["reason"]) == (409, "Conflict")
        uid = created["metadata"]["uid"]
        assert f"Precondition failed: UID in precondition: else, UID in object meta: {uid}" in response.text
        good = await client.request("DELETE", WIDGET_PATH, json={"preconditions": {"uid": uid}})
        assert good.status_code == 200

    async def test_a_collection_is_deleted_by_selector(self, client):
        await create_widget(client, "one", metadata={"labels": {"team": "a"}})
        await create_widget(client, "two")
        gone = await client.request("DELETE", WIDGETS, params={"labelSelector": "team=a"})
        assert [item["metadata"]["name"] for item in gone.json()["items"]] == ["one"]
        remaining = (await client.get(WIDGETS)).json()["items"]
        assert [item["metadata"]["name"] for item in remaining] == ["two"]
