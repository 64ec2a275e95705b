"""Faults that tests inject: delays, other responses, cut connections.

Each request gets the first fault that matches it. A fault is skipped for its first `after` matches, and after it was
applied `times` times.
"""

import re
from typing import Any, Literal

from pydantic import BaseModel, ConfigDict, Field, JsonValue, field_validator


class _Strict(BaseModel):
    model_config = ConfigDict(extra="forbid", frozen=True)


class Match(_Strict):
    """Selects requests. `path` is a regular expression, searched in the path without the query."""

    method: str | None = None
    path: str = ""

    @field_validator("path")
    @classmethod
    def _compiles(cls, value: str) -> str:
        try:
            re.compile(value)
        except re.error as error:
            raise ValueError(f"{value!r} is no regular expression: {error}") from error
        return value

    def matches(self, method: str, path: str) -> bool:
        return (self.method or method).upper() == method and re.search(self.path, path) is not None


class Effect(_Strict):
    """What happens to the request. After `delay` seconds it is processed, unless a response or a cut replaces this."""

    status: int | None = Field(None, ge=200, le=599)
    body: JsonValue = None
    text: str | None = None
    headers: dict[str, str] = Field(default_factory=dict)
    delay: float = Field(0.0, ge=0)
    drop: Literal["before", "after"] | None = None
    work: bool = False

    @property
    def has_response(self) -> bool:
        """Whether the fault defines the response."""
        return self.status is not None or self.text is not None or "body" in self.model_fields_set

    @property
    def is_processed(self) -> bool:
        """Whether the request is processed. Its response may still be replaced or lost."""
        return self.drop != "before" and (self.work or self.drop == "after" or not self.has_response)


class Fault(_Strict):
    """`times`: how many requests get the fault (null: all). `after`: how many matching requests pass before that."""

    match: Match = Match()
    times: int | None = Field(None, ge=1)
    after: int = Field(0, ge=0)
    then: Effect


class FaultInjector:
    """The active faults, in the order in which they were added."""

    def __init__(self) -> None:
        self._faults: list[tuple[Fault, _FaultCounter]] = []

    def append(self, faults: list[Fault]) -> None:
        self._faults += [(fault, _FaultCounter()) for fault in faults]

    def clear(self) -> None:
        self._faults.clear()

    def next_effect(self, method: str, path: str) -> Effect | None:
        """Returns the effect for this request, and counts it."""
        for fault, counter in self._faults:
            if fault.match.matches(method, path) and counter.count_request(fault):
                return fault.then
        return None

    def as_json(self) -> list[dict[str, Any]]:
        return [fault.model_dump() | {"struck": counter.applied} for fault, counter in self._faults]


class _FaultCounter:
    def __init__(self) -> None:
        self.skipped = 0
        self.applied = 0

    def count_request(self, fault: Fault) -> bool:
        if fault.times is not None and self.applied >= fault.times:
            return False
        if self.skipped < fault.after:
            self.skipped += 1
            return False
        self.applied += 1
        return True
