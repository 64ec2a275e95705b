"""Validates rendered objects and turns them into dependents. All faults are reported before anything is written."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import timedelta
from itertools import starmap
from typing import NamedTuple

from hooks.common.advice import Message
from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.text import list_first
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.known_kinds import KindDefinition, KnownKinds, Scope, UnknownKind, read_kind_definition
from hooks.component.engine.read.manifest import Manifest, read_manifest
from hooks.component.engine.read.status_hints import HintFault, read_hints
from hooks.component.model import names, remedies
from hooks.component.model.advisor import Advisor
from hooks.component.model.annotations import AnnotationReader, own_delete_policy, read_interval
from hooks.component.model.descriptions import Kinds, default_kinds
from hooks.component.model.digest import object_digest
from hooks.component.model.faults import Fault, FaultError, format_value, invalid
from hooks.component.model.gitops_annotations import is_create_only
from hooks.component.model.helm import annotation_values, annotations_of
from hooks.component.model.ignore_rules import fields_left_to_cluster, pointers_for
from hooks.component.model.kinds import API_SERVICE, CRD, JOB, NAMESPACE, RUN_KINDS, SERVING_KINDS, covers_kind, has_ttl
from hooks.component.model.limits import MAX_OBJECTS
from hooks.component.model.messages import explain
from hooks.component.model.policies import (
    AdoptionPolicy,
    DeletePolicy,
    DriftPolicy,
    PrunePolicy,
    ReconcilePolicy,
    RestartPolicy,
    UpdatePolicy,
)
from hooks.component.model.spec import ComponentSpec, IgnoredFields
from hooks.component.model.status import Item, ManagedType, selected_types

DEFAULT_REAPPLY = timedelta(hours=1)
_UNSUPPORTED_HOOK_KINDS = (
    *(("argoproj.io", kind) for kind in ("Workflow", "AnalysisRun")),
    *(("tekton.dev", kind) for kind in ("PipelineRun", "TaskRun")),
)
"""Their objects run once. Argo CD creates them again in each sync, and waits for their result."""


class DependentDefaults(NamedTuple):
    """The settings of a Component that apply to all its dependents."""

    namespace: str
    """For namespaced objects whose manifest names none."""
    component_digest: str
    adoption: AdoptionPolicy
    update: UpdatePolicy
    delete: DeletePolicy
    reapply_interval: timedelta
    additional_types: tuple[ManagedType, ...]
    """`additionalManagedTypes`. Their objects can be in the set before the API server knows their kinds."""
    drift: DriftPolicy
    ignored: tuple[IgnoredFields, ...] = ()
    restart: RestartPolicy = RestartPolicy.NEVER
    advisor: Advisor = Advisor()
    kinds: Kinds | None = None
    """The descriptions of kinds, if they have been read to explain an unknown kind."""
    stored: bool = False
    """The manifests are a stored revision or stored hooks, in which nobody can correct an `apiVersion`."""
    argo_order: bool = False


def read_defaults(
    spec: ComponentSpec,
    namespace: str,
    component_digest: str,
    annotations: Mapping[str, str] | None = None,
    advisor: Advisor | None = None,
) -> DependentDefaults | Fault:
    """Returns the defaults of a Component in this Namespace. The CRD has checked all fields but `reapplyInterval`."""
    text = spec.reapplyInterval or "0"
    try:
        interval = read_interval(text) or DEFAULT_REAPPLY
    except ValueError as error:
        return invalid(f"spec.reapplyInterval is {format_value(text)}: {error}")
    reader = AnnotationReader(annotations or {})
    drift = reader.policy(names.DRIFT, DriftPolicy.REAPPLY)
    restart = reader.policy(names.RESTART_POLICY, RestartPolicy.NEVER)
    reader.policy(names.PRUNE, PrunePolicy.AUTOMATIC)
    if reader.faults:
        return invalid(*reader.faults)
    return DependentDefaults(
        namespace=spec.namespace or namespace,
        component_digest=component_digest,
        adoption=spec.adoptionPolicy or AdoptionPolicy.IF_UNOWNED,
        update=spec.updatePolicy or UpdatePolicy.SSA_OVERRIDE,
        delete=DeletePolicy(spec.deletePolicy or DeletePolicy.DELETE),
        reapply_interval=interval,
        additional_types=selected_types(spec.additionalManagedTypes or ()),
        drift=drift,
        ignored=spec.ignoreFields or (),
        restart=restart,
        advisor=advisor or Advisor(),
        argo_order=bool(spec.argoOrder),
    )


def read_dependents(
    objects: Sequence[Raw], defaults: DependentDefaults, resources: ApiResources, others: Sequence[Raw] = ()
) -> tuple[Dependent, ...]:
    """Returns the dependents in the order of the manifests, or raises all faults. The objects can be any JSON.

    `others` are applied apart from them, and may define their kinds.
    """
    if len(objects) > MAX_OBJECTS:
        message = f"the manifests have {len(objects)} objects: use several Components with at most {MAX_OBJECTS} each"
        raise FaultError(invalid(message))
    manifests, faults = _read_manifests(objects)
    defining, _ = _read_manifests([obj for obj in others if obj.get("kind") in (CRD[1], API_SERVICE[1])])
    definitions = [definition for _, definition in (*defining, *manifests) if definition]
    described = defaults.kinds or default_kinds()
    kinds = KnownKinds(resources, definitions, defaults.additional_types, described, defaults.stored)
    dependents: list[Dependent] = []
    valid: list[Dependent] = []
    unknown: dict[UnknownKind, list[str]] = defaultdict(list)
    for manifest, definition in manifests:
        scope = kinds.scope(manifest)
        if isinstance(scope, UnknownKind):
            unknown[scope].append(str(manifest))
            scope = Scope.UNKNOWN
        dependent, errors = _build_dependent(manifest, scope, definition, defaults)
        if successor := kinds.find_successor(manifest):
            dependent = dependent.in_version(successor)
        dependents.append(dependent)
        if errors:
            faults += [f"{manifest}: {fault}" for fault in errors]
        else:
            valid.append(dependent)
    missing = [_describe_unknown(kind, users) for kind, users in unknown.items() if not kind.retry]
    problems = [*missing, *faults, *_duplicate_faults(dependents), *_order_faults(valid, defaults.advisor)]
    if problems or unknown:
        raise FaultError(invalid(*(problems or starmap(_describe_unknown, unknown.items()))))
    return tuple(dependents)


def _describe_unknown(kind: UnknownKind, objects: list[str]) -> Message:
    return Message(f"{list_first(objects)}: {kind.text}", (kind.advice,) if kind.advice else ())


def check_pruning(
    inventory: Sequence[Item], dependents: Sequence[Dependent], own_namespace: str = "", advisor: Advisor | None = None
) -> Fault | None:
    """Checks that the inventory objects which the manifests lack can be pruned. `own_namespace` is the Component's."""
    wanted = {dependent.key for dependent in dependents}
    dropped = [item for item in inventory if item.key not in wanted]
    index = MemberIndex(dependents)
    faults: list[Message | str] = []
    for item in dropped:
        if item.deletePolicy.keeps(deleting=False) or item.chartCrd:  # such a CRD is kept while it has objects
            continue
        members = [str(member.key) for member in index.members_of(item.key, item.managedTypes)]
        if item.key == (*NAMESPACE, "", own_namespace):
            cause = f"{item.key} is no longer in the manifests, but this Component is in it and would be deleted too"
            annotate = (advisor or Advisor()).annotate_manifests
            goal = "drop it safely in a later change, put its manifest back for now"
            faults.append(
                explain(cause, annotate(remedies.KEEP_OWN_NAMESPACE, [item.key], names.DELETE_POLICY, "orphan", goal))
            )
        elif members:
            advice = f"add it again, or remove {list_first(members)}"
            faults.append(f"{item.key} is no longer in the manifests, but other objects still need it: {advice}")
    if len(wanted) + len(dropped) > MAX_OBJECTS:
        faults.append(
            f"{len(wanted)} objects in the manifests and {len(dropped)} that are still to be deleted exceed the limit "
            f"of {MAX_OBJECTS}: change fewer objects at once"
        )
    return invalid(*faults) if faults else None


