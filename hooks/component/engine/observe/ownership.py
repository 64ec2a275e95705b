"""Which Component owns an object, and whether another one may take it over."""

from __future__ import annotations

from base64 import b32encode
from collections.abc import Iterable
from hashlib import sha256
from typing import Any, NamedTuple

from hooks.component.model.names import ADOPTION_POLICY, FINALIZERS, MOVED, OWNER_ID
from hooks.component.model.policies import AdoptionPolicy
from hooks.component.model.status import Key
from hooks.meta.objects import Raw
from hooks.meta.text import one_line, some_of


class OwnerId(NamedTuple):
    """Identifies a Component among those of all clusters."""

    text: str
    """Readable, for the annotation: `<uid of kube-system>/<namespace>/<name>`."""
    label: str
    """Hashed, since a label value has at most 63 characters."""

    @property
    def namespace(self) -> str:
        """The Component's own Namespace."""
        return self.text.split("/")[1]


class OwnedClaims(NamedTuple):
    """The PVCs that an object owns, directly or through other objects."""

    claims: tuple[Raw, ...] = ()
    """Their metadata."""
    needed: bool = False
    """The manifests still have one of them, or another Component does."""
    unknown: bool = False
    """Objects of this kind often own PVCs, and the Component lacks the permission to find out."""

    def __bool__(self) -> bool:
        return bool(self.claims) or self.unknown


NO_CLAIMS = OwnedClaims()


def owner_id(cluster: str, namespace: str, name: str) -> OwnerId:
    """Returns the ID of a Component. `cluster` is the UID of the Namespace kube-system where the Component is."""
    text = f"{cluster}/{namespace}/{name}"
    return OwnerId(text, b32encode(sha256(text.encode()).digest()).decode().rstrip("=").lower())


def is_ours(live: Raw, owner: OwnerId) -> bool:
    """Says whether the live object has the owner's label."""
    return bool(_mark(live, "labels") == owner.label)


def has_owner(live: Raw) -> bool:
    """Says whether the live object has the label of any owner."""
    return bool(_mark(live, "labels"))


def is_foreign(live: Raw, owner: OwnerId) -> bool:
    """Says whether the live object has the label of another owner."""
    return has_owner(live) and not is_ours(live, owner)


def owner_of(live: Raw) -> str:
    """Returns the readable ID of the object's owner, or else the hashed one."""
    return one_line(str(_mark(live, "annotations") or _mark(live, "labels")))


def owner_name(live: Raw, asking: OwnerId) -> str:
    """Names the object's owner in a message. Its cluster is named only if it is another one."""
    match owner_of(live).split("/"):
        case [cluster, namespace, name]:
            elsewhere = "" if asking.text.startswith(f"{cluster}/") else f" of the cluster {cluster}"
            return f"Component {namespace}/{name}{elsewhere}"
        case _:
            return f"the Component with the ID {owner_of(live)}"


def judge(live: Raw, owner: OwnerId, policy: AdoptionPolicy) -> str | None:
    """Says why the Component may not take over an existing object that is new to its inventory. None: it may."""
    if is_ours(live, owner) or policy is AdoptionPolicy.ALWAYS:
        return None
    return refusals([live], owner)[0] if has_owner(live) or policy is AdoptionPolicy.NEVER else None


def refusals(refused: Iterable[Raw], owner: OwnerId) -> tuple[str, ...]:
    """Returns one text for each owner of objects that `judge` has refused."""
    by_owner: dict[str, list[str]] = {}
    for live in refused:
        by_owner.setdefault(owner_name(live, owner) if has_owner(live) else "", []).append(str(Key.of(live)))
    return tuple(_refusal(names, other) for other, names in by_owner.items())


def _refusal(names: list[str], other: str) -> str:
    exist, are, its, it = ("exist", "are", "their", "one") if names[1:] else ("exists", "is", "its", "it")
    if other:
        return (
            f"{some_of(names)} already {exist} and {are} owned by {other}: to move {it}, give its manifest there the "
            f"annotation {MOVED}, or set its annotation {ADOPTION_POLICY} to always, which overwrites it"
        )
    return (
        f"{some_of(names)} already {exist} without owner, and {its} adoption policy is never: "
        f"delete {'each' if names[1:] else 'it'} with its data, "
        f"or set its annotation {ADOPTION_POLICY} to if-unowned, which overwrites it"
    )


def is_deleting(live: Raw) -> bool:
    return bool(live["metadata"].get("deletionTimestamp"))


def is_held(live: Raw) -> bool:
    """Says whether the object has the operator's own finalizer."""
    return any(name in FINALIZERS for name in live["metadata"].get("finalizers") or ())


def being_deleted(live: Raw) -> str:
    found = live["metadata"].get("finalizers") or ()
    return f"{Key.of(live)} is being deleted" + (f" and waits for its finalizers {', '.join(found)}" if found else "")


def _mark(live: Raw, where: str) -> Any:
    return (live["metadata"].get(where) or {}).get(OWNER_ID)
