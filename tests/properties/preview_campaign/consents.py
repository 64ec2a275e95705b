"""Checks that a missing manifest alone destroys no data. It judges the history, without the operators' code."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tests.properties.preview_campaign.history import Action, Delivery, History, Step
from tests.properties.preview_campaign.repository import ROOT, Policy, name_of

_CONSENTS = (Policy.AUTOMATIC, Policy.DELETE, Policy.ALLOW_DELETE)


def has_consent(history: History, steps: Sequence[Step], key: str) -> bool:
    """Says whether the user has allowed the loss of this data without being asked: by hand, or in advance."""
    if history.default_policy is Policy.CONFIRM_DELETION and history.delivery is Delivery.KUBECTL:
        is_deleted_by_hand = False
    elif history.delivery is Delivery.KUBECTL:
        is_deleted_by_hand = not history.is_applied_by_flux
    else:
        is_deleted_by_hand = steps[-1].action is Action.DELETE and not history.is_applied_by_flux
    if is_deleted_by_hand:
        return True
    policies = set(_find_policies(history, steps, name_of(key).removeprefix("data-").removesuffix("-0")))
    if history.delivery is not Delivery.KUBECTL:
        policies.add(history.default_policy)
    return not policies.isdisjoint(_CONSENTS)


def _find_policies(history: History, steps: Sequence[Step], name: str) -> Iterator[Policy]:
    """Yields the policies that the object, the objects that it is a part of, and their Components have had.

    Data without a manifest, such as a scheduled copy, may be a part of anything.
    """
    entries = [item for step in steps for item in (step.repository or {}).items()]
    names = {name} if any(known == name for known, _ in entries) else {known for known, _ in entries}
    while (
        more := {other for known, entry in entries if known in names for other in (entry.owner, *entry.needs)} - names
    ):
        names |= more
    yield from (entry.policy for known, entry in entries if known in names)
    if ROOT in names:
        yield history.root_policy
