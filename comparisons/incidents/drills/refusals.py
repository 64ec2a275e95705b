"""A commit that the API server refuses must not be half applied, and a valid commit must not be taken for one."""

from __future__ import annotations

from comparisons.incidents.conditions import (
    APP,
    are_unwritten,
    exists,
    has_pod,
    has_spec,
    is_not_rolled_back,
    is_ready,
    matches,
    message_names,
    serves,
)
from comparisons.incidents.drill import Drill
from comparisons.incidents.manifests import (
    config_map,
    deployment,
    hook,
    manifest,
    role_binding,
    service,
    widget,
    widget_crd,
    with_other_selector,
)
from comparisons.incidents.run import Run


async def invalid_object_reverted(run: Run) -> None:
    first = config_map("a"), config_map("b"), deployment("web")
    await run.install(*first)
    before = [await run.namespace.get(obj) for obj in first]
    invalid = service("web", port=99999)
    await run.commit_and_wait(config_map("a", "2"), config_map("b", "2"), deployment("web", "2"), invalid)
    await run.check(are_unwritten(*before))
    await run.expect(message_names("99999"))
    await run.commit(*first)
    await run.expect(serves("web"), is_ready())


async def immutable_edit_with_removal(run: Run) -> None:
    """A commit that has written nothing needs no rollback, and its status keeps naming what it has not removed."""
    binding = role_binding("contractor")
    await run.install(deployment("web"), deployment("other"), binding, rollback="automatic")
    web = await run.namespace.get(deployment("web"))
    await run.commit_and_wait(deployment("web", "2"), with_other_selector(deployment("other")))
    await run.side.until_remediated(APP)
    await run.check(are_unwritten(web), exists(binding))
    await run.expect_of_ours(is_not_rolled_back(), message_names("contractor"))


async def missing_crd_reverted(run: Run) -> None:
    await run.install(deployment("web"))
    web = await run.namespace.get(deployment("web"))
    await run.commit_and_wait(deployment("web", "2"), widget(run.namespace.name))
    await run.check(are_unwritten(web))
    await run.commit(deployment("web"))
    await run.expect(is_ready())


async def revert_to_empty_spec(run: Run) -> None:
    """A server-side apply that removes the last field of a spec makes that spec null, which our CRD must accept."""
    project = manifest("arubacloud.com/v1alpha1", "Project", "shop", spec={})
    await run.install(project)
    await run.commit(project | {"spec": {"tags": ["cost-shop"]}})
    await run.wait_for(is_ready())
    await run.commit(project)
    await run.expect(matches(project, "has no tags", lambda live: not live["spec"].get("tags")), is_ready())


async def new_crd_field_and_its_use(run: Run) -> None:
    """A dry run of the Widget fails until the CRD of the same commit is written."""
    namespace = run.namespace.name
    await run.install(widget_crd(namespace, "size"), widget(namespace, size="1"))
    painted = widget(namespace, size="1", colour="red")
    await run.commit(widget_crd(namespace, "size", "colour"), painted)
    await run.expect(has_spec(painted), is_ready())


async def hook_deletes_immutable_workload(run: Run) -> None:
    """A dry run of the Deployment fails until the hook has deleted it. The drill does the work of the hook's Pod."""
    run.as_chart = True
    await run.install(deployment("web"), config_map("settings"))
    job = hook("delete-web", "pre-upgrade", ends_after="never")
    await run.commit(with_other_selector(deployment("web", "2")), config_map("settings", "2"), job)
    await run.wait_for(has_pod("delete-web"))
    await run.namespace.delete(deployment("web"))
    await run.namespace.complete("delete-web")
    await run.expect(serves("web", "2"), is_ready())


DRILLS = (
    Drill(invalid_object_reverted),
    Drill(immutable_edit_with_removal),
    Drill(missing_crd_reverted),
    Drill(revert_to_empty_spec),
    Drill(new_crd_field_and_its_use),
    Drill(hook_deletes_immutable_workload, only_ours=True),
)
