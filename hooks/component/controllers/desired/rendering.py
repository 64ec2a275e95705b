"""Renders the source of a Component once, which produces a revision."""

import asyncio
import posixpath
from collections.abc import Mapping
from contextlib import suppress
from functools import partial
from typing import NamedTuple

from hooks.common.advice import Message
from hooks.common.deadline import time_left
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.common.kube_types.secrets import with_stored_data
from hooks.common.parsing.documents import merge_values
from hooks.component.clusters.lookup_reader import LookupReader
from hooks.component.controllers.desired.inputs import Inputs
from hooks.component.controllers.desired.job import build_job, status_without_inventory
from hooks.component.controllers.desired.lookups import IsHidden, QueryResolver, ReadSeed
from hooks.component.controllers.desired.one_result import render_one_result
from hooks.component.controllers.desired.own_objects import lookups_of, mark_irreplaceable, render_beside_own_objects
from hooks.component.controllers.desired.own_writes import OwnView
from hooks.component.controllers.desired.revision import Desired, read_data_hooks, validate_revision
from hooks.component.controllers.desired.secret_inputs import may_store_notes, prepare_stored
from hooks.component.controllers.ports import PassContext
from hooks.component.engine.decide.applying.jobs import PURGE_PHASES
from hooks.component.engine.decide.release.operation import current_operation, hook_attempts
from hooks.component.engine.observe.kinds import read_owner
from hooks.component.engine.report.outcome import RETRY_DELAY
from hooks.component.fair_share import NamespaceBusyError
from hooks.component.model.faults import FaultError, invalid, missing
from hooks.component.model.owners import OwnerId
from hooks.component.model.status import Operation, OperationStage, Phase
from hooks.component.render.fault import BadInput
from hooks.component.render.generated.calls import plain_table
from hooks.component.render.job import SecretInputs
from hooks.component.render.pool import SlowRenderError
from hooks.component.render.process import RenderResult
from hooks.component.stored.release import PrivateState
from hooks.component.stored.revision import StoredRevision

MIN_RETRY_DELAY = 1.0
"""Seconds. A template that asks for less with `failRetriable` must not keep the operator busy."""


class RenderRequest(NamedTuple):
    """What a render needs besides the Component."""

    inputs: Inputs
    read_seed: ReadSeed
    found_values: Mapping[str, str]
    """See `RenderJob.found_values`."""
    is_comparison: bool = False
    """The render is not for the operation that the status implies, so it must not be cached as that."""
    decrypts_all_files: bool = False
    """See `RenderJob.decrypts_all_files`."""
    decoy: SecretInputs | None = None
    """See `RenderJob.decoy`."""


async def render_and_validate(context: PassContext, request: RenderRequest) -> Desired:
    component, release, target, ports = context
    owner = await read_owner(component, ports.kube)
    status = status_without_inventory(component.raw["status"])
    render = partial(_render_source, context, owner, request)
    render_live = partial(render, None)

    async def render_in_view(view: OwnView | None) -> RenderResult:
        return await render_beside_own_objects(component, status, owner, partial(render, view), render_live)

    async def render_decoy(secret: SecretInputs) -> RenderResult:
        view = OwnView(own_writes.by_key)
        return await _render_source(context, owner, request._replace(decoy=secret), view, None)

    stored_writes = release.private.own_writes
    rendered, own_writes, unhidden = await render_one_result(component, status, stored_writes, render_in_view)
    if rendered.fault and rendered.retry_after is not None:
        delay = max(rendered.retry_after or component.retry_after, MIN_RETRY_DELAY)
        raise FaultError(missing(rendered.fault)._replace(retry_after=delay))
    if rendered.fault:
        raise FaultError(invalid(Message(rendered.fault, rendered.advice)))

    operation = current_operation(status, rendered.inputs, component.parent_is_rolled_back)
    namespace = component.checked_spec.namespace or component.namespace
    notes = rendered.notes if may_store_notes(component, rendered, namespace) else ""
    revision = StoredRevision(rendered.objects, rendered.crds, namespace, notes=notes)
    private = PrivateState(rendered.generated.calls, own_writes)
    kept_hooks = await _read_kept_hooks(context, operation) if lookups_of(rendered) else None
    desired = await validate_revision(component, operation, revision, private, target, rendered, kept_hooks)

    revision = desired.revision
    if ("seed",) in rendered.queries and not desired.stays_in_namespace:  # it generates values for others
        revision = revision._replace(has_foreign_secrets=True)
    may_change_values = operation.stage is not OperationStage.DONE or private.calls != release.private.calls
    checks_values = (rendered.generated.placed or rendered.generated.unsupplied) and may_change_values
    return desired._replace(
        revision=revision,
        objects=await mark_irreplaceable(component, rendered, desired.objects, render_live),
        prepare_stored=partial(prepare_stored, context, request.inputs, rendered, revision, render_decoy),
        data_hooks=await read_data_hooks(component, desired, target) if checks_values else (),
        unhidden=unhidden,
    )


