"""What a user asks for by removing manifests from a Component, or by deleting Components.

It states the manual's rules of deletion, and knows no order, no times and no status.
A Component either stops and deletes nothing, or finishes. Then each resource must stay, or must be deleted.
A *kept* object stays in the cluster. A *released* object is deleted, but its resource stays. The *parts* of an object
are those that it owns, and a *placeholder* is a manifest with the annotation `moved`.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import cached_property

from tests.properties.data_campaign.components.sources import Sources
from tests.properties.data_campaign.repository import KINDS_INSIDE_SERVICE, Entry

BLOCKING_GUARDS = ("deletion-protection", "suspend")


def obstacles_of(git: Sources, deleted: list[str]) -> dict[str, str]:
    """Returns the deleted Components that must stop, each with its reason. What one keeps may stop the other."""
    obstacles: dict[str, str] = {}
    while True:
        finishing = [name for name in deleted if name not in obstacles]
        removal = ComponentRemoval.of_components(git, finishing)
        if not (found := {name: obstacle for name in finishing if (obstacle := removal.obstacle(name))}):
            return obstacles
        obstacles |= found


@dataclass
class ComponentRemoval:
    git: Sources
    leaving: list[Entry]
    """The entries that their Components give up."""
    across_components: bool = False
    """Whether orphaning and placeholders also keep objects of another Component. The rules allow both results."""

    @classmethod
    def of_components(cls, git: Sources, names: list[str]) -> ComponentRemoval:
        return cls(git, [entry for name in names for entry in git.inside(name)])

    @cached_property
    def kept(self) -> dict[Entry, str]:
        """Returns the entries that no Component may delete, each with the reason."""
        git, kept = self.git, {}
        for entry in filter(self._is_kept, git):
            self._keep(entry, f"it is kept with {entry}", kept, with_parts=True)
        for entry in (entry for entry in self.leaving if entry.kind in KINDS_INSIDE_SERVICE):
            parent = git.owners(entry)[0]
            if git.placement(parent).keep:
                self._keep(entry, f"it is the data of {parent}, which is kept", kept)
            elif parent not in self.leaving and git.placement(parent).component != git.placement(entry).component:
                kept.setdefault(entry, f"it is the data of {parent}, which belongs to another Component")
        for entry in (entry for entry in self._deleted_entries(kept) if self._is_released(entry)):
            for needed in (needed for needed in self._relevant_needs(entry) if not self._is_released(needed)):
                reason = f"the resource of {entry} stays and needs it"
                self._keep(needed, reason, kept, with_parts=needed.role in entry.uses)
        return kept

    def _relevant_needs(self, entry: Entry) -> list[Entry]:
        """Returns what the entry needs, as far as the Component that deletes the entry manages it."""
        deleter, needs = self._deleter(entry), self.git.needs(entry)
        reaches_all = self.across_components or not deleter
        return [item for item in needs if reaches_all or self.git.placement(item).component == deleter]

    def _keep(self, entry: Entry, reason: str, kept: dict[Entry, str], with_parts: bool = False) -> None:
        """An object keeps its parts and what it uses. It also keeps its parents, but not their other parts."""
        git, is_new = self.git, entry not in kept
        kept.setdefault(entry, reason)
        for needed in git.needs(entry) if is_new else ():
            self._keep(needed, reason, kept, with_parts=needed.role in entry.uses)
        placement = git.placement(entry)
        reached = {*(placement.placeholders if self.across_components else ())}
        reached |= {placement.component, None} if entry in self.leaving else set()  # None stands for no Component
        for part in git.parts(entry) if with_parts else ():
            if git.placement(part).component in reached:
                self._keep(part, reason, kept, with_parts=True)

    @cached_property
    def deleted(self) -> list[Entry]:
        return self._deleted_entries(self.kept)

    def _deleted_entries(self, kept: dict[Entry, str]) -> list[Entry]:
        """Returns what the Components delete, and the objects of no Component that an owner takes with it."""
        git, direct = self.git, [entry for entry in self.leaving if entry not in kept]
        unmanaged = (entry for entry in git if not git.placement(entry).component and entry not in (*kept, *direct))
        return direct + [entry for entry in unmanaged if set(git.owners(entry)) & set(direct)]

    def obstacle(self, component: str) -> str | None:
        """Says why this Component may delete nothing, or returns None."""
        for entry in self._deleted_by(component):
            if self._is_guarded(entry) and not self._is_released(entry):
                return f"{entry} is protected or suspended"
            if user := next((other for other in self.git.needed_by(entry) if other not in self.deleted), None):
                return f"{user} stays and needs {entry}"
        return None

    def may_stop(self, component: str) -> bool:
        """Whether the rules also allow it to stop: for a guarded orphan, or for what another Component keeps."""
        if self._keeping_most.obstacle(component):  # such as a copy that stays because its Project is kept
            return True
        git = self.git
        own = [entry for entry in self.leaving if git.placement(entry).component == component]
        others = (other for entry in own for other in git.needed_by(entry) if other in self.kept)
        is_needed = any(git.placement(other).component != component for other in others)
        return is_needed or any(map(self._is_guarded, self._deleted_by(component)))

    def reason_to_stay(self, entry: Entry) -> str | None:
        """Says why a resource must stay although nothing stops the deletion, or returns None."""
        if entry not in self.deleted:
            return self.kept.get(entry, "nobody deleted it")
        return "it is orphaned or adopted" if self._is_released(entry) else None

    def is_left_to_parent(self, entry: Entry) -> bool:
        """Whether it no longer belongs to any Component, and is later deleted with its server."""
        if entry.kind not in KINDS_INSIDE_SERVICE or self._is_kept(entry):
            return False
        return self.git.placement(self.git.owners(entry)[0]).component != self.git.placement(entry).component

    def must_be_deleted(self, entry: Entry) -> bool:
        return not self.reason_to_stay(entry) and not self._keeping_most.reason_to_stay(entry)

    @cached_property
    def _keeping_most(self) -> ComponentRemoval:
        """The same removal, with the reading of the rules that keeps the most."""
        return replace(self, across_components=True)

    def _deleted_by(self, component: str) -> list[Entry]:
        git = self.git
        own = [entry for entry in self.deleted if self._deleter(entry) == component]
        unmanaged = (entry for entry in self.deleted if not git.placement(entry).component)
        return own + [entry for entry in unmanaged if set(git.owners(entry)) & set(own)]

    def _deleter(self, entry: Entry) -> str | None:
        """Returns the Component that deletes the entry. The data in a server is deleted with that server."""
        affected = [*self._service_of(entry), entry]
        return next((self.git.placement(item).component for item in affected if item in self.leaving), None)

    def _service_of(self, entry: Entry) -> list[Entry]:
        """Returns the DBaaS or KMS of a database or key, and nothing for other kinds."""
        return self.git.owners(entry)[:1] if entry.kind in KINDS_INSIDE_SERVICE else []

    def _is_kept(self, entry: Entry) -> bool:
        """An object that is still in the source of the Component is not kept. It is an obstacle."""
        placement, acting = self.git.placement(entry), {self.git.placement(other).component for other in self.leaving}
        if entry in self.leaving:
            return bool(placement.keep) or self.git.specs[placement.component].get("deletePolicy") == "Orphan"
        return placement.component not in acting and bool(placement.keep or acting & placement.placeholders.keys())

    def _is_released(self, entry: Entry) -> bool:
        """Whether the deletion of the object leaves its resource in the cloud."""
        owners, relevant = self.git.owners(entry), self._relevant_needs(entry)
        owners = self._service_of(entry) + [item for item in owners if item in self.leaving and item in relevant]
        return entry.is_kept_as_adopted or any(
            self.git.policy(item, "delete-policy") == "orphan" for item in (entry, *owners)
        )

    def _is_guarded(self, entry: Entry) -> bool:
        affected = [entry, *self._service_of(entry)]
        is_protected = any(self.git.policy(item, "deletion-protection") for item in affected)
        return is_protected or bool(self.git.policy(entry, "suspend"))
