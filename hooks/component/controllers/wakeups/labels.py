"""Wakes Components by changing one of their labels. Unlike an annotation, a label starts no revision."""

from collections.abc import Iterable
from datetime import UTC, datetime

from hooks.common.deadline import Deadline
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.component.engine.observe.concurrency import gather_or_fail
from hooks.component.engine.read.digest import short_digest
from hooks.component.model.names import WOKEN
from hooks.component.model.resources import COMPONENT
from hooks.kube.dynamic import DynamicClient


def labels_of(obj: Raw) -> dict[str, str]:
    return obj["metadata"].get("labels") or {}


async def set_labels(
    components: Iterable[Raw], labels: Raw, client: DynamicClient, deadline: Deadline
) -> KubeFailure | None:
    """Changes these labels of each Component that still exists. None removes a label."""
    change = {"metadata": {"labels": labels}}
    results = await gather_or_fail(client.patch(COMPONENT, raw, change, deadline) for raw in components)
    return results if isinstance(results, KubeFailure) else None


async def wake(
    components: Iterable[Raw], cause: object, now: datetime, client: DynamicClient, deadline: Deadline
) -> KubeFailure | None:
    """Starts a pass of each Component, unless its last wake-up had the same cause, which is any JSON value."""
    suffix = f"-{short_digest(cause)}"
    due = (raw for raw in components if not labels_of(raw).get(WOKEN, "").endswith(suffix))
    return await set_labels(due, {WOKEN: f"{round(now.timestamp() * 1000)}{suffix}"}, client, deadline)


def woken_at(component: Raw) -> datetime | None:
    """Returns the time of the last wake-up."""
    millis = labels_of(component).get(WOKEN, "").partition("-")[0]
    return datetime.fromtimestamp(int(millis) / 1000, UTC) if millis.isdecimal() and len(millis) <= 13 else None
