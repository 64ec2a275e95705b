"""Server-side apply and managed fields. `a` and `b` are field managers. `widget()` always sets `spec.region`."""

from __future__ import annotations

import asyncio
import json

import pytest

from tests.fakes.kubernetes.widgets import WIDGET_PATH, WIDGETS, create_widget, merge_patch, widget

APPLY_HEADERS = {"content-type": "application/apply-patch+yaml"}


async def apply(client, manager, body, path=WIDGET_PATH, **params):
    return await client.patch(
        path, content=json.dumps(body), headers=APPLY_HEADERS, params={"fieldManager": manager, **params}
    )


def owners(obj):
    """Returns the managed fields by manager, operation and subresource."""
    entries = obj["metadata"].get("managedFields", [])
    return {
        (entry["manager"], entry["operation"], entry.get("subresource", "")): entry["fieldsV1"] for entry in entries
    }


async def test_the_first_apply_creates_the_object_and_owns_its_fields(client):
    response = await apply(client, "a", widget(metadata={"labels": {"x": "1"}}, ports=[{"name": "p", "port": 1}]))
    assert response.status_code == 201
    assert owners(response.json()) == {
        ("a", "Apply", ""): {  # manager, operation, no subresource
            "f:metadata": {"f:labels": {"f:x": {}}},
            "f:spec": {
                "f:region": {},
                "f:ports": {'k:{"name":"p"}': {".": {}, "f:name": {}, "f:port": {}}},
            },
        }
    }


async def test_the_same_apply_again_changes_nothing(client):
    first = (await apply(client, "a", widget(sizeGB=5))).json()
    await asyncio.sleep(10)  # a write would now get another time in managedFields
    again = await apply(client, "a", widget(sizeGB=5))
    assert again.status_code == 200
    assert again.json() == first


async def test_another_value_for_an_owned_field_is_a_conflict_until_forced(client):
    await apply(client, "a", widget(sizeGB=5))
    refused = await apply(client, "b", widget(sizeGB=6))
    assert refused.status_code == 409
    assert refused.json()["message"] == 'Apply failed with 1 conflict: conflict with "a": .spec.sizeGB'
    assert refused.json()["details"]["causes"] == [
        {"reason": "FieldManagerConflict", "message": 'conflict with "a"', "field": ".spec.sizeGB"}
    ]
    taken = (await apply(client, "b", widget(sizeGB=6), force="true")).json()
    assert taken["spec"]["sizeGB"] == 6
    assert owners(taken)["a", "Apply", ""] == {"f:spec": {"f:region": {}}}
    assert owners(taken)["b", "Apply", ""] == {"f:spec": {"f:region": {}, "f:sizeGB": {}}}


async def test_several_conflicts_are_listed_by_owner(client):
    await apply(client, "a", widget(sizeGB=5, code="aa"))
    refused = await apply(client, "b", widget(sizeGB=6, code="bb"))
    assert refused.json()["message"] == (
        'Apply failed with 2 conflicts: conflicts with "a":\n- .spec.code\n- .spec.sizeGB'
    )


async def test_managers_that_apply_the_same_value_share_the_field(client):
    await apply(client, "a", widget(sizeGB=5))
    shared = (await apply(client, "b", widget(sizeGB=5))).json()
    assert set(owners(shared)) == {("a", "Apply", ""), ("b", "Apply", "")}
    remaining = (await apply(client, "a", widget())).json()
    assert remaining["spec"]["sizeGB"] == 5


async def test_what_is_no_longer_applied_is_removed_unless_another_owns_it(client):
    ports = [{"name": "p", "port": 1}, {"name": "q", "port": 2}]
    await apply(client, "a", widget(code="aa", ports=ports, tags=["x", "y"], metadata={"labels": {"l": "1"}}))
    await apply(client, "b", widget(ports=[{"name": "q"}]))
    remaining = (await apply(client, "a", widget(tags=["y"]))).json()
    assert remaining["spec"] == {
        "region": "it",
        "sizeGB": 10,
        "hint": "none",  # this and sizeGB are defaults of the schema
        "tags": ["y"],
        "ports": [{"name": "q"}],
    }
    assert "labels" not in remaining["metadata"]


