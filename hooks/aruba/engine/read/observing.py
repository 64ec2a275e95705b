"""Decides whether the object of a pass is an observer (`hooks.aruba.model.observers`)."""

from hooks.aruba.engine.read.policies import Policies
from hooks.aruba.engine.read.status import PreviousStatus
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.observers import OBSERVED, claims_nothing, has_own_observe_mode
from hooks.common.kube_types.conditions import condition_of
from hooks.common.webhook_api.requests import Parent


def may_observe_by_name(kind: Kind, parent: Parent, policies: Policies) -> bool:
    """Whether the object may look for a resource that it only reads.

    Other objects can then refer to that resource, so the access policy asks for the permission to adopt. It sees only
    the object's own mode and the adoption policy. The policy `restore` asks for the object's own former resource.
    """
    meta = parent.metadata
    may_adopt = policies.adoption in ("if-unowned", "always")
    is_asked_for = has_own_observe_mode(meta.annotations) or (policies.observing and may_adopt)
    return is_asked_for and not policies.restoring and claims_nothing(kind, meta.annotations, meta.finalizers)


def without_ended_observation(parent: Parent, *, may_observe: bool) -> Parent:
    """Drops the status of a former observer. One whose resource is gone starts again too, and so finds a successor."""
    status = parent.status or {}
    if status.get("origin") != OBSERVED:
        return parent
    is_gone = condition_of(status, "Ready").get("reason") == "ExternallyDeleted"
    return parent if may_observe and not is_gone else parent.model_copy(update={"status": {}})


def is_observer(previous: PreviousStatus, *, may_observe: bool) -> bool:
    return may_observe and (previous.origin == OBSERVED or not previous.resource_id)
