"""Works out what an object waits for, which annotations answer that, and what a confirmation would destroy."""

from collections.abc import Container, Iterable, Mapping, Sequence
from enum import StrEnum
from types import MappingProxyType
from typing import NamedTuple

from hooks.aruba.model.annotations import ALLOW_DELETE, DELETE_POLICY, INSTALLATION
from hooks.aruba.model.keys import cloud_key
from hooks.cli.commands.confirm.cloud import find_cloud_losses
from hooks.cli.commands.confirm.component import KEEP_PREFIX, find_component_losses, is_unlisted_token
from hooks.cli.commands.confirm.losses import Losses
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.consents import Annotation, consent_annotations, keeping_annotations
from hooks.cli.objects.keys import advise_command, is_component
from hooks.cli.objects.object_client import CommandError
from hooks.cli.objects.views import ObjectView
from hooks.cli.previews.output import PlanReport
from hooks.cli.remedies import EXPLAIN
from hooks.common.kube_types.confirmed_data import LIMITS_ALLOW_DELETE, ConfirmedData
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.tool_keys import CONFIRMATION_REQUIRED, CONFIRMED_DATA, DELETION_CONFIRMED
from hooks.component.model.advisor import split_tokens
from hooks.component.model.keys import component_key
from hooks.component.model.names import CONFIRM
from hooks.component.model.policies import DeletePolicy
from hooks.component.model.remedies import KEEP_OBJECTS

MAX_LIST_LENGTH = 220_000
"""Characters of a consent with its list. Kubernetes allows 256 KiB for all annotations of an object."""


class Answer(StrEnum):
    YES = "yes"
    KEEP = "keep"
    NOW = "now"
    """Approves a release, and passes a closed window."""


class Change(NamedTuple):
    """A merge patch of one object."""

    target: ObjectView
    patch: Raw

    @property
    def annotations(self) -> dict[str, str]:
        return dict(self.patch["metadata"].get("annotations", {}))


class ReleaseReview(NamedTuple):
    approval: str
    """The value of the annotation `approve`."""
    waits_for_window: bool
    consent: Sequence[str] = ()
    """The words of the approval that allow the deletion of data."""
    reports: Mapping[str, PlanReport] = MappingProxyType({})
    """The plan of the release."""


class Review(NamedTuple):
    """What one object waits for."""

    waiting: ObjectView
    consents: Sequence[Change]
    keeping: Sequence[Change]
    """The changes that keep the data instead. There are none if no deletion is waiting."""
    losses: Losses
    release: ReleaseReview | None = None
    """Set if the answer approves what waits at the gate of a Component."""

    def is_same(self, other: "Review") -> bool:
        """Whether an answer to the other review has the same effect."""
        return self._effect() == other._effect()  # noqa: SLF001 - an instance of this class

    def _effect(self) -> tuple[object, ...]:
        return tuple((change.target.uid, change.patch) for change in (*self.consents, *self.keeping))


async def review_object(reader: CachedReader, obj: ObjectView) -> Review:
    """Raises `CommandError` if the object needs no consent, or if its losses cannot be found."""
    annotations = advised_consents(obj)
    if not annotations:
        state = f". {obj.message.cause}" if obj.deleting and obj.message.cause else ""
        raise CommandError(f"{obj.key} does not wait for a confirmation{state}", advise_command(obj.key, EXPLAIN))
    answers = [await _limit_consent(reader, obj, change) for change in await _as_changes(reader, annotations)]
    if obj.deleting and not is_component(obj.key) and all(change.target.uid != obj.uid for change, _ in answers):
        answers.append(await _confirm_blocked_deletion(reader, obj))
    if obj.reason != CONFIRMATION_REQUIRED:
        answers += await _answer_contents(reader, answers)
    losses = Losses.join([found for _, found in answers])
    copies = await _as_changes(reader, map(_allow_deletion, losses.copies))
    shown_uids = {item.identity.uid for item in losses.lost}
    consents = [*(change for change, _ in answers), *(copy for copy in copies if copy.target.uid in shown_uids)]
    keeping = list(map(_complete_keeping, await _as_changes(reader, keeping_annotations(obj.message.advice))))
    if keeping and not is_component(obj.key):  # the copies were deleted together with the data, and would go on waiting
        keeping += (Change(copy.target, annotation_patch({DELETE_POLICY: "orphan"})) for copy in copies)
    if any(advice.name == KEEP_OBJECTS.name for advice in obj.message.advice):
        keeping.append(Change(obj, {"metadata": {}, "spec": {"deletePolicy": DeletePolicy.ORPHAN}}))
    return Review(obj, consents, keeping, losses)


def advised_consents(obj: ObjectView) -> list[Annotation]:
    return [annotation for advice in obj.message.advice for annotation in consent_annotations(advice)]


async def _answer_contents(
    reader: CachedReader, answers: Sequence[tuple[Change, Losses]]
) -> list[tuple[Change, Losses]]:
    """Answers the questions of the objects inside a cloud object, because its deletion waits for theirs.

    `allow-delete` overrides a protected owner only for the object that has the annotation.
    """
    answered = {change.target.uid for change, _ in answers}
    further = []
    for key in Losses.join([found for _, found in answers]).blocked:
        inner = await reader.objects.get(key)
        if inner is None:
            continue
        note = f"Your answer also covers {key}. {inner.message.cause}"
        for change in await _as_changes(reader, advised_consents(inner)):
            if change.target.uid not in answered:
                answered.add(change.target.uid)
                limited, losses = await _limit_consent(reader, inner, change)
                further.append((limited, losses._replace(notes=(*losses.notes, note))))
    return further


