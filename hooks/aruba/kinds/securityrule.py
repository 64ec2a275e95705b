"""SecurityRule: traffic that a security group allows. The API has other values for "any" than the spec (api §8.5)."""

import re
from collections.abc import Mapping
from contextlib import suppress
from ipaddress import ip_interface, ip_network
from typing import Annotated, Any, Literal

from pydantic import BeforeValidator, WithJsonSchema

from hooks.aruba.kinds.samples import PROJECT_FIELD, REGIONAL_FIELDS, VPC_FIELD
from hooks.aruba.model.impossible import ADDRESS, PREFIX, has, matches
from hooks.aruba.model.kind import Check, Collection, Impossible, Kind, Names, Pointer, Put, Replace, Translation
from hooks.aruba.model.live import Live, last_segment
from hooks.aruba.model.marks import At, Column, Inherited, Supplies, To
from hooks.aruba.model.schema import CommonStatus, InVpcSpec, Ref, Schema
from hooks.common.kube_types.objects import Raw, raw_at

PORTLESS = frozenset({"ANY", "ICMP"})
PORTS = re.compile(r"(\d{1,5})(?:-(\d{1,5}))?")


Port = Annotated[
    str,
    BeforeValidator(lambda value: str(value) if type(value) is int else value),
    WithJsonSchema({"x-kubernetes-int-or-string": True}),
]


def host_range(status: Mapping[str, Any]) -> str | None:
    """Returns the range that has only the address of an ElasticIP."""
    return f"{status['address']}/32" if status.get("address") else None


class Target(Schema):
    """The other side of a rule."""

    type: Annotated[Literal["Ip", "SecurityGroup"], At("target.kind")]
    """Ip for an address range, SecurityGroup for the members of a group in the same VPC."""
    value: Annotated[str | None, At("target.value"), Column("Target")] = None
    """A CIDR such as 0.0.0.0/0, one address, or the ID or API path of a security group that has no object."""
    securityGroupReference: Annotated[
        Ref | None, To("SecurityGroup"), Supplies("target.value"), Column("Target group", priority=1)
    ] = None
    """The SecurityGroup from or to which traffic is allowed.

    If you use this field, set target.type to SecurityGroup and omit target.value.
    """
    elasticIPReference: Annotated[Ref | None, To("ElasticIP"), Supplies("target.value", host_range)] = None
    """The ElasticIP from or to which traffic is allowed.

    If you use this field, set target.type to Ip and omit target.value.
    """


class SecurityRuleSpec(InVpcSpec):
    """A rule of a security group."""

    protocol: Annotated[Literal["TCP", "UDP", "ICMP", "ALL", "ANY"], At("protocol"), Column("Protocol", priority=1)]
    """Protocol of the traffic. ALL and ANY both mean any protocol."""
    port: Annotated[Port, At("port"), Column("Port")] = ""
    """A port (80), a range (80-90) or ALL. Only for TCP and UDP."""
    direction: Annotated[Literal["Ingress", "Egress"], At("direction"), Column("Direction", priority=1)]
    """Ingress for incoming traffic, Egress for outgoing traffic."""
    target: Target
    """The other side of the traffic."""
    securityGroupReference: Annotated[Ref, To("SecurityGroup")]
    """The SecurityGroup that this rule belongs to."""
    vpcReference: Annotated[Ref | None, To("VPC"), Inherited("securityGroupReference")] = None
    """The VPC that contains the rule's SecurityGroup. Defaults to the VPC of that group."""


class SecurityRuleStatus(CommonStatus):
    """Observed state of a SecurityRule."""


def port_fits(spec: SecurityRuleSpec) -> str | None:
    """Checks that a rule for TCP or UDP has a valid port, and that a rule for another protocol has none."""
    any_port = spec.port.upper() in ("ALL", "*", "")
    if _normalize_protocol(spec.protocol) in PORTLESS:
        text = f"spec.port {spec.port!r} is not possible with {spec.protocol}: remove it or set it to ALL"
        return None if any_port else text
    if spec.port.upper() in ("ALL", "*"):
        return None
    match = PORTS.fullmatch(spec.port)
    if match is None:
        return f"spec.port {spec.port!r} is not a port, a range such as 80-90, or ALL"
    first, last = int(match[1]), int(match[2] or match[1])
    if not 1 <= first <= last <= 65535:
        return f"spec.port {spec.port!r} is not a range from a lower to a higher port within 1-65535"
    return None


