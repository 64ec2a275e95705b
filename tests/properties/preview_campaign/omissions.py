"""The variant `omissions`: the seeds of `previews`, while `confirm` omits data from its lists at random.

The operators must then ask again. Only the loss of data that no list has named fails a seed.
"""

from __future__ import annotations

from contextlib import ExitStack
from functools import partial
from typing import Any

from hooks.cli.commands.confirm.losses import Losses
from hooks.cli.objects.views import ObjectView
from hooks.common.clock import seeded_random
from tests.properties.driver.planted import plant, wrong_result
from tests.properties.driver.result import Result
from tests.properties.preview_campaign import seeds
from tests.properties.preview_campaign.comparison import Kind
from tests.properties.preview_campaign.generator import draw_history
from tests.properties.preview_campaign.history import Answer
from tests.properties.preview_campaign.repository import Policy

LISTS = ("cli.commands.confirm.component:find_component_losses", "cli.commands.confirm.cloud:find_cloud_losses")
OMITTED_SHARE = 0.4
_NOT_JUDGED = tuple(kind for kind in Kind if kind is not Kind.UNNAMED_LOSS)


async def run_seed(seed: int) -> Result:
    """Every deletion of data needs a confirmation, unless a Component has its own policy, and the user gives it."""
    history = draw_history(seed)
    steps = tuple(step._replace(answer=Answer.YES) for step in history.steps)
    history = history._replace(steps=steps, default_policy=Policy.CONFIRM_DELETION)
    if history.root_policy is Policy.AUTOMATIC:
        history = history._replace(root_policy=Policy.NONE)
    omitted: set[str] = set()
    with ExitStack() as stack:
        for target in LISTS:
            stack.enter_context(plant(target, wrong_result(partial(_omit, seed, omitted))))
        result = await seeds.run_seed(seed, history)
    result.counts["omitted from a list"] = len(omitted)
    result.problems = [text for text in result.problems if not any(kind in text for kind in _NOT_JUDGED)]
    return result


def _omit(seed: int, omitted: set[str], losses: Losses, _reader: Any, target: ObjectView, *_: Any) -> Losses:
    """The choice changes only with an answer, because `confirm` refuses a list that changes while it runs."""
    shown = []
    for item in losses.lost:
        rng = seeded_random(f"{seed} {item.identity} {sorted(target.annotations.items())}")
        if rng.random() < OMITTED_SHARE:
            omitted.add(str(item.identity))
        else:
            shown.append(item)
    return losses._replace(lost=tuple(shown))
