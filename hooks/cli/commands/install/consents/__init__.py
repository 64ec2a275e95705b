"""The upgrade from a release whose operators checked consent annotations, to the access policies.

The policies check only writes. An object that the old operator holds back would therefore run after the upgrade,
although nobody has allowed it. `former` has the old rules, `held_back` finds such objects, `replacements` turns the
consents into RoleBindings, and `lost_rights` names who can do less afterwards. `input_editors` does that for the policy
that guards the inputs of Components, which is newer.
"""

from collections.abc import Sequence

from hooks.cli.commands.install.consents import held_back, input_editors, lost_rights, replacements
from hooks.cli.commands.install.consents.former import UPGRADE_GUIDE, read_former_state
from hooks.cli.commands.install.stopped import StopsObjectsError
from hooks.cli.commands.install.stopped_cloud_access import find_components_without_cloud_role, read_planned_rbac
from hooks.cli.connection.cluster import ApiClient
from hooks.cli.installation.releases.installations import ChartInstallation
from hooks.cli.installation.removed_values import find_removed_restrictions
from hooks.cli.installation.workloads import Workload
from hooks.common.kube_types.objects import Raw


async def check_upgrade(
    cluster: ApiClient,
    installations: Sequence[ChartInstallation],
    workloads: Sequence[Workload],
    default_account: str,
    planned: Sequence[Raw] = (),
) -> list[str]:
    """Returns the lines of a report. Raises `StopsObjectsError` if the upgrade would release or stop objects.

    `planned` are the objects that the installation creates, and `default_account` is that of Components afterwards.
    """
    lines = []
    if older := [item for item in installations if item.predates_policies]:
        lines += await _check_consents(cluster, older, workloads, default_account, planned)
    guards_inputs = not default_account and any(not item.chart.has_api_key for item in installations)
    if guards_inputs and (inputs := await input_editors.find_unguarded_inputs(cluster)):
        lines += input_editors.describe_input_editors(inputs, await read_planned_rbac(cluster, planned))
    return lines


async def _check_consents(
    cluster: ApiClient,
    older: Sequence[ChartInstallation],
    workloads: Sequence[Workload],
    default_account: str,
    planned: Sequence[Raw],
) -> list[str]:
    former = await read_former_state(cluster, older, workloads)
    if held := held_back.find_held_back(former):
        raise StopsObjectsError("the upgrade", held, "would release objects that a restriction holds back")
    rbac = await read_planned_rbac(cluster, planned)
    losing = former.components if former.edit_has_cloud else ()
    if stopped := find_components_without_cloud_role(losing, rbac, default_account):
        raise StopsObjectsError("the upgrade", stopped)
    lines = []
    if dropped := [value for item in older for value in find_removed_restrictions(item.values)]:
        lines.append(f"The access policies replace these values: {', '.join(dropped)} ({UPGRADE_GUIDE})")
    lines += former.notes
    lines += lost_rights.describe_lost_rights(former, rbac, default_account)
    lines += replacements.describe_replacements(former, rbac)
    return lines
