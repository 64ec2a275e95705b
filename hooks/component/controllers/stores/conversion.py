"""Reads what earlier releases have stored with the operator's key: separate Helm hooks, and the index of a history."""

import json
import zlib
from collections.abc import Iterable

from hooks.common.kube_types.objects import Raw
from hooks.component.controllers.stores.random_key import RandomKey
from hooks.component.engine.conversion.hooks_secret import HooksSecret
from hooks.component.engine.decide.rollback.history import add_revision
from hooks.component.model.component import Component
from hooks.component.model.revisions import valid_entries
from hooks.component.model.status import Revision
from hooks.component.stored.release import RECORD_KEY, digest_of, read_by_digest, read_part
from hooks.component.stored.sealing import release_owner, unseal


async def read_separate_hooks(
    component: Component, release_secret: Raw | None, digest: str, key: RandomKey
) -> list[Raw] | None:
    """Returns the Helm hooks that `operation.storedHooks` names, or None if they are missing or were changed."""
    packed = read_by_digest(release_secret, digest)
    if sealed := read_part(release_secret, f"sealed-{digest}"):
        opened = unseal(await key.read(), release_owner(component), sealed)
        packed = opened if opened and digest_of(opened) == digest else packed
    packed = packed or read_by_digest(await HooksSecret(key.client, component).read(), digest)
    hooks = json.loads(zlib.decompress(packed)) if packed else None
    component.redactor.learn(hooks)
    return hooks


def read_history_names(release_secret: Raw | None) -> dict[str, str]:
    """Returns the Secret of each revision by its number, in the order of their use. The record must be readable."""
    names = json.loads(read_part(release_secret, RECORD_KEY)).get("history")
    return {number: str(name) for number, name in names.items()} if isinstance(names, dict) else {}


async def read_index(
    component: Component, secrets: Iterable[Raw], release_secret: Raw | None, key: RandomKey
) -> list[Revision]:
    """Returns the newest history that is sealed in these Secrets. It may be empty.

    A rollback has changed the order without writing an index. A revision that the record lacks is the newest.
    """
    owner, secret_key = f"history of {release_owner(component)}", await key.read()
    opened = (unseal(secret_key, owner, read_part(secret, "sealed-index")) for secret in secrets)
    indexes = (json.loads(zlib.decompress(packed)) for packed in opened if packed)
    newest: list[Raw] = max(indexes, key=lambda index: index[-1]["revision"], default=[])
    index = [Revision.model_validate(entry) for entry in newest]
    entries = valid_entries(add_revision(index[:-1], index[-1])) if index else []
    positions = {number: position for position, number in enumerate(read_history_names(release_secret))}
    return sorted(entries, key=lambda entry: positions.get(str(entry.revision), len(positions)))
