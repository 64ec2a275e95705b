"""Keeps a run from deleting data because values have changed that the user did not pass.

The plan of `--diff` says what would be deleted. If it cannot, as with a Git repository, the operator is told to wait
for a confirmation.
"""

from collections.abc import Callable, Sequence

from hooks.cli.bundles.apply import LiveDeployment, preview_bundle
from hooks.cli.bundles.bundle import Bundle
from hooks.cli.bundles.writes import DeployError
from hooks.cli.commands.deploy import remedies
from hooks.cli.connection.cluster import ApiClient
from hooks.cli.objects.object_client import CommandError
from hooks.cli.previews.components import open_planner
from hooks.cli.previews.deletion import describe_loss
from hooks.cli.previews.manifests import CannotPlan
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.pruning.keep_or_delete import delete_policies
from hooks.component.engine.read.component import Component, read_component
from hooks.component.model.descriptions import may_hold_data
from hooks.component.model.status import Key
from hooks.component.planning.offline import read_manifests
from hooks.component.render.pool import Worker


async def check_data(
    bundle: Bundle, live: LiveDeployment, cluster: ApiClient, new_worker: Callable[[], Worker], *, drops_values: bool
) -> bool:
    """Raises `DeployError` if data would be deleted. Returns False if that is unknown, unless the operator asks."""
    component = read_component(live.component or {})
    if not isinstance(component, Component):
        return False
    try:
        lost = None if bundle.git else await _find_lost(preview_bundle(bundle, live), component, cluster, new_worker())
    except (CannotPlan, CommandError):
        lost = None
    if lost:
        loss, reuse = describe_loss(component, lost), [remedies.REUSE_VALUES.advise()] * drops_values
        cause = f"nothing was applied, because {loss.cause}"
        raise DeployError(cause, *reuse, *loss.advice, remedies.DEPLOY_WITHOUT_DATA.advise())
    may_have_data = any(may_hold_data(item.key) for item in component.status.inventory)
    return lost is not None or not may_have_data or delete_policies(component).confirms_pruning


async def _find_lost(
    objects: Sequence[Raw], component: Component, cluster: ApiClient, worker: Worker
) -> list[Key] | None:
    """Returns the objects whose data is deleted if `objects` are applied, or None if the plan ends early."""
    async with open_planner(cluster, worker) as planner:
        plans = await planner.plan(read_manifests([(component.name, item) for item in objects]), component.namespace)
    lost = {change.key for plan in plans for change in plan.changes if change.loses_data}
    return sorted(lost) if lost or all(plan.is_complete for plan in plans) else None
