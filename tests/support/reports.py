"""The one way to read what an operator reports: its Events and its log."""

from __future__ import annotations

import io
import json

from hooks.common.http import AsyncClient
from tests.support.types import Object


async def read_events(
    client: AsyncClient, *, kind: str = "", name: str = "", reason: str = "", event_type: str = ""
) -> list[Object]:
    """Returns the Events of all Namespaces, on any API server. `kind` and `name` select the involved object."""
    wanted = (kind, name, reason, event_type)

    def is_wanted(event: Object) -> bool:
        involved = event["involvedObject"]
        actual = (involved.get("kind"), involved.get("name"), event.get("reason"), event.get("type"))
        return all(filter_value in ("", value) for filter_value, value in zip(wanted, actual, strict=True))

    return list(filter(is_wanted, (await client.get("/api/v1/events")).json()["items"]))


def parse_log(log: io.StringIO) -> list[Object]:
    """Returns the records of an operator's log, which has one JSON object in each line."""
    return [json.loads(line) for line in log.getvalue().splitlines()]
