"""What the variants share that run the Component operator: the system of a seed, and the check of a reapply."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import asynccontextmanager
from unittest.mock import patch

from hooks.common.clock import seeded_random
from hooks.common.kube_types.objects import dig
from hooks.component.controllers.stores import random_key
from hooks.component.model.names import PRIVILEGED_INPUT, RECONCILE_AT
from hooks.component.model.resources import BLUEPRINT, COMPONENT
from hooks.component.sources.secrets import SECRET
from hooks.fakes.kubernetes import KubernetesApi
from tests.properties.driver.questions import prepare_operator
from tests.properties.driver.replicas import DelayedDelivery
from tests.properties.driver.result import Result, ViolationError, until_no_problem
from tests.properties.driver.traffic import Traffic
from tests.support.component.running import ComponentSystem
from tests.support.time import LoopClock

COMPONENTS_TABLE = "components.core.cs.sap.com"  # in the store of the simulated API server


class _InlineExecutor(ThreadPoolExecutor):
    """Runs the work at once. A real thread ends after a varying number of steps, which would reorder the requests."""

    def submit(self, work, /, *args, **kwargs):
        future = Future()
        try:
            future.set_result(work(*args, **kwargs))
        except Exception as error:  # noqa: BLE001 - the caller gets it
            future.set_exception(error)
        return future


@asynccontextmanager
async def component_system(
    result: Result, cluster_number: int = 1
) -> AsyncIterator[tuple[ComponentSystem, DelayedDelivery]]:
    """Prepares a system. A violation ends the block, and is added to the result like the operator's errors.

    Clusters with different numbers have different UIDs.
    """
    asyncio.get_running_loop().set_default_executor(_InlineExecutor())
    delivery = DelayedDelivery(seeded_random(result.seed + 1))
    api = KubernetesApi(LoopClock(), seeded_random(cluster_number))
    cluster = await prepare_operator(result, delivery, api)
    traffic = Traffic(cluster.net)
    try:
        with patch.object(random_key, "token_bytes", seeded_random(cluster_number).randbytes):  # for a stable trace
            yield cluster, delivery
    except ViolationError as violation:
        result.problems.append(str(violation))
    result.check_operator_log(cluster.log)
    result.statistics = f"{cluster.clock.monotonic():.0f} s, {cluster.api._store.version} writes"
    result.digest = traffic.digest


async def check_reapply(cluster: ComponentSystem, namespace: str, name: str) -> None:
    """Asks a Ready Component to apply all objects again. It must do so, and become Ready again."""
    request = f"invariant at {cluster.clock.monotonic()}"
    await cluster.user().patch("Component", name, {"metadata": {"annotations": {RECONCILE_AT: request}}}, namespace)

    def find_problem() -> str | None:
        status = cluster.api._store.get(COMPONENTS_TABLE, (namespace, name))["status"]
        is_due = any(item.get("due") for item in status.get("inventory", ()))
        if status.get("lastHandledReconcileAt") == request and status["state"] == "Ready" and not is_due:
            return None
        return f"{name} was Ready, but is {status['state']} after a reapply: {status['conditions'][0]['message']}"

    await until_no_problem(find_problem)


async def check_input_labels(cluster: ComponentSystem) -> None:
    """Exactly the Blueprints and kubeconfigs of the Components without a ServiceAccount must get the label."""
    needed = set()
    for item in await cluster.list(COMPONENT):
        spec = item["spec"]
        if not spec.get("serviceAccountName"):
            needed.add(("Blueprint", spec["sourceRef"]["blueprint"]["name"]))
            needed.add(("Secret", dig(spec, "kubeConfig", "secretRef", "name")))
    for resource in (BLUEPRINT, SECRET):
        for item in await cluster.list(resource):
            key = resource.kind, item["metadata"]["name"]
            is_labelled = PRIVILEGED_INPUT in item["metadata"].get("labels", ())
            if is_labelled != (key in needed):
                raise ViolationError(f"{key} {'has' if is_labelled else 'lacks'} the label {PRIVILEGED_INPUT}")
