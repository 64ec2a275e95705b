"""The bundled health checks, and what every health check does with outdated conditions, hints and messages."""

from datetime import UTC, datetime
from functools import cache

import pytest

from hooks.component.engine.observe.readiness import (
    assess_readiness,
    assess_status,
    assess_with_check,
    check_input,
    check_result,
)
from hooks.component.model.health_checks import Rule, bundled_rules, rules_of
from hooks.component.model.names import STATUS_HINT
from hooks.component.model.spec import ComponentSpec
from hooks.component.render.health_checks import _CompiledRule, evaluate

NOW = datetime(2026, 1, 1, tzinfo=UTC)
CURRENT, WAITING, FAILED = "Current", "InProgress", "Failed"
OUTDATED = "has not yet seen the latest change"
GROUPS = {kind: group for group, kind in bundled_rules()}
ROUTES = [kind for kind in GROUPS if kind.endswith("Route")]


def live(kind, status=None, annotations=None, **spec):
    """Returns an object in its second generation."""
    meta = {"name": "a", "generation": 2, "annotations": annotations or {}}
    spec = {"parentRefs": [{"name": "public"}]} | spec if kind in ROUTES else spec
    obj = {"apiVersion": f"{GROUPS.get(kind, 'x.io')}/v1", "kind": kind, "metadata": meta, "spec": spec}
    return obj if status is None else obj | {"status": status}


def condition(name, status="True", reason="", message="", generation=2):
    return {"type": name, "status": status, "reason": reason, "message": message, "observedGeneration": generation}


def conditions(*items, **more):
    return {"conditions": list(items), **more}


def parents(**by_name):
    return {"parents": [conditions(*items, parentRef={"name": name}) for name, items in by_name.items()]}


def rollout(phase, message="", generation="2", **more):
    return {"phase": phase, "message": message, "observedGeneration": generation, **more}


def synced(status, message="", generation=2):
    return conditions({"type": "Synced", "status": status, "message": message}, observedGeneration=generation)


@cache
def compiled(kind):
    return _CompiledRule(*bundled_rules()[GROUPS[kind], kind])


def assess(obj):
    readiness, text = compiled(obj["kind"]).assess({"status": {}} | obj)
    rule = bundled_rules()[GROUPS[obj["kind"]], obj["kind"]]
    return assess_with_check(obj, rule, check_result({"readiness": readiness, "text": text}), NOW)


def assess_own(obj, **expressions):
    rule = Rule({"current": "true", **expressions}, "rule")
    [reply] = evaluate(([rule], [(0, check_input(obj))]))
    return assess_with_check(obj, rule, check_result(reply), NOW)


ACCEPTED, RESOLVED, PROGRAMMED = condition("Accepted"), condition("ResolvedRefs"), condition("Programmed")
REFUSED = condition("Accepted", "False", "NotAllowedByListeners", "no listener allows it")
OLD = {"observedGeneration": 1}
NO_BACKEND = condition("ResolvedRefs", "False", "BackendNotFound", "no Service")
INVALID = condition("Accepted", "False", "UnsupportedAddress", "no such type")
NO_CERTIFICATE = condition("ResolvedRefs", "False", "InvalidCertificateRef", "no Secret")
READY, NOT_ISSUED = condition("Ready"), condition("Ready", "False", "DoesNotExist", "Secret does not exist")
NOT_ISSUING = condition("Issuing", "False", "Failed", "order is invalid")
AVAILABLE, RECONCILED = condition("Available"), condition("Reconciled")
UNRECOVERABLE = "Cluster is unrecoverable and needs manual intervention"

