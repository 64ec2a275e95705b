"""Checks that a waiting release harms no other Component of a family."""

from __future__ import annotations

from collections.abc import Container, Iterator

from hooks.common.kube_types.conditions import ready_condition
from hooks.common.kube_types.objects import dig
from tests.properties.driver.result import Result
from tests.properties.preview_campaign.gates.family.repository import ROOT, VOLUME, Commit, Shape, find_used, objects_of
from tests.properties.preview_campaign.gates.printed import Approval
from tests.properties.preview_campaign.gates.writes import (
    current_writer,
    is_applied,
    is_removal,
    is_rolling_back,
    marks_of,
    owner_of,
    title_of,
)
from tests.support.types import Object

WAITING_REASONS = ("WaitingForApproval", "WaitingForWindow", "WaitingForRelease")


class FamilyJudge:
    """Pass each write to `record`. `gated` has the names of the Components with a gate."""

    def __init__(self, result: Result, gated: Container[str]) -> None:
        self.has_broken_commit = False
        self.live: dict[str, Object] = {}
        """The Components and their objects, without hooks."""
        self._result = result
        self._gated = gated

    @property
    def components(self) -> dict[str, Object]:
        return {obj["metadata"]["name"]: obj for obj in self.live.values() if obj["kind"] == "Component"}

    def condition_of(self, name: str) -> Object:
        return ready_condition(self.components.get(name, {}))

    def check_approval(self, approval: Approval) -> None:
        """Every commit has the volume."""
        is_marked = any(VOLUME in line and "WITH ITS DATA" in line for line in approval.text.splitlines())
        if approval.losses or is_marked:
            self._result.fail(f"confirm {approval.component} calls the moved volume a loss:\n{approval.text}")

    def record(self, verb: str, old: Object | None, obj: Object) -> None:
        if obj["kind"] == "Component":
            self._check_component(old or {}, obj)
        elif obj["kind"] == "Job" or not is_applied(obj):
            return
        if current_writer() and is_removal(verb, old, obj):
            self._check_removal(title_of(obj))
        if verb == "DELETED":
            del self.live[title_of(obj)]
        else:
            self.live[title_of(obj)] = obj

    def find_differences(self, shape: Shape, commit: Commit) -> Iterator[str]:
        """Yields what the cluster lacks of a commit, and what it has beyond that."""
        wanted = {f"Component default/{ROOT}"}
        for folder, objects in objects_of(shape, commit).items():
            for obj in (obj for obj in objects if obj["kind"] != "Job"):
                title = title_of(obj)
                wanted.add(title)
                if difference := _compare(obj, self.live.get(title), commit.name_of(folder)):
                    yield f"{title} {difference}"
        yield from (f"{title} is not pruned" for title in sorted(self.live.keys() - wanted))
        for name, component in self.components.items():
            condition = ready_condition(component)
            if condition.get("reason") != "Ready":
                yield f"{name} is {condition.get('reason')}: {condition.get('message')}"

    def _check_component(self, old: Object, component: Object) -> None:
        """All workloads become ready within seconds, so only a wait could be the cause of a failure."""
        name, condition = component["metadata"]["name"], ready_condition(component)
        if condition.get("reason") in WAITING_REASONS and condition["reason"] != ready_condition(old).get("reason"):
            self._result.log(f"{name} is {condition['reason']}")
        if is_rolling_back(component) and not is_rolling_back(old):
            self._result.fail(f"{name} rolls back, although nothing has failed: {condition.get('message')}")
        elif _has_failed(component) and not (_has_failed(old) or self.has_broken_commit):
            self._result.fail(
                f"{name} reports {condition['reason']}, although nothing has failed: {condition['message']}"
            )

    def _check_removal(self, title: str) -> None:
        self._result.log(f"{current_writer()} deletes {title}")
        if title == VOLUME or title.startswith("Deployment") or title == "ConfigMap default/page":
            self._result.fail(f"{current_writer()} has deleted {title}, which every commit has")
        for workload in (obj for obj in self.live.values() if obj["kind"] == "Deployment"):
            user = owner_of(workload)
            holds_back = user in self._gated or self.condition_of(user).get("reason") in WAITING_REASONS
            if holds_back and title in find_used(workload):
                self._result.fail(f"{current_writer()} has pruned {title}, which the running release of {user} uses")


def _has_failed(component: Object) -> bool:
    return dig(component, "status", "state") == "Error" or ready_condition(component).get("reason") == "Timeout"


def _compare(manifest: Object, live: Object | None, owner: str) -> str:
    if live is None:
        return "is missing"
    if owner_of(live) != owner:
        return f"belongs to {owner_of(live)}"
    if marks_of(live) != marks_of(manifest):
        return f"has {sorted(marks_of(live))}"
    if manifest["kind"] == "Deployment" and find_used(live) != find_used(manifest):
        return f"uses {sorted(find_used(live))}"
    return ""
