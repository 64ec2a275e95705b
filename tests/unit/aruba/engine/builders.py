"""Builds objects from a spec and a status for the tests of the engine's modules.

Every reference in the spec leads to an Active object in the same namespace, unless the test replaces it.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import Situation, Step
from hooks.aruba.engine.observe.deletion.dependents import Dependents
from hooks.aruba.engine.observe.differences.diff import Diff
from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.read.context import Context, build_context
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.engine.read.references import ResolvedRefs, resolve_references
from hooks.aruba.engine.read.status import PreviousStatus, read_status
from hooks.aruba.kinds import discover
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.installation import Installation
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.live import Live
from hooks.aruba.model.long_form import named_references
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.wire import Listing, ProjectVisibility, Reading
from hooks.common.times import format_time
from hooks.common.webhook_api.requests import Parent, SyncCall
from tests.support.time import EPOCH
from tests.support.types import Object

CATALOG = discover()
UID = "0b6f6d0e-2f0a-4a58-9f27-3e3f1b1f0001"
NOW = EPOCH
PREFIX = "arubacloud.com/"


def ref(name: str) -> Object:
    return {"name": name, "namespace": "default"}


def time_ago(seconds: float) -> str:
    return format_time(NOW - timedelta(seconds=seconds))


def active_object(kind: str, name: str, **spec: Any) -> Object:
    """Returns an Active object. Its resource has the ID `<name>-id` in the project prj-a and the VPC net-a."""
    status = {"phase": "Active", "resourceID": f"{name}-id", "projectID": "prj-a-id", "vpcID": "net-a-id"}
    meta = {"name": name, "namespace": "default", "uid": f"{name}-uid"}
    return {"kind": kind, "metadata": meta, "spec": spec, "status": status}


def absent_object(kind: str, name: str) -> Object:
    """Returns the placeholder for an object that does not exist."""
    return {"kind": kind, "metadata": {"name": name, "namespace": "default"}, "absent": True}


def unready_object(kind: str, name: str) -> Object:
    """Returns an object that has no resource yet."""
    return active_object(kind, name) | {"status": {"phase": "Creating"}}


@dataclass
class ObjectUnderTest:
    """An object with its references. `others` replace generated references. `annotations` have no prefix."""

    kind: Kind
    spec: Object
    status: Object | None = None
    others: list[Object] = field(default_factory=list)
    annotations: dict[str, str] = field(default_factory=dict)
    name: str = "thing-a"
    deleting: bool = False

    @property
    def parent(self) -> Parent:
        meta: Object = {"name": self.name, "namespace": "default", "uid": UID, "generation": 1, "resourceVersion": "1"}
        meta["annotations"] = {PREFIX + key.replace("_", "-"): value for key, value in self.annotations.items()}
        if self.deleting:
            meta["deletionTimestamp"] = time_ago(seconds=30)
        head = {"apiVersion": "arubacloud.com/v1alpha1", "kind": str(self.kind), "metadata": meta}
        return Parent.model_validate(head | {"spec": self.spec, "status": self.status})

    @property
    def related(self) -> dict[str, dict[str, Object]]:
        found = [
            active_object(f.to.kind, reference.name)
            for f, reference in named_references(self.kind, self.spec, "default")
            if f.to is not None
        ]
        groups: dict[str, dict[str, Object]] = {}
        for item in [*found, *self.others]:
            group = groups.setdefault(f"{item['kind']}.arubacloud.com/v1alpha1", {})
            key = f"default/{item['metadata']['name']}"
            if item.get("absent"):
                del group[key]
            else:
                group[key] = item
        return groups

    @property
    def references(self) -> ResolvedRefs:
        return resolve_references(self.kind, CATALOG, self.parent, self.related, Installation())

    @property
    def previous(self) -> PreviousStatus:
        return read_status(self.parent)

    def context(self, now: datetime = NOW) -> Context:
        call = SyncCall(parent=self.parent, related=self.related, finalizing=self.deleting)
        return build_context(self.kind, CATALOG, call, EngineSettings(), now)

    def assessment(self, situation: Situation | None = None) -> Assessment:
        """Returns the state of a pass that has not checked the cloud yet."""
        fields: dict[str, Any] = {"observation": Observation(ResourceState.NOT_CHECKED), "diff": Diff()}
        fields |= {"all_violations": (), "dependents": Dependents(), "situation": situation, "decided_step": Step.WAIT}
        return Assessment(**vars(self.context()), **fields)


def object_under_test(kind: str, **more: Any) -> ObjectUnderTest:
    """Returns an object of this kind with the spec of its sample. `spec` replaces fields; None removes one."""
    found = CATALOG[kind]
    spec = dict(found.sample) | more.pop("spec", {})
    return ObjectUnderTest(found, {name: value for name, value in spec.items() if value is not None}, **more)


def cloud_resource(properties: Object | None = None, *, state: str = "Active", **metadata: Any) -> Live:
    meta = {"id": "thing-id", "name": "thing-a", "tags": []} | metadata
    return Live({"metadata": meta, "status": {"state": state}, "properties": properties or {}})


def linked_resource(*uris: str, **more: Any) -> Live:
    return cloud_resource({"linkedResources": [{"uri": uri} for uri in uris]}, **more)


class Read(NamedTuple):
    """One read of the cloud. A cached result may be `max_age` seconds old. With `proof`, a miss must prove absence."""

    what: str
    path: str
    max_age: float
    proof: bool


@dataclass
class FakeCloud:
    """Returns prepared results by path, and records each read in `calls`."""

    items: dict[str, Live | Failure | None] = field(default_factory=dict)
    listings: dict[str, list[Live] | Failure] = field(default_factory=dict)
    visibility: ProjectVisibility | Failure = ProjectVisibility.PROJECT_EXISTS
    calls: list[Read] = field(default_factory=list)

    async def get_resource(
        self, tenant: str, path: str, resource_id: str, since: datetime, *, proof: bool
    ) -> Reading | Failure:
        self.calls.append(Read("item", f"{path}/{resource_id}", (NOW - since).total_seconds(), proof))
        found = self.items[f"{path}/{resource_id}"]
        return found if isinstance(found, Failure) else Reading(found, NOW)

    async def list_resources(self, tenant: str, path: str, since: datetime, *, proof: bool) -> Listing | Failure:
        self.calls.append(Read("listing", path, (NOW - since).total_seconds(), proof))
        found = self.listings[path]
        return found if isinstance(found, Failure) else Listing(tuple(found), complete=True, started=NOW)

    async def account(self, tenant: str) -> str:
        return "account"

    async def project_visibility(
        self, tenant: str, path: str, resource_id: str, since: datetime
    ) -> ProjectVisibility | Failure:
        self.calls.append(Read("visibility", f"{path}/{resource_id}", (NOW - since).total_seconds(), proof=True))
        return self.visibility


class FrozenClock:
    def now(self) -> datetime:
        return NOW

    def monotonic(self) -> float:
        return 0.0


def ports(cloud: FakeCloud) -> Ports:
    return Ports(cloud, None, FrozenClock())  # type: ignore[arg-type]
