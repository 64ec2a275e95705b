"""Runs one seed of the campaign of an operator."""

from __future__ import annotations

import asyncio
import gc
import logging
import traceback
from itertools import zip_longest
from pkgutil import resolve_name

from tests.properties.campaign.plan import plan_of
from tests.properties.campaign.result import Result
from tests.support.nonsense import recorded_writes
from tests.support.time import virtual_loop

TRIALS = {
    "aruba": "tests.properties.campaign.trial:trial",
    "managed": "tests.properties.campaign.managed:trial",
    "groups": "tests.properties.campaign.groups:trial",
    "resize": "tests.properties.campaign.resize:trial",
    "schedules": "tests.properties.campaign.schedules:trial",
    "data": "tests.properties.data_campaign.trial:trial",
    "copies": "tests.properties.data_campaign.copies.trial:trial",
    "together": "tests.properties.data_campaign.components.trial:trial",
    "component": "tests.properties.component_campaign:trial",
    "transitions": "tests.properties.component_campaign.transitions.trial:trial",
}
"""By name, so that a process loads only one operator."""
IN_CI = range(1, 251)
"""The seeds that `.ci/run` runs."""


def has_schedules(seed: int) -> bool:
    """Whether this seed of `data` is played by `copies`, whose seeds cost twice as much."""
    return seed % 8 == 6


def prepare() -> None:
    """Hides Metacontroller's messages about lost watches, and lets the garbage collector run less often."""
    logging.getLogger("hooks.fakes").setLevel(logging.ERROR)
    gc.set_threshold(50_000)


def run(operator: str, seed: int) -> Result:
    """Runs one trial on its own event loop, in virtual time. An exception fails this seed, not the campaign."""
    other = plan_of(seed).objects if operator == "aruba" else operator
    other = "copies" if operator == "data" and has_schedules(seed) else other
    trial = resolve_name(TRIALS.get(other, TRIALS[operator]))
    try:
        with asyncio.Runner(loop_factory=virtual_loop) as runner:
            return runner.run(trial(seed))
    except Exception as error:  # noqa: BLE001 - reported with its seed
        return Result(seed, problems=[f"the trial raised {error!r:.200}\n{traceback.format_exc()}"])


def run_with_nonsense(operator: str, seed: int) -> Result:
    """Runs a trial twice. With nonsense in place of all stored messages, the operator must send the same writes."""
    with recorded_writes(nonsense=False) as expected:
        run(operator, seed)
    with recorded_writes(nonsense=True) as writes:
        result = run(operator, seed)
    if different := next((pair for pair in zip_longest(expected, writes) if pair[0] != pair[1]), None):
        result.problems.append(f"with nonsense, the write {different[0]!s:.300} becomes {different[1]!s:.300}")
    if not writes:
        result.problems.append("no write was recorded")
    return result
