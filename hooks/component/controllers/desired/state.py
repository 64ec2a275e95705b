"""Produces the render that a pass may apply: for the right operation, complete, and with the existing passwords."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from functools import partial
from typing import Protocol

from hooks.common.deadline import Deadline
from hooks.common.kube_types.results import KubeFailure
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.desired.inputs import Inputs
from hooks.component.controllers.desired.lookups import ReadSeed
from hooks.component.controllers.desired.passwords import check_helm_passwords, protect_passwords, with_restored_hooks
from hooks.component.controllers.desired.random_seed import RandomSeed
from hooks.component.controllers.desired.render_guards import (
    check_complete,
    check_overwrites,
    find_unknown_seed_objects,
)
from hooks.component.controllers.desired.rendering import Desired, probe_seed, render_and_validate
from hooks.component.controllers.handover import check_unannounced_rename, read_predecessor
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.takeover.helm_release import (
    find_helm_passwords,
    is_installed,
    takeover_operation,
)
from hooks.component.controllers.takeover.replaced import ReplacedReader
from hooks.component.engine.decide.operation import continue_release, last_operation
from hooks.component.engine.observe.kinds import read_owner
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.report.outcome import Attempt
from hooks.component.engine.report.status import attempt_fields
from hooks.component.model.faults import Fault
from hooks.component.model.status import Key, Operation
from hooks.component.render.files import files_below, resolve_path
from hooks.component.render.job import Redrawn
from hooks.component.render.process import RenderResult


class Render(Protocol):
    async def __call__(
        self, continued: Operation | None, seed: ReadSeed, redrawn: Redrawn = ()
    ) -> Desired | Fault | KubeFailure: ...


async def render_desired(
    component: Component, inputs: Inputs, target: TargetCluster, ports: Ports, deadline: Deadline
) -> Desired | Fault | KubeFailure:
    """Renders and validates the manifests. Refuses them if they may be incomplete, or would change passwords."""
    # Templates see the status with the version that they are rendered for, also in the first pass.
    stored_status, seed = component.raw["status"], RandomSeed(component, ports, deadline)
    attempt = Attempt(inputs.digest, inputs.source.status)
    status = stored_status | attempt_fields(stored_status, attempt, ports.clock.now())

    async def render(
        continued: Operation | None, seed: ReadSeed, redrawn: Redrawn = ()
    ) -> Desired | Fault | KubeFailure:
        """Renders once. `continued` is an operation that continues even if the values or files have changed."""
        digest_field = {"processingDigest": inputs.digest}
        extra = {"operation": continued.model_dump(mode="json") | digest_field} if continued else {}
        for_templates = component._replace(raw=component.raw | {"status": status | extra})
        return await render_and_validate(for_templates, inputs._replace(redrawn=redrawn), target, ports, deadline, seed)

    last = last_operation(component.status)
    if last is None:
        render_seeded = partial(render, seed=seed.read)
        revision = status["revision"]
        desired = await _render_first_operation(component, revision, render_seeded, inputs, target, ports, deadline)
    else:
        desired = await render(last if inputs.only_resumed else None, seed.read)
    desired, seed = await _render_as_successor(component, desired, render, seed, ports, deadline)
    if isinstance(desired, Fault):
        return desired._replace(advice=(*desired.advice, *seed.advice.advice))
    if isinstance(desired, KubeFailure):
        return desired
    if fault := check_complete(component, desired.rendered, desired.objects, desired.hook_names):
        return fault
    if not uses_seed(desired.rendered):  # a later render may need the fingerprint of a backup
        return desired._replace(seed_fingerprint=seed.expected_fingerprint)
    if last is None or last.revision != desired.operation.revision:
        desired = await with_restored_hooks(desired, target.client, deadline)
    if not isinstance(desired, Desired):
        return desired
    guarded = await _guard_generated_values(component, desired, render, seed, target, ports, deadline)
    if isinstance(guarded, Fault) and not component.status.inventory:  # a hand-over would keep the values
        return await check_unannounced_rename(component, desired.objects, target, ports, deadline) or guarded
    return guarded


async def _render_as_successor(
    component: Component,
    desired: Desired | Fault | KubeFailure,
    render: Render,
    seed: RandomSeed,
    ports: Ports,
    deadline: Deadline,
) -> tuple[Desired | Fault | KubeFailure, RandomSeed]:
    """Renders again if the Component is the new name of another, so that it continues that release and its seed."""
    if component.status.inventory or not isinstance(desired, Desired):
        return desired, seed
    is_chart = desired.rendered.crds is not None
    if not is_chart and not uses_seed(desired.rendered):
        return desired, seed
    predecessor = await read_predecessor(component, desired.objects, ports, deadline)
    if not isinstance(predecessor, Component):
        return predecessor or desired, seed
    inherited = RandomSeed(component, ports, deadline, predecessor)
    return await render(continue_release(predecessor.status, desired.operation), inherited.read), inherited


async def _guard_generated_values(
    component: Component,
    rendered: Desired,
    render: Render,
    seed: RandomSeed,
    target: TargetCluster,
    ports: Ports,
    deadline: Deadline,
) -> Desired | Fault | KubeFailure:
    """Checks the live values against an unknown seed or the recorded one, and records the seed's fingerprint."""
    desired: Desired | Fault | KubeFailure = rendered
    lacks_fingerprint = seed.expected_fingerprint is None and ports.has_random_key()
    if lacks_fingerprint and find_unknown_seed_objects(component, rendered.seed_holders):
        desired = await _preserve_passwords(component, rendered, render, seed, target, deadline)
    elif seed.fingerprint == seed.expected_fingerprint or seed.is_replaced_by_backup:
        if refusal := await check_helm_passwords(component, rendered, seed, target.client, deadline):
            return refusal
        reseed, redraw = (
            partial(_render_reseeded, render, rendered.operation),
            partial(render, rendered.operation, seed.read),
        )
        replaceable = _keys_with_own_values(component, rendered) if seed.is_replaced_by_backup else ()
        desired = await protect_passwords(component, rendered, replaceable, reseed, redraw, target.client, deadline)
    return desired._replace(seed_fingerprint=seed.fingerprint) if isinstance(desired, Desired) else desired


