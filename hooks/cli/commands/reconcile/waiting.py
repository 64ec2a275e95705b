"""Waits until a Component and all Components below it are Ready with the current revision of their sources.

The state Ready of a parent does not prove that: each child fetches a commit separately, and perhaps later.
"""

from argparse import Namespace
from datetime import timedelta

from hooks.cli.commands.reconcile.retries import SourceRetries
from hooks.cli.commands.reconcile.verdict import Unfinished, attempted_revision, check_attempt, check_result
from hooks.cli.components.fetching import SourceState
from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.objects.inventory import inventory_of, local_entries, source_of
from hooks.cli.objects.keys import is_component
from hooks.cli.objects.object_client import ObjectClient
from hooks.cli.objects.views import ObjectView, parse_component
from hooks.cli.output.formatting import print_message
from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import RequestFailed
from hooks.component.model.dependencies import dependency_names
from hooks.component.model.keys import component_key_of
from hooks.component.model.parents import follows_same_source, has_rendered, has_written, is_pinned, parent_of
from hooks.component.model.source_revisions import matches_revision, short_revision
from hooks.component.model.status import State
from hooks.component.sources import flux

POLL_INTERVAL = 1.0
"""Seconds between two reads. A success must hold for this long, because a parent may just have woken a child."""
SILENCE_LIMIT = 10.0
"""Seconds without output after which the reason for the wait is printed."""


