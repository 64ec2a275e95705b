"""Reads and writes of objects of any kind, with the Kubernetes API of local mode: each method and each refusal.

`harness.objects` is the client under test, and `harness.client` is a plain HTTP client of the same API.
`harness.script` replaces the next responses. A failure is `permanent` if repeating the same call cannot succeed.
"""

from __future__ import annotations

import asyncio

import pytest
from starlette.responses import JSONResponse

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.results import Stale
from hooks.kube.interface import ABSENT_VERSION
from tests.support.failures import raised_failure
from tests.support.time import within
from tests.unit.kube.dynamic_harness import DynamicClientHarness

CONFIG_MAPS = ApiResource("", "v1", "ConfigMap", "configmaps", namespaced=True)
SERVICE_ACCOUNTS = ApiResource("", "v1", "ServiceAccount", "serviceaccounts", namespaced=True)
NAMESPACES = ApiResource("", "v1", "Namespace", "namespaces", namespaced=False)
LEASES = ApiResource("coordination.k8s.io", "v1", "Lease", "leases", namespaced=True)
TOYS = ApiResource("toys.example.com", "v1", "Toy", "toys", namespaced=True)  # not served


def config_map(name="one", data=None, **metadata):
    meta = {"name": name, "namespace": "default", **metadata}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": data or {"a": "1"}}


def with_version(obj, version):
    return {**obj, "metadata": {**obj["metadata"], "resourceVersion": version}}


async def create_config_map(harness, name="one", **fields):
    return await harness.objects.create(CONFIG_MAPS, config_map(name, **fields))


async def apply_config_map(harness, name="one", **fields):
    return await harness.objects.apply(CONFIG_MAPS, config_map(name, **fields))


class TestReading:
    async def test_an_object_is_read_or_is_not_there(self):
        harness = DynamicClientHarness()
        created = await create_config_map(harness)
        assert await harness.objects.get(CONFIG_MAPS, "default", "one") == created
        assert await harness.objects.get(CONFIG_MAPS, "default", "two") is None
        assert (await harness.objects.get(NAMESPACES, "", "default"))["kind"] == "Namespace"

    async def test_reading_a_kind_that_is_not_served_is_a_failure_and_not_a_missing_object(self):
        harness = DynamicClientHarness()
        failure = await raised_failure(harness.objects.get(TOYS, "default", "one"))
        assert not failure.permanent
        await raised_failure(harness.objects.list(TOYS))

    async def test_lists_are_filtered_by_labels_and_read_page_by_page(self, monkeypatch):
        harness = DynamicClientHarness()
        monkeypatch.setattr("hooks.kube.client.PAGE", 2)  # objects in each page of a list
        for number in range(5):
            await create_config_map(harness, f"c{number}", labels={"side": "left"})
        await create_config_map(harness, "other")
        harness.observed.clear()  # `observed` has one entry for each request of `harness.objects`
        found = await harness.objects.list(CONFIG_MAPS, selector="side=left", namespace="default")
        assert [item["metadata"]["name"] for item in found] == ["c0", "c1", "c2", "c3", "c4"]
        assert {(item["apiVersion"], item["kind"]) for item in found} == {("v1", "ConfigMap")}
        assert len(harness.observed) == 3  # five objects in pages of two
        assert len(await harness.objects.list(CONFIG_MAPS, limit=1)) == 1
        assert len(harness.observed) == 4

    async def test_lists_of_metadata_have_the_real_kind_and_no_data(self):
        harness = DynamicClientHarness()
        await create_config_map(harness, labels={"side": "left"})
        (item,) = await harness.objects.list(CONFIG_MAPS, metadata_only=True)
        assert (item["apiVersion"], item["kind"], item["metadata"]["name"]) == ("v1", "ConfigMap", "one")
        assert "data" not in item
        found = await harness.objects.list(CONFIG_MAPS, selector="side=right", metadata_only=True)
        assert found == []

    async def test_a_failed_page_fails_the_list(self):
        harness = DynamicClientHarness()
        harness.script(JSONResponse({"items": [], "metadata": {"continue": "x"}}), JSONResponse({}, 410))
        failure = await raised_failure(harness.objects.list(CONFIG_MAPS))
        assert "410" in failure.text
        assert not failure.permanent

    @pytest.mark.parametrize(("namespace", "name"), [("default", ""), ("default", ".."), ("..", "one")])
    async def test_a_name_cannot_lead_to_another_path(self, namespace, name):
        harness = DynamicClientHarness()
        assert (await raised_failure(harness.objects.get(CONFIG_MAPS, namespace, name))).permanent
        assert harness.observed == []

    async def test_names_are_percent_encoded_in_the_url(self):
        harness = DynamicClientHarness()
        await create_config_map(harness)
        assert await harness.objects.get(CONFIG_MAPS, "default", "one?x") is None


