"""Renders the source of a Component once, and validates the objects and hooks."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping, Sequence
from datetime import datetime
from functools import partial
from typing import NamedTuple

from hooks.component.clusters.target import Target
from hooks.component.controllers.created_once import found_by_lookups, with_created_once
from hooks.component.controllers.history_store import Manifests
from hooks.component.controllers.inputs import Inputs
from hooks.component.controllers.lookups import Lookups, ReadSeed
from hooks.component.controllers.ports import Ports
from hooks.component.engine.decide.ignored import without_loss
from hooks.component.engine.decide.operation import expected_inputs, last_operation, next_operation, present_operation
from hooks.component.engine.observe.ownership import OwnerId, owner_id
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.hook_waves import is_wave_of_hook
from hooks.component.engine.read.limits import size_fault
from hooks.component.engine.read.release import DELETE_EVENTS, Divided, Hooks, divided, read_hooks, read_objects
from hooks.component.engine.read.sap_status import inherit
from hooks.component.engine.read.validation import Defaults, check_against, check_argo_hooks, read_defaults
from hooks.component.engine.report.outcome import RETRY
from hooks.component.model.faults import Fault, invalid
from hooks.component.model.spec import ComponentSpec, PostBuild
from hooks.component.model.status import ComponentStatus, Key, Operation, OperationStage
from hooks.component.render.fault import BadInput
from hooks.component.render.files import entry_folder, selected, values_files
from hooks.component.render.job import Job
from hooks.component.render.packages import is_packaged
from hooks.component.render.process import Rendered
from hooks.component.sources.secrets import Secrets
from hooks.component.turns import Busy
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.times import parse_time

MANY = 500
"""More objects are validated in a thread, so that other passes go on."""


class Desired(NamedTuple):
    """What a Component asks for."""

    rendered: Rendered
    operation: Operation
    objects: dict[Key, Dependent]
    hooks: Hooks
    """Those that can still run in this operation, and in a deletion."""
    hook_names: frozenset[tuple[str, str]]
    """The kind and the name of each hook in the chart."""
    from_store: bool
    """The hooks are those of an earlier render."""
    fingerprint: str | None = None
    """Of the seed, if the templates use it."""


async def read_desired(
    component: Component, inputs: Inputs, target: Target, ports: Ports, deadline: Deadline, seed: ReadSeed
) -> Desired | Fault | KubeFailure:
    assert component.spec is not None, "the caller has checked the spec"
    rendered = await render(component, inputs, target, ports, deadline, seed)
    if not isinstance(rendered, Rendered):
        return rendered
    if found := found_by_lookups(component, rendered):
        cluster = await ports.kube.cluster_id(deadline)
        if isinstance(cluster, KubeFailure):
            return cluster
        owner = owner_id(cluster, component.namespace, component.name)
        blind = await render(component, inputs, target, ports, deadline, seed, owner)
        if isinstance(blind, KubeFailure):
            return blind
        rendered = with_created_once(component, rendered, blind, found)
    operation = present_operation(_of_operations(component.raw["status"]), rendered.inputs)
    parts = divided(rendered.objects, chart=rendered.crds is not None)
    stored = await _stored_hooks(component, operation, ports, deadline)
    if isinstance(stored, KubeFailure):
        return stored
    events: tuple[str, ...] = (operation.event("pre"), operation.event("post"), *DELETE_EVENTS)
    if stored is not None and operation.stage is OperationStage.DONE:
        events = ()
    elif operation.stage is OperationStage.DONE:
        events = DELETE_EVENTS
    hooks = [] if component.spec.skipHooks else parts.hooks if stored is None else stored
    defaults = read_defaults(component.spec, component.namespace, inputs.digest, component.annotations)
    if isinstance(defaults, Fault):
        return defaults
    validated = await _validate(component, parts._replace(hooks=hooks), events, rendered, defaults, target, deadline)
    if isinstance(validated, Fault | KubeFailure):
        return validated
    return Desired(rendered, operation, *validated, _names(parts.hooks), from_store=stored is not None)


async def stored_desired(
    component: Component, operation: Operation, stored: Manifests, target: Target, deadline: Deadline
) -> Desired | Fault | KubeFailure:
    """Validates the manifests of an earlier revision for a rollback. The policies are those of the present spec."""
    assert component.spec is not None, "the caller has checked the spec"
    rendered, parts = Rendered(stored.objects, crds=stored.crds), divided(stored.objects, chart=stored.crds is not None)
    defaults = read_defaults(component.spec, component.namespace, operation.version, component.annotations)
    if isinstance(defaults, Fault):
        return defaults
    defaults = defaults._replace(namespace=stored.namespace)
    events = () if operation.stage is OperationStage.DONE else (operation.event("pre"), operation.event("post"))
    running = parts._replace(hooks=[]) if component.spec.skipHooks else parts
    validated = await _validate(component, running, (*events, *DELETE_EVENTS), rendered, defaults, target, deadline)
    if isinstance(validated, Fault | KubeFailure):
        return validated
    objects = {key: without_loss(one) for key, one in validated[0].items()}
    return Desired(rendered, operation, objects, validated[1], _names(parts.hooks), from_store=False)


def _names(hooks: Sequence[Raw]) -> frozenset[tuple[str, str]]:
    return frozenset((one["kind"], str(one["metadata"].get("name"))) for one in hooks)


async def _stored_hooks(
    component: Component, operation: Operation, ports: Ports, deadline: Deadline
) -> list[Raw] | KubeFailure | None:
    """Returns the hooks as they were rendered when the operation began, or when a failed one was last tried again."""
    again = any(
        item.hook and item.hook.operation == operation.revision and item.failedIn not in (None, operation.version)
        for item in component.hooks
    )
    if not operation.storedHooks or again or (component.spec and component.spec.skipHooks):
        return None
    stored = await ports.hook_store.read(component, operation.storedHooks, deadline)
    if isinstance(stored, list):
        component.hider.learn(stored)
    return stored


async def other_seed() -> bytes:
    """For a render that only shows which values are generated."""
    return b"another seed"


async def render(
    component: Component,
    inputs: Inputs,
    target: Target,
    ports: Ports,
    deadline: Deadline,
    seed: ReadSeed,
    hidden_owner: OwnerId | None = None,
) -> Rendered | Fault | KubeFailure:
    """Returns the objects of the source, as its templates make them if their lookups miss those of `hidden_owner`."""
    source, secrets = inputs.source, inputs.secrets
    raw, now = component.raw, ports.clock.now()
    lookups = Lookups(raw, source.files, target, ports, deadline, seed, component.hider, hidden_owner)
    # The other renders must not displace the real one from the cache.
    key = component.uid + "/other" * (seed is other_seed) + "/hidden" * (hidden_owner is not None)
    try:
        job = build_job(raw, source.files, secrets, now)
        async with asyncio.timeout(deadline.remaining(ports.clock.monotonic())):
            result = await ports.renderer.render(key, job, lookups.ask)
    except BadInput as fault:
        return invalid(str(fault))
    except Busy:
        return KubeFailure("slow templates of other Components in this Namespace occupy its render workers", RETRY / 2)
    except TimeoutError:
        return KubeFailure("the render workers are busy with other Components")
    if isinstance(result, KubeFailure):
        return result
    component.hider.learn(result.objects)
    component.hider.learn_texts(result.secrets)
    return invalid(f"cannot render the manifests: {result.fault}") if result.fault else result


async def _validate(
    component: Component,
    parts: Divided,
    events: Sequence[str],
    rendered: Rendered,
    defaults: Defaults,
    target: Target,
    deadline: Deadline,
) -> tuple[dict[Key, Dependent], Hooks] | Fault | KubeFailure:
    """Returns the dependents by key, and the hooks of these events."""
    assert component.spec is not None, "the caller has checked the spec"
    fault, inventory = invalid(), component.status.inventory
    for fresh in (False, True):  # a kind that is unknown may have been installed a moment ago
        resources = await target.objects.resources(deadline, fresh)
        if isinstance(resources, KubeFailure):
            return resources
        read = partial(read_objects, parts, rendered.crds or (), bool(component.spec.skipCrds), defaults, resources)
        objects = await asyncio.to_thread(read) if len(parts.objects) > MANY else read()
        hooks = objects if isinstance(objects, Fault) else read_hooks(parts, events, defaults, resources)
        if isinstance(hooks, Fault) or isinstance(objects, Fault):
            fault = hooks if isinstance(hooks, Fault) else fault
            continue
        of_hooks = _names(parts.hooks)
        others = [item for item in inventory if not (is_wave_of_hook(item) and (item.kind, item.name) in of_hooks)]
        steps = {hook.key: hook for some in hooks.values() for hook in some}
        faulty = check_against(others, objects, component.namespace)
        faulty = faulty or check_argo_hooks(inventory, objects, chart=rendered.crds is not None)
        faulty = faulty or size_fault(component.raw, (*inventory, *component.hooks), (*objects, *steps.values()))
        return faulty or (inherit(objects, inventory, defaults.component_digest), hooks)
    return fault


def _of_operations(status: Raw) -> ComponentStatus:
    """Reads the fields that decide about operations. The inventory would take much longer."""
    return ComponentStatus.model_validate({name: value for name, value in status.items() if name != "inventory"})


def build_job(component: Raw, files: Mapping[str, str | bytes], secrets: Secrets, now: datetime) -> Job:
    """Returns the job for a Component with a valid spec. Raises BadInput if a path in it is wrong."""
    meta, status, spec = component["metadata"], component["status"], ComponentSpec.model_validate(component["spec"])
    folder, post_build = entry_folder(files, spec.path or ""), spec.postBuild or PostBuild()
    created = parse_time(meta.get("creationTimestamp")) or now
    changes = post_build.model_dump(mode="json", include={"patches", "images"}, exclude_none=True)
    known = _of_operations(status)
    last, following = last_operation(known), next_operation(known)
    taken = following.takeover
    return Job(
        folder=folder,
        files=selected(files, folder),
        name=spec.name or meta["name"],
        namespace=spec.namespace or meta["namespace"],
        revision=status.get("revision") or 1,
        digest=status["processingDigest"],
        created=created.timestamp(),
        revised=(following.startedAt or created).timestamp(),
        now=now.timestamp(),
        values_files=values_files(files, folder, spec.valuesFiles or ()),
        values_from=secrets.values,
        values=spec.values,
        keys=secrets.keys if spec.decryption else None,
        variables=secrets.variables | (post_build.substitute or {}),
        changes={name: entries for name, entries in changes.items() if entries},
        answers={},
        flux_syntax=post_build.syntax == "Flux",
        skip_templates=bool(spec.skipTemplates),
        rollback_hooks=spec.rollback is not None,
        packaged=is_packaged(spec.sourceRef, files, folder),
        service=status.get("releaseService") or "",
        home=meta["namespace"],
        release=following.release,
        takeover=None
        if taken is None
        else (taken.offset, {one.replaces: (one.namespace, one.name, one.key) for one in taken.values}),
        present=(expected_inputs(last, known), last.release, (last.startedAt or created).timestamp()) if last else None,
    )
