"""Asks before SOPS ciphertext replaces plain text in a running object.

A whole encrypted file can be meant for another program, so the render lets it pass. But an application that has had the
plain text cannot use it. The comparison is with the live object, so it does not matter why the file is no longer
decrypted: because of the spec, an annotation, a rollback or a new version of the operator.
"""

from collections.abc import Iterator

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.text import list_first
from hooks.component.controllers.desired.damaged_text import was_applied
from hooks.component.controllers.desired.revision import Desired
from hooks.component.engine.decide.fields.ignored_fields import with_live_values
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model import remedies
from hooks.component.model.component import Component
from hooks.component.model.confirmation import Confirmation
from hooks.component.model.faults import FaultError, refused
from hooks.component.model.messages import explain
from hooks.component.model.status import OperationStage
from hooks.component.render.generated.fields import GENERATED_SUFFIX, decoded_fields
from hooks.component.render.sops.ciphertext_check import find_encrypted_fields
from hooks.kube.interface import ClusterClient


async def check_ciphertext(component: Component, desired: Desired, client: ClusterClient) -> None:
    """Raises the question as `FaultError`. At rest, it needs no request."""
    state: dict[str, object] = {}
    for dependent in _find_unapplied(component, desired):
        if not find_encrypted_fields(dependent.body):
            continue
        live = await _read_running(component, dependent, client)
        if live and _replaces_plain_text(with_live_values(dependent, live).body, live):
            meta = live["metadata"]
            version = meta.get("generation") or meta["resourceVersion"]
            state[str(Key.of(live))] = meta["uid"], version, dependent.digest.partition("@")[0]
    confirmation = Confirmation("decryption", state)
    if not state or confirmation.is_given(component):
        return
    cause = f"Text that is encrypted with SOPS would replace plain text in {list_first(sorted(state))}"
    keep = component.advisor.for_component(remedies.KEEP_DECRYPTING)
    confirm = confirmation.advise(component, remedies.CONFIRM_DECRYPTION)
    raise FaultError(refused(explain(f"{cause}, so nothing is applied", keep, confirm)))


def _find_unapplied(component: Component, desired: Desired) -> Iterator[Dependent]:
    records = {item.key: item for item in component.status.inventory}
    for obj in desired.objects.values():
        if not (obj.unmanaged or obj.create_only or was_applied(obj, records.get(obj.key))):
            yield obj
    if desired.operation.stage is not OperationStage.DONE:
        yield from desired.running_hooks.values()


async def _read_running(component: Component, dependent: Dependent, client: ClusterClient) -> Raw | None:
    """Reads the object, or else the one that it succeeds. A generator of kustomize gives new content a new name."""
    key = dependent.key
    resource = (await client.resources()).find_any_version(key.group, key.kind, dependent.version)
    if resource is None:
        return None
    needed = (item.key for item in component.status.inventory if item.is_needed)
    predecessors = (other for other in needed if other != key and _without_hash(other) == _without_hash(key))
    for candidate in (key, *predecessors):
        if live := await client.get(resource, candidate.namespace, candidate.name):
            return live
    return None


def _without_hash(key: Key) -> Key:
    return key._replace(name=GENERATED_SUFFIX.sub("", key.name))


def _replaces_plain_text(manifest: Raw, live: Raw) -> bool:
    plain = decoded_fields(live).keys() - find_encrypted_fields(live)
    return not plain.isdisjoint(find_encrypted_fields(manifest))
