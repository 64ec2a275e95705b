"""Finds the render that a pass may apply: for the right operation, complete, and with the passwords that exist."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from functools import partial

from hooks.component.clusters.target import Target
from hooks.component.controllers.doubts import incomplete, of_unknown_seed, overwritten
from hooks.component.controllers.inputs import Inputs
from hooks.component.controllers.lookups import ReadSeed
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.rendering import Desired, other_seed, read_desired
from hooks.component.controllers.seed import Seed
from hooks.component.controllers.takeover import continued, find_release, generated_by_helm, is_installed
from hooks.component.engine.decide.operation import last_operation
from hooks.component.engine.observe.ownership import owner_id
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.report.outcome import Attempt
from hooks.component.engine.report.status import attempted
from hooks.component.model.faults import Fault
from hooks.component.model.status import Key, Operation, OperationType
from hooks.component.render.files import below, resolved
from hooks.component.render.process import Rendered
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure


async def desire(
    component: Component, inputs: Inputs, target: Target, ports: Ports, deadline: Deadline
) -> Desired | Fault | KubeFailure:
    """Renders and validates the manifests. Refuses them if they may be incomplete, or would change passwords."""
    # Templates see the status with the version that they are rendered for, also in the first pass.
    before, seed = component.raw["status"], Seed(component, ports, deadline)
    status = before | attempted(before, Attempt(inputs.digest, inputs.source.status), ports.clock.now())

    async def read(first: Operation | None, seed: ReadSeed) -> Desired | Fault | KubeFailure:
        """`first` is an operation that goes on, whatever the values and files are."""
        given = {"operation": first.model_dump(mode="json") | {"processingDigest": inputs.digest}} if first else {}
        seen = component._replace(raw=component.raw | {"status": status | given})
        return await read_desired(seen, inputs, target, ports, deadline, seed)

    last = last_operation(component.status)
    desired = await (
        _first(component, status["revision"], partial(read, seed=seed.read), inputs, target, ports, deadline)
        if last is None
        else read(last if inputs.only_resumed else None, seed.read)
    )
    if not isinstance(desired, Desired):
        return desired
    if fault := incomplete(component, desired.rendered, desired.objects, desired.hook_names):
        return fault
    if not uses_seed(desired.rendered):
        return desired
    if seed.expected is None and ports.knows_key() and of_unknown_seed(component, _kept(desired)):
        desired = await _with_passwords(component, desired, read, seed, target, deadline)
    return desired._replace(fingerprint=seed.fingerprint) if isinstance(desired, Desired) else desired


async def _first(
    component: Component,
    revision: int,
    read: Callable[[Operation | None], Awaitable[Desired | Fault | KubeFailure]],
    inputs: Inputs,
    target: Target,
    ports: Ports,
    deadline: Deadline,
) -> Desired | Fault | KubeFailure:
    """Renders for an installation, unless the chart is installed already."""
    spec = component.spec
    assert spec is not None, "the caller has checked the spec"
    files = below(inputs.source.files, resolved("", (spec.path or "").strip("/")) or "")
    if "Chart.yaml" not in files:
        return await read(None)
    name, namespaces = spec.name or component.name, (spec.namespace or component.namespace, component.namespace)
    release = await find_release(name, namespaces, files, target.objects, deadline)
    if isinstance(release, KubeFailure):
        return release
    if release and release.installed:
        desired = await read(continued(release, revision, unchanged=True)) if release.values else None
        if isinstance(desired, KubeFailure) or (
            isinstance(desired, Desired) and desired.rendered.values == release.values
        ):
            return desired
        return await read(continued(release, revision, unchanged=False))
    desired = await read(None)
    if release or not isinstance(desired, Desired):
        return desired
    cluster = await ports.kube.cluster_id(deadline)
    if isinstance(cluster, KubeFailure):
        return cluster
    owner = owner_id(cluster, component.namespace, component.name)
    installed = await is_installed(desired.objects.values(), name, owner, target.objects, deadline)
    if isinstance(installed, KubeFailure):
        return installed
    return await read(continued(None, revision, unchanged=False)) if installed else desired


async def _with_passwords(
    component: Component,
    desired: Desired,
    read: Callable[[Operation | None, ReadSeed], Awaitable[Desired | Fault | KubeFailure]],
    seed: Seed,
    target: Target,
    deadline: Deadline,
) -> Desired | Fault | KubeFailure:
    """Keeps the passwords that Helm has generated, and refuses to replace any other generated value."""
    operation = desired.operation
    probe = await read(operation, other_seed)  # the fields that differ with another seed are the generated ones
    if isinstance(probe, KubeFailure):
        return probe
    others = _kept(probe) if isinstance(probe, Desired) else {}
    if operation.takeover and not operation.takeover.values:
        key = await seed.read()
        if isinstance(key, KubeFailure):
            return key
        values = await generated_by_helm(_kept(desired).values(), others, key, target.objects, deadline)
        if isinstance(values, KubeFailure):
            return values
        takeover = operation.takeover.model_copy(update={"values": values})
        again = await read(operation.model_copy(update={"takeover": takeover}), seed.read) if values else desired
        if not isinstance(again, Desired):
            return again
        desired = again
    unproven = of_unknown_seed(component, _kept(desired))
    return await overwritten(component, unproven, others, target.objects, deadline) or desired


def _kept(desired: Desired) -> dict[Key, Dependent]:
    """Returns what must keep its passwords. What the hooks of an installation find is left from an earlier one."""
    upgrading = desired.operation.type is OperationType.UPGRADE
    events = [desired.operation.event(moment) for moment in ("pre", "post") if upgrading]
    return {hook.key: hook for event in events for hook in desired.hooks.get(event, ())} | desired.objects


def uses_seed(rendered: Rendered) -> bool:
    return ("seed",) in rendered.questions
