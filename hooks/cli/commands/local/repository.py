"""Serves a folder of this machine as the content of every GitRepository."""

import errno
from contextlib import AsyncExitStack
from functools import partial
from pathlib import Path

from hooks.cli.bundles.folder import MAX_READ_BYTES
from hooks.cli.checkout.ignore_rules import GIT_IGNORE
from hooks.cli.checkout.source_folder import SourceFolder
from hooks.cli.commands.local.stack import LocalCluster, serve_app, start_task
from hooks.cli.commands.manifests import CLUSTER_FILE
from hooks.cli.connection.cluster_guard import CRDS_PATH
from hooks.common.kube_types.objects import dig
from hooks.common.parsing.documents import read_objects
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.files import read_file
from hooks.component.render.fault import BadInput
from hooks.fakes.source_controller import SourceController, git_repository_crd


async def serve_repository(stack: AsyncExitStack, cluster: LocalCluster, folder: Path, state_dir: Path) -> None:
    """Plays Flux's source controller until the stack is closed. A cluster that has Flux's own CRD keeps it."""
    response = await cluster.kube.post(CRDS_PATH, json=git_repository_crd())
    if response.status_code not in (201, 409):
        raise ValueError(f"the CRD of GitRepository was rejected: {response.text[:500]}")
    controller = SourceController(partial(read_repository, folder, state_dir), cluster.kube, cluster.clock)
    start_task(stack, controller.run(await serve_app(stack, controller)))


async def create_namespaces(cluster: LocalCluster, folder: Path) -> None:
    """Creates the Namespaces that the objects of the cluster file are in. In a real cluster, `install` does that."""
    try:
        objects = read_objects({CLUSTER_FILE: read_file(folder / CLUSTER_FILE)}, lambda _: None)
        names = {dig(item, "metadata", "namespace") for _, item in objects}
    except InvalidFileError:  # the file is optional, and kubectl reports its mistakes
        return
    for name in filter(None, names):
        namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
        await cluster.kube.post("/api/v1/namespaces", json=namespace)


def read_repository(folder: Path, state_dir: Path) -> dict[str, bytes]:
    """Returns the files that a commit of the whole folder would have, without those of local mode. Raises OSError."""
    top, state = folder.resolve(), state_dir.resolve()
    own = (f"{state.relative_to(top).as_posix()}/",) if top in state.parents else ()
    try:
        source = SourceFolder(folder, as_commit=True)
    except BadInput as error:
        raise OSError(errno.EINVAL, str(error), str(folder)) from None
    names = [name for name in source if not name.startswith(own)]
    if sum(map(source.size, names)) > MAX_READ_BYTES:
        advice = f"it has more than {MAX_READ_BYTES >> 20} MiB: list the large files in its {GIT_IGNORE}"
        raise OSError(errno.EFBIG, advice, str(folder))
    return {name: source[name] for name in names}
