"""Reads from the engine's source code which reasons of `Ready` it can report, and with which phases.

A pair is found where a `PassReport` gets both, or where a helper for the reports of one phase gets the reason. The
search must reach each reason and each pair, so a new reason fails test_no_dead_ends.py until an event leads to it.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import hooks.aruba.engine
from hooks.aruba.engine.decide.objections import Objection
from hooks.aruba.engine.report.progress import PassReport
from hooks.aruba.model import failure_rules
from hooks.aruba.model.failure_rules import FailureRule
from hooks.aruba.model.phases import Phase
from hooks.aruba.model.reasons import BLOCKED, DELAYED, PAUSED, WAITING_FOR_OWNER

Pair = tuple[str, str]
"""A phase and a reason."""
CAMEL_CASE = re.compile(r"[A-Z][a-z]+(?:[A-Z][a-z]+)*")
REPORT_CLASS = PassReport.__name__
REASON_POSITION = 3
"""The index of the reason among the arguments of a `PassReport`."""

CREATES_REPORT = re.compile(rf"\b{REPORT_CLASS}\(|\b{FailureRule.__name__}\(|\b{Objection.__name__}\(|\bready_reason=")
NOT_REASONS = frozenset({"Ready", "Stalled", "True", "False", "Unknown", "Changing", "It", "Exist"})
"""Texts in these modules that look like a reason, but are names or values of conditions, or words of a message."""
COMPUTED_REASONS = frozenset(
    {
        "SnapshotsExist",
        WAITING_FOR_OWNER,
        BLOCKED,
        DELAYED,
        PAUSED,
        "IntentionValidationFailed",
        "TenantMismatch",
        *map(str, (Phase.UPDATING, Phase.WAITING, Phase.PROVISIONING)),
    }
)
"""Reasons that are computed, or that come from a module without reports."""


def _reporting_modules() -> list[ast.Module]:
    paths = [*sorted(Path(hooks.aruba.engine.__file__).parent.rglob("*.py")), Path(failure_rules.__file__)]
    texts = [path.read_text() for path in paths]
    return [ast.parse(text) for text in texts if CREATES_REPORT.search(text)]


def reasons_in_source() -> set[str]:
    nodes = [node for tree in _reporting_modules() for node in ast.walk(tree)]
    constants = {node.value for node in nodes if isinstance(node, ast.Constant) and isinstance(node.value, str)}
    return {text for text in constants if CAMEL_CASE.fullmatch(text)} - NOT_REASONS | COMPUTED_REASONS


def pairs_in_source() -> set[Pair]:
    found: set[Pair] = set()
    for tree in _reporting_modules():
        functions = [node for node in ast.walk(tree) if isinstance(node, ast.FunctionDef)]
        helpers = {function.name: helper for function in functions if (helper := _report_helper(function))}
        for call in _calls(tree):
            name = call.func.id if isinstance(call.func, ast.Name) else ""
            phase, position = helpers.get(name) or (_phase(call) if name == REPORT_CLASS else "", REASON_POSITION)
            if phase and position < len(call.args):
                found |= {(phase, reason) for reason in _constants(call.args[position])}
    return found


def _report_helper(function: ast.FunctionDef) -> tuple[str, int] | None:
    """Returns the phase of a helper's reports, and the position of the argument with the reason."""
    names = [argument.arg for argument in function.args.args]
    for call in _calls(function):
        named = isinstance(call.func, ast.Name) and call.func.id == REPORT_CLASS and _phase(call)
        reason = call.args[REASON_POSITION] if named and len(call.args) > REASON_POSITION else None
        if named and isinstance(reason, ast.Name) and reason.id in names:
            return str(named), names.index(reason.id)
    return None


def _phase(call: ast.Call) -> str:
    first = call.args[0] if call.args else None
    is_phase = isinstance(first, ast.Attribute) and isinstance(first.value, ast.Name) and first.value.id == "Phase"
    return str(Phase[first.attr]) if is_phase and isinstance(first, ast.Attribute) else ""


def _constants(node: ast.expr) -> Iterator[str]:
    """Yields the texts that an expression can have."""
    if isinstance(node, ast.Constant) and node.value:
        yield str(node.value)
    elif isinstance(node, ast.IfExp):
        yield from _constants(node.body)
        yield from _constants(node.orelse)


def _calls(tree: ast.AST) -> Iterator[ast.Call]:
    return (node for node in ast.walk(tree) if isinstance(node, ast.Call))
