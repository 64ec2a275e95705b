"""Compares what the previews have said with what has happened."""

from __future__ import annotations

from collections.abc import Iterator
from enum import StrEnum
from typing import NamedTuple

from tests.properties.preview_campaign.observer import Effects, Observer
from tests.properties.preview_campaign.predictions import Prediction
from tests.properties.preview_campaign.repository import ROOT, Repository, key_of, kind_of, name_of


class Kind(StrEnum):
    """The classes of differences."""

    UNNAMED_LOSS = "destroyed but not named"
    SURVIVAL = "named but not destroyed"
    UNANNOUNCED_QUESTION = "asked about but not announced"
    NO_EFFECT = "answered without effect"
    UNEXPECTED_CHANGE = "changed despite no changes"
    UNPLANNED_OBJECT = "created or deleted but not planned"
    NOT_READY = "not Ready as predicted"
    FALSE_ALARM = "Ready against the prediction"
    WRONG_WAIT = "pruned or kept against the prediction"
    LOST_IN_MOVE = "moved but deleted"
    WITHOUT_CONSENT = "destroyed without a consent"
    WITHDRAWN = "withdrawn but created"


class Difference(NamedTuple):
    kind: Kind
    subject: str
    prediction: Prediction

    def __str__(self) -> str:
        return f"{self.prediction.command}: {self.kind}: {self.subject}"


class Comparison:
    """Tell it each prediction that the user acts on. It keeps those that can still come true."""

    def __init__(self, observer: Observer) -> None:
        self.unfinished: list[Prediction] = []
        """The predictions of the current step, and of the earlier ones since the system was last at rest."""
        self._observer = observer
        self._consents: list[Prediction] = []
        """The lists that the user has agreed to, until nothing waits any more."""
        self._promised: dict[str, Prediction] = {}
        """The existing data that the current step has named as certain to be destroyed."""

    def expect(self, prediction: Prediction) -> None:
        """Begins a step. It may take back what an earlier step has promised."""
        self.unfinished.append(prediction)
        self._promised = {}
        self._promise(prediction)

    def expect_answer(self, prediction: Prediction) -> None:
        if prediction.command == "keep":
            self._promised = {}
        self._consents.append(prediction)
        self._promise(prediction)

    def compare_losses(self, prediction: Prediction, effects: Effects) -> Iterator[Difference]:
        named = set().union(*(other.losses for other in (*self.unfinished, *self._consents)))
        for key in sorted(effects.destroyed):
            names = self._observer.other_names(key)
            if names.isdisjoint(named) or not names.isdisjoint(prediction.kept):
                yield Difference(Kind.UNNAMED_LOSS, key, prediction)
            for name in names:
                self._promised.pop(name, None)

    def compare_changes(self, prediction: Prediction, effects: Effects) -> Iterator[Difference]:
        """What an unfinished earlier step has announced needs no second announcement."""
        announced = set().union(*(other.subjects or () for other in self.unfinished))
        announced |= set().union(*(other.losses for other in (*self.unfinished, *self._consents)))
        announced = set().union(*map(self._observer.other_names, announced))
        if prediction.says_no_changes:
            for key in sorted(effects.subjects - announced):
                yield Difference(Kind.UNEXPECTED_CHANGE, key, prediction)
        elif prediction.subjects is not None and prediction.says_ready:
            for key in sorted((effects.created | effects.deleted) - announced):
                yield Difference(Kind.UNPLANNED_OBJECT, key, prediction)

    def compare_waits(self, prediction: Prediction, effects: Effects) -> Iterator[Difference]:
        """An object that was still starting for an earlier step may become ready, which ends the waits.

        The objects of a child Component wait with that child.
        """
        waiting = {key for key, waits in prediction.waits_of_deletions.items() if waits}
        for key in sorted(prediction.waits_of_deletions) if len(self.unfinished) == 1 else ():
            waits = not waiting.isdisjoint(self._observer.with_owners([key]))
            if waits == (key in effects.deleted or key not in self._observer.live):
                yield Difference(Kind.WRONG_WAIT, key, prediction)

    def compare_readiness(self, prediction: Prediction, repository: Repository) -> Iterator[Difference]:
        """A plan speaks for the objects of the repository, and for the cloud objects that it deletes."""
        observer = self._observer
        missing = [key for name, entry in repository.items() if (key := key_of(entry.kind, name)) not in observer.live]
        if prediction.says_ready is False and not (observer.is_waiting() or missing):
            yield Difference(Kind.FALSE_ALARM, "everything", prediction)
        if not prediction.says_ready:
            return
        for key in sorted(observer.unready().keys() - self._awaiting_answer(prediction)):
            is_deleted = kind_of(key) != "Component" and key in (prediction.subjects or ())
            if is_deleted or name_of(key) in (ROOT, *repository):
                yield Difference(Kind.NOT_READY, key, prediction)
        for key in () if observer.is_waiting() else missing:
            if key not in prediction.losses:  # it may be deleted with its owner
                yield Difference(Kind.NOT_READY, key, prediction)

    def compare_rollback(self, prediction: Prediction, component: str) -> Iterator[Difference]:
        is_finished = self._observer.unready().get(component) == "RolledBack"
        if prediction.says_ready and not is_finished and component not in self._awaiting_answer(prediction):
            yield Difference(Kind.NOT_READY, component, prediction)

    def compare_question(self, plan: Prediction, question: Prediction, late_data: set[str]) -> Iterator[Difference]:
        """A plan that succeeds must name all data that a confirmation then destroys, except the `late_data`."""
        listed = question.certain & self._observer.existing_data()
        for key in sorted(listed - plan.losses - plan.held - late_data) if plan.says_ready else ():
            yield Difference(Kind.UNANNOUNCED_QUESTION, key, plan)

    def finish_step(self) -> Iterator[Difference]:
        """Call it when the system is at rest, and the user has answered."""
        if not self._observer.is_waiting():
            for key, prediction in sorted(self._promised.items()):
                yield Difference(Kind.SURVIVAL, key, prediction)
            self._consents = []
        self.unfinished = []
        self._promised = {}

    def _awaiting_answer(self, prediction: Prediction) -> set[str]:
        """Returns the objects that wait for a question which the plan has announced, if somebody really asks."""
        return self._observer.with_owners(prediction.after_confirmation) if self._observer.questions() else set()

    def _promise(self, prediction: Prediction) -> None:
        for key in prediction.certain & self._observer.existing_data():
            self._promised[key] = prediction
