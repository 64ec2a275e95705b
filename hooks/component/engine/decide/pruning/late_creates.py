"""Decides whether a create of an abandoned pass can still take effect (inventory §4.1).

A pass creates only objects that it did not find. So no create is on its way for an object that has existed without
interruption since a pass ended, once the writes of all earlier passes are over.

`status.existingObjects` has a digest of the UIDs of all objects, and the time at which a pass first ended with exactly
these. If a pass finds the same UIDs at least `SETTLE_TIME` later, it marks the unneeded records as `settled`, and each
is removed as soon as its object is gone. This needs each update to name the UID of its object. Otherwise the API server
would treat a late update of a deleted object as a create.

All records of a deleted Component are marked as unneeded in its first pass, also if it must then wait for Components
that depend on it. So the time passes only once, however many delete waves it has, and however long a chain of
Components is.
"""

from collections.abc import Iterable, Mapping
from datetime import datetime, timedelta

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.model.digest import digest
from hooks.component.model.owners import OwnerId, is_owned_by
from hooks.component.model.status import ExistingObjects, Item

SETTLE_TIME = timedelta(seconds=3)
"""The longest time in which a write of an abandoned pass can take effect."""
_DIGEST_LENGTH = 32


def find_owned(inventory: Iterable[Item], live: Mapping[Key, Raw], owner: OwnerId) -> dict[Key, str]:
    """Returns the UID of each recorded object that exists and has the owner's label."""
    found = ((item.key, live.get(item.key)) for item in inventory)
    return {key: obj["metadata"].get("uid", "") for key, obj in found if obj and is_owned_by(obj, owner)}


def note_existing(stored: ExistingObjects | None, owned: Mapping[Key, str], now: datetime) -> ExistingObjects:
    """Returns `status.existingObjects` at the end of a pass. Its time changes only together with the objects."""
    current = digest(sorted(owned.values()))[:_DIGEST_LENGTH]
    return stored if stored and stored.digest == current else ExistingObjects(digest=current, since=now)


def find_settled(stored: ExistingObjects | None, owned: Mapping[Key, str], now: datetime) -> frozenset[Key]:
    """Returns the objects for which no create can be on its way. `now` is the time before they were read."""
    is_settled = (
        stored is not None and note_existing(stored, owned, now) == stored and now >= stored.since + SETTLE_TIME
    )
    return frozenset(owned if is_settled else ())
