"""The table of variants, and the way to run one seed of a variant."""

from __future__ import annotations

import asyncio
import gc
import logging
import os
import sys
import traceback
from argparse import Namespace
from contextlib import nullcontext
from itertools import zip_longest
from pkgutil import resolve_name
from typing import Any, NamedTuple

from tests.properties.driver.planted import PlantedFault, plant
from tests.properties.driver.result import Result
from tests.support.nonsense import recorded_writes
from tests.support.time import virtual_loop


class Variant(NamedTuple):
    """A value of `make campaign OPERATOR=`. Its code is named in text, so that a process imports only what it runs."""

    module: str
    """The module with the function `run_seed`, relative to tests.properties."""
    faults: str = ""
    """The dict of its planted faults, as `module:name`."""
    seeds_in_ci: range = range(0)
    """The seeds that `.ci/run --all` runs. Each turn runs a part of them, so no commit meets an untried seed."""

    def planted_faults(self) -> dict[str, PlantedFault]:
        return resolve_name(f"tests.properties.{self.faults}") if self.faults else {}


VARIANTS = {
    "aruba": Variant("campaign.stacks", "campaign.planted:FAULTS", seeds_in_ci=range(1, 251)),
    "managed": Variant("campaign.managed"),
    "groups": Variant("campaign.groups"),
    "resize": Variant("campaign.resize"),
    "rebuild": Variant("campaign.rebuild"),
    "turns": Variant("campaign.turns", "campaign.planted:TURN_FAULTS", range(1, 41)),
    "schedules": Variant("campaign.schedules"),
    "data": Variant("data_campaign.seeds", "data_campaign.planted:FAULTS", range(1, 31)),
    "copies": Variant("data_campaign.copies.seeds", "data_campaign.planted:SCHEDULE_FAULTS"),
    "together": Variant("data_campaign.components.seeds", "data_campaign.planted:COMPONENT_FAULTS", range(1, 31)),
    "component": Variant("component_campaign.seeds", "component_campaign.planted:FAULTS"),
    "transitions": Variant("component_campaign.transitions.seeds", "component_campaign.planted:TRANSITION_FAULTS"),
    "releases": Variant("component_campaign.releases.seeds", "component_campaign.planted:RELEASE_FAULTS"),
    "incidents": Variant("component_campaign.incidents.seeds", "component_campaign.planted:INCIDENT_FAULTS"),
    "previews": Variant("preview_campaign.seeds", "preview_campaign.planted:FAULTS", range(1, 161)),
    "gates": Variant("preview_campaign.gates.seeds", "preview_campaign.planted:GATE_FAULTS", range(1, 41)),
    "omissions": Variant("preview_campaign.omissions", "preview_campaign.planted:OMISSION_FAULTS", range(1, 41)),
    "removals": Variant("removal_campaign.seeds", "removal_campaign.planted:FAULTS", range(1, 33)),
}


def run(variant: str, seed: int, **options: Any) -> Result:
    """Runs one seed on its own event loop, in virtual time. An exception fails this seed, not the campaign."""
    run_seed = resolve_name(f"tests.properties.{VARIANTS[variant].module}:run_seed")
    try:
        with asyncio.Runner(loop_factory=virtual_loop) as runner:
            return runner.run(run_seed(seed, **options))
    except Exception as error:  # noqa: BLE001 - reported with its seed
        return Result(seed, problems=[f"the seed raised {error!r:.200}\n{traceback.format_exc()}"])


def run_with_nonsense(variant: str, seed: int) -> Result:
    """Runs a seed twice. With nonsense in place of all stored messages, the operator must send the same writes."""
    with recorded_writes(nonsense=False) as expected:
        problems = run(variant, seed).problems
    with recorded_writes(nonsense=True) as writes:
        result = run(variant, seed)
    result.problems = result.problems or problems
    if different := next((pair for pair in zip_longest(expected, writes) if pair[0] != pair[1]), None):
        result.problems.append(f"with nonsense, the write {different[0]!s:.300} becomes {different[1]!s:.300}")
    if not writes:
        result.problems.append("no write was recorded")
    return result


def run_from_flags(args: Namespace, seed: int) -> Result:
    """Runs a seed for the command. It is here because a spawned worker cannot import from `__main__`."""
    logging.getLogger("hooks.fakes").setLevel(logging.ERROR)  # Metacontroller reports each lost watch
    gc.set_threshold(50_000)  # fewer collections make a seed faster
    fault = args.plant and VARIANTS[args.operator].planted_faults()[args.plant]
    with plant(fault.target, fault.replace) if fault else nullcontext():
        return (run_with_nonsense if args.nonsense else run)(args.operator, seed)


def command_line(variant: str, *flags: str) -> str:
    """Returns the command line that runs a variant, for the message of a failure."""
    return " ".join([os.path.relpath(sys.executable), "-m tests.properties.campaign --operator", variant, *flags])
