"""Checks each write of the application's objects, and compares the cluster with the last commit.

It knows only the user's requests and the changes in the API server. It reads no status of a Component.
"""

from __future__ import annotations

from math import inf
from typing import NamedTuple

from hooks.fakes.kubernetes.registry.store import StoreEvent
from tests.properties.component_campaign.incidents.kubelet import flaw_of, is_ready
from tests.properties.component_campaign.incidents.source import (
    ADMISSION_RULES,
    BUDGET,
    DEPLOYMENT,
    HARMFUL,
    INVALID,
    KINDS,
    NETWORK_POLICY,
    POST_HOOK,
    PVC,
    VERSION,
    WEB,
    Commit,
    Item,
    Key,
    role_of,
)
from tests.properties.driver.result import Log
from tests.support.component.running import ComponentSystem
from tests.support.types import Object

TIMEOUT_SECONDS = 30
"""The Component's `spec.timeout`."""
IN_FLIGHT_SECONDS = 20.0
"""Seconds for which a pass that has begun may still follow a request that the user has replaced."""
CALM_SECONDS = 30.0
"""Seconds within which the operator must have noticed that all workloads are ready."""


class Request(NamedTuple):
    """All that the user asks for at one time. `waits` is the value of `spec.wait`."""

    commit: Commit
    waits: bool
    since: float
    until: float = inf


def version_of(live: Object) -> int:
    return int(live["metadata"]["annotations"][VERSION])


