"""The differences that do not fail a seed, each with its reason. Keep each condition as narrow as its reason."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from tests.properties.preview_campaign.comparison import Difference, Kind
from tests.properties.preview_campaign.history import Action, Step
from tests.properties.preview_campaign.observer import Observer
from tests.properties.preview_campaign.predictions import Prediction
from tests.properties.preview_campaign.repository import Option, Repository, key_of, kind_of, name_of, with_contents


class Situation(NamedTuple):
    steps: Sequence[Step]
    """The steps so far, with the current one."""
    repository: Repository
    unfinished: Sequence[Prediction]
    observer: Observer


def broken_workload(difference: Difference, situation: Situation) -> bool:
    """No preview can know that the Pods of a new manifest will not start. Later plans must say that it is not ready."""
    repository = situation.repository
    contents = with_contents(repository, {name_of(difference.subject)}) & repository.keys()
    broken = {key_of("Deployment", name) for name in contents if repository[name].option is Option.BROKEN}
    is_written = any(broken & (prediction.subjects or set()) for prediction in situation.unfinished)
    return difference.kind is Kind.NOT_READY and is_written


def suspended_object(difference: Difference, situation: Situation) -> bool:
    """A plan shows what a suspended object does when it is resumed. The step that resumes it is judged in full."""
    return difference.kind is Kind.NOT_READY and difference.subject in situation.observer.suspended()


def cloud_question(difference: Difference, situation: Situation) -> bool:
    """The plan for the cloud shows a deletion as if it were confirmed. The Aruba operator may still ask first."""
    observer = situation.observer
    is_asking = any(kind_of(key) != "Component" for key in observer.questions())
    is_deleting = "deletionTimestamp" in observer.live.get(difference.subject, {}).get("metadata", {})
    return difference.kind is Kind.NOT_READY and is_asking and is_deleting


def unchanged_cloud_object(difference: Difference, situation: Situation) -> bool:
    """A plan of Components reads only the cloud resources whose manifests change, so it misses drift of the others."""
    edited = {step.target for step in situation.steps[-3:] if step.action is Action.CONSOLE_EDIT}
    has_note = "has not compared them with the cloud" in difference.prediction.text
    return difference.kind is Kind.UNEXPECTED_CHANGE and difference.subject in edited and has_note


TOLERATED = (broken_workload, suspended_object, cloud_question, unchanged_cloud_object)


def find_tolerance(difference: Difference, situation: Situation) -> str | None:
    return next((applies.__name__ for applies in TOLERATED if applies(difference, situation)), None)
