"""Compares a new release with the running one, by names only. The result goes into the status."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from types import MappingProxyType
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.text import list_first, one_line
from hooks.component.controllers.desired.revision import Desired
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.diff import HiddenFields, changed_fields, mask_path
from hooks.component.model.keys import entry_of
from hooks.component.model.kinds import COMPONENT_KIND, SECRET
from hooks.component.model.redaction import Redactor
from hooks.component.model.secret_fields import EVERYTHING
from hooks.component.model.status import Item
from hooks.component.stored.revision import StoredRevision

MAX_LINES = 40
_MAX_LINE_LENGTH = 300


class ReleaseChanges(NamedTuple):
    created: list[Key]
    changed: dict[Key, list[str] | None]
    """The paths of the fields that differ. They are unknown if the running manifests are not stored."""
    dropped: list[Key]
    returning: set[Key]
    """The created objects that an earlier release has dropped, and whose deletion is still pending."""
    kept: Mapping[Key, str] = MappingProxyType({})
    """The dropped objects that are kept for another Component, each with the reason."""

    @property
    def dropped_entries(self) -> tuple[str, ...]:
        return tuple(sorted(map(entry_of, self.dropped)))

    @property
    def child_entries(self) -> tuple[str, ...]:
        return tuple(sorted(entry_of(key) for key in (*self.changed, *self.dropped) if key[:2] == COMPONENT_KIND))

    @property
    def secrets(self) -> list[Key]:
        """The Secrets whose data changes."""
        changed = ((key, paths or ()) for key, paths in sorted(self.changed.items()) if key[:2] == SECRET)
        return [key for key, paths in changed if any(path.startswith("data") for path in paths)]


def find_changes(
    objects: Mapping[Key, Dependent], inventory: Sequence[Item], running: StoredRevision | None
) -> ReleaseChanges:
    digests = {item.key: item.digest for item in inventory if item.is_needed}
    managed = {key: obj for key, obj in objects.items() if not obj.unmanaged}
    bodies = running.bodies({key[:2] for key in managed if not key.namespace}) if running else {}
    changed = {
        key: changed_fields(bodies[key], obj.body) if key in bodies else None
        for key, obj in managed.items()
        if digests.get(key, obj.digest) != obj.digest
    }
    created = sorted(managed.keys() - digests.keys())
    returning = {item.key for item in inventory}.intersection(created)
    return ReleaseChanges(created, changed, sorted(digests.keys() - managed.keys()), returning)


def _find_idle_hooks(running: StoredRevision | None, new: StoredRevision, started: Sequence[Key]) -> list[str]:
    """Returns the Helm hooks that are added, changed or removed, and that this release does not run."""
    if running is None or new.crds is None:
        return []
    before, after = running.parts.hooks, new.parts.hooks
    differing = (hook for hook in (*before, *after) if hook not in before or hook not in after)
    names = {f"{hook['kind']} {hook['metadata'].get('name')}" for hook in differing}
    return sorted(names - {f"{key.kind} {key.name}" for key in started})


def describe_changes(
    changes: ReleaseChanges,
    desired: Desired,
    versions: tuple[StoredRevision | None, StoredRevision],
    redactor: Redactor,
) -> tuple[str, ...]:
    """Returns one line for each object, beginning with the dropped ones. `versions` are the old and the new one."""
    objects, hooks = desired.objects, list(desired.running_hooks)

    def describe() -> Iterator[str]:
        yield from (f"drop {key}" for key in changes.dropped if key not in changes.kept)
        yield from (f"keep {key} {reason}" for key, reason in changes.kept.items())
        for key in changes.created:
            yield f"keep {key}, which an earlier release has dropped" if key in changes.returning else f"create {key}"
        for key, paths in sorted(changes.changed.items()):
            hidden = HiddenFields(
                *(version.secret_fields_of(objects[key].body) if version else EVERYTHING for version in versions)
            )
            fields = list_first([mask_path(path, redactor, hidden) for path in paths or ()])
            yield f"update {key}: {fields}" if fields else f"update {key}"
        yield from (f"run {key}" for key in hooks)
        yield from (f"change the Helm hook {name}" for name in _find_idle_hooks(*versions, hooks))

    lines = list(describe())
    shown = [one_line(redactor.redact_message(line), _MAX_LINE_LENGTH) for line in lines[:MAX_LINES]]
    return (*shown, f"and {len(lines) - MAX_LINES} more") if len(lines) > MAX_LINES else tuple(shown)


def group_by_reason(kept: Mapping[Key, str], redactor: Redactor) -> dict[str, tuple[str, ...]] | None:
    """Returns `WaitingRelease.kept`."""
    groups = defaultdict(list)
    for key, reason in kept.items():
        groups[redactor.redact_message(reason)].append(entry_of(key))
    return {reason: tuple(entries) for reason, entries in groups.items()} or None
