"""What a commit removes must be removed, although something unrelated is broken."""

from __future__ import annotations

from comparisons.incidents.conditions import (
    APP,
    has_result,
    is_ready,
    is_removed,
    is_terminating,
    message_names,
    serves,
)
from comparisons.incidents.drill import Drill
from comparisons.incidents.manifests import BAD, deployment, ingress, role_binding, widget, widget_crd
from comparisons.incidents.run import Run
from comparisons.incidents.sides import Options

RETIRED = (role_binding("contractor"), ingress("legacy"), deployment("legacy"))


async def removal_beside_crash(run: Run) -> None:
    await run.install(deployment("other"), *RETIRED)
    await run.namespace.crash("other")
    await run.commit(deployment("other"))
    await run.expect(*map(is_removed, RETIRED))


async def removal_after_reconcile(run: Run) -> None:
    """Applying the crashing workload again must not make it count as one that has never been ready."""
    await run.install(deployment("other"), *RETIRED)
    await run.namespace.crash("other")
    await run.side.reconcile(APP)
    await run.commit(deployment("other"))
    await run.expect(*map(is_removed, RETIRED))


async def removal_behind_stuck_object(run: Run) -> None:
    """A Component keeps the RoleBinding while a custom object is terminating, whose controller may need it."""
    crd = widget_crd(run.namespace.name, "size")
    stuck = widget(run.namespace.name, size="1")
    binding = role_binding("contractor")
    await run.install(crd, stuck, binding)
    await run.namespace.set_finalizer(stuck, present=True)
    await run.commit(crd, binding)
    await run.wait_for(is_terminating(stuck))
    await run.commit_and_wait(crd)
    await run.note_held(is_removed(binding).qualified("while the Widget is stuck"))
    await run.expect_of_ours(message_names("Widget"), message_names("contractor"))
    await run.namespace.set_finalizer(stuck, present=False)
    await run.expect(is_removed(binding), is_ready())


async def siblings_of_broken_child(run: Run) -> None:
    """One commit retires a child application and repairs another, while a third child is broken."""
    blog, shop, wiki = (run.side.application(name, Options()) for name in ("blog", "shop", "wiki"))
    await run.commit(blog, shop, wiki, blog=[deployment("blog")], shop=[deployment("shop")], wiki=[deployment("wiki")])
    await run.create_application(APP)
    broken = [deployment("blog", BAD)]
    await run.commit(blog, shop, wiki, blog=broken, shop=[deployment("shop")], wiki=[deployment("wiki")])
    await run.wait_for(has_result("blog"))
    await run.commit(blog, shop, blog=broken, shop=[deployment("shop", "2")])
    await run.expect(is_removed(deployment("wiki")), serves("shop", "2"))


DRILLS = (
    Drill(removal_beside_crash),
    Drill(removal_after_reconcile),
    Drill(removal_behind_stuck_object),
    Drill(siblings_of_broken_child),
)
