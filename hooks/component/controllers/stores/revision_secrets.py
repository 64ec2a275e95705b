"""Writes and deletes the Secrets that have one revision each: those of the history, and the two of a gate.

A Secret is written before the status names it, and takes the first free number. If that status is lost, the next
revision overwrites the Secret. They have no owner reference, because after a restore a stale one would make Kubernetes
delete them.
"""

import asyncio
from collections.abc import Iterable
from itertools import count, islice
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.component.controllers.stores.random_key import RandomKey
from hooks.component.controllers.stores.releases import write_secret
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError, fail_if_stale, refused
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.sources.secrets import SECRET
from hooks.component.stored.release import MAX_SECRET_BYTES, digest_of, gate_secret_names
from hooks.component.stored.revision import DATA_KEY, SEALED_DATA_KEY, StoredRevision, pack_revision
from hooks.component.stored.sealing import revision_owner, seal
from hooks.kube.interface import ClusterClient

SECRET_TYPE = f"{SAP_OPERATOR_NAME}/revision"
_NUMBERS = range(1, 21)
"""A history has at most ten Secrets and a few surplus ones, each with the first number that was free."""


class RevisionSecrets(NamedTuple):
    client: ClusterClient
    key: RandomKey

    async def write(self, component: Component, name: str, revision: StoredRevision, *, is_sealed: bool) -> str:
        """Stores the revision in the Secret with this name, and returns its digest."""
        packed = await asyncio.to_thread(pack_revision, revision, component.redactor)
        if len(packed) > MAX_SECRET_BYTES:
            text = (
                f"its manifests take {len(packed) >> 10} KiB when compressed, but the limit is "
                f"{MAX_SECRET_BYTES >> 10} KiB: divide them among several Components"
            )
            raise FaultError(refused(text))
        if is_sealed:
            packed = seal(await self.key.require(), revision_owner(component), packed)
        found = await self.client.get(SECRET, component.namespace, name)
        if found and found.get("type") != SECRET_TYPE:
            raise FaultError(refused(f"a Secret of another type has the name {name}: rename that Secret"))
        parts = {SEALED_DATA_KEY if is_sealed else DATA_KEY: packed}
        fail_if_stale(await write_secret(self.client, component.namespace, name, SECRET_TYPE, parts, found))
        return digest_of(packed)

    async def find_secrets(self, component: Component, uid: str, names: Iterable[str]) -> dict[str, Raw]:
        """Returns the history's Secrets of an earlier Component by name: those named after its UID, and `names`."""
        candidates = sorted({*_possible_names(uid), *islice(names, len(_NUMBERS))})
        found = await run_concurrently(self._get_secret(component, name) for name in candidates)
        return {name: secret for name, secret in zip(candidates, found, strict=True) if secret}

    async def _get_secret(self, component: Component, name: str) -> Raw | None:
        found = await self.client.get(SECRET, component.namespace, name)
        return found if found and found.get("type") == SECRET_TYPE else None

    async def remove(self, component: Component, name: str) -> None:
        """Deletes a revision's Secret. A Secret of another type is kept, even if the status names it."""
        if found := await self._get_secret(component, name):
            fail_if_stale(await self.client.delete(SECRET, found))

    async def clear_history(self, component: Component) -> None:
        """Deletes all Secrets of the history, including those that a lost status would have named."""
        names = {*(entry.secret for entry in component.status.history if entry.secret), *_possible_names(component.uid)}
        await run_concurrently(self.remove(component, name) for name in sorted(names))

    async def clear_gate(self, component: Component) -> None:
        await run_concurrently(self.remove(component, name) for name in gate_secret_names(component.name))


def _possible_names(component_uid: str) -> list[str]:
    return [history_secret_name(component_uid, number) for number in _NUMBERS]


def next_secret_name(component: Component) -> str:
    used = {entry.secret for entry in component.status.history}
    return next(name for number in count(1) if (name := history_secret_name(component.uid, number)) not in used)


def free_gate_secret_name(component: Component) -> str:
    """Returns the Secret of the gate that does not have the revision which has passed last."""
    passed = component.gate.passed
    return next(name for name in gate_secret_names(component.name) if not (passed and passed.secret == name))


def history_secret_name(component_uid: str, number: int) -> str:
    return f"component-history-{component_uid}-{number}"
