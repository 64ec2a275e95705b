"""Prints the progress of a rollback."""

from hooks.cli.output.formatting import print_message
from hooks.common.advice import Advice, Message


class RollbackProgress:
    """Prints each sentence and each advice once, although the Component repeats them in every message.

    `before` is the message that the Component had before the request, and `announced` what the command has said itself.
    """

    def __init__(self, before: Message, announced: str = "") -> None:
        self._before = before.cause
        self._said = {announced}
        self._advised: set[Advice] = set()

    def print_step(self, message: Message) -> None:
        if message.cause != self._before:
            self.print_result(message)

    def print_result(self, message: Message) -> None:
        sentences = [sentence for sentence in message.cause.split(". ") if sentence not in self._said]
        advice = tuple(item for item in message.advice if item not in self._advised)
        self._said.update(sentences)
        self._advised.update(advice)
        if news := Message(". ".join(sentences), advice):
            print_message(news)
