"""Continues an operation that has decrypted all files with that rule, until the next release.

Its objects then stay Ready, and are repaired from the same manifests. The question in `ciphertext` cannot do that: it
stops a Component, and it needs a live object, so it would let a deleted ConfigMap return with ciphertext.
"""

from collections.abc import Awaitable, Callable
from contextlib import suppress

from hooks.component.controllers.desired.damaged_text import is_record_of
from hooks.component.controllers.desired.revision import Desired
from hooks.component.engine.decide.release.operation import last_operation
from hooks.component.model.component import Component
from hooks.component.model.conversion.operation import has_decrypted_all_files
from hooks.component.model.faults import FaultError

RenderOperation = Callable[[bool], Awaitable[Desired]]
"""Renders with `RenderJob.decrypts_all_files`. The further renders of the pass use the value of the last call."""


async def keep_earlier_decryption(component: Component, render: RenderOperation) -> Desired:
    """Returns the render that the pass continues with. The earlier rule may only repeat what has been written."""
    last = last_operation(component.status)
    if component.spec and component.spec.decryption and last and has_decrypted_all_files(last):
        with suppress(FaultError):
            earlier = await render(True)
            if earlier.operation.revision == last.revision and _is_recorded(component, earlier):
                return earlier
    return await render(False)


def _is_recorded(component: Component, desired: Desired) -> bool:
    records = (item for item in component.status.inventory if item.key in desired.objects)
    return all(is_record_of(desired.objects[item.key], item) for item in records if item.lastAppliedAt)
