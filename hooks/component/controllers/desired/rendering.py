"""Renders the source of a Component once, and validates the objects and hooks."""

import asyncio
import posixpath
import re
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from functools import partial
from typing import NamedTuple

from hooks.common.advice import Message
from hooks.common.deadline import time_left
from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.common.kube_types.secrets import with_stored_data
from hooks.common.parsing.documents import merge_values
from hooks.common.parsing.text import normalize_text
from hooks.component.clusters.lookup_reader import LookupReader
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.desired.inputs import Inputs
from hooks.component.controllers.desired.lookups import IsHidden, QueryResolver, ReadSeed
from hooks.component.controllers.desired.one_result import render_one_result
from hooks.component.controllers.desired.own_objects import mark_irreplaceable, render_beside_own_objects
from hooks.component.controllers.desired.own_writes import OwnView
from hooks.component.controllers.desired.secret_inputs import has_foreign_secrets, prepare_stored
from hooks.component.controllers.ports import Ports, PrepareStored
from hooks.component.controllers.stores.releases import Release
from hooks.component.engine.conversion.digests import inherit_digests
from hooks.component.engine.conversion.hook_records import without_hook_records
from hooks.component.engine.decide.applying.jobs import PURGE_PHASES
from hooks.component.engine.decide.release.operation import (
    current_operation,
    expected_inputs,
    hook_attempts,
    last_operation,
    next_operation,
)
from hooks.component.engine.observe.kinds import read_kinds, read_owner
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.helm_hooks import (
    HooksByEvent,
    SplitManifests,
    events_of,
    read_hooks,
    read_objects,
    split_hooks,
)
from hooks.component.engine.read.limits import check_status_size
from hooks.component.engine.read.validation import DependentDefaults, check_argo_hooks, check_pruning, read_defaults
from hooks.component.engine.report.outcome import RETRY_DELAY
from hooks.component.fair_share import NamespaceBusyError
from hooks.component.model.component import Component, creation_time
from hooks.component.model.conversion.operation import has_used_older_helm, has_used_only_floats
from hooks.component.model.faults import FaultError, invalid, missing
from hooks.component.model.helm import DELETE_EVENTS, TEST, annotations_of
from hooks.component.model.names import INTEGER_VALUES, TEST_AT
from hooks.component.model.owners import OwnerId
from hooks.component.model.spec import ComponentSpec, PostBuild, SourceRef
from hooks.component.model.status import ComponentStatus, Operation, OperationStage, Phase, Takeover
from hooks.component.render.fault import BadInput
from hooks.component.render.files import entry_folder, is_inside, read_values_files, select_path
from hooks.component.render.generated.calls import plain_table
from hooks.component.render.job import LastOperation, RenderJob, SecretInputs
from hooks.component.render.pool import SlowRenderError
from hooks.component.render.process import RenderResult
from hooks.component.sources.registry import find_source_type
from hooks.component.sources.secrets import ReferencedData
from hooks.component.stored.manifests import StoredManifests
from hooks.component.stored.release import PrivateState

MAX_INLINE_OBJECTS = 500
"""More objects than this are validated in a thread, so that other passes are not blocked."""
MIN_RETRY_DELAY = 1.0
"""Seconds. A template that asks for less with `failRetriable` must not keep the operator busy."""
_PUBLIC_KINDS = frozenset(
    """APIService ClusterRole ClusterRoleBinding CustomResourceDefinition IngressClass MutatingWebhookConfiguration
    Namespace PriorityClass Role RoleBinding ValidatingWebhookConfiguration""".split()
)
"""Charts often have objects of these kinds outside their Namespace, and they contain no secrets."""


