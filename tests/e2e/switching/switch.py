"""Takes one case from its tool to a Component and back, and judges each step by snapshots of the API server."""

from __future__ import annotations

import asyncio
import re
from contextlib import suppress
from enum import StrEnum
from typing import NamedTuple

from hooks.component.model.names import API_VERSION, CONFIRM, GROUP, RECONCILE_AT
from hooks.component.model.status import Reason
from tests.e2e.switching import snapshots
from tests.e2e.switching.cases import Case, Object
from tests.e2e.switching.snapshots import Key, Kinds, Snapshot, differences
from tests.e2e.switching.stage import EVERYTHING, Failed, Stage, ready_condition
from tests.e2e.switching.tools import BY_NAME

LASTING_ERROR = 20.0
"""Seconds after which any other Error than a stop counts as final."""
SYSTEM_NAMESPACES = ("default", "kube-system", "kube-public")


class Verdict(StrEnum):
    UNCHANGED = "unchanged"
    STOPPED = "stopped"
    NEEDLESS = "stopped needlessly"
    FAULT = "FAULT"
    NOT_INSTALLED = "not installed"
    """The other tool has failed, so there was nothing to take over."""


class Result(NamedTuple):
    case: Case
    verdict: Verdict
    text: str = ""
    went_back: bool = False


class Moment(NamedTuple):
    """The objects, and the positions in the kubelet's runs and in the audit log."""

    objects: Snapshot
    runs: int
    audit: int