async def _limit_consent(reader: CachedReader, waiting: ObjectView, change: Change) -> tuple[Change, Losses]:
    """Returns the change together with the list of what it destroys, and those losses."""
    target, annotations = change.target, change.annotations
    if CONFIRM in annotations:
        tokens = _with_whole_question(target, split_tokens(annotations[CONFIRM]))
        losses = await find_component_losses(reader, target, tokens)
        annotations[CONFIRM] = _limit_tokens(target, tokens, losses.confirmed_data)
    elif ALLOW_DELETE in annotations or (INSTALLATION in annotations and target.deleting):
        is_plain = waiting.reason == CONFIRMATION_REQUIRED
        if is_plain:  # allow-delete would also override the guards that object only later, such as for a new backup
            annotations = {DELETION_CONFIRMED: target.uid}
        losses = await find_cloud_losses(reader, target, annotations, waits_for_users=target.uid == waiting.uid)
        annotations[CONFIRMED_DATA] = _limit_cloud_consent(target, annotations, losses.confirmed_data)
    else:
        return change, Losses()
    if sum(map(len, annotations.values())) > MAX_LIST_LENGTH:
        raise CommandError(
            f"nothing was confirmed, because the names of the data of {target.key} are longer than "
            f"{MAX_LIST_LENGTH:,} characters. Delete it in several parts"
        )
    return Change(target, annotation_patch(annotations)), losses


async def _confirm_blocked_deletion(reader: CachedReader, obj: ObjectView) -> tuple[Change, Losses]:
    """An answer on another object lets this deletion continue, so the list must have its data too."""
    annotations = {DELETION_CONFIRMED: obj.uid}
    losses = await find_cloud_losses(reader, obj, annotations, waits_for_users=False)
    annotations[CONFIRMED_DATA] = _limit_cloud_consent(obj, annotations, losses.confirmed_data)
    return Change(obj, annotation_patch(annotations)), losses


def _with_whole_question(component: ObjectView, tokens: Sequence[str], prefix: str = "") -> list[str]:
    """Adds the objects for which the message had no room, if these tokens answer the question about pruned data."""
    question = [prefix + token for token in dig(component.raw, "status", "unconfirmed") or ()]
    return list(tokens) if set(tokens).isdisjoint(question) else list(dict.fromkeys((*tokens, *question)))


def _limit_tokens(component: ObjectView, tokens: Sequence[str], shown: ConfirmedData) -> str:
    """Returns the value of `confirm`. A further question about the same deletion adds to the earlier list."""
    earlier = split_tokens(component.annotations.get(CONFIRM, ""))
    consents = [token for token in tokens if not is_unlisted_token(token)]
    if component.deleting or not set(earlier).isdisjoint(consents):
        shown = shown.union(ConfirmedData.find(earlier))
    return ",".join([*consents, shown.word_beside(consents)])


def _limit_cloud_consent(target: ObjectView, annotations: Container[str], shown: ConfirmedData) -> str:
    """Returns the value of `confirmed-data`."""
    if ALLOW_DELETE in annotations:
        shown = shown.union(ConfirmedData(frozenset({LIMITS_ALLOW_DELETE})))
    return shown.union(ConfirmedData.of_object(target.annotations, target.uid)).as_annotation(target.uid)


def _complete_keeping(keeping: Change) -> Change:
    """The answer `keep` covers the whole question. It repeats earlier confirmations, which must remain limited."""
    if CONFIRM not in keeping.annotations:
        return keeping
    tokens = _with_whole_question(keeping.target, split_tokens(keeping.annotations[CONFIRM]), KEEP_PREFIX)
    if earlier := ConfirmedData.find(split_tokens(keeping.target.annotations.get(CONFIRM, ""))):
        tokens.append(earlier.word_beside(tokens))
    return Change(keeping.target, annotation_patch({CONFIRM: ",".join(tokens)}))


def _allow_deletion(key: Key) -> Annotation:
    return Annotation(f"{key.kind.lower()}.{key.group}", key.namespace, key.name, ALLOW_DELETE, key.name)


async def _as_changes(reader: CachedReader, annotations: Iterable[Annotation]) -> list[Change]:
    """Groups the annotations by their object. The tokens of several steps of a Component share one annotation."""
    by_object: dict[Key, dict[str, str]] = {}
    for annotation in annotations:
        values = by_object.setdefault(_object_key(reader, annotation), {})
        earlier = split_tokens(values.get(CONFIRM, "")) if annotation.key == CONFIRM else []
        values[annotation.key] = ",".join(dict.fromkeys([*earlier, *annotation.value.split(",")]))
    changes = []
    for key, values in by_object.items():
        target = await reader.objects.get(key)
        if target is None:
            raise CommandError(f"{key} no longer exists. Run the command again")
        changes.append(Change(target, annotation_patch(values)))
    return changes


def annotation_patch(annotations: dict[str, str]) -> Raw:
    return {"metadata": {"annotations": annotations}}


def _object_key(reader: CachedReader, annotation: Annotation) -> Key:
    namespace, name = annotation.namespace, annotation.name
    candidates = [
        component_key(namespace, name),
        *(cloud_key(str(kind), namespace, name) for kind in reader.objects.catalog),
    ]
    for key in candidates:
        if annotation.resource == f"{key.kind.lower()}.{key.group}":
            return key
    raise CommandError(f"this command cannot annotate {annotation.resource}/{name}: run the command that `why` prints")
