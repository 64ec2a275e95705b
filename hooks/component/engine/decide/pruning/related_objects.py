"""Decides what a deletion or pruning does to objects that depend on each other.

- What is kept keeps its parents, what it uses, and its contents.
- What would stop the deletion halfway is an obstacle, and stops it before its first write.

An object of another Component that needs one of these objects is such an obstacle. If the deletion kept the needed
object and finished, two Components that are deleted one after the other would leave resources behind.
"""

from collections.abc import Iterable, Iterator, Mapping
from enum import Enum, auto
from types import MappingProxyType
from typing import NamedTuple

from hooks.common.kube_types.confirmed_data import resource_entry
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.kind_description import ObjectSwitch
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.component.engine.decide.pruning.keep_or_delete import Verdict, consent_token
from hooks.component.engine.decide.rules import Prune
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.observe.relations import Relations
from hooks.component.engine.read.described import content_parents, copied_keys, find_switch, is_released, resource_id
from hooks.component.model.annotations import has_keep_policy, own_delete_policy
from hooks.component.model.descriptions import GroupKind
from hooks.component.model.digest import digest
from hooks.component.model.helm import annotations_of
from hooks.component.model.kinds import COMPONENT_KIND, NAMESPACE
from hooks.component.model.names import OWNER_ID
from hooks.component.model.owners import has_owner, have_same_owner, is_foreign, owner_of
from hooks.component.model.policies import DeletePolicy
from hooks.component.model.status import Item

_TO_DELETE = (Verdict.YES, Verdict.AFTER_UPGRADE)
_POSTPONED = (Verdict.AFTER_CONSENT, Verdict.AFTER_UPGRADE, Verdict.LATER)


class Problem(Enum):
    PROTECTED = auto()
    PAUSED = auto()
    IN_PROTECTED = auto()
    """The object is the data of `other`, which is protected."""
    NEEDS = auto()
    """The object is not deleted, and needs `other`."""
    UNREAD = auto()
    """Objects with data may be parts or users of the object, and their `kinds` cannot be listed."""
    IN_UNREAD = auto()
    """The object is the data of `other`, which cannot be read."""


class Obstacle(NamedTuple):
    key: Key
    problem: Problem
    other: Key | None = None
    switch: ObjectSwitch | None = None
    kinds: tuple[GroupKind, ...] = ()


class Removal(NamedTuple):
    """What the relations change about a deletion. With an obstacle, nothing may be deleted."""

    kept: Mapping[Key, Key] = MappingProxyType({})
    """The objects that are kept although no policy of their own says so, each with the object for which it is kept."""
    released: frozenset[Key] = frozenset()
    """Those of them that are left to a parent of another Component, so that they are deleted with it."""
    held: frozenset[Key] = frozenset()
    """The objects that wait, because the deletion of one that needs them waits."""
    awaited: Mapping[Key, Key] = MappingProxyType({})
    """The objects that wait until another Component has deleted an object that needs them, each with that object."""
    obstacles: tuple[Obstacle, ...] = ()
    token: str = ""
    """Confirms that the obstacles are kept, together with what they need. Without obstacles: the one that was used."""
    parts: frozenset[Key] = frozenset()
    """The objects outside the inventory that are deleted with their parent or their Component."""
    deleted_with: Mapping[Key, Key] = MappingProxyType({})
    """For each part, the object of the inventory whose deletion deletes it, also if an obstacle must end first."""
    orphaned: frozenset[Key] = frozenset()
    """The deleted objects whose external resources remain."""
    unchecked: frozenset[Key] = frozenset()
    """In a preview: the objects whose relatives the user cannot read. The operator may keep them."""
    hidden: frozenset[Key] = frozenset()
    """The objects of other Namespaces that no message may name, because no ID proves their relation."""

    def describe(self, key: Key) -> str:
        return f"a {key.kind} of another Namespace" if key in self.hidden else str(key)


