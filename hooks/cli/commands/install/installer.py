"""Installs or upgrades the operators: first all checks, then the Secrets, then the Helm releases.

Every step can be repeated, and none replaces a secret that works. After a failure, the same command finishes the job.
"""

import secrets
from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple

from hooks.aruba.credentials.credential import Credential
from hooks.cli.commands.install import metacontroller, secret_access, team_namespaces
from hooks.cli.commands.install.api_key import choose_key, from_secret, to_secret
from hooks.cli.commands.install.images import check_change_is_requested, describe_kept_image, find_image_changes
from hooks.cli.commands.install.input_editors import describe_input_editors
from hooks.cli.commands.install.manifests import cloud_binding, operator_namespace, team_objects
from hooks.cli.commands.install.restrictions import (
    ValueChange,
    check_dropped_protections,
    check_restrictions,
    find_cloud_accounts,
)
from hooks.cli.commands.install.rollout import wait_for_rollout
from hooks.cli.connection.cluster import CommandClient, path_name
from hooks.cli.inspection.component_settings import read_installed_settings
from hooks.cli.inspection.memory import estimate_memory
from hooks.cli.installation.controllers import adopt_controllers, finish_deletions, read_controllers
from hooks.cli.installation.operators import ARUBA, CHARTS, COMPONENT, OperatorChart
from hooks.cli.installation.releases import api
from hooks.cli.installation.releases.helm import Helm, chart_metadata, effective_values, render_chart
from hooks.cli.installation.releases.installations import (
    ChartInstallation,
    find_installation,
    forget_changed_restrictions,
    save_values,
    unlock_release,
)
from hooks.cli.installation.releases.prerequisites import check_cluster, check_installation, check_namespaces
from hooks.cli.installation.releases.strict import describe_strict_changes
from hooks.cli.installation.releases.values import (
    OWN_METACONTROLLER,
    Choices,
    api_key_secret,
    choose_values,
    chooses_metacontroller,
    has_metacontroller,
    raise_memory,
    shared_metacontroller,
    split_choices,
    with_team_options,
)
from hooks.cli.installation.setup import find_workload_setup
from hooks.cli.installation.workloads import Workload, list_workloads
from hooks.cli.objects.object_client import CommandError, require
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.parsing.documents import merge_values


class Request(NamedTuple):
    """The arguments of `install`. Without `charts`, it chooses the operators that the cluster has, or else both."""

    charts: tuple[OperatorChart, ...]
    choices: Choices
    namespace: str
    api_key: Credential | None
    timeout: float
    force_conflicts: bool = False
    dry_run: bool = False


class PlannedInstallation(NamedTuple):
    """An installation, and the values that it gets."""

    installation: ChartInstallation
    values: Raw


