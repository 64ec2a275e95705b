"""A rollback must undo what an upgrade has broken, and nothing else. Only a real change may end it."""

from __future__ import annotations

from comparisons.incidents.conditions import (
    APP,
    are_unwritten,
    exists,
    has_result,
    is_not_rolled_back,
    is_ready,
    is_removed,
    is_rolled_back,
    message_names,
    serves,
)
from comparisons.incidents.drill import Drill
from comparisons.incidents.drills.admission import lose_pods
from comparisons.incidents.manifests import config_map, default_deny, deployment, tight_limit_range
from comparisons.incidents.run import Run
from comparisons.incidents.sides import HISTORY

ROLLBACK_TIMEOUT = 30
"""Seconds. A healthy rollout that takes twice as long is rolled back, so a busy machine needs this much."""


async def readme_after_rollback(run: Run) -> None:
    """The second version passes its probes, so only a person can tell that it is bad."""
    await _install_two_versions(run)
    await run.side.roll_back(APP)
    await run.wait_for(serves("web"), has_result())
    web = await run.namespace.get(deployment("web"))
    await run.commit_readme("Do not deploy version 2.")
    await run.wait_for(has_result())
    await run.check(are_unwritten(web), serves("web"))


async def rollback_after_readmes(run: Run) -> None:
    """Commits that change no manifest must not push the good version out of the history."""
    await _install_two_versions(run)
    for number in range(HISTORY):
        await run.commit_readme(f"Edition {number}")
        await run.wait_for(is_ready())
    await run.side.roll_back(APP)
    await run.expect(serves("web"))


async def _install_two_versions(run: Run) -> None:
    await run.install(deployment("web"), rollback="manual")
    await run.commit(deployment("web", "2"))
    await run.wait_for(is_ready())


async def hotfix_beside_crash_is_kept(run: Run) -> None:
    await run.install(deployment("web"), deployment("other"), rollback="automatic")
    await run.namespace.crash("other")
    await run.commit_and_wait(deployment("web", "2"), deployment("other"))
    await run.side.until_remediated(APP)
    await run.wait_for(has_result())
    await run.check(serves("web", "2"))
    await run.expect_of_ours(is_not_rolled_back())


async def limit_range_revert_is_kept(run: Run) -> None:
    """The last revision that was Ready has the LimitRange, so a rollback of the revert would restore it.

    The revert also writes a ConfigMap, because an upgrade that has written nothing is never rolled back.
    """
    web = deployment("web")
    await run.install(web, config_map("notes"), rollback="automatic")
    await run.commit(web, config_map("notes", "2"), tight_limit_range())
    await run.wait_for(is_ready())
    await lose_pods(run, "web")
    await run.commit(web, config_map("notes"))
    await run.expect(is_removed(tight_limit_range()), serves("web"), is_ready())


async def harmful_policy_is_rolled_back(run: Run) -> None:
    """The upgrade does not change the workload that it breaks.

    NetworkPolicies have no effect here, so the drill crashes the workload. A new Deployment keeps the upgrade from
    finishing before that.
    """
    await run.install(deployment("web"), rollback="automatic")
    await run.commit(deployment("web"), default_deny(), deployment("worker", ready_after="never"))
    await run.wait_for(exists(default_deny()))
    await run.namespace.crash("web")
    await run.namespace.mark_ready("worker")
    await run.expect(is_removed(default_deny()))
    await run.namespace.mark_ready("web")
    await run.expect_of_ours(is_rolled_back(), message_names("/web"))


DRILLS = (
    Drill(readme_after_rollback),
    Drill(rollback_after_readmes),
    Drill(hotfix_beside_crash_is_kept, min_timeout=ROLLBACK_TIMEOUT),
    Drill(limit_range_revert_is_kept, min_timeout=ROLLBACK_TIMEOUT),
    Drill(harmful_policy_is_rolled_back, min_timeout=ROLLBACK_TIMEOUT),
)
