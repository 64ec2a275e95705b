"""Renders and validates a Component as a pass does, without a cluster. Wrong input is raised as BadInput."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, NamedTuple
from uuid import UUID

from pydantic import ValidationError

from hooks.component.controllers.rendering import build_job
from hooks.component.engine.decide.operation import next_operation
from hooks.component.engine.decide.order import is_due
from hooks.component.engine.read.component import Component, read_component
from hooks.component.engine.read.digest import component_digest
from hooks.component.engine.read.manifest import Manifest, read_manifest
from hooks.component.engine.read.release import DELETE_EVENTS, HOOK_WAVE, divided, read_hooks, read_objects
from hooks.component.engine.read.validation import read_defaults
from hooks.component.engine.report.outcome import Attempt
from hooks.component.engine.report.status import attempted
from hooks.component.model.blueprint import BlueprintSpec
from hooks.component.model.faults import Cause, Fault, invalid
from hooks.component.model.resources import BLUEPRINT, COMPONENT
from hooks.component.model.spec import ComponentSpec
from hooks.component.model.status import Artifact, ComponentStatus
from hooks.component.planning.offline_cluster import OfflineCluster
from hooks.component.render.fault import BadInput
from hooks.component.render.files import named, selected
from hooks.component.render.job import Answer, Question, checking
from hooks.component.render.process import Rendered
from hooks.component.render.renderer import Renderer
from hooks.component.render.sops.leftovers import check_objects
from hooks.component.sources.blueprints import AllFiles, all_files
from hooks.component.sources.secrets import Secrets, read_secrets
from hooks.component.sources.source import identified
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.times import format_time

Files = Mapping[str, str | bytes]
_SOURCE = identified(Artifact(url="offline", digest="offline", revision="offline"))


class Circumstances(NamedTuple):
    """What a pass would learn from the cluster. `kube_version` has the form v1.36.0."""

    kube_version: str
    api_versions: Sequence[str]
    revision: int
    seed: bytes
    now: datetime


class Preview(NamedTuple):
    objects: list[Raw]
    """By wave, and then in the order of the manifests."""
    notes: list[str]
    """Why the objects may be others in a cluster."""


def read_manifests(given: Sequence[tuple[str, Raw]]) -> list[Manifest]:
    """Checks the objects of the user's own files. Each comes with the name of its file."""
    manifests, faults, positions = [], [], Counter[str]()
    for name, raw in given:
        positions[name] += 1
        try:
            check_objects([raw], decrypts=False)
        except BadInput as fault:
            faults.append(str(fault).replace("set spec.decryption", f"decrypt {name} first"))
        if isinstance(found := read_manifest(raw, positions[name]), Manifest):
            manifests.append(found)
        else:
            faults += [f"{name}: {one}" for one in found]
    if faults:
        raise BadInput("; ".join(faults))
    return manifests


class Offline(NamedTuple):
    """A Component with all that it refers to."""

    component: Raw
    spec: ComponentSpec
    files: Files
    secrets: Secrets
    cluster: OfflineCluster
    circumstances: Circumstances

    async def preview(self, renderer: Renderer) -> Preview | Fault:
        """Returns the objects to apply, or the faults that the status of the Component would show."""
        result = await self.render(renderer)
        if result.fault:
            return invalid(result.fault)
        rules = [rule.model_dump(exclude_none=True) for rule in self.spec.healthCheckExprs or ()]
        if rules and (wrong := (await renderer.pool.run(checking((rules, []), ""))).fault):
            return invalid(wrong)
        digest = self.component["status"]["processingDigest"]
        defaults = read_defaults(self.spec, self.component["metadata"]["namespace"], digest)
        if isinstance(defaults, Fault):
            return defaults
        manifests = [one for raw in result.objects if isinstance(one := read_manifest(raw, 0), Manifest)]
        resources, assumed = self.cluster.resources_for(manifests)
        parts = divided(result.objects, chart=result.crds is not None)
        dependents = read_objects(parts, result.crds or (), bool(self.spec.skipCrds), defaults, resources)
        if isinstance(dependents, Fault):
            return dependents
        operation = next_operation(ComponentStatus.model_validate(self.component["status"]))
        pre, post = operation.event("pre"), operation.event("post")
        hooks = read_hooks(parts, () if self.spec.skipHooks else (pre, post, *DELETE_EVENTS), defaults, resources)
        if isinstance(hooks, Fault):
            return hooks
        objects = sorted((one for one in dependents if not (one.shared and one.moved)), key=lambda one: one.apply_order)
        early = [one for one in objects if is_due(one, -HOOK_WAVE - 1)] if pre in hooks else []
        later = [hook for event in (post, *DELETE_EVENTS) for hook in hooks.get(event, ())]
        ordered = {(one.key, one.digest): one for one in (*early, *hooks.get(pre, ()), *objects, *later)}
        notes = [
            f"{one.kind} in {one.api_version} is not known, and is taken for a namespaced kind: add its CRD with -f"
            for one in assumed
        ]
        if ("seed",) in result.questions:
            notes.append("generated passwords, keys and certificates differ in each run, and from those in a cluster")
        return Preview([_tidy(one.body) for one in ordered.values()], notes)

    async def render(self, renderer: Renderer) -> Rendered:
        """Returns the objects before validation. The digest does not cover the files: use a new Renderer for others."""
        try:
            job = build_job(self.component, self.files, self.secrets, self.circumstances.now)
        except BadInput as fault:
            return Rendered([], str(fault))
        result = await renderer.render(self.component["metadata"]["uid"], job, self._ask)
        assert isinstance(result, Rendered), "no answer is a failure of Kubernetes"
        return result

    async def _ask(self, question: Question) -> Answer:
        try:
            return self._find(question), ""
        except BadInput as fault:
            return None, str(fault)

    def _find(self, question: Question) -> Any:
        match question:
            case ("files", path):
                return selected(self.files, path)
            case ("named", *paths):
                return named(self.files, paths)
            case ("component",):
                return self.component
            case ("seed",):
                return self.circumstances.seed
            case ("version",):
                major, minor, _ = self.circumstances.kube_version[1:].split(".", 2)
                return {"gitVersion": self.circumstances.kube_version, "major": major, "minor": minor}
            case ("resources",):
                return self.cluster.api_resources()
        return self.cluster.look_up(*question[:-1])  # also with the kubeconfig of another cluster


