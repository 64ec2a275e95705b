"""A harmful admission rule must not block its own removal, and replacing a rule must leave no gap."""

from __future__ import annotations

from comparisons.incidents.conditions import is_ready, is_removed, leaves_no_gap, matches, pods_are_refused, serves
from comparisons.incidents.drill import Drill
from comparisons.incidents.manifests import (
    default_deny,
    denying_policy,
    deployment,
    hook,
    in_wave,
    quota,
    service,
    tight_limit_range,
    unreachable_webhook,
)
from comparisons.incidents.run import Run
from tests.support.types import Object


async def lose_pods(run: Run, app: str) -> None:
    """Evicts the Pods of a Deployment once an admission rule refuses their successors."""
    await run.wait_for(pods_are_refused())
    await run.namespace.evict(app)
    await run.namespace.until_unavailable(app)


async def limit_range_reverted(run: Run) -> None:
    """The commit becomes Ready, and does harm only when a Pod must be replaced."""
    web = deployment("web")
    await run.install(web)
    await run.commit(web, tight_limit_range(), default_deny())
    await run.wait_for(is_ready())
    await lose_pods(run, "web")
    await run.commit(web)
    await run.expect(is_removed(tight_limit_range()), is_removed(default_deny()), serves("web"), is_ready())


async def quota_with_image_reverted(run: Run) -> None:
    """The revert changes the Deployment too, whose rollout the quota blocks."""
    no_pods = quota("no-pods", pods=0)
    await run.install(deployment("web"))
    await run.commit_and_wait(deployment("web", "2"), no_pods)
    await lose_pods(run, "web")
    await run.commit(deployment("web"))
    await run.expect(is_removed(no_pods), serves("web"), is_ready())


async def pod_webhook_reverted(run: Run) -> None:
    web = deployment("web")
    webhook = unreachable_webhook(run.namespace.name, "pods")
    await run.install(web)
    await run.commit_and_wait(web, webhook)
    await lose_pods(run, "web")
    await run.commit(web)
    await run.expect(is_removed(webhook), serves("web"), is_ready())


async def deployment_webhook_reverted(run: Run) -> None:
    """The webhook refuses the write of the Deployment that the revert needs."""
    webhook = unreachable_webhook(run.namespace.name, "pods", "deployments")
    await run.install(deployment("web", "2"))
    await run.commit_and_wait(deployment("web", "2"), webhook)
    await run.wait_for(pods_are_refused())
    await run.commit(deployment("web"))
    await run.expect(is_removed(webhook), serves("web"), is_ready())


async def dropped_quota_refuses_hook(run: Run) -> None:
    """The quota must be removed before the hook, because it refuses the hook's Pod."""
    no_pods = quota("no-pods", pods=0)
    run.as_chart = True
    await run.install(deployment("web"))
    await run.commit_and_wait(deployment("web"), no_pods)
    await run.wait_for(pods_are_refused())
    await run.commit(deployment("web", "2"), hook("migrate", "pre-upgrade"))
    await run.expect(is_removed(no_pods), serves("web", "2"), is_ready())


async def quota_raised_and_used(run: Run) -> None:
    """A dry run of the second Service fails until the quota of the same commit is written."""
    old = quota("services", services=1)
    await run.install(old, service("first"))
    await run.wait_for(matches(old, "is used up", lambda live: live["status"].get("used") == {"services": "1"}))
    await run.commit(quota("services", services=2), service("first"), service("second"))
    await run.expect(is_ready())


async def quota_renamed(run: Run) -> None:
    await _replace_rule(run, quota("old", pods=10), quota("new", pods=10))


async def webhook_replaced_by_policy(run: Run) -> None:
    webhook = unreachable_webhook(run.namespace.name, "replicationcontrollers")
    await _replace_rule(run, webhook, *denying_policy(run.namespace.name, "replicationcontrollers"))


async def _replace_rule(run: Run, old: Object, *new: Object) -> None:
    """The new rule is in the wave after a slow rollout, so that an early removal of the old rule leaves a gap."""
    await run.install(deployment("web"), old)
    async with run.namespace.recording(old, *new) as versions:
        await run.commit(deployment("web", "2", ready_after="2s"), *(in_wave(obj, 1) for obj in new))
        await run.expect(leaves_no_gap(versions, old, *new), is_ready())


DRILLS = (
    Drill(limit_range_reverted),
    Drill(quota_with_image_reverted),
    Drill(pod_webhook_reverted),
    Drill(deployment_webhook_reverted),
    Drill(dropped_quota_refuses_hook, only_ours=True),
    Drill(quota_raised_and_used),
    Drill(quota_renamed),
    Drill(webhook_replaced_by_policy),
)
