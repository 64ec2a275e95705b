"""Reads the current passwords for the running revision. `engine.decide.gate.passwords` puts them in."""

import asyncio
from collections.abc import Sequence

from hooks.common.kube_types.objects import Raw
from hooks.component.controllers.desired.inputs import Inputs
from hooks.component.controllers.desired.secret_inputs import digest_besides_passwords, read_secret_values
from hooks.component.engine.decide.gate.passwords import rotate_passwords
from hooks.component.engine.decide.rollback.passwords import Passwords
from hooks.component.model.component import Component
from hooks.component.stored.revision import StoredRevision


async def lacks_only_passwords(component: Component, inputs: Inputs, revision: StoredRevision) -> bool:
    """Says whether the Secrets of the spec have changed in nothing but the passwords of this revision."""
    current = await digest_besides_passwords(component, inputs.secrets, revision.passwords or ())
    return revision.besides_passwords == current


async def with_current_secrets(
    component: Component, inputs: Inputs, running: StoredRevision, waiting: Sequence[Raw]
) -> StoredRevision | None:
    """Returns the revision with all that the Secrets of the spec have now, or None if it cannot get that.

    A password that has changed together with anything else, such as a host, may belong to the waiting release.
    """
    earlier, fields = running.passwords, running.secret_fields
    if not earlier or fields is None or not await lacks_only_passwords(component, inputs, running):
        return None
    values = await read_secret_values(component, inputs.secrets)
    if not earlier.keys() <= values.keys():
        return None
    passwords = Passwords(earlier, {name: values[name] for name in earlier}, set(values.values()))
    if not passwords.changed:
        return running
    objects = await asyncio.to_thread(rotate_passwords, running.objects, fields, passwords, waiting)
    return None if objects is None else running._replace(objects=objects, passwords=passwords.current)
