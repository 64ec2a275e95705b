"""Runs the steps of the probe so that one failure does not stop the others, and keeps the evidence of each failure."""

from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager
from typing import NamedTuple

from hooks.aruba.cloud.exchanges import Exchange
from hooks.cli.commands.probe.anonymizing import ExchangeAnonymizer, anonymize, anonymize_path
from hooks.cli.commands.probe.errors import MissingResourceError, ProbeError
from hooks.common.kube_types.objects import Raw


class FailedStep(NamedTuple):
    step: str
    problem: str
    exchanges: tuple[Exchange, ...]


class ProbeSteps:
    """The failed and the skipped steps. Their titles are published, so they contain no names or IDs."""

    def __init__(self, anonymizer: ExchangeAnonymizer, log: Callable[[str], None]) -> None:
        self.log = log
        self.anonymizer = anonymizer
        self.failures: list[FailedStep] = []
        self.skipped: dict[str, str] = {}
        """The reason, by the title of the step."""
        self.last_exchange: Exchange | None = None
        self._last_write: Exchange | None = None
        self._titles: list[str] = []
        """The running step, after the steps that contain it."""

    def observe(self, exchange: Exchange) -> None:
        """Receives every exchange with the cloud. A login never becomes evidence."""
        if exchange.label == "token":
            self.last_exchange = None if exchange.failed else self.last_exchange
            return
        self.anonymizer.learn(exchange)
        self.last_exchange = exchange
        if exchange.method != "GET":
            self._last_write = exchange

    def run(self, title: str) -> AbstractContextManager[None, bool]:
        """Runs a block as one step. If the step fails or lacks a resource, the code after the block continues."""
        self._titles.append(title)
        self.last_exchange = self._last_write = None
        return self

    def __enter__(self) -> None:
        return None

    def __exit__(self, _type: object, error: BaseException | None, _traceback: object) -> bool:
        """Ends the step. A cancelled step remains the running one, so that `fail` can record where the probe was."""
        if isinstance(error, MissingResourceError):
            self.skip(self._titles[-1], f"it needs the kind {error}, which could not be created")
        elif isinstance(error, ProbeError):
            self.fail(error)
        elif isinstance(error, Exception):  # billed resources must be deleted, whatever a response contains
            self.fail(ProbeError(f"unexpected error: {error!r}", f"unexpected {type(error).__name__}"))
        elif error is not None:
            return False
        self._titles.pop()
        return True

    def fail(self, error: ProbeError) -> None:
        """Records that the running step has failed, with its last write and its last exchange."""
        exchanges = [self._last_write] if self._last_write is not None else []
        if self.last_exchange is not None and self.last_exchange is not self._last_write:
            exchanges.append(self.last_exchange)
        title = self._titles[-1] if self._titles else "the run"
        self.log(f"failed: {title}: {error}")
        self.record(FailedStep(title, error.summary or describe(self.last_exchange), tuple(exchanges)))

    def record(self, failure: FailedStep) -> None:
        if not any((known.step, known.problem) == (failure.step, failure.problem) for known in self.failures):
            self.failures.append(failure)

    def skip(self, title: str, reason: str) -> None:
        if title not in self.skipped:
            self.log(f"skipped: {title}: {reason}")
        self.skipped[title] = reason

    def as_json(self) -> Raw:
        failures = [
            {"step": step, "problem": problem, "exchanges": [self.anonymizer.anonymize(item) for item in exchanges]}
            for step, problem, exchanges in self.failures
        ]
        skipped = [{"step": step, "reason": reason} for step, reason in self.skipped.items()]
        return {"failures": failures, "skipped": skipped}


def describe(exchange: Exchange | None) -> str:
    """Says what is wrong with the exchange at which a step has failed, in words that can be published."""
    if exchange is None:
        return "no request has reached the API"
    target = f"{exchange.method} {anonymize_path(exchange.path)}"
    if exchange.failed:
        return f"{f'HTTP {exchange.status}' if exchange.status else 'no response'} for {target}"
    shape = anonymize(exchange.masked().response)
    content = f"it has the members {', '.join(shape)}" if shape and isinstance(shape, Mapping) else "it has no members"
    return f"the response to {target} cannot be used: {content}"