class TestApply:
    async def test_creates_only_if_absent(self):
        harness = DynamicClientHarness()
        created = await apply_config_map(harness, resourceVersion=ABSENT_VERSION)
        assert created["metadata"]["managedFields"][0]["manager"] == "maker"  # the harness's field manager
        second_apply = await apply_config_map(harness, data={"a": "2"}, resourceVersion=ABSENT_VERSION)
        assert isinstance(second_apply, Stale)  # a conflict: nothing was changed
        assert await harness.objects.get(CONFIG_MAPS, "default", "one") == created

    async def test_takes_fields_over_but_only_from_the_version_that_was_read(self):
        harness = DynamicClientHarness()
        created = (await harness.client.post("/api/v1/namespaces/default/configmaps", json=config_map())).json()
        version = created["metadata"]["resourceVersion"]
        changed = await apply_config_map(harness, data={"a": "2"}, resourceVersion=version)
        assert changed["data"] == {"a": "2"}
        stale = await apply_config_map(harness, data={"a": "3"}, resourceVersion=version)
        assert "has been modified" in stale.text

    async def test_fields_that_the_schema_lacks_are_refused_permanently(self):
        harness = DynamicClientHarness()
        failure = await raised_failure(harness.objects.apply(CONFIG_MAPS, {**config_map(), "spec": {}}))
        assert ".spec: field not declared in schema" in failure.text
        assert failure.permanent

    async def test_a_value_that_cannot_be_converted_is_refused_permanently(self):
        harness = DynamicClientHarness()
        text = "failed to convert new object (default/one; /v1, Kind=Secret) to proper version: illegal base64 data"
        harness.script(JSONResponse({"kind": "Status", "message": text}, 500))
        assert (await raised_failure(apply_config_map(harness))).permanent

    async def test_a_long_error_message_keeps_the_field_at_its_start_and_the_reason_at_its_end(self):
        harness = DynamicClientHarness()
        text = f"spec.template: Invalid value: {{{'x' * 5000}}}: field is immutable"
        harness.script(JSONResponse({"kind": "Status", "message": text}, 422))
        failure = await raised_failure(apply_config_map(harness))
        assert "spec.template: Invalid value" in failure.text
        assert failure.text.endswith("field is immutable")

    async def test_a_missing_namespace_is_a_temporary_failure(self):
        harness = DynamicClientHarness()
        for write in (harness.objects.apply, harness.objects.create):
            failure = await raised_failure(write(CONFIG_MAPS, config_map(namespace="nowhere")))
            assert 'namespaces "nowhere" not found' in failure.text
            assert not failure.permanent

    async def test_a_namespace_that_is_being_deleted_is_a_temporary_failure(self):
        harness = DynamicClientHarness()
        namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "old"}}
        created = await harness.objects.create(NAMESPACES, namespace)
        await create_config_map(harness, namespace="old", finalizers=["example.com/hold"])
        await harness.objects.delete(NAMESPACES, created)
        failure = await raised_failure(apply_config_map(harness, "two", namespace="old"))
        assert "because it is being terminated" in failure.text
        assert not failure.permanent


