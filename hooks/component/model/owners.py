"""Reads from the label and the annotation of an object which Component owns it."""

from base64 import b32encode
from hashlib import sha256
from typing import Any, NamedTuple

from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import one_line
from hooks.component.model.names import OWNER_ID, ROOT


class OwnerId(NamedTuple):
    """Identifies a Component among those of all clusters."""

    text: str
    """The readable form for the annotation: `<uid of kube-system>/<namespace>/<name>`."""
    label: str
    """The hashed form, because a label value has at most 63 characters."""
    former_label: str = ""
    """That of the same Component in the cluster from which it was restored."""

    @property
    def cluster(self) -> str:
        return self.text.split("/")[0]

    @property
    def namespace(self) -> str:
        """The Component's own Namespace."""
        return self.text.split("/")[1]

    @property
    def metadata(self) -> Raw:
        """The label and the annotation that an object of this Component has."""
        return {"labels": {OWNER_ID: self.label}, "annotations": {OWNER_ID: self.text}}


def owner_id(cluster_id: str, namespace: str, name: str) -> OwnerId:
    """Returns the ID of a Component. `cluster_id` is the UID of the Namespace kube-system where the Component is."""
    text = f"{cluster_id}/{namespace}/{name}"
    return OwnerId(text, b32encode(sha256(text.encode()).digest()).decode().rstrip("=").lower())


def is_root(live: Raw) -> bool:
    """Says whether the manifest of this Component is applied from below."""
    return dig(live, "metadata", "labels", ROOT) is not None


def is_owned_by(live: Raw, owner: OwnerId) -> bool:
    """Says whether the live object has the owner's label."""
    return bool(_owner_value(live, "labels") == owner.label)


def has_owner(live: Raw) -> bool:
    """Says whether the live object has the label of any owner."""
    return bool(_owner_value(live, "labels"))


def have_same_owner(live: Raw, other: Raw) -> bool:
    return bool(_owner_value(live, "labels") == _owner_value(other, "labels"))


def is_foreign(live: Raw, owner: OwnerId) -> bool:
    """Says whether the live object has the label of another owner."""
    return has_owner(live) and not is_owned_by(live, owner)


def is_released_by_other(live: Raw, owner: OwnerId) -> bool:
    """Says whether another Component has given the object up. That removes the label, and leaves the annotation."""
    return not has_owner(live) and _owner_value(live, "annotations") not in (None, owner.text)


def is_of_other_cluster(live: Raw, owner: OwnerId) -> bool:
    """Says whether the object belongs to the Component of the same name in another cluster, as after a restore."""
    return is_foreign(live, owner) and owner_of(live).partition("/")[2] == owner.text.partition("/")[2]


def owner_of(live: Raw) -> str:
    """Returns the readable ID of the object's owner, or else the hashed one."""
    return one_line(str(_owner_value(live, "annotations") or _owner_value(live, "labels")))


def has_former_label(live: Raw, owner: OwnerId) -> bool:
    """Says whether the object was the Component's own in the cluster from which it was restored."""
    return bool(owner.former_label) and _owner_value(live, "labels") == owner.former_label


def _owner_value(live: Raw, part: str) -> Any:
    return (live["metadata"].get(part) or {}).get(OWNER_ID)