class Desired(NamedTuple):
    """The desired state of a Component: its validated objects and Helm hooks, and the operation that applies them."""

    rendered: RenderResult
    operation: Operation
    objects: dict[Key, Dependent]
    hooks: HooksByEvent
    """The Helm hooks that can still run in this operation or in a deletion."""
    hook_names: frozenset[tuple[str, str]]
    """The kind and the name of each hook in the chart."""
    hooks_from_store: bool
    """The Helm hooks come from the hook store, not from this render."""
    namespace: str
    """The default Namespace of the objects."""
    private: PrivateState
    """What the stored release must have before these objects are applied."""
    stays_in_namespace: bool
    """Nothing that could be secret goes to another Namespace or cluster than the Component's own."""
    has_foreign_secrets: bool
    """The readers of the Secrets in the Component's Namespace must not see the manifests."""
    prepare_stored: PrepareStored
    """Returns the manifests with their secret fields. That may cost a render, so a pass at rest does not call it."""
    seed_fingerprint: str | None = None
    """The fingerprint of the random seed, if the templates use it."""
    tests: tuple[Dependent, ...] = ()
    """The chart's tests, if the spec or a request asks for them."""
    data_hooks: tuple[Dependent, ...] = ()
    """If generated values must be checked: the Helm hooks that are Secrets or ConfigMaps, running or not."""
    unhidden: Sequence[Raw] = ()
    """The manifests that the chart renders if its lookups see its own writes. Empty if no write is hidden."""
    is_held: bool = False
    """These are the stored manifests of the running release, because the source has a release that waits."""

    @property
    def running_hooks(self) -> dict[Key, Dependent]:
        events = (self.operation.hook_event(moment) for moment in ("pre", "post"))
        return {hook.key: hook for event in events for hook in self.hooks.get(event, ())}


class RenderRequest(NamedTuple):
    """What a render needs besides the Component."""

    inputs: Inputs
    release: Release
    read_seed: ReadSeed
    found_values: Mapping[str, str]
    """See `RenderJob.found_values`."""
    is_comparison: bool = False
    """The render is not for the operation that the status implies, so it must not be cached as that."""
    decoy: SecretInputs | None = None
    """See `RenderJob.decoy`."""
    decrypts_all_files: bool = False
    """See `RenderJob.decrypts_all_files`."""


async def render_and_validate(
    component: Component, request: RenderRequest, target: TargetCluster, ports: Ports
) -> Desired:
    assert component.spec is not None, "the caller has checked the spec"
    owner = await read_owner(component, ports.kube)
    status = _status_without_inventory(component.raw["status"])
    render = partial(_render_source, component, owner, request, target, ports)
    render_live = partial(render, None)

    async def render_in_view(view: OwnView | None) -> RenderResult:
        return await render_beside_own_objects(component, status, owner, partial(render, view), render_live)

    stored_writes = request.release.private.own_writes
    rendered, own_writes, unhidden = await render_one_result(component, status, stored_writes, render_in_view)
    if rendered.fault and rendered.retry_after is not None:
        delay = max(rendered.retry_after or component.retry_after, MIN_RETRY_DELAY)
        raise FaultError(missing(rendered.fault)._replace(retry_after=delay))
    if rendered.fault:
        raise FaultError(invalid(Message(rendered.fault, rendered.advice)))
    operation = current_operation(status, rendered.inputs, component.parent_is_rolled_back)
    parts = split_hooks(rendered.objects, chart=rendered.crds is not None)
    stored = await _read_stored_hooks(component, operation, request.release, ports)
    events: tuple[str, ...] = (operation.hook_event("pre"), operation.hook_event("post"), *DELETE_EVENTS)
    if stored is not None and operation.stage is OperationStage.DONE:
        events = ()
    elif operation.stage is OperationStage.DONE:
        events = DELETE_EVENTS
    hooks = [] if component.spec.skipHooks else parts.hooks if stored is None else stored
    defaults = _read_defaults(component, request.inputs.digest)
    validated = await _validate(component, parts._replace(hooks=hooks), events, rendered, defaults, target)
    objects = await mark_irreplaceable(component, rendered, validated[0], render_live)
    if operation.takeover:
        objects = objects | {key: obj._replace(continues_helm=True) for key, obj in objects.items() if obj.is_chart_crd}

    async def render_decoy(secret: SecretInputs) -> RenderResult:
        view = OwnView(own_writes.by_key)
        return await _render_source(component, owner, request._replace(decoy=secret), target, ports, view, None)

    stays = _stays_in_namespace(component, (*validated[0], *own_writes.by_key), parts.hooks, defaults.namespace)
    generates_for_others = ("seed",) in rendered.queries and not stays
    is_foreign = generates_for_others or has_foreign_secrets(component, rendered, defaults.namespace)
    manifests = StoredManifests(rendered.objects, rendered.crds, defaults.namespace, has_foreign_secrets=is_foreign)
    desired = Desired(
        rendered,
        operation,
        objects,
        validated[1],
        _kinds_and_names(parts.hooks),
        hooks_from_store=stored is not None,
        namespace=defaults.namespace,
        private=PrivateState(rendered.generated.calls, own_writes),
        stays_in_namespace=stays,
        has_foreign_secrets=is_foreign,
        prepare_stored=partial(prepare_stored, component, request.inputs, rendered, manifests, render_decoy, ports),
        unhidden=unhidden,
    )
    return await _with_other_hooks(component, desired, request.release, parts, defaults, target)


