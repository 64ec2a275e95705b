"""Decides whether a create of an abandoned pass can still take effect (inventory §4.1).

A pass creates only objects that it did not find. So no create is on its way for an object that has existed without
interruption since a pass ended, once the writes of all earlier passes are over.
"""

from collections.abc import Iterable, Mapping
from datetime import datetime, timedelta

from hooks.common.kube_types.objects import Raw
from hooks.component.engine.observe.ownership import OwnerId, is_owned_by
from hooks.component.engine.read.digest import digest
from hooks.component.model.status import ExistingObjects, Item, Key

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
