"""The engine's interface to Kubernetes for a `World`, and a pass of the real `reconcile` as Metacontroller runs it."""

from __future__ import annotations

import json
from collections.abc import Coroutine, Mapping
from typing import Any

from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.engine.reconcile import reconcile
from hooks.aruba.model.annotations import DELETE_POLICY, OWNER_LABEL, PROTECTION, USER_LABEL
from hooks.aruba.model.ports import Ports
from hooks.common.deadline import Deadline
from hooks.common.kube_types.results import KubeFailure, Patched, Stale
from hooks.common.reconcile.ports import KubePort
from hooks.common.webhook_api.replies import FinalizeReply, Reply, RetryLater
from hooks.common.webhook_api.requests import Parent, Related, SyncCall
from tests.properties.no_dead_ends.cloud import Clock, CloudSide, Weather
from tests.properties.no_dead_ends.world import CATALOG, World, finalizer, stamp
from tests.support.types import Object

FINE = Weather()


class KubeSide(KubePort):
    """The Kubernetes API. A write to the subject creates a new version of it."""

    def __init__(self, world: World, weather: Weather, used: set[str]) -> None:
        self._world = world
        self._weather = weather
        self._used = used

    async def patch_metadata(
        self,
        plural: str,
        namespace: str,
        name: str,
        *,
        uid: str,
        resource_version: str,
        annotations: Mapping[str, str | None],
        labels: Mapping[str, str | None],
        deadline: Deadline,
    ) -> Patched | Stale | KubeFailure:
        self._used.add("patch")
        subject = self._world.subject
        if self._weather.patch != "good":
            return _trouble(self._weather.patch)
        if name in self._world.others:
            other = self._world.others[name]["metadata"]
            other["annotations"] = {**(other.get("annotations") or {}), **annotations}
            return Patched(_copy(self._world.others[name]))
        if subject is None or subject["metadata"]["resourceVersion"] != resource_version:
            return Stale("another version")
        for part, changes in (("annotations", annotations), ("labels", labels)):
            kept = {**subject["metadata"][part], **changes}
            subject["metadata"][part] = {key: value for key, value in kept.items() if value is not None}
        self._world.touched()
        return Patched(_copy(subject))

    async def get_object(
        self, plural: str, namespace: str, name: str, deadline: Deadline
    ) -> Object | KubeFailure | None:
        self._used.add("look")
        if self._weather.look != "good":
            return _trouble(self._weather.look)
        subject = self._world.subject
        if subject is not None and subject["metadata"]["name"] == name:
            return _copy(subject)
        return self._world.others.get(name)

    async def list_objects(self, plural: str, selector: str, deadline: Deadline) -> list[Object] | KubeFailure:
        self._used.add("family")
        if self._weather.family != "good":
            return _unread(self._weather.family)
        kinds = [kind.names.kind for kind in CATALOG if kind.names.plural == plural]
        found = [o for o in self._world.others.values() if o["kind"] in kinds]
        return [_copy(o) for o in found if _selected(o, selector)]

    async def delete(
        self, plural: str, namespace: str, name: str, uid: str, deadline: Deadline
    ) -> Stale | KubeFailure | None:
        item = self._world.others.get(name)
        if item is not None:
            item["harmed"] = _against_its_will(self._world, item["metadata"])
            item["metadata"].setdefault("deletionTimestamp", stamp(self._world.now))
        return None

    async def set_finalizers(
        self,
        plural: str,
        namespace: str,
        name: str,
        *,
        uid: str,
        resource_version: str,
        finalizers: list[str],
        deadline: Deadline,
    ) -> Patched | Stale | KubeFailure:
        raise AssertionError("nothing here was made by the Go operator")

    async def get_namespace(self, name: str, deadline: Deadline, version: str = "") -> Object | KubeFailure | None:
        self._used.add("family")
        return _unread(self._weather.family) if self._weather.family != "good" else {"metadata": {"name": name}}

    async def cluster_id(self, deadline: Deadline) -> str:
        return "cluster"

    async def is_crd_deleting(self, plural: str, deadline: Deadline) -> bool | KubeFailure:
        self._used.add("family")
        return _unread(self._weather.family) if self._weather.family != "good" else False

    def record_event(
        self, raw: Object, kind: str, warning: bool, reason: str, message: str, occasion: str = ""
    ) -> None:
        """Ignores events, which do not matter for the search."""


