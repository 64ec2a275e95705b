"""Replies to Metacontroller (mc §2.4). They are always complete: for Metacontroller, a missing field means "delete".

A sync reply has no `finalized`, because Metacontroller acts on it in sync too. Lists never contain None, which would
crash Metacontroller (mc §2.5).
"""

from __future__ import annotations

from typing import Any, NamedTuple

from pydantic import BaseModel, ConfigDict, Field, model_validator


class _Strict(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid", allow_inf_nan=False)


class SyncReply(_Strict):
    """The new status, and the seconds until the next call; 0 means that only an event triggers one."""

    status: dict[str, Any]
    children: list[dict[str, Any]] = Field(default_factory=list)
    resyncAfterSeconds: float = Field(default=0.0, ge=0)


class FinalizeReply(SyncReply):
    """A `SyncReply` with `finalized`: if true, Metacontroller removes its finalizer."""

    finalized: bool


class RelatedRule(_Strict):
    """Selects related objects (mc §4.2). A rule without names and labels is rejected: it would select all objects."""

    apiVersion: str
    resource: str
    namespace: str | None = None
    names: list[str] | None = Field(default=None, min_length=1)
    labelSelector: dict[str, Any] | None = None

    @model_validator(mode="after")
    def _require_selection(self) -> RelatedRule:
        if self.names is None and not self.labelSelector:
            raise ValueError("a related rule without names or labels would select every object of its kind")
        return self


class CustomizeReply(_Strict):
    relatedResources: list[RelatedRule]


class DecoratorReply(_Strict):
    """The seconds until the next call, or 0. Without other fields, Metacontroller leaves the object as it is."""

    resyncAfterSeconds: float = Field(default=0.0, ge=0)


class RetryLater(NamedTuple):
    """Asks Metacontroller with a 429 to write no status, and to call again after `retry_after` seconds (at least 1)."""

    retry_after: int
    reason: str


Reply = SyncReply | RetryLater
