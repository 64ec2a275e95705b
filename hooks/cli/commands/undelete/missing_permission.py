"""Keeps the deletion of a Component paused for a user who may not replace it, and says how to go on."""

import re

from hooks.aruba.model.annotations import MODE
from hooks.cli.commands.undelete import remedies
from hooks.cli.commands.undelete.component_report import DeletionReport, report_deletion
from hooks.cli.commands.undelete.delete_hooks import stop_delete_hooks
from hooks.cli.commands.undelete.pause_deletion import hold_deletions, too_late_message
from hooks.cli.commands.undelete.replace_component import StatusRefusedError, pause
from hooks.cli.commands.undelete.requests import RefusedError
from hooks.cli.connection.user_name import read_user_name
from hooks.cli.objects.component_lookup import require_component
from hooks.cli.objects.keys import is_component
from hooks.cli.objects.object_client import CommandError, ObjectClient
from hooks.cli.objects.views import ObjectView
from hooks.cli.output.formatting import print_message
from hooks.common.advice import Advice
from hooks.common.kube_types.keys import Key
from hooks.common.text import capitalize

_REVOKE = "The permission also allows changes of the recorded approvals, so it should be revoked afterwards"


class DeletionPauser:
    """Stops what the deletion of a paused Component has started, because that would continue without the Component."""

    def __init__(self, objects: ObjectClient) -> None:
        self._objects = objects
        self.components: dict[Key, ObjectView] = {}
        """The paused Components, parents first."""

    async def pause_below(self, component: ObjectView, report: DeletionReport) -> None:
        """One failure must not keep the other dependents from being paused, so it is only printed."""
        self.components[component.key] = component
        for key in report.deleting:
            try:
                await self._pause_dependent(key)
            except CommandError as error:
                print_message(error.message.with_cause(f"THE DELETION OF {key} MAY CONTINUE: {error.message.cause}"))
        try:
            await stop_delete_hooks(self._objects, require_component(component.raw))
        except CommandError as error:
            print_message(error.message.with_cause(f"A DELETE HOOK MAY CONTINUE: {error.message.cause}"))

    async def _pause_dependent(self, key: Key) -> None:
        live = await self._objects.get(key)
        if live is None or not live.deleting or key in self.components:
            return
        if not is_component(key):
            await self._hold_cloud_object(live)
        elif child := await pause(self._objects, live):
            print_message(f"The deletion of {key} is paused too.")
            await self.pause_below(child, await report_deletion(self._objects, child))
        else:
            print_message(f"Too late for {key}: its deletion has finished.")

    async def _hold_cloud_object(self, obj: ObjectView) -> None:
        on_hold, too_late = await hold_deletions(self._objects, obj)
        for held in on_hold:
            print_message(f"The deletion of {held.key} is paused while it has the annotation {MODE}: observe.")
        for key in too_late:
            print_message(capitalize(too_late_message(key)))


async def advise_after_refusal(objects: ObjectClient, error: RefusedError, paused: list[ObjectView]) -> CommandError:
    """Returns the error with both ways to go on. The refusal of an access policy has its own grant."""
    result = error.followed_by("The deletion is paused. Run the command again when you have that permission")
    advice = [remedies.CONTINUE_DELETION.advise(component.subject) for component in paused]
    if isinstance(error, StatusRefusedError) and (user := await read_user_name(objects.cluster)):
        result = result.followed_by(_REVOKE)
        advice.append(_advise_grant(user, paused))
    return CommandError(result.message, *advice)


def _advise_grant(user: str, paused: list[ObjectView]) -> Advice:
    """The role covers the first Component and its children in the same Namespace, which the next run undeletes too."""
    top = paused[0]
    names = tuple(f"--resource-name={obj.key.name}" for obj in paused if obj.key.namespace == top.key.namespace)
    role = "-".join(("undelete", top.key.name, "by", *re.findall("[A-Za-z0-9]+", user)))
    return remedies.GRANT_STATUS.advise(top.subject, role=role, names=names, user=user)
