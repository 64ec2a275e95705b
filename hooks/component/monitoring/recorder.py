"""Bundles the counters, Event recorders and redactor that a pass uses to report what it did."""

import asyncio
from dataclasses import dataclass

from hooks.component.clusters.target import TargetCluster
from hooks.component.model.component import Component
from hooks.component.monitoring.counters import Counters
from hooks.component.monitoring.dependent_events import DependentEventRecorder, PassListener
from hooks.component.monitoring.events import ComponentEventRecorder
from hooks.component.monitoring.message_redactor import MessageRedactor

DRAIN_TIME = 2.0
"""Seconds for which a replica that stops still sends Events and notifications."""


@dataclass
class Recorder:
    counters: Counters
    components: ComponentEventRecorder
    dependents: DependentEventRecorder
    redactor: MessageRedactor

    def listener(self, component: Component, target: TargetCluster) -> PassListener:
        records = {item.key: item for item in component.status.inventory}
        return PassListener(component, target, self.dependents, self.counters, self.components, records)

    async def drain(self, seconds: float) -> None:
        """Sends what is queued for at most this time, and drops the rest."""
        seconds = min(seconds, DRAIN_TIME)
        components = self.components
        drains = (outbox.drain(seconds) for outbox in self.dependents.outboxes.values())
        await asyncio.gather(components.outbox.drain(seconds), components.notifications.outbox.drain(seconds), *drains)
