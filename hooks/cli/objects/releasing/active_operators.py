"""Finds the operators that would manage an object again after its release. Used by `finalizers`."""

from collections.abc import Iterable
from contextlib import suppress
from typing import Any, NamedTuple

from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import GROUP
from hooks.cli.connection.cluster import CRD_API, CommandClient, meta
from hooks.cli.connection.cluster_guard import SESSION_ANNOTATION
from hooks.cli.installation.controllers import CONTROLLERS
from hooks.cli.installation.operators import ARUBA
from hooks.cli.installation.setup import Step
from hooks.cli.installation.setup.steps import scale
from hooks.cli.installation.webhooks import called_service, find_selected_workload
from hooks.cli.installation.workloads import Workload, find_predecessors, list_workloads
from hooks.common.advice import Message
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.common.text import capitalize


class ActiveOperator(NamedTuple):
    """An operator that is or may be active, and how to stop it."""

    name: str
    stop: Step


def explain_stop(operators: Iterable[ActiveOperator]) -> Message:
    """Returns how to stop these operators."""
    steps = dict.fromkeys(operator.stop for operator in operators)
    texts = (capitalize(step) for step in steps if isinstance(step, str))
    return Message(". ".join(texts), tuple(step for step in steps if not isinstance(step, str)))


async def find_active_operators(cluster: CommandClient, kind: Kind) -> list[ActiveOperator]:
    """Returns the operators that act on objects of this kind. A lookup that fails counts as an active operator."""
    try:
        workloads = await list_workloads(cluster) or []
        go_operators = _find_go_operators(workloads)
    except RequestFailed as error:
        unknown = f"a possible Go operator (lookup failed: {error})"
        workloads, go_operators = [], [ActiveOperator(unknown, "make sure that the Go operator is stopped")]
    return [*await _find_webhooks(cluster, kind, workloads), *await _find_local_mode(cluster, kind), *go_operators]


async def _find_webhooks(cluster: CommandClient, kind: Kind, workloads: list[Workload]) -> list[ActiveOperator]:
    try:
        found = await cluster.list_items(CONTROLLERS)
    except RequestFailed as error:
        unknown = f"a possible CompositeController (lookup failed: {error})"
        return [ActiveOperator(unknown, "make sure that the operator is stopped")]
    controllers = [item for item in found or () if _is_parent_kind(kind, dig(item, "spec", "parentResource"))]
    operators = [await _follow_controller(cluster, controller, workloads) for controller in controllers]
    return [operator for operator in operators if operator]


async def _follow_controller(
    cluster: CommandClient, controller: Raw, workloads: list[Workload]
) -> ActiveOperator | None:
    """Returns the operator that a controller calls, or None if its Service is deleted or its workload has no Pods."""
    workload = None
    if address := called_service(controller):
        with suppress(RequestFailed):
            if (service := await cluster.get_path(address.api_path)) is None:
                return None
            workload = find_selected_workload(service, address, workloads)
    if workload is None:
        name = f"the CompositeController {meta(controller)['name']}"
        return ActiveOperator(name, "uninstall the operator (docs/operate/uninstall.md)")
    if workload.replicas or workload.ready_replicas:
        return ActiveOperator(f"the operator ({workload})", scale(workload, 0, "To stop the operator"))
    return None


def _is_parent_kind(kind: Kind, parent: Any) -> bool:
    group = str(dig(parent, "apiVersion") or "").partition("/")[0]
    return group == GROUP and dig(parent, "resource") == kind.names.plural


async def _find_local_mode(cluster: CommandClient, kind: Kind) -> list[ActiveOperator]:
    """Finds local mode's built-in Metacontroller, which runs without CompositeControllers."""
    crd = await if_readable(cluster.get_path(f"{CRD_API}/customresourcedefinitions/{kind.names.plural}.{GROUP}"))
    if crd is None or SESSION_ANNOTATION not in (meta(crd).get("annotations") or {}):
        return []
    return [ActiveOperator("local mode's Metacontroller", "in local mode, release only objects that are being deleted")]


def _find_go_operators(workloads: list[Workload]) -> list[ActiveOperator]:
    running = [workload for workload in find_predecessors(ARUBA, workloads) if workload.replicas]
    return [
        ActiveOperator(f"the Go operator ({workload})", scale(workload, 0, "To stop the Go operator"))
        for workload in running
    ]
