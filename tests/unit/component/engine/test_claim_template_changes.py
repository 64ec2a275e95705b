"""The message about a refused StatefulSet names only the fields of its claim templates that really differ."""

import pytest

from hooks.component.engine.decide.volumes.immutable_fields import find_immutable_changes


def stateful_set(**claim_spec):
    template = {"metadata": {"name": "data"}, "spec": claim_spec}
    return {"apiVersion": "apps/v1", "kind": "StatefulSet", "spec": {"volumeClaimTemplates": [template]}}


@pytest.mark.parametrize(("field", "differs"), [("volumeName", False), ("storageClassName", True)])
def test_an_empty_text_differs_from_a_missing_field_only_if_the_api_server_keeps_it(field, differs):
    assert bool(find_immutable_changes(stateful_set(**{field: ""}), stateful_set())) is differs
