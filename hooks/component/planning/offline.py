"""Renders and validates a Component as a pass does, without a cluster. Wrong input is raised as BadInput."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any, NamedTuple
from uuid import UUID

from pydantic import ValidationError

from hooks.common.advice import Message
from hooks.common.clock import SystemClock
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed
from hooks.common.times import format_time
from hooks.component.clusters.target import check_service_account
from hooks.component.controllers.desired.completeness import refuse_unread_files
from hooks.component.controllers.desired.damaged_text import refuse_damaged_text, refuse_skipped_files
from hooks.component.controllers.desired.job import build_job, wants_tests
from hooks.component.engine.decide.order import is_within_waves
from hooks.component.engine.decide.release.operation import next_operation
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.helm_hooks import HOOK_WAVE, HooksByEvent, read_hooks, read_objects, split_hooks
from hooks.component.engine.read.limits import check_status_size
from hooks.component.engine.read.manifest import Manifest, read_manifest
from hooks.component.engine.read.validation import DependentDefaults, check_argo_hooks, read_defaults
from hooks.component.engine.report.outcome import Attempt
from hooks.component.engine.report.status import attempt_fields
from hooks.component.model.advisor import Advisor
from hooks.component.model.blueprint import BlueprintSpec
from hooks.component.model.component import Component, keeps_history, read_component
from hooks.component.model.descriptions import default_kinds
from hooks.component.model.digest import component_digest
from hooks.component.model.faults import Fault, FaultCause, FaultError, invalid, refused
from hooks.component.model.health_checks import own_rules
from hooks.component.model.helm import (
    DELETE_EVENTS,
    ROLLBACK_EVENTS,
    SUCCEEDED,
    TEST,
    annotation_values,
    annotations_of,
)
from hooks.component.model.names import HOOK_DELETE_POLICY
from hooks.component.model.resources import BLUEPRINT, COMPONENT, intended_kind
from hooks.component.model.spec import ComponentSpec
from hooks.component.model.status import Artifact, ComponentStatus
from hooks.component.planning.cluster_facts import ClusterFacts
from hooks.component.planning.local_files import Files
from hooks.component.planning.offline_cluster import OfflineCluster
from hooks.component.render.fault import BadInput
from hooks.component.render.files import select_files, select_path
from hooks.component.render.job import Answer, Query, health_check_job
from hooks.component.render.process import RenderResult
from hooks.component.render.renderer import Renderer
from hooks.component.render.sops.ciphertext_check import check_objects_decrypted
from hooks.component.sources.blueprints import read_all_files
from hooks.component.sources.http import check_repository
from hooks.component.sources.secrets import ReferencedData, check_provider, read_secrets
from hooks.component.sources.source import source_status
from hooks.component.sources.unpacker import Unpacker
from hooks.component.stored.release import check_hook_size

_OFFLINE_SOURCE = source_status(Artifact(url="offline", digest="offline", revision="offline"))


class Preview(NamedTuple):
    objects: list[Raw]
    """By wave, and then in the order of the manifests."""
    notes: list[str]
    """Why the objects may be different in a cluster."""
    shared: frozenset[Key] = frozenset()
    """The objects that another Component may render too: a chart's CRDs, and Helm hooks that do not stay."""


def read_manifests(documents: Sequence[tuple[str, Raw]]) -> list[Manifest]:
    """Checks the objects of the user's own files. Each comes with the name of its file."""
    manifests, faults, positions = [], [], Counter[str]()
    for name, raw in documents:
        positions[name] += 1
        try:
            check_objects_decrypted([raw], decrypts=False)
        except BadInput as fault:
            faults.append(str(fault).replace("set spec.decryption", f"decrypt {name} first"))
        if isinstance(found := read_manifest(raw, positions[name]), Manifest):
            manifests.append(found)
            if (kind := intended_kind(found.group, found.kind)) not in (None, found.kind):
                faults.append(f"{name}: {found.group} has no kind {found.kind}: did you mean {kind}?")
        else:
            faults += [f"{name}: {text}" for text in found]
    if faults:
        raise BadInput("; ".join(faults))
    return manifests