def _read_defaults(component: Component, digest: str) -> DependentDefaults:
    assert component.spec is not None, "the caller has checked the spec"
    defaults = read_defaults(component.spec, component.namespace, digest, component.annotations, component.advisor)
    if not isinstance(defaults, DependentDefaults):
        raise FaultError(defaults)
    return defaults


def _stays_in_namespace(component: Component, keys: Iterable[Key], hooks: Sequence[Raw], default: str) -> bool:
    places = {(key.kind, key.namespace) for key in keys}
    places |= {(hook["kind"], hook["metadata"].get("namespace") or default) for hook in hooks}
    is_local = component.spec is not None and component.spec.kubeConfig is None
    return is_local and all(namespace == component.namespace or kind in _PUBLIC_KINDS for kind, namespace in places)


async def _with_other_hooks(
    component: Component,
    desired: Desired,
    release: Release,
    parts: SplitManifests,
    defaults: DependentDefaults,
    target: TargetCluster,
) -> Desired:
    """Adds the tests and `data_hooks`. An invalid one is left out, because it matters only when it must run."""
    assert component.spec is not None, "the caller has checked the spec"
    has_tests = wants_tests(component.raw) and not component.spec.skipHooks
    has_new_calls = desired.private.calls != release.private.calls
    is_running = desired.operation.stage is not OperationStage.DONE
    generated = desired.rendered.generated
    is_checked = (generated.placed or generated.unsupplied) and (is_running or has_new_calls)
    holders = [hook for hook in parts.hooks if hook["kind"] in ("Secret", "ConfigMap")] if is_checked else []
    if not (has_tests or holders):
        return desired
    resources = await target.client.resources()
    tests = read_hooks(parts, (TEST,) if has_tests else (), defaults, resources)
    data_hooks: dict[Key, Dependent] = {}
    for holder in holders:
        with suppress(FaultError):
            by_event = read_hooks(parts._replace(hooks=[holder]), events_of(holder), defaults, resources)
            data_hooks |= {hook.key: hook for group in by_event.values() for hook in group}
    return desired._replace(tests=tests.get(TEST, ()), data_hooks=tuple(data_hooks.values()))


def wants_tests(component: Raw) -> bool:
    """Says whether the chart's tests are rendered. Otherwise a fault in one of them must not stop the Component."""
    return bool(component["spec"].get("runTests") or annotations_of(component).get(TEST_AT))


