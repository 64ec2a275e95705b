"""Names the keys of Secrets that a rollback returns to an older value, because any of them may be a password.

The keys are recorded when the rollback begins, since it replaces the manifests that they are compared with. The message
names those whose live Secret has the older value, which leaves out the passwords that the cloud still uses.
"""

from collections import defaultdict
from contextlib import suppress

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dict_at
from hooks.common.kube_types.results import RequestFailed
from hooks.common.kube_types.secrets import unwrap_base64
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.ports import PassContext
from hooks.component.controllers.rollback.passwords import keep_passwords
from hooks.component.engine.decide.handover.takers import without_hash
from hooks.component.model import kinds
from hooks.component.model.status import Operation, OperationStage
from hooks.component.sources.secrets import SECRET
from hooks.component.stored.revision import StoredRevision

MAX_KEYS = 50


async def with_older_keys(context: PassContext, operation: Operation, revision: StoredRevision) -> Operation:
    """Records the keys in a rollback that begins. `revision` already has the current passwords."""
    rollback = operation.rollback
    if rollback is None or rollback.olderKeys is not None or operation.stage is not OperationStage.PRE_HOOKS:
        return operation
    applied = await context.ports.releases.read_target(context.component, context.release)
    if applied is None:
        return operation
    newer = await keep_passwords(context, applied)
    keys = tuple(find_older_keys(revision, newer)[: MAX_KEYS + 1])
    return operation.model_copy(update={"rollback": rollback.model_copy(update={"olderKeys": keys})})


def find_older_keys(revision: StoredRevision, newer: StoredRevision) -> list[str]:
    """Returns the keys that both have with different values. A Secret with a generated name may have another hash."""
    current = _read_secrets(newer)
    by_stem = {without_hash(key): data for key, data in current.items()}
    by_stem.pop(None, None)
    found = []
    for key, data in sorted(_read_secrets(revision).items()):
        other = current.get(key) or by_stem.get(without_hash(key), {})
        found += [
            f"{key.namespace}/{key.name}/{name}" for name in sorted(data) if other.get(name, data[name]) != data[name]
        ]
    return found


async def describe_older_keys(operation: Operation, revision: StoredRevision, target: TargetCluster) -> str:
    recorded = (operation.rollback and operation.rollback.olderKeys) or ()
    names_by_secret = defaultdict(list)
    for entry in recorded[:MAX_KEYS]:
        namespace, secret, name = entry.split("/", 2)
        names_by_secret[Key(*kinds.SECRET, namespace, secret)].append(name)
    wanted = _read_secrets(revision) if recorded else {}
    parts = []
    for key, names in names_by_secret.items():
        data = {}
        with suppress(RequestFailed):
            data = _read_data(await target.client.get(SECRET, key.namespace, key.name) or {})
        if older := [name for name in names if name in data and data[name] == wanted.get(key, {}).get(name)]:
            parts.append(f"{', '.join(older)} in {key}")
    if not parts:
        return ""
    more = "; and more" if len(recorded) > MAX_KEYS else ""
    return f"These keys return to an older value: {'; '.join(parts)}{more}"


def _read_secrets(manifests: StoredRevision) -> dict[Key, dict[str, str]]:
    return {key: _read_data(body) for key, body in manifests.bodies(()).items() if key[:2] == kinds.SECRET}


def _read_data(secret: Raw) -> dict[str, str]:
    return {name: unwrap_base64(text or "") for name, text in dict_at(secret, "data").items()}
