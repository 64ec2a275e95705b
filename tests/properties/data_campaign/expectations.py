"""What a user asks for by deleting objects, as docs/reference/annotations.md promises it.

It looks at a whole commit and knows no order, no times and no status. A resource must be kept, must be deleted, or
neither: where the documentation leaves the result open, both results are accepted. A *tree* is an owner with all that
belongs to it. A *container* is a DBaaS or KMS, and its *contents* are its databases or keys.
"""

from __future__ import annotations

from dataclasses import dataclass

from tests.properties.data_campaign.repository import (
    DATA_KINDS,
    DATABASE_LOGIN_KINDS,
    KINDS_INSIDE_SERVICE,
    Entry,
    Repository,
)


@dataclass
class Removal:
    git: Repository
    deleted: list[Entry]
    """The objects that the user deleted, directly or with their Namespace."""
    forced: Entry | None = None
    """The DBaaS or KMS whose finalizer the user removed."""
    at_once: bool = False
    """Whether all deletions arrived before the first one could begin."""

    def reason_to_stay(self, entry: Entry) -> str | None:
        """Says why the user has not asked to destroy this resource, or returns None."""
        owners = self.git.owners(entry)
        if self._is_deleted_with_owner(entry) and not self.is_confirmed(entry):
            return self.reason_to_stay(owners[0])
        if not self._is_removed(entry):
            return "nobody deleted it"
        if entry is self.forced or (self._is_kept(entry) and not self.is_confirmed(entry)):
            return "it is orphaned, adopted or made in the console"
        if any(self.is_confirmed(item) for item in (entry, *owners)):
            return None
        if self._is_blocked(entry):
            return "it is protected or suspended, or its tenant is not allowed"
        return self._reason_from_relatives(entry)

    def _reason_from_relatives(self, entry: Entry) -> str | None:
        owners = self.git.owners(entry)
        deleted_owners = [owner for owner in owners if owner in self.deleted]
        if self._is_guarded_content(entry):
            return f"{owners[0]} or its owner is protected, orphaned or without its object"
        for owner in deleted_owners:
            if self._guards_its_tree(owner) and not (self.forced in owners and entry.kind in DATABASE_LOGIN_KINDS):
                return f"it was deleted together with {owner}, which is protected or orphaned"
        if user := next(filter(self._remains, self.git.users(entry)), None):
            return f"{user} uses it"
        if volume := self._kept_volume(entry):
            return f"{volume} may be lost with it"
        if entry not in self.deleted and all(map(self._has_to_wait, deleted_owners)):
            return f"the deletion of {deleted_owners[0]} has to wait"
        if self.at_once and not self.forced and deleted_owners and self._has_to_wait(deleted_owners[-1]):
            return f"it was deleted together with {deleted_owners[-1]}, which has to wait"
        if copy := next(filter(self._is_kept_copy, self.git.users(entry)), None):
            return f"{copy} may be lost with it"
        return None

    def _kept_volume(self, entry: Entry) -> Entry | None:
        volume = self.git.entries["volume"] if entry.kind == "ContainerRegistry" else None
        return volume if volume and (self._is_protected(volume) or self._is_kept(volume)) else None

    def _is_kept_copy(self, entry: Entry) -> bool:
        return entry.kind in ("Backup", "DBaaSBackup") and self._is_kept(entry)

    def must_be_deleted(self, entry: Entry) -> bool:
        """Whether the user deleted it, and nothing stands in the way of the highest deleted object above it."""
        deleted = [item for item in (entry, *self.git.owners(entry)) if item in self.deleted]
        if not deleted or self.may_be_released(entry):
            return False
        tree = self.git.subtree(deleted[-1])
        if any(self.reason_to_stay(part) or self._is_kept(part) or self._is_blocked(part) for part in tree):
            return False
        return all(self.must_be_deleted(user) for part in tree for user in self.git.users(part) if user not in tree)

    def may_be_released(self, entry: Entry) -> bool:
        """Whether the object may disappear while its resource stays."""
        owners = self.git.owners(entry)
        if self._is_kept(entry) or self.forced in (entry, *owners):
            return True
        if any(self._is_orphaned(owner) and self._is_removed(owner) for owner in owners):
            return True
        contents = [item for item in (entry, *owners) if item.kind in KINDS_INSIDE_SERVICE and self._is_removed(item)]
        return any(self._is_orphaned(self.git.owners(part)[0]) and not self.is_confirmed(part) for part in contents)

    def _is_removed(self, entry: Entry) -> bool:
        return not entry.other_namespace and any(item in self.deleted for item in (entry, *self.git.owners(entry)))

    def _is_protected(self, entry: Entry) -> bool:
        return self.git.policy(entry, "deletion-protection") == "true"

    def _is_orphaned(self, entry: Entry) -> bool:
        return self.git.policy(entry, "delete-policy") == "orphan"

    def _is_kept(self, entry: Entry) -> bool:
        return entry.is_kept_as_adopted or self._is_orphaned(entry) or not entry.has_manifest

    def is_confirmed(self, entry: Entry) -> bool:
        return entry in self.deleted and entry.annotations.get("allow-delete") == entry.name

    def _is_blocked(self, entry: Entry) -> bool:
        suspended = self.git.policy(entry, "suspend") == "true"
        return self._is_protected(entry) or suspended

    def _is_guarded_content(self, entry: Entry) -> bool:
        if entry.kind not in DATA_KINDS or self.is_confirmed(entry):
            return False
        owners = self.git.owners(entry)
        if any(map(self._is_protected, owners)):
            return True
        return entry.kind in KINDS_INSIDE_SERVICE and (self._is_orphaned(owners[0]) or owners[0] is self.forced)

    def _guards_its_tree(self, owner: Entry) -> bool:
        return self._is_protected(owner) or self._is_orphaned(owner) or self._is_guarded_content(owner)

    def _remains(self, entry: Entry) -> bool:
        """Whether the object is certain to exist after the commit."""
        blocked = self._is_blocked(entry) and not self.may_be_released(entry)
        return entry.has_manifest and (blocked or not self._is_removed(entry))

    def _is_deleted_with_owner(self, entry: Entry) -> bool:
        """Whether a kept resource has no object that could stop the deletion of its server or database.

        `delete-policy: delete` on a DBaaS is the consent to delete databases that have no object.
        """
        if not self._is_kept(entry) or (entry.has_manifest and entry not in self.deleted):
            return False
        consent = entry.kind == "DBaaSDatabase" and self.git.owners(entry)[0].annotations.get("delete-policy")
        return entry.kind in DATABASE_LOGIN_KINDS or consent == "delete"

    def _has_to_wait(self, owner: Entry) -> bool:
        tree = self.git.subtree(owner)
        if any(self._is_blocked(part) and not self.may_be_released(part) for part in tree):
            return True
        if self._is_kept(owner):
            return False
        kept = (part for part in tree if self._is_kept(part) and not self._is_deleted_with_owner(part))
        if any(kept) or any(part.other_namespace for part in tree):
            return True
        return any(self._remains(user) for part in tree for user in self.git.users(part) if user not in tree)