def target_fits(spec: SecurityRuleSpec) -> str | None:
    """Checks that the target is a CIDR or a named reference. The cloud checks this only during the create."""
    if spec.target.type != "Ip":
        group = spec.target.securityGroupReference
        has_target = spec.target.value is not None or (group is not None and group.name)
        return None if has_target else "spec.target.securityGroupReference needs a name"
    if spec.target.elasticIPReference is not None and spec.target.value is None:
        return None if spec.target.elasticIPReference.name else "spec.target.elasticIPReference needs a name"
    try:
        ip_network(spec.target.value or "", strict=False)
    except ValueError:
        return f"spec.target.value {spec.target.value!r} is not an address range such as 0.0.0.0/0"
    return None


def describe_host_bits(target: Any) -> str | None:
    """Describes a range with host bits. They suggest a mistyped prefix length, which admits far more addresses."""
    try:
        interface = ip_interface(str(target))
    except ValueError:
        return None
    address, network = interface.ip, interface.network
    if address == network.network_address:
        return None
    return (
        f"{target} has host bits, and means all {network.num_addresses:,} addresses of {network}. "
        f"For this address alone, write {address}/{address.max_prefixlen}"
    )


def target_group(spec: SecurityRuleSpec) -> str | None:
    """Returns the API path of the security group in `target`."""
    return spec.target.value if spec.target.type == "SecurityGroup" else None


def has_ports(protocol: object) -> bool:
    """Whether the port of a rule with this protocol has an effect."""
    return _normalize_protocol(protocol) not in PORTLESS


def to_request(properties: Raw) -> Raw:
    """Converts protocol ALL to `ANY`, port ALL to `*` and an address to a CIDR. `ANY` and ICMP get no port."""
    request = dict(properties)
    with suppress(KeyError, ValueError):  # the target may be a group
        request["target"] = {**request["target"], "value": ip_interface(request["target"]["value"]).with_prefixlen}
    request["protocol"] = _normalize_protocol(request.get("protocol"))
    port = _normalize_port(request.pop("port", None), request["protocol"])
    return request if port is None else {**request, "port": port}


def from_response(live: Live) -> Live:
    """Converts a response to the same values: protocol in upper case, port as a string (api §8.5)."""
    properties = dict(live.body.get("properties") or {})
    port = properties.get("port")
    protocol = _normalize_protocol(properties.get("protocol"))
    properties["port"] = _normalize_port(port.get("value") if isinstance(port, dict) else port, protocol)
    properties["protocol"] = protocol
    target = properties.get("target")
    if isinstance(target, dict):
        properties["target"] = {**target, "value": _normalize_target(target.get("kind"), target.get("value"))}
    return Live({**live.body, "properties": properties})


def normalize(values: dict[str, Any]) -> dict[str, Any]:
    """Converts the values of a spec to those of the API, so that ALL and `ANY` are not a difference."""
    protocol = _normalize_protocol(values.get("protocol"))
    target = _normalize_target(values.get("target.type"), values.get("target.value"))
    port = _normalize_port(values.get("port"), protocol)
    return {**values, "protocol": protocol, "port": port, "target.value": target}


def allows_tcp(rule: Live, direction: str, port: int | None = None) -> bool:
    """Whether a rule in the cloud may let TCP pass in this direction: on `port`, or on any port if that is None.

    Only a value that the cloud shows can contradict that.
    """
    rule = from_response(rule)
    shown_direction, protocol = str(rule.get("direction") or direction), rule.get("protocol") or "TCP"
    if shown_direction.lower() != direction.lower() or protocol not in ("TCP", "ANY"):
        return False
    ports = PORTS.fullmatch(rule.get("port") or "*")
    return port is None or ports is None or int(ports[1]) <= port <= int(ports[2] or ports[1])


def describe_rule(rule: Live) -> str:
    """Returns the traffic that a rule in the cloud allows, such as `Ingress TCP 22 from 0.0.0.0/0`."""
    rule = from_response(rule)
    direction, target = str(rule.get("direction") or ""), rule.get("target.value")
    port = "on all ports" if rule.get("port") == "*" else rule.get("port")
    peer = target and f"{'to' if direction.lower() == 'egress' else 'from'} {target}"
    return " ".join(str(part) for part in (direction, rule.get("protocol"), port, peer) if part)


