"""Only an annotation that a known person has written is an approval."""

import pytest

from hooks.cli.objects.object_client import FIELD_MANAGER
from hooks.component.model.gate import read_approval
from hooks.component.model.names import APPROVE


@pytest.mark.parametrize(
    ("manager", "counts"), [("kubectl-annotate", True), ("ancient-changes", False), ("before-first-apply", False)]
)
def test_an_approval_whose_writer_the_api_server_has_forgotten_is_ignored(manager, counts):
    fields = {"f:metadata": {"f:annotations": {f"f:{APPROVE}": {}}}}
    entry = {"manager": manager, "operation": "Update", "fieldsV1": fields}
    metadata = {"annotations": {APPROVE: "release:1"}, "managedFields": [entry]}
    assert read_approval({"metadata": metadata}).covers("release:1") == counts


@pytest.mark.parametrize(
    ("manager", "owns_spec", "counts"), [("kapp", True, False), ("chat-bot", False, True), (FIELD_MANAGER, True, True)]
)
def test_an_unknown_writer_of_the_spec_cannot_approve(manager, owns_spec, counts):
    fields = {"f:metadata": {"f:annotations": {f"f:{APPROVE}": {}}}} | ({"f:spec": {"f:path": {}}} if owns_spec else {})
    entry = {"manager": manager, "operation": "Update", "fieldsV1": fields}
    metadata = {"annotations": {APPROVE: "release:1"}, "managedFields": [entry]}
    assert read_approval({"metadata": metadata}).covers("release:1") == counts


def test_only_an_update_of_the_annotation_itself_approves():
    annotated = {"f:metadata": {"f:annotations": {f"f:{APPROVE}": {}}}}
    applied = {"manager": "pipeline", "operation": "Apply", "fieldsV1": annotated}
    other = {"manager": "kubectl-label", "operation": "Update", "fieldsV1": {"f:metadata": {"f:labels": {}}}}
    for entries in ([], [applied], [other], [applied, other]):
        metadata = {"annotations": {APPROVE: "release:1"}, "managedFields": entries}
        assert not read_approval({"metadata": metadata}).covers("release:1")
