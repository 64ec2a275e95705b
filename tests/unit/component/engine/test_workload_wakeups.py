"""Whether a workload whose digest is not that of its record wakes its Component."""

import pytest

from hooks.component.engine.decide.wakeups import Reaction, react_to_workload
from hooks.component.model.names import DIGEST, SAP_OPERATOR_NAME
from tests.unit.component.engine.deletions import NOW, component, live, record

DIGEST_FIELD = {"f:metadata": {"f:annotations": {f"f:{DIGEST}": {}}}}
OTHER_FIELD = {"f:spec": {"f:replicas": {}}}


def react(state, digest, owned_fields):
    """The stored record says that the Deployment is ready with the digest `recorded`. It is not ready any more."""
    managers = [{"manager": manager, "fieldsV1": fields} for manager, fields in owned_fields.items()]
    workload = live("Deployment", annotations={DIGEST: digest}, managedFields=managers, spec={"replicas": 1})
    item = record(workload, since=None, digest="recorded", phase="Ready", status="Current")
    return react_to_workload(component(item, status={"state": state}), workload, NOW)


def test_the_write_of_a_pass_that_has_not_replied_yet_wakes_nothing():
    assert react("Ready", "new", {SAP_OPERATOR_NAME: DIGEST_FIELD}) is Reaction.LOOK_AGAIN


@pytest.mark.parametrize(("state", "expected"), [("Ready", Reaction.WAKE), ("Processing", Reaction.LOOK_AGAIN)])
def test_a_digest_that_kubectl_has_restored_wakes_a_component_at_rest(state, expected):
    assert react(state, "old", {SAP_OPERATOR_NAME: OTHER_FIELD, "kubectl": DIGEST_FIELD}) is expected


def test_a_workload_with_the_recorded_digest_wakes_its_component_when_it_stops_being_ready():
    assert react("Ready", "recorded", {SAP_OPERATOR_NAME: DIGEST_FIELD}) is Reaction.WAKE
