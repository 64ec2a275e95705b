"""Runs one history with a gate in virtual time."""

from __future__ import annotations

from hooks.common.clock import Random, seeded_random
from tests.properties.driver.result import Result, ViolationError
from tests.properties.preview_campaign.environment import Environment, simulated_environment
from tests.properties.preview_campaign.gates.family.repository import draw_shape
from tests.properties.preview_campaign.gates.family.user import FamilyUser
from tests.properties.preview_campaign.gates.repository import Shape
from tests.properties.preview_campaign.gates.user import GateUser
from tests.properties.preview_campaign.gates.windows import WINDOWS
from tests.properties.preview_campaign.history import Delivery, History

RULES = ({"approval": True}, {"approval": True}, {"windows": WINDOWS}, {"approval": True, "windows": WINDOWS})


async def run_seed(seed: int) -> Result:
    """The seeds 1 and 2 have one gated chart, 3 and 4 have a family, and so on."""
    has_family = seed % 4 in (3, 0)
    result = Result(seed)
    history = History(Delivery.GIT, (), replicas=1 if has_family else 2)
    async with simulated_environment(history, result) as env:
        try:
            await (_run_family if has_family else _run_chart)(env, seeded_random(seed), result)
        except ViolationError as error:
            result.problems.append(str(error))
        result.problems += env.replicas.problems()
    return result


async def _run_chart(env: Environment, rng: Random, result: Result) -> None:
    rules = rng.choice(RULES)
    shape = Shape(*(rng.random() < 0.35 for _ in Shape._fields))
    has_inputs = rng.random() < 0.35
    steps = rng.randint(1, 4) if has_inputs else rng.randint(4, 9)
    result.name = f"gate with {' and '.join(rules)}, {shape}"
    result.statistics = f"{steps} steps"
    await GateUser(env, rules, shape, rng, result).run(steps, has_inputs=has_inputs)


async def _run_family(env: Environment, rng: Random, result: Result) -> None:
    shape = draw_shape(rng)
    steps = rng.randint(2, 4)
    result.name = f"family with {shape}"
    result.statistics = f"{steps} steps"
    await FamilyUser(env, shape, rng, result).run(steps)
