"""Container registries (api §8.21). A registry uses its network, address and volume until it is deleted."""

from __future__ import annotations

from datetime import datetime

from starlette.responses import Response
from starlette.routing import Route

from hooks.simulator import lifecycle, wire
from hooks.simulator.api import ApiRequest, endpoint, locate
from hooks.simulator.collection import Collection
from hooks.simulator.compute.errors import OTHER_VPC
from hooks.simulator.compute.references import check_free, required_resource
from hooks.simulator.compute.server import bind
from hooks.simulator.network.addresses import lease
from hooks.simulator.network.elasticip import ELASTIC_IP
from hooks.simulator.network.security import SECURITY_GROUP
from hooks.simulator.network.subnet import SUBNET
from hooks.simulator.project.rules import PROJECT
from hooks.simulator.resource import Json, Kind, Resource, unlink
from hooks.simulator.rules import Draft, Rules
from hooks.simulator.storage.volume import VOLUME
from hooks.simulator.validation import Reader, last_segment, read_plan
from hooks.simulator.world import World

REGISTRY = Kind("ContainerRegistry", "registries", "registry", PROJECT, "Aruba.Container", binds=True)

SIZES = ("Small", "Medium", "HighPerf")
_USES = {"subnet": SUBNET, "securityGroup": SECURITY_GROUP, "publicIp": ELASTIC_IP, "blockStorage": VOLUME}


class RegistryRules(Rules):
    kind = REGISTRY
    regional = True
    owned = False
    deleted_flag = "ignoreDeletedStatus"
    flags = ("preset",)

    def draft(self, world: World, draft: Draft) -> Json:
        sent = draft.properties
        user = sent.inner("adminUser").text("username", required=True)
        if (user or "").lower() == "admin":
            sent.note("AdminUser.Username", "admin is reserved")
        sent.inner("adminUser").text("password", required=world.quirks.registry_needs_password)
        stored = {
            "preset": bool(sent.flag("preset")),
            "billingPlan": read_plan(sent),
            "adminUser": {"username": user},
            "size": sent.choice("size", SIZES, "Small"),
        }
        for name in _USES:
            sent.uri(name, required=True)
        draft.check()
        _used(world, draft)
        return stored

    def created(self, world: World, resource: Resource, draft: Draft) -> None:
        resource.hidden["uses"] = _used(world, draft)
        for one in resource.hidden["uses"].values():
            bind(resource, one, world.now())

    def completed(self, world: World, resource: Resource, when: datetime) -> None:
        name, address = f"{resource.id}.registry.invalid", lease(resource.hidden["uses"]["subnet"])
        urls = {"publicBaseUrl": f"https://{name}", "privateBaseUrl": f"https://{address}"}
        resource.hidden["info"] = {"version": "2.12.2", "fqdn": name, **urls}

    def failure(self, world: World, resource: Resource) -> str | None:
        """A registry fails without a reason unless its group lets HTTPS in and traffic out."""
        rules = world.store.children(resource.hidden["uses"]["securityGroup"], "SecurityRule")
        tcp = [rule.properties for rule in rules if rule.settled and rule.properties["protocol"] in ("TCP", "ANY")]
        https_in = any(rule["direction"] == "Ingress" and _covers(rule["port"], 443) for rule in tcp)
        traffic_out = any(rule["direction"] == "Egress" for rule in tcp)
        return None if https_in and traffic_out and not world.quirks.registry_fails else ""

    def replace(self, world: World, resource: Resource, metadata: Reader, properties: Reader) -> None:
        uses, uri = resource.hidden["uses"], properties.uri("publicIp")
        plan = read_plan(properties, resource.properties["billingPlan"]["billingPeriod"])
        properties.check()
        if uri and last_segment(uri) != uses["publicIp"].id:
            address = required_resource(world, resource.project, ELASTIC_IP, uri, "publicIp")
            check_free(address, "publicIp")
            unlink(resource, uses["publicIp"])
            lifecycle.refresh_state(uses["publicIp"], world.now())
            uses["publicIp"] = address
            bind(resource, address, world.now())
        resource.properties["billingPlan"] = plan

    def properties(self, world: World, resource: Resource) -> Json:
        uses = resource.hidden["uses"]
        references = {name: wire.reference(world, one) for name, one in uses.items()}
        return {"linkedResources": wire.linked(world, list(uses.values())), **references} | resource.properties

    def extras(self, resource: Resource) -> Json:
        private = {"passwordSet": resource.hidden.get("passwordSet", False)}
        return {"data": {"private": private, "info": resource.hidden.get("info", {})}}


class Registries(Collection):
    def routes(self) -> list[Route]:
        reset = f"{self.kind.pattern}/{{containerregistry}}/resetadminpassword"
        return [*super().routes(), endpoint(self.world, reset, {"PUT": self.reset_password})]

    def reset_password(self, request: ApiRequest) -> Response:
        """Neither the published request nor its response has the password."""
        self.find(request).hidden["passwordSet"] = True
        return Response(status_code=200)

    def remove(self, request: ApiRequest) -> Response:
        if self.world.quirks.registry_fails and locate(self.world, request, self.kind).state == "Failed":
            return Response(status_code=202)
        return super().remove(request)


def _covers(ports: str | None, port: int) -> bool:
    if ports in (None, "*"):
        return True
    first, _, last = str(ports).partition("-")
    return int(first) <= port <= int(last or first)


def _used(world: World, draft: Draft) -> dict[str, Resource]:
    """Returns what the registry uses; raises an error if something is missing, not ready, or in use."""
    sent = draft.properties
    used = {name: required_resource(world, draft.project, kind, sent.uri(name), name) for name, kind in _USES.items()}
    vpc = used["subnet"].parent
    assert vpc is not None, "a subnet is in a VPC"
    if used["securityGroup"].parent is not vpc or last_segment(sent.uri("vpc") or vpc.id) != vpc.id:
        sent.note("Subnet", OTHER_VPC)
    if used["blockStorage"].properties["bootable"]:
        sent.note("BlockStorage", "the volume must not be bootable")
    for name in ("publicIp", "blockStorage"):
        check_free(used[name], name)
    return {"vpc": vpc, **used}
