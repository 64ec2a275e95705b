"""The part of the cluster that one case uses: takes snapshots of it, finds what has happened there, and empties it."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from typing import NamedTuple

from hooks.component.model.names import API_VERSION
from tests.e2e.switching import snapshots
from tests.e2e.switching.cases import Case
from tests.e2e.switching.snapshots import Difference, Event, Key, Kinds, Snapshot, differences
from tests.e2e.switching.stage import CONTROLLERS, EVERYTHING, Failed, Stage, path_of
from tests.e2e.switching.tools import hook_events
from tests.support.types import Object

SYSTEM_NAMESPACES = ("default", "kube-system", "kube-public")
_DERIVED_KINDS = ("Namespace", "Pod", "ReplicaSet", "ControllerRevision", "PersistentVolumeClaim", "Secret")
_MANAGERS = {"Component": API_VERSION, **{side.KIND: side.API for side in CONTROLLERS}}


class Moment(NamedTuple):
    """The objects, and the positions in the kubelet's runs and in the audit log."""

    objects: Snapshot
    runs: int
    audit: int


class AfterCommit(NamedTuple):
    objects: Snapshot
    started: set[Key]
    """The hooks and workloads of which the commit has started a Pod."""


class Scope:
    def __init__(self, stage: Stage, case: Case, kinds: Kinds, manifests: list[Object]) -> None:
        """`manifests` are those of all commits."""
        self._stage, self._case, self._kinds = stage, case, kinds
        for crd in (obj["spec"] for obj in manifests if obj["kind"] == "CustomResourceDefinition"):
            root = f"/apis/{crd['group']}/{crd['versions'][0]['name']}"
            kind = snapshots.Kind(root, crd["names"]["plural"], crd["scope"] == "Namespaced")
            kinds[crd["group"], crd["names"]["kind"]] = kind
        self._keys = {self.key(obj) for obj in manifests}
        self._hooks = {self.key(obj): hook_events(obj) for obj in manifests}
        places = (key.name if key.kind == "Namespace" else key.namespace for key in self._keys)
        provided = (obj["metadata"]["name"] for obj in case.provided if obj["kind"] == "Namespace")
        self._namespaces = {case.home, *places, *provided} - {""}

    @property
    def reserved(self) -> set[object]:
        """What no other case may use at the same time."""
        shared = {key for key in self._keys if not key.namespace}
        # An APIService disturbs the discovery of all clients while it starts and ends.
        return {*shared, *self._namespaces, *(EVERYTHING for key in shared if key.kind == "APIService")}

    def key(self, manifest: Object) -> Key:
        group, kind, meta = manifest["apiVersion"].rpartition("/")[0], manifest["kind"], manifest["metadata"]
        namespaced = (group, kind) not in self._kinds or self._kinds[group, kind].namespaced
        return Key(group, kind, (meta.get("namespace") or self._case.target) if namespaced else "", meta["name"])

    def path(self, key: Key) -> str:
        return self._kinds[key[:2]].path(key.namespace, key.name)

    async def set_manifests(self) -> None:
        for name in self._namespaces - {key.name for key in self._keys if key.kind == "Namespace"}:
            await self._stage.admin.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
        await self._stage.admin.apply(*self._case.provided)

    async def settled(self) -> Moment:
        """Waits until nothing is starting or ending, and two snapshots in a row are equal."""
        earlier = None
        for _ in range(60):
            kinds = await self._compared_kinds()
            objects = await snapshots.take(self._stage.kube, kinds, self._case.home, self._namespaces, self._keys)
            if earlier is not None and snapshots.is_quiet(objects) and not differences(earlier, objects, exact=True):
                return Moment(objects, len(self._stage.node.runs), self._stage.audit_position())
            earlier = objects
            await asyncio.sleep(1)
        raise Failed("the objects continue to change, or a workload is not ready")

    async def _compared_kinds(self) -> Kinds:
        """Listing all kinds takes most of the time, so a generated case lists only those that it can have."""
        if not self._case.is_generated:
            return await snapshots.discover(self._stage.kube)
        names = {*_DERIVED_KINDS, *(key.kind for key in self._keys)}
        return {key: kind for key, kind in self._kinds.items() if key[1] in names}

    def started_between(self, before: Moment, after: Moment) -> list[Key]:
        """Returns the owner of each Pod that has started."""
        runs = (run for run in self._stage.node.runs[before.runs : after.runs] if run.namespace in self._namespaces)
        owners = ((run.namespace, *run.owner.split("/")) for run in runs)
        groups = {"Pod": "", "Job": "batch"}
        return [Key(groups.get(kind, "apps"), kind, namespace, name) for namespace, kind, name in owners]

    def changes_between(self, before: Moment, after: Moment, *, exact: bool = False) -> list[str]:
        """Also finds what has come and gone between two snapshots, as a hook does."""
        found = [difference.text for difference in differences(before.objects, after.objects, exact=exact)]
        found += [f"a Pod of {key} has started" for key in self.started_between(before, after)]
        names = {(group, kind.plural): name for (group, name), kind in self._kinds.items()}
        for event in self._stage.writes_since(before.audit):
            target = event["objectRef"]
            group, resource = target.get("apiGroup", ""), target["resource"]
            namespace = "" if resource == "namespaces" else target.get("namespace", "")
            key = Key(group, names.get((group, resource), resource), namespace, target.get("name", ""))
            is_ours = target.get("namespace") in self._namespaces or key in self._keys
            is_record = snapshots.is_group_of_tools(group) or resource in ("events", "leases")
            creates_or_deletes = event["verb"] == "delete" or event["responseStatus"]["code"] == 201
            if is_ours and not (is_record or snapshots.is_record_name(key.name)) and (exact or creates_or_deletes):
                found.append(f"the operator has sent {event['verb']} for {key}")
        return found

    def differences_from_twin(self, twin: AfterCommit, own: AfterCommit, earlier: Snapshot) -> list[Difference]:
        found = differences(twin.objects, own.objects)
        found += [Difference(key, Event.NOT_RUN, f"only the twin has run {key}") for key in twin.started - own.started]
        found += [Difference(key, Event.ALSO_RUN, f"the twin has not run {key}") for key in own.started - twin.started]
        return [
            item._replace(hook=self._hooks.get(item.key, ""), existed_earlier=item.key in earlier) for item in found
        ]

    async def clean_up(self) -> None:
        """Removes the case without the help of the operator or the tool."""
        stage, free = self._stage, {"metadata": {"finalizers": None}}
        managers = []
        for kind, api_version in _MANAGERS.items():
            listed = await stage.kube.get(f"/apis/{api_version}/namespaces/{self._case.home}/{kind.lower()}s")
            managers += map(path_of, listed.json()["items"] if listed.is_success else ())
        for path in managers:
            with suppress(Failed):
                await stage.patch(path, {"spec": {"suspend": True}})
        for path in managers:
            await stage.kube.delete(path)
            with suppress(Failed):
                await stage.patch(path, free)
        namespaces = [f"/api/v1/namespaces/{name}" for name in self._namespaces - {*SYSTEM_NAMESPACES}]
        served = (key for key in self._keys if key[:2] in self._kinds)
        shared = [self.path(key) for key in served if key.namespace in ("", *SYSTEM_NAMESPACES)]
        for path in (*shared, *namespaces):
            await stage.kube.delete(path)
            with suppress(Failed):
                if "/customresourcedefinitions/" in path or "/apiservices/" in path:
                    await stage.patch(path, free)
        with suppress(Failed):
            for path in (*shared, *namespaces):
                await stage.delete(path)
