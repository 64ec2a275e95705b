"""Determines whether a Component may adopt an object, and describes conflicts and unfinished deletions."""

from collections.abc import Iterable, Mapping
from types import MappingProxyType
from typing import NamedTuple

from hooks.common.advice import Message
from hooks.common.advice.details import read_message
from hooks.common.kube_types.conditions import condition_of
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.text import list_first
from hooks.component.engine.observe.kstatus import quote_message
from hooks.component.model import remedies
from hooks.component.model.advisor import Advisor
from hooks.component.model.keys import component_key, has_valid_name
from hooks.component.model.kinds import CONFIG_MAP, SECRET, is_custom
from hooks.component.model.messages import ObjectWait, explain, object_wait
from hooks.component.model.names import ADOPTION_POLICY, FINALIZERS
from hooks.component.model.owners import (
    OwnerId,
    has_former_label,
    has_owner,
    is_foreign,
    is_of_other_cluster,
    is_owned_by,
    owner_of,
)
from hooks.component.model.policies import AdoptionPolicy

_MAX_CAUSE_LENGTH = 300


class OwnedPvcs(NamedTuple):
    """The PVCs that an object owns, directly or through other objects."""

    items: tuple[Raw, ...] = ()
    """The metadata of the PVCs."""
    needed: bool = False
    """The manifests still have one of them, or another Component does."""
    unknown: bool = False
    """Objects of this kind often own PVCs, and the Component lacks the permission to find out."""
    contents: tuple[Raw, ...] = ()
    """For a Namespace: the objects with data in it that belong to no Component."""
    is_empty: bool = False
    """For a Namespace: all kinds with data could be listed, and it has no object of them."""

    def __bool__(self) -> bool:
        return bool(self.items) or self.unknown


NO_PVCS = OwnedPvcs()


def describe_owner(live: Raw, viewer: OwnerId) -> str:
    """Names the object's owner in a message. Its cluster is named only if it is another one."""
    match owner_of(live).split("/"):
        case [cluster, namespace, name]:
            suffix = "" if viewer.text.startswith(f"{cluster}/") else f" of the cluster {cluster}"
            return f"Component {namespace}/{name}{suffix}"
        case _:
            return f"the Component with the ID {owner_of(live)}"


def other_owner(live: Raw, owner: OwnerId) -> Key | None:
    """Returns the object's owner, if that is another Component in the same cluster."""
    parts = owner_of(live).split("/")
    if not is_foreign(live, owner) or len(parts) != 3 or parts[0] != owner.cluster:
        return None
    name = component_key(*parts[1:])
    return name if has_valid_name(name) else None


def refuses_adoption(live: Raw, owner: OwnerId, policy: AdoptionPolicy) -> bool:
    """Says whether the Component may not adopt an existing object that is new to its inventory."""
    if is_owned_by(live, owner) or policy is AdoptionPolicy.ALWAYS:
        return False
    return not has_former_label(live, owner) and (has_owner(live) or policy is AdoptionPolicy.NEVER)


def describe_conflicts(
    refused: Iterable[Raw], owner: OwnerId, advisor: Advisor, former_names: Mapping[Key, Raw] = MappingProxyType({})
) -> tuple[Message, ...]:
    """Returns one message for each owner of the objects that may not be adopted.

    `former_names` has the owner of an object if this Component may be its new name.
    """
    by_owner: dict[tuple[str, bool], list[Key]] = {}
    for live in refused:
        holder = describe_owner(live, owner) if has_owner(live) else ""
        by_owner.setdefault((holder, is_of_other_cluster(live, owner)), []).append(Key.of(live))
    return tuple(
        _conflict_message(keys, *holder, former_names.get(keys[0]), advisor) for holder, keys in by_owner.items()
    )


def _conflict_message(
    keys: list[Key], other_owner: str, may_be_restored: bool, former_self: Raw | None, advisor: Advisor
) -> Message:
    exist, are, its = ("exist", "are", "their") if keys[1:] else ("exists", "is", "its")
    subject, rename = f"{list_first(list(map(str, keys)))} already {exist}", advisor.for_component(remedies.RENAME)
    remedy = remedies.ADOPT if any(key[:2] in (CONFIG_MAP, SECRET) for key in keys) else remedies.TAKE_OWNERSHIP
    adopt = advisor.annotate_manifests(remedy, keys, ADOPTION_POLICY, "always" if other_owner else "if-unowned")
    if other_owner:
        move = advisor.for_component(remedies.MOVE, owner=other_owner)
        hint = " (after a restore, see docs/operate/restore.md)" if may_be_restored else ""
        cause = f"{subject} and {are} owned by {other_owner}{hint}"
        if former_self is None:
            return explain(cause, move, rename, adopt)
        hand_over = Advisor(former_self).for_component(remedies.HAND_OVER)
        if advisor.has_same_files(former_self):  # a placeholder would remove the object from both Components
            return explain(cause, hand_over, rename)
        return explain(cause, hand_over, move, rename)
    return explain(f"{subject} without an owner, and {its} adoption policy is never", rename, adopt)


def has_own_finalizer(live: Raw) -> bool:
    return any(name in FINALIZERS for name in live["metadata"].get("finalizers") or ())


def describe_deletion(live: Raw, afterwards: str = "") -> ObjectWait:
    key, names = Key.of(live), live["metadata"].get("finalizers") or ()
    finalizers = f" and waits for its finalizers {', '.join(names)}" if names else ""
    state = "is being deleted" + (f" ({cause})" if (cause := _reported_cause(live)) else finalizers)
    state += f"; then {afterwards}" if afterwards else ""
    return object_wait(key, f"{key} {state}", f"it {state}")


def _reported_cause(live: Raw) -> str:
    """The object's own advice is left to `why`, which knows who deletes the object."""
    return quote_message(reported_message(live).cause, _MAX_CAUSE_LENGTH).removesuffix(".")


def reported_message(live: Raw) -> Message:
    """Returns what the Ready condition of a custom object says, if it was written for the current generation.

    A deletion increments the generation too.
    """
    status, generation = live.get("status"), live["metadata"].get("generation")
    if not (is_custom(Key.of(live)) and isinstance(status, dict) and generation):
        return Message()
    ready = condition_of(status, "Ready")
    if ready.get("status") == "True" or ready.get("observedGeneration", status.get("observedGeneration")) != generation:
        return Message()
    return read_message(status, str(ready.get("message") or ""))
