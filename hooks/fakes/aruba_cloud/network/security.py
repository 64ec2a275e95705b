"""Security groups and their rules (api §8.4, §8.5)."""

import re
from collections.abc import Mapping

from hooks.fakes.aruba_cloud import bodies
from hooks.fakes.aruba_cloud.collection import Collection
from hooks.fakes.aruba_cloud.errors import dependency, invalid
from hooks.fakes.aruba_cloud.network import addresses, defaults
from hooks.fakes.aruba_cloud.network.vpc import VPC
from hooks.fakes.aruba_cloud.resource import Json, Kind, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest
from hooks.fakes.aruba_cloud.validation import BodyReader, last_segment
from hooks.fakes.aruba_cloud.world import World

SECURITY_GROUP = Kind("SecurityGroup", "securityGroups", "securityGroup", VPC, "Aruba.Network")
SECURITY_RULE = Kind("SecurityRule", "securityRules", "securityRule", SECURITY_GROUP, "Aruba.Network")

_PORT = re.compile(r"\*|(\d{1,5})(?:-(\d{1,5}))?")
_ANYWHERE = {"kind": "Ip", "value": "0.0.0.0/0"}
_PRESET_RULES: tuple[Json, ...] = (
    {"direction": "Egress", "protocol": "ANY", "target": _ANYWHERE},
    {"direction": "Ingress", "protocol": "TCP", "port": "22", "target": _ANYWHERE},
)


class SecurityGroupRules(defaults.RulesWithDefault):
    kind = SECURITY_GROUP
    successor_parameter = "newDefaultSecurityGroup"
    blocking_kinds = ("SecurityRule",)
    unsafe_flags = ("default", "preset")

    def __init__(self, rules: Collection) -> None:
        self._rules = rules

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        request.properties.flag("preset")
        is_first = request.parent is not None and not world.store.children(request.parent, "SecurityGroup")
        return {"default": request.properties.flag("default") or (world.quirks.first_group_default and is_first)}

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        super().on_stored(world, resource, request)
        if not request.properties.flag("preset"):
            return
        for number, properties in enumerate(_PRESET_RULES):
            body = {"metadata": {"name": f"preset-{number}"}, "properties": properties}
            rule = self._rules.create_resource(resource, body, {}, resource.owner)
            rule.hidden["unremovable"] = properties["direction"] == "Egress"

    def properties(self, world: World, resource: Resource) -> Json:
        """Links to the rules, and to the servers that use the group."""
        links = bodies.user_links(world, resource, world.store.children(resource, "SecurityRule"))
        return defaults.with_links(resource, links) | defaults.vpc_reference(world, resource)


class SecurityRuleRules(defaults.NetworkRules):
    kind = SECURITY_RULE

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        properties = request.properties
        protocol = properties.choice("protocol", ("ANY", "TCP", "UDP", "ICMP"))
        direction = properties.choice("direction", ("Ingress", "Egress"))
        traffic = {"direction": direction, "protocol": protocol, "port": _read_port(properties, protocol)}
        if world.quirks.one_rule_per_port and traffic["port"] and request.parent is not None:
            others = world.store.children(request.parent, "SecurityRule")
            if any(traffic.items() <= other.properties.items() for other in others):
                properties.add_error("port", "a rule for this port already exists")
        return traffic | {"target": _read_target(world, request)}

    def apply_update(self, world: World, resource: Resource, metadata: BodyReader, properties: BodyReader) -> None:
        """Only name and tags can change. A location in the request is an error, even an empty one (api §8.5)."""
        if "location" in metadata:
            raise invalid(("Location", "Location Invalid"))
        if world.quirks.rule_put_needs_properties:
            properties.text("direction", required=True)
            properties.check()

    def check_deletable(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        if resource.hidden.get("unremovable"):
            raise dependency("security rule is unremovable")

    def extra_fields(self, resource: Resource) -> Json:
        return {"data": {"private": {"unremovable": bool(resource.hidden.get("unremovable"))}}}

    def put_response(self, body: Json) -> Json:
        """The response to a PUT has the port as an object (api §8.5)."""
        port = body["properties"]["port"]
        body["properties"]["port"] = port and {"value": port}
        return body

    def properties(self, world: World, resource: Resource) -> Json:
        """Shows the port `*` for ANY and ICMP, as Aruba's Terraform provider reports (api §8.5)."""
        shown = defaults.with_links(resource, [])
        wildcards = () if world.quirks.portless_rules == "null" else ("ANY", "ICMP")
        return shown | {"port": "*"} if shown["protocol"] in wildcards and not shown["port"] else shown


def _read_port(properties: BodyReader, protocol: str | None) -> str | None:
    """TCP and UDP require a port, a range or `*`; ANY and ICMP allow none (api §8.5)."""
    port = properties.text("port")
    if protocol in ("ANY", "ICMP") and "port" in properties:
        properties.add_error("port", f"port must be empty for protocol {protocol}")
    if protocol in ("TCP", "UDP") and not (port and _is_valid_port(port)):
        properties.add_error("port", "a port from 1 to 65535, a range, or * is expected")
    return port


def _is_valid_port(port: str) -> bool:
    match = _PORT.fullmatch(port)
    if match is None or port == "*":
        return match is not None
    low = int(match[1])
    return 1 <= low <= int(match[2] or low) <= 65535


def _read_target(world: World, request: CreateRequest) -> Json:
    """Reads the target of a rule. Responses spell the target kind `Ip` as `IP` (api §3.2)."""
    target = request.properties.nested("target")
    kind, value = target.choice("kind", ("Ip", "SecurityGroup")), target.text("value", required=True)
    if kind == "Ip" and value and addresses.parse_network(value) is None:
        target.add_error("Target.Value", f"'{value}' is not a CIDR")
    if kind == "SecurityGroup" and value and not _is_in_same_vpc(world, request, value):
        target.add_error("Target.Value", "a security group of the same VPC is expected")
    return {"kind": "IP" if kind == "Ip" and not world.quirks.target_kind_as_sent else kind, "value": value}


def _is_in_same_vpc(world: World, request: CreateRequest, uri: str) -> bool:
    group = world.store.find(last_segment(uri))
    vpc = request.parent.parent if request.parent else None
    return group is not None and group.kind is SECURITY_GROUP and world.is_readable(group) and group.parent is vpc
