"""`Exchange`, one request to the cloud with its response, and its line in the log."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any, NamedTuple

from hooks.aruba.cloud.errors import redact_failure, to_failure
from hooks.aruba.cloud.masking import HIDDEN, confidential_values, mask
from hooks.aruba.cloud.problem import read_json
from hooks.aruba.model.failure import Failure
from hooks.common.http.responses import RawResponse

if TYPE_CHECKING:  # the commands do not load the libraries of the log
    from hooks.common.telemetry.log import Log

VERBOSE_LEVELS = ("debug", "trace")
"""The log levels that show every exchange."""


class Bodies(NamedTuple):
    """The bodies of an exchange as JSON values. A missing body is None."""

    request: Any
    response: Any


class Exchange(NamedTuple):
    """A request that was sent, or that could not connect. `label` names its collection, or is `token`.

    `content` and `response` contain confidential values. Only `error` and `masked` may be shown.
    """

    method: str
    path: str
    label: str
    query: Mapping[str, str]
    content: bytes | None
    response: RawResponse | Failure
    seconds: float
    credentials: tuple[str, ...] = ()
    """The token and the API key, in case the response repeats them."""

    def __repr__(self) -> str:
        return f"Exchange({self.method} {self.path}: {self.status})"

    @property
    def status(self) -> int:
        """The HTTP status, or 0 if there was no response."""
        return self.response.status

    @property
    def failed(self) -> bool:
        return isinstance(self.response, Failure) or not (self.response.is_success and self.response.complete)

    def error(self) -> str:
        """Returns the text of a failed exchange, as the status of an object would quote it."""
        failure = to_failure(self.response, None)
        return redact_failure(failure, self.credentials, read_json(self.content or b"")).text

    def masked(self) -> Bodies:
        """Returns both bodies without confidential values. A response that is no JSON is described, not shown."""
        request = read_json(self.content or b"")
        body = b"" if isinstance(self.response, Failure) else self.response.body
        document = read_json(body)
        if document is None and body.strip():
            return Bodies(mask(request), f"{HIDDEN}: {len(body)} bytes that are not JSON")
        secrets = [*self.credentials, *confidential_values(request)]
        return Bodies(mask(request), mask(document, secrets, is_error=self.failed))


ExchangeObserver = Callable[[Exchange], None]


def ignore_exchange(exchange: Exchange) -> None:
    """Default observer: does nothing."""


def log_exchange(log: Log, level: str, exchange: Exchange) -> None:
    """Logs a failed exchange. The `level` debug logs every exchange, and trace adds the bodies.

    A GET that finds nothing is no warning, because the operator confirms each deletion in this way.
    """
    if not exchange.failed and level not in VERBOSE_LEVELS:
        return
    fields: dict[str, Any] = {
        "method": exchange.method,
        "path": exchange.path,
        "query": dict(exchange.query),
        "status": exchange.status,
        "durationMs": round(exchange.seconds * 1000),
    }
    if exchange.failed:
        fields["error"] = exchange.error()
    if level == "trace":
        fields |= exchange.masked()._asdict()
    if not exchange.failed:
        log.debug("cloud request", **fields)
    elif exchange.method == "GET" and exchange.status == 404:
        log.info("cloud request found nothing", **fields)
    else:
        log.warning("cloud request failed", **fields)
