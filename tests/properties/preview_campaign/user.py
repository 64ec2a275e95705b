"""Runs a history: previews each step, takes it, answers the questions, and reports the differences."""

from __future__ import annotations

import json
from collections.abc import Iterable

from tests.properties.driver.result import Result, ViolationError
from tests.properties.preview_campaign.comparison import Comparison, Difference, Kind
from tests.properties.preview_campaign.consents import has_consent
from tests.properties.preview_campaign.delivery import GitDelivery, KubectlDelivery
from tests.properties.preview_campaign.disturbances import Disturbances
from tests.properties.preview_campaign.environment import Environment
from tests.properties.preview_campaign.history import Action, Answer, Delivery, History, LateData, Step
from tests.properties.preview_campaign.manifests import Manifests
from tests.properties.preview_campaign.observer import Effects
from tests.properties.preview_campaign.predictions import (
    NoPlanError,
    Prediction,
    read_confirmation,
    read_keeping,
    read_rollback,
)
from tests.properties.preview_campaign.removals import check_removals
from tests.properties.preview_campaign.repository import ROOT, Repository, key_of, kind_of, name_of
from tests.properties.preview_campaign.tolerated import Situation, find_tolerance
from tests.support.types import Object

MAX_QUESTIONS = 12
"""The user answers at most this many questions after one step."""
MAX_UNREST = 3600.0
_DISTURBING = (Action.CLOUD_OUTAGE, Action.OPERATOR_OUTAGE, Action.CONSOLE_EDIT)


async def run_history(env: Environment, history: History, result: Result) -> None:
    project = await env.system.admin("POST", "resources", {"kind": "Project", "name": "old"}) if env.system else {}
    is_kubectl = history.delivery is Delivery.KUBECTL
    top_owner = ROOT if is_kubectl else ""
    manifests = Manifests(project.get("id", ""), history.has_rollback, history.is_applied_by_flux, top_owner)
    delivery = KubectlDelivery(env, manifests) if is_kubectl else GitDelivery(env, history, manifests)
    user = PreviewingUser(env, history, delivery, result)
    await user.start()
    for step in history.steps:
        await user.take(step)


