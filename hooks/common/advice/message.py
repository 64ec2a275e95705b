"""`Message`, a cause with its `Advice`. It becomes text only when it is printed or stored."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace
from shlex import quote
from typing import NamedTuple

from hooks.common.advice.responses import response_last, split_response
from hooks.common.kube_types.keys import Key
from hooks.common.text import one_line

MAX_MESSAGE_LENGTH = 4096
MIN_CAUSE_LENGTH = 1024
"""The part of a message that advice cannot take. With a low limit, that is half of the message."""
SHELL_OPERATORS = ("|", "&&")


class Advice(NamedTuple):
    """One thing that a person can do about a problem."""

    name: str
    """The name of its `Remedy`."""
    action: str
    """A sentence without its period. If there is a command, the sentence ends with it."""
    command: tuple[str, ...] = ()
    """The words of the command. The words `|` and `&&` connect programs, as in a shell."""
    destroys_data: bool = False

    @property
    def command_line(self) -> str:
        """The command, quoted for a shell."""
        return " ".join(word if word in SHELL_OPERATORS else quote(word) for word in self.command)

    def __str__(self) -> str:
        return f"{self.action} `{self.command_line}`" if self.command else self.action


@dataclass(frozen=True)
class Message:
    """What is the case, and what a person can do about it."""

    cause: str = ""
    advice: tuple[Advice, ...] = ()
    """Without duplicates. The most likely step is first, and the advice that destroys data is last."""
    objects: tuple[Key, ...] = ()
    """The other objects that the cause is about, such as those that are waited for."""

    def __post_init__(self) -> None:
        advice = sorted(dict.fromkeys(self.advice), key=lambda item: item.destroys_data)
        object.__setattr__(self, "advice", tuple(advice))
        object.__setattr__(self, "objects", tuple(dict.fromkeys(self.objects)))

    def __bool__(self) -> bool:
        return bool(self.cause or self.advice)

    def __str__(self) -> str:
        if not self.advice:
            return response_last(self.cause)
        cause, response = split_response(self.cause)
        return ". ".join(filter(None, (cause.removesuffix("."), *map(str, self.advice), response)))

    @classmethod
    def join(cls, messages: Iterable[Message], separator: str = "; ") -> Message:
        """Returns one message with all causes, followed by all advice."""
        parts = tuple(messages)
        return cls(
            separator.join(dict.fromkeys(part.cause for part in parts if part.cause)),
            tuple(advice for part in parts for advice in part.advice),
            tuple(name for part in parts for name in part.objects),
        )

    @property
    def brief(self) -> Message:
        """The cause with the most likely next step, which is never one that destroys data.

        A status shows only this step, because people follow it without reading the alternatives. The command `why`
        shows the rest.
        """
        return replace(self, advice=tuple(advice for advice in self.advice[:1] if not advice.destroys_data))

    def with_cause(self, cause: str) -> Message:
        return replace(self, cause=cause)

    def with_advice(self, *advice: Advice) -> Message:
        return replace(self, advice=(*self.advice, *advice))

    def fitted(self, limit: int = MAX_MESSAGE_LENGTH) -> Message:
        """Returns a printable message of at most `limit` characters.

        It shortens the cause, and then omits whole advice from the end, because a shortened command is another command.
        """
        room, kept = limit, []
        reserved = min(len(self.cause), MIN_CAUSE_LENGTH, limit // 2)
        for advice in self.advice:
            printable = advice._replace(action=one_line(advice.action, limit))
            needed = len(str(printable)) + len(". ")
            if needed > room - reserved or not printable.command_line.isprintable():
                break
            kept.append(printable)
            room -= needed
        return Message(one_line(response_last(self.cause), room), tuple(kept), self.objects)
