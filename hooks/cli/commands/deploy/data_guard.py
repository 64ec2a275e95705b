"""Keeps a run from deleting data without `--delete-data`, and gives the operator that consent.

The operator asks before it prunes data. If the cause may be values that the user did not pass, the command refuses
earlier, so that the application does not lose its workloads either.
"""

from argparse import Namespace
from collections.abc import Callable, Sequence

from hooks.aruba.kinds import discover
from hooks.cli.bundles.apply import LiveDeployment, preview_bundle
from hooks.cli.bundles.bundle import Bundle
from hooks.cli.bundles.writes import DeployError
from hooks.cli.commands.confirm import confirm_question
from hooks.cli.commands.deploy import remedies
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.inspection.component_settings import read_installed_settings
from hooks.cli.objects.object_client import CommandError, ObjectClient
from hooks.cli.objects.views import parse_component
from hooks.cli.previews.components import open_planner
from hooks.cli.previews.deletion import describe_loss
from hooks.cli.previews.manifests import CannotPlan
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.model.component import Component, confirms_pruning, read_component
from hooks.component.planning.changes import ChangeVerb
from hooks.component.planning.offline import read_manifests
from hooks.component.render.pool import Worker
from hooks.component.settings import Settings


async def check_data(
    bundle: Bundle,
    live: LiveDeployment,
    cluster: CommandClient,
    new_worker: Callable[[], Worker],
    *,
    drops_values: bool,
) -> None:
    """Raises `DeployError` if the plan of `--diff` shows that data would be deleted."""
    component = read_component(live.component or {})
    if bundle.git or not isinstance(component, Component):
        return
    try:
        lost = await _find_lost(preview_bundle(bundle, live), component, cluster, new_worker())
    except (CannotPlan, CommandError):
        return
    if lost:
        loss, reuse = describe_loss(component, lost), [remedies.REUSE_VALUES.advise()] * drops_values
        cause = f"nothing was applied, because {loss.cause}"
        raise DeployError(cause, *reuse, *loss.advice, remedies.DEPLOY_WITHOUT_DATA.advise())


async def _find_lost(objects: Sequence[Raw], component: Component, cluster: CommandClient, worker: Worker) -> list[Key]:
    async with open_planner(cluster, worker) as planner:
        plans = await planner.plan(read_manifests([(component.name, item) for item in objects]), component.namespace)
    changes = [change for plan in plans for change in plan.changes]
    lost = {change.key for change in changes if change.loses_data}
    held = {change.key for change in changes if change.verb is ChangeVerb.HOLD and change.loss}
    if held and not await _requires_answer(component.raw, cluster):
        lost |= held
    return sorted(lost)


async def _requires_answer(component: Raw, cluster: CommandClient) -> bool:
    """Says whether a user has chosen that only `confirm` deletes the data of this Component."""
    variables, _ = await read_installed_settings(cluster)
    return confirms_pruning(component, variables.get(Settings.variable("prune"), ""))


async def confirm_pruning(live: Raw, cluster: CommandClient, args: Namespace) -> bool:
    """Answers the question about the data whose manifests were removed. Raises `DeployError` if `confirm` refuses.

    Returns False if the question is for a person: a policy says so, or the cause is not a removed manifest.
    """
    component = read_component(live)
    if not isinstance(component, Component) or await _requires_answer(live, cluster):
        return False
    dropped = (item for item in component.status.inventory if not item.is_needed)
    if component.is_rolled_back or any(item.vanished or item.rolledBack or item.received for item in dropped):
        return False
    objects = ObjectClient(cluster, await cluster.served_kinds(discover()), timeout=0.0)
    try:
        await confirm_question(objects, parse_component(live), Namespace(**vars(args) | {"yes": True}))
    except CommandError as error:
        raise DeployError(error.message) from None
    return True
