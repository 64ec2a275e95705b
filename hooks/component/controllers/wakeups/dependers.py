"""Wakes the Components that depend on one that has changed.

A depending Component has one label for each dependency, whose value is the state that it last saw. So one listing finds
those that have not seen the present state, and writing that state into the label wakes them. Only Components with the
label `has-dependers` are reported, so that the others cost no calls.

A Component gives itself that label in its first pass, and again when it becomes Ready, because replacing it removes its
labels. A Component that is deleted, or drops a dependency, wakes the dependencies whose deletion waits for it. Such a
deletion also polls.
"""

from collections.abc import Collection
from contextlib import suppress

from hooks.common.kube_types.objects import Raw, dig, is_deleting
from hooks.common.kube_types.results import RequestFailed
from hooks.component.controllers.dependencies import LiveDependencies
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.search import depends_on_label
from hooks.component.controllers.wake_labels import labels_of
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.model.component import Component, waits_for_readiness
from hooks.component.model.dependencies import has_applied_version, has_failed, is_ready, short_id
from hooks.component.model.digest import short_digest
from hooks.component.model.gate import waits_at_gate
from hooks.component.model.keys import component_key_of
from hooks.component.model.names import DEPENDS_ON_PREFIX, HAS_DEPENDERS


async def wake_dependers(dependency: Raw, ports: Ports) -> None:
    label, state = depends_on_label(component_key_of(dependency)), _state_of(dependency)
    outdated = await ports.search.find_dependers(dependency, unseen=state)
    remaining = (raw for raw in outdated if not is_deleting(raw))
    await ports.labels.set_labels(remaining, {label: state})


class DependencyWatch:
    """Keeps the labels of one Component and its dependencies up to date during one pass."""

    def __init__(self, component: Component, ports: Ports) -> None:
        self._raw = component.raw
        self._ports = ports
        self.must_poll = False
        """A change of some dependency may wake nobody, because a label could not be written."""

    async def subscribe(self, found: LiveDependencies) -> None:
        """Writes the labels. That starts another pass, which sees what has changed since `found` was read."""
        stored = {name: state for name, state in labels_of(self._raw).items() if name.startswith(DEPENDS_ON_PREFIX)}
        wanted = {depends_on_label(name): _state_of(raw) for name, raw in found.items()}
        await run_concurrently(self._label_dependency(raw) for raw in found.values() if raw)
        if stored != wanted:
            await self._set_labels(self._raw, dict.fromkeys(stored) | wanted)
        await self._wake_deleting({label.removeprefix(DEPENDS_ON_PREFIX) for label in stored.keys() - wanted.keys()})

    async def announce(self, status: Raw) -> None:
        """Labels this Component if others depend on it, when it is new or becomes ready with `status`.

        They could not do that if it was created after them, and replacing the Component removes its labels.
        """
        after = self._raw | {"status": status}
        is_new = "state" not in (self._raw.get("status") or {})
        lets_others_start = is_ready(after) or (not waits_for_readiness(after) and has_applied_version(after))
        if _is_labelled(after) or not (is_new or (lets_others_start and _state_of(after) != _state_of(self._raw))):
            return
        with suppress(RequestFailed):  # it is labelled after a failure too, because a needless label does no harm
            if not await self._ports.search.find_dependers(after):
                return
        await self._label_dependency(after)

    async def unsubscribe(self) -> None:
        """Wakes the dependencies whose deletion may wait for this Component, which is about to be gone."""
        await self._wake_deleting({short_id(name) for name in self._ports.dependencies.allowed_names(self._raw)})

    async def _label_dependency(self, raw: Raw) -> None:
        if not _is_labelled(raw):
            await self._set_labels(raw, {HAS_DEPENDERS: short_id(component_key_of(raw))})

    async def _set_labels(self, raw: Raw, labels: Raw) -> None:
        try:
            await self._ports.labels.set_labels([raw], labels)
        except RequestFailed:
            self.must_poll = True

    async def _wake_deleting(self, short_ids: Collection[str]) -> None:
        """Wakes those of these Components that are being deleted. A failure is ignored, because they also poll."""
        if not short_ids:
            return
        ports, meta = self._ports, self._raw["metadata"]
        with suppress(RequestFailed):
            found = await ports.search.find_dependencies(self._raw, short_ids)
            await ports.labels.wake(filter(is_deleting, found), (meta["uid"], meta.get("generation")))


def _is_labelled(component: Raw) -> bool:
    return labels_of(component).get(HAS_DEPENDERS) == short_id(component_key_of(component))


def _state_of(dependency: Raw | None) -> str:
    """Returns a label value that changes with everything that lets a depending Component continue or fail."""
    if dependency is None:
        return "missing"
    if is_deleting(dependency):
        return "deleting"
    state = "ready" if is_ready(dependency) else "failed" if has_failed(dependency) else "unready"
    if not (is_ready(dependency) or has_applied_version(dependency)):
        return f"{state}-waits" if waits_at_gate(dependency) else state
    status, meta = dependency["status"], dependency["metadata"]
    attempted = status.get("lastAttemptedDigest"), status.get("lastAttemptedRevision")
    held_back = ["waits"] if dig(status, "gate", "waiting") else []
    return f"{state}-{short_digest(meta['uid'], meta.get('generation'), *attempted, *held_back)}"