class OfflineComponent(NamedTuple):
    """A Component with all that it refers to."""

    component: Raw
    spec: ComponentSpec
    files: Files
    secrets: ReferencedData
    cluster: OfflineCluster
    facts: ClusterFacts

    async def preview(self, renderer: Renderer) -> Preview | Fault:
        """Returns the objects to apply, or the faults that the status of the Component would show."""
        result = await self.render(renderer)
        if result.fault:
            return invalid(Message(result.fault, result.advice))
        rules = list(own_rules(self.spec).values())
        if rules and (problem := (await renderer.pool.run(health_check_job(rules, [], ""))).fault):
            return invalid(problem)
        digest = self.component["status"]["processingDigest"]
        namespace = self.component["metadata"]["namespace"]
        advisor = Advisor(self.component)
        defaults = read_defaults(self.spec, namespace, digest, annotations_of(self.component), advisor)
        if isinstance(defaults, Fault):
            return defaults
        manifests = [obj for raw in result.objects if isinstance(obj := read_manifest(raw, 0), Manifest)]
        resources, assumed = self.cluster.resources_for(manifests)
        parts = split_hooks(result.objects, chart=result.crds is not None)
        operation = next_operation(ComponentStatus.model_validate(self.component["status"]))
        pre, post = operation.hook_event("pre"), operation.hook_event("post")
        later = self._later_events() if self.facts.with_later_hooks else []
        events = [pre, post, *DELETE_EVENTS, *later]
        if wants_tests(self.component):
            events.append(TEST)
        try:
            dependents = read_objects(parts, result.crds or (), bool(self.spec.skipCrds), defaults, resources)
            hooks = read_hooks(parts, () if self.spec.skipHooks else events, defaults, resources)
            if fault := self._check_objects(result, dependents, hooks, defaults):
                return fault
            if any(map(hooks.get, DELETE_EVENTS)):  # then a Secret must have room for the hooks
                check_hook_size([hook.body for hook in _by_key(hooks).values()])
        except FaultError as error:
            return error.fault
        advice = "is unknown, and is assumed to be namespaced: add its CRD with -f"
        notes = [
            f"{obj.kind} in {obj.api_version} {advice}"
            for obj in assumed
            if (obj.group, obj.kind) not in default_kinds().related
        ]
        if ("seed",) in result.queries:
            notes.append("generated passwords, keys and certificates differ in each run, and from those in a cluster")
        objects = [_tidy_manifest(obj.body) for obj in _in_apply_order(dependents, hooks, pre, (post, *later))]
        chart_crds = {obj.key for obj in dependents if obj.is_chart_crd}
        kept_hooks = {hook.key for event in (pre, post) for hook in hooks.get(event, ()) if _stays(hook)}
        return Preview(objects, notes, frozenset(chart_crds | (_by_key(hooks).keys() - kept_hooks)))

    def _later_events(self) -> list[str]:
        events = ["pre-upgrade", "post-upgrade"]
        if keeps_history(self.component):
            events += sorted(ROLLBACK_EVENTS)
        if wants_tests(self.component):
            events.append(TEST)
        return events

    def _check_objects(
        self, result: RenderResult, dependents: Sequence[Dependent], hooks: HooksByEvent, defaults: DependentDefaults
    ) -> Fault | None:
        """Without a cluster, all objects count as new."""
        if fault := refuse_unread_files(self.spec.path, result):
            return fault
        if fault := refuse_skipped_files(result.warnings):
            return fault
        if fault := check_argo_hooks((), dependents, result.crds is not None, defaults):
            return fault
        written = (obj.key for group in (dependents, *hooks.values()) for obj in group if not obj.unmanaged)
        if fault := refuse_damaged_text(result.warnings, written, defaults.namespace):
            return fault
        return check_status_size(self.component, (), (*dependents, *_by_key(hooks).values()))

    async def render(self, renderer: Renderer) -> RenderResult:
        """Returns the objects before validation. The digest does not cover the files: use a new Renderer for others."""
        try:
            job = build_job(self.component, self.files, self.secrets, self.facts.now)
        except BadInput as fault:
            return RenderResult([], str(fault))
        return await renderer.render(self.component["metadata"]["uid"], job, self._answer)

    async def _answer(self, query: Query) -> Answer:
        try:
            return self._resolve(query), ""
        except BadInput as fault:
            return None, str(fault)

    def _resolve(self, query: Query) -> Any:
        match query:
            case ("files", path):
                return select_path(self.files, path)
            case ("named", *paths):
                return select_files(self.files, paths)
            case ("component",):
                return self.component
            case ("seed",):
                return self.facts.seed
            case ("version", *_):
                major, minor, _ = self.facts.kube_version[1:].split(".", 2)
                return {"gitVersion": self.facts.kube_version, "major": major, "minor": minor}
            case ("resources", *_):
                return self.cluster.api_resources()
        return self.cluster.look_up(*query[:-1])  # also with the kubeconfig of another cluster


async def load_offline(manifests: Sequence[Manifest], files: Files | None, facts: ClusterFacts) -> OfflineComponent:
    """Finds the Component and its references among the objects. Without `files`, its Blueprint must be there."""
    raw, spec = _find_component(manifests, facts.now)
    namespace = raw["metadata"]["namespace"]
    cluster = OfflineCluster([*facts.objects, *manifests], facts.api_versions, namespace, facts.may_have_other_apis)
    try:
        secrets = await read_secrets(namespace, spec, cluster)
    except ValueError:
        raise BadInput("a value in `data` of a Secret is not base64: encode it, or use `stringData`") from None
    if not isinstance(secrets, ReferencedData):
        absent = secrets.cause is FaultCause.MISSING
        raise BadInput(secrets.text + " (this command reads Secrets only from -f)" * absent)
    attempt = Attempt(component_digest(raw, secrets.digests), _OFFLINE_SOURCE, facts.now)
    raw["status"] = attempt_fields({"revision": facts.revision - 1}, attempt)
    if facts.revision > 1:
        raw["status"]["operation"] = {"type": "Install", "stage": "Done", "revision": 1}
    source = await _blueprint_files(spec, namespace, cluster) if files is None else files
    return OfflineComponent(raw, spec, source, secrets, cluster, facts)


