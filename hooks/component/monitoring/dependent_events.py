"""Records Events on dependents: in their cluster, and with the rights of their Component."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import NamedTuple

from cachetools import TTLCache

from hooks.component.clusters.target import Target
from hooks.component.engine.decide.steps import Action, Step
from hooks.component.engine.read.component import Component
from hooks.component.model.names import DISABLE_EVENTS, NAME
from hooks.component.monitoring.counters import Counters
from hooks.component.monitoring.events import REMEMBERED, REPEAT_AFTER
from hooks.component.monitoring.messages import Messages
from hooks.kube.answers import one_line
from hooks.kube.events import CREATED, EXISTS, News, compose, create
from hooks.kube.outbox import Outbox
from hooks.kube.wire import Wire
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.runtime.ports import Clock

MOST = {"Normal": 100, "Warning": 20}
"""Events on the dependents of one Component in one period."""
FORBIDDEN = 403
EVERYWHERE = "*"


@dataclass
class _Period:
    """What happened to the Events of one Component, for `REPEAT_AFTER` seconds."""

    names: set[str] = field(default_factory=set)
    counts: Counter[str] = field(default_factory=Counter)
    closed: set[str] = field(default_factory=set)
    """The Namespaces that take no Events."""


class _Queued(NamedTuple):
    event: Raw
    wire: Wire
    period: _Period
    refusal: tuple[Component, str] | None
    """The whole text of a Warning. It is filtered when it is sent, since a pass can have thousands that are not."""


class DependentEvents:
    """Each cluster has its own outbox, so that a slow one delays no other."""

    def __init__(self, clock: Clock, counters: Counters, messages: Messages, all_events: Callable[[], bool]) -> None:
        self._all_events = all_events
        self._messages = messages
        self._clock = clock
        self._periods: TTLCache[str, _Period] = TTLCache(REMEMBERED, REPEAT_AFTER, clock.monotonic)
        self._counters = counters
        self.outboxes: dict[str, Outbox[_Queued]] = {}

    def record(self, component: Component, target: Target, about: Raw, news: News) -> None:
        """Queues an Event about a dependent of the Component."""
        if not news.warning and not self._all_events():
            return
        uid, refusal = component.uid, (component, news.message) if news.warning else None
        period, now = self._periods.setdefault(uid, _Period()), self._clock.now()
        # Each write is news, but a refusal is the same in each attempt.
        occasion = now.timestamp() // REPEAT_AFTER if news.warning else about["metadata"].get("resourceVersion")
        event = compose(about, news, NAME, now, occasion)
        if event["metadata"]["name"] in period.names:
            return
        period.counts[event["type"]] += 1
        if period.counts[event["type"]] <= MOST[event["type"]]:
            period.names.add(event["metadata"]["name"])
            if self._outbox(target.location.server).put(_Queued(event, target.objects.wire, period, refusal), uid):
                return
        self._counters.event("dependent", "dropped")

    def _outbox(self, server: str) -> Outbox[_Queued]:
        if server not in self.outboxes:
            self.outboxes = {other: outbox for other, outbox in self.outboxes.items() if outbox.busy}
            self.outboxes[server] = Outbox(self._send, sum(MOST.values()))
        return self.outboxes[server]

    async def _send(self, queued: _Queued) -> None:
        namespace, closed = queued.event["metadata"]["namespace"], queued.period.closed
        if closed & {namespace, EVERYWHERE}:
            self._counters.event("dependent", "dropped")
            return
        if queued.refusal:
            queued.event["message"] = one_line(await self._messages.shown(*queued.refusal))
        status = await create(queued.wire, queued.event)
        self._counters.event("dependent", "sent" if status in (CREATED, EXISTS) else "failed")
        if status == FORBIDDEN:
            closed.add(namespace)
        elif status in (0, 401, 429) or status >= 500:
            closed.add(EVERYWHERE)


class PassListener(NamedTuple):
    """Counts and records what one pass does to dependents."""

    component: Component
    target: Target
    events: DependentEvents
    counters: Counters

    def read(self, count: int) -> None:
        self.counters.operation("read", count)

    def wrote(self, step: Step, result: Raw | KubeFailure | None) -> None:
        if step.action in (Action.RELEASE, Action.MARK):
            return
        component, verb = self.component, step.action.value
        self.counters.operation(verb)
        who = f"Component {component.namespace}/{component.name}"
        if isinstance(result, KubeFailure):
            news = News(True, f"{verb.title()}Error", f"{who} cannot {verb} this object: {result.text}")
        else:
            news = News(False, f"{verb.title()}d", f"{who} {verb}d this object")
        self._record(step, result if isinstance(result, dict) else step.live, news)

    def kept(self, step: Step, why: str) -> None:
        self._record(
            step, step.live, News(True, "Kept", f"Component {self.component.namespace}/{self.component.name}: {why}")
        )

    def _record(self, step: Step, live: Raw | None, news: News) -> None:
        component = self.component
        if live is None or component.annotations.get(DISABLE_EVENTS) == "true":
            return
        about = {"apiVersion": step.item.api_version, "kind": step.item.kind, "metadata": live["metadata"]}
        self.events.record(component, self.target, about, news)
