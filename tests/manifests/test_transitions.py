"""Immutable fields can change until the cloud resource exists, and never block a deletion.

The `Mutability` of a field says what an edit does. FREE: it updates the resource. REPLACES: it replaces the resource.
BOUND: it is refused once the resource exists. RESIZES: the same, unless the spec has a `resizePolicy`.
"""

from __future__ import annotations

import copy
from typing import Any

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import samples
from hooks.aruba.manifests.cel_rules import Mutability, mutability_of
from tests.aruba.kinds.data import kind_data, update_advice
from tests.manifests import objects
from tests.manifests.objects import schema_of, top_level_schema

CATALOG = discover()
KINDS = [str(kind) for kind in CATALOG]
OTHER_VALUES = {
    "string": "other",
    "integer": 9000,
    "boolean": None,
    "array": ["other"],
    "object": {"name": "o", "namespace": "o"},
}
"""For each type, a value that no sample has."""


def rejected_fields(*arguments: Any) -> list[str]:
    """Returns the fields whose CEL rules reject an update, except rules about fields that exclude each other."""
    return [
        path
        for path in objects.rejected_fields(*arguments)
        if path not in (".spec", ".spec.target", ".spec.userDataFrom")
    ]


def active_object(kind: str, **status: Any) -> dict[str, Any]:
    """Returns the kind's sample with all fields, and this status. Its resource exists only with a `resourceID`."""
    item = samples(CATALOG[kind])["full"]
    return {**item, "status": {"phase": "Active", **status}}


def with_field(item: dict[str, Any], path: str, value: Any) -> dict[str, Any]:
    """Returns a copy with another value of one field in the spec. None removes the field."""
    item = copy.deepcopy(item)
    *outer, last = path.split(".")
    parent = item["spec"]
    for step in outer:
        parent = parent.setdefault(step, {})
    if value is None:
        parent.pop(last, None)
    else:
        parent[last] = value
    return item


def other_value(crd: dict[str, Any], item: dict[str, Any], path: str) -> Any:
    """Returns a value that differs from the current one."""
    node, current = top_level_schema(crd, "spec"), item["spec"]
    for step in path.split("."):
        node, current = node["properties"][step], (current or {}).get(step)
    if "type" not in node:  # an integer or a string
        return 7  # any value that no sample has
    if node["type"] == "boolean":
        return not current
    if node["type"] == "array" and "properties" in node["items"]:
        return [OTHER_VALUES["object"]]
    return next(
        (word for word in node.get("enum", ()) if word != (current or node.get("default"))), OTHER_VALUES[node["type"]]
    )


@pytest.mark.parametrize("kind", KINDS)
def test_the_immutable_fields_have_a_rule_with_a_message(crd_of, kind):
    rules = {
        rule["fieldPath"].removeprefix(".spec."): rule
        for rule in schema_of(crd_of[kind]).get("x-kubernetes-validations", [])
        if rule["fieldPath"] != ".spec.tenant"  # it has its own tests
    }
    references = {field.name for field in CATALOG[kind].references}
    increase_only = {"sizeGB": "grow", "kubernetesVersion": "be raised", "highAvailability": "be turned on or raised"}
    replacing = set(CATALOG[kind].replace.fields)  # an edit of these fields replaces the resource
    refused = set(kind_data(kind).immutable) - {"tags"}  # an edit of fixed tags is accepted, and only reported
    advice = update_advice(kind, "immutable")
    assert set(rules) - set(increase_only) - references == refused - references - replacing, advice
    for name, rule in rules.items():
        end = f"can only {increase_only[name]}" if name in increase_only else "cannot be changed"
        if name in references:  # a seed is a reference that only provides the initial data, so it may be removed
            end = "cannot be added" if CATALOG[kind].by_name[name].seed else "cannot be added or removed"
        assert rule["message"].startswith(f"{name} {end} once the resource exists")
        if name == "kubernetesVersion":
            assert rule["message"].endswith("Set it to status.kubernetesVersion")
        elif name == "sizeGB":
            assert rule["message"].endswith("Set it to at least status.sizeGB")
        elif name in CATALOG[kind].edit_advice:
            assert "Revert the edit" in rule["message"]
        elif "Policy is Replace" not in rule["message"]:
            assert "Revert the edit" in rule["message"]
            assert ("create another" in rule["message"]) == (kind != "DBaaSGrant"), "two grants cannot have one user"
        assert rule["reason"] == "FieldValueForbidden"


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.every_kind
def test_the_rules_refuse_only_edits_of_immutable_fields(crd_of, kind, subtests):
    for field in CATALOG[kind].fields:
        with subtests.test(field.name):
            if field.name in kind_data(kind).paired:
                continue  # added or removed only together with another field; those rules have their own tests
            if mutability_of(CATALOG[kind], field) in (Mutability.FREE, Mutability.REPLACES):
                check_mutable(crd_of[kind], kind, field.name)
            elif field.to is not None:  # a reference
                check_reference_can_name_another_object(crd_of[kind], kind, field.name)
                if field.optional and field.inherited is None:  # `inherited`: it defaults to that of another object
                    check_cannot_be_added_or_removed(crd_of[kind], kind, field.name)
            elif mutability_of(CATALOG[kind], field) in (Mutability.BOUND, Mutability.RESIZES, Mutability.REBUILDS):
                check_immutable_once_created(crd_of[kind], kind, field.name)
                if field.optional:
                    check_cannot_be_added_or_removed(crd_of[kind], kind, field.name)
    no_spec = {"apiVersion": "arubacloud.com/v1alpha1", "kind": kind, "metadata": {}, "status": {"resourceID": "abc"}}
    for old in (no_spec, {**no_spec, "spec": {}}):
        assert rejected_fields(crd_of[kind], old, copy.deepcopy(old)) == [], "a stored object with an incomplete spec"


