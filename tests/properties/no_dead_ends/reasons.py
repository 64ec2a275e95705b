"""Everything that the engine can report, read from its source code: the reasons of `Ready`, and their phases.

A pair is found where a verdict has both, or where a helper for verdicts of one phase gets the reason. A new reason or
verdict is found automatically, and `test_ways_out` then needs a way to it and out of it.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import hooks.aruba.engine
from hooks.aruba.engine.decide.failures import FailureRule
from hooks.aruba.engine.decide.objections import Objection
from hooks.aruba.engine.observe.dependents import WAITING_FOR_OWNER
from hooks.aruba.engine.read.remembered import BLOCKED
from hooks.aruba.engine.report.progress import PassReport
from hooks.aruba.model.phases import Phase

Pair = tuple[str, str]
WORD = re.compile(r"[A-Z][a-z]+(?:[A-Z][a-z]+)*")
VERDICT = PassReport.__name__
SPEAKS = re.compile(rf"\b{VERDICT}\(|\b{FailureRule.__name__}\(|\b{Objection.__name__}\(|\bready_reason=")
NO_REASONS = frozenset({"Ready", "Stalled", "True", "False", "Unknown", "Changing", "It", "Exist"})
"""Texts in these modules that look like a reason, but are names or values of conditions, or words of a message."""
COMPUTED = frozenset(
    {
        "SnapshotsExist",
        WAITING_FOR_OWNER,
        BLOCKED,
        "IntentionValidationFailed",
        "TenantMismatch",
        *map(str, (Phase.UPDATING, Phase.WAITING, Phase.PROVISIONING)),
    }
)
"""Reasons that are computed, or that come from a module without verdicts."""


def sources() -> list[ast.Module]:
    """Returns the modules that create verdicts."""
    texts = [path.read_text() for path in sorted(Path(hooks.aruba.engine.__file__).parent.rglob("*.py"))]
    return [ast.parse(text) for text in texts if SPEAKS.search(text)]


def words() -> set[str]:
    nodes = [node for tree in sources() for node in ast.walk(tree)]
    constants = {node.value for node in nodes if isinstance(node, ast.Constant) and isinstance(node.value, str)}
    return {text for text in constants if WORD.fullmatch(text)} - NO_REASONS | COMPUTED


def pairs() -> set[Pair]:
    found: set[Pair] = set()
    for tree in sources():
        functions = [node for node in ast.walk(tree) if isinstance(node, ast.FunctionDef)]
        makers = {function.name: made for function in functions if (made := _maker(function))}
        for call in _calls(tree):
            name = call.func.id if isinstance(call.func, ast.Name) else ""
            phase, at = makers.get(name) or (_phase(call) if name == VERDICT else "", 3)
            if phase and at < len(call.args):
                found |= {(phase, word) for word in _constants(call.args[at])}
    return found


def _maker(function: ast.FunctionDef) -> tuple[str, int] | None:
    """Returns the phase of a helper's verdicts, and the position of the argument with the reason."""
    names = [argument.arg for argument in function.args.args]
    for call in _calls(function):
        named = isinstance(call.func, ast.Name) and call.func.id == VERDICT and len(call.args) > 3 and _phase(call)
        word = call.args[3] if named else None
        if named and isinstance(word, ast.Name) and word.id in names:
            return str(named), names.index(word.id)
    return None


def _phase(call: ast.Call) -> str:
    first = call.args[0] if call.args else None
    told = isinstance(first, ast.Attribute) and isinstance(first.value, ast.Name) and first.value.id == "Phase"
    return str(Phase[first.attr]) if told and isinstance(first, ast.Attribute) else ""


def _constants(node: ast.expr) -> Iterator[str]:
    """Yields the texts that an expression can have."""
    if isinstance(node, ast.Constant) and node.value:
        yield str(node.value)
    elif isinstance(node, ast.IfExp):
        yield from _constants(node.body)
        yield from _constants(node.orelse)


def _calls(tree: ast.AST) -> Iterator[ast.Call]:
    return (node for node in ast.walk(tree) if isinstance(node, ast.Call))
