"""Faults that tests inject: delays, other responses, cut connections.

Each request gets the first fault that matches it. A fault is skipped for its first `after` matches, and after it was
applied `times` times.
"""

import re
from dataclasses import dataclass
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


@dataclass
class _ActiveFault:
    fault: Fault
    skipped: int = 0
    applied: int = 0


class FaultInjector:
    """The active faults, in the order in which they were added."""

    def __init__(self) -> None:
        self._faults: list[_ActiveFault] = []

    def append(self, faults: list[Fault]) -> None:
        self._faults += map(_ActiveFault, faults)

    def clear(self) -> None:
        self._faults.clear()

    def next_effect(self, method: str, path: str) -> Effect | None:
        """Returns the effect for this request, and counts it."""
        for active in self._faults:
            if active.applied == active.fault.times or not active.fault.match.matches(method, path):
                continue
            if active.skipped == active.fault.after:
                active.applied += 1
                return active.fault.then
            active.skipped += 1
        return None

    def as_json(self) -> list[dict[str, Any]]:
        return [active.fault.model_dump() | {"struck": active.applied} for active in self._faults]
