"""Says what the deletion of a Component has done already, and what could delete the Component again."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from contextlib import suppress
from typing import NamedTuple

from hooks.cli.commands.undelete.component_secrets import find_lost_revisions
from hooks.cli.commands.undelete.component_status import status_before_deletion
from hooks.cli.commands.undelete.delete_hooks import started_delete_hooks
from hooks.cli.commands.undelete.replace_component import KUBERNETES_FINALIZERS
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.component_lookup import require_component
from hooks.cli.objects.inventory import source_of
from hooks.cli.objects.keys import is_schedule
from hooks.cli.objects.object_client import ObjectClient
from hooks.cli.objects.views import ObjectView
from hooks.cli.output.formatting import print_message
from hooks.common.advice import Tool
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import RequestFailed
from hooks.component.model.component import Component
from hooks.component.model.descriptions import default_kinds, may_hold_data
from hooks.component.model.kinds import RUN_KINDS, deletes_pvcs
from hooks.component.model.names import LOCAL
from hooks.component.model.status import Item, Phase

_GONE = "Deleted already, and created again"
_LOST = "Deleted already, and created again WITHOUT THEIR DATA, unless you restore it or a policy has kept it"
_MAYBE_LOST = "Deleted already, and created again, but without any data or volumes that were deleted with them"
_LEAVING = "Still being deleted, and created again afterwards"
_LOSING = (
    "Still being deleted, which cannot be cancelled. COPY THEIR DATA NOW, and do not stop the Pods that use them. "
    "Afterwards they are created again without it"
)
_UNDELETED = "Being deleted, and undeleted too if that is still possible"
_UNKNOWN = "Possibly deleted, and then created again without any data; they cannot be read from here"


class DeletionReport(NamedTuple):
    is_intact: bool
    """False if data is lost, or is about to be."""
    deleting: list[Key]
    """The dependents that are being deleted, and that can be undeleted unless their deletion ends first."""

    @property
    def data_at_risk(self) -> list[Key]:
        return [key for key in self.deleting if default_kinds()[key[:2]].data]


def can_undelete(objects: ObjectClient, key: Key) -> bool:
    return objects.supports(key) and not is_schedule(key)


async def report_deletion(objects: ObjectClient, old: ObjectView) -> DeletionReport:
    """Prints the consequences of the deletion so far."""
    component, reader = require_component(old.raw), CachedReader(objects)
    before = require_component(old.raw | {"status": status_before_deletion(component)})
    untouched = {item.key for item in component.status.inventory if item.is_needed}
    groups: dict[str, list[str]] = defaultdict(list)
    deleting = []
    for item in before.status.inventory:
        if item.is_needed and item.key not in untouched and item.phase is not Phase.COMPLETED:
            fate = await _fate_of(reader, component, item)
            groups[fate].append(str(item.key))
            if fate == _UNDELETED:
                deleting.append(item.key)
    groups["These delete hooks have started. They are stopped, but what they have done remains"] += (
        str(item.key) for item in started_delete_hooks(component)
    )
    groups["These revisions are no longer stored"] += map(str, await find_lost_revisions(objects.cluster, component))
    groups["The new Component gets these finalizers of other controllers"] += (
        name for name in component.foreign_finalizers if name not in KUBERNETES_FINALIZERS
    )
    for title, names in groups.items():
        _print_group(title, names)
    await _note_sources(reader, old)
    is_intact = not (groups[_LOST] or groups[_LOSING])
    return DeletionReport(is_intact, deleting)


async def report_late_losses(objects: ObjectClient, data_at_risk: Iterable[Key]) -> bool:
    """Names the dependents whose deletion has ended since the first report. Returns False if there are any."""
    lost = [str(key) for key in data_at_risk if await objects.get(key) is None]
    _print_group(_LOST, lost)
    return not lost


def _print_group(title: str, names: Sequence[str]) -> None:
    if title and names:
        print_message(f"{title}:")
        for name in names:
            print_message(f"  {name}")


async def _fate_of(reader: CachedReader, component: Component, item: Item) -> str:
    """Returns the title under which the dependent is listed, or an empty text if the deletion has not reached it."""
    if component.status.cluster in (None, LOCAL):
        with suppress(RequestFailed):
            return await _read_fate(reader, item)
    waiting = (other for other in component.status.inventory if other.phase is Phase.SCHEDULED_FOR_DELETION)
    return "" if any(other.key == item.key for other in waiting) else _UNKNOWN


async def _read_fate(reader: CachedReader, item: Item) -> str:
    key, description = item.key, default_kinds()[item.key[:2]]
    live = await reader.get(key)
    if live is None:
        never_written = item.phase is Phase.SCHEDULED_FOR_APPLICATION and item.lastAppliedAt is None
        if never_written or item.key[:2] in RUN_KINDS:
            return ""
        may_own_data = may_hold_data(item.key) and not description.external
        return _LOST if description.data else _MAYBE_LOST if may_own_data else _GONE
    if not dig(live, "metadata", "deletionTimestamp"):
        return ""
    has_data = description.data or deletes_pvcs(live, "whenDeleted")
    return _UNDELETED if can_undelete(reader.objects, key) else _LOSING if has_data else _LEAVING


async def _note_sources(reader: CachedReader, old: ObjectView) -> None:
    source = source_of(old)
    with suppress(RequestFailed):
        found = await reader.get(source) if source else {}
        if found is None or dig(found, "metadata", "deletionTimestamp"):
            print_message(
                f"The source {source} was deleted too. Nothing is applied until you apply or deploy it again."
            )
    applier = old.subject.applier
    if applier.tool not in (Tool.HAND, Tool.COMPONENT):
        print_message(f"If {old.key} is missing from {applier.manifests}, put it back, or it can be deleted again.")