ROUTE_CASES = [
    (parents(public=[ACCEPTED, RESOLVED]), CURRENT, ""),
    (parents(public=[ACCEPTED], former=[REFUSED | OLD]), CURRENT, ""),
    (parents(public=[NO_BACKEND, REFUSED]), FAILED, "NotAllowedByListeners: no listener allows it"),
    (parents(public=[ACCEPTED], inner=[REFUSED]), FAILED, "no listener allows it"),
    (parents(public=[REFUSED | {"reason": "InvalidConfiguration"}]), FAILED, "InvalidConfiguration"),
    (parents(public=[ACCEPTED, NO_BACKEND]), WAITING, "BackendNotFound: no Service"),
    (parents(public=[REFUSED | {"reason": "NoReadyListeners"}]), WAITING, "NoReadyListeners"),
    (parents(public=[ACCEPTED, condition("PartiallyInvalid", message="Dropped Rule 1")]), WAITING, "Dropped Rule"),
    (parents(public=[ACCEPTED, condition("Programmed", "Unknown", "Pending")]), WAITING, "Pending"),
    (parents(other=[ACCEPTED]), WAITING, "has not reported"),
    (parents(public=[REFUSED | OLD]), WAITING, OUTDATED),
    (parents(public=[ACCEPTED | OLD]), WAITING, OUTDATED),
]
PROMETHEUS_CASES = [
    (conditions(AVAILABLE, RECONCILED), CURRENT, ""),
    (conditions(condition("Available", "Degraded", "SomePodsNotReady"), RECONCILED), WAITING, "SomePodsNotReady"),
    (conditions(AVAILABLE, condition("Reconciled", "False", "Failed", "no Secret")), WAITING, "no Secret"),
    (conditions(AVAILABLE | OLD, RECONCILED | OLD), WAITING, OUTDATED),
]
CASES = {
    "Rollout": [
        (rollout("Healthy"), CURRENT, ""),
        (rollout("Progressing", "more replicas need to be updated"), WAITING, "more replicas"),
        (rollout("Paused", "CanaryPauseStep"), WAITING, "CanaryPauseStep"),
        (rollout("Degraded", "RolloutAborted: metric failed"), FAILED, "RolloutAborted: metric failed"),
        (rollout("Degraded", 'RolloutAborted: secret "a" not found'), FAILED, "RolloutAborted"),
        (rollout("Degraded", "InvalidSpec: spec.strategy is required"), FAILED, "spec.strategy"),
        (rollout("Degraded", 'InvalidSpec: service "a" not found'), WAITING, "not found"),
        (conditions(condition("Progressing", "False", "RolloutAborted"), observedGeneration="5d41c"), FAILED, "Abort"),
        (conditions(condition("InvalidSpec", "True", "InvalidSpec", "no strategy")), FAILED, "no strategy"),
        (conditions(condition("InvalidSpec", "True", "InvalidSpec", "service not found")), WAITING, "not found"),
        (rollout("Degraded", "RolloutAborted", "1"), WAITING, OUTDATED),
        (rollout("Healthy", generation="1"), WAITING, OUTDATED),
    ],
    "SealedSecret": [
        (synced("True"), CURRENT, ""),
        (synced("False", "no key could decrypt secret"), FAILED, "no key could decrypt secret"),
        (synced("True", generation=1), WAITING, OUTDATED),
        (synced("False", generation=1), WAITING, OUTDATED),
    ],
    **dict.fromkeys(ROUTES, ROUTE_CASES),
    "Gateway": [
        (
            conditions(ACCEPTED, PROGRAMMED, listeners=[conditions(ACCEPTED, condition("Conflicted", "False"))]),
            CURRENT,
            "",
        ),
        (conditions({"type": "Accepted", "status": "Unknown", "reason": "Pending"}), WAITING, "Pending"),
        (conditions(ACCEPTED, condition("Programmed", "False", "AddressNotAssigned")), WAITING, "AddressNotAssigned"),
        (conditions(ACCEPTED, PROGRAMMED, listeners=[conditions(NO_CERTIFICATE)]), WAITING, "no Secret"),
        (conditions(INVALID | {"reason": "ListenersNotValid"}), WAITING, "ListenersNotValid"),
        (conditions(ACCEPTED, PROGRAMMED, NO_CERTIFICATE), WAITING, "no Secret"),
        (conditions(ACCEPTED, PROGRAMMED, condition("Ready", "Unknown")), CURRENT, ""),
        (conditions(INVALID), FAILED, "UnsupportedAddress: no such type"),
        (conditions(INVALID | OLD), WAITING, OUTDATED),
        (conditions(ACCEPTED, PROGRAMMED | OLD), WAITING, "has not reported"),
    ],
    "Certificate": [
        (conditions(READY), CURRENT, ""),
        (conditions(READY, NOT_ISSUING), CURRENT, ""),
        (conditions(NOT_ISSUED, condition("Issuing")), WAITING, "Secret does not exist"),
        (conditions(NOT_ISSUED, NOT_ISSUING), FAILED, "Failed: order is invalid"),
        (conditions(NOT_ISSUED, NOT_ISSUING | OLD), WAITING, "Secret does not exist"),
        (conditions(READY | OLD), WAITING, OUTDATED),
    ],
    "ExternalSecret": [
        (conditions(READY, syncedResourceVersion="2-abc"), CURRENT, ""),
        (conditions(condition("Ready", "False", "SecretSyncedError", "no store")), WAITING, "no store"),
        (conditions(READY, syncedResourceVersion="1-abc"), WAITING, "has not reported"),
    ],
    "Cluster": [
        ({"phase": "Cluster in healthy state"}, CURRENT, ""),
        ({"phase": "Setting up primary"}, WAITING, "its phase is Setting up primary"),
        ({"phase": "Cluster has incomplete or invalid image catalog"}, WAITING, "image catalog"),
        ({"phase": UNRECOVERABLE, "phaseReason": "No Pods"}, FAILED, f"{UNRECOVERABLE}: No Pods"),
    ],
    **dict.fromkeys(("Prometheus", "Alertmanager"), PROMETHEUS_CASES),
    "Elasticsearch": [
        ({"phase": "Ready", "health": "yellow"}, CURRENT, ""),
        ({"phase": "Ready", "health": "red"}, WAITING, "its health is red"),
        ({"phase": "ApplyingChanges", "health": "green"}, WAITING, "ApplyingChanges"),
        ({"phase": "Invalid"}, FAILED, "its phase is Invalid"),
        ({"phase": "Invalid"} | OLD, WAITING, OUTDATED),
    ],
}


