"""Finds the Components that may take over what this one has dropped, so that a move deletes nothing.

A Component cannot render the manifests of another one, so it learns of a move in one of these ways:

- The other Component *claims* the object: its status names it as not yet written. The object is kept for it.
- The other Component has the same source, and is still reading the commit. The pruning waits for that, for `PATIENCE`.
- The other Component has the same source, and has still to write a child. Everything is kept until it has.
- The other Component has the same source, and is *late*: nothing shows that it cannot render the commit, or the commit
  has changed its spec. Everything is kept until it has rendered, however long that takes.
- The other Component has the same source, but cannot render it, is suspended, or waits at a gate with a new child. The
  object is kept if its files have a manifest of that kind and name. To keep everything would let one broken Component
  stop all pruning.

A search misses computed names. So while such a Component is undecided, no generated password is deleted, and no data
without a confirmation.

If the sources differ, a sibling is late if the parent has changed it together with this Component. Otherwise nothing
shows that it has a new version to read, and `inventory_verdicts` only delays the pruning by `OFFER_TIME`.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from types import MappingProxyType
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig, is_deleting
from hooks.component.engine.decide.handover.progress import is_dropped, pending_change, unwritten_entries
from hooks.component.engine.decide.other_components.parents import are_related, has_read
from hooks.component.model.dependencies import dependency_summary, qualified_source
from hooks.component.model.gate import has_waiting_gate
from hooks.component.model.keys import component_key, component_key_of, entry_of
from hooks.component.model.kinds import COMPONENT_KIND, CONFIG_MAP, SECRET
from hooks.component.model.names import DROPPED, OWNER_ID, ROOT
from hooks.component.model.parents import has_rendered, is_pinned, parent_of
from hooks.component.model.status import Phase, State
from hooks.component.model.workloads import values_at

_GENERATED_NAME = re.compile(r"(.+)-[2456789bcdfghkmt]{10}")
"""The name of a ConfigMap or Secret with the hash that kustomize appends."""
_SPEC_FIELDS = ("sourceRef", "path", "suspend", "revision", "digest", "kubeConfig")
_STATUS_FIELDS = (
    "observedGeneration",
    "appliedGeneration",
    "state",
    "revision",
    "processingDigest",
    "lastAttemptedDigest",
    "pendingChange",
)


class Takers(NamedTuple):
    """What is known about the Components that may take over the dropped objects."""

    claims: Mapping[Key, str] = MappingProxyType({})
    """The objects that are kept for another Component, each with the reason."""
    reading: tuple[Key, ...] = ()
    """The Components that will soon know whether they take something."""
    has_other_sources: bool = False
    """A parent, child or sibling has another source, which the same commit may have changed."""
    possible: Mapping[Key, str] = MappingProxyType({})
    """The objects that may hold data or a password, each with the reason why an undecided Component may take it."""
    passwords: frozenset[Key] = frozenset()
    """The Secrets that may have a generated value, and the children with such a Secret. They are kept like data."""
    for_late: str = ""
    """If a Component is late, the reason why all objects are kept."""

    def find_kept(self, dropped: Iterable[Key]) -> dict[Key, str]:
        """Returns the objects that another Component claims or may claim, each with the reason."""
        reasons = {key: self.claims.get(key) or self.for_late or self.possible.get(key) for key in dropped}
        return {key: reason for key, reason in reasons.items() if reason}


NO_TAKERS = Takers()


class Peers(NamedTuple):
    """The Components to which an object of this one can pass. Each has at least the fields of `peer_summary`."""

    all: list[Raw]
    undecided: list[Raw]
    """Those with the same source of which it is not known what they, or their new children, take from the commit."""
    reading: list[Raw]
    """Those of them that are working on it."""
    creating: list[Raw]
    """Those that have still to write a child. That may wait for the giver to be ready, so the giver must not wait."""
    late: list[Raw]
    """Those with any source for which everything is kept."""
    has_other_sources: bool


def peer_summary(plural: str, component: Raw) -> Raw:
    """Returns what this module and `DependencyGraph` read of a listed Component."""
    summary, meta = dependency_summary(plural, component), component["metadata"]
    summary["metadata"] |= {
        "generation": meta.get("generation"),
        "labels": {name: dig(meta, "labels", name) for name in (DROPPED, ROOT)},
        "annotations": {OWNER_ID: dig(meta, "annotations", OWNER_ID)},
    }
    summary["spec"] |= {name: dig(component, "spec", name) for name in _SPEC_FIELDS}
    status = {name: dig(component, "status", name) for name in _STATUS_FIELDS}
    status["operation"] = {"processingDigest": dig(component, "status", "operation", "processingDigest")}
    status["gate"] = {name: bool(dig(component, "status", "gate", name)) for name in ("rules", "waiting")}
    status["conditions"] = [
        {name: condition.get(name) for name in ("type", "reason")}
        for condition in dig(component, "status", "conditions") or ()
    ]
    status["inventory"] = [
        {name: record.get(name, "") for name in (*Key._fields, "phase", "changedIn")}
        for record in dig(component, "status", "inventory") or ()
        if record.get("phase") == Phase.SCHEDULED_FOR_APPLICATION or record.get("kind") == COMPONENT_KIND[1]
    ]
    return summary | {"status": status}


def without_replaced(dropped: Iterable[Key], needed: Collection[Key]) -> list[Key]:
    """Leaves out the generated objects that a new hash replaces. Nobody takes them over, or waits for their removal."""
    replaced = set(map(without_hash, needed)) - {None}
    return [key for key in dropped if without_hash(key) not in replaced]


def without_hash(key: Key) -> Key | None:
    """Returns the key without the hash that kustomize appends, or None if it has none."""
    found = _GENERATED_NAME.fullmatch(key.name) if key[:2] in (CONFIG_MAP, SECRET) else None
    return key._replace(name=found[1]) if found else None


def find_peers(giver: Raw, components: Iterable[Raw], digest: str | None) -> Peers:
    """`digest` is that of the files in which the giver has dropped the objects."""
    by_name = {component_key_of(raw): raw for raw in components}
    others = [raw for name, raw in by_name.items() if name != component_key_of(giver) and can_hand_over(giver, raw)]
    source = qualified_source(giver)
    has_other_sources = any(are_related(giver, raw) and qualified_source(raw) != source for raw in others)
    peers = [raw for raw in others if not _is_leaving(raw, by_name)]
    same_source = [raw for raw in peers if qualified_source(raw) == source]
    following = [raw for raw in same_source if _pin_of(raw) == _pin_of(giver)]
    undecided = [raw for raw in following if not _has_decided(raw, digest)]
    working = [raw for raw in undecided if _is_reading(raw, digest)]
    creating = [raw for raw in working if has_read(raw, digest) and has_rendered(raw)]
    changed = {name for raw in following for name in _list_changed_children(raw)}
    late = [raw for raw in undecided if _has_new_spec(raw, changed) or _owes_child(raw) or not _is_stuck(raw)]
    late = [raw for raw in (*late, *_find_changed_with(giver, peers)) if not _is_interrupted(raw)]
    if is_pinned(giver):  # a parent may be about to give another child the same pin
        parents = [raw for raw in same_source if not is_pinned(raw) and has_unwritten_child(raw)]
        undecided += parents
        creating += (raw for raw in parents if _is_reading(raw, dig(raw, "status", "lastAttemptedDigest")))
    reading = [raw for raw in working if raw not in creating]
    return Peers(peers, undecided, reading, creating, late, has_other_sources)


def _pin_of(component: Raw) -> tuple[str, str]:
    return dig(component, "spec", "revision") or "", dig(component, "spec", "digest") or ""


def can_hand_over(giver: Raw, taker: Raw) -> bool:
    """Says whether the Components apply to the same cluster, and belong to the same team or repository."""
    is_same_namespace = component_key_of(giver).namespace == component_key_of(taker).namespace
    giver_cluster, taker_cluster = (dig(raw, "spec", "kubeConfig") for raw in (giver, taker))
    if giver_cluster != taker_cluster or (giver_cluster and not is_same_namespace):
        return False
    return is_same_namespace or are_related(giver, taker) or qualified_source(giver) == qualified_source(taker)


def _is_leaving(component: Raw | None, components: Mapping[Key, Raw]) -> bool:
    """Says whether the Component, or one above it, is dropped or being deleted."""
    visited = set()
    while component is not None and component_key_of(component) not in visited:
        if is_dropped(component) or is_deleting(component):
            return True
        visited.add(component_key_of(component))
        parent = parent_of(component)
        component = components.get(parent) if parent else None
    return False


def _has_decided(peer: Raw, digest: str | None) -> bool:
    change = pending_change(peer)
    is_known = has_rendered(peer) or (change is not None and change.added is not None)
    return has_read(peer, digest) and is_known and not has_unwritten_child(peer)


def _is_reading(peer: Raw, digest: str | None) -> bool:
    if dig(peer, "spec", "suspend"):
        return False
    return not (has_read(peer, digest) and _is_stuck(peer))


def _find_changed_with(giver: Raw, peers: Collection[Raw]) -> Iterator[Raw]:
    """If the parent has changed the giver, yields the parent and the other changed children that are not done."""
    parent = next((raw for raw in peers if component_key_of(raw) == parent_of(giver)), None)
    changed = _list_changed_children(parent) if parent else {}
    if parent is None or component_key_of(giver) not in changed:
        return
    if _owes_child(parent):
        yield parent
    siblings = (raw for raw in peers if _has_new_spec(raw, changed))
    yield from (raw for raw in siblings if not _has_decided(raw, dig(raw, "status", "lastAttemptedDigest")))


def _has_new_spec(peer: Raw, changed: Collection[Key]) -> bool:
    is_applied = dig(peer, "status", "appliedGeneration") == peer["metadata"]["generation"]
    return component_key_of(peer) in changed and not is_applied


def _owes_child(parent: Raw) -> bool:
    return Phase.SCHEDULED_FOR_APPLICATION in _list_changed_children(parent).values()


def _is_interrupted(peer: Raw) -> bool:
    """A Component that was suspended from the start has yet to take its objects."""
    return bool(dig(peer, "spec", "suspend") and dig(peer, "status", "operation", "processingDigest"))


def _is_stuck(peer: Raw) -> bool:
    return dig(peer, "status", "state") in (State.ERROR, State.PENDING) or has_waiting_gate(peer)


def _list_changed_children(parent: Raw) -> dict[Key, str]:
    """Returns the children that the parent's latest revision adds or changes, each with the phase of its record."""
    revision = dig(parent, "status", "revision") or 1
    children = (item for item in values_at(parent, "status", "inventory", "*") if item["kind"] == COMPONENT_KIND[1])
    changed = (item for item in children if item.get("changedIn") == revision)
    return {component_key(item["namespace"], item["name"]): item["phase"] for item in changed}


def has_unwritten_child(component: Raw) -> bool:
    return any(entry.startswith(f"{COMPONENT_KIND[1]}/") for entry in unwritten_entries(component))


def find_claims(contents: Mapping[Key, Collection[Key]], peers: Iterable[Raw]) -> Iterator[tuple[Key, Key, Raw]]:
    """Yields each dropped object of which a peer claims a part, with that part and the peer.

    `contents` has each dropped object with itself and, for a child Component, with the objects below it.
    """
    parts = {entry_of(part): (key, part) for key, found in contents.items() for part in found}
    for peer in peers:
        for entry in sorted(parts.keys() & unwritten_entries(peer)):
            yield (*parts[entry], peer)
