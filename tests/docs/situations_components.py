"""Situations of a Component, and what its status reports in each."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import NamedTuple

from hooks.component.model.names import PREFIX
from tests.docs.situation import Report, report_of
from tests.support.component.app import AppUser, deployment, job
from tests.support.component.helm_releases import HELM_CHART, apply_as_helm, release_secret
from tests.support.component.rollbacks import WITH_QUICK_ROLLBACK, claim
from tests.support.component.running import running_user
from tests.support.component.user import blueprint, component, config_map


class ComponentSituation(NamedTuple):
    state: str
    """`State/Reason` of the Component `app`."""
    setup: Callable[[AppUser], Awaitable[object]]
    must_contain: str = ""


async def run_component_situation(situation: ComponentSituation) -> Report:
    async with running_user() as user:
        await situation.setup(user)
        await user.until_status(situation.state, situation.must_contain, within=300)
        status = await user.status()
        (ready,) = (condition for condition in status["conditions"] if condition["type"] == "Ready")
        return report_of(status, status["state"], ready["reason"], ready["message"], stalled=False)


async def _take_over_changed_release(user: AppUser) -> None:
    await apply_as_helm(user, config_map("shown", text="before"), release_secret(1, "deployed"))
    await user.deploy_files(HELM_CHART)


async def _fail_upgrade(user: AppUser) -> None:
    await user.install(deployment("web", ready_after="1s"), **WITH_QUICK_ROLLBACK)
    await user.set_manifests(deployment("web", ready_after="1s"), deployment("worker", ready_after="failed"))


async def _ask_before_pruning(user: AppUser) -> None:
    await user.install(config_map("settings"), claim("data"))
    await user.annotate("Component", "app", {f"{PREFIX}prune": "confirm-data"})
    await user.set_manifests(config_map("settings"))


async def _ask_before_deletion(user: AppUser) -> None:
    await user.install(claim("data"))
    await user.annotate("Component", "app", {f"{PREFIX}prune": "confirm-deletion"})
    await user.delete("Component", "app")


async def _delete_dependency(user: AppUser) -> None:
    await user.install(config_map("settings"))
    await user.apply(blueprint("shop", config_map("shop")), component("shop", dependencies=[{"name": "app"}]))
    await user.until_state("Ready", "shop")
    await user.delete("Component", "app")


async def _delete_with_finalizer(user: AppUser) -> None:
    await user.install(config_map("settings"))
    await user.patch("ConfigMap", "settings", {"metadata": {"finalizers": ["example.com/backup"]}})
    await user.delete("Component", "app")


COMPONENT_SITUATIONS = [
    ComponentSituation("Ready/Ready", lambda user: user.deploy(config_map("settings"))),
    ComponentSituation("Ready/Ready", _ask_before_pruning, "confirmation"),
    ComponentSituation("Pending/Suspended", lambda user: user.deploy(config_map("settings"), suspend=True)),
    ComponentSituation("Pending/Retrying", lambda user: user.apply(component("app")), "Blueprint"),
    ComponentSituation(
        "Pending/Retrying", lambda user: user.deploy(config_map("settings"), dependencies=[{"name": "database"}])
    ),
    ComponentSituation("Processing/Processing", lambda user: user.deploy(deployment("web")), "Deployment"),
    ComponentSituation("Error/Timeout", lambda user: user.deploy(deployment("web"), timeout="20s")),
    ComponentSituation(
        "Error/Error", lambda user: user.deploy("{apiVersion: v1, kind: ConfigMop, metadata: {name: a}}")
    ),
    ComponentSituation("Error/Error", lambda user: user.deploy("name: {{ .name | nosuchfunction }}")),
    ComponentSituation("Error/Error", lambda user: user.deploy(job("migrate", ready_after="failed"))),
    ComponentSituation("Error/TakeoverBlocked", _take_over_changed_release),
    ComponentSituation("Error/RolledBack", _fail_upgrade),
    ComponentSituation("Deleting/DeletionBlocked", _ask_before_deletion),
    ComponentSituation("DeletionPending/DeletionRetrying", _delete_dependency, "shop"),
    ComponentSituation("Deleting/DeletionProcessing", _delete_with_finalizer, "example.com/backup"),
]