@pytest.mark.parametrize("kind", GROUPS)
def test_a_bundled_rule_judges_each_state_and_kstatus_misjudges_one(kind):
    cases = [*CASES[kind], (None, WAITING, "has not reported that it is ready")]
    for status, readiness, text in cases:
        found = assess(live(kind, status))
        assert (found.readiness, text in found.text) == (readiness, True), (status, found)
    assert any(assess_readiness(live(kind, status), NOW).readiness != wanted for status, wanted, _ in CASES[kind])


def test_a_rollout_waits_until_it_has_seen_the_workload_that_it_refers_to():
    annotations = {"rollout.argoproj.io/workload-generation": "5"}
    assert assess(live("Rollout", rollout("Healthy", workloadObservedGeneration="5"), annotations)).ready
    assert OUTDATED in assess(live("Rollout", rollout("Degraded", workloadObservedGeneration="4"), annotations)).text


@pytest.mark.parametrize("spec", [{"refreshPolicy": "CreatedOnce"}, {"refreshInterval": "0h0m0s"}])
def test_an_external_secret_that_is_never_refreshed_is_ready_with_its_first_version(spec):
    status = conditions(READY, syncedResourceVersion="1-abc")
    assert assess(live("ExternalSecret", status, **spec)).ready
    assert not assess(live("ExternalSecret", status, refreshInterval="1h0m0s")).ready


BROKEN = condition("Synced", "False", "Denied", "no access")
IDLE = condition("Active", "False", "NoTraffic", "it is idle")
BY_PHASE = "status.phase == 'Broken'"
BY_CONDITION = "status.conditions.filter(c, c.type == 'Synced').all(c, c.status == 'False')"


