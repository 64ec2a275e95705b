"""Runs the tests of a chart on request. Their result does not change the state of the Component.

The objects of the tests are kept as long as the request stands, so that the command `test` can read their logs.
"""

from datetime import timedelta

from hooks.common.kube_types.results import RequestRefused
from hooks.common.text import capitalize, one_line
from hooks.component.controllers.desired.damaged_text import refuse_damaged_text
from hooks.component.controllers.desired.revision import Desired
from hooks.component.engine.act.rollout import Rollout
from hooks.component.engine.decide.release.hook_steps import HookEvent
from hooks.component.engine.decide.steps import Plan
from hooks.component.engine.report.outcome import AT_ONCE, REQUEUE_NOW, RETRY_DELAY, Outcome, StatusChanges
from hooks.component.model.component import Component
from hooks.component.model.helm import TEST
from hooks.component.model.messages import join_messages
from hooks.component.model.status import HookResult, RequestedTests, State

POLL_DELAY = 1.0
"""Seconds between two passes while a test runs. Metacontroller does not watch Pods."""
_MAX_MESSAGE_LENGTH = 1000


async def handle_test_request(component: Component, desired: Desired, outcome: Outcome, rollout: Rollout) -> Outcome:
    """Continues the requested tests, or cleans up after earlier ones. `outcome` is that of a finished operation."""
    request, last = component.test_request, component.status.tests
    component = component._replace(hooks=outcome.changes.hooks or ())
    event = HookEvent(TEST, desired.operation.revision, (), component.uid, component.timeout)
    if last is None or last.request != request:
        return await _clean_up(component, event, outcome, rollout)
    if last.result is not None:
        return outcome
    has_started = any(item.is_test for item in component.hooks)
    if desired.operation.rollback or (outcome.state is not State.READY and not has_started):
        return _with_result(outcome, last, HookResult.FAILED, "tests run only while the Component is Ready")
    if desired.is_held:
        return _with_result(outcome, last, HookResult.FAILED, "tests do not run while a release waits or cannot start")
    tests = (test.key for test in desired.tests)
    if not has_started and (fault := refuse_damaged_text(desired.rendered.warnings, tests, desired.namespace)):
        return _with_result(outcome, last, HookResult.FAILED, fault.text)
    try:
        plan = await rollout.run_hooks(component, event._replace(hooks=desired.tests, request=request))
    except RequestRefused as error:
        return _with_result(outcome, last, HookResult.FAILED, error.failure.text)
    outcome = outcome.merge(StatusChanges(hooks=plan.inventory))
    if plan.faults:
        return _with_result(outcome, last, HookResult.FAILED, join_messages(plan.faults).cause)
    return _with_result(outcome, last, HookResult.SUCCEEDED, "") if plan.done else _continue_soon(outcome, plan)


async def _clean_up(component: Component, event: HookEvent, outcome: Outcome, rollout: Rollout) -> Outcome:
    """Ends the earlier runs, applies their delete policies and drops their records. Then notes a new request."""
    if any(item.is_test for item in component.hooks):
        plan = await rollout.run_hooks(component, event._replace(timeout=timedelta()))
        if not plan.done:
            return _continue_soon(outcome, plan)
        outcome = outcome.merge(StatusChanges(hooks=tuple(item for item in component.hooks if not item.is_test)))
    if component.test_request:
        return outcome.merge(StatusChanges(tests=RequestedTests(request=component.test_request)), AT_ONCE)
    return outcome


def _with_result(outcome: Outcome, tests: RequestedTests, result: HookResult, message: str) -> Outcome:
    text = one_line(capitalize(message), _MAX_MESSAGE_LENGTH) or None
    return outcome.merge(StatusChanges(tests=tests.model_copy(update={"result": result, "message": text})))


def _continue_soon(outcome: Outcome, plan: Plan) -> Outcome:
    delay = REQUEUE_NOW if plan.must_store else RETRY_DELAY if plan.faults else POLL_DELAY
    after = min(delay, outcome.next_pass.after or delay)
    return outcome._replace(next_pass=outcome.next_pass._replace(after=after, throttled=plan.throttled))