def plan_removal(verdicts: Mapping[Key, Verdict], records: Mapping[Key, Item], snapshot: Snapshot) -> Removal:
    """`verdicts` are those of the owned objects that are no longer needed, and are not being deleted yet."""
    if snapshot.related.relatives is None or all(verdict is Verdict.NO for verdict in verdicts.values()):
        return Removal()
    removal = _plan_with_peers(verdicts, records, snapshot)
    if removal.token or not snapshot.related.relatives.members:  # the annotation has room for one such token
        return removal
    # A kept parent shields the objects of a child Component only until it has left the inventory.
    remaining = {key: found for key, found in verdicts.items() if found is not Verdict.NO and key not in removal.kept}
    if remaining and len(remaining) < len(verdicts):
        later = _plan_with_peers(remaining, records, snapshot)
        if later.obstacles:
            return later
    return removal


def _plan_with_peers(verdicts: Mapping[Key, Verdict], records: Mapping[Key, Item], snapshot: Snapshot) -> Removal:
    assert snapshot.related.relatives is not None, "`plan_removal` has checked that"
    removal = _RemovalPlanner(verdicts, records, snapshot).plan()
    if removal.obstacles and (peers := snapshot.related.relatives.peers):  # each could be the obstacle of the other
        together = _RemovalPlanner(verdicts, records, snapshot, peers).plan()
        return removal if together.obstacles else together
    return removal


