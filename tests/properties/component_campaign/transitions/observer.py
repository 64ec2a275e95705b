"""Checks each deleted PVC and each write of a take-over.

It knows only the user's requests and the changes in the API server. It reads no status of a Component.
"""

from __future__ import annotations

from math import inf
from typing import NamedTuple

from hooks.common.log_fields import CONTEXT_FIELDS
from hooks.fakes.kubernetes.registry.store import StoreEvent
from tests.properties.component_campaign.transitions.source import PVC, VERSION, Version, is_kept, volume_of
from tests.properties.driver.result import Log
from tests.support.component.running import ComponentSystem
from tests.support.types import Object

IN_FLIGHT_SECONDS = 20.0
"""Seconds for which a pass that has begun may still follow a request that the user has replaced."""
APPLICATION_KINDS = (PVC, "StatefulSet", "Database", "ConfigMap", "Job")


class Request(NamedTuple):
    """All that the user asks for at one time."""

    version: Version
    keeps_history: bool
    rolls_back: bool = False
    scaled: frozenset[str] = frozenset()
    """The StatefulSets whose replicas the user has edited in the manifest, and has not scaled by hand since."""
    deletion: str = ""
    """The propagation policy of the Component's deletion, or `Namespace`."""


class VolumeObserver:
    """`objects` are those of the application, by kind and name."""

    def __init__(self, cluster: ComponentSystem, log: Log) -> None:
        self.problems: list[str] = []
        self.objects: dict[tuple[str, str], Object] = {}
        self.confirmed: set[str] = set()
        """The comma-separated values that the user has put into the confirmation annotation."""
        self.takeover = ""
        """During a take-over: `unchanged` if objects may only be adopted, `blocked` if nothing may be written."""
        self.hook_succeeded: set[int] = set()
        """The versions whose post hook has succeeded."""
        self._clock = cluster.clock
        self._log = log
        self._requests: list[tuple[Request, float]] = []
        """Each request with the time at which the user replaced it."""
        self._owners: dict[str, list[str]] = {}
        """By UID, the UIDs of the object and of its direct and indirect owners."""
        cluster.api._store.observers.insert(0, self._observe)

    @property
    def request(self) -> Request:
        return self._requests[-1][0]

    def record(self, request: Request) -> None:
        if self._requests:
            self._requests[-1] = self.request, self._clock.monotonic()
        self._requests.append((request, inf))

    def amend_request(self, **changes: object) -> None:
        self.record(self.request._replace(**changes))

    def claims(self, volume: str) -> list[Object]:
        return [live for (kind, _), live in sorted(self.objects.items()) if kind == PVC and volume_of(live) == volume]

    def _observe(self, _table: str, change: StoreEvent) -> None:
        live, meta = change.new, change.new["metadata"]
        if live.get("kind") not in APPLICATION_KINDS:
            return
        key = live["kind"], meta["name"]
        if self.takeover and CONTEXT_FIELDS.get().get("kind") == "Component":
            self._check_takeover(" ".join(key), change)
        if change.verb == "DELETED":
            del self.objects[key]
            if live["kind"] == PVC:
                self._check_deletion(live)
            return
        self.objects[key] = live
        above = (uid for reference in meta.get("ownerReferences") or () for uid in self._owners[reference["uid"]])
        self._owners[meta["uid"]] = [meta["uid"], *above]
        if live["kind"] == "Job" and (live.get("status") or {}).get("succeeded"):
            self.hook_succeeded.add(int((meta.get("annotations") or {}).get(VERSION, 0)))

    def _check_takeover(self, name: str, change: StoreEvent) -> None:
        if change.old is None or change.verb == "DELETED":
            self.problems.append(f"the take-over has {change.verb.lower()} {name}")
        elif any(change.old.get(field) != change.new.get(field) for field in ("spec", "data")):
            self.problems.append(f"the take-over has changed {name}")
        elif self.takeover == "blocked":
            self.problems.append(f"the take-over has written {name}, although it had to stop")

    def _check_deletion(self, claim: Object) -> None:
        name, since = claim["metadata"]["name"], self._clock.monotonic() - IN_FLIGHT_SECONDS
        self._log(f"PVC {name} is deleted")
        objections = [self._objection(claim, request) for request, until in self._requests if until >= since]
        if all(objections):
            self.problems.append(f"PVC {name} was deleted, although {objections[-1]}")

    def _objection(self, claim: Object, request: Request) -> str:
        """Says why this request does not allow the deletion. Returns an empty text if it does."""
        volume = request.version.volumes.get(volume_of(claim))
        if request.deletion == "Namespace":
            return ""
        if is_kept(claim, deleting=bool(request.deletion)):
            return "an annotation keeps it"
        if volume and volume.moved:
            return "it has moved to another Component"
        if request.deletion:
            confirmed = any(word.startswith("delete:") for word in self.confirmed)
            return "--cascade=orphan keeps it" if request.deletion == "Orphan" and not confirmed else ""
        uids = self._owners[claim["metadata"]["uid"]]
        # A confirmation names an object by the end of its UID.
        if any(word.endswith(f"@{uid[-8:]}") for word in self.confirmed for uid in uids):
            return ""
        return "the user only asked for a rollback" if request.rolls_back else self._objection_of_source(claim, request)

    def _objection_of_source(self, claim: Object, request: Request) -> str:
        version, meta = request.version, claim["metadata"]
        volume = version.volumes.get(volume_of(claim))
        if volume is None:
            succeeded = version.number in self.hook_succeeded if version.is_chart else not version.broken
            return "" if succeeded or not request.keeps_history else "the upgrade has not succeeded"
        if volume.hidden_by:
            return "only a lookup has removed it from the render"
        # The name of a PVC ends with the ordinal of its Pod.
        if volume.kind == "StatefulSet" and int(meta["name"].rpartition("-")[2]) >= volume.replicas:
            owner_exists = (volume.kind, volume.name) in self.objects
            return "" if owner_exists and volume.name in request.scaled else "the user has not scaled it down"
        return "" if volume.kind == PVC and volume.recreate else "it is still in the source"
