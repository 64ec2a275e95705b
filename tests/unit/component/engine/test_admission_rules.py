"""A dropped admission rule is pruned first, unless that would leave a gap or expose data."""

from datetime import timedelta

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.engine.decide.handover.offers import OFFER_TIME
from hooks.component.engine.decide.pruning.admission_rules import find_corrections
from tests.unit.component.engine.deletions import GATED, PVC
from tests.unit.component.engine.rollouts import Rollouts, obj, web

WEBHOOK = "ValidatingWebhookConfiguration"
POLICY = "ValidatingAdmissionPolicy"
BINDING = "ValidatingAdmissionPolicyBinding"
QUOTA = obj("ResourceQuota", "quota")


def webhook(name="hook", version="1", operation="CREATE"):
    return obj(WEBHOOK, name, version, webhooks=[{"name": f"{name}.x.io", "rules": [{"operations": [operation]}]}])


def policy(operation="CREATE"):
    return obj(POLICY, "policy", spec={"matchConstraints": {"resourceRules": [{"operations": [operation]}]}})


BOUND = obj(BINDING, "binding", spec={"policyName": "policy"})


@pytest.mark.parametrize(
    "kind", ["ResourceQuota", "LimitRange", WEBHOOK, "MutatingWebhookConfiguration", POLICY, BINDING]
)
def test_a_dropped_rule_is_deleted_before_any_write(kind):
    app = Rollouts(web(), obj(kind, "rule"), obj("NetworkPolicy", "allow"))
    app.commit(web("bad"))
    assert app.writes == ["delete rule", "update web"]
    assert app.plans[0].prunes_ahead
    assert [step.item.name for step in app.plans[0].changes] == ["web"]


def test_a_dropped_rule_is_deleted_before_the_pre_hooks():
    app = Rollouts(web(), QUOTA)
    assert app.commit(web("2"), last_wave=-1).waves_ready
    assert app.writes == ["delete quota"]


def test_an_operation_of_an_earlier_release_deletes_no_rule_first():
    app = Rollouts(web(), QUOTA, rules=GATED)
    app.commit(web("bad"))
    assert app.writes == ["update web"]


def test_the_deletion_of_a_component_keeps_its_order():
    app = Rollouts(web(), webhook())
    app.commit(deleting=True)
    assert app.writes == ["delete web", "delete hook"]


def test_a_rule_whose_deletion_was_refused_does_not_stop_the_waves():
    app = Rollouts(web(), QUOTA)
    app.commit(web("bad"), refused_ahead=frozenset(app.live))
    assert app.writes == ["update web"]


@pytest.mark.parametrize(
    ("before", "after", "write"),
    [
        ([], [obj("ResourceQuota", "new", apply_order="1")], "create new"),
        ([], [obj("LimitRange", "new")], "create new"),
        ([obj("ResourceQuota", "kept")], [obj("ResourceQuota", "kept", "2")], "update kept"),
    ],
    ids=["renamed", "other-kind", "merged"],
)
def test_a_quota_is_replaced_without_a_gap_before_the_hooks_and_waves(before, after, write):
    app = Rollouts(web(), QUOTA, *before)
    app.commit(web("2"), *after, last_wave=-1)
    assert app.writes == [write, "delete quota"]


def test_a_quota_is_kept_while_its_replacement_is_refused():
    app = Rollouts(web(), QUOTA)
    refused = frozenset({Key("", "ResourceQuota", "home", "new")})
    app.commit(web("bad"), obj("ResourceQuota", "new", apply_order="1"), refused_ahead=refused)
    assert app.writes == ["update web"]


def test_a_replacement_counts_although_the_reply_of_its_pass_was_lost():
    app = Rollouts(QUOTA, obj("ResourceQuota", "kept"))
    stored = app.inventory
    app.commit(QUOTA, obj("ResourceQuota", "kept", "2"))
    app.inventory = stored
    app.commit(obj("ResourceQuota", "kept", "2"), last_wave=-1)
    assert app.writes == ["delete quota"]


@pytest.mark.parametrize(("old", "new"), [(WEBHOOK, WEBHOOK), (WEBHOOK, "LimitRange"), ("LimitRange", BINDING)])
def test_any_other_rule_is_kept_until_the_wave_of_its_replacement(old, new):
    app = Rollouts(obj(old, "old"))
    app.commit(web("bad"), obj(new, "new", apply_order="1"))
    assert app.writes == ["create web"]
    app.commit(web(), obj(new, "new", apply_order="1"), web("bad", "last", apply_order="2"))
    assert app.writes == ["update web", "create new", "delete old", "create last"]


@pytest.mark.parametrize(
    ("before", "after"),
    [([webhook()], [webhook(version="2")]), ([], [obj("ResourceQuota", "new", namespace="away")])],
    ids=["changed-rule-of-another-kind", "other-namespace"],
)
def test_a_rule_does_not_wait_for_one_that_cannot_replace_it(before, after):
    app = Rollouts(QUOTA, *before)
    app.commit(*after, last_wave=-1)
    assert app.writes == ["delete quota"]


def test_a_rule_that_may_be_moving_to_another_component_is_offered_first():
    app = Rollouts(web(), QUOTA, confirms_pruning=True)
    app.commit(web("bad"))
    assert app.writes == ["update web"]
    app.now += OFFER_TIME + timedelta(seconds=1)
    app.commit(web("bad"))
    assert app.writes == ["delete quota"]


@pytest.mark.parametrize("fields", [{"delete_order": "1"}, {"delete_policy": "orphan"}])
def test_the_policies_of_a_rule_apply(fields):
    app = Rollouts(web(), obj("ResourceQuota", "quota", **fields), obj("ConfigMap", "dropped"))
    app.commit(web("bad"))
    assert "quota" in app.names


@pytest.mark.parametrize(
    ("rules", "guards"),
    [
        ([webhook(operation="DELETE")], True),
        ([webhook(operation="*")], True),
        ([webhook()], False),
        ([policy("DELETE"), BOUND], True),
        ([policy(), BOUND], False),
        ([BOUND], True),
    ],
)
@pytest.mark.parametrize("kind", [PVC, "ConfigMap"])
def test_a_rule_that_can_refuse_deletions_keeps_guarding_dropped_data(rules, guards, kind):
    app = Rollouts(web(), obj(kind, "dropped"), *rules)
    app.commit(web("bad"))
    app.now += OFFER_TIME
    app.commit(web("bad"))
    kept = {rule["metadata"]["name"] for rule in rules} if guards and kind == PVC else set()
    assert app.names == {"web", "dropped", *kept}


@pytest.mark.parametrize(
    ("before", "after", "refusal", "first"),
    [
        ([webhook()], [webhook(version="2")], 'failed calling webhook "hook.x.io": no endpoints', ["hook"]),
        ([webhook()], [webhook("new")], 'admission webhook "hook.x.io" denied the request', ["new"]),
        ([BOUND], [BOUND | {"spec": {"policyName": "b"}}], "ValidatingAdmissionPolicy 'policy' denied", ["binding"]),
        ([webhook()], [webhook(version="2")], 'admission webhook "other.x.io" denied the request', []),
        ([webhook()], [webhook(), webhook("new")], 'failed calling webhook "hook.x.io"', []),
    ],
    ids=["corrected", "replaced", "binding", "foreign", "unchanged"],
)
def test_a_rule_that_refuses_the_writes_of_its_own_correction_is_corrected_first(before, after, refusal, first):
    app = Rollouts(web(), *before)
    plan = app.commit(web("2"), *after, writes=False)
    assert [step.item.name for step in find_corrections([refusal], plan, app.snapshot())] == first
