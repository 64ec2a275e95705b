"""Releases of a chart that meet an outage, a slow step or a manual change. A missing ConfigMap stands for an outage."""

from __future__ import annotations

from copy import deepcopy

from comparisons.incidents.conditions import (
    APP,
    Condition,
    exists,
    has_pod,
    has_result,
    is_ready,
    is_removed,
    is_rolled_back,
    is_stopped,
    is_terminating,
    matches,
    message_names,
    serves,
)
from comparisons.incidents.drill import Drill
from comparisons.incidents.manifests import BAD, annotated, config_map, deployment, hook, in_namespace, manifest
from comparisons.incidents.namespace import DrillNamespace
from comparisons.incidents.run import Run
from comparisons.incidents.sides import Side
from hooks.component.model.names import HOOK_DELETE_POLICY
from tests.support.types import Object

SERVICE = config_map("outside-service")
"""Stands for a database or a registry. The drills create it themselves."""
SETTINGS = config_map("settings", "{{ .Values.text }}")
TIMEOUT = 30
"""Seconds, for the drills in which a healthy step must not time out, or in which the operator polls."""


# Outages


async def migration_fails_until_reconciled(run: Run) -> None:
    migration = annotated(hook("migrate", "pre-upgrade", needs=SERVICE), HOOK_DELETE_POLICY, "hook-succeeded")
    await run.install(deployment("web"), rollback="automatic")
    await run.commit(deployment("web", "2"), migration)
    await run.wait_for(is_rolled_back())
    await _reconcile_after_outage(run)


async def registry_outage_exhausts_retries(run: Run) -> None:
    await run.install(deployment("web"), rollback="automatic")
    await run.commit(deployment("web", "2", config=SERVICE))
    await run.wait_for(is_rolled_back())
    await _reconcile_after_outage(run)


async def _reconcile_after_outage(run: Run) -> None:
    await run.expect_of_ours(message_names("kubectl component reconcile"))
    await run.namespace.apply(SERVICE)
    await run.side.reconcile(APP)
    await run.expect(serves("web", "2"), is_ready())


async def install_hook_is_retried(run: Run) -> None:
    await run.commit(deployment("web", "2"), hook("migrate", "pre-install", needs=SERVICE))
    await run.start_application(APP)
    await _recover_without_command(run)


async def upgrade_hook_is_retried(run: Run) -> None:
    await run.install(deployment("web"))
    await run.commit(deployment("web", "2"), hook("migrate", "pre-upgrade", needs=SERVICE))
    await _recover_without_command(run)


async def chart_test_is_retried(run: Run) -> None:
    await run.install(deployment("web"), runs_tests=True)
    await run.commit(deployment("web", "2"), hook("check", "test", needs=SERVICE))
    await _recover_without_command(run)


async def _recover_without_command(run: Run) -> None:
    await run.wait_for(is_stopped())
    await run.namespace.apply(SERVICE)
    await run.expect(serves("web", "2"), is_ready())


async def hotfix_while_chart_repository_is_down(run: Run) -> None:
    await run.install(SETTINGS)
    await run.repository.take_down()
    await run.side.set_values(APP, text="hotfix")
    await run.expect(_has_text("hotfix"))


async def deleted_while_chart_repository_is_down(run: Run) -> None:
    await run.install(config_map("settings"), deployment("web"))
    await run.repository.take_down()
    await run.namespace.delete(SETTINGS)
    await run.side.reconcile(APP)
    await run.expect(exists(SETTINGS))


async def controller_killed_during_migration(run: Run) -> None:
    migration = hook("migrate", "pre-upgrade", ends_after="10s")
    await run.install(deployment("web"))
    await run.commit(deployment("web", "2"), migration)
    await run.wait_for(has_pod("migrate"))
    uid = (await run.namespace.get(migration))["metadata"]["uid"]
    await run.side.restart_controller()
    await run.expect(serves("web", "2"))
    await run.check(matches(migration, "has run once", lambda live: live["metadata"]["uid"] == uid))


async def namespace_hangs_in_terminating(run: Run) -> None:
    namespace = manifest("v1", "Namespace", f"{run.namespace.name}-data")
    settings = in_namespace(config_map("settings"), namespace["metadata"]["name"])
    await run.install(namespace, settings, deployment("web"))
    await run.namespace.set_finalizer(settings, present=True)
    await run.namespace.delete(namespace)
    await run.wait_for(is_terminating(settings))
    await run.commit(namespace, settings, deployment("web", "2"))
    await run.namespace.set_finalizer(settings, present=False)
    await run.expect(exists(settings), serves("web", "2"))


# Bad versions


async def fix_during_hanging_upgrade(run: Run) -> None:
    await run.install(deployment("web"), rollback="automatic")
    await run.commit(deployment("web", "2", ready_after="never"))
    await run.wait_for(has_pod("web", "2"))
    await run.commit(deployment("web", "3"))
    await run.expect(serves("web", "3"), is_ready())


async def failed_test_is_rolled_back(run: Run) -> None:
    await run.install(deployment("web"), rollback="automatic", runs_tests=True)
    await run.commit(deployment("web", "2"), hook("check", "test", needs=SERVICE))
    await run.wait_for(is_rolled_back())
    await run.expect(serves("web"))
    await run.commit(deployment("web", "3"), hook("check", "test"))
    await run.expect(serves("web", "3"), is_ready())


async def broken_templates_prune_nothing(run: Run) -> None:
    await run.install(deployment("web"), config_map("settings"))
    for text in ("{{ if }}", '{{ fail "no" }}', "not: [yaml"):
        await run.commit_broken_template(text)
        await run.wait_for(is_stopped())
    await run.check(serves("web"), exists(SETTINGS))


