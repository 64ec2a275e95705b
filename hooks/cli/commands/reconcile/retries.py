"""Lets Flux try a failing source again before the wait judges it.

A failure in the status may be old. Flux retries with a backoff of up to 15 minutes, and finds a new version of a chart
only when it next reads the repository's index. A new HelmChart also fails until its new repository has an index.
"""

from typing import NamedTuple

from hooks.cli.components.fetching import SourceState, last_result
from hooks.cli.components.sources import SourceClient, describe_source
from hooks.cli.objects.object_client import CommandError
from hooks.common.advice import Message
from hooks.common.clock import Clock
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.component.sources import flux
from hooks.component.sources.flux_origins import origins_of

ANSWER_TIMEOUT = 60.0
"""Seconds after which a failure counts although Flux has not answered. It is Flux's default timeout for a fetch."""
GRACE = 30.0
"""Seconds to wait for a failing source to recover, if Flux cannot be asked or the repository does not exist yet."""
NOTICE_TIME = 5.0
"""Seconds that the operator gets to notice that a source works again."""


class _Request(NamedTuple):
    time: float
    last_handled: str | None
    """The request that Flux had handled before."""
    refusal: str
    """Why the request could not be made."""


class SourceRetries:
    """Reads sources, and asks Flux once for each failing source and spec."""

    def __init__(self, sources: SourceClient, clock: Clock) -> None:
        self._sources = sources
        self._clock = clock
        self._requests: dict[tuple[Key, int], _Request] = {}
        self._failing_since: dict[Key, float] = {}
        self._undecided_at: dict[Key, float] = {}

    async def read(self, key: Key) -> SourceState | None:
        """Returns the version that a source has now, or None if the user may not read the source."""
        try:
            live = await self._sources.get(key)
        except RequestFailed as error:
            return None if error.failure.permanent else SourceState(message=Message(f"cannot read {key}: {error}"))
        if live is None or key.group != flux.GROUP or dig(live, "spec", "suspend"):
            return describe_source(key, live)
        state = last_result(live)
        if key.kind == flux.EXTERNAL_ARTIFACT:
            return state
        if state.failed:
            self._failing_since.setdefault(key, self._clock.monotonic())
            state = await self._refresh_repository(key, live) or await self._fetch_once(key, live)
        elif key not in self._failing_since:
            return describe_source(key, live)
        if state.message and not state.failed:
            self._undecided_at[key] = self._clock.monotonic()
        return state

    def is_retrying(self, key: Key) -> bool:
        """Says whether the status of a Component may still show a failure of this source that is about to end."""
        return key in self._undecided_at and self._clock.monotonic() < self._undecided_at[key] + NOTICE_TIME

    async def _refresh_repository(self, key: Key, live: Raw) -> SourceState | None:
        """Returns why a HelmChart waits for its repository or fails with it. None means that the chart is next."""
        repository_key = next(iter(origins_of(key, live)), None)
        if repository_key is None:
            return None
        try:
            repository = await self._sources.get(repository_key)
        except RequestFailed:
            return None
        if repository is None and self._clock.monotonic() < self._failing_since[key] + GRACE:
            return SourceState(message=Message(f"{repository_key} does not exist"))
        if repository is None:
            return None
        if dig(repository, "spec", "suspend") or dig(repository, "spec", "type") == "oci":
            return None  # Flux answers no request for these
        state = await self._fetch_once(repository_key, repository)
        return state if state.message else None

    async def _fetch_once(self, key: Key, live: Raw) -> SourceState:
        """Asks Flux for a fetch unless that has been done. Returns the answer, or a message about the wait for it."""
        version = key, live["metadata"].get("generation")
        handled = dig(live, "status", "lastHandledReconcileAt")
        if version not in self._requests:
            refusal = ""
            try:
                await self._sources.request_fetch(key)
            except CommandError as error:
                refusal = error.message.cause
            self._requests[version] = _Request(self._clock.monotonic(), handled, refusal)
        request = self._requests[version]
        result = last_result(live)
        if handled != request.last_handled or (request.refusal and not result.failed):
            return result
        patience = GRACE if request.refusal else ANSWER_TIMEOUT
        if self._clock.monotonic() < request.time + patience:
            return SourceState(message=Message(f"Flux has not tried to fetch {key} again yet"))
        if not result.failed:
            return result
        doubt = request.refusal or "Flux has not answered the request to try again"
        cause = f"{result.message.cause.removesuffix('.')}. That failure may be outdated ({doubt})"
        return result._replace(message=Message(cause))
