"""Works out what an object waits for, which annotations answer that, and what a confirmation would destroy."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from hooks.aruba.engine.observe.dependents import WAITING_FOR_OWNER
from hooks.aruba.engine.read.remembered import WAITING_FOR_SOURCE
from hooks.aruba.model.annotations import ALLOW_DELETE, DELETE_POLICY, INSTALLATION
from hooks.cli.confirm.losses import Loss, Losses, find_cloud_losses, find_component_losses
from hooks.cli.shared.cached_reader import CachedReader
from hooks.cli.shared.consents import Annotation, consent_annotations, keeping_annotations
from hooks.cli.shared.object_client import CommandError
from hooks.cli.shared.remedies import EXPLAIN
from hooks.cli.shared.views import ObjectKey, ObjectView, component_key
from hooks.common.advice import Message
from hooks.common.kube_types.objects import Raw
from hooks.component.model.advisor import split_tokens
from hooks.component.model.names import CONFIRM
from hooks.component.model.policies import DeletePolicy
from hooks.component.model.remedies import KEEP_OBJECTS


class Change(NamedTuple):
    """A merge patch of one object."""

    target: ObjectView
    patch: Raw

    @property
    def annotations(self) -> dict[str, str]:
        return dict(self.patch["metadata"].get("annotations", {}))


class Review(NamedTuple):
    """What one object waits for."""

    waiting: ObjectView
    consents: Sequence[Change]
    keeping: Sequence[Change]
    """The changes that keep the data instead. There are none if no deletion is waiting."""
    losses: Sequence[Loss]
    obstacles: Message
    """Why the deletion would not start despite a confirmation."""

    def is_same(self, other: "Review") -> bool:
        """Whether an answer to the other review has the same effect."""
        return self._effect() == other._effect()  # noqa: SLF001 - an instance of this class

    def _effect(self) -> tuple[object, ...]:
        return *((change.target.uid, change.patch) for change in (*self.consents, *self.keeping)), *self.losses


def is_waiting(obj: ObjectView) -> bool:
    """Whether the object needs a consent. An object that waits for the deletion of another object does not."""
    waits_for_other = obj.reason in (WAITING_FOR_OWNER, WAITING_FOR_SOURCE) and bool(obj.message.objects)
    return not waits_for_other and any(map(consent_annotations, obj.message.advice))


async def review_object(reader: CachedReader, obj: ObjectView) -> Review:
    """Raises `CommandError` if the object needs no consent, or if its losses cannot be found."""
    annotations = [annotation for advice in obj.message.advice for annotation in consent_annotations(advice)]
    if not annotations:
        raise CommandError(f"{obj.key} does not wait for a confirmation", obj.key.advise(EXPLAIN))
    consents = await _as_changes(reader, annotations)
    lines: list[Loss] = []
    obstacles = Message()
    for change in tuple(consents):
        losses = await _find_losses(reader, change)
        lines += losses.lines
        obstacles = obstacles or losses.obstacles
        consents += await _as_changes(reader, map(_allow_deletion, losses.copies))
    keeping = await _as_changes(reader, keeping_annotations(obj.message.advice))
    if keeping:  # the copies were deleted together with the data, and would go on waiting
        copies = (change.target for change in consents if change.target.key != obj.key and _is_copy(reader, change))
        keeping += (Change(copy, _annotation_patch({DELETE_POLICY: "orphan"})) for copy in copies)
    if any(advice.name == KEEP_OBJECTS.name for advice in obj.message.advice):
        keeping.append(Change(obj, {"metadata": {}, "spec": {"deletePolicy": DeletePolicy.ORPHAN}}))
    return Review(obj, consents, keeping, list(dict.fromkeys(lines)), obstacles)


async def _find_losses(reader: CachedReader, change: Change) -> Losses:
    target, annotations = change.target, change.annotations
    if CONFIRM in annotations:
        return await find_component_losses(reader, target, split_tokens(annotations[CONFIRM]))
    if ALLOW_DELETE in annotations or (INSTALLATION in annotations and target.deleting):
        return await find_cloud_losses(reader, target.key)
    return Losses()


def _is_copy(reader: CachedReader, change: Change) -> bool:
    kind = reader.objects.catalog.get(change.target.key.kind)
    return kind is not None and kind.source is not None and change.target.deleting


def _allow_deletion(key: ObjectKey) -> Annotation:
    return Annotation(f"{key.kind.lower()}.{key.group}", key.namespace, key.name, ALLOW_DELETE, key.name)


async def _as_changes(reader: CachedReader, annotations: Iterable[Annotation]) -> list[Change]:
    """Groups the annotations by their object. The tokens of several steps of a Component share one annotation."""
    by_object: dict[ObjectKey, dict[str, str]] = {}
    for annotation in annotations:
        values = by_object.setdefault(_object_key(reader, annotation), {})
        earlier = split_tokens(values.get(CONFIRM, "")) if annotation.key == CONFIRM else []
        values[annotation.key] = ",".join(dict.fromkeys([*earlier, *annotation.value.split(",")]))
    changes = []
    for key, values in by_object.items():
        target = await reader.objects.get(key)
        if target is None:
            raise CommandError(f"{key} no longer exists. Run the command again")
        changes.append(Change(target, _annotation_patch(values)))
    return changes


def _annotation_patch(annotations: dict[str, str]) -> Raw:
    return {"metadata": {"annotations": annotations}}


def _object_key(reader: CachedReader, annotation: Annotation) -> ObjectKey:
    namespace, name = annotation.namespace, annotation.name
    candidates = [
        component_key(namespace, name),
        *(ObjectKey(str(kind), namespace, name) for kind in reader.objects.catalog),
    ]
    for key in candidates:
        if annotation.resource == f"{key.kind.lower()}.{key.group}":
            return key
    raise CommandError(f"this command cannot annotate {annotation.resource}/{name}: run the command that `why` prints")
