"""The members of responses that the operator cannot do without, each with its evidence from the live cloud.

The reference page is generated from this table, and `probe` checks each row. A search in the tests omits every other
member, and shows that the operator works without it.
"""

from typing import NamedTuple

from hooks.aruba.model.kind import Kind
from hooks.aruba.model.states import States


class Need(NamedTuple):
    """A member that a GET of a resource must return."""

    member: str
    """The dotted path in the body. A step into a list means each of its items."""
    kinds: tuple[str, ...]
    """The kinds that need it. Empty means all kinds whose bodies have `metadata`, as far as `applies_to` says."""
    purpose: str
    evidence: str
    alternatives: tuple[str, ...] = ()
    """Other members that serve the same purpose."""

    def applies_to(self, kind: Kind) -> bool:
        if self.kinds:
            return kind.names.kind in self.kinds
        has_state = kind.states in (States.SHOWN, States.SWITCHED)
        return not (kind.collection.flat or kind.invocation) and (has_state or not self.member.startswith("status."))


NEEDS = (
    Need("metadata.id", (), "identifies the resource", "Krateo's live tests read it"),
    Need("status.state", (), "tells when the resource is ready", "Aruba's Terraform provider waits for it"),
    Need("name", ("DBaaSDatabase",), "identifies the database", "Krateo's live tests read it"),
    Need("username", ("DBaaSUser",), "identifies the user", "Krateo's live tests read it"),
    Need("user.username", ("DBaaSGrant",), "identifies the grant", "Krateo's live tests read it"),
    Need("keyId", ("KMSKey",), "identifies the key", "a response that Krateo recorded"),
    Need("id", ("KMIP",), "identifies the endpoint", "a response that Krateo recorded"),
    Need("status", ("KMSKey", "KMIP"), "tells when the resource is ready", "responses that Krateo recorded"),
)
