"""Blocks the whole deletion of a Component that could lose data. Its application runs until a person decides."""

from hooks.common.advice.subject import Applier
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.text import list_first
from hooks.component.controllers.deletion.terminating_namespace import read_terminating_namespace
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.stores.cascade import Propagation, can_lose_data
from hooks.component.engine.act.deletion_checks import Consent, find_data, has_tenants
from hooks.component.engine.act.rollout import Rollout
from hooks.component.engine.decide.pruning.keep_or_delete import has_hooks_to_run
from hooks.component.engine.report.outcome import Outcome, deletion_blocked
from hooks.component.model import remedies
from hooks.component.model.component import Component, allows_deletion_of_data
from hooks.component.model.confirmation import deletion_confirmation, is_deletion_confirmed
from hooks.component.model.messages import explain
from hooks.component.model.policies import DeletePolicy


async def await_confirmation(
    propagation: Propagation, component: Component, rollout: Rollout, ports: Ports
) -> Outcome | None:
    """Returns the outcome of a deletion that must wait, or None if it is confirmed or loses nothing."""
    if not can_lose_data(component) or is_deletion_confirmed(component):
        return None
    terminating = await read_terminating_namespace(component, ports)
    # A terminating Namespace deletes the Lease, so its absence then means nothing.
    may_be_orphaned = propagation is Propagation.UNKNOWN and not terminating
    consent = Consent.NOTHING if may_be_orphaned else _find_consent(component, terminating)
    if consent is None:
        return None
    data = await find_data(component, consent, rollout.client, rollout.kube)
    if terminating:
        data = [key for key in data if not _is_in_own_namespace(key, component)]
    effects = [f"delete {list_first(list(map(str, data)))} with the data"] if data else []
    cause = "it needs a confirmation, because it would"
    if may_be_orphaned:
        cause = (
            "the Lease of this Component is missing, so the operator cannot tell whether --cascade=orphan was used. "
            "The deletion would"
        )
        if has_hooks_to_run(component):
            effects.append("run the delete hooks")
    if not effects:
        return None
    advisor, confirmation = component.advisor, deletion_confirmation(component)
    keep = advisor.for_component(remedies.KEEP_OBJECTS, {"spec": {"deletePolicy": DeletePolicy.ORPHAN}})
    delete = confirmation.advise(component, remedies.CONFIRM_DELETION, objects="the objects")
    message = explain(f"{cause} {' and '.join(effects)}", advisor.review(), keep, delete)
    return deletion_blocked(message)._replace(unconfirmed=(confirmation.token,))


def _find_consent(component: Component, terminating: Raw | None) -> Consent | None:
    """Returns the data that the deletion may destroy without a question, or None if it asks about nothing.

    A tool that has applied the Component or its terminating Namespace may only miss the manifest. The Namespaces of
    the children may contain data that no Component has applied.
    """
    if component.confirms_deletion:
        return Consent.NOTHING
    deleted = filter(None, (component.raw, terminating))
    may_be_pruned = any(Applier.of(obj["metadata"]).prunes_without_asking for obj in deleted)
    if may_be_pruned and not allows_deletion_of_data(component.raw, component.default_prune):
        return Consent.IN_ADVANCE if component.prune_policy is None else Consent.NOTHING
    return Consent.APPLIED if has_tenants(component) else None


def _is_in_own_namespace(key: Key, component: Component) -> bool:
    """Kubernetes deletes such an object with the Namespace, whatever the answer would be."""
    is_remote = bool((component.raw.get("spec") or {}).get("kubeConfig"))
    return not is_remote and key.namespace == component.namespace
