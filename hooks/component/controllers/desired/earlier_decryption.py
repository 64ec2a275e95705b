"""Keeps an upgrade of the operator from changing objects only because it decrypts other files.

Earlier versions decrypted all files with every syntax, as the default syntax still does. An application may rely on the
result. So an operation that such a version has begun continues with that rule, and its objects are repaired as before.
The status names the objects that differ, and the next operation needs a confirmation.
"""

from collections.abc import Awaitable, Callable

from hooks.common.advice import Message
from hooks.common.text import list_first
from hooks.component.controllers.desired.damaged_text import was_applied
from hooks.component.controllers.desired.rendering import Desired
from hooks.component.engine.conversion.operation import has_decrypted_all_files
from hooks.component.engine.decide.release.operation import last_operation
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.confirmation import Confirmation
from hooks.component.model import remedies
from hooks.component.model.faults import FaultError, refused
from hooks.component.model.messages import explain, sentences
from hooks.component.model.status import Key
from hooks.component.render.sops import DECRYPT, stays_encrypted

RenderOperation = Callable[[bool], Awaitable[Desired]]
"""Renders with `RenderJob.decrypts_all_files`. The further renders of the pass use the value of the last call."""


async def keep_earlier_decryption(component: Component, render: RenderOperation) -> Desired:
    """Returns the render that the pass continues with. Raises FaultError if it needs a confirmation."""
    spec, last = component.spec, last_operation(component.status)
    if not (spec and spec.decryption and last and has_decrypted_all_files(last)):
        return await render(False)
    try:
        earlier = await render(True)
    except FaultError:
        return await render(False)
    continues = earlier.operation.revision == last.revision
    is_flux = spec.postBuild is not None and spec.postBuild.syntax == "Flux"
    if continues and not is_flux and not any(map(stays_encrypted, earlier.rendered.objects)):
        return earlier
    try:
        current = await render(False)
    except FaultError as error:
        if not continues:
            raise
        notice = sentences(
            "the next release will fail, because the operator now decrypts as Flux does", error.fault.text
        )
        return (await render(True))._replace(notice=notice)

    differing = [key for key in earlier.objects if _differs(key, earlier, current)]
    confirmation = Confirmation("decryption", [component.uid, *sorted(map(str, differing))])
    running = _find_running(component, differing, current)
    if not running or confirmation.is_given(component):
        return current
    question = _ask(component, running, confirmation, continues)
    if not continues:
        raise FaultError(refused(question))
    return (await render(True))._replace(notice=question)


def _differs(key: Key, earlier: Desired, current: Desired) -> bool:
    return key not in current.objects or current.objects[key].body != earlier.objects[key].body


def _find_running(component: Component, keys: list[Key], current: Desired) -> list[Key]:
    """Returns those of the objects that were applied, and not with their current manifests."""
    records = {item.key: item for item in component.status.inventory if item.is_needed and not item.is_unwritten}
    applied = (key for key in keys if key in records)
    return [key for key in applied if key not in current.objects or not was_applied(current.objects[key], records[key])]


def _ask(component: Component, keys: list[Key], confirmation: Confirmation, continues: bool) -> Message:
    effect = "they are kept as they are, and the next release will wait" if continues else "nothing is applied"
    cause = (
        f"The operator now decrypts as Flux does, and obeys the annotation {DECRYPT}. That would change "
        f"{list_first(list(map(str, keys)))}, so {effect}"
    )
    return explain(cause, confirmation.advise(component, remedies.CONFIRM_DECRYPTION))
