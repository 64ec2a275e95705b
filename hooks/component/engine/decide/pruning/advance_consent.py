"""Finds what a user has written on an object to allow the deletion of its data without a question.

This counts only under the default of `prune`. A user who has chosen `confirm-data` or `confirm-deletion` is always
asked, because the most careful setting wins.
"""

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.read.described import is_released
from hooks.component.model.annotations import own_delete_policy
from hooks.component.model.component import allows_deletion_of_data
from hooks.component.model.descriptions import Kinds
from hooks.component.model.helm import annotations_of
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.names import DELETE_POLICY


def has_advance_consent(live: Raw, kinds: Kinds, *, deleting: bool) -> bool:
    """`deleting` says that the object is deleted with its Component, and not because its manifest was removed."""
    key = Key.of(live)
    if key[:2] == COMPONENT_KIND and allows_deletion_of_data(live):
        return True
    return _has_deleting_policy(live, deleting) or is_released(key, live, kinds)


def _has_deleting_policy(live: Raw, deleting: bool) -> bool:
    """Only our own annotation says when an object is to be deleted. Those of other tools only say when it is kept."""
    policy = own_delete_policy(live)
    return DELETE_POLICY in annotations_of(live) and policy is not None and not policy.keeps(deleting)
