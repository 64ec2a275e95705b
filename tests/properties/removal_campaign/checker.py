"""The rules for removals. They use nothing that an operator decides, apart from the questions that it asks.

A seed fails if:

- An object is deleted while another object of its Component has not been ready, unless it is one of the exceptions in
  docs/reference/component-operator/annotations.md#delete-order. It also fails if an exception waits.
- A wanted object is deleted. A workload may be created again if its taker is suspended.
- Data is deleted without a consent, or an object is deleted while the child or Namespace that was removed with it waits
  for an answer.
- Something stays stuck, or is left behind. A Namespace with a protected object may remain if the status names it,
  or an Event if its Component is gone.
- `plan` differs from what happens. A planned deletion may still wait for a new manifest that is not ready.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from hooks.component.model.names import OWNER_ID
from hooks.fakes.kubernetes.registry.store import StoreEvent
from tests.properties.driver.result import Result
from tests.properties.removal_campaign.repository import (
    ADMISSION_RULE,
    NOBODY,
    PVC,
    ROOT,
    VERSION,
    Obstacle,
    Repository,
    key_of,
    kind_of,
    manifest_of,
    name_of,
)
from tests.properties.removal_campaign.stories import PROTECTED, Answer, Commit
from tests.support.checks import condition, is_deleting
from tests.support.component.user import whole_message
from tests.support.types import Object

DATA_KINDS = (PVC, "BlockStorage")
CONTAINER_KINDS = ("Component", "Namespace")


class Checker:
    """Pass each change in the API server to `observe`, and tell the checker of each step before it is taken."""

    def __init__(self, policy: str, result: Result) -> None:
        self.live: dict[str, Object] = {}
        self.deleted: set[str] = set()
        """The objects whose deletion has begun in this step."""
        self.ended_obstacles: set[Obstacle] = set()
        self._policy = policy
        self._result = result
        self.commit = Commit("", {})
        self._known: Repository = {}
        """The last entry of each object that any commit had, or that the user has applied."""
        self._removed_with: dict[str, set[str]] = {}
        """For each removed object, all that its commit has removed."""
        self._been_ready: set[tuple[str, str]] = set()
        self._answers: dict[str, Answer] = {}
        self._events: set[str] = set()

    @property
    def wanted(self) -> Repository:
        return self.commit.repository

    def note_commit(self, commit: Commit) -> None:
        removed = self.wanted.keys() - commit.repository.keys()
        earlier = {key: group for key, group in self._removed_with.items() if key not in commit.repository}
        self._removed_with = earlier | dict.fromkeys(removed, removed)
        self._known |= commit.repository
        self.commit = commit

    def note_by_hand(self, entries: Repository) -> None:
        self._known |= entries

    def note_answer(self, answer: Answer) -> None:
        """An answer applies to all that was removed with the objects in question, and to what the user put there."""
        by_hand = (key for key, entry in self._known.items() if entry.owner == NOBODY and key != ROOT)
        self._answers |= dict.fromkeys((*self._removed_with_any(self.questions()), *by_hand), answer)

    def observe(self, _table: str, change: StoreEvent) -> None:
        key = key_of(change.new)
        if change.new["kind"] == "Event":
            self._events.add(change.new.get("message", ""))
        if key not in self._known:
            return
        self.live[key] = change.new
        if _is_ready(change.new):
            self._been_ready.add((key, _version_of(change.new)))
        if (change.verb == "DELETED" or is_deleting(change.new)) and not is_deleting(change.old or change.new):
            self._result.log(f"  deleted {key}")
            self.deleted.add(key)
            self._result.problems += (f"{key} was deleted {fault}" for fault in self._judge_deletion(key))
        if change.verb == "DELETED":
            del self.live[key]

    def _judge_deletion(self, key: str) -> Iterator[str]:
        if key in self.wanted:
            if not self._may_be_created_again(key):
                yield "although it is wanted"
            return
        if (unready := self._find_unready(key)) and not self._may_go_early(key):
            yield f"while {min(unready)} has not been ready"
        has_consent = self._policy == "automatic" and self._known[key].owner != NOBODY
        if kind_of(key) in DATA_KINDS and not has_consent and self._answers.get(key) is not Answer.YES:
            yield "without a confirmation"
        if self._answers.get(key) is Answer.KEEP:
            yield "although the user has kept it"
        others = self._removed_with.get(key, set()) - {self._known[key].owner}
        children = (other for other in others if kind_of(other) == "Component")
        if kind_of(key) == "Namespace" and any(other in self.live for other in children):
            yield "before the child that was removed with it"

    def _may_be_created_again(self, key: str) -> bool:
        """Only data and generated passwords are kept for a suspended Component that might take them."""
        return Obstacle.SUSPENSION in self.obstacles() and kind_of(key) == "Deployment"

    def _find_unready(self, removed: str) -> set[str]:
        """Returns the objects of the same Component that have not yet been ready with their manifests."""
        keys = (key for key, entry in self.wanted.items() if entry.owner == self._known[removed].owner and key != ROOT)
        return {key for key in keys if (key, _version_of(manifest_of(self.wanted, key))) not in self._been_ready}

    def _may_go_early(self, key: str) -> bool:
        """Whether the object is one of the exceptions to the rule that removals wait."""
        owner, unready = self._known[key].owner, self._find_unready(key)
        if _is_cloud_object(self.live[key]) and not self.live[key].get("status", {}).get("resourceID"):
            return True
        if self.wanted[owner].manifest["spec"].get("wait") is False:
            return kind_of(key) not in DATA_KINDS
        if kind_of(key) == "SecurityRule":
            return not any(kind_of(other) == "SecurityRule" for other in unready)
        if kind_of(key) == "Deployment":  # it is in the way of a successor with the strategy Recreate
            return any("strategy" in self.wanted[other].manifest.get("spec", ()) for other in unready)
        return kind_of(key) == ADMISSION_RULE

    def obstacles(self) -> set[Obstacle]:
        return {entry.obstacle for entry in self.wanted.values() if entry.obstacle} - self.ended_obstacles

    def questions(self) -> set[str]:
        """Returns the objects about which a Component asks, which includes its own deletion."""
        staying = (obj for obj in self.live.values() if not is_deleting(obj))
        tokens = (token for obj in staying for token in obj.get("status", {}).get("unconfirmed", ()))
        pruned = {f"{kind_of(token)}/{token.partition('@')[0].rpartition('/')[2]}" for token in tokens}
        return pruned | self._find_blocked_deletions()

    def _find_blocked_deletions(self) -> set[str]:
        return {key for key, obj in self.live.items() if is_deleting(obj) and obj.get("status", {}).get("unconfirmed")}

    def has_open_deletion(self) -> bool:
        """Whether a deleted child waits for an answer, so that its parent is not Ready."""
        return not self._find_blocked_deletions() <= self._answers.keys()

    def _removed_with_any(self, keys: Iterable[str]) -> set[str]:
        return {other for key in keys for other in self._removed_with.get(key, ())}

    def _find_held(self) -> set[str]:
        """Returns what was removed with a child or a Namespace that waits for an answer about itself or its content."""
        asked = self.questions() & self.live.keys()
        namespaces = (f"Namespace/{self.live[key]['metadata'].get('namespace')}" for key in asked)
        return self._removed_with_any(key for key in (*asked, *namespaces) if kind_of(key) in CONTAINER_KINDS)

    def find_unfinished(self) -> str | None:
        """Returns something that must still happen before the system may rest."""
        if self.has_open_deletion():
            return None
        if self.obstacles():
            return next((f"{key} waits, although it is an exception" for key in self._find_urgent()), None)
        for key, entry in self.wanted.items():
            live = self.live.get(key)
            if not live or not _is_ready(live) or _version_of(live) != _version_of(manifest_of(self.wanted, key)):
                return f"{key} is stuck: {condition(live or {}, 'Ready').get('message')}"
            if entry.owner != NOBODY and owner_of(live) != entry.owner:
                return f"{key} is stuck with {owner_of(live) or 'no owner'}"
        for key in sorted(self.questions()):
            if key in self.wanted or key in self._answers:
                return f"the question about {key} is stuck"
        return next((f"{key} is left behind" for key in self._find_left_behind()), None)

    def _find_urgent(self) -> Iterator[str]:
        """Yields the removed objects that must be deleted although another object is not ready.

        An object that was removed with something that runs may still serve that, so it is allowed to wait.
        """
        for key in sorted(self._removed_with.keys() & self.live.keys()):
            group = {kind_of(other) for other in self._removed_with[key]}
            may_serve = group & {*CONTAINER_KINDS, "CloudServer", "Deployment"}
            if not may_serve and self._find_unready(key) and self._may_go_early(key):
                yield key

    def _find_left_behind(self) -> Iterator[str]:
        held = self._find_held() | self.questions()
        for key in sorted(self._removed_with.keys() & self.live.keys() - held):
            is_protected = kind_of(key) == "Namespace" and PROTECTED in self.live
            if is_protected and self._is_reported(key):
                self._answers[key] = Answer.KEEP  # the status need not name it again after a later commit
            if self._answers.get(key) is not Answer.KEEP:
                yield key

    def _is_reported(self, namespace: str) -> bool:
        name = f"Namespace {name_of(namespace)}"
        if self._known[namespace].owner in self.live:
            return name in whole_message(self.live[ROOT]["status"])
        return any(f"{name} is kept" in text for text in self._events)

    def check_held_objects(self) -> None:
        for key in sorted(self._find_held() - self.live.keys()):
            self._result.problems.append(f"{key} is gone, although its child or Namespace waits for an answer")


def owner_of(live: Object) -> str:
    """An object that its owner has released keeps the annotation, but not the label."""
    if OWNER_ID not in (live["metadata"].get("labels") or {}):
        return NOBODY
    return f"Component/{live['metadata']['annotations'][OWNER_ID].rpartition('/')[2]}"


def _version_of(obj: Object) -> str:
    return obj["metadata"].get("annotations", {}).get(VERSION, "")


def _is_cloud_object(live: Object) -> bool:
    return live["apiVersion"].startswith("arubacloud.com/")


def _is_ready(live: Object) -> bool:
    status = live.get("status", {})
    is_current = status.get("observedGeneration") == live["metadata"].get("generation")
    if live["kind"] == "Deployment":
        return is_current and bool(status.get("availableReplicas"))
    if live["kind"] == "Component" or _is_cloud_object(live):
        return is_current and condition(live, "Ready").get("status") == "True"
    return True
