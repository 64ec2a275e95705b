"""Which live fields a new manifest displaces, and what that does to `managedFields`."""

from __future__ import annotations

from types import SimpleNamespace

import pytest

from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.component.engine.decide.exclusive_fields import find_displaced, without_displaced
from hooks.component.engine.decide.managed_fields import prepare_managed_fields
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.policies import UpdatePolicy

ROLLING = {"strategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": "25%"}}}
RECREATE = {"strategy": {"type": "Recreate"}}
MAIN = 'k:{"name":"main"}'


def thing(spec, *entries, api_version="apps/v1"):
    return {"apiVersion": api_version, "kind": "Thing", "metadata": {"managedFields": list(entries)}, "spec": spec}


def merging(body):
    return SimpleNamespace(body=body, update=UpdatePolicy.SSA_MERGE, instructions=())


def entry(manager, spec, operation="Update", version="apps/v1"):
    who = {"manager": manager, "operation": operation, "apiVersion": version}
    return {**who, "fieldsType": "FieldsV1", "fieldsV1": {"f:spec": spec}}


def main(**fields):
    return {"containers": [{"name": "side"}, {"name": "main", **fields}]}


@pytest.mark.parametrize(
    ("old", "new", "gone"),
    [
        (ROLLING, RECREATE, ["f:strategy/f:rollingUpdate"]),
        (ROLLING, {"strategy": {"type": "RollingUpdate"}}, []),
        (ROLLING, {"strategy": {}}, []),
        (ROLLING, {"strategy": {**ROLLING["strategy"], "type": "Recreate"}}, []),
        (ROLLING, {"strategy": "Recreate"}, []),
        ({"conversion": {"webhook": {}}}, {"conversion": {"strategy": "None"}}, ["f:conversion/f:webhook"]),
        (
            main(startupProbe={"exec": {}, "periodSeconds": 1}),
            main(startupProbe={"grpc": {}}),
            [f"f:containers/{MAIN}/f:startupProbe/f:exec"],
        ),
        (main(startupProbe={"exec": {}}), main(startupProbe={"periodSeconds": 1}), []),
        (
            {"volumes": [{"name": "main", "nfs": {}}]},
            {"volumes": [{"name": "main", "csi": {}}]},
            [f"f:volumes/{MAIN}/f:nfs"],
        ),
        ({"volumes": [{"name": "main", "nfs": {}}]}, {"volumes": [{"name": "main"}, {"name": "b", "csi": {}}, 1]}, []),
    ],
)
def test_only_what_the_manifest_excludes_is_displaced(old, new, gone):
    assert ["/".join(path[1:]) for path in find_displaced(thing(new), thing(old))] == gone


def test_the_fields_of_custom_kinds_are_not_guessed():
    assert find_displaced(thing(RECREATE, api_version="things.example/v1"), thing(ROLLING)) == []


def test_a_null_for_a_displaced_field_is_left_out():
    new = thing(main(startupProbe={"exec": None, "grpc": {}}, command=None))
    sent = without_displaced(new, thing(main(startupProbe={"exec": {}})))
    assert sent == thing(main(startupProbe={"grpc": {}}, command=None))


def test_the_operator_becomes_the_only_owner_of_a_displaced_field():
    shared = {"f:replicas": {}, "f:strategy": {"f:rollingUpdate": {".": {}, "f:maxSurge": {}}}}
    live = thing(ROLLING, entry("other", shared))
    assert prepare_managed_fields(live, merging(thing(ROLLING))) is None
    assert prepare_managed_fields(live, merging(thing(RECREATE))) == [
        entry("other", {"f:replicas": {}}),
        entry(SAP_OPERATOR_NAME, {"f:strategy": {"f:rollingUpdate": {}}}, "Apply"),
    ]


def test_only_entries_of_removed_versions_get_another_one():
    served = ApiResources(
        ApiResource("apps", version, "Thing", "things", True, frozenset()) for version in ("v1", "v2")
    )
    newer = entry("other", {"f:c": {}}, version="apps/v2")
    live = thing({}, entry("other", {"f:a": {}}, version="apps/v1beta1"), entry("other", {"f:b": {}}), newer)
    assert prepare_managed_fields(live, merging(thing({})), served) == [
        entry("other", {"f:a": {}, "f:b": {}}),
        newer,
    ]
