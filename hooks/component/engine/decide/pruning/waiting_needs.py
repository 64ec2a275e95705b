"""Finds the dropped objects that a child or a depender may need while its own release is held back.

Its running revision may use each object whose name it contains, whichever commit has dropped that. If the same commit
has changed the waiting release, two more rules apply, because manifests do not show each need:

- It may use whatever is in its Namespaces or in none, unless that kind is only ever used by its name, or is a workload.
- Whatever the waiting release adds may be the successor of a dropped object, unless either is only used by its name.

What is kept may itself need what was dropped together with it: a Service its workload, and that its ConfigMap.
"""

import re
from base64 import b64decode
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from typing import Any, NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dict_at
from hooks.component.engine.decide.handover.offers import PATIENCE
from hooks.component.engine.decide.pruning.admission_rules import RULE_KINDS
from hooks.component.engine.decide.pruning.child_needs import binds_programs
from hooks.component.model.kinds import (
    BINDING_KINDS,
    BLUEPRINT_KIND,
    COMPONENT_KIND,
    CONFIG_MAP,
    FLUX_SOURCE_GROUP,
    NAMESPACE,
    PVC,
    RBAC_GROUP,
    RUN_KINDS,
    SECRET,
    SERVICE,
    SERVICE_ACCOUNT,
    SERVING_KINDS,
)
from hooks.component.model.redaction import is_secret

_USED_BY_NAME = frozenset({CONFIG_MAP, SECRET, SERVICE_ACCOUNT, PVC, NAMESPACE, BLUEPRINT_KIND})
_NAMES_OF_THOSE_KINDS = frozenset(kind for _, kind in _USED_BY_NAME)
_NEVER_USED = frozenset({*SERVING_KINDS, *RUN_KINDS, COMPONENT_KIND})
"""Others reach a workload through a Service, and a Component through its objects."""
_WORD = re.compile(r"[A-Za-z0-9-]+")


class HeldComponent(NamedTuple):
    """A Component that still runs an earlier revision than its source has."""

    name: Key
    namespaces: Collection[str]
    """Those of its running objects. A cluster-scoped object has none."""
    words: Collection[str] | None
    """The words in its running manifests. None if these cannot be read."""
    added: Collection[str] | None
    """The entries of the objects that it has yet to write. None if they are unknown."""
    changed_at: datetime | None
    """When the release that it holds back has last changed. None if that is unknown."""
    is_leaving: bool = False
    """Its parent has dropped it, as in a rename that waits."""


class DroppedGroup(NamedTuple):
    """The objects that one change has dropped."""

    time: datetime | None
    """When that change has reached the Component. None if that is unknown."""
    contents: Mapping[Key, Collection[Key]]
    """Each object with itself and, for a child Component, with the objects below it."""


def find_needed(group: DroppedGroup, held: HeldComponent, live: Mapping[Key, Raw]) -> set[Key]:
    if held.is_leaving:  # it must not keep another Component, which could keep it in turn
        return {key for key in group.contents if _is_used_by_name(key) and _is_named(key, held)}
    is_same_change = group.time is None or held.changed_at is None or held.changed_at >= group.time - PATIENCE

    def is_needed(part: Key) -> bool:
        if _is_named(part, held):
            return True
        return is_same_change and (_may_be_used(part, live.get(part), held) or _may_be_replaced(part, held))

    needed = {key for key, parts in group.contents.items() if any(map(is_needed, parts))}
    if not all(map(_is_used_by_name, needed)):
        needed |= {key for key in group.contents if not _is_used_by_name(key)}
    return needed if all(map(_uses_no_configuration, needed)) else set(group.contents)


def _uses_no_configuration(key: Key) -> bool:
    return _is_used_by_name(key) or key[:2] == SERVICE or key.group == RBAC_GROUP or key.kind == "NetworkPolicy"


def _is_used_by_name(key: Key) -> bool:
    return key[:2] in _USED_BY_NAME or key.group == FLUX_SOURCE_GROUP


def _is_named(key: Key, held: HeldComponent) -> bool:
    if key[:2] in _NEVER_USED:
        return False
    is_own_namespace = key[:2] == NAMESPACE and key.name in held.namespaces
    return is_own_namespace or held.words is None or all(word in held.words for word in _WORD.findall(key.name))


def _may_be_used(key: Key, live: Raw | None, held: HeldComponent) -> bool:
    """An admission rule only refuses or changes requests, and no program needs the permissions of a person."""
    if _is_used_by_name(key) or key[:2] in _NEVER_USED or key[:2] in RULE_KINDS:
        return False
    if live and key[:2] in BINDING_KINDS and not binds_programs(live):
        return False
    return key.namespace in held.namespaces if key.namespace else bool(held.namespaces)


def _may_be_replaced(key: Key, held: HeldComponent) -> bool:
    if _is_used_by_name(key) or key[:2] == COMPONENT_KIND:
        return False
    return held.added is None or any(entry.partition("/")[0] not in _NAMES_OF_THOSE_KINDS for entry in held.added)


def find_words(manifests: Sequence[Raw]) -> set[str]:
    """Returns the words of all texts. A host name or a file in a Secret can name an object too."""
    texts = list(_list_texts(manifests))
    for secret in filter(is_secret, manifests):
        for encoded in _list_texts(dict_at(secret, "data")):
            with suppress(ValueError):
                texts.append(b64decode(encoded).decode(errors="replace"))
    return {word for text in texts for word in _WORD.findall(text)}


def _list_texts(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict | list):
        for member in value.values() if isinstance(value, dict) else value:
            yield from _list_texts(member)
