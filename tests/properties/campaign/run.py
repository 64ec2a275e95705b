"""Runs one seed of the campaign of an operator."""

from __future__ import annotations

import asyncio
import logging

from tests.properties import component_campaign
from tests.properties.campaign.result import Result
from tests.properties.campaign.trial import trial
from tests.support.time import virtual_loop

TRIALS = {"aruba": trial, "component": component_campaign.trial}


def run(operator: str, seed: int) -> Result:
    """Runs one trial on its own event loop, in virtual time. Hides Metacontroller's messages about lost watches."""
    logging.getLogger("hooks.local").setLevel(logging.ERROR)
    with asyncio.Runner(loop_factory=virtual_loop) as runner:
        return runner.run(TRIALS[operator](seed))
