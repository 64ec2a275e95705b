"""What a chart calls for, read from the output of the real `helm template`."""

from __future__ import annotations

import asyncio
import os
from pathlib import Path
from tempfile import mkdtemp

import yaml

from hooks.common.http import AsyncClient
from hooks.kube.discovery import ACCEPT, ROOTS
from tests.e2e.controlplane.cluster import Cluster
from tests.e2e.programs import binary
from tests.support.types import Object

RUNNING = ("Job", "Pod")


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


async def rendered(cluster: Cluster, files: dict[str, bytes], name: str, *flags: str) -> list[Object]:
    """The files are in the folder `chart`. `name` is that of the release and of its Namespace."""
    folder = Path(mkdtemp(dir=cluster.folder))
    for path, data in files.items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_bytes(data)
    own = {"HOME": str(cluster.folder), "KUBECONFIG": str(cluster.admin), "PATH": os.environ["PATH"]}
    words = "template", name, str(folder / "chart"), f"--namespace={name}", "--include-crds", *flags
    pipe = asyncio.subprocess.PIPE
    process = await asyncio.create_subprocess_exec(binary("helm"), *words, env=own, stdout=pipe, stderr=pipe)
    printed, error = await process.communicate()
    assert process.returncode == 0, f"Helm refuses the chart: {error.decode().strip()}"
    return [item for item in yaml.load_all(printed, Loader) if item]


def runs(objects: list[Object], operation: str) -> list[str]:
    """Returns the Jobs and Pods that run as hooks of an operation, in their order."""

    def rank(item: Object) -> tuple[int, str]:
        return int(_notes(item).get("helm.sh/hook-weight", 0)), item["metadata"]["name"]

    hooks = sorted((item for item in objects if item["kind"] in RUNNING and events(item)), key=rank)
    return [key(item) for when in ("pre", "post") for item in hooks if f"{when}-{operation}" in events(item)]


def events(item: Object) -> list[str]:
    return str(_notes(item).get("helm.sh/hook", "")).replace(",", " ").split()


def kept(item: Object) -> bool:
    return _notes(item).get("helm.sh/resource-policy") == "keep"


def key(item: Object) -> str:
    return f"{item['kind']}/{item['metadata']['name']}"


def _notes(item: Object) -> Object:
    return item["metadata"].get("annotations") or {}