def _normalize_target(kind: Any, value: Any) -> Any:
    """Reduces a group to its ID and removes host bits from a range, because the API changes their spelling."""
    if str(kind).lower() == "securitygroup" and value is not None:
        return last_segment(value)
    try:
        return str(ip_network(value, strict=False)) if isinstance(value, str) else value
    except ValueError:
        return value


def _normalize_protocol(text: Any) -> Any:
    upper = text.upper() if isinstance(text, str) else text
    return "ANY" if upper == "ALL" else upper


def _normalize_port(text: Any, protocol: Any) -> Any:
    if protocol in PORTLESS or text in (None, ""):
        return None
    return "*" if str(text).upper() in ("ALL", "*") else str(text)


_PORT, _ANY = "string(self.port)", "(?i:ALL)|[*]"
_NUMBERS = f"{_PORT}.split('-').map(one, int(one))"
IMPOSSIBLE = (
    Impossible(
        f"self.protocol in ['ICMP', 'ALL', 'ANY'] && !{matches(_PORT, f'{_ANY}|')}",
        "spec.port is not possible with the protocols ICMP, ALL and ANY: remove it",
    ),
    Impossible(
        f"self.protocol in ['TCP', 'UDP'] && !{matches(_PORT, _ANY)}"
        f" && !({matches(_PORT, '[0-9]{1,5}(-[0-9]{1,5})?')}"
        f" && [{_NUMBERS}].all(ports, ports[0] >= 1 && ports.all(port, port >= ports[0] && port <= 65535)))",
        "spec.port must be a port from 1 to 65535, a range such as 80-90, or ALL",
    ),
    Impossible(
        f"{has('target.value')} && self.target.type == 'Ip' && !"
        + matches("self.target.value", f"{ADDRESS}(/{PREFIX}|/{ADDRESS})?|[0-9a-fA-F]*:[0-9a-fA-F:.]+(/[0-9]{{1,3}})?"),
        "spec.target.value is not an address range such as 0.0.0.0/0",
    ),
)
_SAMPLE = {
    "protocol": "TCP",
    "port": "443",
    "direction": "Ingress",
    "target": {"type": "Ip", "value": "0.0.0.0/0"},
    "securityGroupReference": {"name": "shop-web", "namespace": "default"},
    **VPC_FIELD,
    **PROJECT_FIELD,
}

SECURITY_RULE = Kind(
    names=Names("SecurityRule", "securityrules", "sr", "arusr"),
    evidence="OpenAPI, clients",
    spec=SecurityRuleSpec,
    status=SecurityRuleStatus,
    collection=Collection(
        "/projects/{project}/providers/Aruba.Network/vpcs/{vpc}/securityGroups/{securitygroup}/securityRules",
        drops_tags=True,
    ),
    # The API refuses a PUT with a location. It ignores the properties, but Aruba's clients send them (api §8.5).
    changes=(Put(("tags",), metadata=("name", "tags"), repeated=("direction", "protocol", "port", "target")),),
    replace=Replace(
        (
            *("protocol", "port", "direction"),
            *("target.type", "target.value", "target.securityGroupReference", "target.elasticIPReference"),
        ),
        unique=("direction", "protocol", "port"),
        follows_owner=True,
    ),
    checks=(Check(("protocol", "port"), port_fits), Check(("target.type", "target.value"), target_fits)),
    impossible=IMPOSSIBLE,
    likely_mistakes={"target.value": lambda spec: describe_host_bits(raw_at(spec, "target.value"))},
    allows="its traffic",
    pointers=(
        Pointer(
            target_group,
            "/projects/{project}/providers/Aruba.Network/vpcs/{vpc}/securityGroups",
            "target.value",
            "target.securityGroupReference",
        ),
    ),
    cel=(
        (
            (
                "!has(self.target) || (has(self.target.securityGroupReference)"
                " ? !has(self.target.value) && !has(self.target.elasticIPReference)"
                " && self.target.type == 'SecurityGroup' : has(self.target.elasticIPReference)"
                " ? !has(self.target.value) && self.target.type == 'Ip' : has(self.target.value))"
            ),
            "set one of value, securityGroupReference with the type SecurityGroup, and elasticIPReference with Ip",
            ".target",
        ),
    ),
    translation=Translation(to_request, from_response, normalize),
    sample=_SAMPLE,
    full_sample={**REGIONAL_FIELDS, **_SAMPLE, "port": "8000-8100", "target": {"type": "Ip", "value": "10.20.0.0/16"}},
)