def check_immutable_once_created(crd, kind, name):
    without_status = {key: value for key, value in active_object(kind).items() if key != "status"}
    for old in (without_status, active_object(kind), active_object(kind, resourceID="")):
        assert rejected_fields(crd, old, with_field(old, name, other_value(crd, old, name))) == []
    old = active_object(kind, resourceID="abc")
    assert rejected_fields(crd, old, with_field(old, name, other_value(crd, old, name))) == [f".spec.{name}"]
    # A field may be edited if `status.differingFields` says that its value differs from the cloud's.
    for differing, refused in (([name], []), (["another"], [f".spec.{name}"])):
        old = active_object(kind, resourceID="abc", differingFields=differing)
        assert rejected_fields(crd, old, with_field(old, name, other_value(crd, old, name))) == refused


def check_reference_can_name_another_object(crd, kind, name):
    old = with_field(active_object(kind, resourceID="abc"), name, {"name": "before"})
    assert rejected_fields(crd, old, with_field(old, name, OTHER_VALUES["object"])) == []


def check_mutable(crd, kind, name):
    old = active_object(kind, resourceID="abc")
    for new in (with_field(old, name, other_value(crd, old, name)), with_field(old, name, None)):
        assert rejected_fields(crd, old, new) == []
        assert rejected_fields(crd, new, old) == []


def check_cannot_be_added_or_removed(crd, kind, name):
    full = active_object(kind, resourceID="abc")
    without = with_field(full, name, None)
    full = with_field(full, name, other_value(crd, without, name))
    can_be_removed = CATALOG[kind].by_name[name].seed or name == "userDataRevision"  # removing it asks for nothing
    assert rejected_fields(crd, full, without) == ([] if can_be_removed else [f".spec.{name}"])
    assert rejected_fields(crd, without, full) == [f".spec.{name}"]
    assert rejected_fields(crd, without, without) == []


def test_an_existing_volume_can_grow_but_not_shrink(crd_of):
    old = active_object("BlockStorage", resourceID="abc")
    assert rejected_fields(crd_of["BlockStorage"], old, with_field(old, "sizeGB", 41)) == []  # the sample has 40
    assert rejected_fields(crd_of["BlockStorage"], old, with_field(old, "sizeGB", 39)) == [".spec.sizeGB"]
    assert rejected_fields(crd_of["BlockStorage"], old, with_field(old, "sizeGB", None)) == [".spec.sizeGB"]


def test_the_kubernetes_version_can_only_increase_or_return_to_the_running_version(crd_of):
    old = with_field(active_object("KaaS", resourceID="abc", kubernetesVersion="1.8.0"), "kubernetesVersion", "1.9.9")
    for version in ("1.9.9", "1.9.10", "1.10.0", "2.0.0", "1.8.0", "1.9.8", "1.8.999", "0.10.10"):
        refused = [".spec.kubernetesVersion"] * (version in ("1.9.8", "1.8.999", "0.10.10"))
        assert rejected_fields(crd_of["KaaS"], old, with_field(old, "kubernetesVersion", version)) == refused, version


def test_a_volume_can_shrink_before_it_exists(crd_of):
    old = active_object("BlockStorage")  # without a resourceID
    assert rejected_fields(crd_of["BlockStorage"], old, with_field(old, "sizeGB", 1)) == []


@pytest.mark.parametrize("status", [{}, {"resourceID": "abc"}])
def test_the_tenant_of_a_project_can_never_change(crd_of, status):
    old = active_object("Project", **status)
    for tenant in ("ARU-000002", None):
        assert rejected_fields(crd_of["Project"], old, with_field(old, "tenant", tenant)) == [".spec.tenant"]


def test_a_project_without_a_tenant_can_be_updated(crd_of):
    """The Go operator's rule lacks this exception and rejects every later update of such a Project."""
    old = with_field(active_object("Project", resourceID="abc"), "tenant", None)
    assert rejected_fields(crd_of["Project"], old, with_field(old, "description", "new")) == []
    assert rejected_fields(crd_of["Project"], old, with_field(old, "tenant", "ARU-000001")) == []


def test_a_tenant_that_was_added_to_a_project_can_be_removed_but_not_changed(crd_of):
    old = active_object("Project", resourceID="abc", tenantAdded=True)
    assert rejected_fields(crd_of["Project"], old, with_field(old, "tenant", None)) == []
    assert rejected_fields(crd_of["Project"], old, with_field(old, "tenant", "ARU-000002")) == [".spec.tenant"]


def test_the_spec_cannot_be_removed(crd_of):
    old = active_object("VPC", resourceID="abc")
    new = {name: value for name, value in old.items() if name != "spec"}
    assert rejected_fields(crd_of["VPC"], old, new) == [".spec.region"]