async def validate_stored(
    component: Component, operation: Operation, stored: StoredManifests, private: PrivateState, target: TargetCluster
) -> Desired:
    """Validates stored manifests, for a rollback or behind a gate. The policies are those of the current spec."""
    assert component.spec is not None, "the caller has checked the spec"
    rendered = RenderResult(stored.objects, crds=stored.crds)
    parts = split_hooks(stored.objects, chart=stored.crds is not None)
    version = operation.version if operation.rollback else operation.processingDigest or ""
    defaults = _read_defaults(component, version)
    defaults = defaults._replace(namespace=stored.namespace, stored=True)

    is_foreign = stored.has_foreign_secrets or has_foreign_secrets(component, rendered, stored.namespace)

    async def as_stored() -> StoredManifests:
        return stored._replace(has_foreign_secrets=is_foreign)

    done = operation.stage is OperationStage.DONE
    events = () if done else (operation.hook_event("pre"), operation.hook_event("post"))
    enabled = parts._replace(hooks=[]) if component.spec.skipHooks else parts
    validated = await _validate(component, enabled, (*events, *DELETE_EVENTS), rendered, defaults, target)
    tests: tuple[Dependent, ...] = ()
    if component.spec.runTests and not (done or operation.rollback):
        resources = await target.client.resources()
        tests = read_hooks(enabled, (TEST,), defaults, resources).get(TEST, ())
    return Desired(
        rendered,
        operation,
        *validated,
        _kinds_and_names(parts.hooks),
        hooks_from_store=False,
        namespace=stored.namespace,
        private=private,
        stays_in_namespace=_stays_in_namespace(component, validated[0], parts.hooks, stored.namespace),
        has_foreign_secrets=is_foreign,
        prepare_stored=as_stored,
        tests=tests,
    )


def _kinds_and_names(hooks: Sequence[Raw]) -> frozenset[tuple[str, str]]:
    return frozenset((hook["kind"], str(hook["metadata"].get("name"))) for hook in hooks)


async def _read_stored_hooks(
    component: Component, operation: Operation, release: Release, ports: Ports
) -> list[Raw] | None:
    """Returns the Helm hooks as they were rendered when the operation began, or when a failed hook was last retried."""
    own_hooks = (item for item in component.hooks if item.hook and item.hook.operation == operation.revision)
    retrying = any(item.failedIn not in (None, *hook_attempts(component.raw, operation)) for item in own_hooks)
    if not operation.storedHooks or retrying or (component.spec and component.spec.skipHooks):
        return None
    return await ports.releases.read_hooks(component, release, operation.storedHooks)


async def _read_missing_secret(
    component: Component, owner: OwnerId, release: Release, ports: Ports, key: Key
) -> Raw | None:
    """Returns a deleted Secret as it was last applied, so that a lookup keeps a password that was changed by hand."""
    stored = component.status.release
    item = next((item for item in component.status.inventory if item.key == key), None)
    if not (stored and item and item.is_needed and item.lastAppliedAt and item.phase not in PURGE_PHASES):
        return None
    digest = stored.applied if item.phase is Phase.SCHEDULED_FOR_APPLICATION and stored.applied else stored.target
    manifests = await ports.releases.read_manifests(component, release, digest)
    if manifests is None or (body := manifests.bodies(()).get(key)) is None:
        return None
    return merge_values({"type": "Opaque", "data": {}} | with_stored_data(body), {"metadata": owner.metadata})


