"""Finds, in the status of an object, the annotations with which a person gives a consent or keeps the data instead.

The operators decide what needs a consent, and put the `kubectl annotate` command for it into `status.details`. So
`confirm` has no rules of its own.
"""

from collections.abc import Container, Iterable, Iterator
from dataclasses import replace
from typing import NamedTuple

from hooks.aruba.model import annotations as cloud_keys
from hooks.aruba.model.reasons import WAITING_FOR_OWNER, WAITING_FOR_SOURCE
from hooks.aruba.model.remedies import KEEP_RESOURCE, REVOKE_ACCESS
from hooks.cli.objects.keys import advise_command, is_component
from hooks.cli.objects.views import ObjectView
from hooks.common.advice import Advice, Message
from hooks.common.advice.remedies import CONFIRM
from hooks.common.kube_types.keys import Key
from hooks.component.model import names as component_keys
from hooks.component.model.gate import needs_approval
from hooks.component.model.remedies import KEEP_DATA

_CONSENT_KEYS = frozenset(
    {
        cloud_keys.ALLOW_DELETE,
        cloud_keys.ALLOW_FLAVOR,
        cloud_keys.ALLOW_RESTORE,
        cloud_keys.INSTALLATION,
        component_keys.CLUSTER,
        component_keys.CONFIRM,
    }
)
_KEEPING_KEYS = frozenset({cloud_keys.DELETE_POLICY, component_keys.CONFIRM})
_KEEPING_ADVICE = (KEEP_RESOURCE.name, KEEP_DATA.name)


class Annotation(NamedTuple):
    """An annotation that a piece of advice sets. `resource` is the kind and the group, as kubectl takes them."""

    resource: str
    namespace: str
    name: str
    key: str
    value: str


def is_waiting(obj: ObjectView) -> bool:
    """Whether the object needs a consent. An object that waits for the deletion of another object does not."""
    waits_for_other = obj.reason in (WAITING_FOR_OWNER, WAITING_FOR_SOURCE) and bool(obj.message.objects)
    return waits_for_approval(obj) or (not waits_for_other and any(map(consent_annotations, obj.message.advice)))


def waits_for_approval(obj: ObjectView) -> bool:
    """Whether the gate of a Component waits for a person. A release that only waits for its window does not."""
    return is_component(obj.key) and not obj.deleting and needs_approval(obj.raw)


def consent_annotations(advice: Advice) -> list[Annotation]:
    """Returns the annotations of advice that gives a consent, and nothing for other advice."""
    if advice.name == REVOKE_ACCESS.name:
        return list(_read_annotations(advice, {cloud_keys.DELETE_POLICY}))
    return [] if advice.name in _KEEPING_ADVICE else list(_read_annotations(advice, _CONSENT_KEYS))


def keeping_annotations(all_advice: Iterable[Advice]) -> list[Annotation]:
    """Returns the annotations that end a waiting deletion without deleting its data."""
    keeping = (advice for advice in all_advice if advice.name in _KEEPING_ADVICE)
    return [annotation for advice in keeping for annotation in _read_annotations(advice, _KEEPING_KEYS)]


def with_confirm_command(all_advice: Iterable[Advice], key: Key) -> Iterator[Advice]:
    """Yields the advice in the status of an object, with `confirm` in place of each command that writes a consent."""
    confirm = advise_command(key, CONFIRM)
    for advice in all_advice:
        if consent_annotations(advice):
            yield advice._replace(command=confirm.command)
        elif advice.name == KEEP_DATA.name:
            yield advice._replace(command=(*confirm.command, "--keep"))
        elif advice != confirm:
            yield advice


def message_with_confirm(obj: ObjectView) -> Message:
    """Returns the message of an object with the commands that `why` advises."""
    return replace(obj.message, advice=tuple(with_confirm_command(obj.message.advice, obj.key)))


def _read_annotations(advice: Advice, keys: Container[str]) -> Iterator[Annotation]:
    match advice.command:
        case ("kubectl", "annotate", target, "-n", namespace, *words):
            resource, _, name = target.partition("/")
            for key, _, value in (word.partition("=") for word in words):
                if key in keys and value:
                    yield Annotation(resource, namespace, name, key, value)