async def strategy_becomes_recreate(run: Run) -> None:
    web = deployment("web", "2")
    web["spec"]["strategy"] = {"type": "Recreate"}
    await run.install(deployment("web"))
    await run.commit(web)
    await run.expect(serves("web", "2"))


async def autoscaler_and_rollback(run: Run) -> None:
    """No autoscaler runs here, so the drill scales the Deployment."""
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
    spec = {"scaleTargetRef": target, "maxReplicas": 5}
    autoscaler = manifest("autoscaling/v2", "HorizontalPodAutoscaler", "web", spec=spec)
    await run.install(deployment("web"), rollback="automatic")
    await run.commit_and_wait(_without_replicas(deployment("web")), autoscaler)
    await run.namespace.patch(deployment("web"), {"spec": {"replicas": 3}})
    await run.commit(_without_replicas(deployment("web", BAD)), autoscaler)
    await run.wait_for(is_rolled_back())
    await run.check(_has_replicas("web", 3))


async def slow_migration_and_slow_start(run: Run) -> None:
    """Each step fits into the timeout, but both together do not."""
    duration = f"{run.side.timeout * 6 // 10}s"
    await run.install(deployment("web"), rollback="automatic")
    await run.commit(deployment("web", "2", ready_after=duration), hook("migrate", "pre-upgrade", duration))
    await run.wait_for(has_result())
    await run.check(is_ready(), serves("web", "2"))


# Manual changes


async def release_after_manual_edit(run: Run) -> None:
    await run.install(deployment("web"), deployment("worker"), rollback="automatic")
    await run.namespace.patch(deployment("worker"), {"spec": {"replicas": 0}})
    await run.namespace.until_unavailable("worker")
    await run.commit_and_wait(deployment("web", "2"), deployment("worker"))
    await run.expect(_is_restored_or_named("worker"))


async def mended_by_hand_while_suspended(run: Run) -> None:
    await run.install(deployment("web"), deployment("worker"), config_map("settings"))
    await run.side.set_suspended(APP, suspended=True)
    await run.namespace.patch(deployment("worker"), {"spec": {"replicas": 0}})
    await run.commit(deployment("web", "2"), deployment("worker"))
    await run.side.set_suspended(APP, suspended=False)
    await run.expect(serves("web", "2"), _is_restored_or_named("worker"), is_removed(SETTINGS))


async def values_secret_is_rotated(run: Run) -> None:
    await run.namespace.apply(_values_secret("old"))
    await run.install(SETTINGS, values_secret="values")
    await run.namespace.apply(_values_secret("new"))
    await run.expect(_has_text("new"))
    await run.namespace.delete(_values_secret("new"))
    await run.expect_of_ours(is_stopped())
    await run.namespace.apply(_values_secret("newest"))
    await run.expect(_has_text("newest"))


def _values_secret(text: str) -> Object:
    secret = manifest("v1", "Secret", "values", stringData={"values.yaml": f"text: {text}"})
    secret["metadata"]["labels"] = {"reconcile.fluxcd.io/watch": "Enabled"}
    return secret


def _has_text(text: str) -> Condition:
    return matches(SETTINGS, f"says {text}", lambda live: live.get("data") == {"text": text})


def _has_replicas(name: str, count: int) -> Condition:
    return matches(deployment(name), f"has {count} replicas", lambda live: live["spec"]["replicas"] == count)


def _is_restored_or_named(name: str) -> Condition:
    """A Component does not apply unchanged manifests again in a release, but it must say what it has left."""

    async def is_met(namespace: DrillNamespace, side: Side) -> bool:
        states = (_has_replicas(name, 1), message_names(f"/{name}. To undo the edits"))
        return any([await state.is_met(namespace, side) for state in states])

    return Condition("the edit is restored or named", is_met)


def _without_replicas(workload: Object) -> Object:
    changed = deepcopy(workload)
    del changed["spec"]["replicas"]
    return changed


DRILLS = (
    Drill(migration_fails_until_reconciled, has_chart=True),
    Drill(registry_outage_exhausts_retries, has_chart=True, min_timeout=TIMEOUT),
    Drill(install_hook_is_retried, has_chart=True),
    Drill(upgrade_hook_is_retried, has_chart=True),
    Drill(chart_test_is_retried, has_chart=True),
    Drill(hotfix_while_chart_repository_is_down, has_chart=True),
    Drill(deleted_while_chart_repository_is_down, has_chart=True),
    Drill(controller_killed_during_migration, has_chart=True, min_timeout=TIMEOUT, runs_alone=True),
    Drill(namespace_hangs_in_terminating, has_chart=True),
    Drill(fix_during_hanging_upgrade, has_chart=True, min_timeout=TIMEOUT),
    Drill(failed_test_is_rolled_back, has_chart=True, min_timeout=TIMEOUT),
    Drill(broken_templates_prune_nothing, has_chart=True),
    Drill(strategy_becomes_recreate, has_chart=True),
    Drill(autoscaler_and_rollback, has_chart=True, min_timeout=TIMEOUT),
    Drill(slow_migration_and_slow_start, has_chart=True, min_timeout=2 * TIMEOUT),
    Drill(release_after_manual_edit, has_chart=True, min_timeout=TIMEOUT),
    Drill(mended_by_hand_while_suspended, has_chart=True),
    Drill(values_secret_is_rotated, has_chart=True, min_timeout=TIMEOUT),
)
