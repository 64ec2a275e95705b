"""Runs one seed in virtual time."""

from __future__ import annotations

import io
from contextlib import redirect_stdout

from tests.properties.driver.result import Result, ViolationError
from tests.properties.preview_campaign.environment import simulated_environment
from tests.properties.preview_campaign.gates.seeds import run_seed as run_gate_seed
from tests.properties.preview_campaign.generator import draw_history
from tests.properties.preview_campaign.history import History
from tests.properties.preview_campaign.user import run_history

SEEDS_FOR_A_REAL_CLUSTER = (113, 58, 33)
"""Short histories that destroy data. They have no outage or edit in the console, which would take minutes."""
GATE_INTERVAL = 5
"""Every fifth seed first plays a history with a gate. `OPERATOR=gates` plays only those."""


async def run_seed(seed: int, history: History | None = None) -> Result:
    if history is None and seed % GATE_INTERVAL == 0 and (gated := await run_gate_seed(seed)).problems:
        return gated
    history = history or draw_history(seed)
    result = Result(seed, history.summary, timeline=[str(history)])
    async with simulated_environment(history, result) as env:
        try:
            with redirect_stdout(io.StringIO()):  # for `deploy`
                await run_history(env, history, result)
        except ViolationError as error:
            result.problems.append(str(error))
    result.statistics = f"{len(history.steps)} steps"
    return result
