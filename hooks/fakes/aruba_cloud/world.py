"""The complete state of one simulated cloud."""

from collections.abc import Mapping
from datetime import datetime, timedelta

from hooks.fakes.aruba_cloud.calls import CallLog
from hooks.fakes.aruba_cloud.clock import AdjustableClock
from hooks.fakes.aruba_cloud.faults import FaultInjector
from hooks.fakes.aruba_cloud.ids import IdGenerator
from hooks.fakes.aruba_cloud.quirks import Quirks
from hooks.fakes.aruba_cloud.resource import Resource, ResourceStore
from hooks.fakes.aruba_cloud.timings import Timings
from hooks.fakes.aruba_cloud.tokens import TokenIssuer
from hooks.fakes.aruba_cloud.transitions import Timeline


class World:
    """The state of the simulated cloud and the settings that it was created with."""

    def __init__(self, clock: AdjustableClock, seed: int, timings: Timings, clients: Mapping[str, str]) -> None:
        self.clock = clock
        self.seed = seed
        self.timings = timings
        self.clients = clients
        self.reset(seed)

    def reset(self, seed: int) -> None:
        """Deletes all state, but keeps the clock's time."""
        self.ids = IdGenerator(seed)
        self.store = ResourceStore()
        self.timeline = Timeline()
        self.calls = CallLog()
        self.faults = FaultInjector()
        self.tokens = TokenIssuer(self.clients, self.ids)
        self.kubeconfig: str | None = None  # what every cluster gives, unless it has its own
        self.set_quirks(Quirks())

    def set_quirks(self, quirks: Quirks) -> None:
        self.quirks = quirks
        self.timeline.stuck_kind = quirks.never_settle

    def now(self) -> datetime:
        return self.clock.now()

    def settle(self) -> datetime:
        """Ends all transitions that are due, and returns the current time."""
        now = self.now()
        self.timeline.settle(now)
        return now

    def is_readable(self, resource: Resource) -> bool:
        """Whether a GET of the resource succeeds."""
        return resource.alive and self._is_older_than(resource, self.quirks.read_lag)

    def is_listed(self, resource: Resource) -> bool:
        """Whether lists contain the resource."""
        return resource.alive and self._is_older_than(resource, self.quirks.list_lag)

    def _is_older_than(self, resource: Resource, lag: float) -> bool:
        return lag == 0 or resource.created + timedelta(seconds=lag) <= self.now()
