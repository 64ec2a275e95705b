"""By default, a deletion asks before it destroys data if a missing manifest may be its cause."""

import pytest

from hooks.aruba.engine.decide.objections import ObjectionEffect
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.common.kube_types.tool_keys import (
    APP_INSTANCE,
    ARGO_TRACKING_ID,
    COMPONENT_OWNER,
    DELETION_CONFIRMED,
    FLUX_KUSTOMIZATION,
    FLUX_RELEASE,
    HELM_RELEASE,
)
from tests.unit.aruba.engine.builders import time_ago
from tests.unit.aruba.engine.deletions import (
    ALLOWED,
    CASCADING,
    DELETE_ACCEPTED,
    ORPHANED,
    DeletionPass,
    decision,
    deleted,
    namespace,
    obj,
)

ASKS = ObjectionEffect.BLOCK
FLUX = {"labels": {FLUX_KUSTOMIZATION[1]: "shop"}}
TOOLS = {
    "Kustomization": FLUX,
    "HelmRelease": {"labels": {FLUX_RELEASE[1]: "shop"}},
    "Helm": {"annotations": {HELM_RELEASE[1]: "shop"}},
    "Argo CD": {"annotations": {ARGO_TRACKING_ID: "shop:"}},
    "Argo CD 2": {"labels": {APP_INSTANCE: "shop"}, "managedFields": [{"manager": "argocd-controller"}]},
}
NO_TOOLS = {
    "kubectl": {"labels": {APP_INSTANCE: "shop"}, "managedFields": [{"manager": "kubectl"}]},
    "Component": FLUX | {"annotations": {COMPONENT_OWNER: "cluster/default/shop"}},
}


def marked(raw, marks=FLUX):
    for field, value in marks.items():
        raw["metadata"][field] = raw["metadata"].get(field, {}) | value if isinstance(value, dict) else value
    return raw


@pytest.mark.parametrize("marks", TOOLS.values(), ids=TOOLS)
@pytest.mark.parametrize("kind", ["KMS", "Snapshot", "ElasticIP"])
async def test_the_data_of_an_object_that_a_tool_has_applied_waits(kind, marks):
    [objection] = (await DeletionPass(marked(deleted(kind), marks), obj("Project")).assess()).objections
    assert objection.reason == "ConfirmationRequired"


@pytest.mark.parametrize("marks", NO_TOOLS.values(), ids=NO_TOOLS)
async def test_other_deletions_ask_only_with_the_setting(marks):
    kms = marked(deleted("KMS"), marks)
    assert await decision(kms, obj("Project")) is Step.DELETE
    assert await decision(kms, obj("Project"), settings=EngineSettings(confirms_deletion=True)) is ASKS


async def test_nothing_asks_where_no_data_is_lost():
    assert await decision(marked(deleted("VPC")), obj("Project")) is Step.DELETE
    assert await decision(marked(deleted("Project")), marked(obj("VPC"))) is Step.DELETE_CHILDREN
    assert await decision(marked(deleted("KMS", ORPHANED)), obj("Project")) is Step.RELEASE
    assert await decision(marked(deleted("KMS", conditions=DELETE_ACCEPTED)), obj("Project")) is not ASKS


async def test_a_consent_ends_the_question_but_a_cloud_delete_policy_is_none():
    confirmed = marked(marked(deleted("KMS")), {"annotations": {DELETION_CONFIRMED: "kms-uid"}})
    assert await decision(confirmed, obj("Project")) is Step.DELETE
    assert await decision(marked(deleted("KMS", ALLOWED)), obj("Project")) is Step.DELETE
    assert await decision(marked(deleted("KMS", {"delete-policy": "delete"})), obj("Project")) is ASKS


async def test_a_pruned_owner_asks_for_the_data_inside_it():
    assert await decision(marked(deleted("Project")), obj("KMS")) is ASKS


async def test_the_deletion_of_a_hand_applied_owner_covers_what_is_below_it_once_it_has_begun():
    assert await decision(deleted("Project"), marked(obj("KMS"))) is Step.DELETE_CHILDREN
    assert await decision(marked(deleted("KMS")), deleted("Project", conditions=CASCADING)) is Step.DELETE
    assert await decision(marked(deleted("KMS", ago=600)), deleted("Project")) is ASKS
    namesake = deleted("Project", conditions=CASCADING, resourceID="another-id")
    assert await decision(marked(deleted("KMS")), namesake) is ASKS


async def test_the_deletion_of_a_namespace_asks_if_a_tool_has_applied_it_or_its_data():
    def terminating():
        return namespace(deletionTimestamp=time_ago(60))

    assert await decision(deleted("Project"), obj("KMS"), terminating()) is Step.DELETE_CHILDREN
    assert await decision(deleted("Project"), obj("KMS"), marked(terminating())) is ASKS
    assert await decision(deleted("Project"), marked(obj("KMS")), terminating()) is ASKS
    assert await decision(deleted("Project"), obj("KMS"), marked(namespace())) is Step.DELETE_CHILDREN