class Switch:
    def __init__(self, stage: Stage, case: Case, name: str) -> None:
        self._stage, self._case, self._name = stage, case, name
        self._tool = BY_NAME[case.tool](stage, case, name)
        self._component = f"/apis/{API_VERSION}/namespaces/{name}/components/{name}"
        self._step = "installation"
        self._kinds: Kinds = {}
        self._manifests: dict[Key, Object] = {}
        self._namespaces = {name}

    async def run(self) -> Result:
        try:
            await self._prepare()
        except Failed as failure:
            return Result(self._case, Verdict.NOT_INSTALLED, str(failure))
        shared = {key for key in self._manifests if not key.namespace}
        # An APIService disturbs the discovery of all clients while it starts and ends.
        alone = {EVERYTHING for key in shared if key.kind == "APIService"}
        async with self._stage.reservations.holding(shared | self._namespaces | alone):
            try:
                await self._install()
                return await self._switch()
            except Failed as failure:
                verdict = Verdict.NOT_INSTALLED if self._step == "installation" else Verdict.FAULT
                return Result(self._case, verdict, f"{self._step}: {failure}")
            finally:
                await self._clean_up()

    async def _prepare(self) -> None:
        manifests = await self._tool.prepare()
        self._kinds = await snapshots.discover(self._stage.kube)
        for crd in (obj["spec"] for obj in manifests if obj["kind"] == "CustomResourceDefinition"):
            root = f"/apis/{crd['group']}/{crd['versions'][0]['name']}"
            kind = snapshots.Kind(root, crd["names"]["plural"], crd["scope"] == "Namespaced")
            self._kinds[crd["group"], crd["names"]["kind"]] = kind
        self._manifests = {self._key(obj): obj for obj in manifests}
        self._namespaces |= {key.name if key.kind == "Namespace" else key.namespace for key in self._manifests} - {""}

    async def _install(self) -> None:
        for name in self._namespaces - {key.name for key in self._manifests if key.kind == "Namespace"}:
            await self._stage.admin.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
        await self._tool.install()
        for edit in self._case.edits:
            key = self._key({"apiVersion": edit.api_version, "kind": edit.kind, "metadata": {"name": edit.name}})
            await self._stage.patch(self._path(key), edit.patch)

    async def _switch(self) -> Result:
        spec = await self._tool.hand_over()
        await self._scale(by=1)
        before = await self._settled()
        self._step = "take-over"
        stop = await self._create_component(spec)
        if stop:
            await self._require_unchanged(before, exact=True)
            self._step = "deletion after the stop"
            await self._delete_component()
            await self._require_unchanged(before, exact=True)
            if changes := await self._changes_after_confirmation(spec, before):
                return Result(self._case, Verdict.STOPPED, f"{stop}\nAfter the confirmation: {'; '.join(changes[:6])}")
        await self._require_unchanged(before)
        self._step = "reapply"
        await self._tool.retire()
        await self._change_component({"metadata": {"annotations": {RECONCILE_AT: "now"}}})
        await self._require_unchanged(before)
        self._step = "deletion of the Component"
        await self._delete_component()
        await self._require_unchanged(before)
        self._step = "way back"
        await self._go_back()
        return Result(self._case, Verdict.NEEDLESS if stop else Verdict.UNCHANGED, stop, went_back=True)

    async def _changes_after_confirmation(self, spec: Object, before: Moment) -> list[str]:
        """Shows whether the stop has prevented anything."""
        self._step = "confirmation"
        value = re.search(rf"{re.escape(CONFIRM)}=(\S+)", await self._create_component(spec))
        if value is None:
            raise Failed("the same Component has not stopped again with a value to confirm")
        try:
            await self._change_component({"metadata": {"annotations": {CONFIRM: value[1]}}})
        except Failed as failure:
            return [str(failure)]
        return await self._changes_since(before)

    async def _go_back(self) -> None:
        """Allows only the changes that the tool makes in each of its own upgrades."""
        await self._scale(by=-1, only_with_replicas=True)  # Flux and Helm reset the replicas of a manifest
        before = await self._settled()
        await self._tool.take_back()
        after = await self._settled()
        expected = {self._key(obj) for obj in await self._tool.manifests_of_upgrade()}
        known = before.objects | after.objects

        def is_expected(key: Key) -> bool:
            owners = known.get(key, {}).get("metadata", {}).get("ownerReferences", ())
            keys = (
                Key(ref["apiVersion"].rpartition("/")[0], ref["kind"], key.namespace, ref["name"]) for ref in owners
            )
            return key in expected or any(map(is_expected, keys))

        if changes := [
            text for key, text in differences(before.objects, after.objects).items() if not is_expected(key)
        ]:
            raise Failed("; ".join(changes[:6]))

    async def _create_component(self, spec: Object) -> str:
        """Returns the message of a stop, or nothing if the Component is Ready."""
        metadata = {"name": self._name, "namespace": self._name}
        await self._stage.admin.apply(
            {"apiVersion": API_VERSION, "kind": "Component", "metadata": metadata, "spec": spec}
        )
        ready = await self._outcome(None)
        return ready["message"] if ready["reason"] == Reason.TAKEOVER_BLOCKED else ""

    async def _change_component(self, change: Object) -> None:
        live = await self._stage.patch(self._component, change)
        ready = await self._outcome(live["status"])
        if ready["status"] != "True":
            raise Failed(ready["message"])

    async def _outcome(self, previous: Object | None) -> Object:
        """Waits until the status is Ready or shows a stop, and returns the condition. Raises Failed."""
        clock = asyncio.get_running_loop().time
        healthy = clock()

        def ended(live: Object) -> bool:
            nonlocal healthy
            status, ready = live.get("status", {}), ready_condition(live)
            healthy = healthy if status.get("state") == "Error" else clock()
            if clock() > healthy + LASTING_ERROR:
                raise Failed(f"Error/{ready['reason']}: {ready['message']}")
            stopped = (status.get("state"), ready.get("reason")) == ("Error", Reason.TAKEOVER_BLOCKED)
            if previous is None:
                return stopped or status.get("state") == "Ready"
            is_new = previous["state"] != "Ready" or status.get("processingDigest") != previous["processingDigest"]
            return is_new and status.get("state") == "Ready"

        return ready_condition(await self._stage.until(self._component, ended))

    async def _delete_component(self) -> None:
        await self._stage.patch(self._component, {"spec": {"deletePolicy": "Orphan"}})
        await self._stage.delete(self._component)

    async def _scale(self, by: int, only_with_replicas: bool = False) -> None:
        for key, manifest in self._manifests.items() if self._case.scaled else ():
            if key.kind in ("Deployment", "StatefulSet") and (not only_with_replicas or "replicas" in manifest["spec"]):
                path = self._path(key)
                replicas = (await self._stage.kube.get(path)).json()["spec"]["replicas"] + by
                await self._stage.patch(f"{path}/scale", {"spec": {"replicas": replicas}}, "kube-controller-manager")
                await self._stage.until(path, _has_all_replicas)

    async def _require_unchanged(self, before: Moment, *, exact: bool = False) -> None:
        if changes := await self._changes_since(before, exact=exact):
            raise Failed("; ".join(changes[:6]))

    async def _changes_since(self, before: Moment, *, exact: bool = False) -> list[str]:
        """Also finds what has come and gone between two snapshots, as a hook does."""
        changes = list(differences(before.objects, (await self._settled()).objects, exact=exact).values())
        runs = self._stage.node.runs[before.runs :]
        changes += [f"a Pod of {run.owner} has started" for run in runs if run.namespace in self._namespaces]
        cluster_scoped = {(self._kinds[key[:2]].plural, key.name) for key in self._served() if not key.namespace}
        for event in self._stage.writes_since(before.audit):
            target = event["objectRef"]
            resource, name = target["resource"], target.get("name", "")
            is_ours = target.get("namespace") in self._namespaces or (resource, name) in cluster_scoped
            is_record = target.get("apiGroup") == GROUP or resource in ("events", "leases")
            creates_or_deletes = event["verb"] == "delete" or event["responseStatus"]["code"] == 201
            if is_ours and not (is_record or snapshots.is_record_name(name)) and (exact or creates_or_deletes):
                changes.append(f"the operator has sent {event['verb']} for {resource} {name}")
        return changes

    async def _settled(self) -> Moment:
        """Waits until two snapshots in a row are equal."""
        earlier = None
        for _ in range(30):
            objects = await snapshots.take(self._stage.kube, self._name, self._namespaces, self._manifests)
            if earlier is not None and not differences(earlier, objects, exact=True):
                return Moment(objects, len(self._stage.node.runs), self._stage.audit_position())
            earlier = objects
            await asyncio.sleep(1)
        raise Failed("the objects continue to change")

    async def _clean_up(self) -> None:
        """Removes all that another case could use, without the help of the operator or the tool."""
        stage, free = self._stage, {"metadata": {"finalizers": None}}
        managers = [key for key in self._kinds if key[1] in ("Component", "Kustomization", "HelmRelease")]
        for path in (self._kinds[key].path(self._name, self._name) for key in managers):
            with suppress(Failed):
                await stage.patch(path, {"spec": {"suspend": True}})
                await stage.kube.delete(path)
                await stage.patch(path, free)
        namespaces = [f"/api/v1/namespaces/{name}" for name in self._namespaces - {self._name, *SYSTEM_NAMESPACES}]
        shared = [self._path(key) for key in self._served() if key.namespace in ("", *SYSTEM_NAMESPACES)]
        for path in shared:
            await stage.kube.delete(path)
            with suppress(Failed):
                if "/customresourcedefinitions/" in path or "/apiservices/" in path:
                    await stage.patch(path, free)
        await stage.kube.delete(f"/api/v1/namespaces/{self._name}")
        with suppress(Failed):
            for path in (*shared, *namespaces):
                await stage.delete(path)

    def _served(self) -> list[Key]:
        return [key for key in self._manifests if key[:2] in self._kinds]

    def _key(self, manifest: Object) -> Key:
        group, kind, meta = manifest["apiVersion"].rpartition("/")[0], manifest["kind"], manifest["metadata"]
        namespaced = (group, kind) not in self._kinds or self._kinds[group, kind].namespaced
        return Key(group, kind, (meta.get("namespace") or self._name) if namespaced else "", meta["name"])

    def _path(self, key: Key) -> str:
        return self._kinds[key[:2]].path(key.namespace, key.name)


def _has_all_replicas(workload: Object) -> bool:
    counts = {workload["status"].get(name, 0) for name in ("replicas", "readyReplicas")}
    return counts == {workload["spec"]["replicas"]}
