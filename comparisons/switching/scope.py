"""The part of the cluster that one case uses: takes snapshots of it, finds what has happened there, and empties it."""

from __future__ import annotations

from contextlib import suppress
from typing import NamedTuple

from comparisons.switching import snapshots
from comparisons.switching.cases import Case
from comparisons.switching.environment import CONTROLLERS, EVERYTHING, StepFailed, TakeoverEnvironment, path_of
from comparisons.switching.snapshots import Change, Difference, Key, Kinds, Snapshot, differences
from comparisons.switching.tools import hook_events
from hooks.component.model.names import API_VERSION
from tests.support.types import Object
from tests.support.waiting import until

SYSTEM_NAMESPACES = ("default", "kube-system", "kube-public")
_DERIVED_KINDS = ("Namespace", "Pod", "ReplicaSet", "ControllerRevision", "PersistentVolumeClaim", "Secret")
"""Kinds of which a case has objects that its manifests do not describe."""
_MANAGERS = {"Component": API_VERSION, **{reconciler.KIND: reconciler.API for reconciler in CONTROLLERS}}


class Checkpoint(NamedTuple):
    """The objects, and the positions in the kubelet's runs and in the audit log."""

    objects: Snapshot
    runs: int
    audit: int


class AfterCommit(NamedTuple):
    objects: Snapshot
    started: set[Key]
    """The hooks and workloads of which the commit has started a Pod."""


class Scope:
    def __init__(self, env: TakeoverEnvironment, case: Case, kinds: Kinds, manifests: list[Object]) -> None:
        """`manifests` are those of all commits."""
        self._env, self._case, self._kinds = env, case, kinds
        for crd in (obj["spec"] for obj in manifests if obj["kind"] == "CustomResourceDefinition"):
            root = f"/apis/{crd['group']}/{crd['versions'][0]['name']}"
            kind = snapshots.Kind(root, crd["names"]["plural"], crd["scope"] == "Namespaced")
            kinds[crd["group"], crd["names"]["kind"]] = kind
        self._keys = {self.key(obj) for obj in manifests}
        self._hooks = {self.key(obj): hook_events(obj) for obj in manifests}
        places = (key.name if key.kind == "Namespace" else key.namespace for key in self._keys)
        provided = (obj["metadata"]["name"] for obj in case.prerequisites if obj["kind"] == "Namespace")
        self._namespaces = {case.namespace, *places, *provided} - {""}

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
        return self._kinds[key.group, key.kind].path(key.namespace, key.name)

    async def create_prerequisites(self) -> None:
        for name in self._namespaces - {key.name for key in self._keys if key.kind == "Namespace"}:
            await self._env.admin.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
        await self._env.admin.apply(*self._case.prerequisites)

    async def until_stable(self) -> Checkpoint:
        """Waits until nothing is starting or ending, and two snapshots in a row are equal."""
        earlier = None

        async def find_checkpoint() -> Checkpoint | None:
            nonlocal earlier
            kinds = await self._compared_kinds()
            objects = await snapshots.take(self._env.kube, kinds, self._case.namespace, self._namespaces, self._keys)
            is_equal, earlier = earlier is not None and not differences(earlier, objects, exact=True), objects
            checkpoint = Checkpoint(objects, len(self._env.node.runs), self._env.audit_position())
            return checkpoint if is_equal and snapshots.is_quiet(objects) else None

        try:
            return await until(find_checkpoint, every=1)
        except AssertionError:
            raise StepFailed("the objects continue to change, or a workload is not ready") from None

    async def _compared_kinds(self) -> Kinds:
        """Listing all kinds takes most of the time, so a generated case lists only those that it can have."""
        if not self._case.is_generated:
            return await snapshots.discover(self._env.kube)
        names = {*_DERIVED_KINDS, *(key.kind for key in self._keys)}
        return {(group, name): kind for (group, name), kind in self._kinds.items() if name in names}

    def started_between(self, before: Checkpoint, after: Checkpoint) -> list[Key]:
        """Returns the owner of each Pod that has started."""
        runs = (run for run in self._env.node.runs[before.runs : after.runs] if run.namespace in self._namespaces)
        owners = ((run.namespace, *run.owner.split("/")) for run in runs)
        groups = {"Pod": "", "Job": "batch"}
        return [Key(groups.get(kind, "apps"), kind, namespace, name) for namespace, kind, name in owners]

    def changes_between(self, before: Checkpoint, after: Checkpoint, *, exact: bool = False) -> list[str]:
        """Also finds what came and went between two snapshots, as a hook does. With `exact`, any write counts."""
        found = [difference.text for difference in differences(before.objects, after.objects, exact=exact)]
        found += [f"a Pod of {key} has started" for key in self.started_between(before, after)]
        names = {(group, kind.plural): name for (group, name), kind in self._kinds.items()}
        for event in self._env.writes_since(before.audit):
            target = event["objectRef"]
            group, resource = target.get("apiGroup", ""), target["resource"]
            namespace = "" if resource == "namespaces" else target.get("namespace", "")
            key = Key(group, names.get((group, resource), resource), namespace, target.get("name", ""))
            is_in_scope = target.get("namespace") in self._namespaces or key in self._keys
            is_bookkeeping = snapshots.is_group_of_tools(group) or resource in ("events", "leases")
            creates_or_deletes = event["verb"] == "delete" or event["responseStatus"]["code"] == 201
            if (
                is_in_scope
                and not (is_bookkeeping or snapshots.is_record_name(key.name))
                and (exact or creates_or_deletes)
            ):
                found.append(f"the operator has sent {event['verb']} for {key}")
        return found

    def differences_from_control(
        self, control: AfterCommit, actual: AfterCommit, earlier: Snapshot
    ) -> list[Difference]:
        found = differences(control.objects, actual.objects)
        found += [
            Difference(key, Change.NOT_RUN, f"only the control run has run {key}")
            for key in control.started - actual.started
        ]
        found += [
            Difference(key, Change.ALSO_RUN, f"the control run has not run {key}")
            for key in actual.started - control.started
        ]
        return [
            item._replace(hook=self._hooks.get(item.key, ""), existed_earlier=item.key in earlier) for item in found
        ]

    async def clean_up(self) -> None:
        """Removes the case without the help of the operator or the tool."""
        env, no_finalizers = self._env, {"metadata": {"finalizers": None}}
        managers = []
        for kind, api_version in _MANAGERS.items():
            listed = await env.kube.get(f"/apis/{api_version}/namespaces/{self._case.namespace}/{kind.lower()}s")
            managers += map(path_of, listed.json()["items"] if listed.is_success else ())
        for path in managers:
            with suppress(StepFailed):
                await env.patch(path, {"spec": {"suspend": True}})
        for path in managers:
            await env.kube.delete(path)
            with suppress(StepFailed):
                await env.patch(path, no_finalizers)
        namespaces = [f"/api/v1/namespaces/{name}" for name in self._namespaces - {*SYSTEM_NAMESPACES}]
        served = (key for key in self._keys if (key.group, key.kind) in self._kinds)
        shared = [self.path(key) for key in served if key.namespace in ("", *SYSTEM_NAMESPACES)]
        for path in (*shared, *namespaces):
            await env.kube.delete(path)
            with suppress(StepFailed):
                if "/customresourcedefinitions/" in path or "/apiservices/" in path:
                    await env.patch(path, no_finalizers)
        with suppress(StepFailed):
            for path in (*shared, *namespaces):
                await env.delete(path)
