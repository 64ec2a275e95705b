"""The three webhooks of one kind, as `edge` calls them."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field

from pydantic import BaseModel

from hooks.common.deadline import Deadline
from hooks.common.kube_types.objects import Raw
from hooks.common.webhook_api.replies import CustomizeReply, Reply
from hooks.common.webhook_api.requests import CustomizeCall, SyncCall

UnmeteredKinds = Mapping[str, Callable[[Raw, Raw], bool]]
"""Related kinds that anybody can add to with a label. Each has a function that gets the parent and such an object
before any validation, and says whether the object proves that it belongs to the parent.
"""


def finalizer_name(plural: str, group: str) -> str:
    """Returns the finalizer that Metacontroller sets for our controller of a kind. Others have the same prefix."""
    return f"metacontroller.io/compositecontroller-{plural}.{group}"


@dataclass(frozen=True)
class Controller:
    """`plural` is the URL segment. A request must be about an object of `kind` and `api_version`."""

    plural: str
    kind: str
    api_version: str
    sync: Callable[[SyncCall, Deadline], Awaitable[Reply]]
    finalize: Callable[[SyncCall, Deadline], Awaitable[Reply]]
    customize: Callable[[CustomizeCall], CustomizeReply | Awaitable[CustomizeReply]]
    stops_on_disconnect: bool = False
    """Whether a pass makes no further calls once its caller has closed the connection. Otherwise it runs to its end."""
    spec: type[BaseModel] | None = None
    """Refuses a sync call whose spec does not fit this model. Only for a model that accepts all that its CRD does."""
    reply_delay: Callable[[SyncCall, Reply], Awaitable[object] | None] = lambda _call, _reply: None
    """Returns what to await before the reply is sent. That must not keep the call, whose memory is free by then."""
    unmetered_related: UnmeteredKinds = field(default_factory=dict)
    """Sync may get only some of the guests in other Namespaces, but all that have a proof."""
    allows_deep_json: bool = False
    """Whether its CRD allows any JSON. Levels that are too deep to parse are then cut, and the call is not refused."""

    @property
    def group(self) -> str:
        return self.api_version.partition("/")[0]
