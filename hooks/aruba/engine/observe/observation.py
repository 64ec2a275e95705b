"""The result of a lookup in the cloud, and how old a reading may be for each purpose."""

from collections.abc import Mapping
from datetime import datetime, timedelta
from enum import Enum, auto
from types import MappingProxyType
from typing import NamedTuple

from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.ports import CloudPort
from hooks.aruba.model.states import StateClass, States, classify_state
from hooks.common.kube_types.objects import raw_at
from hooks.common.times import parse_time


class MaxAge:
    """The maximum age of a cloud reading, by purpose. The API or a later pass catches changes within that time."""

    BEFORE_FIRST_ATTEMPT = timedelta(seconds=60)
    """To prove that no resource exists yet: this operator cannot have created one since."""
    TO_CONFIRM = timedelta(seconds=2)
    """To confirm an unexpected absence. Passes that start together share the reading."""
    TO_ADOPT = timedelta(seconds=15)
    OF_OWNER = timedelta(seconds=60)
    """To see, after a deletion was requested, that the resource is still this object's."""
    BEFORE_ACTION = timedelta(seconds=15)
    """To see that a server is still this object's, before something is attached or detached."""
    OF_HOLDERS = timedelta(seconds=15)
    """To see who uses a resource."""
    OF_HOLDERS_AFTER_REFUSAL = timedelta(seconds=1)
    OF_NAMED_RESOURCE = timedelta(seconds=60)
    """To see whether a resource that the spec names by its path exists."""


class ResourceState(Enum):
    """What a lookup showed of the resource."""

    NOT_CHECKED = auto()
    """The next lookup is not due yet, or none is needed."""
    UNREACHABLE = auto()
    """The cloud did not respond, or its response cannot be trusted."""
    NOT_FOUND = auto()
    """The lookup did not show it, which does not prove that it does not exist."""
    GONE = auto()
    """It provably does not exist."""
    IN_PROGRESS = auto()
    """The platform is still working on it."""
    READY = auto()
    FAILED = auto()
    UNKNOWN = auto()
    """It is in a state that the operator does not know."""
    DELETING = auto()
    NOT_OURS = auto()
    """A resource is there that belongs to another object, or to nobody."""
    AMBIGUOUS = auto()
    """A resource may be this object's, but nothing proves it, or several qualify: a person must decide."""
    ADOPTABLE = auto()
    """A resource is there that the object may adopt, unless another object claims it."""


FOREIGN_STATES = frozenset({ResourceState.NOT_OURS, ResourceState.AMBIGUOUS, ResourceState.ADOPTABLE})
"""States in which the resource that was seen is not this object's, so the status records nothing of it."""


class HealthReading(NamedTuple):
    """What a pass has learnt about the `Health` of the resource."""

    fields: Mapping[str, str | None]
    """The status fields that get a new value."""
    recheck_at: datetime | None = None
    """When a reading that has failed is repeated."""


class Use(Enum):
    """What the cloud shows of an address or a volume that the spec names."""

    ATTACHED = auto()
    FREE = auto()
    TAKEN = auto()
    """Another resource uses it."""
    UNKNOWN = auto()
    """It is changing, or cannot be read."""

    @property
    def contradicts(self) -> bool:
        return self in (Use.FREE, Use.TAKEN)


class Observation(NamedTuple):
    """The result of a lookup."""

    state: ResourceState
    live: Live | None = None
    """The resource that was found, also if it belongs to another object."""
    failure: Failure | None = None
    """Why the state is UNREACHABLE."""
    violation: Violation | None = None
    """Why nothing can be created although no resource of this name exists."""
    candidates: tuple[str, ...] = ()
    """The IDs of the resources that may be this object's."""
    name_conflicts: tuple[Live, ...] | None = None
    """Resources with the same name that other objects created; None if the lookup did not show them."""
    account: str = ""
    """The account that showed the resource."""
    contents: tuple[str, ...] | None = None
    """The reported contents that have no object; None if this pass has not listed them."""
    health: HealthReading = HealthReading({})
    use: Mapping[str, Use] = MappingProxyType({})
    """By ID in lower case: the addresses and volumes of the spec. Empty unless the resource is ready."""

    @property
    def ready(self) -> Live | None:
        """The resource, if it is this object's and ready, so that it can be compared with the spec."""
        return self.live if self.state is ResourceState.READY else None


async def read_uri(ctx: Context, uri: str, since: datetime, cloud: CloudPort, *, proof: bool) -> Live | Failure | None:
    """Reads the resource at this path, like `CloudPort.get_resource`. Returns None if the reading does not show it."""
    path, _, resource_id = uri.rpartition("/")
    reading = await cloud.get_resource(ctx.tenant, path, resource_id, since, proof=proof)
    return reading if isinstance(reading, Failure) else reading.live


def state_of(ctx: Context, live: Live) -> StateClass:
    """Classifies the state of a resource of this object's kind. The mirror of another resource counts as none."""
    if live.is_mirror and ctx.owner_tag not in live.tags and live.id.lower() != ctx.previous.resource_id.lower():
        return StateClass.GONE
    state = classify_state(ctx.kind.states, live.state)
    if state is StateClass.DELETING and ctx.kind.states is States.SWITCHED:
        since = parse_time(raw_at(live.body, "status.creationDate")) or ctx.parent.metadata.deletionTimestamp or ctx.now
        return StateClass.GONE if ctx.now - since > timedelta(minutes=5) else state
    return state
