"""The members of responses that the operator cannot do without, each with its evidence from the live cloud.

The reference page is generated from this table, and `probe` checks each row. A search in the tests omits every other
member, and shows that the operator works without it.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any, NamedTuple

from hooks.aruba.model.kind import Kind
from hooks.aruba.model.live import Live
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
    unless: Callable[[Live], bool] | None = None
    """Whether a resource has no such value, like a rule without a port."""

    def applies_to(self, kind: Kind) -> bool:
        if self.kinds:
            return kind.names.kind in self.kinds
        has_state = kind.states in (States.SHOWN, States.SWITCHED)
        return not (kind.collection.flat or kind.invocation) and (has_state or not self.member.startswith("status."))

    def is_met(self, kind: Kind, live: Live) -> bool:
        if self.unless is not None and self.unless(live):
            return True
        body = live.body.get("properties") if kind.collection.flat else live.body
        return any(_has_member(body, member.split(".")) for member in (self.member, *self.alternatives))


NEEDS = (
    Need("metadata.id", (), "identifies the resource", "Krateo's live tests read it"),
    Need("status.state", (), "tells when the resource is ready", "Aruba's Terraform provider waits for it"),
    Need("name", ("DBaaSDatabase",), "identifies the database", "Krateo's live tests read it"),
    Need("username", ("DBaaSUser",), "identifies the user", "Krateo's live tests read it"),
    Need("user.username", ("DBaaSGrant",), "identifies the grant", "Krateo's live tests read it"),
    Need("keyId", ("KMSKey",), "identifies the key", "a response that Krateo recorded"),
    Need("id", ("KMIP",), "identifies the endpoint", "a response that Krateo recorded"),
    Need("status", ("KMSKey", "KMIP"), "tells when the resource is ready", "responses that Krateo recorded"),
    Need(
        "properties.address",
        ("ElasticIP",),
        "is the target of a rule with elasticIPReference",
        "Aruba's Terraform examples connect to it",
    ),
    *(
        Need(
            member,
            ("SecurityRule",),
            "tells what an edit replaces",
            "Aruba's Terraform provider reads it",
            unless=unless,
        )
        for member, unless in (
            ("metadata.name", None),
            ("properties.port", lambda live: str(live.get("protocol")).upper() in ("ANY", "ICMP")),
            ("properties.target.value", None),
        )
    ),
    Need(
        "properties.flavor.name",
        ("CloudServer",),
        "is the flavor to which a failed resize can return",
        "Aruba's Terraform provider reads it",
    ),
    Need(
        "properties.privateIpAddress",
        ("DBaaS",),
        "is the host in the Secret of a grant",
        "none; only the OpenAPI file and Aruba's SDK have it",
        ("properties.engine.privateIpAddress",),
    ),
    *(
        Need(
            f"properties.nodePools.{member}",
            ("KaaS",),
            "must be repeated in every change, which would otherwise remove the pool",
            "a response that Krateo recorded",
            tuple(f"properties.{other}" for other in others),
        )
        for member, *others in (
            ("name", "nodesPool.name"),
            ("nodes", "nodesPool.nodes"),
            ("instance.name", "nodePools.instance.code", "nodesPool.instance.name"),
            ("dataCenter.name", "nodePools.dataCenter.code", "nodesPool.dataCenter.name"),
        )
    ),
    Need(
        "properties.volume.uri",
        ("Snapshot",),
        "tells which volume must not be deleted yet",
        "a live test of Aruba's Terraform provider reads it",
    ),
    Need(
        "properties.sourceVolume.uri",
        ("Backup",),
        "tells which volume must not be deleted yet",
        "a live test of Aruba's Terraform provider reads it",
    ),
    *(
        Need(
            f"properties.{member}",
            ("DBaaSBackup",),
            "tells which database a restore overwrites",
            "Aruba's Terraform provider reads it",
        )
        for member in ("dbaas.uri", "database.name")
    ),
)


def needs_of(kind: Kind) -> list[Need]:
    return [need for need in NEEDS if need.applies_to(kind)]


def missing_members(kind: Kind, live: Live) -> list[str]:
    """Returns the needed members that a response lacks."""
    return [need.member for need in needs_of(kind) if not need.is_met(kind, live)]


def _has_member(value: Any, path: Sequence[str]) -> bool:
    """Whether the member at `path` has a value. In a list, each item must have the member."""
    if not path:
        return value not in (None, "", [], {})
    if isinstance(value, list):
        return bool(value) and all(_has_member(item, path) for item in value)
    return isinstance(value, Mapping) and _has_member(value.get(path[0]), path[1:])
