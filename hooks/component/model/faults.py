"""`Fault` says why a pass cannot continue. The controllers raise it as `FaultError`, and catch it where the pass ends.

Sources, and the checks that the commands call too, return a fault instead, because caches keep it and commands list it.
"""

import json
from enum import Enum, auto
from typing import NamedTuple, TypeVar

from hooks.common.advice import Advice, Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import KubeFailure, RequestFailed, Stale
from hooks.common.text import MAX_LISTED, one_line
from hooks.component.model.messages import as_message, sentences

_MAX_VALUE_LENGTH = 60
_T = TypeVar("_T")


class FaultCause(Enum):
    MISSING = auto()
    """The source or a Secret is not there yet, or not in the version that the spec asks for."""
    DOWNLOADING = auto()
    VERSION_GONE = auto()
    """The server of the source does not have this version."""
    SOURCE_UNREACHABLE = auto()
    CLUSTER_UNAVAILABLE = auto()
    """The other cluster does not answer, or does not accept the credentials."""
    REFUSED = auto()
    """The Component, its source or its manifests are wrong. Only a change of one of them helps."""


class Fault(NamedTuple):
    """An error that the user can act on. `text` is shown in the status."""

    cause: FaultCause
    text: str
    details: tuple[str, ...] = ()
    """Every fault of a set of manifests. `text` names only the first few."""
    advice: tuple[Advice, ...] = ()
    objects: tuple[Key, ...] = ()
    code: int = 0
    """The status code of the Kubernetes API, if its answer is the cause."""
    retry_after: float | None = None
    """Seconds until the next attempt, if a template has chosen them."""

    @property
    def message(self) -> Message:
        return Message(self.text, self.advice, self.objects)


class FaultError(Exception):
    """Carries a `Fault` up to the code that ends the pass, or that can do without the result."""

    def __init__(self, fault: Fault) -> None:
        super().__init__(fault.text)
        self.fault = fault


def fail_if_stale(result: _T | Stale) -> _T:
    """Returns the result of a write that must happen. A lost fence counts as a temporary failure."""
    if isinstance(result, Stale):
        raise RequestFailed(KubeFailure(result.text))
    return result


def missing(text: str) -> Fault:
    return Fault(FaultCause.MISSING, text)


def refused(problem: Message | str, code: int = 0) -> Fault:
    message = as_message(problem)
    return Fault(FaultCause.REFUSED, message.cause, (), message.advice, message.objects, code)


def invalid(*problems: Message | str) -> Fault:
    """Returns all faults of a set of manifests, one sentence each."""
    more = len(problems) - MAX_LISTED
    end = "" if more <= 0 else f"{more} more {'fault' if more == 1 else 'faults'}"
    causes = tuple(as_message(problem).cause for problem in problems)
    return refused(sentences(*problems[:MAX_LISTED], end))._replace(details=causes)


def format_value(value: object) -> str:
    """Formats a JSON value for a message. For lists and objects it returns only the type."""
    if isinstance(value, dict | list):
        return "an object" if isinstance(value, dict) else "a list"
    return one_line(json.dumps(value, ensure_ascii=False), _MAX_VALUE_LENGTH)
