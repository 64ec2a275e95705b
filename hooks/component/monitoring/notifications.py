"""Sends the Events of Components to the notification controller of Flux."""

import asyncio
import socket
from collections.abc import Callable

from hooks.common.clock import Clock
from hooks.common.http import AsyncClient
from hooks.common.http.errors import describe_connection_error
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.telemetry.log import Log
from hooks.component.engine.report.announcements import Announcement
from hooks.component.model.names import GROUP
from hooks.component.model.source_revisions import attempted_commit, origin_revision
from hooks.component.model.status import State
from hooks.component.monitoring.counters import Counters
from hooks.component.sources.untrusted_http import REQUEST_ERRORS
from hooks.kube.send_queue import SendQueue

FLUX_PREFIX = "event.toolkit.fluxcd.io/"
COMMIT_KEY = f"{FLUX_PREFIX}commit"
ORIGIN_KEY = f"{GROUP}/originRevision"
MAX_METADATA_LENGTH = 4096
"""Characters of all annotations with this prefix that a notification repeats."""
QUEUE_LENGTH = 20
"""Notifications that wait, for each Component."""
TIMEOUT = 5.0
RETRY_DELAYS = (1.0, 4.0)
"""Seconds before the second and the third attempt."""
DUPLICATE_STATUS = 429
"""The receiver's response to a notification that it has already received."""


class FluxNotifier:
    def __init__(
        self, http: AsyncClient, address: Callable[[], str], clock: Clock, counters: Counters, log: Log
    ) -> None:
        self._http = http
        self._address = address
        self._clock = clock
        self._counters = counters
        self._log = log
        self._last_fault = ""
        self.outbox = SendQueue(self._send, QUEUE_LENGTH)

    def record(self, component: Raw, status: Raw, event: Raw, message: str, announcement: Announcement) -> None:
        """Queues the notification for an Event. `message` is its text in full length."""
        if not self._address():
            return
        metadata = _commit_metadata(status, announcement) | _flux_metadata(component) | event["metadata"]["annotations"]
        metadata[f"{GROUP}/token"] += f":{event['metadata']['name']}"  # Flux would drop a failure that returns
        is_applied = status.get("state") == State.READY and not dig(status, "gate", "waiting")
        if not (announcement.is_failure or is_applied):
            metadata = _without_commit(metadata, status)
        payload = {
            "involvedObject": event["involvedObject"],
            "severity": "error" if announcement.is_failure else "info",
            "timestamp": event["lastTimestamp"],
            "message": message,
            "reason": event["reason"],
            "metadata": metadata,
            "reportingController": event["reportingComponent"],
            "reportingInstance": socket.gethostname(),
        }
        if not self.outbox.put(payload, component["metadata"]["uid"]):
            self._counters.count_event("receiver", "dropped")

    async def _send(self, payload: Raw) -> None:
        fault, temporary = await self._post(payload)
        for pause in RETRY_DELAYS:
            if temporary:
                await self._clock.sleep(pause)
                fault, temporary = await self._post(payload)
        self._counters.count_event("receiver", "failed" if fault else "sent")
        if fault and fault != self._last_fault:  # without the address, which may contain a token
            self._log.warning(f"notifications are lost, because the receiver {fault}: check it and events-address")
        self._last_fault = fault

    async def _post(self, payload: Raw) -> tuple[str, bool]:
        """Returns what went wrong, and whether another attempt may help. The body of the response is not read."""
        address = self._address()
        if not address:
            return "is no longer set", False
        try:
            async with asyncio.timeout(TIMEOUT), self._http.stream("POST", address, json=payload) as response:
                accepted = response.is_success or response.status_code == DUPLICATE_STATUS
                return "" if accepted else f"answered {response.status_code}", response.is_server_error
        except REQUEST_ERRORS as error:
            return f"did not answer ({describe_connection_error(error)})", True


def _commit_metadata(status: Raw, announcement: Announcement) -> dict[str, str]:
    """Returns the keys by which Flux selects the providers, and finds the commit.

    A chat does not get an update of the commit status. In version 1.8 of the receiver, a Git provider gets nothing
    without the key `commit`, not even an error.
    """
    metadata = {
        COMMIT_KEY: attempted_commit(status),
        ORIGIN_KEY: origin_revision(status),
        f"{GROUP}/commit_status": "update" if announcement.only_for_commit else "",
    }
    return {name: value for name, value in metadata.items() if value}


def _without_commit(metadata: dict[str, str], status: Raw) -> dict[str, str]:
    """Removes each key in which Flux would find a commit, because it marks that commit as successful for any `info`."""
    hidden = {COMMIT_KEY, ORIGIN_KEY, f"{FLUX_PREFIX}originRevision", f"{FLUX_PREFIX}revision"}
    remaining = {name: value for name, value in metadata.items() if name not in hidden}
    if attempted_commit(status):
        remaining[f"{GROUP}/attemptedRevision"] = remaining.pop(f"{GROUP}/revision")
    return remaining


def _flux_metadata(component: Raw) -> dict[str, str]:
    found, remaining = {}, MAX_METADATA_LENGTH
    for name, value in (component["metadata"].get("annotations") or {}).items():
        if name.startswith(FLUX_PREFIX) and len(name + value) <= remaining:
            found[name] = value
            remaining -= len(name + value)
    return found