class _RemovalPlanner:
    def __init__(
        self,
        verdicts: Mapping[Key, Verdict],
        records: Mapping[Key, Item],
        snapshot: Snapshot,
        peers: frozenset[Key] = frozenset(),
    ) -> None:
        assert snapshot.related.relatives is not None
        self._peers = peers
        self._verdicts, self._records, self._snapshot = verdicts, records, snapshot
        self._relatives, self._kinds = snapshot.related.relatives, snapshot.policies.kinds
        self._objects = {**self._relatives.objects, **snapshot.live}
        self._relations = Relations(self._objects, snapshot.dependents, self._kinds)
        self._doomed = {key for key, verdict in verdicts.items() if verdict in _TO_DELETE}
        postponed = {key for key, verdict in verdicts.items() if verdict in _POSTPONED}
        members = self._relatives.members
        self._postponed = postponed | {key for key in members if postponed & set(self._relatives.holders_of(key))}
        """The objects whose deletion waits, and those of the child Components among them."""
        self._kept: dict[Key, Key] = {}
        self._with_contents: set[Key] = set()

    def plan(self) -> Removal:
        self._keep_marked_objects()
        released = self._keep_contents_of_staying_parents()
        obstacles = self._find_obstacles()
        # `undelete` gives a child a new UID, so that the confirmation does not apply to its next removal.
        unneeded = self._snapshot.live.keys() - self._snapshot.dependents.keys()
        children = sorted(key for key in unneeded if key[:2] == COMPONENT_KIND)
        subjects = (*(found.key for found in obstacles), *children)
        token = f"keep:{digest([self._objects[key]['metadata']['uid'] for key in subjects])[:12]}"
        token = token if obstacles else ""
        while obstacles and token in self._snapshot.policies.tokens:
            for found in obstacles:
                self._keep(found.key, found.key, self._kept, self._with_contents, found.switch is not None)
            obstacles = self._find_obstacles()
        going = self._find_going()
        deleted_with = {part: root for part in going - self._doomed if (root := self._find_root(part, going))}
        if obstacles:
            return Removal(obstacles=obstacles, token=token, hidden=self._find_hidden(), deleted_with=deleted_with)
        unmarked = (key for key, verdict in self._verdicts.items() if verdict is not Verdict.NO)
        kept = {key: self._kept[key] for key in unmarked if key in self._kept}
        parts, orphaned = frozenset(going - self._doomed), frozenset(self._keep_needs_of_orphaned())
        held, awaited = self._find_held(orphaned), self._find_awaited(orphaned)
        removal = Removal(kept, released, held, awaited, token=token, hidden=self._find_hidden())
        unchecked = frozenset(found.key for found in self._find_unread(going))
        return removal._replace(parts=parts, deleted_with=deleted_with, orphaned=orphaned, unchecked=unchecked)

    def _find_root(self, key: Key, going: set[Key]) -> Key | None:
        """Returns the object of the inventory with which a part is deleted. The objects of peers have none."""
        members, visited = self._relatives.members, {key}
        while key not in self._doomed:
            causes = {members[key]} if key in members else self._relations.parents[key] & going
            if causes <= visited:
                return None
            key = min((causes & self._doomed) or (causes - visited))
            visited.add(key)
        return key

    def _keep(self, key: Key, cause: Key, kept: dict[Key, Key], whole: set[Key], with_contents: bool) -> None:
        """Keeps an object and what it needs. A parent is kept without its other contents."""
        relations, pending = self._relations, [(key, with_contents)]
        while pending:
            key, with_contents = pending.pop()
            if key not in kept:
                kept[key] = cause
                pending += ((parent, False) for parent in sorted(relations.parents[key]))
                pending += ((used, True) for used in sorted(relations.used[key]))
            if key not in whole and self._is_leaving(key) and (with_contents or self._orphans_parts(key)):
                whole.add(key)
                pending += ((part, True) for part in sorted(relations.parts[key]) if not self._is_released(part))

    def _orphans_parts(self, key: Key) -> bool:
        """Such a parent saves its parts only if it is deleted with them. If it is kept, they must be kept too."""
        switch = self._find_switch(key, self._kinds[key[:2]].orphanedBy) if key in self._objects else None
        return bool(switch and switch.inherited)

    def _is_leaving(self, key: Key) -> bool:
        """Says whether this deletion concerns the object. Any other one keeps only the contents that are its data."""
        return key in self._verdicts or key in self._relatives.members or self._is_moving(key)

    def _is_moving(self, key: Key) -> bool:
        """A placeholder may stay in the manifests long after the move."""
        return key in self._snapshot.unmanaged and key in self._records

    def _is_released(self, key: Key) -> bool:
        """Says whether the user has asked for the deletion of this very object."""
        obj = self._objects[key]
        is_confirmed = key in self._verdicts and consent_token(obj) in self._snapshot.policies.tokens
        return is_confirmed or own_delete_policy(obj) is DeletePolicy.DELETE or self._has_release(key)

    def _has_release(self, key: Key) -> bool:
        return is_released(key, self._objects[key], self._kinds)

    def _keep_marked_objects(self) -> None:
        """Keeps what a policy keeps now, and what a Component has left behind earlier."""
        for key, obj in sorted(self._objects.items()):
            if self._verdicts.get(key) is Verdict.NO or self._is_moving(key):
                self._keep(key, key, self._kept, self._with_contents, not self._records[key].keptFor)
            elif self._is_outsider(key) and (has_keep_policy(obj) or self._was_left_behind(obj)):
                self._keep(key, key, self._kept, self._with_contents, True)

    def _keep_contents_of_staying_parents(self) -> frozenset[Key]:
        """Keeps the data of a parent that has a keep policy or belongs to another Component."""
        released, going = set(), self._find_going() - self._peers
        for key, parent in sorted(self._relations.content_of.items()):
            obj = self._objects.get(parent)
            is_deleted = key in self._doomed or key in self._relatives.members
            if is_deleted and obj and not (parent in going or is_deleting(obj) or self._is_released(key)):
                if key not in self._kept and has_owner(obj) and not have_same_owner(obj, self._objects[key]):
                    released.add(key)
                    self._kept[key] = parent  # without its other parents, which would outlast the parent
                elif has_keep_policy(obj):
                    self._keep(key, parent, self._kept, self._with_contents, False)
        return frozenset(released)

    def _find_obstacles(self) -> tuple[Obstacle, ...]:
        orphaned = self._keep_needs_of_orphaned()
        going = self._find_going()
        blocked = (
            self._check_switches(key, going) for key in sorted(going) if key not in orphaned or not orphaned[key]
        )
        unread = () if self._relatives.is_preview else self._find_unread(going)
        return (*filter(None, blocked), *self._find_users(going), *unread)

    def _find_going(self) -> set[Key]:
        """Returns the objects that would be deleted: by this Component, with their parent, or by a child Component."""
        going, members = (self._doomed | self._peers) - self._kept.keys(), self._relatives.members
        level = set(going)
        while level:
            parts = {part for key in level for part in self._relations.parts[key] if self._has_no_component(part)}
            level = (parts | {key for key in members if members[key] in level}) - going - self._kept.keys()
            going |= level
        return {key for key in going if key in self._objects and not is_deleting(self._objects[key])}

    def _keep_needs_of_orphaned(self) -> dict[Key, bool]:
        """Keeps what the external resources need that outlive their objects.

        Returns these objects, and for each whether that ends its protection. Adoption or inheritance does not.
        """
        going = self._find_going()
        switches = {key: self._find_switch(key, self._kinds[key[:2]].orphanedBy) for key in going}
        orphaned = {key: switch.inherited for key, switch in switches.items() if switch}
        pending = [key for key, switch in switches.items() if switch and switch.inherited]
        while pending:
            parts = (self._relations.parts[parent := pending.pop()] & going) - orphaned.keys()
            for part in sorted(part for part in parts if self._is_deleted_earlier(part, parent)):
                self._keep(part, parent, self._kept, self._with_contents, True)  # too early to inherit the setting
            orphaned |= dict.fromkeys(parts, False)
            pending += parts
        for key in sorted(orphaned):
            for needed in sorted(self._relations.needed_by(key) - orphaned.keys()):
                is_needed = needed not in self._relations.successors and not self._may_outlive(key, needed)
                if needed[:2] in self._kinds.related and is_needed:
                    self._keep(needed, key, self._kept, self._with_contents, needed in self._relations.used[key])
        return dict.fromkeys(filter(self._is_in_orphaned_parent, going), False) | orphaned

    def _may_outlive(self, copy: Key, source: Key) -> bool:
        """Says whether a copy is kept without its source. The copy may be lost then, so a person must decide that."""
        if source not in copied_keys(copy, self._objects[copy], self._kinds):
            return False
        if self._is_risk_listed(copy):
            return True
        asking = self._find_asking(source)
        if asking not in self._verdicts:
            return False
        is_confirmed = consent_token(self._objects[asking]) in self._snapshot.policies.tokens
        return is_confirmed or self._verdicts[asking] is Verdict.AFTER_CONSENT or self._has_release(asking)

    def _is_risk_listed(self, copy: Key) -> bool:
        """Says whether `confirm` has shown that the copy may be lost, here or for the pruning of a parent."""
        policies = self._snapshot.policies
        entry = resource_entry(resource_id(copy, self._objects[copy], self._kinds))
        return any(entry in limit.entries for limit in (policies.token_limit, policies.deletion_limit) if limit)

    def _find_asking(self, key: Key) -> Key:
        """Returns the object whose confirmation decides about this one. The preview of a pruning includes children."""
        includes_children = self._relatives.is_preview and not self._snapshot.deleting
        return [key, *self._relatives.holders_of(key)][-1] if includes_children else key

    def _is_in_orphaned_parent(self, key: Key) -> bool:
        """The data in such a parent inherits the policy, even if the parent stays."""
        parent = self._relations.content_of.get(key)
        return parent is not None and self._orphans_parts(parent) and not self._has_release(key)

    def _is_deleted_earlier(self, key: Key, other: Key) -> bool:
        records = self._records
        return key in records and other in records and records[key].deleteOrder < records[other].deleteOrder

    def _check_switches(self, key: Key, going: set[Key]) -> Obstacle | None:
        description, parent = self._kinds[key[:2]], self._relations.content_of.get(key)
        if key in self._relations.successors:
            return None
        for problem, switches in ((Problem.PROTECTED, description.protectedBy), (Problem.PAUSED, description.pausedBy)):
            if switch := self._find_switch(key, switches):
                return Obstacle(key, problem, switch=switch)
        if parent in self._objects and parent not in going and not self._has_release(key):
            switch = self._find_switch(parent, self._kinds[parent[:2]].protectedBy)
            return Obstacle(key, Problem.IN_PROTECTED, parent, switch) if switch and switch.inherited else None
        return None

    def _find_users(self, going: set[Key]) -> Iterator[Obstacle]:
        """Yields the objects that stay and need a custom object. The deletion of a Secret would finish anyway."""
        targets = {key for key in going if key[:2] in self._kinds.related}
        for key in sorted(self._objects.keys() - going - self._verdicts.keys() - self._postponed - self._kept.keys()):
            if needed := self._relations.needed_by(key) & targets:
                yield Obstacle(key, Problem.NEEDS, min(needed))

    def _find_unread(self, going: set[Key]) -> Iterator[Obstacle]:
        unread = {kind for kind in self._relatives.unread if self._kinds[kind].data}
        by_kind = {kind: unread & self._kinds.dependents_of({kind}) for kind in {key[:2] for key in going if unread}}
        for key in sorted(key for key in going if key[:2] in self._kinds.related):
            if key in self._relations.successors:
                continue
            parents = content_parents(key, self._objects[key], self._kinds) - self._objects.keys()
            if (unknown := set(filter(self._relatives.is_unknown, parents))) and not self._is_released(key):
                yield Obstacle(key, Problem.IN_UNREAD, min(unknown))
            elif kinds := by_kind.get(key[:2]):
                yield Obstacle(key, Problem.UNREAD, kinds=tuple(sorted(kinds)))

    def _find_hidden(self) -> frozenset[Key]:
        own = {"", self._snapshot.owner.namespace, *(key.namespace for key in self._records)}
        others = (key for key in self._objects if key.namespace not in own and key not in self._relatives.members)
        return frozenset(key for key in others if own.isdisjoint(to.namespace for to in self._relations.proven[key]))

    def _find_held(self, orphaned: frozenset[Key]) -> frozenset[Key]:
        """A postponed object is deleted together with the others, so these wait without being held for good.

        A copy that is kept waits for its source, so that the confirmation of the source can name the copy.
        """
        held: dict[Key, Key] = {}
        whole: set[Key] = set()
        for key in sorted((self._postponed & self._objects.keys()) - self._kept.keys()):
            self._keep(key, key, held, whole, True)
        for key in sorted(orphaned):
            if not held.keys().isdisjoint(copied_keys(key, self._objects[key], self._kinds)):
                self._keep(key, key, held, whole, False)
        for key in self._snapshot.dependents if Prune.KEEP_USED in self._snapshot.rules.prune else ():
            held |= dict.fromkeys(self._relations.used[key], key)  # it may have kept a reference of the newer revision
        return frozenset(held)

    def _find_awaited(self, orphaned: frozenset[Key]) -> dict[Key, Key]:
        """An orphaned parent must not wait, because it keeps only the contents that are deleted together with it."""
        awaited: dict[Key, Key] = {}
        for key in sorted(self._peers - self._kept.keys()):
            self._keep(key, key, awaited, set(), False)
        return {key: user for key, user in awaited.items() if key not in orphaned}

    def _find_switch(self, key: Key, switches: Iterable[ObjectSwitch]) -> ObjectSwitch | None:
        return find_switch(switches, self._objects[key], self._objects.get(Key(*NAMESPACE, "", key.namespace)))

    def _is_outsider(self, key: Key) -> bool:
        return key not in self._verdicts and key not in self._snapshot.dependents

    def _has_no_component(self, key: Key) -> bool:
        """Controllers copy labels to the objects that they own."""
        meta = self._objects[key]["metadata"]
        is_controlled = any(owner.get("controller") for owner in meta.get("ownerReferences") or ())
        return self._is_outsider(key) and (is_controlled or not is_foreign(self._objects[key], self._snapshot.owner))

    def _was_left_behind(self, obj: Raw) -> bool:
        """An object that is moving to another Component still has the annotation, but not the label."""
        is_controlled = any(owner.get("controller") for owner in obj["metadata"].get("ownerReferences") or ())
        return OWNER_ID in annotations_of(obj) and owner_of(obj) == self._snapshot.owner.text and not is_controlled