@pytest.mark.parametrize(
    ("failed", "status", "readiness", "text"),
    [
        (BY_CONDITION, conditions(IDLE, BROKEN, message="other"), FAILED, "Denied: no access (rule.failed is true)"),
        (BY_PHASE, conditions(IDLE, phase="Broken", message="no\nkey"), FAILED, "no key (rule.failed is true)"),
        (BY_PHASE, conditions(READY, BROKEN, phase="Broken"), FAILED, "Denied: no access (rule.failed is true)"),
        (BY_PHASE, {"phase": "Broken", "observedGeneration": "5d41c"}, FAILED, "its phase is Broken"),
        (BY_PHASE, conditions(READY | OLD, phase="Broken", observedGeneration=2), FAILED, "its phase is Broken"),
        ("true", {"conditions": [None, 1], "message": {}, "other": [1]}, FAILED, "rule.failed is true"),
        (BY_PHASE, {"phase": "Broken", "observedGeneration": "1"}, WAITING, OUTDATED),
        (BY_PHASE, conditions(BROKEN | OLD, phase="Broken"), WAITING, OUTDATED),
        (BY_PHASE, conditions(BROKEN | OLD, {"type": "Other"}, phase="Broken"), WAITING, OUTDATED),
        (BY_CONDITION, conditions(IDLE, BROKEN | OLD), WAITING, OUTDATED),
    ],
)
def test_a_failure_quotes_the_object_and_is_about_its_current_generation(failed, status, readiness, text):
    found = assess_own(live("Widget", status), failed=failed)
    assert (found.readiness, found.has_failed_check) == (readiness, readiness == FAILED)
    assert text in found.text


def test_a_quote_is_short():
    assert len(assess(live("Rollout", rollout("Degraded", "word\n" * 1000))).text) <= 200


def test_the_hint_always_ready_wins_over_everything():
    obj = live("Rollout", rollout("Degraded", generation="1"), {STATUS_HINT: "has-ready-condition,AlwaysReady"})
    assert assess(obj).ready
    assert assess_own(obj, current="false").ready
    assert assess_readiness(obj, NOW).ready
    assert not assess_status(obj, NOW).ready


def test_the_other_hints_add_to_a_bundled_rule_but_not_to_an_own_rule():
    hint = {STATUS_HINT: "conditions=Completed"}
    assert assess(live("Rollout", rollout("Healthy"), hint)).text == "condition Completed is not True"
    assert assess(live("Rollout", rollout("Degraded"), hint)).has_failed_check
    assert assess_own(live("Rollout", rollout("Healthy"), hint)).ready


def test_the_bundled_rules_wait_only_by_choice_and_an_own_rule_replaces_one():
    own = {"sourceRef": {}, "healthCheckExprs": [{"apiVersion": "argoproj.io/v1", "kind": "Rollout", "current": "a"}]}
    rules = {("argoproj.io", "Rollout"): Rule({"current": "a"}, "spec.healthCheckExprs[0]")}
    by_default = rules_of(ComponentSpec.model_validate(own))
    assert {kind: rule for kind, rule in by_default.items() if rule.decides_readiness} == rules
    assert rules_of(ComponentSpec.model_validate(own | {"bundledHealthChecks": False})) == rules
    assert rules_of(ComponentSpec.model_validate(own | {"bundledHealthChecks": True})) == bundled_rules() | rules


@pytest.mark.parametrize(
    ("kind", "status", "has_failed"),
    [
        *((kind, status, readiness == FAILED) for kind, cases in CASES.items() for status, readiness, _ in cases),
        *((kind, status, False) for kind in GROUPS for status in (None, {"conditions": [{}], "phase": 1})),
        ("SealedSecret", synced("False", generation=3), False),
    ],
)
def test_by_default_a_rule_reports_a_failure_and_leaves_the_readiness_to_kstatus(kind, status, has_failed):
    obj, rule = live(kind, status), rules_of(None).get((GROUPS[kind], kind))
    if rule is None:
        assert not has_failed
        return
    [reply] = evaluate(([rule], [(0, check_input(obj))]))
    found = assess_with_check(obj, rule, check_result(reply), NOW)
    assert bool(found.reported_failure) is has_failed
    assert found._replace(reported_failure="") == assess_readiness(obj, NOW)
