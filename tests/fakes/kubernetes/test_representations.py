"""Tables, partial metadata, discovery and OpenAPI of the fake Kubernetes API, for the invented kind Widget."""

from __future__ import annotations

import asyncio
from datetime import UTC, datetime

import pytest

from hooks.fakes.kubernetes.kinds.ages import format_age, human_duration
from hooks.fakes.kubernetes.kinds.jsonpath import compile_path
from tests.fakes.kubernetes.widgets import CRDS, GROUP, WIDGET_PATH, WIDGETS, create_widget, merge_patch

ACCEPT_TABLE = {"accept": "application/json;as=Table;v=v1;g=meta.k8s.io,application/json"}


async def test_a_table_shows_the_printer_columns(client):
    await create_widget(client, sizeGB=7)  # named "one"; WIDGET_PATH is its path
    status = {"phase": "Active", "conditions": [{"type": "Ready", "status": "True"}]}
    await merge_patch(client, f"{WIDGET_PATH}/status", {"status": status})
    await asyncio.sleep(125)
    table = (await client.get(WIDGETS, headers=ACCEPT_TABLE)).json()
    assert (table["kind"], table["apiVersion"]) == ("Table", "meta.k8s.io/v1")
    columns = [(column["name"], column["priority"]) for column in table["columnDefinitions"]]
    assert columns == [("Name", 0), ("Region", 0), ("Size", 0), ("Ready", 0), ("Phase", 1), ("Age", 0)]  # 1: -o wide
    assert table["rows"][0]["cells"] == ["one", "it", 7, "True", "Active", "2m5s"]
    assert table["rows"][0]["object"]["kind"] == "PartialObjectMetadata"
    assert table["metadata"]["resourceVersion"]
    whole = (await client.get(WIDGETS, headers=ACCEPT_TABLE, params={"includeObject": "Object"})).json()
    assert whole["rows"][0]["object"]["spec"]["sizeGB"] == 7
    one = (await client.get(WIDGET_PATH, headers=ACCEPT_TABLE)).json()
    assert one["rows"][0]["cells"][0] == "one"


async def test_a_watch_can_return_its_objects_as_tables(client):
    await create_widget(client)
    async with client.stream("GET", WIDGETS, params={"watch": "1"}, headers=ACCEPT_TABLE) as response:
        line = await anext(response.aiter_lines())
        assert '"kind":"Table"' in line
        assert '"cells":["one","it",10,null,null,"0s"]' in line  # name, region, size, ready, phase, age


async def test_a_list_can_contain_only_metadata(client):
    created = await create_widget(client)
    accept = {"accept": "application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io"}
    listed = (await client.get(WIDGETS, headers=accept)).json()
    assert listed["kind"] == "PartialObjectMetadataList"
    assert listed["items"] == [
        {"kind": "PartialObjectMetadata", "apiVersion": "meta.k8s.io/v1", "metadata": created["metadata"]}
    ]


async def test_lists_of_metadata_are_selected_and_paged(client):
    for name in ("a", "b", "c"):
        await create_widget(client, name, {"labels": {"side": "left"}})
    await create_widget(client, "d")
    accept = {"accept": "application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io,application/json"}
    query = {"labelSelector": "side=left", "limit": "2"}
    first = (await client.get(WIDGETS, headers=accept, params=query)).json()
    assert [item["metadata"]["name"] for item in first["items"]] == ["a", "b"]
    assert first["metadata"]["remainingItemCount"] == 1
    query["continue"] = first["metadata"]["continue"]
    rest = (await client.get(WIDGETS, headers=accept, params=query)).json()
    assert [item["metadata"]["name"] for item in rest["items"]] == ["c"]
    assert "continue" not in rest["metadata"]
    none = (await client.get(WIDGETS, headers=accept, params={"labelSelector": "side=right"})).json()
    assert none["items"] is None


async def test_other_media_types_than_json_and_yaml_are_refused(client):
    both = "application/vnd.kubernetes.protobuf,application/json"
    assert (await client.get(WIDGETS, headers={"accept": both})).status_code == 200
    alone = await client.get(WIDGETS, headers={"accept": "application/cbor"})
    assert (alone.status_code, alone.json()["reason"]) == (406, "NotAcceptable")


