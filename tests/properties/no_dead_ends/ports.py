"""The engine's interface to Kubernetes for a `State`, and a pass of the real `reconcile` as Metacontroller runs it."""

from __future__ import annotations

import json
from collections.abc import Awaitable, Iterable

from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.engine.reconcile import reconcile
from hooks.aruba.model.annotations import DELETE_POLICY, OWNER_LABEL, PROTECTION, USER_LABEL
from hooks.aruba.model.ports import Ports
from hooks.common.deadline import Deadline, until
from hooks.common.kube_types.objects import Changes, FencedObject
from hooks.common.kube_types.results import KubeFailure, RequestFailed, Stale
from hooks.common.reconcile.ports import KubePort, Result
from hooks.common.webhook_api.replies import FinalizeReply, Reply, RetryLater
from hooks.common.webhook_api.requests import Parent, Related, SyncCall
from tests.properties.exploration import run_without_loop
from tests.properties.no_dead_ends.cloud import CallResults, FakeCloud, Port
from tests.properties.no_dead_ends.state import CATALOG, State, finalizer, timestamp
from tests.support.types import Object

NO_FAULTS = CallResults()


class FakeKubernetes(Port, KubePort):
    """The Kubernetes API. A write to the subject creates a new version of it."""

    def _call(self, call_type: str) -> str:
        """Returns "ok" or "stale", and raises for any other result of this type of call."""
        if (result := self._result(call_type)) not in ("ok", "stale"):
            raise RequestFailed(KubeFailure("no", permanent=result == "forbidden"))
        return result

    async def gather(self, calls: Iterable[Awaitable[Result]]) -> list[Result]:
        """Makes all calls, as the real client does, but without an event loop."""
        results, failures = [], []
        for call in calls:
            try:
                results.append(await call)
            except RequestFailed as error:
                failures.append(error)
        if failures:
            raise failures[0]
        return results

    async def patch_metadata(self, target: FencedObject, annotations: Changes, labels: Changes, *_: object) -> object:
        subject, name = self._state.subject, target.name
        if self._call("kube_patch") == "stale":
            return Stale("another version")
        if name in self._state.others:
            other = self._state.others[name]["metadata"]
            other["annotations"] = {**(other.get("annotations") or {}), **annotations}
            return _copy(self._state.others[name])
        if subject is None or subject["metadata"]["resourceVersion"] != target.resource_version:
            return Stale("another version")
        for part, changes in (("annotations", annotations), ("labels", labels)):
            kept = {**subject["metadata"][part], **changes}
            subject["metadata"][part] = {key: value for key, value in kept.items() if value is not None}
        self._state.bump_version()
        return _copy(subject)

    async def get_object(self, plural: str, namespace: str, name: str, *_: object) -> Object | None:
        self._call("kube_get")
        subject = self._state.subject
        if subject is not None and subject["metadata"]["name"] == name:
            return _copy(subject)
        return self._state.others.get(name)

    async def list_objects(self, plural: str, selector: str) -> list[Object]:
        self._call("kube_related")
        kinds = [kind.names.kind for kind in CATALOG if kind.names.plural == plural]
        found = [item for item in self._state.others.values() if item["kind"] in kinds]
        return [_copy(item) for item in found if _matches_selector(item, selector)]

    async def delete(self, plural: str, namespace: str, name: str, *_: object) -> None:
        item = self._state.others.get(name)
        if item is not None:
            item["protection_ignored"] = _ignores_protection(self._state, item["metadata"])
            item["metadata"].setdefault("deletionTimestamp", timestamp(self._state.now))

    async def set_finalizers(self, *_: object, **__: object) -> None:
        raise AssertionError("no object of the search comes from the Go operator")

    async def get_namespace(self, name: str) -> Object | None:
        self._call("kube_related")
        return {"metadata": {"name": name}}

    async def cluster_id(self) -> str:
        return "cluster"

    async def is_crd_deleting(self, plural: str) -> bool:
        self._call("kube_related")
        return False

    def record_event(self, *_: object, **__: object) -> None:
        """Ignores events, which do not matter for the search."""


def _matches_selector(item: Object, selector: str) -> bool:
    """Supports `key=value` and `key in (a,b)`. An empty selector matches all objects."""
    labels = item["metadata"].get("labels") or {}
    if " in (" in selector:
        key, _, values = selector.partition(" in (")
        return labels.get(key) in values.rstrip(")").split(",")
    key, _, value = selector.partition("=")
    return not selector or labels.get(key) == value


def _ignores_protection(state: State, meta: Object) -> bool:
    """Whether deleting a dependent violates its protection. An orphaning or an earlier start is allowed."""
    annotations = meta.get("annotations") or {}
    begun = state.reason == "ChildrenExist"
    orphan = annotations.get(DELETE_POLICY) == "orphan" and state.annotations.get(DELETE_POLICY) == "orphan"
    return annotations.get(PROTECTION) == "true" and not begun and not orphan


def _copy(item: Object) -> Object:
    """Returns a copy. Later writes do not change it, since they replace values and never modify them."""
    return {**item, "metadata": dict(item["metadata"])}


def run_pass(state: State, results: CallResults = NO_FAULTS) -> set[str]:
    """Runs one pass and applies its reply like Metacontroller. Returns the types of calls that were made."""
    used: set[str] = set()
    subject, before = state.subject, state.version
    if subject is None:
        return used
    if not subject["metadata"]["finalizers"] and not state.deleting:
        subject["metadata"]["finalizers"] = [finalizer(state.kind)]
        state.bump_version()
    call = SyncCall(parent=Parent.model_validate(subject), related=_related(state), finalizing=state.deleting)
    ports = Ports(FakeCloud(state, results, used), FakeKubernetes(state, results, used), Port(state, results, used))
    with until(Deadline(state.now + 28.0)):
        reply = run_without_loop(reconcile(CATALOG[state.kind], CATALOG, call, ports, EngineSettings()))
    state.next_pass = state.now + 1.0  # the retry after a lost reply
    if results.reply == "ok":
        _apply_reply(state, reply)
    if state.version != before:
        state.next_pass = state.now  # a write causes the next pass
    return used


def _apply_reply(state: State, reply: Reply) -> None:
    subject = state.subject
    if isinstance(reply, RetryLater):
        state.next_pass = state.now + reply.retry_after
        return
    state.next_pass = state.now + (reply.resyncAfterSeconds or 30.0)
    if isinstance(reply, FinalizeReply) and reply.finalized:
        state.subject = None
        return
    status = reply.status | {"observedGeneration": subject["metadata"]["generation"]}
    if status != subject.get("status"):
        subject["status"] = status
        state.bump_version()


def _related(state: State) -> Related:
    """Returns what `customize` selects: objects in the spec, and during a deletion those that use the subject."""
    found: Related = {}
    spec = json.dumps(state.spec)
    for name, item in state.others.items():
        meta = item["metadata"]
        by_label = any(key.startswith((OWNER_LABEL, USER_LABEL)) for key in meta.get("labels") or {})
        if by_label if state.deleting else f'"{name}"' in spec:
            group = found.setdefault(f"{item['kind']}.arubacloud.com/v1alpha1", {})
            group[f"{meta['namespace']}/{meta['name']}"] = item
    return found
