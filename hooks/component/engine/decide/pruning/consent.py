"""Limits a consent to the data that `confirm` has shown, and passes it on to the objects that are deleted under it.

A child Component, or the operator of a custom object, gets the list before its object is deleted, so that it can never
begin without the list. It gets the consent only afterwards, because a consent on an object that is not deleted after
all would apply to a later deletion.
"""

from collections.abc import Iterable
from itertools import accumulate

from hooks.common.kube_types.confirmed_data import ConfirmedData, Identity
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.tool_keys import CONFIRMED_DATA, DELETION_CONFIRMED
from hooks.common.text import list_first
from hooks.component.engine.decide.pruning.keep_or_delete import DeletePolicies, consent_token, find_limit
from hooks.component.model.confirmation import UNLISTED_PREFIX
from hooks.component.model.helm import annotations_of
from hooks.component.model.kinds import COMPONENT_KIND, is_custom

Annotations = dict[str, str | None]
_MAX_UNLISTED_LENGTH = 500


def describe_unlisted(unlisted: Iterable[Identity]) -> str:
    return f"the earlier confirmation did not list {list_first(list(map(str, unlisted)))}"


def unlisted_tokens(unlisted: Iterable[Identity]) -> list[str]:
    """Returns as many tokens as a message has room for. With these, `confirm` can show what its user cannot read."""
    tokens = [UNLISTED_PREFIX + identity.entry for identity in unlisted]
    lengths = accumulate(map(len, tokens))
    return [token for token, length in zip(tokens, lengths, strict=True) if length <= _MAX_UNLISTED_LENGTH]


def annotate_before_deletion(live: Raw, policies: DeletePolicies, expected: ConfirmedData | None) -> Annotations:
    """Returns the annotations to change before an object is deleted.

    If nobody was asked because no other data than the `expected` would be lost, that is the list. The object's operator
    then asks if it would destroy something else after all.
    """
    if not _may_ask(live, policies):
        return {}
    limit = find_limit(live, policies)
    return _changed(live, {CONFIRMED_DATA: _list_for(live, expected if limit is None else limit, policies)})


def annotate_after_deletion(live: Raw, policies: DeletePolicies) -> Annotations:
    """Returns the annotations that keep a child Component or another operator from asking again."""
    is_confirmed = policies.is_deletion_confirmed or consent_token(live) in policies.tokens
    if not (is_confirmed and _may_ask(live, policies)):
        return {}
    confirmed_data = _list_for(live, find_limit(live, policies), policies)
    return _changed(live, {DELETION_CONFIRMED: live["metadata"]["uid"], CONFIRMED_DATA: confirmed_data})


def annotate_as_orphan(live: Raw, policies: DeletePolicies) -> Annotations:
    """Returns the annotations that tell another operator to keep the resource of its object."""
    switches = (switch for switch in policies.kinds[Key.of(live)[:2]].orphanedBy if switch.inherited)
    return _changed(live, {switch.annotation: switch.on for switch in switches if switch.annotation})


def _may_ask(live: Raw, policies: DeletePolicies) -> bool:
    key = Key.of(live)
    return is_custom(key) and policies.kinds[key[:2]].data


def _list_for(live: Raw, limit: ConfirmedData | None, policies: DeletePolicies) -> str | None:
    """Keeps the entries that the object has already, because a person may have answered its own question."""
    if limit is None:
        return None
    kind, uid = Key.of(live)[:2], live["metadata"]["uid"]
    if kind != COMPONENT_KIND and kind not in policies.kinds.data_containers:
        limit = limit.for_single_object(Identity.of(live))
    return limit.union(ConfirmedData.of_object(annotations_of(live), uid)).as_annotation(uid)


def _changed(live: Raw, wanted: Annotations) -> Annotations:
    present = annotations_of(live)
    return {name: value for name, value in wanted.items() if present.get(name) != value}
