"""What a history runs on, and the environment in virtual time."""

from __future__ import annotations

from collections.abc import AsyncIterator, Callable
from contextlib import AsyncExitStack, asynccontextmanager
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

from hooks.common.clock import seeded_random
from hooks.component.names import operator_names
from hooks.fakes.lean_client import LeanClient
from hooks.manifests import OperatorNames, all_controllers
from tests.properties.component_campaign.transitions.controllers import VolumeControllers
from tests.properties.driver.replicas import Replicas
from tests.properties.driver.result import Result
from tests.properties.driver.traffic import Traffic
from tests.properties.preview_campaign.history import History
from tests.properties.preview_campaign.installation import aruba_variables, component_settings, log_in, user_environ
from tests.properties.preview_campaign.observer import Observer
from tests.support.artifacts import ArtifactServer, FakeSourceController, minimal_crd
from tests.support.component.cluster import KUBE
from tests.support.component.commands import Commands, fake_host
from tests.support.component.running import ComponentSystem, running_components
from tests.support.component.user import User
from tests.support.system import running_system
from tests.support.types import Object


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
    watch: Callable[[Callable[[str, Object | None, Object], None]], None] | None = None
    """Registers a function that gets the verb, the old and the new object of each write."""
    cluster: ComponentSystem | None = None
    """The simulated cluster. There is none on a real API server."""


@asynccontextmanager
async def simulated_environment(history: History, result: Result) -> AsyncIterator[Environment]:
    """Starts the operators that the history needs. At the end, it adds their errors and the digest to the result."""
    settings = component_settings(history)
    async with AsyncExitStack() as stack:
        cluster = await stack.enter_async_context(running_components(controllers=_controllers, **settings))
        cluster.start_hooks = partial(cluster.start_hooks, **settings)
        replicas = Replicas(cluster, seeded_random(result.seed))
        stack.callback(replicas.stop)
        for _ in range(1, history.replicas):
            replicas.add()
        system = await _start_aruba(stack, history, cluster) if history.cloud_kinds else None
        observer = Observer(cluster.clock, system)
        _watch(cluster, lambda verb, _old, new: observer.record(verb, new))
        VolumeControllers(cluster.api, "default")
        traffic = Traffic(cluster.net)
        admin = cluster.user()
        flux = await FakeSourceController(admin, ArtifactServer(cluster.net), [minimal_crd("GitRepository")]).install()
        client = LeanClient(transport=cluster.net, base_url=f"http://{KUBE}")
        user = await log_in(history, admin, client)
        commands = Commands(user, fake_host(cluster.net, user_environ(history, system)))
        checkout = Path(stack.enter_context(TemporaryDirectory())) / "repository"
        watch = partial(_watch, cluster)
        yield Environment(admin, commands, flux, system, replicas, observer, checkout, watch=watch, cluster=cluster)
        result.digest = traffic.digest
        result.check_operator_log(cluster.log)
        if system:
            result.check_operator_log(system.log)


def _watch(cluster: Any, record: Callable[[str, Object | None, Object], None]) -> None:
    cluster.api._store.observers.insert(0, lambda _table, event: record(event.verb, event.old, event.new))


def _controllers(names: OperatorNames) -> list[Object]:
    return all_controllers(operator_names(names.base_url, ("gitrepositories",)))


async def _start_aruba(stack: AsyncExitStack, history: History, cluster: Any) -> Any:
    kinds = history.cloud_kinds | {"BlockStorage"}
    if "BackupSchedule" in kinds:
        kinds = kinds - {"BackupSchedule"} | {"VolumeRestore"}  # a kind of the same group
    environ = {"ARUBA_KIND_GROUPS": "databases,operations", **aruba_variables(history)}
    starting = running_system(kubernetes=cluster.api, environ=environ, kinds=kinds, replicas=history.replicas)
    system = await stack.enter_async_context(starting)
    cloud_hosts = {host: app for host, app in system.net.hosts.items() if "cloud" in host}
    cluster.net.hosts |= cloud_hosts  # for the commands
    return system
