"""The members of responses that the operator cannot do without, each with its evidence from the live cloud.

The reference page is generated from this table, and `probe` checks each row. A search in the tests omits every other
member, and shows that the operator works without it.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any, NamedTuple

from hooks.aruba.model.kind import Kind
from hooks.aruba.model.live import Live
from hooks.aruba.model.states import States

Condition = Callable[[Mapping[str, Any]], bool]
_EMPTY: tuple[Any, ...] = (None, "", [], {})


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
    only_if: Condition | None = None
    """Tells from the members beside this one whether it must be there. A rule for ICMP, for example, has no port."""

    def applies_to(self, kind: Kind) -> bool:
        if self.kinds:
            return kind.names.kind in self.kinds
        has_state = kind.states in (States.SHOWN, States.SWITCHED)
        return not (kind.collection.flat or kind.invocation) and (has_state or not self.member.startswith("status."))

    def is_relevant(self, kind: Kind, live: Live) -> bool:
        """Whether the resource has anything that needs the member."""
        return self.only_if is None or any(self._values(kind, live))

    def is_met(self, kind: Kind, live: Live) -> bool:
        shown = (values and all(value not in _EMPTY for value in values) for values in self._values(kind, live))
        return any(shown) or not self.is_relevant(kind, live)

    def _values(self, kind: Kind, live: Live) -> list[list[Any]]:
        """Returns the values of the member, and those of each alternative."""
        body = live.body.get("properties") if kind.collection.flat else live.body
        return [_values_at(body, member.split("."), self.only_if) for member in (self.member, *self.alternatives)]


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
        "gives the address for a SecurityRule that refers to the ElasticIP",
        "Aruba's Terraform examples connect to it",
    ),
    *(
        Need(
            member,
            ("SecurityRule",),
            "identifies the old rule in the cloud when an edit replaces the rule",
            "Aruba's Terraform provider reads it",
            only_if=only_if,
        )
        for member, only_if in (
            ("metadata.name", None),
            ("properties.port", lambda rule: str(rule.get("protocol")).upper() not in ("ANY", "ICMP")),
            ("properties.target.value", None),
        )
    ),
    Need(
        "properties.network.address",
        ("Subnet",),
        "gives the address range for a VPN or peering route that refers to the Subnet",
        "Krateo reports the range of a Basic subnet",
    ),
    Need(
        "properties.flavor.name",
        ("CloudServer",),
        "gives the old flavor, to which you can return if a resize fails",
        "Aruba's Terraform provider reads it",
    ),
    Need(
        "properties.nodes.privateIp",
        ("DBaaS",),
        "gives the host for the connection Secret of a DBaaSGrant",
        "none; only the OpenAPI file has it",
        ("properties.engine.privateIpAddress",),
    ),
    *(
        Need(
            f"properties.nodePools.{member}",
            ("KaaS",),
            "must be sent back in every update of the cluster, or the cloud would remove the pool",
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
        "properties.nodePools.autoscaling",
        ("KaaS",),
        "must be sent back in every update of the cluster, or the cloud would turn autoscaling off",
        "none; the OpenAPI file says that it is never null",
        ("properties.nodesPool.autoscaling",),
    ),
    *(
        Need(
            f"properties.nodePools.{member}",
            ("KaaS",),
            "must be sent back in every update of the cluster if the pool has autoscaling",
            "none; the OpenAPI file has them",
            (f"properties.nodesPool.{member}",),
            only_if=lambda pool: pool.get("autoscaling") is True,
        )
        for member in ("minCount", "maxCount")
    ),
    Need(
        "properties.volume.uri",
        ("Snapshot",),
        "identifies the original volume, which must not be deleted while this copy exists",
        "a live test of Aruba's Terraform provider reads it",
    ),
    Need(
        "properties.sourceVolume.uri",
        ("Backup",),
        "identifies the original volume, which must not be deleted while this copy exists",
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


def _values_at(value: Any, path: Sequence[str], only_if: Condition | None) -> list[Any]:
    """Returns the value at `path`, or None if it is missing. A list on the way gives a value for each item."""
    if not path:
        return [value]
    if isinstance(value, list):
        return [found for item in value for found in _values_at(item, path, only_if)]
    members = value if isinstance(value, Mapping) else {}
    if only_if and len(path) == 1 and not only_if(members):
        return []
    return _values_at(members.get(path[0]), path[1:], only_if)
