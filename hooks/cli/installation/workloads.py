"""Reads all Deployments and StatefulSets of the cluster."""

import re
from typing import NamedTuple

from hooks.cli.connection.cluster import CommandClient, meta, path_name
from hooks.cli.installation.operators import OperatorChart
from hooks.common.advice import Subject
from hooks.common.kube_types.objects import Raw, dict_at, dig, list_at
from hooks.common.kube_types.results import KubeFailure, RequestFailed


class Workload(NamedTuple):
    """A Deployment or StatefulSet."""

    kind: str
    raw: Raw

    @property
    def namespaced_name(self) -> str:
        return path_name(self.raw)

    @property
    def namespace(self) -> str:
        return str(dig(self.raw, "metadata", "namespace") or "")

    @property
    def name(self) -> str:
        return str(dig(self.raw, "metadata", "name") or "")

    @property
    def labels(self) -> Raw:
        """Labels of its pods."""
        return dict_at(self.raw, "spec", "template", "metadata", "labels")

    @property
    def containers(self) -> list[Raw]:
        found = list_at(self.raw, "spec", "template", "spec", "containers")
        return [item for item in found if isinstance(item, dict)]

    @property
    def images(self) -> list[str]:
        return [str(container.get("image", "")) for container in self.containers]

    @property
    def account(self) -> str:
        """Service account of its pods."""
        return str(dig(self.raw, "spec", "template", "spec", "serviceAccountName") or "default")

    @property
    def replicas(self) -> int:
        """The desired number of replicas."""
        replicas = dig(self.raw, "spec", "replicas")
        return replicas if isinstance(replicas, int) else 1

    @property
    def ready_replicas(self) -> int:
        replicas = dig(self.raw, "status", "readyReplicas")
        return replicas if isinstance(replicas, int) else 0

    @property
    def is_running(self) -> bool:
        return bool(self.replicas and self.ready_replicas)

    @property
    def subject(self) -> Subject:
        return Subject.of("", self.kind, meta(self.raw))

    def __str__(self) -> str:
        return f"{self.kind} {self.namespaced_name}"


async def list_workloads(cluster: CommandClient) -> list[Workload] | None:
    """Returns all workloads, or None if the API server does not serve these kinds, as in local mode."""
    found: list[Workload] = []
    for kind in ("Deployment", "StatefulSet"):
        items = await cluster.list_items(f"/apis/apps/v1/{kind.lower()}s")
        if items is None:
            return None
        found += [Workload(kind, item) for item in items]
    return found


async def survey_workloads(cluster: CommandClient) -> list[Workload] | KubeFailure | None:
    """Lists the workloads for checks, each of which reports in its own way if that has failed."""
    try:
        return await list_workloads(cluster)
    except RequestFailed as error:
        return error.failure


def find_predecessors(chart: OperatorChart, workloads: list[Workload]) -> list[Workload]:
    """Returns the workloads of the operator that this chart replaces, including those scaled to 0."""
    found = [item for item in workloads if any(re.search(chart.predecessor_image, image) for image in item.images)]
    if chart.predecessor_label is None:
        return found
    label, value = chart.predecessor_label
    return [item for item in found if value in (item.labels.get(label), dig(item.raw, "metadata", "labels", label))]
