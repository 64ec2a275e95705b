"""Reads and writes of objects of any kind, with the Kubernetes API of local mode: each method and each refusal."""

from __future__ import annotations

import pytest
from starlette.responses import JSONResponse

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.results import KubeFailure, Stale
from hooks.kube import dynamic as client
from hooks.kube.dynamic import ABSENT_VERSION
from tests.unit.kube.any_kind import World

MAPS = ApiResource("", "v1", "ConfigMap", "configmaps", True)
ACCOUNTS = ApiResource("", "v1", "ServiceAccount", "serviceaccounts", True)
SPACES = ApiResource("", "v1", "Namespace", "namespaces", False)
LEASES = ApiResource("coordination.k8s.io", "v1", "Lease", "leases", True)
TOYS = ApiResource("toys.example.com", "v1", "Toy", "toys", True)


def config(name="one", data=None, **metadata):
    meta = {"name": name, "namespace": "default", **metadata}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": data or {"a": "1"}}


def renewed(obj, version):
    return {**obj, "metadata": {**obj["metadata"], "resourceVersion": version}}


class TestReading:
    async def test_an_object_is_read_or_is_not_there(self):
        world = World()
        made = await world.objects.create(MAPS, config(), world.deadline())
        assert await world.objects.get(MAPS, "default", "one", world.deadline()) == made
        assert await world.objects.get(MAPS, "default", "two", world.deadline()) is None
        assert (await world.objects.get(SPACES, "", "default", world.deadline()))["kind"] == "Namespace"

    async def test_a_kind_that_is_not_served_proves_no_absence(self):
        world = World()
        failure = await world.objects.get(TOYS, "default", "one", world.deadline())
        assert isinstance(failure, KubeFailure)
        assert not failure.permanent
        assert isinstance(await world.objects.list(TOYS, world.deadline()), KubeFailure)

    async def test_lists_are_selected_and_read_page_by_page(self, monkeypatch):
        world = World()
        monkeypatch.setattr(client, "PAGE", 2)
        for number in range(5):
            await world.objects.create(MAPS, config(f"c{number}", labels={"side": "left"}), world.deadline())
        await world.objects.create(MAPS, config("other"), world.deadline())
        world.seen.clear()
        found = await world.objects.list(MAPS, world.deadline(), selector="side=left", namespace="default")
        assert [item["metadata"]["name"] for item in found] == ["c0", "c1", "c2", "c3", "c4"]
        assert {(item["apiVersion"], item["kind"]) for item in found} == {("v1", "ConfigMap")}
        assert len(world.seen) == 3
        assert len(await world.objects.list(MAPS, world.deadline(), limit=1)) == 1
        assert len(world.seen) == 4

    async def test_lists_of_metadata_have_the_real_kind_and_no_data(self):
        world = World()
        await world.objects.create(MAPS, config(labels={"side": "left"}), world.deadline())
        (item,) = await world.objects.list(MAPS, world.deadline(), metadata_only=True)
        assert (item["apiVersion"], item["kind"], item["metadata"]["name"]) == ("v1", "ConfigMap", "one")
        assert "data" not in item
        assert await world.objects.list(MAPS, world.deadline(), selector="side=right", metadata_only=True) == []

    async def test_a_failed_page_fails_the_list(self):
        world = World()
        world.script(JSONResponse({"items": [], "metadata": {"continue": "x"}}), JSONResponse({}, 410))
        failure = await world.objects.list(MAPS, world.deadline())
        assert "410" in failure.text
        assert not failure.permanent

    @pytest.mark.parametrize(("namespace", "name"), [("default", ""), ("default", ".."), ("..", "one")])
    async def test_a_name_cannot_lead_to_another_path(self, namespace, name):
        world = World()
        assert (await world.objects.get(MAPS, namespace, name, world.deadline())).permanent
        assert world.seen == []

    async def test_names_are_quoted(self):
        world = World()
        await world.objects.create(MAPS, config(), world.deadline())
        assert await world.objects.get(MAPS, "default", "one?x", world.deadline()) is None