def check_spec(raw: Raw) -> Fault | None:
    """Returns what a pass refuses in the spec of a Component before it reads the source or a Secret."""
    component = read_component(raw | {"status": {}})
    assert isinstance(component, Component), "an empty status is readable"
    spec = component.spec
    if spec is None or component.fault:
        return refused(component.fault)
    if fault := check_service_account(spec.serviceAccountName):
        return fault
    if fault := check_provider(spec):
        return fault
    repository = spec.sourceRef.httpRepository
    return check_repository(repository) if repository else None


def _find_component(manifests: Sequence[Manifest], now: datetime) -> tuple[Raw, ComponentSpec]:
    found = [obj for obj in manifests if (obj.group, obj.kind) == (COMPONENT.group, COMPONENT.kind)]
    if len(found) != 1:
        count = len(found)
        raise BadInput(f"-f has {count} objects of the kind Component in {COMPONENT.api_version}: specify exactly one")
    raw = found[0].body(found[0].namespace or "default") | {"status": {}}
    raw["metadata"] |= {"uid": str(UUID(int=0)), "generation": 1, "creationTimestamp": format_time(now)}
    if fault := check_spec(raw):
        raise BadInput(f"{found[0]}: {fault.text}")
    if unknown := sorted(raw["spec"].keys() - ComponentSpec.model_fields.keys()):
        raise BadInput(f"{found[0]}: the field spec.{unknown[0]} is unknown: correct or remove it")
    return raw, ComponentSpec.model_validate(raw["spec"])


async def _blueprint_files(spec: ComponentSpec, namespace: str, cluster: OfflineCluster) -> Files:
    ref = spec.sourceRef.blueprint
    if ref is None:
        raise BadInput("this command does not download sources: pass a folder with the source's files in --files")
    name = f"Blueprint {ref.namespace or namespace}/{ref.name}"
    found = await cluster.get(BLUEPRINT, ref.namespace or namespace, ref.name)
    if found is None:
        raise BadInput(f"{name} is not in -f: add it, or pass a folder with its files in --files")
    try:
        content = BlueprintSpec.model_validate(found.get("spec") or {})
    except ValidationError as error:
        field = ".".join(("spec", *map(str, error.errors()[0]["loc"][:1])))
        raise BadInput(f"{field} of {name} is not valid: each path must map to a string") from None
    arguments = ref.namespace or namespace, ref.name, content, namespace, cluster, Unpacker(SystemClock())
    try:
        files = await read_all_files(*arguments)
    except RequestFailed as error:
        raise BadInput(error.failure.text) from None
    if isinstance(files, Fault):
        absent = files.cause is FaultCause.MISSING
        raise BadInput(files.text + " (this command reads Secrets only from -f)" * absent)
    return files.files


def _by_key(hooks: HooksByEvent) -> dict[Key, Dependent]:
    return {hook.key: hook for group in hooks.values() for hook in group}


def _stays(hook: Dependent) -> bool:
    """Says whether the object of a Helm hook still exists after the hook has succeeded."""
    return hook.purge_order is None and SUCCEEDED not in annotation_values(hook.body, HOOK_DELETE_POLICY)


def _tidy_manifest(body: Raw) -> Raw:
    """Puts the identity first, and drops empty labels and annotations."""
    meta = {key: value for key, value in body["metadata"].items() if value != {}}
    head = {"apiVersion": body["apiVersion"], "kind": body["kind"], "metadata": meta}
    return head | body | head


def _in_apply_order(
    dependents: Iterable[Dependent], hooks: Mapping[str, Sequence[Dependent]], pre: str, post: Sequence[str]
) -> Iterable[Dependent]:
    """Returns the objects between the hooks of the events `pre` and `post`, and then the delete hooks; each once."""
    wanted = (obj for obj in dependents if not (obj.is_chart_crd and obj.unmanaged))
    objects = sorted(wanted, key=lambda obj: obj.apply_order)
    early = [obj for obj in objects if is_within_waves(obj, -HOOK_WAVE - 1)] if pre in hooks else []
    post_hooks = [hook for event in (*post, *DELETE_EVENTS) for hook in hooks.get(event, ())]
    return {(obj.key, obj.digest): obj for obj in (*early, *hooks.get(pre, ()), *objects, *post_hooks)}.values()
