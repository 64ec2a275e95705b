"""The manifest with which a refused reapply is repeated."""

from __future__ import annotations

from datetime import timedelta

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.engine.decide.fields.admitted_values import is_reapply, with_admitted_values
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.names import CONFIG_DIGESTS, DIGEST, SAP_OPERATOR_NAME
from hooks.component.model.policies import AdoptionPolicy, DeletePolicy, ReconcilePolicy, UpdatePolicy

HEAD = {"apiVersion": "v1", "kind": "Secret"}


def dependent_with(annotations=None, **content) -> Dependent:
    body = HEAD | {"metadata": {"name": "a", "annotations": annotations or {}}} | content
    policies = AdoptionPolicy.IF_UNOWNED, ReconcilePolicy.ON_OBJECT_CHANGE, UpdatePolicy.SSA_MERGE, DeletePolicy.DELETE
    return Dependent(Key.of(body), "v1", body, "one", *policies, 0, 0, None, timedelta(hours=1), ())


def live_with(own, **content):
    entries = [{"manager": SAP_OPERATOR_NAME, "fieldsV1": own}, {"manager": "kubectl", "fieldsV1": {"f:edited": {}}}]
    meta = {"name": "a", "uid": "1", "resourceVersion": "1", "annotations": {DIGEST: "one"}, "managedFields": entries}
    return HEAD | {"metadata": meta} | content


@pytest.mark.parametrize(
    ("wanted", "live", "own", "expected"),
    [
        ({"a": 1, "edited": 1}, {"a": 2, "edited": 2}, {"f:a": {}}, {"a": 2, "edited": 1}),
        ({"removed": 1}, {}, {"f:removed": {}}, {}),
        ({"empty": {}}, {"empty": {"a": 1}}, {"f:empty": {}}, {"empty": {}}),
        ({"status": {"a": 1}}, {}, {}, {"status": {"a": 1}}),
        (
            {"items": [{"name": "a", "n": 1}, {"name": "b", "n": 1}]},
            {"items": [{"name": "sidecar"}, {"name": "a", "n": 2, "default": 3}]},
            {"f:items": {'k:{"name":"a"}': {".": {}, "f:name": {}, "f:n": {}}}},
            {"items": [{"name": "a", "n": 2}, {"name": "b", "n": 1}]},
        ),
    ],
)
def test_only_the_fields_that_the_operator_still_owns_get_their_live_values(wanted, live, own, expected):
    found = live_with(own, **live)
    assert with_admitted_values(dependent_with(**wanted), found, found) == dependent_with(**expected)


def test_an_object_that_has_changed_since_the_plan_is_not_written():
    planned, changed = live_with({}), live_with({})
    changed["metadata"] |= {"resourceVersion": "2", "managedFields": []}
    assert with_admitted_values(dependent_with(), planned, changed)
    changed["metadata"]["labels"] = {"owner": "another"}
    assert with_admitted_values(dependent_with(), planned, changed) is None


def test_a_new_manifest_and_a_restart_are_no_reapply():
    live = live_with({})
    assert is_reapply(dependent_with(), live)
    assert not is_reapply(dependent_with()._replace(digest="two"), live)
    assert not is_reapply(dependent_with({CONFIG_DIGESTS: "Secret/b=1"})._replace(restarts=True), live)
