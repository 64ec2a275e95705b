"""Wakes Components by changing one of their labels. Unlike an annotation, a label starts no revision."""

from collections.abc import Iterable
from contextlib import suppress
from datetime import UTC, datetime
from typing import NamedTuple

from hooks.common.deadline import half_of_time_left, time_limit
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.common.reconcile.ports import PassClock
from hooks.common.reconcile.requeue import MAX_RETRY_AFTER
from hooks.common.telemetry.log import Log
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.model.digest import short_digest
from hooks.component.model.keys import component_key_of
from hooks.component.model.names import WOKEN
from hooks.component.model.resources import COMPONENT
from hooks.kube.interface import ClusterClient

WRITE_TIMEOUT = 3.0
"""Seconds for one label, so that a Component whose writes hang does not hold up the others."""
RETRY_DELAY = 2.0
"""Seconds until a wake-up is repeated that has failed for a temporary reason."""


def labels_of(obj: Raw) -> dict[str, str]:
    return obj["metadata"].get("labels") or {}


def retry_delay(failure: KubeFailure) -> float:
    """Returns the seconds until a failed wake-up is repeated."""
    return MAX_RETRY_AFTER if failure.permanent else min(failure.retry_after or RETRY_DELAY, MAX_RETRY_AFTER)


class LabelWriter(NamedTuple):
    """Writes the labels of Components. A failure is logged and raised, and only means that the caller tries again."""

    client: ClusterClient
    clock: PassClock
    log: Log

    async def set_labels(self, components: Iterable[Raw], labels: Raw) -> None:
        """Changes these labels of each Component that still exists. None removes a label.

        The writes get half of the remaining time, so that the caller can still do its own work.
        """
        with half_of_time_left(self.clock):
            await run_concurrently(self._patch(raw, labels) for raw in components)

    async def wake(self, components: Iterable[Raw], cause: object) -> None:
        """Starts a pass of each Component, unless its last wake-up had the same cause, which is any JSON value."""
        suffix, millis = f"-{short_digest(cause)}", round(self.clock.now().timestamp() * 1000)
        due = (raw for raw in components if not labels_of(raw).get(WOKEN, "").endswith(suffix))
        await self.set_labels(due, {WOKEN: f"{millis}{suffix}"})

    async def wake_if_possible(self, components: Iterable[Raw], cause: object) -> None:
        """Is like `wake`, for Components that are only late after a failure."""
        with suppress(RequestFailed):
            await self.wake(components, cause)

    async def _patch(self, component: Raw, labels: Raw) -> None:
        try:
            with time_limit(self.clock, WRITE_TIMEOUT):
                await self.client.patch(COMPONENT, component, {"metadata": {"labels": labels}})
        except RequestFailed as error:
            self.log.warning("cannot label a Component", target=component_key_of(component).path, error=str(error))
            raise


def woken_at(component: Raw) -> datetime | None:
    """Returns the time of the last wake-up."""
    millis = labels_of(component).get(WOKEN, "").partition("-")[0]
    return datetime.fromtimestamp(int(millis) / 1000, UTC) if millis.isdecimal() and len(millis) <= 13 else None
