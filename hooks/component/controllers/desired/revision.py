"""Validates a revision, which gives the desired state of a pass. It may be a new render, or come from a Secret."""

import asyncio
from collections.abc import Iterable, Sequence
from contextlib import suppress
from functools import partial
from typing import NamedTuple

from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.desired.job import wants_tests
from hooks.component.controllers.desired.secret_inputs import has_foreign_secrets
from hooks.component.controllers.ports import PrepareStored
from hooks.component.engine.conversion.digests import inherit_digests
from hooks.component.engine.conversion.hook_records import without_hook_records
from hooks.component.engine.observe.kinds import read_kinds
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.helm_hooks import HooksByEvent, SplitManifests, events_of, read_hooks, read_objects
from hooks.component.engine.read.limits import check_status_size
from hooks.component.engine.read.validation import DependentDefaults, check_argo_hooks, check_pruning, read_defaults
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError
from hooks.component.model.helm import DELETE_EVENTS, TEST
from hooks.component.model.status import Operation, OperationStage
from hooks.component.render.process import RenderResult
from hooks.component.stored.release import PrivateState
from hooks.component.stored.revision import StoredRevision

MAX_INLINE_OBJECTS = 500
"""More objects than this are validated in a thread, so that other passes are not blocked."""
_PUBLIC_KINDS = frozenset(
    """APIService ClusterRole ClusterRoleBinding CustomResourceDefinition IngressClass MutatingWebhookConfiguration
    Namespace PriorityClass Role RoleBinding ValidatingWebhookConfiguration""".split()
)
"""Charts often have objects of these kinds outside their Namespace, and they contain no secrets."""


class Desired(NamedTuple):
    """The desired state of a Component: its validated objects and Helm hooks, and the operation that applies them."""

    revision: StoredRevision
    """It may lack what `prepare_stored` adds."""
    rendered: RenderResult
    operation: Operation
    objects: dict[Key, Dependent]
    hooks: HooksByEvent
    """The Helm hooks that can still run in this operation, and those of a deletion unless the operation knows them."""
    hook_names: frozenset[tuple[str, str]]
    """The kind and the name of each hook in the chart."""
    private: PrivateState
    """What the stored release must have before these objects are applied."""
    stays_in_namespace: bool
    """Nothing that could be secret goes to another Namespace or cluster than the Component's own."""
    prepare_stored: PrepareStored
    """Returns the whole revision. That may cost a render, so a pass at rest does not call it."""
    kept_hooks: list[Raw] | None = None
    """The Helm hooks as they were when the operation began, if they replace those of the revision."""
    seed_fingerprint: str | None = None
    """The fingerprint of the random seed, if the templates use it."""
    tests: tuple[Dependent, ...] = ()
    """The chart's tests, if the spec or a request asks for them."""
    data_hooks: tuple[Dependent, ...] = ()
    """If generated values must be checked: the Helm hooks that are Secrets or ConfigMaps, running or not."""
    unhidden: Sequence[Raw] = ()
    """The manifests that the chart renders if its lookups see its own writes. Empty if no write is hidden."""
    is_held: bool = False
    """This is the running revision, because the source has a release that waits or cannot start."""
    is_rotated: bool = False
    """That revision has got new passwords in this pass, so it must be stored again."""

    @property
    def namespace(self) -> str:
        return self.revision.namespace

    @property
    def running_hooks(self) -> dict[Key, Dependent]:
        events = (self.operation.hook_event(moment) for moment in ("pre", "post"))
        return {hook.key: hook for event in events for hook in self.hooks.get(event, ())}


