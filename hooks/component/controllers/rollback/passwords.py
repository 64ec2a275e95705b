"""Reads the current passwords for a rollback, which `engine.decide.rollback.passwords` puts into the revision."""

import asyncio
from functools import reduce

from hooks.common.text import list_first
from hooks.component.controllers.desired.inputs import Inputs, load_secrets
from hooks.component.controllers.desired.secret_inputs import read_secret_values
from hooks.component.controllers.ports import PassContext
from hooks.component.engine.decide.rollback.passwords import Passwords, select_passwords, with_current_passwords
from hooks.component.model.digest import digest
from hooks.component.model.faults import FaultError
from hooks.component.stored.revision import StoredRevision


async def keep_passwords(context: PassContext, stored: StoredRevision) -> StoredRevision:
    """Returns the revision with the current passwords. While their Secret is missing, the applied ones count."""
    component, release, _, ports = context
    try:
        values = await read_secret_values(component, await load_secrets(component, ports))
    except FaultError:
        values = None
    if values == {}:
        return stored
    applied = await ports.releases.read_target(component, release) or stored

    def update() -> StoredRevision:
        current = dict(applied.passwords or {}) if values is None else select_passwords(values, applied.objects)
        current |= {name: values[name] for name in stored.passwords or () if values and name in values}
        passwords = Passwords(stored.passwords, current, set((values or {}).values()))
        objects = with_current_passwords(stored.objects, stored.secret_fields, passwords, applied.objects)
        return stored._replace(objects=objects, passwords=current)

    return await asyncio.to_thread(update)


async def with_applied_passwords(context: PassContext, inputs: Inputs) -> Inputs | None:
    """Returns the inputs as they were before their passwords were changed, or None if none was changed."""
    component, release, _, ports = context
    target = component.status.release.target if component.status.release else None
    applied = await ports.releases.read_target(component, release)
    secrets = inputs.secrets
    changed = Passwords(applied.passwords if applied else None, await read_secret_values(component, secrets)).changed
    if not changed:
        return None

    def restore(text: str) -> str:
        return reduce(lambda result, pair: result.replace(pair[1], pair[0]), changed, text)

    values = tuple(
        (origin, restore(content.decode(errors="replace")).encode() if origin in secrets.secret_origins else content)
        for origin, content in secrets.values
    )
    variables = secrets.variables | {name: restore(secrets.variables[name]) for name in secrets.secret_variables}
    other_digest = digest([inputs.digest, target])  # the cache of renders knows inputs by their digest
    return inputs._replace(secrets=secrets._replace(values=values, variables=variables), digest=other_digest)


def describe_kept_passwords(stored: StoredRevision, updated: StoredRevision) -> str:
    pairs = zip(stored.objects, updated.objects, strict=True)
    names = [f"{old['kind']} {old['metadata'].get('name')}" for old, new in pairs if old != new]
    return f"The current passwords from the Secrets in the spec are kept in {list_first(names)}" if names else ""
