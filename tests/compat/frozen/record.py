"""`make freeze`: runs each release from the history for each state whose file is missing, and writes that file.

It never replaces a file. If a release does not reach a state that it should have, the command fails.
"""

from __future__ import annotations

import asyncio
import sys
import traceback
from pathlib import Path
from tempfile import TemporaryDirectory, mkdtemp

from tests.compat.frozen import aruba_states, component_states
from tests.compat.frozen.cloud import dump_cloud
from tests.compat.frozen.cluster import dump_objects
from tests.compat.frozen.files import write_state
from tests.compat.frozen.states import State
from tests.compat.trees import Tree
from tests.compat.upgrade import upgrade_cluster
from tests.support.manifests import name_of
from tests.support.releases import RELEASES, extract_release

ALL_STATES = (*aruba_states.STATES, *component_states.STATES)
CONCURRENT_CLUSTERS = 4


async def record_state(state: State, release: str, tree: Tree, folder: Path) -> None:
    async with upgrade_cluster(state.operator, folder) as cluster:
        cluster.environ |= state.environ
        async with cluster.running(tree):
            await state.reach(cluster)
        own_crds = {name_of(crd) for crd in tree.crds(state.operator)}
        content = {"stoppedAt": cluster.clock.now(), "objects": dump_objects(cluster.kubernetes, own_crds)}
        if state.operator == "aruba":
            content["cloud"] = dump_cloud(cluster.simulator)
        write_state(state.file(release), content)


async def record_missing_states(folder: Path) -> bool:
    """Prints one line for each file that was missing. Returns whether all of them could be written."""
    clusters = asyncio.Semaphore(CONCURRENT_CLUSTERS)

    async def record(state: State, release: str, tree: Tree) -> bool:
        label = f"{release} {state.operator} {state.name}"
        try:
            async with clusters:
                await record_state(state, release, tree, Path(mkdtemp(dir=folder)))
        except AssertionError:
            print(f"{label}: NOT REACHED\n{traceback.format_exc()}", flush=True)
            return False
        print(f"{label}: written", flush=True)
        return True

    recordings = []
    for release in reversed(RELEASES):
        missing = [state for state in ALL_STATES if release in state.releases and not state.file(release).exists()]
        if missing:
            tree = Tree(extract_release(release, folder / release, ".", ":!tests"), folder)
            recordings += [record(state, release, tree) for state in missing]
    return all(await asyncio.gather(*recordings))


if __name__ == "__main__":
    with TemporaryDirectory() as temporary:
        is_complete = asyncio.run(record_missing_states(Path(temporary)))
    sys.exit(0 if is_complete else 1)
