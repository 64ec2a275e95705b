"""Container registries (api §8.21). A registry uses its network, address and volume until it is deleted."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from starlette.responses import Response

from hooks.fakes.aruba_cloud import bodies, lifecycle
from hooks.fakes.aruba_cloud.api import ApiRequest, locate
from hooks.fakes.aruba_cloud.collection import Collection, Subroutes
from hooks.fakes.aruba_cloud.errors import OTHER_VPC
from hooks.fakes.aruba_cloud.network.addresses import lease_address
from hooks.fakes.aruba_cloud.network.elasticip import ELASTIC_IP
from hooks.fakes.aruba_cloud.network.security import SECURITY_GROUP
from hooks.fakes.aruba_cloud.network.subnet import SUBNET
from hooks.fakes.aruba_cloud.project.rules import PROJECT
from hooks.fakes.aruba_cloud.resource import Json, Kind, OnDone, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest, KindRules
from hooks.fakes.aruba_cloud.storage.volume import VOLUME
from hooks.fakes.aruba_cloud.validation import (
    BodyReader,
    check_unused,
    last_segment,
    read_billing_plan,
    require_resource,
    require_unused,
)
from hooks.fakes.aruba_cloud.world import World

REGISTRY = Kind("ContainerRegistry", "registries", "registry", PROJECT, "Aruba.Container", binds=True)

SIZES = ("Small", "Medium", "HighPerf")
_REFERENCE_KINDS = {"subnet": SUBNET, "securityGroup": SECURITY_GROUP, "publicIp": ELASTIC_IP, "blockStorage": VOLUME}


class RegistryRules(KindRules):
    kind = REGISTRY
    regional = True
    shows_owner = False
    deleted_flag = "ignoreDeletedStatus"
    unsafe_flags = ("preset",)

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        reader = request.properties
        user = reader.nested("adminUser").text("username", required=True)
        if (user or "").lower() == "admin":
            reader.add_error("AdminUser.Username", "admin is reserved")
        reader.nested("adminUser").text("password", required=world.quirks.registry_needs_password)
        stored = {"preset": bool(reader.flag("preset")), "billingPlan": read_billing_plan(reader)}
        stored |= {"adminUser": {"username": user}, "size": reader.choice("size", SIZES, "Small")}
        for name in _REFERENCE_KINDS:
            reader.uri(name, required=True)
        reader.check()
        _require_references(world, request)
        return stored

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        resource.hidden["uses"] = _require_references(world, request)
        for other in resource.hidden["uses"].values():
            lifecycle.bind_resource(resource, other, world.now())

    def on_created(self, world: World, resource: Resource, when: datetime) -> None:
        name, address = f"{resource.id}.registry.invalid", lease_address(resource.hidden["uses"]["subnet"])
        urls = {"publicBaseUrl": f"https://{name}", "privateBaseUrl": f"https://{address}"}
        resource.hidden["info"] = {"version": "2.12.2", "fqdn": name, **urls}

    def failure_reason(self, world: World, resource: Resource) -> str | None:
        """Fails the creation, without a reason, unless the security group lets HTTPS in and traffic out."""
        rules = world.store.children(resource.hidden["uses"]["securityGroup"], "SecurityRule")
        tcp = [rule.properties for rule in rules if rule.settled and rule.properties["protocol"] in ("TCP", "ANY")]
        https_in = any(rule["direction"] == "Ingress" and _includes_port(rule["port"], 443) for rule in tcp)
        traffic_out = any(rule["direction"] == "Egress" for rule in tcp)
        return None if https_in and traffic_out and not world.quirks.registry_fails else ""

    def apply_update(self, world: World, resource: Resource, metadata: BodyReader, properties: BodyReader) -> None:
        uses, uri = resource.hidden["uses"], properties.uri("publicIp")
        plan = read_billing_plan(properties, resource.properties["billingPlan"]["billingPeriod"])
        properties.check()
        if uri and last_segment(uri) != uses["publicIp"].id:
            address = require_unused(world, resource.project, ELASTIC_IP, uri, "publicIp")
            lifecycle.unbind_resource(resource, uses["publicIp"], world.now())
            uses["publicIp"] = address
            lifecycle.bind_resource(resource, address, world.now())
        resource.properties["billingPlan"] = plan

    def on_delete(self, world: World, resource: Resource, query: Mapping[str, str]) -> OnDone | None:
        def delete_volume(when: datetime) -> None:
            lifecycle.delete(world, resource.hidden["uses"]["blockStorage"], when)

        return delete_volume if world.quirks.registry_takes_volume else None

    def properties(self, world: World, resource: Resource) -> Json:
        uses = resource.hidden["uses"]
        references = {name: bodies.reference(world, other) for name, other in uses.items()}
        return {"linkedResources": bodies.links(world, list(uses.values())), **references} | resource.properties

    def extra_fields(self, resource: Resource) -> Json:
        private = {"passwordSet": resource.hidden.get("passwordSet", False)}
        return {"data": {"private": private, "info": resource.hidden.get("info", {})}}


class RegistryCollection(Collection):
    def subroutes(self) -> Subroutes:
        return {"resetadminpassword": {"PUT": self.handle_password_reset}}

    def handle_password_reset(self, request: ApiRequest) -> Response:
        """Marks the password as set. Neither the published request nor its response contains it."""
        self.find(request).hidden["passwordSet"] = True
        return Response(status_code=200)

    def handle_delete(self, request: ApiRequest) -> Response:
        if self.world.quirks.registry_fails and locate(self.world, request, self.kind).state == "Failed":
            return Response(status_code=202)
        return super().handle_delete(request)


def _includes_port(ports: str | None, port: int) -> bool:
    if ports in (None, "*"):
        return True
    first, _, last = str(ports).partition("-")
    return int(first) <= port <= int(last or first)


def _require_references(world: World, request: CreateRequest) -> dict[str, Resource]:
    """Returns what the registry uses; raises an error if something is missing, not ready, or in use."""
    reader = request.properties
    project = request.project
    used = {key: require_resource(world, project, kind, reader.uri(key), key) for key, kind in _REFERENCE_KINDS.items()}
    vpc = used["subnet"].parent
    assert vpc is not None, "a subnet is in a VPC"
    if used["securityGroup"].parent is not vpc or last_segment(reader.uri("vpc") or vpc.id) != vpc.id:
        reader.add_error("Subnet", OTHER_VPC)
    if used["blockStorage"].properties["bootable"]:
        reader.add_error("BlockStorage", "the volume must not be bootable")
    for name in ("publicIp", "blockStorage"):
        check_unused(used[name], name)
    return {"vpc": vpc, **used}
