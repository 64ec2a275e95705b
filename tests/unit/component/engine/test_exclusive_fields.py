"""A live field is *displaced* if the new manifest excludes it, as the strategy Recreate excludes `rollingUpdate`."""

from __future__ import annotations

from types import SimpleNamespace

import pytest

from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.component.engine.decide.fields.exclusive_fields import find_displaced, without_displaced
from hooks.component.engine.decide.fields.managed_fields import prepare_managed_fields
from hooks.component.model.names import SAP_OPERATOR_NAME  # also our operator's field manager
from hooks.component.model.policies import UpdatePolicy

ROLLING = {"strategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": "25%"}}}
RECREATE = {"strategy": {"type": "Recreate"}}
MAIN_KEY = 'k:{"name":"main"}'  # how managedFields names the list item main


def object_with_spec(spec, *entries, api_version="apps/v1"):
    return {"apiVersion": api_version, "kind": "Thing", "metadata": {"managedFields": list(entries)}, "spec": spec}


def ssa_merge_dependent(body):  # a stand-in for a dependent with this manifest, updated by server-side apply
    return SimpleNamespace(body=body, update=UpdatePolicy.SSA_MERGE, instructions=())


def managed_fields_entry(manager, spec, operation="Update", version="apps/v1"):
    identity = {"manager": manager, "operation": operation, "apiVersion": version}
    return {**identity, "fieldsType": "FieldsV1", "fieldsV1": {"f:spec": spec}}


def pod_with_main_container(**fields):
    return {"containers": [{"name": "side"}, {"name": "main", **fields}]}


@pytest.mark.parametrize(
    ("old", "new", "displaced"),
    [
        (ROLLING, RECREATE, ["f:strategy/f:rollingUpdate"]),
        (ROLLING, {"strategy": {"type": "RollingUpdate"}}, []),
        (ROLLING, {"strategy": {}}, []),
        (ROLLING, {"strategy": {**ROLLING["strategy"], "type": "Recreate"}}, []),
        (ROLLING, {"strategy": "Recreate"}, []),
        ({"conversion": {"webhook": {}}}, {"conversion": {"strategy": "None"}}, ["f:conversion/f:webhook"]),
        (
            pod_with_main_container(startupProbe={"exec": {}, "periodSeconds": 1}),
            pod_with_main_container(startupProbe={"grpc": {}}),
            [f"f:containers/{MAIN_KEY}/f:startupProbe/f:exec"],
        ),
        (
            pod_with_main_container(startupProbe={"exec": {}}),
            pod_with_main_container(startupProbe={"periodSeconds": 1}),
            [],
        ),
        (
            {"volumes": [{"name": "main", "nfs": {}}]},
            {"volumes": [{"name": "main", "csi": {}}]},
            [f"f:volumes/{MAIN_KEY}/f:nfs"],
        ),
        ({"volumes": [{"name": "main", "nfs": {}}]}, {"volumes": [{"name": "main"}, {"name": "b", "csi": {}}, 1]}, []),
    ],
)
def test_only_what_the_manifest_excludes_is_displaced(old, new, displaced):
    assert ["/".join(path[1:]) for path in find_displaced(object_with_spec(new), object_with_spec(old))] == displaced


def test_the_fields_of_custom_kinds_are_not_guessed():
    assert find_displaced(object_with_spec(RECREATE, api_version="things.example/v1"), object_with_spec(ROLLING)) == []


def test_a_null_for_a_displaced_field_is_left_out():
    new = object_with_spec(pod_with_main_container(startupProbe={"exec": None, "grpc": {}}, command=None))
    sent = without_displaced(new, object_with_spec(pod_with_main_container(startupProbe={"exec": {}})))
    assert sent == object_with_spec(pod_with_main_container(startupProbe={"grpc": {}}, command=None))


def test_the_operator_becomes_the_only_owner_of_a_displaced_field():
    shared = {"f:replicas": {}, "f:strategy": {"f:rollingUpdate": {".": {}, "f:maxSurge": {}}}}
    live = object_with_spec(ROLLING, managed_fields_entry("other", shared))
    assert prepare_managed_fields(live, ssa_merge_dependent(object_with_spec(ROLLING))) is None  # no change
    assert prepare_managed_fields(live, ssa_merge_dependent(object_with_spec(RECREATE))) == [
        managed_fields_entry("other", {"f:replicas": {}}),
        managed_fields_entry(SAP_OPERATOR_NAME, {"f:strategy": {"f:rollingUpdate": {}}}, "Apply"),
    ]


def test_only_managed_fields_of_a_removed_api_version_are_moved_to_a_served_version():
    served = ApiResources(ApiResource("apps", version, "Thing", "things", namespaced=True) for version in ("v1", "v2"))
    newer = managed_fields_entry("other", {"f:c": {}}, version="apps/v2")
    live = object_with_spec(
        {},
        managed_fields_entry("other", {"f:a": {}}, version="apps/v1beta1"),
        managed_fields_entry("other", {"f:b": {}}),
        newer,
    )
    assert prepare_managed_fields(live, ssa_merge_dependent(object_with_spec({})), served) == [
        managed_fields_entry("other", {"f:a": {}, "f:b": {}}),
        newer,
    ]