async def test_an_applied_empty_map_can_get_entries_in_the_next_apply(client):
    await apply(client, "a", widget(labels={}))
    filled = (await apply(client, "a", widget(labels={"x": "1"}))).json()
    assert filled["spec"]["labels"] == {"x": "1"}


async def test_an_applied_null_is_refused(client):
    type_error = "spec.labels in body must be of type object"
    assert type_error in (await apply(client, "a", widget(labels=None))).text
    await apply(client, "a", widget(labels={"x": "1"}))
    assert type_error in (await apply(client, "a", widget(labels={}))).text, (
        "the map becomes null when it loses all entries"
    )


async def test_an_update_takes_ownership_of_changed_fields_and_a_conflict_names_its_time(client):
    await apply(client, "a", widget(sizeGB=5))
    edited = (await merge_patch(client, WIDGET_PATH, {"spec": {"sizeGB": 8}}, fieldManager="edit")).json()
    assert owners(edited) == {
        ("a", "Apply", ""): {"f:spec": {"f:region": {}}},
        ("edit", "Update", ""): {"f:spec": {"f:sizeGB": {}}},
    }
    refused = await apply(client, "a", widget(sizeGB=5))
    assert refused.json()["message"] == (
        'Apply failed with 1 conflict: conflict with "edit" using toys.example.com/v1 at 2026-07-01T08:00:00Z: '
        ".spec.sizeGB"
    )


async def test_a_manager_no_longer_owns_a_field_that_it_removed(client):
    await apply(client, "a", widget())
    await merge_patch(client, WIDGET_PATH, {"spec": {"code": "ab", "sizeGB": 8}}, fieldManager="edit")
    edited = (await merge_patch(client, WIDGET_PATH, {"spec": {"code": None}}, fieldManager="edit")).json()
    assert owners(edited)["edit", "Update", ""] == {"f:spec": {"f:sizeGB": {}}}


async def test_the_main_resource_never_owns_status(client):
    await apply(client, "a", {**widget(), "status": {"phase": "Active"}})
    again = (await apply(client, "a", {**widget(), "status": {"phase": "Active"}})).json()
    assert "status" not in again
    assert owners(again)["a", "Apply", ""] == {"f:spec": {"f:region": {}}}


async def test_status_is_owned_through_its_subresource(client):
    await create_widget(client)
    await merge_patch(client, f"{WIDGET_PATH}/status", {"status": {"phase": "Active"}}, fieldManager="controller")
    applied = await apply(client, "s", {**widget(), "status": {"resourceID": "r"}}, path=f"{WIDGET_PATH}/status")
    assert applied.json()["status"] == {"phase": "Active", "resourceID": "r"}
    found = owners(applied.json())
    assert found["controller", "Update", "status"] == {"f:status": {"f:phase": {}}}
    assert found["s", "Apply", "status"] == {"f:status": {"f:resourceID": {}}}


async def test_an_apply_is_checked_against_cel_rules_and_the_schema(client):
    await apply(client, "a", widget())
    other = widget()
    other["spec"]["region"] = "de"
    assert (await apply(client, "a", other)).status_code == 422  # a CEL rule forbids another region
    strict = await apply(client, "a", widget(foo=1), fieldValidation="Strict")
    assert ".spec.foo: field not declared in schema" in strict.json()["message"]


async def test_apply_needs_a_manager_and_the_right_name(client):
    nameless = await client.patch(WIDGET_PATH, content=json.dumps(widget()), headers=APPLY_HEADERS)
    assert nameless.status_code == 422
    assert (await apply(client, "a", widget("two"))).status_code == 400  # the path names `one`
    assert (await apply(client, "a", widget(), path=f"{WIDGET_PATH}/status")).status_code == 404


async def test_managed_fields_can_be_reset(client):
    await create_widget(client)
    cleared = (await merge_patch(client, WIDGET_PATH, {"metadata": {"managedFields": [{}]}})).json()
    assert "managedFields" not in cleared["metadata"]


async def test_an_apply_with_a_stale_resource_version_conflicts_only_if_the_object_exists(client):
    for name, version in (("one", "1"), ("two", "4711")):
        created = await apply(
            client, "a", widget(name, {"resourceVersion": version}), f"{WIDGETS}/{name}", force="true"
        )
        assert created.status_code == 201
        assert created.json()["metadata"]["resourceVersion"] != version
    again = await apply(client, "a", widget(metadata={"resourceVersion": "1"}), force="true")
    assert (again.status_code, again.json()["reason"]) == (409, "Conflict")
    assert "the object has been modified" in again.json()["message"]


