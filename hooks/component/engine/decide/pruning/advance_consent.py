"""Finds what a user has written on an object to allow the deletion of its data without a question.

This counts only under the default of `prune`. A user who has chosen `confirm-data` or `confirm-deletion` is always
asked, because the most careful setting wins.
"""

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.engine.read.annotations import own_delete_policy
from hooks.component.engine.read.component import effective_prune_policy
from hooks.component.engine.read.described import is_released
from hooks.component.model.descriptions import Kinds
from hooks.component.model.helm import annotations_of
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.names import DELETE_POLICY
from hooks.component.model.policies import DeletePolicy, PrunePolicy


def has_advance_consent(live: Raw, kinds: Kinds, *, deleting: bool) -> bool:
    """`deleting` says that the object is deleted with its Component, and not because its manifest was removed."""
    key = Key.of(live)
    if key[:2] == COMPONENT_KIND and allows_deletion_of_data(live):
        return True
    return _has_deleting_policy(live, deleting) or is_released(key, live, kinds)


def allows_deletion_of_data(component: Raw, default_prune: str = "") -> bool:
    """Says whether a Component has a consent for all its objects: `prune: automatic` or `spec.deletePolicy: Delete`."""
    policy = effective_prune_policy(component, default_prune)
    says_delete = dig(component, "spec", "deletePolicy") == DeletePolicy.DELETE
    return policy is PrunePolicy.AUTOMATIC or (policy is None and says_delete)


def _has_deleting_policy(live: Raw, deleting: bool) -> bool:
    """Only our own annotation says when an object is to be deleted. Those of other tools only say when it is kept."""
    policy = own_delete_policy(live)
    return DELETE_POLICY in annotations_of(live) and policy is not None and not policy.keeps(deleting)