def check_argo_hooks(
    inventory: Sequence[Item], dependents: Sequence[Dependent], chart: bool, defaults: DependentDefaults
) -> Fault | None:
    """Refuses new objects that Argo CD would create only at some point of a sync or a deletion, unless we do that too.

    Helm applies such objects of a chart with all others, so there only those for a deletion or a failure are refused.
    With `spec.argoOrder`, such a Job would run in each release, so it is also refused if it has run before.
    """
    digests = {item.key: item.digest for item in inventory}
    faults: list[Message | str] = []
    without_wave: list[str] = []
    for dependent in dependents:
        key, events = dependent.key, annotation_values(dependent.body, names.ARGO_HOOK)
        if not events or dependent.unmanaged:
            continue
        phases = annotations_of(dependent.body)[names.ARGO_HOOK]
        hook = f"{key} is an Argo CD hook ({phases}, by {names.ARGO_HOOK} or {names.HOOK})"
        if events - {"presync", "sync", "postsync"}:
            if key not in digests or (defaults.argo_order and digests[key] != dependent.digest):
                step = f"make it a delete or rollback hook of a chart ({names.HOOK}), or remove it"
                faults.append(f"{hook} for a deletion or a failure, but would be applied like any other object: {step}")
        elif key in digests:
            continue
        elif defaults.argo_order and key[:2] in _UNSUPPORTED_HOOK_KINDS:
            faults.append(f"{hook}, but only a Job or a Pod can run in each release: start it from a Job")
        elif defaults.argo_order and key[:2] in RUN_KINDS and len(events) > 1:
            faults.append(f"{hook} of several phases, but would run in only one: use one {key.kind} for each phase")
        elif not (chart or defaults.argo_order or names.APPLY_ORDER in annotations_of(dependent.body)):
            without_wave.append(str(key))
    if listed := list_first(without_wave):
        cause = f"These hooks of Argo CD ({names.ARGO_HOOK}) would be applied like other objects: {listed}"
        faults.append(
            explain(cause, defaults.advisor.for_component(remedies.USE_ARGO_ORDER, remedies.ARGO_ORDER_PATCH))
        )
    return invalid(*faults) if faults else None