def _selected(item: Object, selector: str) -> bool:
    """Supports `key=value` and `key in (a,b)`. An empty selector matches all objects."""
    labels = item["metadata"].get("labels") or {}
    if " in (" in selector:
        key, _, values = selector.partition(" in (")
        return labels.get(key) in values.rstrip(")").split(",")
    key, _, value = selector.partition("=")
    return not selector or labels.get(key) == value


def _against_its_will(world: World, meta: Object) -> bool:
    """Checks whether a deletion violates the protection. Keeping the resource is allowed, as is an earlier one."""
    said = meta.get("annotations") or {}
    begun = world.ready().get("reason") == "ChildrenExist"
    orphan = said.get(DELETE_POLICY) == "orphan" and world.annotations.get(DELETE_POLICY) == "orphan"
    return said.get(PROTECTION) == "true" and not begun and not orphan


def _copy(item: Object) -> Object:
    """Returns a copy. Later writes do not change it, since they replace values and never modify them."""
    return {**item, "metadata": dict(item["metadata"])}


def _unread(weather: str) -> KubeFailure:
    return KubeFailure("no", permanent=weather == "forbidden")


def _trouble(weather: str) -> Stale | KubeFailure:
    return Stale("another version") if weather == "stale" else KubeFailure("no", permanent=weather == "forbidden")


def step(world: World, weather: Weather = FINE) -> set[str]:
    """Runs one pass and applies its reply like Metacontroller. Returns the sorts of calls that were made."""
    used: set[str] = set()
    subject, before = world.subject, world.version
    if subject is None:
        return used
    if not subject["metadata"]["finalizers"] and not world.deleting:
        subject["metadata"]["finalizers"] = [finalizer(world.kind)]
        world.touched()
    call = SyncCall(parent=Parent.model_validate(subject), related=_related(world), finalizing=world.deleting)
    ports = Ports(CloudSide(world, weather, used), KubeSide(world, weather, used), Clock(world))
    deadline = Deadline(world.now + 28.0)
    reply = _run(reconcile(CATALOG[world.kind], CATALOG, call, ports, EngineSettings(), deadline))
    world.appointed = world.now + 1.0
    if weather.answer == "good":
        _answered(world, reply)
    if world.version != before:
        world.appointed = world.now  # a write causes the next pass
    return used


def _answered(world: World, reply: Reply) -> None:
    subject = world.subject
    assert subject is not None
    if isinstance(reply, RetryLater):
        world.appointed = world.now + reply.retry_after
        return
    world.appointed = world.now + (reply.resyncAfterSeconds or 30.0)
    if isinstance(reply, FinalizeReply) and reply.finalized:
        world.subject = None
        return
    told = reply.status | {"observedGeneration": subject["metadata"]["generation"]}
    if told != subject.get("status"):
        subject["status"] = told
        world.touched()


def _related(world: World) -> Related:
    """Returns what `customize` selects: objects in the spec, and during a deletion those that use the subject."""
    assert world.subject is not None
    found: Related = {}
    spec = json.dumps(world.subject["spec"])
    for name, item in world.others.items():
        meta = item["metadata"]
        by_label = any(key.startswith((OWNER_LABEL, USER_LABEL)) for key in meta.get("labels") or {})
        if by_label if world.deleting else f'"{name}"' in spec:
            group = found.setdefault(f"{item['kind']}.arubacloud.com/v1alpha1", {})
            group[f"{meta['namespace']}/{meta['name']}"] = item
    return found


def _run(coroutine: Coroutine[Any, Any, Reply]) -> Reply:
    try:
        coroutine.send(None)
    except StopIteration as done:
        return done.value  # type: ignore[no-any-return]
    raise AssertionError("a pass waited for something that this world does not have")