class TestDiscovery:
    async def test_a_custom_kind_is_found_as_soon_as_it_is_defined(self, client):
        found = (await client.get(f"/apis/{GROUP}/v1")).json()
        entry, status = found["resources"]
        assert entry == {
            "name": "widgets",
            "singularName": "widget",
            "namespaced": True,
            "kind": "Widget",
            "verbs": ["create", "delete", "deletecollection", "get", "list", "patch", "update", "watch"],
            "shortNames": ["wd"],
            "categories": ["toys"],
        }
        assert (status["name"], status["verbs"]) == ("widgets/status", ["get", "patch", "update"])
        groups = (await client.get("/apis")).json()["groups"]
        assert GROUP in [group["name"] for group in groups]
        assert (await client.get(f"/apis/{GROUP}")).json()["preferredVersion"]["version"] == "v1"

    async def test_aggregated_discovery_lists_groups_and_resources_in_one_response(self, client):
        accept = {"accept": "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"}
        response = await client.get("/apis", headers=accept)
        assert response.headers["content-type"] == accept["accept"]
        groups = {item["metadata"]["name"]: item for item in response.json()["items"]}
        widgets = groups[GROUP]["versions"][0]["resources"][0]
        assert (widgets["resource"], widgets["scope"], widgets["shortNames"]) == ("widgets", "Namespaced", ["wd"])
        core = (await client.get("/api", headers=accept)).json()["items"]
        assert [item["versions"][0]["version"] for item in core] == ["v1"]

    async def test_aggregated_discovery_is_sent_again_only_if_its_etag_has_changed(self, client):
        accept = {"accept": "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"}
        for path in ("/api", "/apis"):
            first = await client.get(path, headers=accept)
            known = {**accept, "if-none-match": first.headers["etag"]}
            same = await client.get(path, headers=known)
            assert (same.status_code, same.content) == (304, b"")
        await client.delete(f"{CRDS}/widgets.{GROUP}")
        changed = await client.get("/apis", headers=known)
        assert changed.status_code == 200
        assert GROUP not in changed.text

    async def test_unknown_groups_versions_and_endpoints_return_404(self, client):
        for path in ("/apis/nope", "/apis/nope/v1", "/api/v2", "/openapi/v2", "/metrics"):
            assert (await client.get(path)).status_code == 404, path

    async def test_version_and_health(self, client):
        assert (await client.get("/version")).json()["gitVersion"] == "v1.36.3"
        for path in ("/healthz", "/livez", "/readyz"):
            assert (await client.get(path)).text == "ok"

    async def test_openapi_documents_name_the_kind_and_the_parameter_field_validation(self, client):
        index = (await client.get("/openapi/v3")).json()["paths"]
        document = (await client.get(index[f"apis/{GROUP}/v1"]["serverRelativeURL"])).json()
        kind = {"group": GROUP, "version": "v1", "kind": "Widget"}
        schema = document["components"]["schemas"]["com.example.toys.v1.Widget"]
        assert schema["x-kubernetes-group-version-kind"] == [kind]
        patch = document["paths"][f"/apis/{GROUP}/v1/namespaces/{{namespace}}/widgets/{{name}}"]["patch"]
        assert patch["x-kubernetes-group-version-kind"] == kind
        assert "fieldValidation" in [parameter["name"] for parameter in patch["parameters"]]
        assert "api/v1" in index


@pytest.mark.parametrize(
    ("seconds", "text"),
    [
        (-5, "<invalid>"),
        (0, "0s"),
        (119, "119s"),
        (120, "2m"),
        (125, "2m5s"),
        (601, "10m"),
        (3 * 3600, "3h"),
        (3 * 3600 + 60, "3h1m"),
        (9 * 3600, "9h"),
        (48 * 3600, "2d"),
        (50 * 3600, "2d2h"),
        (9 * 86400, "9d"),
        (3 * 365 * 86400, "3y"),
        (3 * 365 * 86400 + 86400, "3y1d"),
        (9 * 365 * 86400, "9y"),
    ],
)
def test_ages_are_formatted_as_kubectl_does(seconds, text):
    assert human_duration(seconds) == text


def test_the_age_of_a_missing_time_is_unknown():
    assert format_age(None, datetime(2026, 1, 1, tzinfo=UTC)) == "<unknown>"


@pytest.mark.parametrize(
    ("path", "found"),
    [
        (".a.b", [1]),
        (".a['b']", [1]),
        (".list[1].n", ["y"]),
        (".list[-1].n", ["y"]),
        (".list[*].n", ["x", "y"]),
        ('.list[?(@.n=="y")].v', [2]),
        (".list[?(@.n!='y')].v", [True]),
        (".a.c\\.d/e", [3]),
        (".none.b", []),
    ],
)
def test_json_paths_select_values(path, found):
    value = {"a": {"b": 1, "c.d/e": 3}, "list": [{"n": "x", "v": True}, {"n": "y", "v": 2}]}
    assert compile_path(path)(value) == found


def test_an_invalid_json_path_is_refused():
    with pytest.raises(ValueError, match="unrecognized JSONPath"):
        compile_path(".a[?(@.b==")
