"""Adds the connection Secret to the report of a pass."""

from __future__ import annotations

from hooks.aruba.engine.act.connection import WAITING, Connection
from hooks.aruba.engine.report.progress import Progress
from hooks.meta.objects import Raw
from hooks.meta.text import sentence


def with_connection(progress: Progress, connection: Connection | None) -> Progress:
    """`Ready` waits for the Secret. A problem of the resource itself comes first."""
    if connection is None or not connection.text or progress.ready != "True":
        return progress
    if not connection.reason:
        return progress._replace(message=sentence("; ".join(filter(None, (progress.message, connection.text)))))
    reason = connection.reason
    return progress._replace(
        message=sentence(connection.text), ready_reason=reason, ready="False", stalled=reason != WAITING
    )


def with_record(status: Raw, connection: Connection | None) -> Raw:
    if connection is None:
        return status
    others = {name: value for name, value in status.items() if name != "connection"}
    record = connection.written.model_dump(mode="json", exclude_none=True)
    return others | {"connection": record} if connection.written.names else others
