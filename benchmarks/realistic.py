"""Creates and deletes a server with all that it needs, at realistic timings. Measures the time and counts the calls."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from benchmarks.figures import Figure, collection, limited, purposes
from hooks.aruba.settings import Settings
from hooks.common.clock import seeded_random
from hooks.fakes.aruba_cloud import REALISTIC
from tests.support import shortest_time
from tests.support.apply_and_delete import apply_all, delete_all
from tests.support.checks import find_duplicates, rejected_writes
from tests.support.stacks import stack_of
from tests.support.system import running_system

SEED = 1
DELETION_DELAY = Settings().deletion_delay.total_seconds()
LIMITS = {"apply_to_active_ratio": 1.1, "delete_to_gone_ratio": 1.1, "cloud_calls": 120, "cloud_calls_refused": 0}


async def realistic_stack() -> list[Figure]:
    items, rng = stack_of("full"), seeded_random(SEED)
    async with running_system(timings=REALISTIC, seed=SEED) as system:
        created = await apply_all(system, items, rng)
        before = len(await system.admin("GET", "calls"))
        gone = await delete_all(system, rng)
        calls = await system.admin("GET", "calls")
        figures = [
            Figure("apply_to_active", created, "seconds"),
            Figure(
                "apply_to_active_ratio", created / shortest_time.seconds_to_active(items, REALISTIC), "of-critical-path"
            ),
            Figure("delete_to_gone", gone, "seconds"),
            Figure(
                "delete_to_gone_ratio",
                gone / (DELETION_DELAY + shortest_time.seconds_to_gone(items, REALISTIC)),
                "of-critical-path",
            ),
            Figure("cloud_calls", len(calls), "calls"),
            Figure("cloud_calls_refused", len(await rejected_writes(system)), "calls"),
            Figure("duplicates", len(find_duplicates(await system.resources(include_deleted=True))), "pairs"),
            Figure("hook_calls", system.metacontroller.calls.total(), "calls"),
        ]
        by_hook: Counter[str] = Counter()
        for (_, hook), count in system.metacontroller.calls.items():
            by_hook[hook] += count
    figures += _figures_of("hook_calls", by_hook)
    figures += _figures_of("cloud_calls_by_method", Counter(call["method"] for call in calls))
    figures += _figures_of("cloud_calls_by_collection", Counter(collection(call["path"]) for call in calls))
    return [*limited(figures, **LIMITS), *_figures_of("cloud_calls_for", purposes(calls, deleting_from=before + 1))]


def _figures_of(name: str, counts: Counter[str]) -> Iterator[Figure]:
    for what, count in sorted(counts.items()):
        yield Figure(f"{name}_{what}", count, "calls")
