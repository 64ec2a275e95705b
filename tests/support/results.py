"""Compares the result of each shared scenario with results.json.

The result consists of the cloud's resources and writes, and the phases of every object. `python -m
tests.support.results --write` updates the file from a run in the simulated system.

The result must be the same on every backend, so it has neither the times of the writes nor the phases that a fast cloud
can skip. It also lacks the phase Updating of a server: whether its volume is detached first depends on which of two
deletions the operator sees first.
"""

from __future__ import annotations

import asyncio
import json
import sys
from collections import Counter
from pathlib import Path

from hooks.aruba.kinds import discover
from tests.support.shared_scenarios import SCENARIOS
from tests.support.system import System, running_system
from tests.support.time import virtual_loop
from tests.support.types import Object
from tests.support.watch_events import Event, watching

FILE = Path(__file__).with_name("results.json")
COLLECTIONS = {kind.collection.name: kind.names.kind for kind in discover()}
COMPARED_PHASES = ("Creating", "Active", "Updating", "Deleting", "Deleted", "Failed")
"""Phases that do not depend on the pace. Pending, Provisioning and WaitingCondition can be too short to be seen."""
UNCOMPARED_KIND_AND_PHASE = ("CloudServer", "Updating")


async def run_and_check_scenario(system: System, name: str) -> None:
    """Runs one scenario and compares its result with results.json."""
    found = await result(system, name)
    assert found == recorded_results()[name], json.dumps(found, indent=1)


def recorded_results() -> dict[str, Object]:
    return dict(json.loads(FILE.read_text()))


async def result(system: System, name: str) -> Object:
    """Runs a scenario and summarizes it in the same way on every backend."""
    async with watching(system) as events:
        await SCENARIOS[name](system)
    rows, writes = await system.resources(include_deleted=True), await system.writes()
    return {
        "writes": dict(sorted(Counter(word for call in writes if (word := _write_name(call))).items())),
        "refused": sum(1 for call in writes if (call["status"] or 599) >= 400),  # a call without a response counts too
        "resources": sorted(f"{row['kind']} {row['name']}" for row in rows),
        "left": sorted(f"{row['kind']} {row['name']}" for row in rows if not row["deletedAt"]),
        "objects": _phase_sequences(events),
    }


def _write_name(call: Object) -> str:
    """Returns a name such as `POST VPC`. Actions have their own name and count only if they add something."""
    *_, before, last = call["path"].split("/")
    if last in COLLECTIONS:
        return f"{call['method']} {COLLECTIONS[last]}"
    if before in COLLECTIONS:
        return f"{call['method']} {COLLECTIONS[before]}"
    adds = any(value for field, value in call["requestBody"].items() if field.endswith(("ToAttach", "ToAssociate")))
    return f"POST {last}" if adds else ""


def _phase_sequences(events: list[Event]) -> dict[str, list[str]]:
    """Groups the objects by the phases that they passed."""
    phases: dict[str, list[str]] = {}
    for event in events:
        sequence = phases.setdefault(event.key, [])
        if (
            event.phase in COMPARED_PHASES
            and (event.item["kind"], event.phase) != UNCOMPARED_KIND_AND_PHASE
            and sequence[-1:] != [event.phase]
        ):
            sequence.append(event.phase)
    keys_by_sequence: dict[str, list[str]] = {}
    for key in sorted(phases):
        keys_by_sequence.setdefault(" ".join(phases[key]), []).append(key)
    return keys_by_sequence


async def _run_all_scenarios() -> dict[str, Object]:
    found = {}
    for name in SCENARIOS:
        async with running_system() as system:
            found[name] = await result(system, name)
    return found


def main() -> None:
    """Runs all scenarios and exits with 1 if a result differs from results.json. `--write` updates the file."""
    with asyncio.Runner(loop_factory=virtual_loop) as runner:
        found = runner.run(_run_all_scenarios())
    if "--write" in sys.argv[1:]:
        entries = (
            f' "{name}": {{\n' + ",\n".join(f'  "{k}": {json.dumps(v)}' for k, v in summary.items()) + "\n }"
            for name, summary in found.items()
        )
        FILE.write_text("{\n" + ",\n".join(entries) + "\n}\n")
    sys.exit(found != recorded_results())


if __name__ == "__main__":
    main()
