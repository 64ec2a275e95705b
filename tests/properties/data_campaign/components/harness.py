"""The harness in which the Component operator is the deployment tool."""

from __future__ import annotations

import json
from contextlib import AbstractAsyncContextManager, nullcontext
from copy import deepcopy
from typing import NamedTuple

from hooks.common.clock import seeded_random
from tests.properties.campaign.plan import Plan
from tests.properties.component_campaign.faults import RequestFaults
from tests.properties.component_campaign.manifests import core_object
from tests.properties.component_campaign.system import COMPONENTS_TABLE
from tests.properties.data_campaign.components.expectations import ComponentRemoval
from tests.properties.data_campaign.components.sources import BASE_COMPONENT, DATA_COMPONENT, KEEP_ANNOTATIONS, Sources
from tests.properties.data_campaign.harness import DELETION_START_SECONDS, DataHarness
from tests.properties.data_campaign.repository import DATA_KINDS, PREFIX, Change, Entry, identity
from tests.properties.driver.questions import prepare_operator
from tests.properties.driver.replicas import DelayedDelivery
from tests.properties.driver.result import ViolationError
from tests.support import schedules
from tests.support.checks import condition, is_active_and_ready
from tests.support.component.running import ComponentSystem
from tests.support.component.user import blueprint, component, operator_annotations
from tests.support.system import GROUP
from tests.support.types import Object

CLOUD_DELETE_SECONDS = 12.0
"""Seconds in which the deletion of an object would reach the cloud, including the deletion delay of 5 seconds."""
DELETE_POLICY = operator_annotations({"delete-policy": "delete"})
CORRECT_DRIFT = operator_annotations({"drift": "correct"})
UPDATE_POLICIES = {None: 4, "Replace": 3, "Recreate": 2, "SsaMerge": 1}  # with their weights


class Version(NamedTuple):
    """What the user has given to one Component."""

    number: int
    manifests: list[Object]
    git: Sources