class TestOtherWrites:
    async def test_create_never_changes_what_exists(self):
        harness = DynamicClientHarness()
        created = await create_config_map(harness)
        refusal = await create_config_map(harness, data={"a": "2"})
        assert "already exists" in refusal.text
        assert await harness.objects.get(CONFIG_MAPS, "default", "one") == created

    async def test_an_invalid_object_is_refused_permanently(self):
        harness = DynamicClientHarness()
        failure = await raised_failure(create_config_map(harness, "Not A Name"))
        assert failure.permanent

    async def test_replace_removes_what_is_not_given(self):
        harness = DynamicClientHarness()
        created = await create_config_map(harness, data={"a": "1", "b": "2"})
        replaced = await harness.objects.replace(CONFIG_MAPS, {**created, "data": {"b": "3"}})
        assert replaced["data"] == {"b": "3"}
        assert isinstance(await harness.objects.replace(CONFIG_MAPS, created), Stale)

    async def test_a_merge_patch_can_name_the_version_that_was_read(self):
        harness = DynamicClientHarness()
        created = await create_config_map(harness)
        change = {"metadata": {"resourceVersion": created["metadata"]["resourceVersion"]}, "data": {"b": "2"}}
        assert (await harness.objects.patch(CONFIG_MAPS, created, change))["data"] == {
            "a": "1",
            "b": "2",
        }
        assert isinstance(await harness.objects.patch(CONFIG_MAPS, created, change), Stale)
        other = {"metadata": {"uid": "another"}}
        assert isinstance(await harness.objects.patch(CONFIG_MAPS, created, other), Stale)

    async def test_a_json_patch_can_test_the_version_that_was_read(self):
        harness = DynamicClientHarness()
        created = await create_config_map(harness)
        test = {"op": "test", "path": "/metadata/resourceVersion", "value": created["metadata"]["resourceVersion"]}
        change = [test, {"op": "replace", "path": "/data/a", "value": "2"}]
        assert (await harness.objects.patch(CONFIG_MAPS, created, change))["data"] == {"a": "2"}
        assert isinstance(await harness.objects.patch(CONFIG_MAPS, created, change), Stale)

    async def test_an_object_that_is_gone_cannot_be_changed(self):
        harness = DynamicClientHarness()
        created = await create_config_map(harness)
        assert await harness.objects.delete(CONFIG_MAPS, created) is None
        assert isinstance(await harness.objects.replace(CONFIG_MAPS, created), Stale)
        assert isinstance(await harness.objects.patch(CONFIG_MAPS, created, {"data": None}), Stale)


class TestDelete:
    async def test_a_deletion_requires_the_uid_and_version_that_were_read(self):
        harness = DynamicClientHarness()
        created = await create_config_map(harness)
        version = created["metadata"]["resourceVersion"]
        changed = await harness.objects.patch(CONFIG_MAPS, created, {"data": {"b": "2"}})
        assert "ResourceVersion" in (await harness.objects.delete(CONFIG_MAPS, created)).text
        assert isinstance(await harness.objects.delete(CONFIG_MAPS, with_version(changed, version)), Stale)
        other = {**changed, "metadata": {**changed["metadata"], "uid": "another"}}
        assert "UID" in (await harness.objects.delete(CONFIG_MAPS, other)).text
        assert await harness.objects.delete(CONFIG_MAPS, changed) is None
        assert await harness.objects.delete(CONFIG_MAPS, changed) is None
        assert await harness.objects.get(CONFIG_MAPS, "default", "one") is None

    async def test_an_object_with_finalizers_is_returned_and_one_that_is_gone_is_not(self):
        harness = DynamicClientHarness()
        created = await create_config_map(harness, finalizers=["example.com/hold"])
        assert (await harness.objects.delete(CONFIG_MAPS, created))["metadata"]["deletionTimestamp"]
        account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "one", "namespace": "default"}}
        created = await harness.objects.create(SERVICE_ACCOUNTS, account)
        assert await harness.objects.delete(SERVICE_ACCOUNTS, created) is None
        created = await harness.objects.create(SERVICE_ACCOUNTS, account)
        path = "/api/v1/namespaces/default/serviceaccounts/one"
        assert (await harness.client.delete(path)).json()["kind"] == "ServiceAccount"  # the server does return it

    async def test_deleting_the_default_namespace_is_refused_permanently(self):
        harness = DynamicClientHarness()
        namespace = await harness.objects.get(NAMESPACES, "", "default")
        assert (await raised_failure(harness.objects.delete(NAMESPACES, namespace))).permanent


async def test_an_object_outside_the_core_api_group_can_be_applied():
    harness = DynamicClientHarness()
    lease = {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": "a", "namespace": "default"}}
    created = await harness.objects.apply(LEASES, lease)
    assert created["metadata"]["uid"]


async def test_a_server_that_does_not_answer_in_time_is_a_failure():
    harness = DynamicClientHarness()
    for call in (
        within(0, harness.objects.get(CONFIG_MAPS, "default", "one")),
        within(0, harness.objects.list(CONFIG_MAPS)),
        within(0, harness.objects.apply(CONFIG_MAPS, config_map())),
        within(0, harness.objects.delete(CONFIG_MAPS, config_map(uid="u", resourceVersion="2"))),
    ):
        assert "no time was left" in (await raised_failure(call)).text
    harness.script(lambda *_: asyncio.sleep(60))  # a server that hangs
    assert (
        "did not answer" in (await raised_failure(within(1, harness.objects.get(CONFIG_MAPS, "default", "one")))).text
    )
