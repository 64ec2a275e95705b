"""Built-in kinds, such as Event and Secret, in the fake Kubernetes API. `client` is an HTTP client of that API."""

from __future__ import annotations

import json

CORE = "/api/v1/namespaces/default"
EVENT = {
    "apiVersion": "v1",
    "kind": "Event",
    "metadata": {"name": "one.1"},
    "involvedObject": {"kind": "Widget", "name": "one", "namespace": "default", "uid": "u-1"},
    "reason": "Made",
    "message": "it is made",
    "type": "Normal",
    "count": 2,
    "source": {"component": "maker"},
    "lastTimestamp": "2026-07-01T07:59:00Z",  # 60 s before the virtual clock starts
}


async def test_an_event_is_one_object_in_two_api_groups(client):
    created = await client.post(f"{CORE}/events", json=EVENT)
    assert created.status_code == 201, created.text
    newer = (await client.get("/apis/events.k8s.io/v1/namespaces/default/events/one.1")).json()
    assert (newer["note"], newer["regarding"]["name"], newer["deprecatedCount"]) == ("it is made", "one", 2)
    assert newer["apiVersion"] == "events.k8s.io/v1"
    body = {
        "apiVersion": "events.k8s.io/v1",
        "kind": "Event",
        "metadata": {"name": "two.1"},
        "regarding": {"kind": "Widget", "name": "two", "namespace": "default"},
        "note": "hello",
        "reportingController": "maker",
    }
    await client.post("/apis/events.k8s.io/v1/namespaces/default/events", json=body)
    core = (await client.get(f"{CORE}/events/two.1")).json()
    assert (core["message"], core["involvedObject"]["name"], core["apiVersion"]) == ("hello", "two", "v1")


async def test_events_are_selected_by_what_they_are_about(client):
    await client.post(f"{CORE}/events", json=EVENT)

    async def count(selector):
        response = await client.get(f"{CORE}/events", params={"fieldSelector": selector})
        return len(response.json()["items"])

    assert await count("involvedObject.uid=u-1,involvedObject.name=one") == 1
    assert await count("involvedObject.uid=u-2") == 0
    assert await count("type!=Normal") == 0
    assert await count("source=maker") == 1


async def test_an_event_must_be_in_the_namespace_of_its_object(client):
    other = {**EVENT, "involvedObject": {**EVENT["involvedObject"], "namespace": "other"}}
    response = await client.post(f"{CORE}/events", json=other)
    assert response.status_code == 422
    assert response.json()["details"]["causes"] == [
        {
            "reason": "FieldValueInvalid",
            "message": 'Invalid value: "other": does not match event.namespace',
            "field": "involvedObject.namespace",
        }
    ]


async def test_events_can_be_listed_as_a_table(client):
    await client.post(f"{CORE}/events", json=EVENT)
    table = (await client.get(f"{CORE}/events", headers={"accept": "application/json;as=Table;v=v1"})).json()
    assert table["rows"][0]["cells"] == ["one.1", "60s", "Normal", "Made", "widget/one", "it is made"]


async def test_the_string_data_of_a_secret_is_stored_as_base64(client):
    body = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}, "stringData": {"a": "b"}}
    await client.post(f"{CORE}/secrets", json=body)
    found = (await client.get(f"{CORE}/secrets/s")).json()
    assert (found["data"], found["type"]) == ({"a": "Yg=="}, "Opaque")  # "b" in base64
    assert "stringData" not in found


async def test_a_strategic_merge_patch_merges_keyed_lists(client):
    body = {
        "apiVersion": "v1",
        "kind": "ServiceAccount",
        "metadata": {"name": "bob"},
        "secrets": [{"name": "a"}, {"name": "b", "kind": "K"}],
    }
    path = f"{CORE}/serviceaccounts"
    await client.post(path, json=body)
    change = {"secrets": [{"name": "b", "namespace": "n"}, {"name": "a", "$patch": "delete"}, {"name": "c"}]}
    headers = {"content-type": "application/strategic-merge-patch+json"}
    patched = (await client.patch(f"{path}/bob", content=json.dumps(change), headers=headers)).json()
    assert patched["secrets"] == [{"name": "b", "kind": "K", "namespace": "n"}, {"name": "c"}]
    assert "generation" not in patched["metadata"]


async def test_a_config_map_may_be_replaced_without_a_resource_version(client):
    body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c"}, "data": {"a": "1"}}
    await client.post(f"{CORE}/configmaps", json=body)
    response = await client.put(f"{CORE}/configmaps/c", json={**body, "data": {"b": "2"}})
    assert response.json()["data"] == {"b": "2"}


async def test_an_access_review_allows_everything_by_default(client):
    body = {"apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectAccessReview", "spec": {}}
    response = await client.post("/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", json=body)
    assert (response.status_code, response.json()["status"]) == (201, {"allowed": True})


async def test_a_protobuf_body_is_accepted_for_a_config_map(client):
    def protobuf_field(number, value):
        return bytes([number << 3 | 2, len(value)]) + value  # wire type 2: bytes with their length

    meta = (
        protobuf_field(1, b"c")  # name
        + protobuf_field(8, b"")  # an empty creationTimestamp
        + protobuf_field(11, protobuf_field(1, b"x") + protobuf_field(2, b"y"))  # a label: key, value
        + protobuf_field(11, protobuf_field(1, b"z") + protobuf_field(2, b""))
    )
    data = protobuf_field(2, protobuf_field(1, b"k") + protobuf_field(2, b"v"))  # an entry of `data`: key, value
    config_map = protobuf_field(1, meta) + data + bytes([4 << 3, 1])  # field 4 is `immutable`
    body = (
        b"k8s\x00"  # the prefix of Kubernetes' protobuf encoding
        + protobuf_field(1, protobuf_field(1, b"v1") + protobuf_field(2, b"ConfigMap"))  # apiVersion and kind
        + protobuf_field(2, config_map)
    )
    headers = {"content-type": "application/vnd.kubernetes.protobuf"}
    created = await client.post(f"{CORE}/configmaps", content=body, headers=headers)
    assert created.status_code == 201, created.text
    assert (created.json()["data"], created.json()["immutable"]) == ({"k": "v"}, True)
    assert created.json()["metadata"]["labels"] == {"x": "y", "z": ""}
    other = body.replace(b"ConfigMap", b"ReplicaSe")  # same length, so the protobuf stays valid
    refused = await client.post(f"{CORE}/configmaps", content=other, headers=headers)
    assert refused.status_code == 501  # protobuf is supported only for a few kinds
    assert (await client.post(f"{CORE}/configmaps", content=b"{}", headers=headers)).status_code == 400
    broken = await client.post(f"{CORE}/configmaps", content=body[:-12], headers=headers)  # truncated
    assert broken.status_code in (400, 422)
