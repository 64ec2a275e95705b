"""Reads the objects and hook runs that a chart should have from the output of the real `helm template`."""

from __future__ import annotations

from pathlib import Path
from tempfile import mkdtemp

import yaml

from hooks.common.http import AsyncClient
from hooks.kube.discovery import ACCEPT, ROOTS
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.controlplane.processes import run_helm
from tests.support.offline import write_files
from tests.support.types import Object

RUNNING_KINDS = ("Job", "Pod")  # the kinds of hooks that run a container


class Loader(yaml.CSafeLoader):
    """A bare `=`, as in the CRDs of Prometheus, is a text for Kubernetes."""


Loader.add_constructor("tag:yaml.org,2002:value", Loader.construct_scalar)


async def capabilities(kube: AsyncClient) -> list[str]:
    """Returns the flags that describe the cluster. A dry run on the server would refuse the kinds of new CRDs."""
    flags = [f"--kube-version={(await kube.get('/version')).json()['gitVersion']}"]
    for root in ROOTS:
        for group in (await kube.get(root, headers={"Accept": ACCEPT})).json()["items"]:
            for version in group["versions"]:
                name = f"{group['metadata'].get('name', '')}/{version['version']}".lstrip("/")
                kinds = (f"{name}/{resource['responseKind']['kind']}" for resource in version.get("resources", ()))
                flags.append(f"--api-versions={','.join((name, *kinds))}")
    return flags


async def render_with_helm(cluster: ControlPlane, files: dict[str, bytes], name: str, *flags: str) -> list[Object]:
    """The files are in the folder `chart`. `name` is that of the release and of its Namespace."""
    chart = write_files(Path(mkdtemp(dir=cluster.folder)), files) / "chart"
    result = await run_helm(cluster.admin, "template", name, chart, f"--namespace={name}", "--include-crds", *flags)
    assert result.returncode == 0, f"Helm refuses the chart: {result.stderr.strip()}"
    return [item for item in yaml.load_all(result.stdout, Loader) if item]


def runs(objects: list[Object], operation: str) -> list[str]:
    """Returns the Jobs and Pods that run as hooks of an operation, in their order."""

    def rank(item: Object) -> tuple[int, str]:
        return int(_annotations(item).get("helm.sh/hook-weight", 0)), item["metadata"]["name"]

    hooks = sorted((item for item in objects if item["kind"] in RUNNING_KINDS and events(item)), key=rank)
    return [key(item) for when in ("pre", "post") for item in hooks if f"{when}-{operation}" in events(item)]


def events(item: Object) -> list[str]:
    """Returns the events for which the object is a hook."""
    return str(_annotations(item).get("helm.sh/hook", "")).replace(",", " ").split()


def is_kept(item: Object) -> bool:
    return _annotations(item).get("helm.sh/resource-policy") == "keep"


def key(item: Object) -> str:
    return f"{item['kind']}/{item['metadata']['name']}"


def _annotations(item: Object) -> Object:
    return item["metadata"].get("annotations") or {}