class ComponentsHarness(DataHarness):
    """The Components are in the Namespace `default`. Each has a ConfigMap with the number of its version."""

    git: Sources
    operator: ComponentSystem
    faults: RequestFaults
    prunes_last = True

    def __init__(self, plan: Plan, seed: int) -> None:
        super().__init__(plan, seed)
        self.git = Sources(self.git.entries, namespace_annotations=self.git.namespace_annotations)
        has_two = "hand_over" in plan.extras or self.sometimes(0.25)
        names = (BASE_COMPONENT, DATA_COMPONENT) if has_two else (BASE_COMPONENT,)
        self.git.specs = {name: self._draw_spec() for name in names}
        self._corrects_drift = self.sometimes(0.2)
        for entry in self.git:
            if DATA_COMPONENT in names and self.sometimes(0.4 if entry.kind in DATA_KINDS else 0.1):
                self.git.placement(entry).component = DATA_COMPONENT
        if self.sometimes(0.25):
            self.git.namespace_manifest_annotations = self.rng.choice(({}, DELETE_POLICY))
        self.versions: dict[str, Version] = {}
        """The last version of each Component in the present cluster."""
        self.revisions: dict[tuple[str, int], Version] = {}
        """The versions that became ready, by their Component and revision."""
        self._specs: dict[str, Object] = {}
        self._annotated: dict[str, Object] = {}
        """For each role, the object that the user has last annotated by hand."""

    def _draw_spec(self) -> Object:
        [policy] = self.rng.choices(list(UPDATE_POLICIES), list(UPDATE_POLICIES.values()))
        spec: Object = {"updatePolicy": policy} if policy else {}
        if {"roll_back", "stay_rolled_back", "fail_upgrade"} & set(self.plan.extras) or self.sometimes(0.3):
            spec["rollback"] = {"history": 5, "automatic": self.sometimes(0.5)}
        return spec

    def kinds(self) -> list[str]:
        kinds = [kind for kind in super().kinds() if kind != "BackupSchedule"]
        return kinds + [*schedules.KINDS] * ("schedule" in self.plan.extras)

    async def start_cluster(self) -> None:
        await super().start_cluster()
        seed = self.rng.getrandbits(40)
        delivery = DelayedDelivery(seeded_random(seed))
        self.operator = await prepare_operator(self.result, delivery, self.cluster.system.kubernetes)
        self.kubectl = self.operator.user()
        self.faults = RequestFaults(self.operator, delivery, seeded_random(seed + 1), self.log)
        self.cluster_stack.push_async_callback(self._stop_operator)
        self.versions, self.revisions, self._specs, self._annotated = {}, {}, {}, {}

    async def _stop_operator(self) -> None:
        await self.faults.stop()
        self.result.check_operator_log(self.operator.log)

    async def describe(self) -> str:
        return "\n".join([*map(self.describe_component, self.versions), await super().describe()])

    def keeps(self, entry: Entry) -> bool:
        return entry in ComponentRemoval(self.git, [entry]).kept

    def with_faults(self) -> AbstractAsyncContextManager[None]:
        """Sometimes disturbs the Aruba operator and the cloud."""
        return self.cluster.with_faults(seconds=4.0) if self.sometimes(0.2) else nullcontext()

    def disturb_component_operator(self) -> None:
        """Sometimes disturbs the next requests of the Component operator."""
        if self.sometimes(0.4):
            self.faults.arm()

    # actions of the user

    async def send(self, changes: list[Change], within: float = 0.0) -> None:
        """Commits, and waits until the new objects exist. The Components choose the requests and their order."""
        await self.commit()
        await self.until(lambda: [f"not applied: {entry}" for entry in self.git.managed() if not self.live(entry)])

    async def commit(self) -> None:
        """Writes the Blueprints and Components that have changed."""
        git = self.git
        for entry in git:
            if identity(self._annotated.get(entry.role, git.manifest(entry))) != identity(git.manifest(entry)):
                git.placement(entry).by_hand.clear()  # a renamed object inherits nothing, so its manifest gets them
        for name in self.shuffled(list(git.specs)):
            await self._write_source(name)
            if git.specs[name] != self._specs.get(name):
                self._specs[name] = deepcopy(git.specs[name])
                manifest = component(name, **git.specs[name])
                manifest["metadata"]["annotations"] = CORRECT_DRIFT if self._corrects_drift else {}
                self.log(f"Component {name}: {git.specs[name]}{', drift: correct' * self._corrects_drift}")
                await self.kubectl.apply(manifest)

    async def _write_source(self, name: str) -> None:
        manifests, last = self.git.source(name), self.versions.get(name)
        if last and last.manifests == manifests:
            return
        version = self.versions[name] = Version(next(self.numbers), manifests, deepcopy(self.git))
        self.log(f"version {version.number} of {name}")
        before = {_label(item): item for item in (last.manifests if last else [])}
        after = {_label(item): item for item in manifests}
        for label in (label for label in before | after if before.get(label) != after.get(label)):
            self.log(f"  {label}: {_summary(after[label]) if label in after else 'removed'}")
        self.disturb_component_operator()
        settings = core_object("ConfigMap", name, {}) | {"data": {"version": str(version.number)}}
        items = {"apiVersion": "v1", "kind": "List", "items": [settings, *manifests]}
        await self.kubectl.apply(blueprint(name, json.dumps(items)))

    async def annotate(self, entry: Entry, annotations: dict[str, str | None]) -> None:
        """Commits the annotations."""
        entry.annotations = {name: value for name, value in (entry.annotations | annotations).items() if value}
        await self.commit()

    async def annotate_by_hand(self, entry: Entry, annotations: dict[str, str | None]) -> None:
        """Runs `kubectl annotate`, with full names. The manifest must not have them."""
        manifest, placement = self.git.manifest(entry), self.git.placement(entry)
        self.log(f"annotate {entry} {annotations}")
        self._annotated[entry.role] = manifest
        for name, value in annotations.items():
            (placement.by_hand.add if value else placement.by_hand.discard)(name)
            if not name.startswith(PREFIX):
                placement.keep = {name: value}
            elif value:
                entry.annotations[name.removeprefix(PREFIX)] = value
            else:
                entry.annotations.pop(name.removeprefix(PREFIX), None)
        url = f"{self.cluster.url(manifest)}?fieldManager=kubectl-annotate"
        await self.cluster.patch(url, {"metadata": {"annotations": annotations}})

    async def annotate_component(self, name: str, **annotations: str | None) -> None:
        self.log(f"annotate the Component {name} {annotations}")
        self.disturb_component_operator()
        values = dict(zip(operator_annotations(annotations), annotations.values(), strict=True))
        url = f"/apis/core.cs.sap.com/v1alpha1/namespaces/default/components/{name}"
        await self.cluster.patch(url, {"metadata": {"annotations": values}})

    # what the user sees

    def live(self, entry: Entry) -> Object:
        plural = self.cluster.system.path(self.git.manifest(entry)).rpartition("/")[2]
        return self._stored(f"{plural}.{GROUP}", entry.name, self.git.namespace)

    def component(self, name: str) -> Object:
        return self._stored(COMPONENTS_TABLE, name)

    def status(self, name: str) -> Object:
        """Returns the status of a Component if it describes the present spec."""
        live = self.component(name)
        status = live.get("status", {})
        return status if live and status.get("observedGeneration") == live["metadata"]["generation"] else {}

    def reason(self, name: str) -> str | None:
        return condition({"status": self.status(name)}, "Ready").get("reason")

    def describe_component(self, name: str) -> str:
        ready = condition(self.component(name), "Ready")
        return f"the Component {name} shows {ready.get('reason')}: {ready.get('message')}"

    def applied_version(self, name: str) -> int | None:
        """Returns the number of the version that the Component has applied last."""
        settings = self._stored("configmaps", name)
        return int(settings["data"]["version"]) if settings else None

    def _stored(self, resource: str, name: str, namespace: str = "default") -> Object:
        return self.operator.api._store.get(resource, (namespace, name)) or {}

    # checks

    async def objects_from_git(self) -> dict[tuple[str, str, str], Object]:
        others = {identity(self.git.manifest(entry)) for entry in self.git if not entry.has_manifest}
        return {key: item for key, item in (await self.cluster.objects()).items() if key not in others}

    async def find_difference(self) -> str | None:
        self.check_instructions()
        for name in self.versions:
            if problem := self.find_unapplied(name):
                return problem
        for entry in (entry for entry in self.git.resources() if not entry.has_manifest):
            if not (live := self.live(entry)) or not is_active_and_ready(live):
                return f"not Ready: {entry}"
        await self._delete_kept_predecessors()
        return await super().find_difference()

    async def _delete_kept_predecessors(self) -> None:
        """A Component never deletes an object that it must keep. After a rename, the user deletes the old one."""
        for item in (await self.cluster.objects()).values():
            is_kept = any(keep.items() <= item["metadata"].get("annotations", {}).items() for keep in KEEP_ANNOTATIONS)
            if is_kept and condition(item, "Ready").get("reason") == "Moved":
                await self.cluster.send(Change(item, after=None))

    def find_unapplied(self, name: str) -> str | None:
        version = self.versions[name]
        generation = self._stored("blueprints.core.cs.sap.com", name)["metadata"]["generation"]
        # Until the pass that writes the objects has replied, the status is Ready with the previous revision.
        is_reported = self.status(name).get("lastAppliedRevision") == f"generation:{generation}"
        if self.reason(name) != "Ready" or not is_reported or self.applied_version(name) != version.number:
            return f"not Ready: {self.describe_component(name)}"
        if not all(revision.get("secret") for revision in self.status(name).get("history", ())[-1:]):
            return f"not stored: {self.describe_component(name)}"
        self.revisions[name, self.status(name)["operation"]["revision"]] = version
        return None

    async def settle(self) -> None:
        await self.commit()
        await self.until(self.find_difference)

    async def wait_and_check(self, seconds: float = DELETION_START_SECONDS) -> None:
        await super().wait_and_check(seconds)
        self.check_instructions()

    def check_instructions(self) -> None:
        """Checks that each instruction, an annotation for the Aruba operator, is kept if the user set it by hand."""
        wanted = {PREFIX + name: value for name, value in self.git.namespace_annotations.items()}
        _check_annotations(self._stored("namespaces", self.git.namespace, namespace=""), wanted)
        for entry in self.git:
            if by_hand := self.git.placement(entry).by_hand:
                instructions = self.git.instructions(entry).items()
                _check_annotations(self.live(entry), {name: value for name, value in instructions if name in by_hand})


def _check_annotations(live: Object, wanted: dict[str, str]) -> None:
    for name, value in wanted.items() if live else ():
        if live["metadata"].get("annotations", {}).get(name) != value:
            raise ViolationError(f"lost {name}, which was set by hand on {_label(live)}")


def _label(item: Object) -> str:
    return f"{item['kind']} {item['metadata']['name']}"


def _summary(manifest: Object) -> Object:
    """Returns the parts of a manifest that the episodes edit."""
    spec = manifest.get("spec", {})
    references = {field: value["name"] for field, value in spec.items() if field.endswith("Reference")}
    fields = {field: spec[field] for field in ("sizeGB", "keep", "tags") if field in spec}
    return references | fields | manifest["metadata"]["annotations"]
