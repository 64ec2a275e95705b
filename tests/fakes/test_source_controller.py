"""The fake source controller never publishes an incomplete repository, from which a Component would prune objects."""

from __future__ import annotations

import asyncio

from hooks.cli.connection.cluster_guard import CRDS_PATH
from hooks.common.clock import SystemClock, seeded_random
from hooks.common.http import AsyncClient
from hooks.component.archive import unpack
from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.loopback import Loopback
from hooks.fakes.source_controller import GROUP, SourceController, git_repository_crd

GIT_REPOSITORIES = f"/apis/{GROUP}/v1/namespaces/default/gitrepositories"
FIRST, SECOND = {"a.yaml": b"1"}, {"a.yaml": b"2"}  # two versions of the repository's files


async def test_only_settled_and_readable_files_become_the_artifact():
    """The controller reads the files once in each round. They are settled when two reads in a row are equal."""
    clock, rounds = SystemClock(), []
    api = KubernetesApi(clock, seeded_random(0))
    net = Loopback({"kubernetes": api.app})
    reads = [FIRST, FIRST, {}, FIRST, None, SECOND, SECOND]  # {}: the folder is being rewritten; None: unreadable

    def read_files():
        if (files := reads.pop(0)) is None:
            raise PermissionError(13, "Permission denied", "a.yaml")
        return files

    class ObservingClock(SystemClock):  # the controller sleeps after each round, so `sleep` records the round's result
        async def sleep(self, seconds):
            if status := (await client.get(f"{GIT_REPOSITORIES}/shop")).json().get("status"):
                archive = await client.get(status["artifact"]["url"])
                rounds.append((status["conditions"][0]["status"], dict(unpack(archive.content))))
            if not reads:
                raise asyncio.CancelledError

    async with AsyncClient(transport=net, base_url="http://kubernetes") as client:
        await client.post(CRDS_PATH, json=git_repository_crd())
        source = {"apiVersion": f"{GROUP}/v1", "kind": "GitRepository", "metadata": {"name": "shop"}, "spec": {}}
        (await client.post(GIT_REPOSITORIES, json=source)).raise_for_status()
        net.hosts["artifacts"] = controller = SourceController(read_files, client, ObservingClock())
        await asyncio.wait([asyncio.create_task(controller.run("http://artifacts"))])
    assert rounds == [("True", FIRST)] * 3 + [("False", FIRST)] * 2 + [("True", SECOND)]  # Ready, files
