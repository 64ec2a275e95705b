"""Adds the connection Secret to the report of a pass."""

from __future__ import annotations

from hooks.aruba.engine.act.connection_secret import WAITING, SecretResult
from hooks.aruba.engine.report.progress import PassReport
from hooks.common.kube_types.objects import Raw
from hooks.common.text import capitalize


def with_secret_result(report: PassReport, secret: SecretResult | None) -> PassReport:
    """Makes `Ready` depend on the Secret. A problem of the resource itself takes precedence."""
    if secret is None or not secret.text or report.ready != "True":
        return report
    if not secret.reason:
        return report._replace(message=capitalize("; ".join(filter(None, (report.message, secret.text)))))
    reason = secret.reason
    return report._replace(
        message=capitalize(secret.text), ready_reason=reason, ready="False", stalled=reason != WAITING
    )


def with_secret_record(status: Raw, secret: SecretResult | None) -> Raw:
    if secret is None:
        return status
    others = {name: value for name, value in status.items() if name != "connection"}
    record = secret.written.model_dump(mode="json", exclude_none=True)
    return others | {"connection": record} if secret.written.names else others
