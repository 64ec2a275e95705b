"""Lets the variants with Components run with default settings: a person who answers, and a check of each consent."""

from __future__ import annotations

import asyncio
from functools import partial

from hooks.common.clock import seeded_random
from hooks.common.log_fields import CONTEXT_FIELDS
from hooks.component.model.names import API_VERSION, CONFIRM, PREFIX
from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.kubernetes.registry.store import StoreEvent
from tests.properties.driver.replicas import DelayedDelivery
from tests.properties.driver.result import Result
from tests.support.checks import condition, is_deleting
from tests.support.component.running import ComponentSystem
from tests.support.types import MERGE_PATCH_HEADERS, Object

DEFAULT_SETTINGS_SHARE = 0.7
"""The other seeds have `prune: automatic`."""
ANSWER_DELAY = 1.0
PVC = "PersistentVolumeClaim"
CLOUD_DATA_KINDS = ("BlockStorage", "Snapshot", "Backup", "ElasticIP", "DBaaS", "DBaaSDatabase", "DBaaSBackup", "KMS")
_CONSENTS = tuple(PREFIX + name for name in ("delete-policy", "update-policy", "purge-order"))


async def prepare_operator(result: Result, delivery: DelayedDelivery, api: KubernetesApi) -> ComponentSystem:
    """Prepares the Component operator with the settings of the seed."""
    has_defaults = seeded_random(f"settings {result.seed}").random() < DEFAULT_SETTINGS_SHARE
    result.log("default settings" if has_defaults else "prune: automatic")
    prune = "" if has_defaults else "automatic"
    cluster = await ComponentSystem(delivery, api=api, prune=prune).prepare()
    cluster.start_hooks = partial(cluster.start_hooks, prune=prune)
    if has_defaults:
        api._store.observers.insert(0, _Questions(cluster, result).observe)
    return cluster


class _Questions:
    """Confirms the deletion of what the user has removed from the source, and reports data that is lost without that.

    The variant's own user answers the questions that have another cause, such as a rollback.
    """

    def __init__(self, cluster: ComponentSystem, result: Result) -> None:
        self._cluster = cluster
        self._result = result
        self._components: dict[str, Object] = {}
        self._objects: dict[str, Object] = {}
        """The last state of each object, by its UID."""
        self._answers: dict[str, asyncio.Task[None]] = {}
        self._confirmed: set[str] = set()
        self._without_consent: set[str] = set()
        """The UIDs of the cloud objects that a Component has deleted without a consent. Their resources must stay."""

    def observe(self, _table: str, change: StoreEvent) -> None:
        live = change.new
        self._objects[live["metadata"]["uid"]] = live
        if live.get("kind") == "Component":
            self._observe_component(live)
        elif live.get("kind") in (PVC, *CLOUD_DATA_KINDS):
            self._observe_data(change)

    def _observe_component(self, live: Object) -> None:
        name = live["metadata"]["name"]
        self._components[name] = live
        self._confirmed.update(_tokens(live))
        is_answering = name in self._answers and not self._answers[name].done()
        if _find_unanswered(live) and not is_answering:
            self._answers[name] = asyncio.ensure_future(self._answer(name))

    async def _answer(self, name: str) -> None:
        await asyncio.sleep(ANSWER_DELAY)
        live = self._components[name]
        if unanswered := _find_unanswered(live):
            self._result.log(f"the user confirms for {name}: {unanswered}")
            self._result.counts["questions about removed data"] += 1
            path = f"/apis/{API_VERSION}/namespaces/{live['metadata']['namespace']}/components/{name}"
            patch = {"metadata": {"annotations": {CONFIRM: ",".join([*_tokens(live), *unanswered])}}}
            await self._cluster.client.patch(path, json=patch, headers=MERGE_PATCH_HEADERS)

    def _observe_data(self, change: StoreEvent) -> None:
        live, actor = change.new, CONTEXT_FIELDS.get()
        uid, name = live["metadata"]["uid"], f"{live['kind']} {live['metadata']['name']}"
        is_deleted = change.old and (change.verb == "DELETED" or is_deleting(live)) and not is_deleting(change.old)
        if is_deleted and actor.get("kind") == "Component" and not self._has_consent(actor["name"], live):
            self._without_consent.add(uid)
        is_destroyed = live["kind"] == PVC or condition(live, "Deleting").get("reason") == "Synchronizing"
        if uid in self._without_consent and is_destroyed:
            self._without_consent.remove(uid)
            self._result.problems.append(f"{name} was destroyed without a consent")

    def _has_consent(self, name: str, data: Object) -> bool:
        component, meta = self._components[name], data["metadata"]
        annotations = meta.get("annotations") or {}
        is_confirmed = any(token.endswith(f"@{meta['uid'][-8:]}") for token in self._confirmed)
        is_written = component["spec"].get("deletePolicy") == "Delete" or any(key in annotations for key in _CONSENTS)
        if is_deleting(component) or is_confirmed or is_written or "arubacloud.com/allow-delete" in annotations:
            return True
        # A Pod owns the PVC that a StatefulSet gives up when the user scales it down.
        owners = meta.get("ownerReferences") or ()
        return any(owner["kind"] == "Pod" or self._has_consent(name, self._objects[owner["uid"]]) for owner in owners)


def _tokens(component: Object) -> list[str]:
    return list(filter(None, (component["metadata"].get("annotations") or {}).get(CONFIRM, "").split(",")))


def _find_unanswered(component: Object) -> list[str]:
    """Returns the tokens of the objects that wait only because their manifests were removed."""
    status = component.get("status") or {}
    if is_deleting(component) or "rollback" in status.get("operation", {}):
        return []
    records = (item for item in status.get("inventory", ()) if item.get("since"))
    removed = (item for item in records if not any(map(item.get, ("vanished", "rolledBack", "received"))))
    names = {"/".join(filter(None, (item["kind"], item.get("namespace"), item["name"]))) for item in removed}
    asked = (token for token in status.get("unconfirmed", ()) if token.partition("@")[0] in names)
    return [token for token in asked if token not in _tokens(component)]
