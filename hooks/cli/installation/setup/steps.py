"""Turns a wanted change of an installation into the step that suits the way it was installed. No I/O."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from enum import Enum, auto
from types import MappingProxyType
from typing import NamedTuple

from pydantic.alias_generators import to_camel

from hooks import __version__
from hooks.cli.installation.operators import OperatorChart, parse_version
from hooks.cli.installation.setup import remedies
from hooks.cli.installation.workloads import Workload
from hooks.common.advice import Advice, Applier, Subject, Tool
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig

Step = Advice | str
"""What to do about a problem. A text names no command, annotation or policy."""
_EXPORTED_VALUES = MappingProxyType(
    {
        Tool.HAND: "the command that exported its manifests, and apply them again",
        Tool.FLUX: "the command that exported {}",
        Tool.ARGO_CD: "{}, or in the command that exported that source",
        Tool.OTHER: "{}, or in the command that exported them",
    }
)
"""Where the values are if a tool applies rendered manifests. Argo CD may also render the chart itself."""


class InstallMethod(Enum):
    NONE = auto()
    """The cluster has no more of the operator than what an uninstallation keeps."""
    LOCAL = auto()
    INSTALL = auto()
    """A Helm release that `install` has made or upgraded."""
    HELM = auto()
    HELM_RELEASE = auto()
    """A HelmRelease of Flux."""
    RENDERED = auto()
    """The chart, but with values that no command of ours can reach: exported, rendered by a tool, or a subchart."""
    MANIFESTS = auto()
    """Kustomize, plain manifests, or an unknown way."""


class ReleaseRecord(NamedTuple):
    """What Helm has stored about the last revision of a release of our chart."""

    namespace: str
    name: str
    values: Raw
    is_server_side: bool
    """Helm 4 has applied it, and reports a conflict for each field that somebody else has changed."""


class OperatorSetup(NamedTuple):
    """How an operator was installed. `purpose` is always the start of a sentence, such as `To restore it`."""

    chart: OperatorChart
    method: InstallMethod = InstallMethod.MANIFESTS
    applier: Applier = Applier()
    release: ReleaseRecord | None = None
    version: str = ""
    manages_crds: bool = False
    has_foreign_crds: bool = False
    """The CRDs exist, and belong to no Helm release."""
    read_at: str = ""
    """A text that differs in each run, as Flux needs it for a request."""
    workload: Workload | None = None
    """The webhooks."""

    def reinstall(self, purpose: str) -> Step:
        """Returns the step that restores the objects of the installation."""
        if other := self._without_installation():
            return other
        if self.method in (InstallMethod.INSTALL, InstallMethod.HELM):
            return self._upgrade_release(purpose, {})
        if self.version not in ("", __version__):
            return f"upgrade the operator from {self.version} to {__version__} (docs/operate/upgrade.md)"
        if self.method is InstallMethod.HELM_RELEASE:
            namespace, _, name = self.applier.name.rpartition("/")
            return remedies.FORCE_HELM_RELEASE.advise(
                purpose=purpose, name=name, namespace=namespace, time=self.read_at
            )
        if self.applier.tool is Tool.HELM:  # a parent chart, or a release that cannot be read
            return f"upgrade the Helm release {self.applier.name} with its present chart and values"
        return remedies.APPLY_AGAIN.advise(purpose=purpose, manifests=self._manifests)

    def _omits(self, *switch: str) -> bool:
        """Whether the release's values turn a part of the chart off, so that no reinstallation restores it."""
        return self.release is not None and dig(self.release.values, *switch) is False

    @property
    def is_exported(self) -> bool:
        """Whether the chart was certainly rendered without the cluster."""
        return self.method is InstallMethod.RENDERED and self.applier.tool in (Tool.HAND, Tool.FLUX)

    def restore_roles(self) -> Step:
        if self._omits("rbac", "create"):
            return "add them to your own roles, because the value rbac.create is false"
        return self.reinstall("To restore its roles")

    def restore_controllers(self) -> Step:
        if self._omits("compositeControllers", "enabled"):
            return self.change("To let the chart install them", {"compositeControllers.enabled": "true"}, "")
        return self.reinstall("To install the controllers of this version")

    def reinstall_crds(self, purpose: str, groups: Sequence[str] = ()) -> Step:
        if self.manages_crds or self._without_installation():
            return self.reinstall(purpose)
        flags = ("--kind-groups", ",".join(groups)) if groups else ()
        return remedies.APPLY_CRDS.advise(purpose=purpose, operator=self.chart.operator, flags=flags)

    def change(self, purpose: str, values: Mapping[str, str], edit: str) -> Step:
        """Returns the step that sets chart values, written as for `--set`, or that makes the `edit` in manifests."""
        if other := self._without_installation():
            return other
        if self.method is InstallMethod.MANIFESTS:
            place = self._manifests + ", and apply them again" * (self.applier.tool is Tool.HAND)
            return remedies.EDIT_MANIFESTS.advise(purpose=purpose, edit=edit, manifests=place)
        if not values:
            return self.reinstall(purpose)
        if self.method in (InstallMethod.INSTALL, InstallMethod.HELM):
            return self._upgrade_release(purpose, values)
        pairs = " and ".join(f"{key}={value}" for key, value in values.items())
        return remedies.CHANGE_VALUES.advise(
            purpose=purpose, values=pairs, chart=self.chart.name, manifests=self._values_place
        )

    def change_settings(self, purpose: str, settings: Mapping[str, str]) -> Step:
        """Returns the step that changes settings of the operator. A list is written as `{a,b}`."""
        if self.chart.has_settings_map:
            pairs = " and ".join(f"{key}: {value}" for key, value in settings.items())
            edit = f"set {pairs} for {self._config_map or 'the operator'}"
            if self._has_own_config_map:
                return OperatorSetup(self.chart).change(purpose, {}, edit)
            return self.change(purpose, {f"settings.{key}": value for key, value in settings.items()}, edit)
        names = {key.replace("-", "_"): value for key, value in settings.items()}
        pairs = " and ".join(f"COMPONENT_{name.upper()}={value.strip('{}')}" for name, value in names.items())
        values = {f"options.{to_camel(name)}": value for name, value in names.items()}
        return self.change(purpose, values, f"set {pairs} for {self.workload or 'the operator'}")

    def enable_group(self, group: str) -> tuple[Step, ...]:
        """Returns the steps that enable a group of Aruba kinds, in their order."""
        edit = f"add the component metacontroller/overlays/{group} and the resource metacontroller/secrets"
        step = self.change(f"To enable the group {group}", {f"enableGroups.{group}": "true"}, edit)
        if self.manages_crds and self.method is not InstallMethod.MANIFESTS:
            return (step,)
        crds = self._replace(manages_crds=False).reinstall_crds("To install its CRDs first", (group,))
        return tuple(dict.fromkeys((crds, step)))

    def start(self, workload: Workload, purpose: str) -> Step:
        """Returns the step that starts a workload without replicas. After kubectl's scaling, Helm 4 would conflict."""
        if self.release is None or self.method is InstallMethod.HELM_RELEASE:
            return scale(workload, 1, purpose)
        is_stopped_by_values = workload.kind == "Deployment" and dig(self.release.values, "controller", "replicas") == 0
        return self.change(purpose, {"controller.replicas": "2"} if is_stopped_by_values else {}, "")

    @property
    def settings_place(self) -> str:
        """Says where the settings are changed, for a problem whose correct value is unknown."""
        if self._has_own_config_map:
            return self._config_map
        if self.method is InstallMethod.LOCAL:
            return "the environment of local mode"
        return self._manifests if self.method in (InstallMethod.MANIFESTS, InstallMethod.NONE) else self._values_place

    @property
    def _config_map(self) -> str:
        volumes = dig(self.workload and self.workload.raw, "spec", "template", "spec", "volumes") or ()
        name = next((dig(volume, "configMap", "name") for volume in volumes if volume.get("name") == "config"), None)
        return f"ConfigMap {self.workload.namespace}/{name}" if self.workload and name else ""

    @property
    def _has_own_config_map(self) -> bool:
        """Whether the user has given the chart a ConfigMap. The chart's own has the name of the Deployment."""
        return self.workload is not None and self._config_map not in ("", f"ConfigMap {self.workload.namespaced_name}")

    @property
    def _manifests(self) -> str:
        return "your kustomization or manifests" if self.applier.tool is Tool.HAND else self.applier.manifests

    @property
    def _values_place(self) -> str:
        if self.method is InstallMethod.HELM_RELEASE:
            return f"spec.values of the HelmRelease {self.applier.name}"
        return _EXPORTED_VALUES.get(self.applier.tool, "{}").format(self.applier.manifests)

    def _without_installation(self) -> Step:
        """Returns the only step if this command has no installation that it may change, or else an empty text."""
        if self.method is InstallMethod.LOCAL:
            return remedies.RESTART_LOCAL.advise()
        if self.method is InstallMethod.NONE:
            return f"finish the installation, or the switch from another operator ({self.chart.migration_guide})"
        if parse_version(self.version) > parse_version(__version__):  # older CRDs would drop fields of the objects
            return f"use the commands of version {self.version}, which the operator has. These have {__version__}"
        return ""

    def _upgrade_release(self, purpose: str, values: Mapping[str, str]) -> Advice:
        """Both commands keep the other values, and use the chart that this package carries."""
        assert self.release is not None, "these methods need a record"
        if self.version not in ("", __version__):
            purpose += f" and upgrade the operator from {self.version} to {__version__}"
        flags = tuple(word for key, value in values.items() for word in ("--set", f"{key}={value}"))
        if self.method is InstallMethod.INSTALL:
            return remedies.RUN_INSTALL.advise(purpose=purpose, operator=self.chart.operator, flags=flags)
        return remedies.RUN_HELM.advise(
            purpose=purpose,
            release=self.release.name,
            chart=self.chart.folder,
            namespace=self.release.namespace,
            flags=("--force-conflicts",) * self.release.is_server_side + flags,
        )