class TestApply:
    async def test_creates_only_if_absent(self):
        world = World()
        made = await world.objects.apply(MAPS, config(resourceVersion=ABSENT_VERSION), world.deadline())
        assert made["metadata"]["managedFields"][0]["manager"] == "maker"
        again = await world.objects.apply(
            MAPS, config(data={"a": "2"}, resourceVersion=ABSENT_VERSION), world.deadline()
        )
        assert isinstance(again, Stale)
        assert await world.objects.get(MAPS, "default", "one", world.deadline()) == made

    async def test_takes_fields_over_but_only_from_the_version_that_was_read(self):
        world = World()
        made = (await world.client.post("/api/v1/namespaces/default/configmaps", json=config())).json()
        version = made["metadata"]["resourceVersion"]
        changed = await world.objects.apply(MAPS, config(data={"a": "2"}, resourceVersion=version), world.deadline())
        assert changed["data"] == {"a": "2"}
        stale = await world.objects.apply(MAPS, config(data={"a": "3"}, resourceVersion=version), world.deadline())
        assert "has been modified" in stale.text

    async def test_fields_that_the_schema_lacks_are_refused_for_good(self):
        world = World()
        failure = await world.objects.apply(MAPS, {**config(), "spec": {}}, world.deadline())
        assert ".spec: field not declared in schema" in failure.text
        assert failure.permanent

    async def test_a_value_that_cannot_be_converted_is_refused_for_good(self):
        world = World()
        text = "failed to convert new object (default/one; /v1, Kind=Secret) to proper version: illegal base64 data"
        world.script(JSONResponse({"kind": "Status", "message": text}, 500))
        assert (await world.objects.apply(MAPS, config(), world.deadline())).permanent

    async def test_the_reason_after_a_long_value_is_kept(self):
        world = World()
        text = f"spec.template: Invalid value: {{{'x' * 5000}}}: field is immutable"
        world.script(JSONResponse({"kind": "Status", "message": text}, 422))
        failure = await world.objects.apply(MAPS, config(), world.deadline())
        assert "spec.template: Invalid value" in failure.text
        assert failure.text.endswith("field is immutable")

    async def test_a_missing_namespace_is_a_failure_that_can_pass(self):
        world = World()
        for write in (world.objects.apply, world.objects.create):
            failure = await write(MAPS, config(namespace="nowhere"), world.deadline())
            assert 'namespaces "nowhere" not found' in failure.text
            assert not failure.permanent

    async def test_a_namespace_that_is_being_deleted_is_a_failure_that_can_pass(self):
        world = World()
        space = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "old"}}
        made = await world.objects.create(SPACES, space, world.deadline())
        await world.objects.create(MAPS, config(namespace="old", finalizers=["example.com/hold"]), world.deadline())
        await world.objects.delete(SPACES, made, world.deadline())
        failure = await world.objects.apply(MAPS, config("two", namespace="old"), world.deadline())
        assert "because it is being terminated" in failure.text
        assert not failure.permanent


