"""Reads the annotation with which a user confirms a destructive step."""

from typing import NamedTuple

from hooks.common.advice import Message, Remedy
from hooks.common.kube_types.confirmed_data import ConfirmedData, Identity
from hooks.common.kube_types.tool_keys import DELETION_CONFIRMED
from hooks.component.model.advisor import split_tokens
from hooks.component.model.component import Component
from hooks.component.model.digest import digest
from hooks.component.model.names import CONFIRM

UNLISTED_PREFIX = "data:"
"""Begins a token that only informs: it names data that an earlier confirmation has not listed."""


def confirmed_tokens(component: Component) -> list[str]:
    """Returns the values of the annotation."""
    return split_tokens(component.annotations.get(CONFIRM, ""))


def find_consents(component: Component) -> tuple[frozenset[str], ConfirmedData | None]:
    """Returns the tokens that allow deletions, and the list of data to which they are limited."""
    confirmed, approved = confirmed_tokens(component), _approved_tokens(component)
    own_list, approved_list = ConfirmedData.find(confirmed), ConfirmedData.find(approved)
    return frozenset((*confirmed, *approved)), own_list.union(approved_list) if own_list else approved_list


def _approved_tokens(component: Component) -> tuple[str, ...]:
    """The approval of a release counts for the operation of that release, while it has something left to delete."""
    gate, operation = component.status.gate, component.status.operation
    if not (gate and gate.consent and gate.passed and operation) or operation.rollback or component.deleting:
        return ()
    named = {Identity.parse(token).key for token in gate.consent}
    has_data = any(item.key._replace(group="") in named for item in component.status.inventory)
    return gate.consent if has_data and gate.passed.revision == operation.revision else ()


class Confirmation(NamedTuple):
    """The confirmation of one step. The step itself changes `state`, so a leftover annotation allows no second step."""

    subject: str
    state: object

    @property
    def token(self) -> str:
        return f"{self.subject}:{digest(self.state)[:12]}"

    def advise(self, component: Component, remedy: Remedy, **values: object) -> Message:
        return component.advisor.confirm(remedy, [self.token], **values)

    def is_given(self, component: Component) -> bool:
        return self.token in confirmed_tokens(component)


def deletion_confirmation(component: Component) -> Confirmation:
    return Confirmation("delete", component.uid)


def is_deletion_confirmed(component: Component) -> bool:
    """Whether a person has confirmed the deletion of the Component: on the Component itself, or on its parent."""
    is_inherited = component.annotations.get(DELETION_CONFIRMED) == component.uid
    return component.deleting and (is_inherited or deletion_confirmation(component).is_given(component))


def find_deletion_limit(component: Component) -> ConfirmedData | None:
    """Returns the data that the deletion of the Component may destroy, or None if it is not limited."""
    if not component.deleting:
        return None
    own = ConfirmedData.find(confirmed_tokens(component))
    inherited = ConfirmedData.of_object(component.annotations, component.uid)
    if deletion_confirmation(component).is_given(component):
        return own and own.union(inherited)
    return inherited and inherited.union(own)
