"""What the user has in Git, and the requests with which a deployment tool applies a commit."""

from __future__ import annotations

from collections.abc import Iterator
from copy import deepcopy
from dataclasses import dataclass, field
from typing import NamedTuple

from tests.support.manifests import cloud_object, ref
from tests.support.types import Object

PREFIX = "arubacloud.com/"  # of the Aruba operator's annotations
KINDS_INSIDE_SERVICE = ("DBaaSDatabase", "KMSKey", "KMIP")
"""The data inside a DBaaS or KMS."""
DATABASE_LOGIN_KINDS = ("DBaaSUser", "DBaaSGrant")
DATA_KINDS = (
    *("BlockStorage", "Snapshot", "Backup", "ElasticIP", "DBaaS", "DBaaSBackup", "KaaS", "ContainerRegistry", "KMS"),
    *KINDS_INSIDE_SERVICE,
)
TENANT = "ARU-000001"
NAMED_IN_SPEC = ("DBaaSDatabase", *DATABASE_LOGIN_KINDS)  # the spec gives their cloud name


@dataclass(eq=False)
class Entry:
    """One cloud resource and its manifest. The `role` identifies the entry through all renames."""

    role: str
    kind: str
    name: str
    cloud_name: str
    owner: str | None = None
    spec: Object = field(default_factory=dict)
    references: dict[str, str] = field(default_factory=dict)
    """The role that each reference field of the manifest names."""
    uses: tuple[str, ...] = ()
    """The roles that it needs, other than its owners."""
    annotations: dict[str, str] = field(default_factory=dict)
    """The names have no prefix."""
    former_name: str | None = None
    """The name that references to this entry still use after a rename."""
    adopted: bool = False
    has_manifest: bool = True
    """False for a resource that was made in the console and has no object."""
    other_namespace: str | None = None
    """Set for the object of another team, which the user cannot delete."""

    @property
    def is_kept_as_adopted(self) -> bool:
        return self.adopted and self.annotations.get("delete-policy") != "delete"

    def __str__(self) -> str:
        return f"{self.kind} {self.name}"


class Change(NamedTuple):
    """One request of a commit. It creates an object without `before`, and deletes it without `after`."""

    before: Object | None
    after: Object | None


@dataclass
class Repository:
    entries: dict[str, Entry]
    namespace: str = "shop"
    namespace_annotations: dict[str, str] = field(default_factory=dict)
    unpruned: list[Object] = field(default_factory=list)
    """Objects that were renamed in Git, and that the user has not deleted yet."""

    def __iter__(self) -> Iterator[Entry]:
        return iter(self.entries.values())

    def managed(self) -> list[Entry]:
        """Returns the entries that have a manifest. An owner comes before what belongs to it."""
        return [entry for entry in self if entry.has_manifest]

    def owners(self, entry: Entry) -> list[Entry]:
        """Returns the owner, its owner, and so on up to the Project."""
        return [self.entries[entry.owner], *self.owners(self.entries[entry.owner])] if entry.owner else []

    def subtree(self, entry: Entry) -> list[Entry]:
        return [other for other in self if other is entry or entry in self.owners(other)]

    def users(self, entry: Entry) -> list[Entry]:
        return [other for other in self if entry.role in other.uses]

    def policy(self, entry: Entry, name: str) -> str | None:
        """Returns the annotation of the object, or else that of its Namespace."""
        inherits = entry.has_manifest and not entry.other_namespace
        return entry.annotations.get(name, self.namespace_annotations.get(name) if inherits else None)

    def manifest(self, entry: Entry) -> Object:
        targets = {name: self.entries[role] for name, role in entry.references.items()}
        references = {name: ref(target.former_name or target.name, self.namespace) for name, target in targets.items()}
        namespace = entry.other_namespace or self.namespace
        return cloud_object(entry.kind, entry.name, deepcopy(entry.spec) | references, namespace, **entry.annotations)

    def manifests(self) -> list[Object]:
        return [self.manifest(entry) for entry in self.managed()]

    def changes_since(self, earlier: list[Object]) -> list[Change]:
        before, after = ({identity(item): item for item in items} for items in (earlier, self.manifests()))
        changes = (Change(before.get(key), after.get(key)) for key in before | after)
        return [change for change in changes if change.before != change.after]


def identity(item: Object) -> tuple[str, str, str]:
    """Returns the kind, the name and the Namespace."""
    return item["kind"], item["metadata"]["name"], item["metadata"]["namespace"]