class TestOtherWrites:
    async def test_create_never_changes_what_exists(self):
        world = World()
        await world.objects.create(MAPS, config(), world.deadline())
        assert "already exists" in (await world.objects.create(MAPS, config(), world.deadline())).text

    async def test_an_invalid_object_is_refused_for_good(self):
        world = World()
        failure = await world.objects.create(MAPS, config("Not A Name"), world.deadline())
        assert isinstance(failure, KubeFailure)
        assert failure.permanent

    async def test_replace_removes_what_is_not_given(self):
        world = World()
        made = await world.objects.create(MAPS, config(data={"a": "1", "b": "2"}), world.deadline())
        replaced = await world.objects.replace(MAPS, {**made, "data": {"b": "3"}}, world.deadline())
        assert replaced["data"] == {"b": "3"}
        assert isinstance(await world.objects.replace(MAPS, made, world.deadline()), Stale)

    async def test_a_merge_patch_can_name_the_version_that_was_read(self):
        world = World()
        made = await world.objects.create(MAPS, config(), world.deadline())
        change = {"metadata": {"resourceVersion": made["metadata"]["resourceVersion"]}, "data": {"b": "2"}}
        assert (await world.objects.patch(MAPS, made, change, world.deadline()))["data"] == {"a": "1", "b": "2"}
        assert isinstance(await world.objects.patch(MAPS, made, change, world.deadline()), Stale)
        other = {"metadata": {"uid": "another"}}
        assert isinstance(await world.objects.patch(MAPS, made, other, world.deadline()), Stale)

    async def test_a_json_patch_can_test_the_version_that_was_read(self):
        world = World()
        made = await world.objects.create(MAPS, config(), world.deadline())
        test = {"op": "test", "path": "/metadata/resourceVersion", "value": made["metadata"]["resourceVersion"]}
        change = [test, {"op": "replace", "path": "/data/a", "value": "2"}]
        assert (await world.objects.patch(MAPS, made, change, world.deadline()))["data"] == {"a": "2"}
        assert isinstance(await world.objects.patch(MAPS, made, change, world.deadline()), Stale)

    async def test_an_object_that_is_gone_cannot_be_changed(self):
        world = World()
        made = await world.objects.create(MAPS, config(), world.deadline())
        assert await world.objects.delete(MAPS, made, world.deadline()) is None
        assert isinstance(await world.objects.replace(MAPS, made, world.deadline()), Stale)
        assert isinstance(await world.objects.patch(MAPS, made, {"data": None}, world.deadline()), Stale)


class TestDelete:
    async def test_only_the_object_that_was_read(self):
        world = World()
        made = await world.objects.create(MAPS, config(), world.deadline())
        version = made["metadata"]["resourceVersion"]
        changed = await world.objects.patch(MAPS, made, {"data": {"b": "2"}}, world.deadline())
        assert "ResourceVersion" in (await world.objects.delete(MAPS, made, world.deadline())).text
        assert isinstance(await world.objects.delete(MAPS, renewed(changed, version), world.deadline()), Stale)
        other = {**changed, "metadata": {**changed["metadata"], "uid": "another"}}
        assert "UID" in (await world.objects.delete(MAPS, other, world.deadline())).text
        assert await world.objects.delete(MAPS, changed, world.deadline()) is None
        assert await world.objects.delete(MAPS, changed, world.deadline()) is None
        assert await world.objects.get(MAPS, "default", "one", world.deadline()) is None

    async def test_an_object_with_finalizers_is_returned_and_one_that_is_gone_is_not(self):
        world = World()
        made = await world.objects.create(MAPS, config(finalizers=["example.com/hold"]), world.deadline())
        assert (await world.objects.delete(MAPS, made, world.deadline()))["metadata"]["deletionTimestamp"]
        account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "one", "namespace": "default"}}
        made = await world.objects.create(ACCOUNTS, account, world.deadline())
        assert await world.objects.delete(ACCOUNTS, made, world.deadline()) is None
        made = await world.objects.create(ACCOUNTS, account, world.deadline())
        path = "/api/v1/namespaces/default/serviceaccounts/one"
        assert (await world.client.delete(path)).json()["kind"] == "ServiceAccount"

    async def test_a_protected_object_is_refused_for_good(self):
        world = World()
        space = await world.objects.get(SPACES, "", "default", world.deadline())
        assert (await world.objects.delete(SPACES, space, world.deadline())).permanent


async def test_named_groups_have_their_own_path():
    world = World()
    lease = {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": "a", "namespace": "default"}}
    made = await world.objects.apply(LEASES, lease, world.deadline())
    assert made["metadata"]["uid"]


async def test_a_server_that_does_not_answer_in_time_is_a_failure():
    world = World()
    for call in (
        world.objects.get(MAPS, "default", "one", world.deadline(0)),
        world.objects.list(MAPS, world.deadline(0)),
        world.objects.apply(MAPS, config(), world.deadline(0)),
        world.objects.delete(MAPS, config(uid="u", resourceVersion="2"), world.deadline(0)),
    ):
        assert "no time was left" in (await call).text
