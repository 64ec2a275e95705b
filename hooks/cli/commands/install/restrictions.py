"""Compares the restrictions before and after an installation, for both operators together."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple, Self

from hooks.aruba.model.phases import GROUP as CLOUD_GROUP
from hooks.cli.commands.install import team_namespaces
from hooks.cli.commands.install.stopped import Stopped, StopsObjectsError
from hooks.cli.commands.install.stopped_components import (
    Restriction,
    find_components_in_removed_namespaces,
    find_stopped_components,
)
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.inspection.protections import ValuePair, find_dropped_protections
from hooks.cli.installation.operators import ARUBA, COMPONENT, OperatorChart
from hooks.cli.installation.releases.helm import effective_values
from hooks.cli.installation.releases.installations import ChartInstallation
from hooks.cli.installation.releases.values import Choices
from hooks.common.kube_types.objects import Raw
from hooks.common.text import list_first
from hooks.component.model.names import GROUP as COMPONENT_GROUP

Account = tuple[str, str]
"""The Namespace and the name of a ServiceAccount."""
_END_DELETIONS = "Confirm each of these deletions first, or keep its data (docs/operate/deletion.md)"


class ValueChange(NamedTuple):
    """The values of an operator before and after this run, with the chart's defaults."""

    before: Raw
    after: Raw
    is_planned: bool
    """Whether this run installs or upgrades the operator."""
    was_installed: bool
    has_crds: bool
    """Without them, `before` has only the chart's defaults, which nobody has ever used."""
    had_cloud_role: bool = False
    """Whether writers of cloud objects have needed a binding to the chart's role before."""

    @classmethod
    def of(cls, installation: ChartInstallation, planned: Raw | None) -> Self:
        before = effective_values(installation.chart, installation.values)
        after = before if planned is None else effective_values(installation.chart, planned)
        was_installed = installation.release is not None
        had_cloud_role = (was_installed or installation.owns_crds) and before["rbac"]["aggregate"]
        return cls(before, after, planned is not None, was_installed, installation.has_crds, had_cloud_role)

    @property
    def is_present(self) -> bool:
        return self.is_planned or self.was_installed


Changes = Mapping[OperatorChart, ValueChange]


async def find_cloud_accounts(cluster: CommandClient, changes: Changes, restrict_to: Sequence[str]) -> list[Account]:
    """Returns the default ServiceAccounts that need a binding for cloud objects, because admin lacks those kinds.

    An administrator may have removed that binding. A Namespace that was allowed before therefore gets it only when the
    chart begins to create that role for existing cloud kinds, or when it is named while the Aruba operator is added.
    """
    aruba, component = changes[ARUBA], changes[COMPONENT]
    if not (aruba.is_present and aruba.after["rbac"]["aggregate"]):
        return []
    account, teams = component.after["options"]["defaultServiceAccount"], component.after["rbac"]["namespaces"]
    begins = aruba.is_planned and not aruba.had_cloud_role
    had_cloud_kinds = aruba.was_installed or aruba.has_crds
    found = []
    for team in teams:
        is_listed = team in component.before["rbac"]["namespaces"]
        is_new = team in restrict_to and not (is_listed and await team_namespaces.has_account(cluster, team, account))
        is_due = begins and (had_cloud_kinds or team in restrict_to)
        if is_new or (is_due and await team_namespaces.is_administrator(cluster, team, account)):
            found.append((team, account))
    return found


async def check_restrictions(
    cluster: CommandClient, changes: Changes, choices: Choices, planned: Sequence[Raw]
) -> None:
    """Raises `StopsObjectsError` if `--strict`, `--restrict-to` or a shorter list of Namespaces would stop objects."""
    aruba, component = changes[ARUBA], changes[COMPONENT]
    stopped = []
    if component.is_planned and (choices.strict or choices.restrict_to):
        groups = {CLOUD_GROUP: aruba, COMPONENT_GROUP: component}
        granted = [group for group, item in groups.items() if item.is_present and item.after["rbac"]["aggregate"]]
        restriction = Restriction(component.before, component.after, granted, planned)
        stopped += await find_stopped_components(cluster, restriction)
    elif component.is_planned:
        stopped += await find_components_in_removed_namespaces(cluster, Restriction(component.before, component.after))
    if stopped:
        other_cause = "--restrict-to" if choices.restrict_to else "rbac.namespaces"
        raise StopsObjectsError("--strict" if choices.strict else other_cause, stopped)


async def check_dropped_protections(cluster: CommandClient, changes: Changes) -> list[str]:
    """Returns what the values drop. Raises `StopsObjectsError` if that would release a deletion of data."""
    notes, released = [], []
    for chart, change in changes.items():
        values = ValuePair(change.before, change.after)
        for value, objects, guards_data in await find_dropped_protections(cluster, chart, values):
            names = [str(obj.key) for obj in objects]
            if names and guards_data:
                released.append(Stopped(tuple(names), f"only the value {value} keeps their data", _END_DELETIONS))
            effect = f", which holds back {list_first(names)}" if names else ""
            notes.append(f"drop the {chart.title}'s protection {value}{effect}")
    if released:
        raise StopsObjectsError("these values", released, "would let waiting deletions continue")
    return notes
