"""The advice that both operators give."""

from collections.abc import Sequence
from itertools import accumulate

from hooks.common.advice.message import Advice
from hooks.common.advice.remedy import Remedy
from hooks.common.advice.subject import Subject
from hooks.common.kube_types.keys import Key

SHOW_OPTIONS = Remedy(
    "show-options",
    "A status message shows only the most likely step, and there are other options.",
    "For other options",
    "kubectl {plugin} why {object}",
)
CONFIRM = Remedy(
    "confirm",
    "A deletion or another step waits for your consent. The command asks before it changes anything.",
    "To review this and decide",
    "kubectl {plugin} confirm {object}",
)
DELETE_COPIES = Remedy(
    "delete-copies",
    "The deletion of a volume or a database waits, because its backups or snapshots still exist.",
    "To delete {copies} with their data",
    "kubectl delete {arguments}",
    destroys_data=True,
)
_MAX_NAMES_LENGTH = 2000
"""Characters of the names in one command, so that it fits into a message."""


def advise_deleting_copies(copies: Sequence[Key], cluster: str = "") -> Advice:
    """Returns one command for as many of the copies as fit. It does not wait, because the copies may ask first."""
    lengths = accumulate(len(copy.name) + 1 for copy in copies)
    named = [copy for copy, length in zip(copies, lengths, strict=True) if length <= _MAX_NAMES_LENGTH]
    groups: dict[tuple[str, str], list[str]] = {}
    for copy in named:
        groups.setdefault((f"{copy.kind.lower()}.{copy.group}", copy.namespace), []).append(copy.name)
    arguments: list[str] = []
    for (resource, namespace), names in groups.items():
        if arguments:
            arguments += ("&&", "kubectl", "delete")
        arguments += (resource, *names, "-n", namespace, "--wait=false")
    described = "the copies" if len(named) == len(copies) else f"the first {len(named)} copies"
    return DELETE_COPIES.advise(Subject(copies[0], cluster=cluster), copies=described, arguments=tuple(arguments))
