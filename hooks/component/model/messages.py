"""Builds the messages of a Component from their parts."""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from hooks.common.advice import Advice, Message, Remedy
from hooks.common.kube_types.keys import Key
from hooks.common.text import MAX_LISTED, capitalize


@dataclass(frozen=True)
class ObjectWait(Message):
    """The state of one object that is waited for. The status repeats it for the commands that show each object."""

    state: str = ""


EDITS_REMAIN = "Edited in the cluster, and not restored yet"


def explain(cause: str, *advice: Message) -> Message:
    """Returns a cause with what `Advisor` has returned."""
    return Message.join((Message(cause), *advice))


def about(key: Key, cause: str, *advice: Message) -> Message:
    return Message.join((Message(cause, objects=(key,)), *advice))


def without_advice(message: Message, *remedies: Remedy) -> Message:
    names = {remedy.name for remedy in remedies}
    return replace(message, advice=tuple(advice for advice in message.advice if advice.name not in names))


def object_wait(key: Key, cause: str, state: str, *advice: Advice) -> ObjectWait:
    return ObjectWait(cause, advice, (key,), state)


def as_message(part: Message | str) -> Message:
    return Message(part) if isinstance(part, str) else part


def first_listed(parts: Iterable[Message | str]) -> tuple[list[Message], int]:
    """Returns the parts that a message has room for, and the number of the others."""
    distinct = list(dict.fromkeys(map(as_message, parts)))
    return distinct[:MAX_LISTED], len(distinct[MAX_LISTED:])


def join_messages(parts: Iterable[Message | str]) -> Message:
    """Returns one sentence with the first parts."""
    listed, more = first_listed(parts)
    return Message.join([*listed, Message(f"and {more} more" if more else "")])


def sentences(*parts: Message | str) -> Message:
    """Returns a message with one sentence for each part that is not empty."""
    messages = map(as_message, parts)
    return Message.join((part.with_cause(capitalize(part.cause).rstrip(".")) for part in messages), ". ")


def describe_end_of_rollback(revision: int, *, has_changes: bool = True) -> str:
    effect = ", so the rejected changes come back unless the source has reverted them" if has_changes else ""
    return f"this ends the rollback to revision {revision}{effect}"


def describe_rolling_back(revision: int, *, is_requested: bool) -> str:
    return f"Rolling back to revision {revision}{', as requested' if is_requested else ''}"
