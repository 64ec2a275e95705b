"""Runs a few seeds of tests/properties/preview_campaign on a real control plane."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager

import pytest

from comparisons.installing.stand_ins import bind_claims
from hooks.aruba.schedules.model import SCHEDULE
from hooks.cli.commands.local.stack import start_task
from hooks.cli.machine.host import Host
from hooks.common.clock import SystemClock
from hooks.common.http import clients
from hooks.component.model.names import API_VERSION
from hooks.component.names import ACCOUNT, NAMESPACE, operator_names
from hooks.manifests import all_controllers
from tests.e2e.components import Replica, install_components
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.controlplane.kubelet import kubelet
from tests.e2e.controlplane.watching import changes
from tests.e2e.metacontroller import metacontroller, serving
from tests.e2e.system import real_system
from tests.properties.driver.result import Result
from tests.properties.preview_campaign.environment import Environment, Patience
from tests.properties.preview_campaign.generator import draw_history
from tests.properties.preview_campaign.history import History
from tests.properties.preview_campaign.installation import aruba_variables, component_settings, log_in, user_environ
from tests.properties.preview_campaign.observer import Observer
from tests.properties.preview_campaign.repository import CLOUD_KINDS, PVC
from tests.properties.preview_campaign.seeds import SEEDS_FOR_A_REAL_CLUSTER
from tests.properties.preview_campaign.user import run_history
from tests.support.artifacts import FakeSourceController, serving_artifacts
from tests.support.component.app import AppUser
from tests.support.component.commands import Commands
from tests.support.rendering import InProcessWorker
from tests.support.system import API, PLURALS

pytestmark = pytest.mark.real_time

PATIENCE = Patience(ready=8.0, waiting=35.0)
COLLECTIONS = {
    PVC: "/api/v1/namespaces/default/persistentvolumeclaims",
    "ConfigMap": "/api/v1/namespaces/default/configmaps",
    "Deployment": "/apis/apps/v1/namespaces/default/deployments",
    "StatefulSet": "/apis/apps/v1/namespaces/default/statefulsets",
    "Component": f"/apis/{API_VERSION}/components",
}
CLOUD_COLLECTIONS = {kind: f"{API}/{PLURALS.get(kind, SCHEDULE.plural)}" for kind in CLOUD_KINDS}


@pytest.mark.parametrize("seed", SEEDS_FOR_A_REAL_CLUSTER)
async def test_the_previews_say_what_then_happens(empty_cluster: ControlPlane, tmp_path, seed: int) -> None:
    history = draw_history(seed)
    result = Result(seed, history.summary, timeline=[str(history)])
    async with real_environment(empty_cluster, history, tmp_path) as env:
        await run_history(env, history, result)
    assert not result.problems, result.report()
    assert result.counts["steps that destroyed data"], result.report()


@asynccontextmanager
async def real_environment(cluster: ControlPlane, history: History, folder) -> AsyncIterator[Environment]:
    async with AsyncExitStack() as stack:
        kube = await stack.enter_async_context(cluster.client())
        settings = component_settings(history)
        await install_components(kube, settings.get("default_service_account", ""))
        replica = await start_component_operator(stack, cluster)
        await replica.restart(**settings)
        admin = AppUser(kube, SystemClock(), replica.log.getvalue, replica.restart)
        flux = await FakeSourceController(admin, await stack.enter_async_context(serving_artifacts())).install()
        await admin.until_served("GitRepository")
        server = await stack.enter_async_context(serving(replica))
        controllers = all_controllers(operator_names(server.url, ("gitrepositories",)))
        await stack.enter_async_context(metacontroller(cluster, controllers, folder))
        await stack.enter_async_context(kubelet(cluster))
        start_task(stack, bind_claims(kube))
        system = None
        if history.cloud_kinds:
            system = await stack.enter_async_context(real_system(cluster, folder, **aruba_variables(history)))
        observer = Observer(admin.clock, system)
        for kind, path in (COLLECTIONS | (CLOUD_COLLECTIONS if system else {})).items():
            started = asyncio.Event()
            start_task(stack, report_changes(observer, kind, changes(kube, path, started)))
            await started.wait()
        user = await log_in(history, admin, await stack.enter_async_context(cluster.client()))
        host = Host(user_environ(history, system), clients.outbound_client, InProcessWorker)
        yield Environment(admin, Commands(user, host), flux, system, None, observer, folder / "repository", PATIENCE)


async def start_component_operator(stack: AsyncExitStack, cluster: ControlPlane) -> Replica:
    account = await cluster.account_kubeconfig(NAMESPACE, ACCOUNT)
    kube = await stack.enter_async_context(cluster.client(account, lean=True))
    replica = Replica(kube, await stack.enter_async_context(clients.outbound_client()))
    stack.push_async_callback(replica.stop)
    return replica


async def report_changes(observer: Observer, kind: str, events) -> None:
    async for verb, item in events:
        observer.record(verb, item | {"kind": kind})
