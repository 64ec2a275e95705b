"""The Component operator knows cloud kinds only from their descriptions, which are annotations of their CRDs."""

from __future__ import annotations

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.common.kube_types.kind_description import KIND_DESCRIPTION, KindDescription
from hooks.component.model.descriptions import Kinds
from tests.support.pages import REPO_ROOT


def test_the_component_operator_names_the_aruba_api_group_only_for_its_permissions_and_for_the_project():
    files = (REPO_ROOT / "hooks/component").rglob("*.py")
    naming = {path.name for path in files if "arubacloud" in path.read_text()}
    assert naming == {"access.py", "advice.py", "kinds.py", "rbac.py"}


def test_each_field_that_a_description_names_is_in_the_schema():
    for crd in crds(discover()):
        description = KindDescription.model_validate_json(crd["metadata"]["annotations"][KIND_DESCRIPTION])
        references = (*description.partOf, *description.uses)  # its owners, and the objects that it needs
        paths = [item.field for item in (*references, *description.irreversible)]  # irreversible: a rollback keeps it
        paths += (reference.idField for reference in references)  # the field with the ID of the reference's target
        paths += (field.ifFailed for field in description.irreversible if field.ifFailed != "restore")  # else a path
        for path in filter(None, paths):
            node = crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]
            for step in path.split("."):
                assert step in node["properties"], (crd["metadata"]["name"], path)
                node = node["properties"][step]


@pytest.mark.parametrize(
    ("text", "fault"),
    [
        ("", "Invalid JSON"),
        ("data: true", "Invalid JSON"),
        ("[]", "should be an object"),
        ('{"data": "true"}', "data: Input should be a valid boolean"),
        ('{"instructions": [""]}', "instructions.0"),
        ('{"irreversible": [{"field": "spec.*", "ifFailed": "restore"}]}', "without *"),
        ('{"protectedBy": [{}]}', "set annotation or field"),
        ('{"partOf": [{"field": "cluster", "kind": "Cluster"}]}', "partOf.0.field"),
    ],
)
def test_an_invalid_description_is_reported_with_its_key(text: str, fault: str):
    assert fault in Kinds({("example.com", "Widget"): text}).faults["example.com", "Widget"]
