"""A broken successor must not cost the running version its Pods, or anything that those Pods need."""

from __future__ import annotations

from comparisons.incidents.conditions import exists, has_pod, is_ready, is_removed, serves
from comparisons.incidents.drill import Drill
from comparisons.incidents.manifests import BAD, allow_policy, config_map, deployment
from comparisons.incidents.run import Run


async def broken_rename(run: Run) -> None:
    """The old Deployment is removed only when the image of its successor is repaired."""
    await run.install(deployment("web"))
    await run.commit_and_wait(deployment("site", BAD))
    await run.check(serves("web"))
    await run.commit(deployment("site", "2"))
    await run.expect(serves("site", "2"), is_removed(deployment("web")), is_ready())


async def broken_rename_with_policy(run: Run) -> None:
    await run.install(deployment("web"), allow_policy("web"))
    await run.commit_and_wait(deployment("site", BAD), allow_policy("site"))
    await run.check(serves("web"), exists(allow_policy("web")))


async def broken_rename_then_other_commit(run: Run) -> None:
    """The last commit does not change the broken Deployment, which must still hold back the pruning."""
    await run.install(deployment("web"), config_map("notes"))
    await run.commit_and_wait(deployment("site", BAD), config_map("notes"))
    await run.commit_and_wait(deployment("site", BAD), config_map("notes", "2"))
    await run.check(serves("web"))


async def broken_rename_in_two_commits(run: Run) -> None:
    await run.install(deployment("web"))
    await run.commit_and_wait(deployment("web"), deployment("site", BAD))
    await run.commit_and_wait(deployment("site", BAD))
    await run.check(serves("web"))


async def hashed_config_then_eviction(run: Run) -> None:
    await _evict_after_bad_releases(run, "config-b")


async def second_bad_config_hash(run: Run) -> None:
    await _evict_after_bad_releases(run, "config-b", "config-c")


async def _evict_after_bad_releases(run: Run, *config_names: str) -> None:
    """Each release has a ConfigMap with a new name. The first version can only restart with its own ConfigMap."""
    first = config_map("config-a")
    await run.install(first, deployment("web", config=first))
    for config in map(config_map, config_names):
        await run.commit_and_wait(config, deployment("web", BAD, config=config))
    await run.wait_for(has_pod("web", BAD))
    await run.namespace.evict("web")
    await run.expect(serves("web"))


DRILLS = (
    Drill(broken_rename),
    Drill(broken_rename_with_policy),
    Drill(broken_rename_then_other_commit),
    Drill(broken_rename_in_two_commits),
    Drill(hashed_config_then_eviction),
    Drill(second_bad_config_hash),
)
