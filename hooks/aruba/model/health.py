"""`Health`: a further read that shows whether a resource does its work, which its state does not tell."""

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from hooks.aruba.model.live import Live

UNKNOWN = "Unknown"


class EventList(NamedTuple):
    """The response is a list of past events, of which the newest one counts.

    `time` returns the time of an event. An event that lacks the property `result` is read again by its ID.
    """

    time: Callable[[Live], str | None]
    result: str
    if_empty: str
    """The verdict while the list is empty."""


class Health(NamedTuple):
    """`GET <resource>/<name>` gives the status `fields`. The first one has the verdict: one of `values`, or `Unknown`.

    `read` receives the response, and returns the values of the fields, or None if it does not understand it. `warn`
    receives the status fields, and returns a warning for the message. No verdict affects the condition Ready, because
    the operator can correct nothing, and objects that refer to this one must not wait for it.
    """

    name: str
    fields: tuple[str, ...]
    values: tuple[str, ...]
    read: Callable[[Live], Mapping[str, str | None] | None]
    warn: Callable[[Mapping[str, Any]], str | None]
    metric: str
    """The name of the verdict in kube-state-metrics, without the prefix."""
    events: EventList | None = None

    def fields_for(self, verdict: str | None) -> dict[str, str | None]:
        """Returns all status fields, of which only the verdict has a value."""
        return dict.fromkeys(self.fields) | {self.fields[0]: verdict}