async def test_an_apply_with_a_uid_never_creates(client):
    refused = await apply(client, "a", widget(metadata={"uid": "u-1"}))
    assert refused.status_code == 409
    assert "no existing object was found" in refused.json()["message"]


@pytest.mark.parametrize(
    ("spec", "text"),
    [
        ({"colour": "red"}, ".spec.colour: field not declared in schema"),
        ({"nested": {"x": 1}}, ".spec.nested.x: field not declared in schema"),
        ({"code": 1}, ".spec.code: expected string, got &value.valueUnstructured{Value:1}"),
        ({"sizeGB": "5"}, ".spec.sizeGB: expected numeric (int or float), got string"),
        ({"sizeGB": True}, ".spec.sizeGB: expected numeric (int or float), got bool"),
        ({"nested": {"deep": "x"}}, '.spec.nested.deep: expected boolean, got "x"'),
        ({"nested": []}, ".spec.nested: expected map, got []"),
        ({"tags": "x"}, '.spec.tags: expected list, got "x"'),
        ({"ports": [{"name": "a", "port": "x"}]}, '.spec.ports[name="a"].port: expected numeric (int or float), got'),
        ({"ports": [{"name": "a"}, {"name": "a"}]}, '.spec.ports: duplicate entries for key [name="a"]'),
        ({"ports": [{"port": 1}]}, ".spec.ports: element 0: associative list with keys has an element that omits key"),
        ({"ports": [1]}, ".spec.ports: element 0: associative list with keys may not have non-map elements"),
    ],
)
async def test_an_apply_must_fit_the_types_of_the_schema(client, spec, text):
    refused = await apply(client, "a", widget(**spec))
    assert refused.status_code == 500
    about = "(default/one; toys.example.com/v1, Kind=Widget)"
    assert f"failed to create typed patch object {about}: {text}" in refused.json()["message"]
    assert (await client.get(WIDGET_PATH)).status_code == 404


async def test_fields_that_the_schema_leaves_open_accept_any_value(client):
    spec = {"free": {"a": [{"b": 1}]}, "labels": {"x": "y"}, "port": "http", "note": None}  # `port` is int-or-string
    assert (await apply(client, "a", widget(**spec))).status_code == 201


async def test_an_apply_is_read_as_yaml_like_kubernetes_does(client):
    body = """
        apiVersion: toys.example.com/v1
        kind: Widget
        metadata: {name: one}
        spec:
          region: it
          share: 1e-05
          free: {on: y, time: 12:30, day: 2026-01-01, mode: 0644, version: 1.2.3, half: .5, none: ~}
    """
    response = await client.patch(WIDGET_PATH, content=body, headers=APPLY_HEADERS, params={"fieldManager": "a"})
    spec = response.json()["spec"]
    assert spec["share"] == 1e-05
    assert spec["free"] == {
        "true": True,  # YAML 1.1 reads `on` and `y` as true
        "time": "12:30",
        "day": "2026-01-01",
        "mode": 0o644,
        "version": "1.2.3",
        "half": 0.5,
        "none": None,
    }


async def test_managed_fields_are_rewritten_by_a_json_patch(client):
    created = await create_widget(client)
    entry = {**created["metadata"]["managedFields"][0], "manager": "mine", "operation": "Apply"}
    test = {"op": "test", "path": "/metadata/resourceVersion", "value": created["metadata"]["resourceVersion"]}
    change = [test, {"op": "replace", "path": "/metadata/managedFields", "value": [entry]}]
    headers = {"content-type": "application/json-patch+json"}
    patched = await client.patch(WIDGET_PATH, content=json.dumps(change), headers=headers)
    assert list(owners(patched.json())) == [("mine", "Apply", "")]
    remaining = {**widget(), "spec": {"region": "it"}}
    applied = (await apply(client, "mine", remaining)).json()
    assert list(owners(applied)) == [("mine", "Apply", "")]
    again = await client.patch(WIDGET_PATH, content=json.dumps(change), headers=headers)  # the version is stale now
    assert again.status_code == 422
    assert again.json()["message"].startswith("the server rejected our request due to an error in our request")
