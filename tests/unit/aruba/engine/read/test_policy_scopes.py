"""Where a policy does not apply as it was written: copied manifests and inherited values."""

from hooks.aruba.engine.read.policies import Policies, inherited_policies, read_policies
from hooks.aruba.model.annotations import ADOPTION_POLICY
from hooks.common.kube_types.object_meta import ObjectMeta
from tests.unit.aruba.engine.deletions import PROTECTED, obj


def metadata(annotations, **changes):
    return ObjectMeta.model_validate(obj("VPC", annotations)["metadata"] | changes)


def test_an_adoption_policy_that_was_copied_from_another_object_is_ignored():
    annotations = {"adoption-policy": "restore", "resource-path": "/projects vpc-uid"}
    of_namespace = {ADOPTION_POLICY: "never"}
    assert read_policies(metadata(annotations), of_namespace, {}) == Policies(adoption="always", restoring=True)
    assert read_policies(metadata(annotations, uid="copy-uid"), of_namespace, {}) == Policies(adoption="never")


def test_each_policy_against_a_deletion_is_reported_as_inherited_unless_the_object_shows_it():
    policies = Policies(protected=True, deletion="orphan", suspended=True, observing=True)
    others = {"delete-policy": "orphan", "suspend": "true", "mode": "observe"}
    assert inherited_policies(policies, metadata({})) == PROTECTED | others
    assert inherited_policies(policies, metadata(PROTECTED)) == others
    assert inherited_policies(Policies(deletion="delete"), metadata({})) == {}


def test_an_inherited_suspension_is_not_confused_with_the_mode_observe():
    assert inherited_policies(Policies(suspended=True), metadata({})) == {"suspend": "true"}
    assert inherited_policies(Policies(observing=True), metadata({})) == {"mode": "observe"}
