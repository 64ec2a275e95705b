"""Blocks the whole deletion of a Component that could lose data. Its application runs until a person decides."""

from enum import Enum, auto

from hooks.common.text import list_first
from hooks.component.controllers.deletion.terminating_namespace import namespace_is_terminating
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.stores.cascade import can_lose_data
from hooks.component.engine.act.deletion_checks import find_data
from hooks.component.engine.act.rollout import Rollout
from hooks.component.engine.decide.pruning.keep_or_delete import has_hooks_to_run
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.confirmation import deletion_confirmation, is_deletion_confirmed
from hooks.component.engine.report.outcome import Outcome, deletion_blocked
from hooks.component.model import remedies
from hooks.component.model.messages import explain
from hooks.component.model.policies import DeletePolicy
from hooks.component.model.status import Key


class Question(Enum):
    """Why the deletion asks."""

    MAY_BE_ORPHANED = auto()
    """The Component may have been deleted with `--cascade=orphan`."""
    BY_POLICY = auto()
    """The setting or the annotation `prune` is `confirm-deletion`."""


async def await_confirmation(
    question: Question, component: Component, rollout: Rollout, ports: Ports
) -> Outcome | None:
    """Returns the outcome of a deletion that must wait, or None if it is confirmed or loses nothing."""
    if not can_lose_data(component) or is_deletion_confirmed(component):
        return None
    is_terminating = await namespace_is_terminating(component, ports, rollout.deadline)
    if is_terminating and not component.confirms_deletion:
        return None
    data = await find_data(component, rollout.client, rollout.kube, rollout.deadline)
    if is_terminating:
        data = [key for key in data if not _is_in_own_namespace(key, component)]
    effects = [f"delete {list_first(list(map(str, data)))} with the data"] if data else []
    cause = "it needs a confirmation, because it would"
    if question is Question.MAY_BE_ORPHANED and not is_terminating:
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


def _is_in_own_namespace(key: Key, component: Component) -> bool:
    """Kubernetes deletes such an object with the Namespace, whatever the answer would be."""
    is_remote = bool((component.raw.get("spec") or {}).get("kubeConfig"))
    return not is_remote and key.namespace == component.namespace
