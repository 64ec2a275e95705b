"""One seed: edits and then deletes Components during two periods with faults, and checks the result."""

from __future__ import annotations

from hooks.common.clock import Random, seeded_random
from hooks.component.controllers.stores.revision_secrets import SECRET_TYPE
from hooks.component.names import NAMESPACE
from tests.properties.component_campaign.careless_user import MAIN_ACTIONS, CarelessUser
from tests.properties.component_campaign.chaos import ComponentChaos
from tests.properties.component_campaign.clusters import Clusters
from tests.properties.component_campaign.incidents import seeds as incidents
from tests.properties.component_campaign.order_observer import OrderObserver
from tests.properties.component_campaign.releases import seeds as releases
from tests.properties.component_campaign.system import check_input_labels, check_reapply, component_system
from tests.properties.component_campaign.transitions import seeds as transitions
from tests.properties.component_campaign.upgrading_user import UpgradingUser
from tests.properties.component_campaign.user import User
from tests.properties.driver.result import SETTLE_TIMEOUT, Result, run_concurrently
from tests.support.component.running import ComponentSystem


async def run_seed(seed: int) -> Result:
    """From seed 21 on, the variants `transitions`, `incidents` and `releases` each get every sixth seed.

    Of the others, even seeds have a `CarelessUser`. Odd seeds alternate between `UpgradingUser` and `User`, who tests
    the inventory, the order and the permissions.
    """
    if seed >= 21 and seed % 6 == 0:
        return await transitions.run_seed(seed)
    if seed >= 21 and seed % 6 == 3:
        return await incidents.run_seed(seed)
    if seed >= 21 and seed % 6 == 1:
        return await releases.run_seed(seed)
    result, rng = Result(seed), seeded_random(seed)
    async with component_system(result) as (cluster, delivery):
        clusters = Clusters(cluster, rng, damages_sources=seed % 2 == 0, has_upgrades=seed % 4 == 3)
        result.log(f"Components: {clusters.access}")
        await cluster.user().apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        await clusters.grant()
        await clusters.renew_kubeconfig()
        chaos = ComponentChaos(cluster, clusters, delivery, rng, result.log)
        if clusters.damages_sources:  # own random numbers, so that a change of the operator changes few actions
            action = MAIN_ACTIONS[seed // 2 % len(MAIN_ACTIONS)]
            user = CarelessUser(cluster, clusters, seeded_random(seed + 10**9), result.log, chaos, main_action=action)
        else:
            user = (UpgradingUser if clusters.has_upgrades else User)(cluster, clusters, rng, result.log, chaos)
        try:
            await user.begin()
            await _edit_and_delete(cluster, chaos, user, clusters.order, result, rng)
        finally:
            await chaos.stop()
            result.problems += clusters.order.problems + clusters.local.problems + clusters.remote.problems
        for observer in (clusters.local, clusters.remote):
            revisions = {key for key, item in observer.objects.items() if item.get("type") == SECRET_TYPE}
            result.problems += [f"left behind: {key}" for key in sorted(observer.owned_keys() | revisions)]
    return result


async def _edit_and_delete(
    cluster: ComponentSystem, chaos: ComponentChaos, user: User, order: OrderObserver, result: Result, rng: Random
) -> None:
    for work, is_done in ((user.edit, user.all_ready), (user.delete, user.all_gone)):
        seconds = rng.choice((5.0, 10.0, 20.0))
        await run_concurrently(chaos.inject_faults(seconds, rng.randint(2, 8)), work(seconds))
        await chaos.end_faults()
        try:
            await cluster.until(order.cycles_are_reported, within=SETTLE_TIMEOUT)
            await user.finish()
            await cluster.until(is_done, within=SETTLE_TIMEOUT)
        except AssertionError as timeout:
            result.problems.append(f"{work.__name__}: not settled {user.differences()}\n{timeout}")
        for name in user.ready_names():
            await check_reapply(cluster, "default", name)
        await check_input_labels(cluster)