def install(setups: Sequence[OperatorSetup]) -> Advice:
    """Returns the step that installs operators which the cluster does not have."""
    charts = [setup.chart for setup in setups]
    flags: tuple[str, ...] = ("--operator", charts[0].operator) if len(charts) == 1 else ()
    for chart in (setup.chart for setup in setups if setup.has_foreign_crds):
        flags += ("--set", f"{chart.operator}.crds.{chart.crd_switch}=false")
    return remedies.INSTALL.advise(operators="it" if len(charts) == 1 else "them", flags=flags)


def scale(workload: Workload, replicas: int, purpose: str) -> Advice:
    """Returns the step that scales a workload so that the tool which applies it does not undo that."""
    applier = workload.subject.applier
    edit = "make sure that it is not scaled to 0" if replicas else "scale it to 0"
    source = "" if applier.tool is Tool.HAND else f"{edit} in {applier.manifests}"
    return remedies.SCALE.advise(workload.subject, purpose=purpose, replicas=replicas, source=source)


def read_log(workload: Workload, pod: str = "", *, previous: bool = False) -> Advice:
    """Returns the step that shows the log of a workload, or of one of its Pods."""
    subject = Subject(Key("", "Pod", workload.namespace, pod)) if pod else workload.subject
    flags = ("--all-pods",) * (not pod and workload.replicas > 1) + ("--previous",) * previous
    return remedies.READ_LOG.advise(subject, flags=(*flags, "--tail=50"))


def describe_pods(workload: Workload) -> Advice:
    labels = dig(workload.raw, "spec", "selector", "matchLabels") or workload.labels
    selector = ",".join(f"{key}={value}" for key, value in labels.items())
    return remedies.DESCRIBE_PODS.advise(workload.subject, selector=selector)


def as_list(items: Sequence[str]) -> str:
    """Returns a list as `--set` takes it."""
    return "{" + ",".join(item.replace("\\", "\\\\").replace(",", "\\,") for item in items) + "}"