class PreviewingUser:
    def __init__(
        self, env: Environment, history: History, delivery: GitDelivery | KubectlDelivery, result: Result
    ) -> None:
        self._env = env
        self._history = history
        self._observer = env.observer
        self._delivery = delivery
        self._result = result
        self._comparison = Comparison(env.observer)
        self._disturbances = Disturbances(env)
        self._steps: list[Step] = []
        self._repository: Repository = {}
        self._objects_at_preview: set[str] = set()
        self._confirmed: set[str] = set()
        self._is_disturbed = False
        self._has_destroyed = False

    async def start(self) -> None:
        await self._delivery.start()
        await self._wait_for_rest()

    async def take(self, step: Step) -> None:
        self._result.log(f"STEP {step}")
        self._steps.append(step)
        self._is_disturbed |= step.action in _DISTURBING
        self._has_destroyed = False
        self._objects_at_preview = set(self._observer.live)
        asking = set(self._observer.questions())
        prediction = await self._preview_and_act(step)
        if prediction is None:
            self._result.log("skipped")
            prediction = self._expect(Prediction(step.action))
        else:
            self._result.counts[f"steps: {step.action}"] += 1
        if step.pause is None:
            await self._finish(step, prediction, asking)
        else:
            await self._env.admin.clock.sleep(step.pause)
            self._compare_losses(prediction, await self._take_effects())
            self._result.counts["steps: without rest"] += step.action is Action.COMMIT
        self._result.counts["steps that destroyed data"] += self._has_destroyed

    async def _preview_and_act(self, step: Step) -> Prediction | None:
        """Returns None if the step is not possible, or if its preview refuses it."""
        match step.action:
            case Action.COMMIT:
                return await self._commit(step.repository)
            case Action.DELETE:
                return await self._delete()
            case _ if step.target and step.target not in self._observer.live:
                return None
            case Action.ROLLBACK:
                return await self._roll_back(step.target)
            case Action.RESUME:
                return await self._resume(step.target)
        await self._act_without_preview(step)
        return self._expect(Prediction(step.action))

    async def _act_without_preview(self, step: Step) -> None:
        match step.action:
            case Action.CLOUD_OUTAGE:
                await self._disturbances.stop_cloud()
            case Action.OPERATOR_OUTAGE:
                self._disturbances.stop_operator()
            case Action.SUSPEND:
                await self._env.commands.run(f"aruba suspend {_argument(step.target)} --timeout=5s")
            case Action.CONSOLE_EDIT:
                await self._disturbances.edit_in_console(step.target)
            case Action.BACKUP:
                request = {"arubacloud.com/run-at": str(len(self._steps))}
                await self._env.admin.annotate(kind_of(step.target), name_of(step.target), request)

    async def _commit(self, repository: Repository) -> Prediction:
        prediction = self._expect(await self._plan(repository))
        await self._delivery.commit(repository)
        self._repository = repository
        return prediction

    async def _plan(self, repository: Repository) -> Prediction:
        """Without Components, a plan needs the cloud. The user then waits for the end of the outage."""
        try:
            return await self._delivery.plan(repository)
        except NoPlanError as error:
            self._result.log(str(error))
        await self._disturbances.end_outages()
        return await self._delivery.plan(repository)

    async def _delete(self) -> Prediction | None:
        prediction = await self._delivery.preview_deletion()
        if prediction:
            await self._delivery.delete(self._expect(prediction))
            self._repository = {}
        return prediction

    async def _roll_back(self, key: str) -> Prediction | None:
        output = await self._env.commands.run(f"component rollback {name_of(key)} --dry-run")
        if output.code:
            self._result.log(f"refused: {output.stderr}")
            return None
        prediction = self._expect(read_rollback(output.stdout))
        await self._env.commands.run(f"component rollback {name_of(key)} --no-wait")
        return prediction

    async def _resume(self, key: str) -> Prediction:
        """The plan of the unchanged repository must show what the resumed object does."""
        prediction = self._expect(await self._delivery.plan(self._repository))
        await self._env.commands.run(f"aruba resume {_argument(key)} --timeout=1s")
        return prediction

    async def _finish(self, step: Step, prediction: Prediction, asked_before: set[str]) -> None:
        effects = await self._wait_for_rest()
        if step.action is Action.COMMIT and len(self._steps) > 1 and not self._history.default_policy:
            self._result.counts["default settings: later commits"] += 1
            has_asked = not asked_before.issuperset(self._observer.questions())
            self._result.counts["default settings: later commits that asked"] += has_asked
        self._compare_losses(prediction, effects)
        self._report(self._comparison.compare_changes(prediction, effects))
        self._report(self._comparison.compare_waits(prediction, effects))
        if step.action is Action.ROLLBACK:
            self._report(self._comparison.compare_rollback(prediction, step.target))
        else:
            self._report(self._comparison.compare_readiness(prediction, self._repository))
        if step.answer is not Answer.NONE:
            await self._answer_questions(step, prediction)
        self._report(self._comparison.finish_step())

    async def _answer_questions(self, step: Step, plan: Prediction) -> None:
        declined: set[str] = set()
        late_data = step.late_data
        for _ in range(MAX_QUESTIONS):
            key = next((key for key in await self._list_waiting() if key not in declined), None)
            if key is None:
                return
            if not await self._answer(key, step.answer, late_data, plan):
                declined.add(key)
            late_data = LateData.NEVER

    async def _answer(self, key: str, answer: Answer, late_data: LateData, plan: Prediction) -> bool:
        """Returns whether the answer was accepted, and had an effect."""
        reviews = await self._confirm(f"{_argument(key)} --dry-run")
        if not reviews:
            return False
        question = read_confirmation(reviews[0])
        is_other_component = plan.command == "rollback" and key != self._steps[-1].target  # it may have asked before
        if not (reviews[0]["obstacle"] or is_other_component):
            self._report(self._comparison.compare_question(plan, question, self._disturbances.late_data))
        keeps = answer is Answer.KEEP and reviews[0]["canKeep"]
        message = self._observer.message(key)

        async def add_data(*_write: object) -> None:
            self._env.commands.before_write = None
            if added := await self._disturbances.add_data(question.losses):
                self._result.log(f"somebody adds {added}")
                self._result.counts["steps: new data before an answer"] += 1
                self._compare_losses(plan, await self._take_effects())

        if late_data is LateData.AFTER_DRY_RUN:
            await add_data()
        elif late_data is LateData.BEFORE_WRITE:
            self._env.commands.before_write = add_data
        reviews = await self._confirm(f"{_argument(key)} {'--keep' if keeps else '--yes'}")
        self._env.commands.before_write = None
        if not reviews:
            self._result.counts["answers: refused"] += 1
            return False
        self._result.counts["answers: keep" if keeps else "answers: yes"] += 1
        prediction = read_keeping(reviews[0]) if keeps else read_confirmation(reviews[0])
        self._log_prediction(prediction)
        self._comparison.expect_answer(prediction)
        self._confirmed |= set() if keeps else prediction.losses
        self._result.counts["answers: yes, with nothing to lose"] += not (keeps or prediction.losses)
        effects = await self._wait_for_rest()
        self._compare_losses(prediction, effects)
        is_released = keeps and message != self._observer.message(key)
        if effects.subjects or is_released or await self._has_progressed(key, prediction):
            return True
        self._report([Difference(Kind.NO_EFFECT, key, prediction)])
        return False

    async def _has_progressed(self, key: str, answered: Prediction) -> bool:
        """Whether an answer without deletions has ended an obstacle, or has led to a question about more data."""
        if not answered.losses:
            return self._observer.unready().get(key) in (None, "RolledBack")
        for other in await self._list_waiting():
            for review in await self._confirm(f"{_argument(other)} --dry-run"):
                losses = read_confirmation(review).losses
                is_new = other != key or losses - answered.losses
                if losses and is_new and not review["obstacle"]:
                    return True
        return False

    async def _list_waiting(self) -> list[str]:
        return [key_of(item["kind"], item["name"]) for item in await self._confirm("")]

    async def _confirm(self, arguments: str) -> list[Object]:
        """Returns what `confirm` lists, or nothing if it fails."""
        output = await self._env.commands.run(f"aruba confirm -o json {arguments}")
        if output.code:
            self._result.log(f"confirm {arguments} fails: {output.stderr.strip()}")
            return []
        return json.loads(output.stdout)["waiting"]

    async def _wait_for_rest(self) -> Effects:
        """Ends all outages, and returns what has happened when nothing changes any more."""
        await self._disturbances.end_outages()
        clock = self._env.admin.clock
        start = clock.monotonic()
        while (remaining := max(start, self._observer.last_change) + self._quiet_period() - clock.monotonic()) > 0:
            if clock.monotonic() > start + MAX_UNREST:
                raise ViolationError(f"the system does not come to rest: {self._observer.unready()}")
            await clock.sleep(min(remaining + 0.01, self._env.patience.ready))
        self._is_disturbed = False
        effects = await self._take_effects()
        for key, reason in self._observer.unready().items():
            self._result.log(f"  {key} is {reason}: {self._observer.message(key)}")
        return effects

    def _quiet_period(self) -> float:
        patience = self._env.patience
        if self._is_disturbed:
            return patience.disturbed
        return patience.waiting if self._observer.unready() else patience.ready

    async def _take_effects(self) -> Effects:
        effects = await self._observer.take_effects()
        self._result.log(f"happened: {effects}")
        return effects

    def _expect(self, prediction: Prediction) -> Prediction:
        self._log_prediction(prediction)
        self._comparison.expect(prediction)
        return prediction

    def _log_prediction(self, prediction: Prediction) -> None:
        self._result.log("\n           ".join([str(prediction), *prediction.text.splitlines()]))

    def _compare_losses(self, prediction: Prediction, effects: Effects) -> None:
        self._has_destroyed |= bool(effects.destroyed)
        self._report(self._comparison.compare_losses(prediction, effects))
        for key in sorted(effects.destroyed):
            is_confirmed = not self._confirmed.isdisjoint(self._observer.other_names(key))
            if not (is_confirmed or has_consent(self._history, self._steps, key)):
                self._report([Difference(Kind.WITHOUT_CONSENT, key, prediction)])
        # The steps since the last rest, with the commit that was applied then.
        recent = self._steps[-len(self._comparison.unfinished) :]
        earlier = [step for step in self._steps[: -len(recent)] if step.action is Action.COMMIT]
        self._report(check_removals([*earlier[-1:], *recent], prediction, effects))

    def _report(self, differences: Iterable[Difference]) -> None:
        situation = Situation(self._steps, self._comparison.unfinished, self._objects_at_preview, self._observer)
        for difference in differences:
            if tolerance := find_tolerance(difference, situation):
                self._result.log(f"tolerated ({tolerance}): {difference}")
                self._result.counts[f"tolerated: {tolerance}"] += 1
            else:
                self._result.log(f"DIFFERENCE {difference}")
                self._result.problems.append(f"step {len(self._steps)}: {difference}")


def _argument(key: str) -> str:
    return f"{kind_of(key).lower()}/{name_of(key)}"
