"""What a history runs on, and the environment in virtual time."""

from __future__ import annotations

import json
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

from hooks.cli.shared.published_settings import SETTINGS_ROLE
from hooks.common.clock import seeded_random
from hooks.component.model.names import PREFIX
from hooks.fakes.lean_client import LeanClient
from tests.properties.component_campaign.transitions.controllers import VolumeControllers
from tests.properties.driver.replicas import Replicas
from tests.properties.driver.result import Result
from tests.properties.driver.traffic import Traffic
from tests.properties.preview_campaign.history import History
from tests.properties.preview_campaign.observer import Observer
from tests.properties.preview_campaign.repository import Policy
from tests.support.artifacts import ArtifactServer, FakeSourceController
from tests.support.component.cluster import KUBE
from tests.support.component.commands import Commands, fake_host
from tests.support.component.running import controllers_with_flux, running_components
from tests.support.component.user import User
from tests.support.rbac import GROUP, bare_object, binding, role, rule, username
from tests.support.system import running_system
from tests.support.types import Object

MEMBER = "member"
TEAM_ACCOUNT = "deployer"


class Patience(NamedTuple):
    """Seconds without a change after which the system counts as at rest."""

    ready: float = 12.0
    waiting: float = 70.0
    """If something is not Ready. Every waiting object gets two passes in this time."""
    disturbed: float = 340.0
    """After an outage, which causes backoffs, or an edit in the console, which shows only in the next listing."""


class Environment(NamedTuple):
    admin: User
    commands: Commands
    """Runs commands with the permissions of the history's user."""
    flux: FakeSourceController
    system: Any
    """The Aruba operator's system, or None if the history has no cloud objects."""
    replicas: Replicas | None
    """The webhooks of the Component operator, if they can be stopped."""
    observer: Observer
    checkout: Path
    patience: Patience = Patience()


@asynccontextmanager
async def simulated_environment(history: History, result: Result) -> AsyncIterator[Environment]:
    """Starts the operators that the history needs. At the end, it adds their errors and the digest to the result."""
    settings = {"prune": str(history.default_policy)}
    if history.is_member:
        settings["default_service_account"] = TEAM_ACCOUNT
    variables = {f"COMPONENT_{name.upper()}": value for name, value in settings.items()}
    async with AsyncExitStack() as stack:
        cluster = await stack.enter_async_context(running_components(controllers=controllers_with_flux, **settings))
        cluster.start_hooks = partial(cluster.start_hooks, **settings)
        replicas = Replicas(cluster, seeded_random(result.seed))
        stack.callback(replicas.stop)
        for _ in range(1, history.replicas):
            replicas.add()
        system = await _start_aruba(stack, history, cluster) if history.cloud_kinds else None
        observer = Observer(cluster.clock, system)
        cluster.api._store.observers.insert(0, lambda _table, event: observer.record(event.verb, event.new))
        VolumeControllers(cluster.api, "default")
        traffic = Traffic(cluster.net)
        admin = cluster.user()
        flux = await FakeSourceController(admin, ArtifactServer(cluster.net)).install()
        environ = dict(system.environ) if system else {}
        if history.is_member:
            await admin.apply(*_team_permissions(variables))
            client = LeanClient(transport=cluster.net, base_url=f"http://{KUBE}", headers={"Impersonate-User": MEMBER})
            user = User(client, cluster.clock)
        else:
            environ |= variables
            user = admin
        commands = Commands(user, fake_host(cluster.net, environ))
        checkout = Path(stack.enter_context(TemporaryDirectory())) / "repository"
        yield Environment(admin, commands, flux, system, replicas, observer, checkout)
        result.digest = traffic.digest
        result.check_operator_log(cluster.log)
        if system:
            result.check_operator_log(system.log)


async def _start_aruba(stack: AsyncExitStack, history: History, cluster: Any) -> Any:
    kinds = history.cloud_kinds | {"BlockStorage"}
    if "BackupSchedule" in kinds:
        kinds = kinds - {"BackupSchedule"} | {"VolumeRestore"}  # a kind of the same group
    asks = history.default_policy is Policy.CONFIRM_DELETION
    environ = {"ARUBA_KIND_GROUPS": "databases,operations", "ARUBA_CONFIRM_DELETION": str(asks).lower()}
    starting = running_system(kubernetes=cluster.api, environ=environ, kinds=kinds, replicas=history.replicas)
    system = await stack.enter_async_context(starting)
    cloud_hosts = {host: app for host, app in system.net.hosts.items() if "cloud" in host}
    cluster.net.hosts |= cloud_hosts  # for the commands
    return system


def _team_permissions(settings: dict[str, str]) -> list[Object]:
    """Returns what the charts give a team. The small Kubernetes API does not aggregate roles into `edit`."""
    rules = [
        rule("components blueprints", group="core.cs.sap.com"),
        rule("*", group="arubacloud.com"),
        rule("gitrepositories", group="source.toolkit.fluxcd.io"),
    ]
    published = role(
        SETTINGS_ROLE,
        "",
        rule("clusterroles", "get", GROUP) | {"resourceNames": [SETTINGS_ROLE]},
        rule("namespaces", "get") | {"resourceNames": ["kube-system"]},
    )
    published["metadata"]["annotations"] = {f"{PREFIX}settings": json.dumps(settings)}
    objects = [published, binding(MEMBER, "", SETTINGS_ROLE, "User")]
    objects += [bare_object("ServiceAccount", TEAM_ACCOUNT, "default"), role("operators", "", *rules)]
    for index, user in enumerate((MEMBER, username(TEAM_ACCOUNT))):
        for name in ("edit", "operators"):
            objects.append(binding(user, "default", name, "User"))
            objects[-1]["metadata"]["name"] = f"{name}-{index}"
    return objects
