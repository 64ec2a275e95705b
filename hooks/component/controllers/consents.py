"""Removes the answers of people from the annotations when they have done their work."""

from contextlib import suppress

from hooks.common.kube_types.confirmed_data import is_list
from hooks.common.kube_types.results import KubeFailure, RequestFailed, Stale
from hooks.component.controllers.ports import Ports
from hooks.component.engine.decide.pruning.keep_or_delete import token_subject
from hooks.component.engine.report.outcome import Outcome
from hooks.component.model.component import Component
from hooks.component.model.confirmation import confirmed_tokens
from hooks.component.model.gate import is_used, read_approval
from hooks.component.model.names import APPROVE, CONFIRM
from hooks.component.model.resources import COMPONENT


async def withdraw_consents(component: Component, outcome: Outcome, ports: Ports) -> None:
    """Removes the tokens of the objects that this pass needs again.

    A token names only the object, so the next commit that removes the object would otherwise delete it without asking.
    Only this pass sees that change, so a failure ends it before its status is stored.
    """
    dropped = {item.key for item in component.status.inventory if not item.is_needed}
    inventory = outcome.changes.inventory or ()
    returned = {token_subject(item.key) for item in inventory if item.is_needed and item.key in dropped}
    tokens = confirmed_tokens(component)
    remaining = [token for token in tokens if token.removeprefix("keep:").rpartition("@")[0] not in returned]
    if remaining == tokens:
        return
    has_consent = not all(map(is_list, remaining))
    await _annotate(component, CONFIRM, ",".join(remaining) if has_consent else None, ports)


async def remove_used_approval(component: Component, outcome: Outcome, ports: Ports) -> None:
    """Removes the annotation once the stored status has its record, and its release has begun.

    It would otherwise be a part of each export, and only approvers could apply that.
    """
    status, approval = component.status, read_approval(component.raw)
    if not (approval.words and status.approvals and is_used(status.approvals[-1])) or approval.is_ignored:
        return
    gates = [gate for gate in (status.gate, outcome.changes.gate) if gate]
    is_waiting = any(gate.waiting or gate.loosening for gate in gates)
    operation = outcome.changes.operation or status.operation
    has_begun = operation is not None and operation.revision >= (status.approvals[-1].revision or 0)
    if has_begun and not is_waiting:
        with suppress(RequestFailed):  # the next pass tries again
            await _annotate(component, APPROVE, None, ports)


async def _annotate(component: Component, name: str, value: str | None, ports: Ports) -> None:
    metadata = {"annotations": {name: value}, "resourceVersion": component.raw["metadata"]["resourceVersion"]}
    if isinstance(await ports.client.patch(COMPONENT, component.raw, {"metadata": metadata}), Stale):
        raise RequestFailed(KubeFailure("the Component has changed during the pass"))
