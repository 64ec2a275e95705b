"""Keeps a run from deleting data because values have changed that the user did not pass.

The plan of `--diff` and the forecast of `remove` say what would be deleted. If they cannot, as with a Git repository,
the operator is told to wait for a confirmation.
"""

from collections.abc import Callable, Sequence

from hooks.cli.deploy import remedies
from hooks.cli.deploy.apply import LiveDeployment, preview_bundle
from hooks.cli.deploy.bundle import Bundle
from hooks.cli.deploy.writes import DeployError
from hooks.cli.plan.components import open_planner
from hooks.cli.plan.manifests import CannotPlan
from hooks.cli.remove.forecast import describe_loss, forecast_deletion
from hooks.cli.shared.cluster import ApiClient
from hooks.cli.shared.object_client import CommandError
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.protection import delete_policies
from hooks.component.engine.read.component import Component, read_component
from hooks.component.model.descriptions import may_hold_data
from hooks.component.model.status import Key
from hooks.component.planning.changes import ChangeVerb
from hooks.component.planning.offline import read_manifests
from hooks.component.render.pool import Worker


async def check_data(
    bundle: Bundle, live: LiveDeployment, cluster: ApiClient, new_worker: Callable[[], Worker], *, drops_values: bool
) -> bool:
    """Raises `DeployError` if data would be deleted. Returns False if that is unknown, unless the operator asks."""
    component = read_component(live.component or {})
    if not isinstance(component, Component):
        return False
    if not any(may_hold_data(item.key) for item in component.status.inventory):
        return True
    try:
        lost = None if bundle.git else await _find_lost(preview_bundle(bundle, live), component, cluster, new_worker())
    except (CannotPlan, CommandError):
        lost = None
    if lost:
        loss, reuse = describe_loss(component, lost), [remedies.REUSE_VALUES.advise()] * drops_values
        cause = f"nothing was applied, because {loss.cause}"
        raise DeployError(cause, *reuse, *loss.advice, remedies.DEPLOY_WITHOUT_DATA.advise())
    return lost is not None or delete_policies(component).confirms_pruning


async def _find_lost(
    objects: Sequence[Raw], component: Component, cluster: ApiClient, worker: Worker
) -> list[Key] | None:
    """Returns the objects whose data is deleted if `objects` are applied, or None if the plan ends early."""
    async with open_planner(cluster, worker) as planner:
        plans = await planner.plan(read_manifests([(component.name, item) for item in objects]), component.namespace)
    changes = [change for plan in plans for change in plan.changes]
    lost = {change.key for change in changes if change.loses_data}
    deleted = (change.key for change in changes if change.verb is ChangeVerb.DELETE)
    if possible_owners := set(filter(may_hold_data, deleted)) - lost:  # a plan does not look for the PVCs that they own
        forecasts = (await forecast_deletion(cluster, component)).forecasts
        lost |= possible_owners & {entry.key for entry in forecasts if entry.loses_data}
    return sorted(lost) if lost or all(plan.is_complete for plan in plans) else None
