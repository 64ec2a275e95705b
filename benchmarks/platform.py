"""Creates the platform of `make demo-platform` at realistic timings, changes its password, and deletes it."""

from __future__ import annotations

import asyncio

from benchmarks.figures import Figure, limited
from hooks.aruba.settings import Settings
from hooks.cli.commands.demo.platform import MANIFESTS, PROPAGATION_TIMEOUT
from hooks.fakes.aruba_cloud import REALISTIC
from tests.support import shortest_time
from tests.support.checks import find_duplicates
from tests.support.databases import valid_password
from tests.support.platform import running_platform

CHANGES = 12
"""The number of new passwords. Two operators poll for each, so its time depends on the moment of the change."""
DELETION_DELAY = Settings().deletion_delay.total_seconds()
LIMITS = {"apply_to_ready_ratio": 1.1, "delete_to_gone_ratio": 1.1, "password_slowest": PROPAGATION_TIMEOUT}


async def platform() -> list[Figure]:
    async with running_platform(timings=REALISTIC) as running:
        system, managed_cluster = running.system, await running.new_cluster()
        await running.user.apply(MANIFESTS.read_text())
        to_ready = await running.until_ready()
        items, password_delays = await system.objects(), []
        for number in range(CHANGES):
            await asyncio.sleep(7 * number)  # each change meets another moment of the polls
            password_delays.append(await running.change_password(managed_cluster, valid_password(number)))
        to_gone = await running.remove()
        figures = [
            Figure("apply_to_ready", to_ready, "seconds"),
            Figure(
                "apply_to_ready_ratio", to_ready / shortest_time.seconds_to_active(items, REALISTIC), "of-critical-path"
            ),
            Figure("password_mean", sum(password_delays) / CHANGES, "seconds"),
            Figure("password_slowest", max(password_delays), "seconds"),
            Figure("delete_to_gone", to_gone, "seconds"),
            Figure(
                "delete_to_gone_ratio",
                to_gone / (DELETION_DELAY + shortest_time.seconds_to_gone(items, REALISTIC)),
                "of-critical-path",
            ),
            Figure("cloud_calls", len(await system.calls()), "calls"),
            Figure("duplicates", len(find_duplicates(await system.resources(include_deleted=True))), "pairs"),
            Figure("leftovers", len(await system.resources()), "resources"),
        ]
    return [
        item._replace(name=f"platform_{item.name}") for item in limited(figures, duplicates=0, leftovers=0, **LIMITS)
    ]
