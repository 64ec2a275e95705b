"""The text of a message as the operator stores it in a status, a condition or an Event."""

from hooks.common.advice import Message
from hooks.common.advice.details import status_text
from hooks.common.kube_types.object_meta import ObjectMeta

PLUGIN = "aruba"


def stored_text(message: Message, kind: str, meta: ObjectMeta) -> str:
    """Returns the cause and the most likely step. If there is more advice, it names the command that shows it."""
    return status_text(message, PLUGIN, command_words(kind, meta))


def command_words(kind: str, meta: ObjectMeta) -> tuple[str, ...]:
    """Returns the words that name an object in our commands."""
    return f"{kind.lower()}/{meta.name}", "-n", meta.namespace or ""
