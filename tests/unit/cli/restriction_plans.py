from __future__ import annotations

import pytest

from hooks.cli.commands.install.installer import Installer, Request
from hooks.cli.commands.install.stopped import StopsObjectsError
from hooks.cli.installation.operators import ARUBA, COMPONENT
from hooks.cli.installation.releases.values import Choices
from tests.unit.cli.install_fakes import HELM_RELEASE, NO_WORKLOADS, FakeCluster, FakeHelm


class Cluster(FakeCluster):
    def __init__(self, objects=()):
        super().__init__({**NO_WORKLOADS, **dict(objects)})

    async def list_kinds(self, kinds, slim=False):
        return {str(kind): [] for kind in kinds}


class Releases:
    """Helm with a release for each operator that has values."""

    def __init__(self, aruba, components):
        self.values = {ARUBA: aruba, COMPONENT: components}

    async def read(self, name, _namespace):
        (chart,) = (chart for chart in self.values if chart.release == name)
        if self.values[chart] is None:
            return None
        values = {"hookAuth": {"mode": "none"}, **self.values[chart]}
        return HELM_RELEASE._replace(chart=chart.name, values=values)


async def plan(cluster, charts=(ARUBA, COMPONENT), helm=None, values=None, **choices):
    """Returns the installer after its checks, and the values of each chart."""
    chosen = Choices(values or {}, registry="registry.example", **choices)
    installer = Installer(cluster, helm or FakeHelm(), Request(charts, chosen, "", None, 0), print)
    return installer, {target.installation.chart: target.values for target in await installer._plan()}


async def refusal(cluster, *arguments, lists_all=True, **options):
    """Returns the list of objects that the installation would stop."""
    with pytest.raises(StopsObjectsError) as error:
        await plan(cluster, *arguments, **options)
    return "\n".join(error.value.format_list(lambda advice: advice, lists_all=lists_all))


def component(namespace="blog", *inventory, spec=None, **metadata):
    metadata = {"name": "web", "namespace": namespace, **metadata}
    return {"metadata": metadata, "spec": spec or {}, "status": {"inventory": list(inventory)}}


def namespace(name):
    return {"metadata": {"name": name}}


def role(name, group, resource, verbs=("create", "patch"), namespace=None, **rule):
    rules = [{"apiGroups": [group], "resources": [resource], "verbs": list(verbs), **rule}]
    metadata = {"name": name, "namespace": namespace}
    return {"kind": "Role" if namespace else "ClusterRole", "metadata": metadata, "rules": rules}


def binding(namespace, role_name, user):
    """Without a Namespace, it is a ClusterRoleBinding. A name that begins with `group:` is that of a group."""
    subject = {"kind": "Group" if user.startswith("group:") else "User", "name": user.removeprefix("group:")}
    return {
        "kind": "RoleBinding" if namespace else "ClusterRoleBinding",
        "metadata": {"name": role_name, "namespace": namespace},
        "roleRef": {"kind": "ClusterRole", "name": role_name},
        "subjects": [subject],
    }
