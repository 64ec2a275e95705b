"""Estimates how long the cloud's jobs take, so that the first lookup is early for quick jobs and late for slow jobs.

Only lookups that found a job still running raise an estimate: a late pass says nothing about the cloud. Each replica
has its own estimates, and they only decide which of the first lookups are skipped (protocol §8).
"""

from collections import defaultdict, deque
from dataclasses import dataclass
from datetime import datetime
from statistics import median_low

from cachetools import LRUCache

from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.status import PreviousStatus
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import Phase
from hooks.aruba.model.states import States
from hooks.common.reconcile import requeue

MAX_JOBS = 5_000
SAMPLE_COUNT = 3
"""The estimate is the median of this many jobs, so that a single slow job delays no others."""
POLL_FRACTION = 0.65
"""Lookups start after this fraction of the estimated duration."""
DECAY = 0.75
"""Factor for the estimate if a job was done at the first lookup, so that a faster cloud is noticed."""
MAX_FIRST_POLL = 15.0
"""Maximum seconds before the first lookup."""
MAX_DEFAULT_ESTIMATE = 5.5
"""Limit in seconds for an estimate that comes from other jobs."""
_USABLE_STATES = frozenset({ResourceState.IN_PROGRESS, ResourceState.READY, ResourceState.DELETING, ResourceState.GONE})


@dataclass
class _Job:
    key: tuple[str, str]
    """The kind, and the operation: create, update or delete."""
    start: datetime
    estimate: float
    """The estimated duration when the job began."""
    min_duration: float = 0.0
    """The time of the lookup after the last one that found the job running."""


class JobDurationEstimator:
    """Tracks the running jobs by the UID of their object, and the last durations of each kind and operation."""

    def __init__(self) -> None:
        self._jobs: LRUCache[str, _Job] = LRUCache(MAX_JOBS)
        self._samples: dict[tuple[str, str], deque[float]] = defaultdict(lambda: deque(maxlen=SAMPLE_COUNT))

    def first_poll(self, kind: Kind, uid: str, previous: PreviousStatus) -> float:
        """Returns the seconds after the last progress before which no lookup is due."""
        if kind.states is States.EXISTS:
            return requeue.USUAL_FIRST_POLL
        job, start = self._jobs.get(uid), previous.phase_start
        if job is None or job.start != start:
            operation = _running_operation(previous)
            if start is None or not operation:
                return requeue.USUAL_FIRST_POLL
            job = self._jobs[uid] = _Job((str(kind), operation), start, self._estimate(str(kind), operation))
        return min(job.estimate * POLL_FRACTION, MAX_FIRST_POLL)

    def record_pass(self, ctx: Context, observation: Observation, done: bool) -> None:
        """Updates the estimate after a pass. `done` means that the object no longer waits for the cloud."""
        uid = ctx.parent.metadata.uid
        job = self._jobs.get(uid)
        if job is None or job.start != ctx.previous.phase_start or observation.state not in _USABLE_STATES:
            return
        if done:
            self._samples[job.key].append(min(job.min_duration, MAX_FIRST_POLL / POLL_FRACTION) or job.estimate * DECAY)
            del self._jobs[uid]
        else:
            job.min_duration = (requeue.poll_times(job.start, ctx.now, first=0.0)[1] - job.start).total_seconds()

    def _estimate(self, kind: str, operation: str) -> float:
        """Returns the estimated seconds. Without samples of its own, an operation gets the median of the others."""
        medians = {key: median_low(times) for key, times in self._samples.items()}
        if (kind, operation) in medians:
            return medians[kind, operation]
        return min(median_low(medians.values()), MAX_DEFAULT_ESTIMATE) if medians else 0.0


def _running_operation(previous: PreviousStatus) -> str:
    """Returns the operation that the cloud accepted at the last progress; empty if there is none."""
    if previous.phase == Phase.DELETING:
        return "delete" if previous.delete_accepted and previous.next_attempt is None else ""
    if previous.phase in (Phase.CREATING, Phase.PROVISIONING):
        return "create" if previous.resource_id else ""
    return "update" if previous.change_accepted else ""
