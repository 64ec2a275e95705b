"""`Objection`, the result of a deletion guard that does not let the deletion continue."""

from datetime import datetime
from enum import IntEnum, auto
from typing import NamedTuple

from hooks.aruba.engine.observe.shared_advice import advise_deletion
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.model import remedies
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.reasons import BLOCKED
from hooks.common.advice import Advice, Message
from hooks.common.kube_types.keys import Key
from hooks.common.text import MAX_LISTED


class ObjectionEffect(IntEnum):
    """What an objection does to the deletion. If there are several, the lowest value decides."""

    ORPHAN = auto()
    """The object is released, and its resource is kept."""
    PAUSE = auto()
    """The deletion is no longer wanted, so its other obstacles are not reported."""
    BLOCK = auto()
    """The deletion waits until a person acts, or until the cause ends."""
    DELAY = auto()
    """The deletion waits until a certain time."""
    WAIT = auto()
    """The deletion waits for that of another object, whose status says whether a person must act."""


class Objection(NamedTuple):
    """A reason not to destroy anything now. `text` is a clause with the cause."""

    text: str
    effect: ObjectionEffect = ObjectionEffect.BLOCK
    reason: str = BLOCKED
    """The reason of the condition Ready."""
    until: datetime | None = None
    failure: Failure | None = None
    """The failed read, if the objection is that something is unknown."""
    advice: tuple[Advice, ...] = ()
    objects: tuple[Key, ...] = ()
    """The objects that the deletion waits for."""
    needs_consent: bool = False
    """The block protects data, so it remains until `allow-delete` if the object of an owner disappears."""
    is_claim: bool = False
    """Another object asks for the data, so the block remains until `allow-delete` or a takeover."""

    @property
    def is_shown_by_cloud(self) -> bool:
        """Whether resources in the cloud block the deletion, whatever a person confirms. They give it its reason."""
        return self.effect is ObjectionEffect.BLOCK and self.reason != BLOCKED and not self.needs_consent

    @property
    def message(self) -> Message:
        return Message(self.text, self.advice, self.objects)


def strongest(objections: tuple[Objection, ...]) -> tuple[Objection, ...]:
    """Returns the first objections of those whose effect decides."""
    effect = min((objection.effect for objection in objections), default=None)
    return tuple(objection for objection in objections if objection.effect is effect)[:MAX_LISTED]


def ask_consent(ctx: Context, cause: str, target: OtherObject, *safe: Advice, reason: str = BLOCKED) -> Objection:
    return Objection(cause, reason=reason, advice=(*safe, advise_deletion(ctx, target)), needs_consent=True)


def wait_for(ctx: Context, other: OtherObject, cause: str, reason: str) -> Objection:
    see_other = remedies.advise_step(f"See the message of {other}")
    advice = (see_other, remedies.KEEP_RESOURCE.advise(ctx.subject), advise_deletion(ctx, ctx.as_object))
    return Objection(cause, ObjectionEffect.WAIT, reason, advice=advice, objects=(other.object_key,))