class ResultWaiter:
    """Waits for one Component. `wanted` names a revision, or is empty for the one that its source has."""

    def __init__(self, objects: ObjectClient, sources: SourceRetries, root: Key, wanted: str, args: Namespace) -> None:
        self.components: dict[Key, ObjectView] = {}
        """The Components that the last round has examined, beginning with the root."""
        self._objects = objects
        self._clock = objects.cluster.clock
        self._sources = sources
        self._root = root
        self._wanted = wanted
        self._args = args
        self._has_attempted = False
        self._source_states: dict[Key, SourceState | None] = {}
        self._changed_at: dict[Key, tuple[object, float]] = {}

    async def wait(self, deadline: float) -> Unfinished | None:
        """Returns None after a success. Otherwise it returns the failure, or what is still missing at the deadline."""
        was_ready, printed, printed_at = False, "", self._clock.monotonic()
        while True:
            unfinished, now = await self._examine_all(), self._clock.monotonic()
            if unfinished is None and was_ready:
                return None
            if unfinished and (unfinished.failed or now >= deadline):
                return unfinished
            was_ready = unfinished is None
            if unfinished and unfinished.message.cause != printed and now >= printed_at + SILENCE_LIMIT:
                printed, printed_at = unfinished.message.cause, now
                advice = unfinished.message.advice if unfinished.is_held else ()
                print_message(for_cluster(Message(f"  waiting for {unfinished.key}: {printed}", advice), self._args))
            await self._clock.sleep(POLL_INTERVAL)

    async def _examine_all(self) -> Unfinished | None:
        """Returns a failure if there is one, and else the wait of the lowest Component, which explains the others."""
        self.components, self._source_states = {}, {}
        root = await self._read(self._root)
        if isinstance(root, Unfinished):
            return root
        if waiting := await self._await_parents(root, {root.key}):
            return waiting
        found = await self._examine(self._root, self._wanted)
        return next((item for item in reversed(found) if item.failed), found[-1] if found else None)

    async def _await_parents(self, obj: ObjectView, visited: set[Key]) -> Unfinished | None:
        """Waits for a parent with the same source, because the revision may also change the spec of this Component."""
        name = parent_of(obj.raw)
        parent = await self._read(name) if name and name not in visited else None
        if not isinstance(parent, ObjectView) or not follows_same_source(parent.raw, obj.raw):
            return None
        unchanged_for = self._unchanged_for(parent)
        waiting = await self._await_parents(parent, visited | {parent.key})
        # Once the root has had the revision, a newer one in the parent must not end in a timeout.
        wanted = "" if self._has_attempted else self._wanted
        waiting = waiting or check_attempt(parent, wanted, await self._source_of(parent), unchanged_for)
        if waiting or has_written(parent.raw, component_key_of(obj.raw)):
            return waiting
        result = check_result(parent, unchanged_for)
        return await self._after_retries(parent, result) if result else None

    async def _after_retries(self, obj: ObjectView, result: Unfinished) -> Unfinished:
        """Judges the sources that an unready Component waits for. A failure does not count while Flux tries again."""
        unready = (key for key, entry in local_entries(obj) if entry.started and not (entry.ready or entry.is_dropped))
        keys = [key for key in unready if key.group == flux.GROUP]
        for key in keys:
            state = await self._read_source(key)
            if state and state.failed and not result.failed:
                return Unfinished(obj.key, state.message, failed=True)
        own = source_of(obj)
        if any(map(self._sources.is_retrying, [*keys, own] if own else keys)):
            return result._replace(failed=False)
        return result

    async def _examine(self, key: Key, wanted: str) -> list[Unfinished]:
        """Returns what is unfinished of a Component, followed by what is unfinished below it."""
        obj = await self._read(key)
        if isinstance(obj, Unfinished):
            return [obj]
        self.components[key] = obj
        if key == self._root and (replaced := self._check_replaced(obj)):
            return [replaced]
        unchanged_for, source = self._unchanged_for(obj), await self._source_of(obj)
        if key != self._root and source and source.failed and obj.phase == State.READY:
            source = None  # an outage of another source holds up no change
        if waiting := check_attempt(obj, wanted, source, unchanged_for):
            return [waiting]
        found = [await self._after_retries(obj, own)] if (own := check_result(obj, unchanged_for)) else []
        for other in self._next_components(obj):
            if other not in self.components:
                found += await self._examine_below(other, obj)
        return found

    async def _examine_below(self, key: Key, user: ObjectView) -> list[Unfinished]:
        """A Component with the same source needs the same revision, also if the user may not read that source."""
        obj = await self._read(key)
        if isinstance(obj, Unfinished):  # one that does not exist yet is part of the wait of `user`
            return [obj] if key in self._changed_at or user.phase == State.READY else []
        follows = follows_same_source(user.raw, obj.raw) and not is_pinned(obj.raw)
        return await self._examine(key, attempted_revision(user) if follows else "")

    def _next_components(self, obj: ObjectView) -> list[Key]:
        """Returns the children that have their new spec, and the dependencies if the Component may wait for them."""
        children = (entry for entry in inventory_of(obj) if is_component(entry.key) and has_rendered(obj.raw))
        current = [entry.key for entry in children if entry.started and not entry.is_dropped]
        return [*current, *(dependency_names(obj.raw) if obj.phase == State.PENDING else ())]

    def _check_replaced(self, root: ObjectView) -> Unfinished | None:
        attempted = attempted_revision(root)
        if self._wanted and matches_revision(attempted, self._wanted):
            self._has_attempted = True
        elif self._has_attempted:
            cause = f"the source {short_revision(attempted)} has replaced {self._wanted} before that was ready"
            return Unfinished(root.key, Message(cause), failed=True)
        return None

    async def _read(self, key: Key) -> ObjectView | Unfinished:
        try:
            live = await self._objects.cluster.get_path(self._objects.path(key))
        except RequestFailed as error:
            return Unfinished(key, Message(f"it cannot be read: {error}"), failed=error.failure.permanent)
        if live is None:
            return Unfinished(key, Message("it does not exist"), failed=key == self._root)
        return parse_component(live)

    async def _source_of(self, obj: ObjectView) -> SourceState | None:
        key = source_of(obj)
        return await self._read_source(key) if key else None

    async def _read_source(self, key: Key) -> SourceState | None:
        if key not in self._source_states:
            self._source_states[key] = await self._sources.read(key)
        return self._source_states[key]

    def _unchanged_for(self, obj: ObjectView) -> timedelta:
        """Returns how long this command has seen the same facts in the status."""
        now, observed = self._clock.monotonic(), dig(obj.raw, "status", "lastObservedAt")
        if obj.key not in self._changed_at or self._changed_at[obj.key][0] != observed:
            self._changed_at[obj.key] = observed, now
        return timedelta(seconds=now - self._changed_at[obj.key][1])
