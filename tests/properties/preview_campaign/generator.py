"""Draws the history of a seed: a first commit, a few episodes, and perhaps the deletion of everything."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TypeVar

from hooks.common.clock import Random, seeded_random
from tests.properties.driver.questions import DEFAULT_SETTINGS_SHARE
from tests.properties.preview_campaign.edits import COMPONENT_POLICIES, Editor
from tests.properties.preview_campaign.history import WITHDRAWAL, Action, Answer, Delivery, History, LateData, Step
from tests.properties.preview_campaign.repository import ROOT, Policy, key_of

T = TypeVar("T")
DELIVERIES = {Delivery.GIT: 55, Delivery.DEPLOY: 30, Delivery.KUBECTL: 15}
EDITS = {
    Editor.add: 3,
    Editor.add_child: 2,
    Editor.add_broken_workload: 1,
    Editor.edit: 2,
    Editor.change_policy: 2,
    Editor.drop: 8,
    Editor.drop_child: 7,
    Editor.rename: 2,
    Editor.rename_child: 1,
    Editor.move: 4,
    Editor.split: 2,
    Editor.merge: 2,
    Editor.change_nothing: 1,
}
ANSWERS = {Answer.YES: 70, Answer.KEEP: 15, Answer.NONE: 15}
LATE_DATA = {LateData.NEVER: 55, LateData.AFTER_DRY_RUN: 15, LateData.BEFORE_WRITE: 30}
PAUSES = (0.0, 0.5, 2.0, 6.0)
"""Seconds between two commits that do not wait for the system."""
OUTAGE_TIME = 20.0


def draw_history(seed: int) -> History:
    return _Generator(seeded_random(seed), seeded_random(f"consents {seed}")).draw()


class _Generator:
    """Each episode adds its steps, or none if the repository lacks what it needs."""

    def __init__(self, rng: Random, consents: Random) -> None:
        """`consents` draws who is asked, so that those choices do not change the steps."""
        self._rng = rng
        self._consents = consents
        self._delivery = self._choose(DELIVERIES)
        self._has_components = self._delivery is not Delivery.KUBECTL
        has_cloud = not self._has_components or rng.random() < 0.4
        self._editor = Editor(rng, consents, has_cloud=has_cloud, has_components=self._has_components)
        self._steps: list[Step] = []

    def draw(self) -> History:
        rng = self._rng
        default_policy = rng.choice(COMPONENT_POLICIES)
        if self._consents.random() < DEFAULT_SETTINGS_SHARE:
            default_policy = Policy.NONE
        is_applied_by_flux = self._delivery is not Delivery.DEPLOY and self._consents.random() < 0.5
        root_policy = rng.choice(COMPONENT_POLICIES) if self._has_components and rng.random() < 0.3 else Policy.NONE
        self._add_first_commit()
        episodes = {
            self._commit: 12,
            self._revert: 2,
            self._drop_data_in_use: 5,
            self._hurry: 3,
            self._outage: 2,
            self._withdraw: 2,
            self._drop_beside_failure: 3,
            self._suspend: 3,
            self._edit_in_console: 2,
            self._roll_back: 3,
        }
        length = len(self._steps) + rng.randint(2, 4)
        while len(self._steps) < length:
            self._choose(episodes)()
        # No command previews the deletion of a root in Git, unless it asks.
        policy = root_policy or default_policy
        asks = policy is Policy.CONFIRM_DELETION or (is_applied_by_flux and not (policy or self._editor.has_consents))
        has_preview = self._delivery is not Delivery.GIT or asks
        if has_preview and rng.random() < 0.7:
            self._add_step(Action.DELETE)
        replicas = 2 if rng.random() < 0.2 else 1
        is_member = rng.random() < 0.2
        steps = tuple(self._steps)
        return History(self._delivery, steps, default_policy, root_policy, replicas, is_member, is_applied_by_flux)

    def _add_first_commit(self) -> None:
        for _ in range(self._rng.randint(1, 2) if self._has_components else 3):
            self._editor.add(ROOT)
        for _ in range(self._rng.choice((0, 1, 2, 2, 3))):
            self._editor.add_child()
        self._add_commit("first")
        for name in self._editor.named("BackupSchedule"):
            self._add_step(Action.BACKUP, key_of("BackupSchedule", name))

    def _commit(self, pause: float | None = None) -> None:
        summaries = [self._edit() for _ in range(1 if self._rng.random() < 0.75 else 2)]
        self._add_commit("; ".join(summaries), pause)

    def _revert(self) -> None:
        commits = [step.repository for step in self._steps if step.repository is not None]
        if len(commits) > 1:
            self._editor.revert(commits[-2])
            self._add_commit("revert")

    def _drop_data_in_use(self) -> None:
        if not (summary := self._editor.drop_data_in_use()):
            return
        self._add_commit(summary)
        if self._rng.random() < 0.7:
            self._add_commit(self._editor.release_dropped_data())

    def _drop_beside_failure(self) -> None:
        if summary := self._editor.add_stuck_address() or self._editor.add_broken_workload():
            self._add_commit(summary)
            self._add_commit(self._editor.drop() or self._edit())

    def _hurry(self) -> None:
        self._commit(self._rng.choice(PAUSES))
        self._rng.choice((self._commit, self._revert))()

    def _outage(self) -> None:
        """An outage begins just before or after a commit, and the user makes another commit before it ends."""
        actions = [Action.OPERATOR_OUTAGE] if self._has_components else []
        if self._editor.named("Project"):
            actions += [Action.CLOUD_OUTAGE] * 3
        if self._rng.random() < 0.5:
            self._add_step(self._rng.choice(actions), pause=0.0)
            self._commit(pause=OUTAGE_TIME)
        else:
            self._commit(pause=0.0)
            self._add_step(self._rng.choice(actions), pause=OUTAGE_TIME)
        self._rng.choice((self._commit, self._revert))()

    def _withdraw(self) -> None:
        """During an outage of the cloud, two commits add objects, and a third one takes back the second."""
        if not (self._has_components and self._editor.named("Project")):  # the plan for kubectl needs the cloud
            return
        self._add_step(Action.CLOUD_OUTAGE, pause=0.0)
        self._add_commit(self._editor.add_to_cloud(), OUTAGE_TIME)
        kept = dict(self._editor.repository)
        self._add_commit(self._editor.add_to_cloud(), OUTAGE_TIME)
        self._editor.revert(kept)
        self._add_commit(WITHDRAWAL, OUTAGE_TIME)
        self._add_commit("nothing")

    def _suspend(self) -> None:
        targets = self._keys("Component", "Project", "BlockStorage", "SecurityRule")
        if self._has_components:
            targets.append(key_of("Component", ROOT))
        target = self._rng.choice(targets)
        self._add_step(Action.SUSPEND, target)
        if target in self._keys("BlockStorage", "SecurityRule") and self._rng.random() < 0.5:
            self._add_step(Action.CONSOLE_EDIT, target, pause=0.0)
        else:
            self._commit()
        self._add_step(Action.RESUME, target)

    def _edit_in_console(self) -> None:
        if targets := self._keys("BlockStorage", "SecurityRule"):
            self._add_step(Action.CONSOLE_EDIT, self._rng.choice(targets), pause=0.0)
            self._add_commit(self._edit() if self._rng.random() < 0.5 else "nothing")

    def _roll_back(self) -> None:
        """Rolls back a commit that has added something, so that the rollback has something to delete."""
        if not self._has_components:
            return
        component = self._rng.choice([ROOT, ROOT, *self._editor.named("Component")])
        summaries = [self._editor.add(component)]
        if self._rng.random() < 0.5:
            summaries.append(self._edit())
        self._add_commit("; ".join(summaries))
        self._add_step(Action.ROLLBACK, key_of("Component", component))

    def _edit(self) -> str:
        while not (summary := self._choose(EDITS)(self._editor)):
            pass
        return summary

    def _add_commit(self, summary: str, pause: float | None = None) -> None:
        self._add_step(Action.COMMIT, summary, pause)
        self._steps[-1] = self._steps[-1]._replace(repository=dict(self._editor.repository))

    def _add_step(self, action: Action, target: str = "", pause: float | None = None) -> None:
        self._steps.append(Step(action, target, None, pause, self._choose(ANSWERS), self._choose(LATE_DATA)))

    def _keys(self, *kinds: str) -> list[str]:
        return [key_of(self._editor.repository[name].kind, name) for name in self._editor.named(*kinds)]

    def _choose(self, weights: Mapping[T, int]) -> T:
        return self._rng.choices(list(weights), list(weights.values()))[0]
