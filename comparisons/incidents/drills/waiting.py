"""A hotfix or a revert must get past something that is not ready, with `spec.wait: false` where waiting is promised."""

from __future__ import annotations

import time
from collections.abc import Callable

from comparisons.incidents.conditions import (
    APP,
    Condition,
    exists,
    has_pod,
    has_result,
    is_ready,
    is_removed,
    is_stopped,
    is_terminating,
    matches,
    message_names,
    serves,
)
from comparisons.incidents.drill import Drill
from comparisons.incidents.manifests import (
    BAD,
    config_map,
    deployment,
    image,
    in_wave,
    stateful_set,
    unbound_pvc,
    unreachable_api,
)
from comparisons.incidents.run import Run
from tests.support.checks import condition
from tests.support.types import Object


async def hotfix_behind_broken_wave(run: Run) -> None:
    await run.install(deployment("db"), in_wave(deployment("web"), 1))
    await run.commit_and_wait(deployment("db", BAD), in_wave(deployment("web"), 1))
    await run.commit_and_wait(deployment("db", BAD), in_wave(deployment("web", "2"), 1))
    await _pass_with_switch(run, APP)
    await run.expect_of_ours(is_stopped())


async def hotfix_behind_dependency(run: Run) -> None:
    await _hold_behind_crashed_dependency(run)
    await _pass_with_switch(run, "db")


async def hotfix_with_switch_on_dependent(run: Run) -> None:
    """The team of the dependent application may have no permission to edit the dependency."""
    await _hold_behind_crashed_dependency(run)
    await _pass_with_switch(run, APP)


async def hotfix_behind_finalizer(run: Run) -> None:
    """The dependency cannot finish its pruning. Its own hotfix needs no switch, but that of its dependent does."""
    stuck = config_map("stuck")
    await _install_with_dependency(run, deployment("db"), stuck)
    await run.namespace.set_finalizer(stuck, present=True)
    await run.commit(deployment("web"), db=[deployment("db")])
    await run.wait_for(is_terminating(stuck))
    await run.commit(deployment("web", "2"), db=[deployment("db", "2")])
    await run.expect(serves("db", "2"))
    await run.wait_for(has_result("db"), has_result())
    await _pass_with_switch(run, "db")


async def _install_with_dependency(run: Run, *db_objects: Object) -> None:
    await run.commit(deployment("web"), db=db_objects)
    await run.create_application("db")
    await run.create_application(APP, depends_on="db")


async def _hold_behind_crashed_dependency(run: Run) -> None:
    await _install_with_dependency(run, deployment("db"))
    await run.namespace.crash("db")
    await run.commit(deployment("web", "2"), db=[deployment("db")])
    await run.wait_for(has_result("db"))


async def _pass_with_switch(run: Run, name: str) -> None:
    """Shows that the hotfix web:2 is held, and that it is applied when this application stops waiting."""
    await run.expect_of_ours(message_names("spec.wait"))
    hotfix = matches(deployment("web"), "has the hotfix", _has_image("2"))
    await run.note_held(hotfix.qualified("without the switch"))
    await run.side.stop_waiting(name)
    await run.expect(serves("web", "2"))


async def broken_stateful_set_reverted(run: Run) -> None:
    """Kubernetes does not replace a StatefulSet's Pod that has never been ready, so a person must delete the Pod."""
    await run.install(stateful_set("db"))
    await run.commit(stateful_set("db", BAD))
    await run.wait_for(has_pod("db", BAD))
    await run.commit_and_wait(stateful_set("db"))
    await run.expect(matches(stateful_set("db"), "is reverted", _has_image("1")))
    await run.check(serves("db").qualified("before its Pod is deleted"), is_expected=False)
    await run.namespace.evict("db")
    await run.expect(serves("db"), is_ready())


async def unbound_pvc_reverted(run: Run) -> None:
    """The revert is committed while the tool still waits for the PVC."""
    pvc = unbound_pvc("data")
    await run.install(deployment("web"))
    timeout_at = time.monotonic() + run.side.timeout
    await run.commit(deployment("web"), pvc)
    await run.wait_for(exists(pvc))
    await run.commit(deployment("web"))
    await run.expect(is_ready())
    await run.note_held(is_removed(pvc))

    async def is_early(*_: object) -> bool:
        return time.monotonic() < timeout_at

    await run.check(Condition("the revert ends before the timeout", is_early))


async def hotfix_while_api_is_down(run: Run) -> None:
    """An aggregated API that is down makes the discovery of kinds incomplete."""
    api = unreachable_api(run.namespace.name)
    await run.install(deployment("web"), config_map("notes"))
    await run.namespace.apply(api)
    await run.wait_for(matches(api, "is down", lambda live: condition(live, "Available").get("status") == "False"))
    await run.commit(deployment("web", "2"))
    await run.expect(serves("web", "2"), is_removed(config_map("notes")), is_ready())
    await run.namespace.delete(api)


def _has_image(tag: str) -> Callable[[Object], bool]:
    return lambda workload: workload["spec"]["template"]["spec"]["containers"][0]["image"] == image(tag)


DRILLS = (
    Drill(hotfix_behind_broken_wave),
    Drill(hotfix_behind_dependency),
    Drill(hotfix_with_switch_on_dependent),
    Drill(hotfix_behind_finalizer),
    Drill(broken_stateful_set_reverted),
    Drill(unbound_pvc_reverted, min_timeout=120),
    Drill(hotfix_while_api_is_down, runs_alone=True),
)