def _read_manifests(objects: Sequence[Raw]) -> tuple[list[tuple[Manifest, KindDefinition | None]], list[str]]:
    """Returns the valid manifests with the kinds that they define, and the faults of the others."""
    manifests: list[tuple[Manifest, KindDefinition | None]] = []
    faults: list[str] = []
    for position, raw in enumerate(objects, 1):
        manifest = read_manifest(raw, position)
        if not isinstance(manifest, Manifest):
            faults += manifest
            continue
        definition = read_kind_definition(manifest)
        if isinstance(definition, str):
            faults.append(f"{manifest}: {definition}")
            definition = None
        manifests.append((manifest, definition))
    return manifests, faults


def _build_dependent(
    manifest: Manifest, scope: Scope, definition: KindDefinition | None, defaults: DependentDefaults
) -> tuple[Dependent, list[str]]:
    """Returns the dependent, and what is wrong with its annotations."""
    namespace = manifest.namespace or (defaults.namespace if scope is Scope.NAMESPACED else "")
    if scope is Scope.CLUSTER:
        namespace = ""
    key = Key(manifest.group, manifest.kind, namespace, manifest.name)
    reader = AnnotationReader(manifest.annotations)
    body = manifest.body(namespace)
    reconcile = reader.policy(names.RECONCILE_POLICY, ReconcilePolicy.ON_OBJECT_CHANGE)
    purge_order = reader.order(names.PURGE_ORDER)
    if purge_order is not None and key[:2] in (NAMESPACE, CRD, API_SERVICE):
        reader.faults.append(f"objects of this kind cannot have the annotation {names.PURGE_ORDER}: remove it")
    if isinstance(hints := read_hints(manifest.annotations.get(names.STATUS_HINT, "")), HintFault):
        reader.faults.append(hints.text)
    try:
        digest = object_digest(body, reconcile, defaults.component_digest)
    except RecursionError:
        digest = ""
        reader.faults.append("its lists and objects are nested too deeply: use fewer levels")
    corrects = reader.policy(names.DRIFT, defaults.drift) is DriftPolicy.CORRECT
    restarts = reader.policy(names.RESTART_POLICY, defaults.restart) is RestartPolicy.ON_CONFIG_CHANGE
    tracks_result = key[:2] == JOB and (has_ttl(body) or purge_order is not None)
    delete = reader.policy(names.DELETE_POLICY, defaults.delete)
    dependent = Dependent(
        key=key,
        version=manifest.version,
        body=body,
        digest=digest,
        adoption=reader.policy(names.ADOPTION_POLICY, defaults.adoption),
        reconcile=reconcile,
        update=reader.update_policy(body, defaults.update),
        delete=own_delete_policy(body) or delete,
        apply_order=reader.order(names.APPLY_ORDER) or 0,
        delete_order=reader.order(names.DELETE_ORDER) or 0,
        purge_order=purge_order,
        reapply_interval=reader.interval(names.REAPPLY_INTERVAL, defaults.reapply_interval),
        managed_types=(definition.managed,) if definition else (),
        corrects_drift=corrects and reconcile is not ReconcilePolicy.ONCE and purge_order is None and not tracks_result,
        unmanaged=reader.is_unmanaged(body),
        tracks_result=tracks_result,
        ignored=(*pointers_for(key, defaults.ignored), *fields_left_to_cluster(key, body)),
        create_only=is_create_only(body),
        restarts=restarts and key[:2] in SERVING_KINDS and reconcile is not ReconcilePolicy.ONCE,
    )
    return dependent, reader.faults


