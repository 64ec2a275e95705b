"""Sets up a situation in a simulated installation, and returns what the object's status reports.

The situations are in the modules `situations_*`; `messages` writes them to the page docs/reference/messages.md.
"""

from __future__ import annotations

import re
from collections.abc import Awaitable, Callable, Mapping
from types import MappingProxyType
from typing import Any, NamedTuple

from hooks.aruba.model.remedies import MANUAL_STEP
from hooks.common.advice import Message
from hooks.common.advice.details import read_message
from tests.support import kinds
from tests.support.checks import condition
from tests.support.system import System, running_system
from tests.support.types import Object

PLACEHOLDERS = (
    (re.compile(r"\b(trace|Trace ID:) [0-9a-f-]{20,}"), r"\1 <trace>"),
    (re.compile(r"\d{4}-\d\d-\d\dT[\d:.]+Z"), "<time>"),
    (re.compile(r"\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b"), "<uid>"),
    (re.compile(r"\b[0-9a-f]{24}\b"), "<id>"),
)
"""Replacements for values that differ from run to run."""


class Subject(NamedTuple):
    """The object that a situation is about."""

    kind: str
    name: str


Setup = Callable[[System], Awaitable[str | Subject]]
"""Brings an installation into the situation. Returns the object, or its kind if it is the usual test object."""


class Situation(NamedTuple):
    title: str
    reason: str
    """The reason of `condition`."""
    setup: Setup
    must_name: str = ""
    """The object or field that the message must name."""
    must_contain: str = ""
    """A part of the message, to wait for if the reason alone does not identify the situation."""
    within: float = 60.0
    options: Mapping[str, Any] = MappingProxyType({})  # for `running_system`
    condition: str = "Ready"


class Report(NamedTuple):
    """The parts of the status that the page shows."""

    phase: str
    reason: str
    stalled: bool
    message: str
    cause: str
    advice: tuple[str, ...]
    """The names of the advice that the message has after the cause, or the sentence of a manual step."""
    stored_text: str
    """`status.message`, which has only the first advice."""
    parts: Message


async def run_situation(situation: Situation) -> Report:
    """Sets up the situation and returns the report. Fails if the status does not show it in time."""
    async with running_system(**situation.options) as system:
        result = await situation.setup(system)
        subject = Subject(result, kinds.name(result)) if isinstance(result, str) else result
        await system.until(lambda: _is_reported(system, subject, situation), within=situation.within, every=0.1)
        return report(await system.get(*subject) or {}, situation.condition)


async def _is_reported(system: System, subject: Subject, situation: Situation) -> bool:
    found = report(await system.get(*subject) or {}, situation.condition)
    return found.reason == situation.reason and situation.must_contain in found.message


def report(item: Object, condition_type: str = "Ready") -> Report:
    status = item.get("status") or {}
    stalled = condition(item, "Stalled").get("status") == "True"
    reason = str(condition(item, condition_type).get("reason"))
    return report_of(status, str(status.get("phase")), reason, status.get("message", ""), stalled=stalled)


def report_of(status: Object, phase: str, reason: str, stored_text: str, *, stalled: bool) -> Report:
    message = read_message(status, stored_text)
    texts = map(with_placeholders, (str(message), message.cause))
    labels = (advice.action if advice.name == MANUAL_STEP.name else advice.name for advice in message.advice)
    advice = tuple(dict.fromkeys(map(with_placeholders, labels)))
    return Report(phase, reason, stalled, *texts, advice, stored_text, message)


def with_placeholders(text: str) -> str:
    for pattern, word in PLACEHOLDERS:
        text = pattern.sub(word, text)
    return text