async def validate_revision(
    component: Component,
    operation: Operation,
    revision: StoredRevision,
    private: PrivateState,
    target: TargetCluster,
    rendered: RenderResult | None = None,
    kept_hooks: list[Raw] | None = None,
) -> Desired:
    """`rendered` is the render that has just produced the revision. The policies are those of the current spec."""
    is_running = operation.stage is not OperationStage.DONE
    runs_tests = wants_tests(component.raw) if rendered else component.checked_spec.runTests and is_running
    version = operation.version if operation.rollback else operation.processingDigest or ""
    defaults = _read_defaults(component, version)._replace(namespace=revision.namespace, stored=rendered is None)
    rendered = rendered or RenderResult(revision.objects, crds=revision.crds, notes=revision.notes)
    if has_foreign_secrets(component, rendered, revision.namespace):
        revision = revision._replace(has_foreign_secrets=True)

    parts = revision.parts
    hooks = [] if component.checked_spec.skipHooks else kept_hooks or parts.hooks
    events = (operation.hook_event("pre"), operation.hook_event("post")) if is_running else ()
    all_events = events if knows_delete_hooks(operation) else (*events, *DELETE_EVENTS)
    objects, by_event = await _validate(component, parts._replace(hooks=hooks), all_events, rendered, defaults, target)
    if operation.takeover:
        objects |= {key: obj._replace(continues_helm=True) for key, obj in objects.items() if obj.is_chart_crd}
    tests: tuple[Dependent, ...] = ()
    if runs_tests and not (operation.rollback or component.checked_spec.skipHooks):
        tests = read_hooks(parts, (TEST,), defaults, await target.client.resources()).get(TEST, ())

    async def as_stored() -> StoredRevision:
        return revision

    stays = _stays_in_namespace(component, (*objects, *private.own_writes.by_key), parts.hooks, revision.namespace)
    names = _kinds_and_names(parts.hooks)
    return Desired(
        revision, rendered, operation, objects, by_event, names, private, stays, as_stored, kept_hooks, tests=tests
    )


def knows_delete_hooks(operation: Operation) -> bool:
    """A finished operation keeps the delete hooks that it has found valid, whatever happens to their kinds."""
    return operation.stage is OperationStage.DONE and bool(operation.deleteHooksIn)


async def read_data_hooks(component: Component, desired: Desired, target: TargetCluster) -> tuple[Dependent, ...]:
    """Returns `Desired.data_hooks`. An invalid one is left out, because it matters only when it must run."""
    parts, defaults = desired.revision.parts, _read_defaults(component, desired.operation.processingDigest or "")
    found: dict[Key, Dependent] = {}
    for holder in (hook for hook in parts.hooks if hook["kind"] in ("Secret", "ConfigMap")):
        with suppress(FaultError):
            resources = await target.client.resources()
            by_event = read_hooks(parts._replace(hooks=[holder]), events_of(holder), defaults, resources)
            found |= {hook.key: hook for group in by_event.values() for hook in group}
    return tuple(found.values())


def _read_defaults(component: Component, digest: str) -> DependentDefaults:
    spec = component.checked_spec
    defaults = read_defaults(spec, component.namespace, digest, component.annotations, component.advisor)
    if not isinstance(defaults, DependentDefaults):
        raise FaultError(defaults)
    return defaults


def _stays_in_namespace(component: Component, keys: Iterable[Key], hooks: Sequence[Raw], default: str) -> bool:
    places = {(key.kind, key.namespace) for key in keys}
    places |= {(hook["kind"], hook["metadata"].get("namespace") or default) for hook in hooks}
    is_local = component.spec is not None and component.spec.kubeConfig is None
    return is_local and all(namespace == component.namespace or kind in _PUBLIC_KINDS for kind, namespace in places)


def _kinds_and_names(hooks: Sequence[Raw]) -> frozenset[tuple[str, str]]:
    return frozenset((hook["kind"], str(hook["metadata"].get("name"))) for hook in hooks)


async def _validate(
    component: Component,
    parts: SplitManifests,
    events: Sequence[str],
    rendered: RenderResult,
    defaults: DependentDefaults,
    target: TargetCluster,
) -> tuple[dict[Key, Dependent], HooksByEvent]:
    """Returns the dependents by key, and the hooks of these events."""
    skips_crds = bool(component.checked_spec.skipCrds)

    async def read(defaults: DependentDefaults, resources: ApiResources) -> tuple[tuple[Dependent, ...], HooksByEvent]:
        read_all = partial(read_objects, parts, rendered.crds or (), skips_crds, defaults, resources)
        objects = await asyncio.to_thread(read_all) if len(parts.objects) > MAX_INLINE_OBJECTS else read_all()
        return objects, read_hooks(parts, events, defaults, resources)

    resources = await target.client.resources(fresh=False)
    try:
        objects, hooks = await read(defaults, resources)
    except FaultError:  # a kind that is unknown may have been installed a moment ago
        resources = await target.client.resources(fresh=True)
        with suppress(RequestFailed):
            defaults = defaults._replace(kinds=await read_kinds(resources, target.client))
        objects, hooks = await read(defaults, resources)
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
