"""Withdraws the answer to a pruning when the manifests have the object again.

The answer names only the object. If it stayed, the next commit that removes the object would delete it without asking.
"""

from hooks.common.kube_types.confirmed_data import is_list
from hooks.common.kube_types.results import KubeFailure, RequestFailed, Stale
from hooks.component.controllers.ports import Ports
from hooks.component.engine.decide.pruning.keep_or_delete import token_subject
from hooks.component.engine.report.outcome import Outcome
from hooks.component.model.component import Component
from hooks.component.model.confirmation import confirmed_tokens
from hooks.component.model.names import CONFIRM
from hooks.component.model.resources import COMPONENT


async def withdraw_consents(component: Component, outcome: Outcome, ports: Ports) -> None:
    """Removes the tokens of the objects that this pass needs again.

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
    annotations = {CONFIRM: ",".join(remaining) if has_consent else None}
    change = {"metadata": {"annotations": annotations, "resourceVersion": component.raw["metadata"]["resourceVersion"]}}
    result = await ports.client.patch(COMPONENT, component.raw, change)
    if isinstance(result, Stale):
        raise RequestFailed(KubeFailure("the Component has changed during the pass"))