class Installer:
    """Runs `install` against one cluster. `report` prints a line of progress."""

    def __init__(self, cluster: CommandClient, helm: Helm, request: Request, report: Callable[[str], None]) -> None:
        self._cluster = cluster
        self._helm = helm
        self._request = request
        self._report = report
        self._cloud_accounts: Sequence[tuple[str, str]] = ()

    async def run(self) -> list[PlannedInstallation]:
        """Returns the installations when their Pods are ready. Raises `CommandError` or `StopsObjectsError`."""
        self._report(f"Cluster: {self._cluster.server}, Kubernetes {await check_cluster(self._cluster)}")
        targets = await self._plan()
        if self._request.dry_run:
            for installation, values in targets:
                self._report_changes(installation, values)
            return targets
        keys = [await self._choose_api_key(target) for target in targets]
        for target, key in zip(targets, keys, strict=True):
            await self._prepare(target, key)
        await self._create(*(cloud_binding(*account) for account in self._cloud_accounts))
        for target in targets:
            await self._apply(target)
        self._report("Waiting for the Pods")
        for installation, _ in targets:
            name, namespace = installation.name, installation.namespace
            await wait_for_rollout(self._cluster, name, namespace, self._request.timeout, self._report)
        return targets

    async def _plan(self) -> list[PlannedInstallation]:
        """Decides what to install, and checks it without any write."""
        request = self._request
        found = [
            await find_installation(self._cluster, self._helm, chart, request.namespace) for chart in CHARTS.values()
        ]
        chosen = select_installations(found, request.charts)
        _check_options_apply(request.choices, chosen)
        workloads = await require(list_workloads(self._cluster), "cannot list the workloads")
        if workloads is None:
            raise CommandError("cannot list the workloads: they are not served")
        if request.dry_run and any(item.foreign for item in chosen):
            await self._report_foreign_upgrade(chosen)
        charts = [item.chart for item in chosen]
        chosen_by = dict(zip(charts, split_choices(request.choices, charts), strict=True))
        targets: list[PlannedInstallation] = []
        for item in sorted(chosen, key=lambda item: not has_metacontroller(chosen_by[item.chart].values)):
            choices = chosen_by[item.chart]
            version, installed = chart_metadata(item.chart)["version"], item.release is not None
            is_same_version = item.version == version
            values = choose_values(
                item.chart, item.values, choices, installed=installed, is_same_version=is_same_version
            )
            check_installation(item, effective_values(item.chart, values), version, request.namespace, workloads)
            check_image(item.chart, values)
            others = [
                *targets,
                *(PlannedInstallation(other, other.values) for other in found if other.release and other is not item),
            ]
            if not chooses_metacontroller(choices.values):
                values = await self._with_metacontroller(PlannedInstallation(item, values), others, workloads)
            self._report_recovered_values(item)
            if item.chart.has_team_accounts and choices.restrict_to:
                protected = _operator_namespaces(PlannedInstallation(item, values), found)
                check_namespaces(values["rbac"]["namespaces"], protected)
                is_new = not (item.version or dig(item.restrictions, "rbac", "namespaces"))
                values = with_team_options(values) if is_new else values
            targets.append(PlannedInstallation(item, values))
        return await self._check_together(targets, chosen_by, found, workloads)

    async def _report_foreign_upgrade(self, chosen: Sequence[ChartInstallation]) -> None:
        """Shows what an upgrade needs to those who upgrade with another tool."""
        settings, _ = await read_installed_settings(self._cluster)
        charts = [item.chart for item in chosen]
        if COMPONENT in charts and not settings.get("COMPONENT_DEFAULT_SERVICE_ACCOUNT"):
            for line in await describe_input_editors(self._cluster):
                self._report(line)

    async def _check_together(
        self,
        targets: list[PlannedInstallation],
        chosen_by: Mapping[OperatorChart, Choices],
        found: Sequence[ChartInstallation],
        workloads: list[Workload],
    ) -> list[PlannedInstallation]:
        """Checks what the values do to the existing objects and Pods, and reports the changes that need attention."""
        request = self._request
        planned = {item.chart: values for item, values in targets}
        changes = {item.chart: ValueChange.of(item, planned.get(item.chart)) for item in found}
        self._cloud_accounts = await find_cloud_accounts(self._cluster, changes, request.choices.restrict_to)
        rendered = {item.chart: render_chart(item.chart, item.name, item.namespace, values) for item, values in targets}
        objects = [obj for found in rendered.values() for obj in found]
        created = [*objects, *(cloud_binding(*account) for account in self._cloud_accounts)]
        await check_restrictions(self._cluster, changes, request.choices, created)
        guards_inputs = COMPONENT in planned and not changes[COMPONENT].after["options"]["defaultServiceAccount"]
        upgrade_report = await describe_input_editors(self._cluster, created) if guards_inputs else []
        for item, values in targets:
            protected = _operator_namespaces(PlannedInstallation(item, values), found)
            secret_access.check_secret_namespaces(request.choices.databases_in, protected)
            listed = dig(values, "rbac", "namespaces") or ()
            await team_namespaces.check_namespaces_usable(self._cluster, listed, request.choices.restrict_to)
        await metacontroller.check_crd(self._cluster)
        notes = await check_dropped_protections(self._cluster, changes)
        for item, _ in targets:
            notes += self._check_images(item, chosen_by[item.chart], rendered[item.chart], workloads)
        for note in notes:
            self._report(f"{'Would' if request.dry_run else 'This will'} {note}")
        for line in upgrade_report:
            self._report(line)
        return [await self._with_memory(target, chosen_by[target.installation.chart], objects) for target in targets]

    def _check_images(
        self, installation: ChartInstallation, choices: Choices, rendered: list[Raw], workloads: list[Workload]
    ) -> list[str]:
        """Returns the changes of images. A new version of the command, or --force-conflicts, asks for them too."""
        changes = list(find_image_changes(installation, rendered, workloads))
        is_same_version = installation.version == chart_metadata(installation.chart)["version"]
        for change in changes if is_same_version and not self._request.force_conflicts else ():
            check_change_is_requested(change, installation.chart.operator, choices)
        return [f"change {change}" for change in changes]

    async def _with_memory(
        self, target: PlannedInstallation, choices: Choices, objects: list[Raw]
    ) -> PlannedInstallation:
        """Gives the chart's own Metacontroller enough memory for this cluster and the planned `objects`."""
        installation, values = target
        if not has_metacontroller(values) or dig(values, "metacontroller", "resources"):
            return target
        try:
            estimate = await estimate_memory(self._cluster, objects)
        except RequestFailed as error:
            self._report(f"Metacontroller's memory limit is not changed, because its need is unknown: {error}")
            return target
        if not (raised := raise_memory(effective_values(installation.chart, values), choices.values, estimate)):
            return target
        changes = " and ".join(f"metacontroller.{key} to {value}" for key, value in raised.items())
        self._report(f"Metacontroller needs {estimate}: raising {changes}")
        return target._replace(values=merge_values(values, {"metacontroller": raised}))

    def _report_recovered_values(self, installation: ChartInstallation) -> None:
        """Says what a reinstallation takes from the CRDs, after `helm uninstall` has deleted the values."""
        if not installation.has_lost_values:
            return
        if installation.kept_groups:
            self._report(f"The groups of kinds that have CRDs stay enabled: {', '.join(installation.kept_groups)}")
        if installation.restrictions:
            self._report(f"The {installation.chart.title} keeps the restrictions of its earlier release")

    def _report_changes(self, installation: ChartInstallation, values: Raw) -> None:
        verb = "upgrade" if installation.release else "install"
        self._report(f"Would {verb} the {installation.chart.title} ({installation.namespace}/{installation.name})")
        if self._request.choices.strict:
            before, after = (effective_values(installation.chart, item) for item in (installation.values, values))
            for line in describe_strict_changes(installation.chart, before, after):
                self._report(f"  {line}")

    async def _with_metacontroller(
        self, target: PlannedInstallation, others: list[PlannedInstallation], workloads: list[Workload]
    ) -> Raw:
        """Returns the values with the Metacontroller that calls this operator. A cluster must have only one."""
        values = target.values
        if has_metacontroller(values):
            return values
        owner = next((other for other in others if has_metacontroller(other.values)), None)
        existing = None if owner else await metacontroller.find_metacontroller(self._cluster, workloads)
        if existing:
            setup = await find_workload_setup(self._cluster, existing, target.installation.chart)
            metacontroller.check_usable(existing, setup)
            self._report(f"The {target.installation.chart.title} uses the existing Metacontroller ({existing})")
        if target.installation.release:
            return values
        if owner:
            choice = shared_metacontroller(owner.installation.namespace)
        elif existing:
            choice = shared_metacontroller(existing.namespace, existing.account)
        else:
            await metacontroller.check_none_is_hidden(self._cluster)
            choice = OWN_METACONTROLLER
        return merge_values(values, {"metacontroller": choice})

    async def _choose_api_key(self, target: PlannedInstallation) -> Credential | None:
        installation, values = target
        if not installation.chart.has_api_key or not (name := api_key_secret(values)):
            return None
        stored = from_secret(await api.read_secret(self._cluster, installation.namespace, name))
        offered, effective = self._request.api_key, effective_values(installation.chart, values)
        return await choose_key(stored, offered, effective, self._cluster.clock, self._report)

    async def _prepare(self, target: PlannedInstallation, key: Credential | None) -> None:
        """Creates the Namespaces, Secrets and ServiceAccounts that are missing."""
        installation, values = target
        namespace = installation.namespace
        await self._create(operator_namespace(namespace))
        if not installation.release:
            await save_values(self._cluster, installation, values, "install")
        token = effective_values(installation.chart, values)["hookAuth"]["token"]
        if token["existingSecret"]:
            data = dict.fromkeys(filter(None, (token["key"], token["acceptedKey"])), secrets.token_hex(32).encode())
            await self._create(api.secret(namespace, token["existingSecret"], data))
        if key:
            await api.write_secret(self._cluster, namespace, api_key_secret(values), to_secret(key))
            self._report(f"Stored the API key in the Secret {namespace}/{api_key_secret(values)}")
        if installation.chart.has_team_accounts:
            await self._prepare_teams(target)
        elif self._request.choices.databases_in:
            await self._allow_secrets(target)

    async def _allow_secrets(self, target: PlannedInstallation) -> None:
        installation, values = target
        rendered = render_chart(installation.chart, installation.name, installation.namespace, values)
        for item in secret_access.access_objects(self._request.choices.databases_in, installation.namespace, rendered):
            await self._create(item)
            if item["kind"] == "RoleBinding" and await secret_access.add_missing_subject(self._cluster, item):
                self._report(f"Added the Aruba operator to the RoleBinding {path_name(item)}")

    async def _prepare_teams(self, target: PlannedInstallation) -> None:
        installation, values = target
        allowed_before = dig(installation.release and installation.release.values, "rbac", "namespaces") or ()
        for team in self._request.choices.restrict_to:
            account = values["options"]["defaultServiceAccount"]
            # An administrator may have narrowed the permissions of an existing ServiceAccount.
            if team not in allowed_before or not await team_namespaces.has_account(self._cluster, team, account):
                await self._create(*team_objects(team, account))
        rendered = render_chart(COMPONENT, installation.name, installation.namespace, values) if allowed_before else ()
        for name in await team_namespaces.delete_changed_roles(self._cluster, rendered, allowed_before):
            self._report(f"Replacing the {name}, which somebody has changed")

    async def _create(self, *objects: Raw) -> None:
        for item in objects:
            if await api.create_if_missing(self._cluster, item):
                self._report(f"Created the {item['kind']} {path_name(item)}")

    async def _apply(self, target: PlannedInstallation) -> None:
        installation, values = target
        chart, release = installation.chart, installation.release
        name, namespace = installation.name, installation.namespace
        what = f"the {chart.title}{' and Metacontroller' if has_metacontroller(values) else ''}"
        self._report(f"{'Upgrading' if release else 'Installing'} {what} (Helm release {namespace}/{name})")
        is_same_version = installation.version == chart_metadata(chart)["version"]
        choices = self._request.choices
        if note := describe_kept_image(installation.values, values, choices, is_same_version=is_same_version):
            self._report(f"  {note}")
        controllers = await read_controllers(self._cluster, chart)
        await finish_deletions(self._cluster, controllers)
        if release:
            await unlock_release(self._cluster, installation, release)
            await self._helm.upgrade(chart, name, namespace, values, force_conflicts=self._request.force_conflicts)
        else:
            await forget_changed_restrictions(self._cluster, chart, values)
            has_controllers = effective_values(chart, values)["compositeControllers"]["enabled"]
            adopted = controllers if has_controllers else []
            await adopt_controllers(self._cluster, adopted, name, namespace)
            force = self._request.force_conflicts or bool(adopted)
            has_crds = await metacontroller.has_crds(self._cluster, chart)
            await self._helm.install(chart, name, namespace, values, force_conflicts=force, skip_crds=has_crds)
        await api.delete_secret(self._cluster, namespace, installation.values_secret)


