"""Recognizes the renders that need no new approval: those that only rotate secrets, and those that change nothing."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress

from hooks.common.kube_types.objects import Raw
from hooks.component.controllers.desired.inputs import Inputs
from hooks.component.controllers.desired.job import wants_tests
from hooks.component.controllers.desired.revision import Desired
from hooks.component.controllers.desired.state import render_desired
from hooks.component.controllers.gate.changes import find_changes
from hooks.component.controllers.gate.running_release import Running
from hooks.component.controllers.ports import PassContext
from hooks.component.engine.decide.gate.passing import find_next_passed, release_token
from hooks.component.engine.decide.gate.rotation import Difference, find_differences, is_rotation
from hooks.component.engine.decide.release.operation import last_operation
from hooks.component.engine.read.helm_hooks import events_of
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError
from hooks.component.model.helm import TEST
from hooks.component.model.status import OperationStage
from hooks.component.stored.revision import StoredRevision


async def changes_nothing(context: PassContext, desired: Desired) -> bool:
    """Says whether the cluster has the objects and Helm hooks of a new render, as after a rollback and its revert."""
    component, release, _, ports = context
    last, following, result = last_operation(component.status), find_next_passed(component), desired.operation.result
    assert result is not None, "each render records its result"
    if last is None or last.stage is not OperationStage.DONE or result.has_manifests_of(last.result):
        return False
    if following and following.manifests != result.manifests:
        return False
    if any(find_changes(desired.objects, component.status.inventory, None)):
        return False
    applied = await ports.releases.read_target(component, release)
    return applied is not None and applied.digests() == (result.objects, result.hooks)


async def only_rotates(
    context: PassContext, inputs: Inputs, running: Running, desired: Desired, has_approved_templates: bool
) -> bool:
    """Says whether a render differs from the release that has passed last only in its secrets."""
    component, release, _, ports = context
    operation, revision = running
    if operation is None or operation.rollback:
        return False
    if not has_approved_templates and operation.digest != desired.operation.digest:
        return False  # a commit is a release, even if it only renews a certificate
    passed = component.gate.passed
    if passed and passed.revision == operation.revision:  # the running revision may have got passwords since
        revision = await ports.releases.find(component, release, passed) or revision
    if revision is None:
        return False
    found = await _compare(component, revision, desired, has_approved_templates)
    if Difference.POD_ANNOTATION in found and Difference.OTHER not in found and has_approved_templates:
        # A random value or the time only restarts the Pods. Neither changes within the running operation.
        with suppress(FaultError):
            continued = await render_desired(context, inputs, operation)
            found = await _compare(component, revision, continued, has_approved_templates)
    return is_rotation(found, has_approved_templates=has_approved_templates)


async def find_token(context: PassContext, desired: Desired, templates: Sequence[str]) -> str:
    """The waiting release keeps its token, and so its approval, through a rotation that would pass after it."""
    component, release, _, ports = context
    token, waiting = (
        release_token(component, desired.operation),
        component.gate.waiting,
    )
    if not (waiting and waiting.next and waiting.token) or waiting.token == token:
        return token
    if waiting.next.revision != desired.operation.revision or waiting.next.inputs not in templates:
        return token
    stored = await ports.releases.find(component, release, waiting.next)
    if stored is None:
        return token
    found = await _compare(component, stored, desired, has_approved_templates=True)
    return waiting.token if is_rotation(found, has_approved_templates=True) else token


async def _compare(
    component: Component, stored: StoredRevision, desired: Desired, has_approved_templates: bool
) -> set[Difference]:
    """Without `spec.runTests`, the tests are rendered only on request, so no release has had them."""
    if stored.namespace != desired.namespace:
        return {Difference.OTHER}
    before, after = stored.objects, desired.rendered.objects
    may_run_tests = has_approved_templates or not wants_tests(component.raw)
    if stored.crds is not None and may_run_tests and not component.checked_spec.runTests:
        before, after = _without_tests(before), _without_tests(after)
    return await asyncio.to_thread(find_differences, before, after)


def _without_tests(manifests: Sequence[Raw]) -> list[Raw]:
    return [obj for obj in manifests if events_of(obj) != {TEST}]
