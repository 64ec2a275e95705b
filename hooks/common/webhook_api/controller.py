"""The interface between the server and an operator: the webhooks of one kind."""

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field

from pydantic import BaseModel

from hooks.common.kube_types.objects import Raw, dict_at
from hooks.common.webhook_api.replies import CustomizeReply, DecoratorReply, Reply, RetryLater
from hooks.common.webhook_api.requests import CustomizeCall, DecoratorCall, SyncCall

UnmeteredKinds = Mapping[str, Callable[[Raw, Raw], bool]]
"""Related kinds to which any user can add objects with a label, and which therefore do not count towards the size
limit.

The function of each kind gets the unvalidated parent and a related object, and returns whether the two belong together.
"""

DECORATED = "component-operator.cs.sap.com/decorated"
"""Annotation on a CompositeController: the plurals whose objects need no related rules, with commas between."""


def decorated_plurals(controller: Raw) -> frozenset[str]:
    """Returns the plurals in this annotation of a CompositeController."""
    annotations = dict_at(controller, "metadata", "annotations")
    if DECORATED not in annotations:
        return frozenset()
    return frozenset(str(annotations[DECORATED]).split(","))


def finalizer_name(plural: str, group: str) -> str:
    """Returns the finalizer that Metacontroller sets for our controller of a kind. Others have the same prefix."""
    return f"metacontroller.io/compositecontroller-{plural}.{group}"


@dataclass(frozen=True)
class Controller:
    """The webhooks of one kind. `plural` is its URL segment; calls for another `kind` or `api_version` are refused."""

    plural: str
    kind: str
    api_version: str
    sync: Callable[[SyncCall], Awaitable[Reply]]
    finalize: Callable[[SyncCall], Awaitable[Reply]]
    customize: Callable[[CustomizeCall], CustomizeReply | Awaitable[CustomizeReply]]
    wake: Callable[[DecoratorCall], Awaitable[DecoratorReply | RetryLater]] | None = None
    """The sync webhook of DecoratorControllers that report other objects, of any kind, to this controller."""
    stops_on_disconnect: bool = False
    """Whether a pass makes no further calls once its caller has closed the connection. Otherwise it runs to its end."""
    spec: type[BaseModel] | None = None
    """The model that the spec in a sync call must match. Set it only if the model accepts all that the CRD accepts."""
    reply_delay: Callable[[SyncCall, Reply], Awaitable[object] | None] = lambda _call, _reply: None
    """Returns what to await before the reply is sent. It must not refer to the call, whose memory is released first."""
    unmetered_related: UnmeteredKinds = field(default_factory=dict)
    """A sync call may lack objects of these kinds from other Namespaces, except those that belong to the parent."""
    allows_deep_json: bool = False
    """Whether its CRD allows any JSON. Levels that are too deep to parse are then cut, and the call is not refused."""

    @property
    def group(self) -> str:
        return self.api_version.partition("/")[0]
