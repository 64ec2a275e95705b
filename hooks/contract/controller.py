"""The three webhooks of one kind, as `edge` calls them."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from pydantic import BaseModel

from hooks.contract.replies import CustomizeReply, Reply
from hooks.contract.requests import CustomizeCall, SyncCall
from hooks.meta.deadline import Deadline


@dataclass(frozen=True)
class Controller:
    """`plural` is the URL segment. A request must be about an object of `kind` and `api_version`."""

    plural: str
    kind: str
    api_version: str
    sync: Callable[[SyncCall, Deadline], Awaitable[Reply]]
    finalize: Callable[[SyncCall, Deadline], Awaitable[Reply]]
    customize: Callable[[CustomizeCall], CustomizeReply | Awaitable[CustomizeReply]]
    ends_with_caller: bool = False
    """Whether a pass makes no further calls once its caller has closed the connection. Otherwise it runs to its end."""
    spec: type[BaseModel] | None = None
    """Refuses a sync call whose spec does not fit this model. Only for a model that accepts all that its CRD does."""

    @property
    def group(self) -> str:
        return self.api_version.partition("/")[0]
