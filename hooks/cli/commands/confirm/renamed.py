"""Finds what the approval of a renamed Component deletes: the objects of its old name that it does not take over."""

from hooks.cli.commands.confirm.field_changes import Action
from hooks.cli.commands.confirm.object_changes import ManifestChange
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.objects.component_lookup import require_component
from hooks.cli.objects.views import message_of
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import if_readable
from hooks.component.model.component import Component
from hooks.component.model.keys import entry_of
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.names import DROPPED
from hooks.component.model.resources import COMPONENT


async def find_left_behind(cluster: CommandClient, component: Component) -> list[ManifestChange]:
    """The message of the waiting Component names the old one, which its parent deletes after the hand-over."""
    taken = set(dig(component.raw, "status", "pendingChange", "added") or ())
    changes = []
    for name in (key for key in message_of(component.raw).objects if key[:2] == COMPONENT_KIND):
        live = await if_readable(cluster.get(COMPONENT, name.namespace, name.name))
        if live is None or dig(live, "metadata", "labels", DROPPED) is None:
            continue
        remarks = (f"is deleted with {name}, unless it moves to another Component",)
        for item in require_component(live).status.inventory:
            if entry_of(item.key) not in taken and not item.deletePolicy.keeps(deleting=True):
                changes.append(ManifestChange(item.key, Action.REMOVED, remarks=remarks))
    return changes
