"""Immutable fields: free before the cloud has the resource, then fixed, and never an obstacle for a deletion."""

from __future__ import annotations

import copy
from typing import Any

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import samples
from hooks.aruba.manifests.cel_rules import Mutability, mutability_of
from tests.kinds.data import kind_data
from tests.manifests import objects
from tests.manifests.objects import part, schema_of

CATALOG = discover()
KINDS = [str(kind) for kind in CATALOG]
OTHERS = {
    "string": "other",
    "integer": 9000,
    "boolean": None,
    "array": ["other"],
    "object": {"name": "o", "namespace": "o"},
}


def refusals(*arguments: Any) -> list[str]:
    """Leaves out the rules about fields that exclude each other, since these tests change one field at a time."""
    return [
        path for path in objects.refusals(*arguments) if path not in (".spec", ".spec.target", ".spec.userDataFrom")
    ]


def thing(kind: str, **status: Any) -> dict[str, Any]:
    made = samples(CATALOG[kind])["full"]
    return {**made, "status": {"phase": "Active", **status}}


def with_field(made: dict[str, Any], path: str, value: Any) -> dict[str, Any]:
    """Returns a copy with another value of one field in the spec. None removes the field."""
    made = copy.deepcopy(made)
    *outer, last = path.split(".")
    place = made["spec"]
    for step in outer:
        place = place.setdefault(step, {})
    if value is None:
        place.pop(last, None)
    else:
        place[last] = value
    return made


def another(crd: dict[str, Any], made: dict[str, Any], path: str) -> Any:
    """Returns a value that differs from the current one."""
    node, now = part(crd, "spec"), made["spec"]
    for step in path.split("."):
        node, now = node["properties"][step], (now or {}).get(step)
    if "type" not in node:  # an integer or a string
        return 7
    if node["type"] == "boolean":
        return not now
    if node["type"] == "array" and "properties" in node["items"]:
        return [OTHERS["object"]]
    return next((word for word in node.get("enum", ()) if word != (now or node.get("default"))), OTHERS[node["type"]])


@pytest.mark.parametrize("kind", KINDS)
def test_the_immutable_fields_have_a_rule_with_a_message(crd_of, kind):
    rules = {
        rule["fieldPath"].removeprefix(".spec."): rule
        for rule in schema_of(crd_of[kind]).get("x-kubernetes-validations", [])
    }
    references = {field.name for field in CATALOG[kind].references}
    growing = {"sizeGB": "grow", "kubernetesVersion": "be raised", "highAvailability": "be turned on or raised"}
    assert set(rules) - set(growing) - references == set(kind_data(kind).fixed) - references - set(
        CATALOG[kind].replace.fields
    )
    for name, rule in rules.items():
        end = f"can only {growing[name]}" if name in growing else "cannot be changed"
        if name in references:
            end = "cannot be added" if CATALOG[kind].by_name[name].seed else "cannot be added or removed"
        assert rule["message"].startswith(f"{name} {end} once the resource exists")
        assert ("Do not use --force" in rule["message"]) == (kind != "DBaaSGrant")
        assert ("and its data" in rule["message"]) == (not CATALOG[kind].recreate)
        assert ("create another" in rule["message"]) == (kind != "DBaaSGrant"), "two grants cannot have one user"
        assert rule["reason"] == "FieldValueForbidden"


@pytest.mark.parametrize("kind", KINDS)
def test_the_rules_refuse_only_edits_of_immutable_fields(crd_of, kind, subtests):
    for field in CATALOG[kind].fields:
        with subtests.test(field.name):
            if field.name in kind_data(kind).paired:
                continue  # the kind's own rules apply, which have their own tests
            if mutability_of(CATALOG[kind], field) in (Mutability.FREE, Mutability.REPLACES):
                can_always_change(crd_of[kind], kind, field.name)
            elif field.to is not None:
                can_get_another_name(crd_of[kind], kind, field.name)
                if field.optional and field.inherited is None:
                    cannot_be_added_or_removed(crd_of[kind], kind, field.name)
            elif mutability_of(CATALOG[kind], field) in (Mutability.BOUND, Mutability.RESIZES):
                can_change_only_before_the_resource_exists(crd_of[kind], kind, field.name)
                if field.optional:
                    cannot_be_added_or_removed(crd_of[kind], kind, field.name)
    bare = {"apiVersion": "arubacloud.com/v1alpha1", "kind": kind, "metadata": {}, "status": {"resourceID": "abc"}}
    for old in (bare, {**bare, "spec": {}}):
        assert refusals(crd_of[kind], old, copy.deepcopy(old)) == [], "a stored object with an incomplete spec"


