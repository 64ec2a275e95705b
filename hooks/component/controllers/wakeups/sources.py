"""Wakes the Components that use a source when it has changed.

The users are searched with the selectable fields of the Component's CRD. A CRD has at most eight such fields, so only
Blueprints and GitRepositories are also selected by their Namespace, and the search for a Bucket reads all Components.
The searches read the API server's cache, because some API servers would otherwise decode all Components from etcd.

Each change of a Flux source costs two webhook calls with a search each, also if no Component uses it. Avoiding that
would need a label on the source, or a watch of Components in each replica.
"""

from collections.abc import Iterable, Iterator
from math import inf

from hooks.common.kube_types.conditions import ready_condition
from hooks.common.kube_types.objects import Raw, dig, is_deleting
from hooks.common.times import parse_time
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.search import SourceName
from hooks.component.model.status import SourceStatus, State
from hooks.component.model.workloads import values_at
from hooks.component.sources import flux

FETCH_TIME = 3.0
"""Seconds in which Flux usually has the next version. Until then, the users are not told that their source is stale."""
RECHECK_DELAY = 30.0
"""Seconds after which the users of a changed source are searched again, because the first search may miss a new one."""


async def wake_flux_users(source: Raw, kind: flux.FluxKind, ports: Ports) -> float | None:
    """Wakes the users of a source that has a new version or has failed, or that has had neither for some time.

    Returns a number of seconds if it must be called again.
    """
    meta, now = source["metadata"], ports.clock.now()
    version = flux.read_version(flux.FluxSource(meta["namespace"], meta["name"], kind.name), source)
    has_failed = ready_condition(source).get("status") == "False"
    times = filter(None, map(parse_time, values_at(meta, "managedFields", "*", "time")))
    unchanged_for = min((abs((now - time).total_seconds()) for time in times), default=inf)
    if not (isinstance(version, SourceStatus) or has_failed or is_deleting(source)) and unchanged_for < FETCH_TIME:
        return FETCH_TIME
    users = await ports.search.find_source_users(SourceName(kind.field, meta["namespace"], meta["name"]))
    if isinstance(version, SourceStatus) and not is_deleting(source):
        outdated = outdated_users(users, ("digest",), version.digest or "", just_changed=unchanged_for < FETCH_TIME)
        await ports.labels.wake(outdated, version.digest)
    else:
        await ports.labels.wake(users, (meta["uid"], meta.get("generation"), has_failed))
    return RECHECK_DELAY if unchanged_for < RECHECK_DELAY else None


def outdated_users(users: Iterable[Raw], path: tuple[str, ...], current: str, *, just_changed: bool) -> Iterator[Raw]:
    """Yields the Components that have another value than `current` at this path of `status.sourceRef`.

    A source that has just changed may also be back with the same version, so all waiting Components count then.
    One without a state is left out, because its first pass is followed by another one.
    """
    for raw in users:
        state, seen = raw["status"]["state"], dig(raw, "status", "sourceRef", *path)
        if state and (seen != current or (just_changed and state == State.PENDING)):
            yield raw