def select_installations(
    found: Sequence[ChartInstallation], charts: Sequence[OperatorChart]
) -> list[ChartInstallation]:
    """Returns the requested operators. By default, an upgrade adds no operator that the cluster does not have."""
    if charts:
        return [item for item in found if item.chart in charts]
    present = [item for item in found if item.release or item.unfinished]
    return present or [item for item in found if item.saved_values is not None] or list(found)


def _operator_namespaces(target: PlannedInstallation, found: Sequence[ChartInstallation]) -> set[str]:
    """Returns the Namespaces of both operators and of Metacontroller."""
    values = effective_values(target.installation.chart, target.values)
    return {*(other.namespace for other in found), dig(values, "metacontroller", "namespace")}


def _check_options_apply(choices: Choices, chosen: Sequence[ChartInstallation]) -> None:
    options = (("--restrict-to", choices.restrict_to, COMPONENT), ("--databases-in", choices.databases_in, ARUBA))
    for option, namespaces, chart in options:
        if namespaces and all(item.chart is not chart for item in chosen):
            raise CommandError(
                f"{option} applies only to the {chart.title}, which this cluster does not have. "
                f"To install it, add --operator {chart.operator}"
            )


def check_image(chart: OperatorChart, values: Raw) -> None:
    own = dig(values, "image", "repository") or dig(values, "controller", "manager", "image", "repository")
    if not own and not dig(chart_metadata(chart), "annotations", "image"):
        raise CommandError(
            f"this package is not a release, so it knows no image of the {chart.title}. Build and push the images "
            "(docs/operate/install.md), and pass their location, such as --registry registry.example/team"
        )