class IncidentObserver:
    """`objects` are those of the application."""

    def __init__(self, cluster: ComponentSystem, log: Log) -> None:
        self.problems: list[str] = []
        self.objects: dict[Key, Object] = {}
        self.hook_runs = 0
        self.has_failing_hook = False
        """The hook of the last commit fails more often than it is retried."""
        self._clock = cluster.clock
        self._log = log
        self._requests: list[Request] = []
        self._has_been_ready: set[tuple[str, int]] = set()
        """The UID and version of each workload that has been ready, however briefly."""
        self._established: set[Key] = set()
        """The workloads that have not changed since all workloads were ready for `CALM_SECONDS`."""
        self._all_ready_since = inf
        self._hook_start = inf
        self._needed_by_hook: set[Key] = set()
        """The objects that the running post hook may need."""
        cluster.api._store.observers.insert(0, self._observe)

    def record(self, commit: Commit, waits: bool) -> None:
        now = self._clock.monotonic()
        if self._requests:
            self._requests[-1] = self._requests[-1]._replace(until=now)
        self._requests.append(Request(commit, waits, since=now))

    # The state of the cluster

    def unwritten(self) -> list[Item]:
        """Returns the manifests of the last commit that the cluster lacks, or has in another version."""
        return [item for item in self._requests[-1].commit.values() if not self._has(item)]

    def leftovers(self) -> list[Key]:
        return sorted(self.objects.keys() - self._requests[-1].commit.keys())

    def unexplained_differences(self) -> list[str]:
        """Returns the differences from the last commit, which must work, that no documented wait explains."""
        request = self._requests[-1]
        unready = [item for item in request.commit.values() if self._is_unready(item.key)]
        first_unready_wave = min((item.wave for item in unready), default=inf) if request.waits else inf
        may_be_rolled_back = request.waits and self._is_isolated() and self._is_rolling_out(unready)
        missing = [item for item in self.unwritten() if item.wave <= first_unready_wave and not may_be_rolled_back]
        left = [key for key in self.leftovers() if not self._may_remain(key, unready)]
        differences = [f"{' '.join(item.key)} lacks version {item.version}" for item in missing]
        return differences + [f"{' '.join(key)} remains" for key in left]

    def _may_remain(self, key: Key, unready: list[Item]) -> bool:
        """Data waits for all workloads. Other objects wait for a rollout, because the old Pods may need them."""
        if key[0] == PVC:
            return bool(unready)
        if key[0] in ADMISSION_RULES and not any(item.kind == key[0] for item in self.unwritten()):
            return self._is_isolated() and bool(self.unwritten())  # a rollback may have brought the rule back
        return self._requests[-1].waits and self._is_rolling_out(unready)

    def _is_rolling_out(self, unready: list[Item]) -> bool:
        """Says whether the commit has changes that are not ready, or that an unready workload holds back."""
        has_changed = any(item.key not in self._established for item in unready)
        return has_changed or bool(unready and self.unwritten())

    def _has(self, item: Item) -> bool:
        return item.key in self.objects and version_of(self.objects[item.key]) == item.version

    def _is_unready(self, key: Key) -> bool:
        return key[0] == DEPLOYMENT and key in self.objects and not is_ready(self.objects[key])

    def _is_isolated(self) -> bool:
        return any(kind == NETWORK_POLICY and flaw_of(live) == HARMFUL for (kind, _), live in self.objects.items())

    # The writes

    def _observe(self, _table: str, change: StoreEvent) -> None:
        live = change.new
        self.hook_runs += live.get("kind") == "Job" and change.old is None
        if live.get("kind") == "Job" and live["metadata"]["name"] == POST_HOOK:
            self._note_hook(change)
        if live.get("kind") not in KINDS:
            return
        key = live["kind"], live["metadata"]["name"]
        if self._clock.monotonic() >= self._all_ready_since + CALM_SECONDS:
            self._established = {other for other in self.objects if other[0] == DEPLOYMENT}
        if change.verb == "DELETED":
            self._log(f"  {' '.join(key)} is deleted")
            del self.objects[key]
            self._check_change(key, live)
            self._check_deletion(key, live)
        else:
            self.objects[key] = live
            if change.old is None or version_of(change.old) != version_of(live):
                self._log(f"  {' '.join(key)} gets version {version_of(live)}")
                self._check_change(key, change.old)
                self._check_wave(key, version_of(live))
        self._note_readiness(key, live)

    def _note_hook(self, change: StoreEvent) -> None:
        if change.verb == "DELETED" or is_ready(change.new):
            self._hook_start, self._needed_by_hook = inf, set()
        elif change.old is None:
            self._log("  the post hook starts")
            self._hook_start = self._clock.monotonic()
            self._needed_by_hook = self.objects.keys() & self._requests[-1].commit.keys()

    def _note_readiness(self, key: Key, live: Object) -> None:
        if key[0] == DEPLOYMENT and is_ready(live):
            self._has_been_ready.add((live["metadata"]["uid"], version_of(live)))
        if any(map(self._is_unready, self.objects)):
            self._all_ready_since = inf
        else:
            self._all_ready_since = min(self._all_ready_since, self._clock.monotonic())

    def _check_change(self, key: Key, old: Object | None) -> None:
        """Nothing may undo a working commit, unless a NetworkPolicy that remains keeps its workloads unready."""
        self._established.discard(key)
        request = self._requests[-1]
        wanted = request.commit.get(key)
        is_undone = old is not None and wanted is not None and version_of(old) == wanted.version
        works = not any(item.flaw for item in request.commit.values()) and not self._is_isolated()
        if is_undone and works and not self.has_failing_hook and len(self._requests_in_flight()) == 1:
            self.problems.append(f"{' '.join(key)} is rolled back, although its commit works")

    def _check_wave(self, key: Key, version: int) -> None:
        """A version may be written only for a commit without an invalid object in the same or an earlier wave.

        A rule that replaces another is the exception, because it is written before the hooks and the waves.
        """
        rules = [other for other in self.objects if other[0] in ADMISSION_RULES]
        has_dropped_rule = any(rule not in request.commit for rule in rules for request in self._requests_in_flight())
        if key[0] in ADMISSION_RULES and has_dropped_rule:
            return
        commits = (request.commit for request in self._requests)
        with_version = [commit for commit in commits if key in commit and commit[key].version == version]
        if all(_is_stopped(commit[key].wave, commit) for commit in with_version):
            self.problems.append(f"{' '.join(key)} is written, although an invalid object stops its wave")

    def _check_deletion(self, key: Key, live: Object) -> None:
        kind, name = key
        requests = self._requests_in_flight()
        successors = [other for (_, other_name), other in self.objects.items() if role_of(other_name) == role_of(name)]
        if kind == PVC and all(key in request.commit for request in requests):
            self.problems.append(f"PVC {name} is deleted, although the user has not removed it")
        is_hook_running = self._clock.monotonic() < self._hook_start + TIMEOUT_SECONDS
        if is_hook_running and key in self._needed_by_hook and kind not in ADMISSION_RULES:
            self.problems.append(f"{kind} {name} is deleted while a hook that may need it is running")
        if role_of(name) == BUDGET and not successors:
            self.problems.append(f"the quota {name} is deleted before its successor exists")
        if role_of(name) == WEB and all(request.waits for request in requests):
            has_served = any(uid == live["metadata"]["uid"] for uid, _ in self._has_been_ready)
            if has_served and not any(map(self._has_served, successors)):
                self.problems.append(f"the workload {name} is deleted before its successor has been ready")

    def _has_served(self, workload: Object) -> bool:
        return (workload["metadata"]["uid"], version_of(workload)) in self._has_been_ready

    def _requests_in_flight(self) -> list[Request]:
        since = self._clock.monotonic() - IN_FLIGHT_SECONDS
        return [request for request in self._requests if request.until >= since]


def _is_stopped(wave: int, commit: Commit) -> bool:
    return any(item.flaw in INVALID and item.wave <= wave for item in commit.values())
