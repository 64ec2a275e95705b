"""The content of the user's repository at one commit."""

from __future__ import annotations

from enum import StrEnum
from typing import NamedTuple

ROOT = "app"
"""The name of the topmost Component, and of its GitRepository."""
PVC = "PersistentVolumeClaim"
CLOUD_DATA_KINDS = ("BlockStorage", "DBaaS", "DBaaSDatabase", "Backup", "DBaaSBackup")
DATA_KINDS = (PVC, *CLOUD_DATA_KINDS)
NETWORK_KINDS = ("VPC", "Subnet", "SecurityGroup", "SecurityRule", "ElasticIP")
CLOUD_KINDS = (*CLOUD_DATA_KINDS, *NETWORK_KINDS, "Project", "CloudServer", "BackupSchedule")
KINDS = (*CLOUD_KINDS, PVC, "ConfigMap", "Deployment", "StatefulSet", "Component")


class Policy(StrEnum):
    NONE = ""
    ORPHAN = "orphan"
    CLOUD_ORPHAN = "cloud-orphan"
    PROTECTED = "protected"
    DELETE = "delete"
    """A written delete policy: an annotation, or the field of a Component."""
    ALLOW_DELETE = "allow-delete"
    AUTOMATIC = "automatic"
    CONFIRM_DATA = "confirm-data"
    CONFIRM_DELETION = "confirm-deletion"


class Option(StrEnum):
    NONE = ""
    BROKEN = "broken"
    """A Deployment or an ElasticIP that never becomes ready."""
    DELETES_CLAIMS = "deletes-claims"
    """A StatefulSet with `whenDeleted: Delete`."""
    BOOTABLE = "bootable"
    ADOPTED = "adopted"
    """A Project that somebody has made in the console."""


class Entry(NamedTuple):
    """One manifest. `owner` is the Component in whose folder it is, and `needs` names the objects that it refers to."""

    kind: str
    owner: str
    needs: tuple[str, ...] = ()
    policy: Policy = Policy.NONE
    option: Option = Option.NONE
    version: int = 0
    moved_from: str = ""


Repository = dict[str, Entry]
"""The manifests by the names of their objects. A name is unique among all kinds."""


def key_of(kind: str, name: str) -> str:
    """Returns the name of an object as the commands print it."""
    return f"{kind} default/{name}"


def kind_of(key: str) -> str:
    return key.partition(" ")[0]


def name_of(key: str) -> str:
    return key.rpartition("/")[2]


def with_contents(repository: Repository, names: set[str]) -> set[str]:
    """Returns the names with all that is inside these Components, at any depth."""
    found = names | {name for name, entry in repository.items() if entry.owner in names}
    return names if found == names else with_contents(repository, found)


def with_dependents(repository: Repository, names: set[str]) -> set[str]:
    """Returns the names with their contents, and with all that refers to any of them."""
    found = with_contents(repository, names)
    found = found | {name for name, entry in repository.items() if not found.isdisjoint(entry.needs)}
    return names if found == names else with_dependents(repository, found)


def without(repository: Repository, names: set[str]) -> Repository:
    return {name: entry for name, entry in repository.items() if name not in names}


def describe_entry(name: str, entry: Entry) -> str:
    details = [*entry.needs, entry.policy, entry.option]
    if entry.version:
        details.append(f"v{entry.version}")
    if entry.moved_from:
        details.append(f"from {entry.moved_from}")
    text = ", ".join(filter(None, details))
    return f"{entry.owner}/{name}({text})" if text else f"{entry.owner}/{name}"
