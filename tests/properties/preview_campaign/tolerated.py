"""The differences that do not fail a seed, each with its reason. Keep each condition as narrow as its reason."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import NamedTuple

from tests.properties.preview_campaign.comparison import Difference, Kind
from tests.properties.preview_campaign.history import Action, Step
from tests.properties.preview_campaign.observer import Observer
from tests.properties.preview_campaign.predictions import Prediction
from tests.properties.preview_campaign.repository import (
    CLOUD_KINDS,
    Option,
    Policy,
    Repository,
    key_of,
    name_of,
    with_dependents,
)


class Situation(NamedTuple):
    steps: Sequence[Step]
    """The steps so far, with the current one."""
    unfinished: Sequence[Prediction]
    """The predictions since the system was last at rest, with the current one."""
    objects_at_preview: set[str]
    """The objects that existed when the current step was previewed."""
    observer: Observer


def broken_workload(difference: Difference, situation: Situation) -> bool:
    """No preview can know that the Pods of a manifest will not start. Later plans must say that it is not ready."""
    entries = (item for step in situation.steps for item in (step.repository or {}).items())
    broken = {key_of(entry.kind, name) for name, entry in entries if entry.option is Option.BROKEN}
    written = broken & _announced(situation.unfinished)
    return difference.kind is Kind.NOT_READY and difference.subject in situation.observer.with_owners(written)


def suspension(difference: Difference, situation: Situation) -> bool:
    """A plan shows what happens after a resume, and says so. The step that resumes the object is judged in full."""
    observer = situation.observer
    suspended = set(observer.suspended())
    repository = _last_repository(situation)
    unapplied = {name for name, entry in repository.items() if key_of(entry.kind, name) not in observer.live}
    held = {name for name in unapplied if key_of("Component", repository[name].owner) in suspended}
    users = {key_of(repository[name].kind, name) for name in with_dependents(repository, held)}
    takers = {key for key in observer.unready() for owner in suspended if f"by {owner}." in observer.message(key)}
    waiting = observer.with_owners(suspended | users | takers)
    has_note = "suspended" in difference.prediction.text
    if difference.kind is Kind.WRONG_WAIT and difference.subject in observer.live:
        return has_note and not suspended.isdisjoint(observer.with_owners([difference.subject]))
    return difference.kind is Kind.NOT_READY and difference.subject in waiting and has_note


def drift_of_unchanged_cloud_object(difference: Difference, situation: Situation) -> bool:
    """A plan of Components compares only the changed cloud objects with the cloud, and says so."""
    edited = {step.target for step in situation.steps[-3:] if step.action is Action.CONSOLE_EDIT}
    has_note = "has not compared them with the cloud" in difference.prediction.text
    return difference.kind is Kind.UNEXPECTED_CHANGE and difference.subject in edited and has_note


def wait_for_earlier_commit(difference: Difference, situation: Situation) -> bool:
    """A plan reports an object that is still starting, because it cannot know whether the object will become ready."""
    return difference.kind is Kind.FALSE_ALARM and bool(_announced(situation.unfinished[:-1]))


def unfinished_deletion_of_a_child(difference: Difference, situation: Situation) -> bool:
    """A plan reports a child whose deletion has already begun as an obstacle, and names its data as at risk."""
    return difference.kind is Kind.FALSE_ALARM and " is being deleted" in difference.prediction.text


def deletion_by_earlier_commit(difference: Difference, situation: Situation) -> bool:
    """The operator acts on the earlier commit only after the plan, and deletes an object, or begins to."""
    observer = situation.observer
    remaining = {key for key, obj in observer.live.items() if "deletionTimestamp" not in obj["metadata"]}
    deleting = (_announced(situation.unfinished[:-1]) & situation.objects_at_preview) - remaining
    return difference.kind is Kind.NOT_READY and difference.subject in observer.with_owners(deleting)


def kept_resource_without_an_object(difference: Difference, situation: Situation) -> bool:
    """Only the cloud knows a resource that was kept without its object, and `confirm` has no API key.

    If that resource is inside or uses the one that is deleted, this shows with the request that follows the answer.
    """
    observer = situation.observer
    entries = {name: entry for step in situation.steps for name, entry in (step.repository or {}).items()}
    names = with_dependents(entries, {name_of(difference.subject)}) & entries.keys()
    dependents = {key_of(entries[name].kind, name) for name in names}
    is_refused = any(observer.unready().get(key) in ("DatabasesExist", "DeleteRefused") for key in dependents)
    kept = (key for key in dependents if entries[name_of(key)].policy is Policy.CLOUD_ORPHAN)
    has_lost_object = any(key not in observer.live for key in kept)
    is_unannounced = has_lost_object and "no object manages" not in difference.prediction.text
    # The list of a resource's users may be outdated, so a person can ask for the request anyway.
    is_forced = re.search(r" is used by \S+, which no object manages", difference.prediction.text) is not None
    return difference.kind is Kind.NO_EFFECT and is_refused and (is_unannounced or is_forced)


def answer_during_a_stuck_upgrade(difference: Difference, situation: Situation) -> bool:
    """With a history, data is pruned only after the upgrade has succeeded. The question names what is not ready."""
    is_waiting = "Not removed yet" in situation.observer.message(difference.subject)
    return difference.kind is Kind.NO_EFFECT and is_waiting and " is not ready: " in difference.prediction.text


def data_created_after_the_plan(difference: Difference, situation: Situation) -> bool:
    """The operator creates an object for the earlier commit after the plan of the commit that drops it again."""
    stateful_set = key_of("StatefulSet", name_of(difference.subject).removeprefix("data-").removesuffix("-0"))
    is_announced = not _announced(situation.unfinished[:-1]).isdisjoint((difference.subject, stateful_set))
    is_new = difference.prediction.command == "plan" and difference.subject not in situation.objects_at_preview
    kinds = (Kind.UNNAMED_LOSS, Kind.UNANNOUNCED_QUESTION, Kind.UNPLANNED_OBJECT, Kind.UNEXPECTED_CHANGE)
    return difference.kind in kinds and is_announced and is_new


def deleted_object_without_a_resource(difference: Difference, situation: Situation) -> bool:
    """The plan for the cloud lists changes of resources. An object that waits for a missing reference has none."""
    if difference.kind is not Kind.UNPLANNED_OBJECT or difference.subject not in situation.objects_at_preview:
        return False
    entries = {name: entry for step in situation.steps for name, entry in (step.repository or {}).items()}
    entry = entries.get(name_of(difference.subject))
    needed = (
        {key_of(entries[name].kind, name) for name in entry.needs} if entry and entry.kind in CLOUD_KINDS else set()
    )
    return not needed <= situation.objects_at_preview


TOLERATED = (
    broken_workload,
    suspension,
    drift_of_unchanged_cloud_object,
    wait_for_earlier_commit,
    unfinished_deletion_of_a_child,
    deletion_by_earlier_commit,
    data_created_after_the_plan,
    kept_resource_without_an_object,
    answer_during_a_stuck_upgrade,
    deleted_object_without_a_resource,
)


def find_tolerance(difference: Difference, situation: Situation) -> str | None:
    return next((applies.__name__ for applies in TOLERATED if applies(difference, situation)), None)


def _last_repository(situation: Situation) -> Repository:
    return next((step.repository for step in reversed(situation.steps) if step.repository is not None), {})


def _announced(predictions: Sequence[Prediction]) -> set[str]:
    return {key for prediction in predictions for key in prediction.subjects or ()}
