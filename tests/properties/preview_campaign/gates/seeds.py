"""Runs one history with a gate in virtual time, on two replicas."""

from __future__ import annotations

from hooks.common.clock import seeded_random
from tests.properties.driver.result import Result, ViolationError
from tests.properties.preview_campaign.environment import simulated_environment
from tests.properties.preview_campaign.gates.judge import WINDOWS, Judge
from tests.properties.preview_campaign.gates.repository import Shape
from tests.properties.preview_campaign.gates.user import GateUser
from tests.properties.preview_campaign.history import Delivery, History

RULES = ({"approval": True}, {"approval": True}, {"windows": WINDOWS}, {"approval": True, "windows": WINDOWS})


async def run_seed(seed: int) -> Result:
    rng = seeded_random(seed)
    rules = rng.choice(RULES)
    shape = Shape(*(rng.random() < 0.5 for _ in Shape._fields))
    result = Result(seed, f"gate with {' and '.join(rules)}, {shape}")
    steps = rng.randint(6, 16)
    async with simulated_environment(History(Delivery.GIT, (), replicas=2), result) as env:
        judge = Judge(env.admin.clock, result, rules)
        env.watch(judge.record)
        try:
            await GateUser(env, judge, shape, rng, result).run(steps)
        except ViolationError as error:
            result.problems.append(str(error))
        result.problems += env.replicas.problems()
    result.statistics = f"{steps} steps"
    return result
