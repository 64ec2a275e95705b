"""An exhaustive search of how replicas agree on a Component's release, with the real `ReleaseStore.write`.

The source has three versions, each with a Secret for some users. Two passes run at once, and each reads the release,
reads the source, renders, stores the result, and applies one object after the other. A pass can die at any point. Its
last write may still take effect at any later time, which is the same as a lost reply.

Not modelled: a Secret that Kubernetes refuses or that somebody deletes. The Component then continues without a release.
"""

from __future__ import annotations

import json
from collections import deque
from collections.abc import Iterator
from itertools import count
from types import SimpleNamespace
from typing import NamedTuple

from hooks.common.kube_types.results import RequestFailed, Stale
from hooks.component.controllers.stores.releases import Release, ReleaseStore
from hooks.component.stored.release import RECORD_KEY
from tests.properties.exploration import run_without_loop
from tests.support.types import Object

USERS = {1: ("ann",), 2: ("bob", "ann"), 3: ("eve", "bob", "ann")}
"""The users in each version of the source, in the order of their calls of a random function."""
COMPONENT = SimpleNamespace(name="app", namespace="default", status=SimpleNamespace(release=None, operation=None))


class Rules(NamedTuple):
    """The tests take each of these away."""

    writes_are_conditional: bool = True
    reads_release_first: bool = True
    stores_before_applying: bool = True
    ends_after_conflict: bool = True


class Render(NamedTuple):
    """The manifests of a version of the source, and the table with the seed of each user."""

    version: int = 0
    seeds: tuple[tuple[str, int], ...] = ()


class Stored(NamedTuple):
    """The Secret. It does not exist while `resource_version` is 0."""

    resource_version: int = 0
    render: Render = Render()
    earlier: tuple[Render, ...] = ()
    """The renders that this one continues, because each writer has read the one before. Only the invariant uses it."""


class Pass(NamedTuple):
    """`step` is the index of its next step."""

    step: int = 0
    read: Stored = Stored()
    version: int = 0
    applied: int = 0

    def render(self) -> Render:
        """A new user gets the seed of its position, or the next one that the table has not reserved."""
        seeds = dict(self.read.render.seeds)
        for position, user in enumerate(USERS[self.version]):
            seeds.setdefault(user, next(seed for seed in count(position) if seed not in seeds.values()))
        return Render(self.version, tuple(sorted(seeds.items())))


class State(NamedTuple):
    version: int = 1
    stored: Stored = Stored()
    passes: tuple[Pass, ...] = (Pass(), Pass())
    live: tuple[tuple[str, int], ...] = ()
    """The seed of the password in each user's Secret."""
    violation: str = ""

    @property
    def is_settled(self) -> bool:
        return self.stored.render.version == self.version and dict(self.live).keys() == set(USERS[self.version])


class _ApiServer:
    """Has one Secret, and compares its resourceVersion as Kubernetes does."""

    def __init__(self, resource_version: int, compares: bool) -> None:
        self._resource_version = resource_version
        self._compares = compares
        self.written: Object | None = None

    async def create(self, _resource: object, secret: Object) -> Object | Stale:
        return self._put(secret, expected=0)

    async def replace(self, _resource: object, secret: Object) -> Object | Stale:
        return self._put(secret, expected=secret["metadata"].get("resourceVersion", self._resource_version))

    def _put(self, secret: Object, expected: int) -> Object | Stale:
        if self._compares and expected != self._resource_version:
            return Stale("conflict")
        self.written = secret
        return secret


def _write(api: _ApiServer, secret: Object | None, render: Render) -> Object:
    parts = {RECORD_KEY: json.dumps(render).encode()}
    return run_without_loop(ReleaseStore(api, None).write(COMPONENT, Release(secret), parts))


def _as_secret(stored: Stored) -> Object | None:
    if not stored.resource_version:
        return None
    secret = _write(_ApiServer(0, compares=False), None, stored.render)
    return secret | {"metadata": secret["metadata"] | {"resourceVersion": stored.resource_version}}


Step = tuple[State, Pass]
"""The state after a step, and the pass that has taken it."""


def _next_step(running: Pass) -> Pass:
    return running._replace(step=running.step + 1)


def _read_release(state: State, running: Pass, _rules: Rules) -> Step:
    return state, _next_step(running._replace(read=state.stored))


def _read_source(state: State, running: Pass, _rules: Rules) -> Step:
    return state, _next_step(running._replace(version=state.version))


def _store(state: State, running: Pass, rules: Rules) -> Step:
    api = _ApiServer(state.stored.resource_version, rules.writes_are_conditional)
    read, render = running.read, running.render()
    try:
        _write(api, _as_secret(read), render)
    except RequestFailed:
        return state, Pass() if rules.ends_after_conflict else _next_step(running)
    if api.written:
        stored = Stored(state.stored.resource_version + 1, render, (*read.earlier, read.render))
        is_older = render.version < state.stored.render.version
        state = state._replace(stored=stored, violation="the release goes back to an older source" if is_older else "")
    return state, _next_step(running)


def _apply(state: State, running: Pass, _rules: Rules) -> Step:
    render, users = running.render(), USERS[running.version]
    user = users[running.applied]
    live = dict(state.live) | {user: dict(render.seeds)[user]}
    state = state._replace(live=tuple(sorted(live.items())))
    if render not in (state.stored.render, *state.stored.earlier):
        state = state._replace(violation=f"the Secret of {user} is applied from manifests that are not stored")
    running = running._replace(applied=running.applied + 1)
    return state, _next_step(running) if running.applied == len(users) else running


def _successors(state: State, rules: Rules) -> Iterator[State]:
    reads = (_read_release, _read_source) if rules.reads_release_first else (_read_source, _read_release)
    writes = (_store, _apply) if rules.stores_before_applying else (_apply, _store)
    steps = (*reads, *writes)
    if state.version + 1 in USERS:
        yield state._replace(version=state.version + 1)
    for running, other in (state.passes, reversed(state.passes)):
        after, continued = steps[running.step](state, running, rules)
        if not set(after.live) <= set(after.stored.render.seeds):
            after = after._replace(violation="a live password has a seed that is not stored")
        if continued.step < len(steps):
            yield after._replace(passes=tuple(sorted((continued, other))))
        for outcome in (after, state):  # the pass ends, and its last request has taken effect or not
            yield outcome._replace(passes=(Pass(), other))


class SearchResult(NamedTuple):
    earlier: dict[State, State | None]
    """The state before each state."""
    violation: State | None


def search(rules: Rules, wanted: str = "") -> SearchResult:
    """Visits all states in the order of their distance, until it finds a violation that contains the `wanted` text."""
    earlier: dict[State, State | None] = {State(): None}
    queue = deque(earlier)
    while queue:
        state = queue.popleft()
        if state.violation and wanted in state.violation:
            return SearchResult(earlier, state)
        for successor in () if state.violation else _successors(state, rules):
            if successor not in earlier:
                earlier[successor] = state
                queue.append(successor)
    return SearchResult(earlier, None)


def run_alone(state: State) -> State:
    """Returns the state after one new pass that nothing disturbs."""
    running = Pass()
    steps = (_read_release, _read_source, _store, *[_apply] * len(USERS[state.version]))
    for step in steps:
        state, running = step(state, running, Rules())
    return state