async def _render_source(
    component: Component,
    owner: OwnerId,
    request: RenderRequest,
    target: TargetCluster,
    ports: Ports,
    view: OwnView | None,
    is_hidden: IsHidden | None,
) -> RenderResult:
    """Renders the source in a worker."""
    source, secrets = request.inputs.source, request.inputs.secrets
    raw, now = component.raw, ports.clock.now()
    # The other renders must not displace the real one from the cache.
    variants = {"live": view is None, "hidden": is_hidden is not None, "found": bool(request.found_values)}
    variants[f"as revision {dig(raw, 'status', 'operation', 'revision')}"] = request.is_comparison
    variants["decoy"] = request.decoy is not None
    variants["all files"] = request.decrypts_all_files
    cache_key = "/".join((component.uid, *(name for name, applies in variants.items() if applies)))
    read_missing = partial(_read_missing_secret, component, owner, request.release, ports)
    results_key = cache_key, target.location.server
    reader = LookupReader(ports.lookup_cache.get(results_key, {}))
    try:
        job = build_job(raw, source.files, secrets, now)
        calls, found = plain_table(request.release.private.calls), tuple(sorted(request.found_values.items()))
        job = job._replace(calls=calls, found_values=found, decoy=request.decoy)
        job = job._replace(decrypts_all_files=request.decrypts_all_files)
        release = (job.namespace, job.name) if posixpath.join(job.folder, "Chart.yaml") in source.files else None
        access = target, ports, request.read_seed, component.redactor
        crds = {item.key for item in component.status.inventory if item.chartCrd}
        resolver = QueryResolver(
            raw, source.files, *access, owner, release, read_missing, reader, view, is_hidden, crds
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


async def _validate(
    component: Component,
    parts: SplitManifests,
    events: Sequence[str],
    rendered: RenderResult,
    defaults: DependentDefaults,
    target: TargetCluster,
) -> tuple[dict[Key, Dependent], HooksByEvent]:
    """Returns the dependents by key, and the hooks of these events."""
    resources = await target.client.resources(fresh=False)
    try:
        objects, hooks = await _read_manifests(component, parts, events, rendered, defaults, resources)
    except FaultError:  # a kind that is unknown may have been installed a moment ago
        resources = await target.client.resources(fresh=True)
        with suppress(RequestFailed):
            defaults = defaults._replace(kinds=await read_kinds(resources, target.client))
        objects, hooks = await _read_manifests(component, parts, events, rendered, defaults, resources)
    inventory = component.status.inventory
    prunable = without_hook_records(inventory, _kinds_and_names(parts.hooks))
    hook_objects = {hook.key: hook for group in hooks.values() for hook in group}
    if fault := (
        check_pruning(prunable, objects, component.namespace, component.advisor)
        or check_argo_hooks(inventory, objects, rendered.crds is not None, defaults)
        or check_status_size(component.raw, (*inventory, *component.hooks), (*objects, *hook_objects.values()))
    ):
        raise FaultError(fault)
    return inherit_digests(objects, inventory, defaults.component_digest), hooks


async def _read_manifests(
    component: Component,
    parts: SplitManifests,
    events: Sequence[str],
    rendered: RenderResult,
    defaults: DependentDefaults,
    resources: ApiResources,
) -> tuple[tuple[Dependent, ...], HooksByEvent]:
    assert component.spec is not None, "the caller has checked the spec"
    read = partial(read_objects, parts, rendered.crds or (), bool(component.spec.skipCrds), defaults, resources)
    objects = await asyncio.to_thread(read) if len(parts.objects) > MAX_INLINE_OBJECTS else read()
    return objects, read_hooks(parts, events, defaults, resources)


def _status_without_inventory(status: Raw) -> ComponentStatus:
    """Parses the status without the inventory, which is slow to parse and does not affect the operation."""
    return ComponentStatus.model_validate({name: value for name, value in status.items() if name != "inventory"})


def build_job(component: Raw, files: Mapping[str, str | bytes], secrets: ReferencedData, now: datetime) -> RenderJob:
    """Returns the job for a Component with a valid spec. Raises BadInput if a path in it is wrong."""
    meta, status, spec = component["metadata"], component["status"], ComponentSpec.model_validate(component["spec"])
    folder, post_build = entry_folder(files, spec.path or ""), spec.postBuild or PostBuild()
    created = creation_time(component) or now
    parsed = _status_without_inventory(status)
    last, upcoming = last_operation(parsed), next_operation(parsed)
    takeover = upcoming.takeover
    values_from = list(zip(spec.valuesFrom or (), secrets.values, strict=True))
    substitute = post_build.substitute or {}
    chart_version = (takeover and takeover.chartVersion) or ""
    return RenderJob(
        folder=folder,
        files=select_path(files, folder),
        name=spec.name or meta["name"],
        namespace=spec.namespace or meta["namespace"],
        revision=status.get("revision") or 1,
        digest=status["processingDigest"],
        created=created.timestamp(),
        revised=(upcoming.startedAt or created).timestamp(),
        now=now.timestamp(),
        values_files=read_values_files(files, folder, spec.valuesFiles or ()),
        values_from=tuple(found for ref, found in values_from if not ref.targetPath),
        single_values=tuple((origin, ref.targetPath, text) for ref, (origin, text) in values_from if ref.targetPath),
        values=spec.values,
        integer_keys=annotations_of(component).get(INTEGER_VALUES, ""),
        keys=secrets.keys if spec.decryption else None,
        variables=secrets.variables | substitute,
        secret_variables=tuple(item for item in secrets.variable_origins.items() if item[0] not in substitute),
        changes=post_build.changes,
        answers={},
        flux_syntax=post_build.syntax == "Flux",
        skip_crds=bool(spec.skipCrds),
        skip_templates=bool(spec.skipTemplates),
        rollback_hooks=spec.rollback is not None,
        packaged=is_packaged(spec.sourceRef, files, folder),
        service=status.get("releaseService") or "",
        component_namespace=meta["namespace"],
        release=upcoming.release_revision,
        takeover=_describe_takeover(takeover) if takeover else None,
        last_operation=_describe_operation(last, parsed, created, spec) if last else None,
        argo_order=bool(spec.argoOrder),
        renewal=_renewal(upcoming),
        test_hooks=wants_tests(component),
        chart_version=chart_version,
        chart_digest=_short_digest(status) if chart_version and spec.sourceRef.fluxOciRepository else "",
    )


def _describe_takeover(takeover: Takeover) -> tuple[int, dict[str, tuple[str, str, str]]]:
    return takeover.offset, {kept.replaces: (kept.namespace, kept.name, kept.key) for kept in takeover.values}


def _describe_operation(
    last: Operation, status: ComponentStatus, created: datetime, spec: ComponentSpec
) -> LastOperation:
    fields = {
        "release": last.release_revision,
        "revised": (last.startedAt or created).timestamp(),
        "renewal": _renewal(last),
        "argo_order": bool(spec.argoOrder) and not last.facts.ignoresArgoHooks,
        "as_older_helm": has_used_older_helm(last),
        "has_only_floats": has_used_only_floats(last),
    }
    return expected_inputs(last, status), fields


def _short_digest(status: Raw) -> str:
    """Returns what Flux appends to the version of a chart: the beginning of the digest in the source's revision."""
    found = re.search(r":([0-9a-f]{12})[0-9a-f]*\Z", status.get("lastAttemptedRevision") or "")
    return found[1] if found else ""


def _renewal(operation: Operation) -> int:
    """Returns the number from which an operation's random triggers follow, or 0 if they keep their first values."""
    return 0 if operation.facts.keepsRandomTriggers or operation.revision <= 1 else operation.revision


def is_packaged(source: SourceRef, files: Mapping[str, str | bytes], folder: str) -> bool:
    """Recognizes the output of `helm package`: one top folder, and a Chart.yaml that is sorted and has no comments."""
    top = folder.partition("/")[0]
    source_type = find_source_type(source)
    is_always_packaged = source_type.has_packaged_chart if source_type else False
    if is_always_packaged is not None:
        return is_always_packaged and bool(top)
    chart = files.get(f"{top}/Chart.yaml")
    if chart is None or not all(is_inside(top, name) for name in files):
        return False
    keys = re.findall(r"(?m)^[^\s-][^:\n]*", normalize_text(chart))
    return all(map(str.isalpha, keys)) and keys == sorted(keys)