async def prepare(given: Sequence[Manifest], files: Files | None, circumstances: Circumstances) -> Offline:
    """Finds the Component and its references among the objects. Without `files`, its Blueprint must be there."""
    raw, spec = _component(given, circumstances.now)
    home = raw["metadata"]["namespace"]
    cluster = OfflineCluster(given, circumstances.api_versions, home)
    try:
        secrets = await read_secrets(home, spec, cluster, Deadline(0))
    except ValueError:
        raise BadInput("a value in `data` of a Secret is not base64: encode it, or use `stringData`") from None
    if not isinstance(secrets, Secrets):
        absent = isinstance(secrets, Fault) and secrets.reason is Cause.MISSING
        raise BadInput(secrets.text + " (this command reads Secrets only from -f)" * absent)
    attempt = Attempt(component_digest(raw, secrets.digests), _SOURCE)
    raw["status"] = attempted({"revision": circumstances.revision - 1}, attempt, circumstances.now)
    if circumstances.revision > 1:
        raw["status"]["operation"] = {"type": "Install", "stage": "Done", "revision": 1}
    source = await _blueprint_files(spec, home, cluster) if files is None else files
    return Offline(raw, spec, source, secrets, cluster, circumstances)


def _component(given: Sequence[Manifest], now: datetime) -> tuple[Raw, ComponentSpec]:
    found = [one for one in given if (one.group, one.kind) == (COMPONENT.group, COMPONENT.kind)]
    if len(found) != 1:
        raise BadInput(
            f"-f has {len(found)} objects of the kind Component in {COMPONENT.api_version}: give exactly one"
        )
    raw = found[0].body(found[0].namespace or "default") | {"status": {}}
    raw["metadata"] |= {"uid": str(UUID(int=0)), "generation": 1, "creationTimestamp": format_time(now)}
    component = read_component(raw)
    assert isinstance(component, Component), "an empty status is readable"
    if component.spec is None or component.fault:
        raise BadInput(f"{found[0]}: {component.fault}")
    if unknown := sorted(raw["spec"].keys() - ComponentSpec.model_fields.keys()):
        raise BadInput(f"{found[0]}: the field spec.{unknown[0]} is unknown: correct or remove it")
    return raw, component.spec


async def _blueprint_files(spec: ComponentSpec, home: str, cluster: OfflineCluster) -> Files:
    ref = spec.sourceRef.blueprint
    if ref is None:
        raise BadInput("this command downloads no source: name a folder with its files in --files")
    name = f"Blueprint {ref.namespace or home}/{ref.name}"
    found = await cluster.get(BLUEPRINT, ref.namespace or home, ref.name)
    if found is None:
        raise BadInput(f"{name} is not in -f: add it, or name a folder with its files in --files")
    try:
        content = BlueprintSpec.model_validate(found.get("spec") or {})
    except ValidationError as error:
        field = ".".join(("spec", *map(str, error.errors()[0]["loc"][:1])))
        raise BadInput(f"{field} of {name} is not valid: write a text for each path") from None
    files = await all_files(ref.namespace or home, ref.name, content, home, cluster, Deadline(0))
    if not isinstance(files, AllFiles):
        absent = isinstance(files, Fault) and files.reason is Cause.MISSING
        raise BadInput(files.text + " (this command reads Secrets only from -f)" * absent)
    return files.files


def _tidy(body: Raw) -> Raw:
    """Puts the identity first, and drops empty labels and annotations."""
    meta = {key: value for key, value in body["metadata"].items() if value != {}}
    head = {"apiVersion": body["apiVersion"], "kind": body["kind"], "metadata": meta}
    return head | body | head