async def _read_kept_hooks(context: PassContext, operation: Operation) -> list[Raw] | None:
    """Returns the Helm hooks as they were rendered when the operation began, or when a failed hook was last retried.

    Otherwise a lookup could change a hook that has yet to run.
    """
    component, release, _, ports = context
    last = component.status.operation
    continues = last is not None and last.revision == operation.revision and not last.rollback
    has_hooks_to_run = operation.stage is not OperationStage.DONE or operation.deleteHooksIn
    own_hooks = (item for item in component.hooks if item.hook and item.hook.operation == operation.revision)
    retrying = any(item.failedIn not in (None, *hook_attempts(component.raw, operation)) for item in own_hooks)
    if not (continues and has_hooks_to_run) or retrying:
        return None
    stored = await ports.releases.read_hooks(component, release)
    return (stored and stored.parts.hooks) or None


async def _read_missing_secret(context: PassContext, owner: OwnerId, key: Key) -> Raw | None:
    """Returns a deleted Secret as it was last applied, so that a lookup keeps a password that was changed by hand."""
    component, release, _, ports = context
    item = next((item for item in component.status.inventory if item.key == key), None)
    if not (item and item.is_needed and item.lastAppliedAt and item.phase not in PURGE_PHASES):
        return None
    is_unwritten = item.phase is Phase.SCHEDULED_FOR_APPLICATION
    finished = await ports.releases.read_finished(component, release) if is_unwritten else None
    revision = finished or await ports.releases.read_target(component, release)
    if revision is None or (body := revision.bodies(()).get(key)) is None:
        return None
    return merge_values({"type": "Opaque", "data": {}} | with_stored_data(body), {"metadata": owner.metadata})


async def _render_source(
    context: PassContext, owner: OwnerId, request: RenderRequest, view: OwnView | None, is_hidden: IsHidden | None
) -> RenderResult:
    """Renders the source in a worker."""
    component, _, target, ports = context
    source, secrets = request.inputs.source, request.inputs.secrets
    raw, now = component.raw, ports.clock.now()
    # The other renders must not displace the real one from the cache.
    variants = {"live": view is None, "hidden": is_hidden is not None, "found": bool(request.found_values)}
    variants[f"as revision {dig(raw, 'status', 'operation', 'revision')}"] = request.is_comparison
    variants["decoy"] = request.decoy is not None
    variants["all files"] = request.decrypts_all_files
    cache_key = "/".join((component.uid, *(name for name, applies in variants.items() if applies)))
    read_missing = partial(_read_missing_secret, context, owner)
    results_key = cache_key, target.location.server
    reader = LookupReader(ports.lookup_cache.get(results_key, {}))
    try:
        job = build_job(raw, source.files, secrets, now)
        calls, found = plain_table(context.release.private.calls), tuple(sorted(request.found_values.items()))
        job = job._replace(calls=calls, found_values=found, decoy=request.decoy)
        job = job._replace(decrypts_all_files=request.decrypts_all_files)
        release = (job.namespace, job.name) if posixpath.join(job.folder, "Chart.yaml") in source.files else None
        crds = {item.key for item in component.status.inventory if item.chartCrd}
        resolver = QueryResolver(
            context, source.files, request.read_seed, owner, release, read_missing, reader, view, is_hidden, crds
        )
        ends_at = asyncio.get_running_loop().time() + time_left(ports.clock)
        async with asyncio.timeout_at(ends_at + 0.1):  # the pool stops first, because it knows the cause
            result = await ports.steps.render(cache_key, job._replace(ends_at=ends_at), resolver.answer)
    except BadInput as fault:
        return RenderResult([], str(fault))
    except NamespaceBusyError:
        message = "the render workers for this Namespace are busy with slow templates of other Components"
        raise RequestFailed(KubeFailure(message, RETRY_DELAY / 2)) from None
    except SlowRenderError:
        message = (
            "this Component's templates and their lookups took longer than one reconciliation may take. "
            "If that continues, give the operator's Pods more CPU"
        )
        raise RequestFailed(KubeFailure(message)) from None
    except TimeoutError:
        raise RequestFailed(KubeFailure("the render workers are busy with other Components")) from None
    ports.lookup_cache.pop(results_key, None)
    if results := reader.results():
        with suppress(ValueError):  # they are too large to keep
            ports.lookup_cache[results_key] = results
    if request.decoy is None:
        component.redactor.learn(result.objects)
        component.redactor.learn_texts(result.secrets)
    return result._replace(fault=f"cannot render the manifests: {result.fault}") if result.fault else result
