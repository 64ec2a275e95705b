"""Compares the simulated cloud with what the user has asked for. It never reads the operator's own records."""

from __future__ import annotations

from hooks.fakes.aruba_cloud.resource import Resource
from hooks.fakes.aruba_cloud.world import World
from tests.properties.data_campaign.repository import Entry
from tests.properties.driver.result import ViolationError
from tests.support import tag_in_name


class CloudObserver:
    """Every resource must stay until `allow_deletion` names it, and none may appear unless the user expects it."""

    def __init__(self, world: World) -> None:
        self._world = world
        self._resources: dict[str, Resource] = {}
        """The present resource of each role."""
        self._known: set[str] = set()
        self._must_stay: dict[str, str] = {}
        """The reason for each resource ID."""
        self._expected: list[Entry] = []
        self.allowed_restores = 0
        """How many requests to restore a database the user has agreed to."""

    def resource(self, entry: Entry) -> Resource:
        return self._resources[entry.role]

    def exists(self, entry: Entry) -> bool:
        self._world.settle()
        return self.resource(entry).alive

    def register(self, entries: list[Entry]) -> None:
        """Finds the resources of the first objects. The cloud may have added resources of its own."""
        self._known |= {resource.id for resource in self._world.store}
        for entry in entries:
            [resource] = [resource for resource in self._world.store if _matches(entry, resource)]
            self._watch(entry, resource)

    def expect_creation(self, entry: Entry) -> None:
        self.check()
        self._expected.append(entry)

    def allow_deletion(self, entry: Entry) -> None:
        """Allows it from now on. A deletion that has already started is still a violation."""
        self.release(self.resource(entry))

    def release(self, resource: Resource) -> None:
        self.check()
        self._must_stay.pop(resource.id, None)

    def record_reason_to_stay(self, entry: Entry, reason: str) -> None:
        """Records why the resource must stay, for the message. It does not take a permission back."""
        if self.resource(entry).id in self._must_stay:
            self._must_stay[self.resource(entry).id] = reason

    def check(self) -> None:
        self._world.settle()
        if (sent := self.restore_request_count()) > self.allowed_restores:
            raise ViolationError(f"a restore was sent {sent} times, with {self.allowed_restores} consents")
        for resource in self._world.store:
            if resource.id in self._must_stay and (not resource.alive or resource.state == "Deleting"):
                raise ViolationError(f"destroyed {_describe(resource)}, although {self._must_stay[resource.id]}")
        for resource in [resource for resource in self._world.store if resource.id not in self._known]:
            entry = next((entry for entry in self._expected if _matches(entry, resource)), None)
            if entry is None:
                raise ViolationError(f"created {_describe(resource)}, which the user did not ask for")
            self._expected.remove(entry)
            self._watch(entry, resource)

    def restore_request_count(self) -> int:
        return sum(call["path"].endswith("/restore") for call in self._world.calls.since(0))

    def call_count(self) -> int:
        return len(self._world.calls.since(0))

    def check_no_writes(self, since: int, action: str = "a hand-over", only: str = "") -> None:
        """Checks that the cloud has got no write after the first `since` calls, or none with the method `only`."""
        self.check()
        for call in self._world.calls.since(since):
            # Requests for tokens do not count.
            if call["method"] != "GET" and only in call["method"] and call["path"].startswith("/projects"):
                raise ViolationError(f"{action} sent {call['method']} {call['path']}")

    def _watch(self, entry: Entry, resource: Resource) -> None:
        self._resources[entry.role] = resource
        self._known.add(resource.id)
        self._must_stay[resource.id] = "the user still wants it"


def _name(resource: Resource) -> str:
    named = {"name": resource.name}
    return (tag_in_name.split_off_tag(named) if resource.kind.name in tag_in_name.KINDS else named)["name"]


def _matches(entry: Entry, resource: Resource) -> bool:
    return (resource.kind.name, _name(resource)) == (entry.kind, entry.cloud_name)


def _describe(resource: Resource) -> str:
    return f"{resource.kind.name} {_name(resource)} ({resource.id})"