def _keys_with_own_values(component: Component, desired: Desired) -> set[Key]:
    """Returns the objects whose generated values come from the recorded seed. A backup's seed is meant to replace them.

    There are none if Helm has generated some of the values, because no seed can generate those again.
    """
    takeover = desired.operation.takeover
    written = {item.key for item in component.status.inventory if not item.is_unwritten}
    return set() if takeover and takeover.values else written


async def _render_first_operation(
    component: Component,
    revision: int,
    render: Callable[[Operation | None], Awaitable[Desired | Fault | KubeFailure]],
    inputs: Inputs,
    target: TargetCluster,
    ports: Ports,
    deadline: Deadline,
) -> Desired | Fault | KubeFailure:
    """Renders for an install, or for an upgrade if the chart is already installed."""
    spec = component.spec
    assert spec is not None, "the caller has checked the spec"
    files = files_below(inputs.source.files, resolve_path("", (spec.path or "").strip("/")) or "")
    if "Chart.yaml" not in files:
        return await render(None)
    name = spec.name or component.name
    release = await ReplacedReader(component, target, ports, deadline).find_release(name, files)
    if isinstance(release, KubeFailure):
        return release
    if release and release.installed:
        desired = await render(takeover_operation(release, revision, unchanged=True)) if release.values else None
        unchanged = isinstance(desired, Desired) and desired.rendered.values == release.values
        if desired is not None and (unchanged or isinstance(desired, KubeFailure)):
            return desired
        return await render(takeover_operation(release, revision, unchanged=False))
    desired = await render(None)
    if release or not isinstance(desired, Desired):
        return desired
    if isinstance(owner := await read_owner(component, ports.kube, deadline), KubeFailure):
        return owner
    installed = await is_installed(desired.objects.values(), name, owner, target.client, deadline)
    if isinstance(installed, KubeFailure):
        return installed
    return await render(takeover_operation(None, revision, unchanged=False)) if installed else desired


async def _preserve_passwords(
    component: Component,
    desired: Desired,
    render: Render,
    seed: RandomSeed,
    target: TargetCluster,
    deadline: Deadline,
) -> Desired | Fault | KubeFailure:
    """Keeps the passwords that Helm has generated, and refuses to replace any other generated value."""
    operation = desired.operation
    reseeded = await _render_reseeded(render, operation)
    if isinstance(reseeded, KubeFailure):
        return reseeded
    if operation.takeover and not operation.takeover.values:
        seed_bytes = await seed.read()
        if isinstance(seed_bytes, KubeFailure):
            return seed_bytes
        holders = desired.password_holders.values()
        values = await find_helm_passwords(holders, reseeded, seed_bytes, target.client, deadline)
        if isinstance(values, KubeFailure):
            return values
        takeover = operation.takeover.model_copy(update={"values": values})
        rerendered = await render(operation.model_copy(update={"takeover": takeover}), seed.read) if values else desired
        if not isinstance(rerendered, Desired):
            return rerendered
        desired = rerendered._replace(restored_hooks=desired.restored_hooks)
    at_risk = find_unknown_seed_objects(component, desired.seed_holders)
    return await check_overwrites(component, at_risk, reseeded, target.client, deadline) or desired


async def _render_reseeded(render: Render, operation: Operation) -> dict[Key, Dependent] | KubeFailure:
    """Renders with another seed. The fields that differ are the generated ones."""
    probe = await render(operation, probe_seed)
    if isinstance(probe, Desired):
        return {hook.key: hook for hook in probe.secret_hooks} | probe.running_hooks | probe.objects
    return {} if isinstance(probe, Fault) else probe


def uses_seed(rendered: RenderResult) -> bool:
    return ("seed",) in rendered.queries
