"""Reads the Events, notifications and metrics of the Component operator."""

from __future__ import annotations

import asyncio
from typing import Any

from prometheus_client.core import Metric
from prometheus_client.parser import text_string_to_metric_families
from starlette.requests import Request
from starlette.responses import Response

from hooks.component.model.names import SAP_OPERATOR_NAME
from tests.support.component.running import HOOKS, ComponentSystem
from tests.support.component.user import User
from tests.support.types import Object

NOTIFICATION_URL = "http://flux.test/events/"


class EventReceiver:
    """Records POSTs to `{only}/events`, and responds with `status` after `delay` seconds. Forwards other requests."""

    def __init__(self, cluster: ComponentSystem, host: str, status: int, delay: float = 0, only: str = "") -> None:
        self.status, self.delay = status, delay
        self.bodies: list[Object] = []
        self.requests: list[Request] = []
        self._only = f"{only}/events"
        self._app: Any = cluster.net.hosts.get(host)
        cluster.net.hosts[host] = self

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        if scope["method"] != "POST" or self._only not in scope["path"]:
            await self._app(scope, receive, send)
            return
        self.requests.append(request := Request(scope, receive))
        self.bodies.append(await request.json())
        await asyncio.sleep(self.delay)
        await Response(status_code=self.status)(scope, receive, send)


def enable_notifications(
    cluster: ComponentSystem, status: int = 202, delay: float = 0, event_level: str = "all"
) -> EventReceiver:
    """Starts the hooks again with an address for notifications, and returns what listens there."""
    cluster.operator = cluster.start_hooks(events_address=NOTIFICATION_URL, events=event_level)
    return EventReceiver(cluster, "flux.test", status, delay)


async def events(user: User, kind: str) -> list[Object]:
    """Returns the operator's Events on objects of a kind, the oldest first."""
    await asyncio.sleep(0.1)  # Events are sent in the background
    items = await user.events()
    found = [
        item
        for item in items
        if item["involvedObject"]["kind"] == kind and item["source"]["component"] == SAP_OPERATOR_NAME
    ]
    return sorted(found, key=lambda event: int(event["metadata"]["resourceVersion"]))


async def reasons(user: User, kind: str) -> list[str]:
    return [event["reason"] for event in await events(user, kind)]


async def scrape(cluster: ComponentSystem, host: str = HOOKS) -> list[Metric]:
    return list(text_string_to_metric_families((await cluster.client.get(f"http://{host}/metrics")).text))


def metric_values(page: list[Metric], ending: str, /, **labels: str) -> list[float]:
    """Returns the values of the series with this end of the name, and with these labels."""
    samples = (sample for family in page for sample in family.samples if sample.name.endswith(ending))
    return [sample.value for sample in samples if labels.items() <= sample.labels.items()]
