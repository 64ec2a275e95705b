"""One seed of the campaign: edits and deletes Components during periods with faults, and checks the result."""

from __future__ import annotations

import asyncio
import json
from concurrent.futures import Future, ThreadPoolExecutor

from hooks.common.clock import Random, seeded_random
from hooks.component.controllers.stores.revisions import SECRET_TYPE
from tests.properties.campaign.chaos import Lagging
from tests.properties.campaign.result import Result
from tests.properties.campaign.traffic import Traffic
from tests.properties.component_campaign.chaos import Chaos
from tests.properties.component_campaign.keeper import FAVOURITES, Keeper
from tests.properties.component_campaign.order import Order
from tests.properties.component_campaign.reapply import check_reapply
from tests.properties.component_campaign.setup import Setup
from tests.properties.component_campaign.transitions import trial as transitions
from tests.properties.component_campaign.upgrader import Upgrader
from tests.properties.component_campaign.user import User
from tests.support.component.running import ComponentSystem

PATIENCE = 900.0
"""Seconds without faults after which all Components must be settled. After an error, a pass follows within 300."""
UPGRADES = 4
"""One of so many seeds has failed upgrades and rollbacks."""
FIRST_TRANSITIONS = 21
"""From this seed on, every third seed has a story of transitions."""


class _InlineExecutor(ThreadPoolExecutor):
    """Runs the work at once. A real thread ends after a varying number of steps, which would reorder the requests."""

    def submit(self, work, /, *args, **kwargs):
        future = Future()
        try:
            future.set_result(work(*args, **kwargs))
        except Exception as error:  # noqa: BLE001 - the caller gets it
            future.set_exception(error)
        return future


def has_transitions(seed: int) -> bool:
    return seed >= FIRST_TRANSITIONS and seed % 3 == 0


def favourite_of(seed: int) -> str:
    """Even seeds have a `Keeper` with a favourite action. Odd ones aim at the inventory, the order and the rights."""
    return "" if seed % 2 or has_transitions(seed) else FAVOURITES[seed // 2 % len(FAVOURITES)]


async def trial(seed: int) -> Result:
    """Runs a trial that depends only on the seed."""
    asyncio.get_running_loop().set_default_executor(_InlineExecutor())
    if has_transitions(seed):
        return await transitions.trial(seed)
    result, chance, delivery = Result(seed), seeded_random(seed), Lagging(seeded_random(seed + 1))
    cluster = ComponentSystem(delivery)
    await cluster.prepare()

    def note(event: str) -> None:
        result.story.append(f"{cluster.clock.monotonic():8.2f} {event}")

    traffic = Traffic(cluster.net)
    upgrades = seed % UPGRADES == UPGRADES - 1
    setup, order = Setup(cluster, chance, bool(favourite_of(seed)), upgrades), Order(cluster)
    note(f"Components: {setup.access}")
    await setup.grant()
    await setup.renew_kubeconfig()
    chaos = Chaos(cluster, setup, order, delivery, chance, note)
    if setup.keeper:  # with its own dice, so that a change of the operator changes few of its actions
        user: User = Keeper(cluster, setup, seeded_random(seed + 10**9), note, chaos, favourite_of(seed))
    else:
        user = (Upgrader if upgrades else User)(cluster, setup, chance, note, chaos.pause)
    try:
        await user.begin()
        await _live(cluster, chaos, user, order, result, chance)
    finally:
        await chaos.end()
    result.problems += order.problems
    for observer in (setup.here, setup.there):
        result.problems += observer.problems
        result.problems += [f"left behind: {key}" for key in sorted(observer.labelled())]
        result.problems += [
            f"left behind: {key}" for key, one in observer.objects.items() if one.get("type") == SECRET_TYPE
        ]
    errors = [line for line in cluster.log.getvalue().splitlines() if json.loads(line)["level"] == "ERROR"]
    result.problems += [f"hooks logged {line[:2000]}" for line in errors[:3]]
    result.figures = f"{cluster.clock.monotonic():.0f} s, {cluster.api._store.version} writes"
    result.digest = traffic.digest
    return result


async def _live(
    cluster: ComponentSystem, chaos: Chaos, user: User, order: Order, result: Result, chance: Random
) -> None:
    for work, settled in ((user.edit, user.all_ready), (user.delete, user.all_gone)):
        length = chance.choice((5.0, 10.0, 20.0))
        async with asyncio.TaskGroup() as group:
            group.create_task(chaos.storm(length, chance.randint(2, 8)))
            group.create_task(work(length))
        await chaos.calm()
        try:
            await cluster.until(order.cycles_are_named, within=PATIENCE)
            await user.finish()
            await cluster.until(settled, within=PATIENCE)
        except AssertionError as late:
            result.problems.append(f"{work.__name__}: not settled {user.missing()}\n{late}")
        for name in user.ready():
            result.problems += await check_reapply(cluster, "default", name)
