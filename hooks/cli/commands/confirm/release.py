"""Works out the approval of what waits at the gate of a Component, and which data that release deletes."""

from collections.abc import Sequence
from datetime import datetime

from hooks.cli.commands.confirm.component import find_asked_tokens, find_component_losses
from hooks.cli.commands.confirm.losses import Losses
from hooks.cli.commands.confirm.review import MAX_LIST_LENGTH, Answer, Change, ReleaseReview, Review, annotation_patch
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.component_lookup import require_component
from hooks.cli.objects.keys import is_component
from hooks.cli.objects.object_client import CommandError
from hooks.cli.objects.views import ObjectView, parse_component
from hooks.common.kube_types.objects import dig
from hooks.common.text import list_first
from hooks.common.times import format_time
from hooks.component.engine.decide.applying.records import mark_unneeded
from hooks.component.model.gate import APPROVER_PREFIX, NOW, waiting_release, will_write_child
from hooks.component.model.keys import entry_of
from hooks.component.model.names import APPROVE
from hooks.component.model.remedies import PASS_OTHER_RELEASE
from hooks.component.model.status import Operation, OperationStage, OperationType, WaitingRelease
from hooks.component.model.windows import next_opening

_ASKS_LATER = "The release drops objects with data. The approval does not delete them, and the operator will ask"
_UNREAD = (
    "The objects that the release drops could not be checked for data. The approval does not confirm a deletion of "
    "data, so the operator will ask wherever it would without a gate"
)


def has_gated_release(obj: ObjectView) -> bool:
    """Whether an approval changes anything. It does not if the release only waits for another Component's objects."""
    if not is_component(obj.key) or obj.deleting:
        return False
    waiting = waiting_release(obj.raw)
    can_pass = waiting is not None and (waiting.needsApproval or waiting.opensAt or is_held_by_other(obj))
    return bool(can_pass or dig(obj.raw, "status", "gate", "loosening"))


def is_held_by_other(obj: ObjectView) -> bool:
    """Whether the release only waits for that of a parent or a dependency, which `--now` passes."""
    return any(advice.name == PASS_OTHER_RELEASE.name for advice in obj.message.advice)


async def review_release(reader: CachedReader, obj: ObjectView) -> Review:
    if obj.is_outdated:
        raise CommandError(f"the operator has not processed the last change of {obj.key} yet. Run the command again")
    waiting = waiting_release(obj.raw)
    consent, losses = await _find_data(reader, obj, waiting) if waiting and waiting.dropped else ((), Losses())
    tokens = (waiting and waiting.token, dig(obj.raw, "status", "gate", "loosening"))
    approval = ",".join([*filter(None, tokens), *consent])
    release = ReleaseReview(approval, waiting is not None and _is_window_closed(reader, obj, waiting), consent)
    return Review(obj, [Change(obj, annotation_patch({APPROVE: approval}))], [], losses, release)


def _is_window_closed(reader: CachedReader, obj: ObjectView, waiting: WaitingRelease) -> bool:
    """After the approval of a loosening, the windows of the spec count."""
    if not dig(obj.raw, "status", "gate", "loosening"):
        return waiting.opensAt is not None
    spec = require_component(obj.raw).spec
    return bool(spec and spec.release and next_opening(spec.release, reader.objects.cluster.clock.now()))


def approve(obj: ObjectView, release: ReleaseReview, answer: Answer, now: datetime, user: str | None) -> Change:
    """The time makes the value a new one. Otherwise it would still belong to a tool that has applied the same words."""
    words = [release.approval, *([NOW] if answer is Answer.NOW else []), f"at:{format_time(now)}"]
    return Change(obj, annotation_patch({APPROVE: ",".join(words) + (APPROVER_PREFIX + user if user else "")}))


async def _find_data(reader: CachedReader, obj: ObjectView, waiting: WaitingRelease) -> tuple[Sequence[str], Losses]:
    """Returns the words that allow the deletions of the release, and what these destroy.

    Data that an earlier release has dropped is left out, so that nobody has to delete it in order to approve a fix.
    So is data that moves to another Component, or may move.
    """
    if will_write_child(obj.raw):
        return (), Losses()
    component, now = require_component(obj.raw), reader.objects.cluster.clock.now()
    entries = set(waiting.dropped).difference(*(waiting.kept or {}).values())
    dropped = {item.key for item in component.status.inventory if entry_of(item.key) in entries}
    inventory = [mark_unneeded(item, now) if item.key in dropped else item for item in component.status.inventory]
    status = obj.raw["status"] | {"inventory": [item.model_dump(mode="json") for item in inventory]}
    if waiting.next:
        upgrade = Operation(type=OperationType.UPGRADE, stage=OperationStage.DONE, revision=waiting.next.revision)
        status["operation"] = upgrade.model_dump(mode="json") | {"parentRollback": component.parent_is_rolled_back}
    released = parse_component(obj.raw | {"status": status})
    try:
        tokens = await find_asked_tokens(reader, released, dropped)
        losses = await find_component_losses(reader, released, tokens)
    except CommandError:  # an approval needs no list, and then allows no deletion of data
        return (), Losses(notes=(_UNREAD,))
    consent = [*tokens, losses.confirmed_data.word_beside(tokens)] if tokens else []
    if losses.obstacles:
        return (), Losses(notes=(f"{_ASKS_LATER}: {losses.obstacles.cause}",))
    if unread := [token.removesuffix("@") for token in tokens if token.endswith("@")]:  # a consent needs the UID
        return (), Losses(notes=(f"{_ASKS_LATER}, because this command cannot read {list_first(unread)}",))
    if losses.copies or sum(map(len, consent)) > MAX_LIST_LENGTH:
        return (), Losses(notes=(_ASKS_LATER,))
    return consent, losses
