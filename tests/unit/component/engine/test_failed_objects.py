"""An object that fails its health check is an error at once, unless it had failed before the last change."""

from datetime import timedelta
from types import SimpleNamespace

import pytest

from hooks.cli.components.verdict import has_failed
from hooks.common.kube_types.keys import Key
from hooks.component.controllers.health_checks import HealthChecker
from hooks.component.controllers.ports import PassContext
from hooks.component.controllers.rollback.remediation import remediate
from hooks.component.controllers.stores.releases import Release
from hooks.component.engine.decide.release.operation import RULES_VERSION
from hooks.component.engine.decide.rollback.history import _intent_digest
from hooks.component.engine.observe.kstatus import ReadinessResult
from hooks.component.engine.observe.readiness import assess_readiness
from hooks.component.engine.report.outcome import StatusChanges, rollout_outcome
from hooks.component.model.component import read_component
from hooks.component.model.kinds import DEPLOYMENT, JOB
from hooks.component.model.operations import FAILURE_GRACE
from hooks.component.model.status import Operation, OperationType, Readiness, Reason, State
from tests.unit.component.engine.rollouts import Rollouts, obj, web


class CheckedRollouts(Rollouts):
    """An object that is not ready has failed, by a health check unless `by_check` is false."""

    by_check = True

    def snapshot(self, *manifests, **fields):
        return super().snapshot(*manifests, checked_kinds=frozenset({DEPLOYMENT, JOB}), **fields)

    def state(self, *manifests, **fields):
        return rollout_outcome(self.commit(*manifests, **fields)).state

    def _assess(self, live, now):
        found = super()._assess(live, now)
        return found if found.ready else ReadinessResult(Readiness.FAILED, found.text, self.by_check)


def settings(version="1", **fields):
    return obj("ConfigMap", "settings", version, **fields)


def raw_component(inventory=(), **spec):
    operation = {"type": "Install", "revision": 1, "processingDigest": "a"}
    records = [item.model_dump(mode="json") for item in inventory]
    status = {"state": "Error", "processingDigest": "a", "operation": operation, "inventory": records}
    return {"metadata": {"namespace": "a", "name": "b", "uid": "c"}, "spec": {"sourceRef": {}} | spec, "status": status}


def test_a_failed_check_is_an_error_at_once_and_the_object_is_never_replaced():
    app = CheckedRollouts(web())
    outcome = rollout_outcome(app.commit(web("bad")))
    assert (outcome.state, outcome.message.cause) == (State.ERROR, "Deployment home/web failed: it is broken")
    app.reapply()
    assert app.state(web("bad"), attempt_id="retry") is State.ERROR
    assert app.writes == ["update web"]
    assert app.state(web()) is State.READY


def test_a_failure_by_the_rules_of_kstatus_still_waits_for_the_timeout():
    app = CheckedRollouts(web())
    app.by_check = False
    assert app.state(web("bad")) is State.PROCESSING


@pytest.mark.parametrize("fix", [(web("2"), settings()), (web(), settings("2"))], ids=["itself", "another-object"])
def test_an_earlier_failure_gets_time_to_end_after_a_change(fix):
    app = CheckedRollouts(web(), settings())
    app.broken.add("web")
    app.now += FAILURE_GRACE
    assert app.state(*fix) is State.PROCESSING
    assert app.state(*fix) is State.PROCESSING
    assert app.record("web").status is Readiness.IN_PROGRESS
    app.now += FAILURE_GRACE
    assert app.state(*fix) is State.ERROR
    app.reapply()
    assert app.state(*fix) is State.ERROR


def test_a_new_failure_after_a_recovery_gets_no_time():
    app = CheckedRollouts(web())
    app.broken.add("web")
    app.commit(web("2"))
    app.broken.clear()
    assert app.state(web("2")) is State.READY
    app.broken.add("web")
    assert app.state(web("2")) is State.ERROR


def test_a_failed_job_gets_no_time():
    app = CheckedRollouts(obj("Job", "migrate"), settings())
    app.broken.add("migrate")
    assert app.state(obj("Job", "migrate"), settings("2")) is State.ERROR


def test_an_object_that_has_been_ready_holds_back_no_pruning_and_remains_an_error():
    app = CheckedRollouts(web(), settings())
    app.broken.add("web")
    assert app.state(web()) is State.ERROR
    assert app.names == {"web"}


def test_a_later_wave_passes_a_failed_object_only_without_waiting():
    app = CheckedRollouts(web(), settings(apply_order="1"))
    change = web("bad"), settings("2", apply_order="1")
    assert (app.state(*change), app.writes) == (State.ERROR, ["update web"])
    assert app.commit(*change, waits=False).all_written
    app.now += FAILURE_GRACE
    assert app.state(*change, waits=False) is State.ERROR


@pytest.mark.parametrize(
    ("kind", "rules_version", "minutes", "acts"),
    [
        ("Deployment", RULES_VERSION, 1, True),
        ("Deployment", 3, 1, False),
        ("Deployment", 3, 11, True),
        ("Job", 3, 1, True),
    ],
)
async def test_an_upgrade_fails_before_its_timeout_unless_an_older_operator_has_begun_it(
    kind, rules_version, minutes, acts
):
    app = CheckedRollouts(obj("Job", "finished"))
    outcome = rollout_outcome(app.commit(obj("Job", "finished"), obj(kind, "web", "bad")))
    raw = raw_component(app.inventory, rollback={"history": 1, "retries": 1})
    operation = Operation(type=OperationType.UPGRADE, revision=2, rulesVersion=rules_version)
    condition = {"type": "Ready", "status": "False", "lastTransitionTime": app.now}
    raw["status"] |= {"operation": operation.model_dump(), "processingSince": app.now, "conditions": [condition]}
    ports = SimpleNamespace(clock=SimpleNamespace(now=lambda: app.now + timedelta(minutes=minutes)))
    owner = read_component(raw)
    context = PassContext(owner, Release(), None, ports)
    result = await remediate(context, outcome.merge(StatusChanges(operation=owner.status.operation)))
    assert (result.reason is Reason.RETRYING) is acts


@pytest.mark.parametrize(("expressions", "stops"), [({"failed": "true"}, True), ({}, False)])
def test_the_commands_stop_at_once_only_for_a_kind_with_a_failed_expression(expressions, stops):
    app = CheckedRollouts(web())
    app.commit(web("bad"))
    rules = [{"apiVersion": "apps/v1", "kind": "Deployment", "current": "true"} | expressions]
    assert has_failed(raw_component(app.inventory, healthCheckExprs=rules), timedelta(0)) is stops


def test_the_choice_does_not_end_a_rollback():
    before, after = (read_component(raw_component(**spec)) for spec in ({}, {"bundledHealthChecks": True}))
    assert _intent_digest(before, automatic=True) == _intent_digest(after, automatic=True)


async def test_a_component_without_such_kinds_needs_no_worker():
    checker = HealthChecker(None, SimpleNamespace(monotonic=float))
    live = {Key(*DEPLOYMENT, "a", "web"): web()}
    component = read_component(raw_component(bundledHealthChecks=True))
    assert await checker.build_check(component, live) is assess_readiness
