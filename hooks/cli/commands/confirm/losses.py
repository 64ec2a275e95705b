"""`Losses`: what a confirmation would destroy, and what the answer `keep` would leave in the cloud."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from hooks.aruba.model.catalog import Catalog
from hooks.aruba.schedules.model import SCHEDULE
from hooks.cli.objects.billable import is_billable
from hooks.cli.objects.facts import read_facts
from hooks.cli.objects.views import parse_cloud_object
from hooks.cli.previews.rendered import is_cloud_object
from hooks.common.advice import Message
from hooks.common.kube_types.confirmed_data import ConfirmedData, Identity, resource_entry
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig


class Listed(NamedTuple):
    """An object in one of the lists that the command shows."""

    identity: Identity
    detail: str = ""
    is_certain: bool = True
    kept_resource: str = ""
    """The ID of a backup that is kept, but may be lost with its source."""

    @property
    def entry(self) -> str:
        return resource_entry(self.kept_resource) if self.kept_resource else self.identity.entry

    def __str__(self) -> str:
        return f"{self.identity} ({self.detail})" if self.detail else str(self.identity)


class Losses(NamedTuple):
    lost: tuple[Listed, ...] = ()
    copies: tuple[Key, ...] = ()
    """The backups and snapshots that were deleted together with the data, and would otherwise ask again."""
    billed: tuple[Listed, ...] = ()
    """What the answer `keep` leaves in the cloud."""
    remaining: tuple[Listed, ...] = ()
    """Those of them that a confirmation leaves too."""
    obstacles: Message = Message()
    """Why the deletion would not start despite a confirmation."""
    notes: tuple[str, ...] = ()
    blocked: tuple[Key, ...] = ()
    """The cloud objects inside the deleted one whose own deletions are blocked."""

    @classmethod
    def join(cls, parts: Sequence[Losses]) -> Losses:
        return cls(
            lost=tuple(dict.fromkeys(item for part in parts for item in part.lost)),
            copies=tuple(dict.fromkeys(key for part in parts for key in part.copies)),
            billed=tuple(dict.fromkeys(item for part in parts for item in part.billed)),
            remaining=tuple(dict.fromkeys(item for part in parts for item in part.remaining)),
            obstacles=Message.join(part.obstacles for part in parts),
            notes=tuple(dict.fromkeys(note for part in parts for note in part.notes)),
            blocked=tuple(dict.fromkeys(key for part in parts for key in part.blocked)),
        )

    @property
    def confirmed_data(self) -> ConfirmedData:
        """The list to which the confirmation is limited. It has exactly what the command shows."""
        return ConfirmedData(frozenset(item.entry for item in self.lost))


def describe_resource(live: Raw, catalog: Catalog) -> str:
    """Returns facts such as the size, or an empty text if this is no cloud object with a resource."""
    kind = catalog.get(live["kind"]) if is_cloud_object(live) else None
    return ", ".join(read_facts(parse_cloud_object(kind, live)).texts) if kind and live.get("status") else ""


def list_billed(objects: Iterable[Raw], catalog: Catalog) -> tuple[Listed, ...]:
    """Returns those of the objects that cost money. A schedule does, because it goes on making copies."""
    billed = []
    for live in filter(is_cloud_object, objects):
        if live["kind"] == SCHEDULE.kind:
            billed.append(Listed(Identity.of(live), "it goes on making copies"))
        elif is_billable(live["kind"]) and (dig(live, "status", "resourceID") or not live.get("status")):
            billed.append(Listed(Identity.of(live), describe_resource(live, catalog)))
    return tuple(sorted(set(billed)))