def can_change_only_before_the_resource_exists(crd, kind, name):
    without_status = {part: value for part, value in thing(kind).items() if part != "status"}
    for old in (without_status, thing(kind), thing(kind, resourceID="")):
        assert refusals(crd, old, with_field(old, name, another(crd, old, name))) == []
    old = thing(kind, resourceID="abc")
    assert refusals(crd, old, with_field(old, name, another(crd, old, name))) == [f".spec.{name}"]
    for differing, refused in (([name], []), (["another"], [f".spec.{name}"])):
        old = thing(kind, resourceID="abc", differingFields=differing)
        assert refusals(crd, old, with_field(old, name, another(crd, old, name))) == refused


def can_get_another_name(crd, kind, name):
    old = with_field(thing(kind, resourceID="abc"), name, {"name": "before"})
    assert refusals(crd, old, with_field(old, name, OTHERS["object"])) == []


def can_always_change(crd, kind, name):
    old = thing(kind, resourceID="abc")
    for new in (with_field(old, name, another(crd, old, name)), with_field(old, name, None)):
        assert refusals(crd, old, new) == []
        assert refusals(crd, new, old) == []


def cannot_be_added_or_removed(crd, kind, name):
    full = thing(kind, resourceID="abc")
    less = with_field(full, name, None)
    full = with_field(full, name, another(crd, less, name))
    assert refusals(crd, full, less) == ([] if CATALOG[kind].by_name[name].seed else [f".spec.{name}"])
    assert refusals(crd, less, full) == [f".spec.{name}"]
    assert refusals(crd, less, less) == []


def test_an_existing_volume_can_grow_but_not_shrink(crd_of):
    old = thing("BlockStorage", resourceID="abc")
    assert refusals(crd_of["BlockStorage"], old, with_field(old, "sizeGB", 41)) == []
    assert refusals(crd_of["BlockStorage"], old, with_field(old, "sizeGB", 39)) == [".spec.sizeGB"]
    assert refusals(crd_of["BlockStorage"], old, with_field(old, "sizeGB", None)) == [".spec.sizeGB"]


def test_a_version_goes_up_by_its_numbers_or_back_to_the_one_that_runs(crd_of):
    old = with_field(thing("KaaS", resourceID="abc", kubernetesVersion="1.8.0"), "kubernetesVersion", "1.9.9")
    for version in ("1.9.9", "1.9.10", "1.10.0", "2.0.0", "1.8.0", "1.9.8", "1.8.999", "0.10.10"):
        lower = [".spec.kubernetesVersion"] * (version in ("1.9.8", "1.8.999", "0.10.10"))
        assert refusals(crd_of["KaaS"], old, with_field(old, "kubernetesVersion", version)) == lower, version


def test_a_volume_can_shrink_before_it_exists(crd_of):
    old = thing("BlockStorage")
    assert refusals(crd_of["BlockStorage"], old, with_field(old, "sizeGB", 1)) == []


@pytest.mark.parametrize("status", [{}, {"resourceID": "abc"}])
def test_the_tenant_of_a_project_can_never_change(crd_of, status):
    old = thing("Project", **status)
    for tenant in ("ARU-000002", None):
        assert refusals(crd_of["Project"], old, with_field(old, "tenant", tenant)) == [".spec.tenant"]


def test_a_project_without_a_tenant_can_be_updated(crd_of):
    """The Go operator's rule lacks this exception and rejects every later update of such a Project (go §1.1)."""
    old = with_field(thing("Project", resourceID="abc"), "tenant", None)
    assert refusals(crd_of["Project"], old, with_field(old, "description", "new")) == []
    assert refusals(crd_of["Project"], old, with_field(old, "tenant", "ARU-000001")) == []


def test_the_spec_cannot_be_removed(crd_of):
    old = thing("VPC", resourceID="abc")
    new = {name: value for name, value in old.items() if name != "spec"}
    assert refusals(crd_of["VPC"], old, new) == [".spec.region"]
