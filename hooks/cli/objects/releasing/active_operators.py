"""Finds the operators that would manage an object again after its release. Used by `finalizers`."""

from collections.abc import Iterable
from typing import Any, NamedTuple

from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import GROUP
from hooks.cli.connection.cluster import CRD_API, METACONTROLLER_API, ApiClient, meta
from hooks.cli.connection.cluster_guard import SESSION_ANNOTATION
from hooks.cli.installation.operators import ARUBA
from hooks.cli.installation.setup import Step
from hooks.cli.installation.setup.steps import scale
from hooks.cli.installation.workloads import find_predecessors, list_workloads
from hooks.cli.objects.releasing import remedies
from hooks.common.advice import Message, Subject, Tool
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import KubeFailure
from hooks.common.text import capitalize


class ActiveOperator(NamedTuple):
    """An active operator, and how to stop it."""

    name: str
    stop: Step = ""
    controller: Subject | None = None
    """Instead of `stop`: one command deletes the CompositeControllers of all kinds."""


def explain_stop(operators: Iterable[ActiveOperator]) -> Message:
    """Returns how to stop these operators."""
    listed = list(operators)
    steps = list(dict.fromkeys(operator.stop for operator in listed if operator.stop))
    if controllers := {item.controller.key.name: item.controller.applier for item in listed if item.controller}:
        # Helm applies them again only at an upgrade, but a HelmRelease of Flux may correct drift.
        places = dict.fromkeys(item.manifests for item in controllers.values() if item.tool is not Tool.HAND)
        source = f"make sure that nothing applies {' or '.join(places)} meanwhile" if places else ""
        steps.append(remedies.STOP_CONTROLLERS.advise(names=tuple(controllers), source=source))
    texts = (capitalize(step) for step in steps if isinstance(step, str))
    return Message(". ".join(texts), tuple(step for step in steps if not isinstance(step, str)))


async def find_active_operators(cluster: ApiClient, kind: Kind) -> list[ActiveOperator]:
    """Returns the operators that act on objects of this kind. A lookup that fails counts as an active operator."""
    controllers = await _find_controllers(cluster, kind)
    return [*controllers, *await _find_local_mode(cluster, kind), *await _find_go_operators(cluster)]


async def _find_controllers(cluster: ApiClient, kind: Kind) -> list[ActiveOperator]:
    found = await cluster.list_items(f"{METACONTROLLER_API}/compositecontrollers")
    if isinstance(found, KubeFailure):
        unknown = f"a possible CompositeController (lookup failed: {found.text})"
        return [ActiveOperator(unknown, "make sure that no CompositeController exists for the kind")]
    matching = [item for item in found or () if _is_parent_kind(kind, dig(item, "spec", "parentResource"))]
    subjects = [Subject.of("", "CompositeController", meta(item)) for item in matching]
    return [ActiveOperator(str(subject.key), controller=subject) for subject in subjects]


def _is_parent_kind(kind: Kind, parent: Any) -> bool:
    group = str(dig(parent, "apiVersion") or "").partition("/")[0]
    return group == GROUP and dig(parent, "resource") == kind.names.plural


async def _find_local_mode(cluster: ApiClient, kind: Kind) -> list[ActiveOperator]:
    """Finds local mode's built-in Metacontroller, which runs without CompositeControllers."""
    crd = await cluster.get(f"{CRD_API}/customresourcedefinitions/{kind.names.plural}.{GROUP}")
    if not isinstance(crd, dict) or SESSION_ANNOTATION not in (meta(crd).get("annotations") or {}):
        return []
    return [ActiveOperator("local mode's Metacontroller", "in local mode, release only objects that are being deleted")]


async def _find_go_operators(cluster: ApiClient) -> list[ActiveOperator]:
    found = await list_workloads(cluster)
    if isinstance(found, KubeFailure):
        return [
            ActiveOperator(
                f"a possible Go operator (lookup failed: {found.text})", "make sure that the Go operator is stopped"
            )
        ]
    running = [workload for workload in find_predecessors(ARUBA, found or []) if workload.replicas]
    return [
        ActiveOperator(f"the Go operator ({workload})", scale(workload, 0, "To stop the Go operator"))
        for workload in running
    ]
