from __future__ import annotations

import pytest

from hooks.cli.commands.install.installer import Installer, Request
from hooks.cli.commands.install.stopped import StopsObjectsError
from hooks.cli.installation.operators import ARUBA, COMPONENT
from hooks.cli.installation.releases.values import Choices
from tests.unit.cli.install_fakes import NO_WORKLOADS, FakeCluster, FakeHelm


class Cluster(FakeCluster):
    def __init__(self, objects=(), cloud=()):
        super().__init__({**NO_WORKLOADS, **dict(objects)})
        self.cloud = cloud

    async def list_kinds(self, kinds, slim=False):
        return {str(kind): [item for item in self.cloud if item["kind"] == str(kind)] for kind in kinds}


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


def namespace(name, **annotations):
    keys = {f"arubacloud.com/{key.replace('_', '-')}": value for key, value in annotations.items()}
    return {"metadata": {"name": name, "annotations": keys}}
