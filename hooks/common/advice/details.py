"""`status.details`: the parts of a status message, so that no program has to take its text apart."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from pydantic import BaseModel, Field, ValidationError

from hooks.common.advice.message import Advice, Message
from hooks.common.advice.remedies import SHOW_OPTIONS
from hooks.common.advice.responses import split_response
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.model_config import DOCUMENTED


class _Model(BaseModel):
    """Factories keep the defaults out of the CRD. The stored status must be the one that the operator has sent."""

    model_config = DOCUMENTED


class StoredAdvice(_Model):
    """One thing that a person can do."""

    name: str
    """Name in the reference of advice."""
    action: str
    """What to do."""
    command: tuple[str, ...] = Field(default_factory=tuple)
    """Words of the command."""
    destroysData: bool = Field(default_factory=bool)  # noqa: N815 - the name in the API
    """Following it deletes or overwrites data."""


class StoredObject(_Model):
    """Another object."""

    group: str = Field(default_factory=str)
    """API group."""
    kind: str
    """Kind."""
    namespace: str = Field(default_factory=str)
    """Namespace."""
    name: str
    """Name."""


class Details(_Model):
    """The message in a form that programs can read: its cause, its advice and the related objects."""

    cause: str = Field(default_factory=str)
    """The message without its advice. It is omitted if there is no advice."""
    advice: tuple[StoredAdvice, ...] = Field(default_factory=tuple)
    """What a person can do, beginning with the most likely step. Advice that destroys data is last."""
    objects: tuple[StoredObject, ...] = Field(default_factory=tuple)
    """Other objects that the message is about, such as those that are waited for."""


def advice_as_json(advice: Advice) -> Raw:
    """Returns advice as a status and the JSON output of commands have it."""
    optional = {"command": list(advice.command), "destroysData": advice.destroys_data}
    return {"name": advice.name, "action": advice.action} | _without_empty(optional)


def details_of(message: Message) -> Raw | None:
    """Returns `status.details` for a fitted message, or None if its text says everything."""
    details = {
        "cause": message.cause if message.advice else "",
        "advice": [advice_as_json(advice) for advice in message.advice],
        "objects": [_without_empty(name._asdict()) for name in message.objects],
    }
    return _without_empty(details) or None


def status_text(message: Message, plugin: str, words: tuple[str, ...]) -> str:
    """Returns the text of a status: the cause and the most likely next step. `details_of` has all the advice.

    `plugin` and `words` name the object for the command `why`, which shows what this text leaves out.
    """
    brief = message.brief
    if brief.advice == message.advice:
        return str(brief)
    return str(brief.with_advice(SHOW_OPTIONS.advise(plugin=plugin, object=words)))


def read_message(status: Mapping[str, Any], text: str) -> Message:
    """Returns the stored message whose text is `text`.

    Another operator writes no details, and may keep those of an earlier message. The whole text is then the cause.
    """
    try:
        details = Details.model_validate(stored) if (stored := status.get("details")) else None
    except ValidationError:
        details = None
    if details is None:
        return Message(text)
    advice = tuple(Advice(item.name, item.action, item.command, item.destroysData) for item in details.advice)
    objects = tuple(Key(item.group, item.kind, item.namespace, item.name) for item in details.objects)
    message = Message(details.cause, advice, objects)
    shown, whole, brief = (split_response(item)[0] for item in (text, str(message), str(message.brief)))
    without_pointer = shown.rpartition(f". {SHOW_OPTIONS.action}, run `")[0]
    is_same = shown == whole or without_pointer == brief.removesuffix(".")
    return message if advice and is_same else Message(text, (), objects)


def _without_empty(fields: Raw) -> Raw:
    return {name: value for name, value in fields.items() if value}