def _duplicate_faults(dependents: Sequence[Dependent]) -> Iterator[str]:
    for key, count in Counter(dependent.key for dependent in dependents).items():
        if count > 1:
            yield f"{key} is a duplicate object, {count} times in the manifests: remove or rename all but one"


def _order_faults(dependents: Sequence[Dependent], advisor: Advisor) -> Iterator[Message]:
    """Finds objects that would be applied before, or deleted after, their Namespace or their CRD."""
    index = MemberIndex(dependents)
    for container in dependents:
        members = list(index.members_of(container.key, container.managed_types))
        early = [member.key for member in members if member.apply_order < container.apply_order]
        late = [member.key for member in members if member.delete_order > container.delete_order]
        for keys, when, annotation, order in (
            (early, "applied before", names.APPLY_ORDER, container.apply_order),
            (late, "deleted after", names.DELETE_ORDER, container.delete_order),
        ):
            if keys:
                cause = (
                    f"{list_first(list(map(str, keys)))} cannot exist without {container.key}, but would be {when} it"
                )
                goal = "use the same wave"
                yield explain(cause, advisor.annotate_manifests(remedies.SET_ORDER, keys, annotation, order, goal=goal))


class MemberIndex:
    """Finds the dependents that cannot exist without another object."""

    def __init__(self, dependents: Sequence[Dependent]) -> None:
        self._in_namespace: dict[str, list[Dependent]] = defaultdict(list)
        self._of_kind: dict[tuple[str, str, str], list[Dependent]] = defaultdict(list)
        for dependent in dependents:
            self._in_namespace[dependent.key.namespace].append(dependent)
            self._of_kind[dependent.key.group, dependent.version, dependent.key.kind].append(dependent)

    def members_of(self, key: Key, managed_types: Sequence[ManagedType]) -> Iterator[Dependent]:
        """Yields what is in the Namespace, or has a kind that the object defines."""
        if key[:2] == NAMESPACE:
            yield from self._in_namespace.get(key.name, ())
        if managed_types:
            for kind, members in self._of_kind.items():
                if covers_kind(managed_types, *kind):
                    yield from members
