"""Evaluates health checks. The CEL library has no limit of its own, so the operator runs it in a render worker."""

import json
import re
from collections.abc import Mapping, Sequence

import cel

from hooks.common.kube_types.objects import Raw
from hooks.common.text import one_line
from hooks.component.render.fault import BadInput
from hooks.component.render.job import Checks
from hooks.component.render.object_status import (
    describe_condition,
    describe_status,
    find_conditions,
    is_current,
    is_status_outdated,
    with_only_conditions,
)

_READINESS_BY_FIELD = {"inProgress": "InProgress", "failed": "Failed", "current": "Current"}
"""The expressions in the order of their evaluation, as in Flux, and the readiness that each stands for."""
_UNDEFINED = re.compile(r"Undefined variable or function: '([^']*)'")
_MAX_QUOTE_LENGTH = 200
_MAX_TRIED_CONDITIONS = 50
_OUTDATED = "its controller has not yet seen the latest change"


def evaluate(checks: Checks) -> list[dict[str, str]]:
    """Returns the readiness of each object, and what it waits for. Raises BadInput for a wrong expression."""
    rules, objects = checks
    compiled = [_CompiledRule(expressions, field) for expressions, field in rules]
    results = (compiled[index].assess({"status": {}} | json.loads(text)) for index, text in objects)
    return [{"readiness": readiness, "text": text} for readiness, text in results]


class _CompiledRule:
    """A bundled rule has no `field`. Its messages only quote the object, because users do not know its fields."""

    def __init__(self, expressions: Mapping[str, str], field: str) -> None:
        self._field = field
        names = (name for name in _READINESS_BY_FIELD if name in expressions)
        self._programs = {name: _compile(expressions[name], f"{field}.{name}") for name in names}

    def assess(self, live: Raw) -> tuple[str, str]:
        """Returns the readiness and its cause. An evaluation error means InProgress: the field may appear later."""
        for name, program in self._programs.items():
            try:
                value = program.execute(live)
            except Exception as error:  # noqa: BLE001 - the library raises many types
                # For a bundled rule, the cause is a status of another shape, which must not stop the Component.
                cause = _describe_error(error, program, f"{self._field}.{name}") if self._field else ""
                return self._in_progress(live, f"{name} cannot be evaluated: {cause}")
            if not isinstance(value, bool):
                raise BadInput(f"{self._field}.{name} does not evaluate to true or false: use a comparison")
            if value and name == "current":
                return "Current", ""
            if value and name == "failed":
                return self._assess_failure(live)
            if value:
                return "InProgress", f"{self._field}.inProgress is true" if self._field else _OUTDATED
        return self._in_progress(live, "current is false")

    def _in_progress(self, live: Raw, verdict: str) -> tuple[str, str]:
        if self._field:
            return "InProgress", f"{self._field}.{verdict}"
        if is_status_outdated(live):
            return "InProgress", _OUTDATED
        return "InProgress", describe_status(live) or "its controller has not reported that it is ready"

    def _assess_failure(self, live: Raw) -> tuple[str, str]:
        """Counts a failure only if it is about the current generation. Otherwise a fix would inherit the failure."""
        current = [condition for condition in find_conditions(live) if is_current(condition, live)]
        if is_status_outdated(live) or not self._fails_with(live, current):
            return "InProgress", _OUTDATED
        quote = self._quote_deciding_condition(live, current) or describe_status(live)
        if not self._field:
            return "Failed", quote or "its controller reports a failure"
        verdict = f"{self._field}.failed is true"
        return "Failed", f"{quote} ({verdict})" if quote else verdict

    def _quote_deciding_condition(self, live: Raw, conditions: Sequence[Raw]) -> str:
        """Quotes the condition that alone makes `failed` true. Other conditions are often False for no bad reason."""
        if self._fails_with(live, ()):
            return ""
        deciding = (entry for entry in conditions[:_MAX_TRIED_CONDITIONS] if self._fails_with(live, [entry]))
        return next(map(describe_condition, deciding), "")

    def _fails_with(self, live: Raw, conditions: Sequence[Raw]) -> bool:
        try:
            return self._programs["failed"].execute(with_only_conditions(live, conditions)) is True
        except Exception:  # noqa: BLE001 - the library raises many types
            return False


def _compile(expression: str, field: str) -> cel.Program:
    try:
        return cel.compile(expression)
    except ValueError as error:
        cause = str(error).rpartition("ERROR: <input>:")[2].partition("\n")[0]
        raise BadInput(f"{field} is not valid CEL, at {one_line(cause, _MAX_QUOTE_LENGTH)}: correct it") from None


def _describe_error(error: Exception, program: cel.Program, field: str) -> str:
    undefined = _UNDEFINED.match(str(error))
    if undefined and undefined[1] in program.functions():
        raise BadInput(f"{field} calls {undefined[1]}, which is unknown: use the standard functions of CEL")
    if undefined or isinstance(error, KeyError):
        name = undefined[1] if undefined else one_line(str(error.args[0]), _MAX_QUOTE_LENGTH)
        return f"the object has no field {name}"
    return one_line(str(error), _MAX_QUOTE_LENGTH)
