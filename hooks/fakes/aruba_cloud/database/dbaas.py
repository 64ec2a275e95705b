"""Database services (api §8.13). A service uses its network until it is deleted, and takes its contents with it.

These are the rules of version 1.1 of the API. `versions` converts the requests and responses of version 1.0.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import datetime

from hooks.fakes.aruba_cloud import bodies, lifecycle
from hooks.fakes.aruba_cloud.errors import NO_FLAVOR, OTHER_VPC
from hooks.fakes.aruba_cloud.network.addresses import lease_address
from hooks.fakes.aruba_cloud.network.elasticip import ELASTIC_IP
from hooks.fakes.aruba_cloud.network.security import SECURITY_GROUP
from hooks.fakes.aruba_cloud.network.subnet import SUBNET
from hooks.fakes.aruba_cloud.network.vpc import VPC
from hooks.fakes.aruba_cloud.project.rules import PROJECT
from hooks.fakes.aruba_cloud.resource import Json, Kind, OnDone, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest, KindRules
from hooks.fakes.aruba_cloud.validation import (
    ZONES,
    BodyReader,
    last_segment,
    read_billing_plan,
    require_resource,
    require_unused,
)
from hooks.fakes.aruba_cloud.world import World

DBAAS = Kind("DBaaS", "dbaas", "dbaas", PROJECT, "Aruba.Database", binds=True)

ENGINES = ("mysql-8.0", "mssql-2022-web", "mssql-2022-standard", "mssql-2022-enterprise")
_SIZES = ("1A2", "1A4", "2A4", "2A8", "4A8", "4A16", "8A16", "8A32", "12A24", "16A32", "16A64", "24A48", "32A64")
FLAVORS = tuple(f"DBO{size}" for size in _SIZES)
_NETWORK_KINDS = {"vpc": VPC, "subnet": SUBNET, "securityGroup": SECURITY_GROUP}
_TYPOLOGIES = ("Standard", "Performance")
_SINGLE_NODE = {"enabled": False, "nodesCount": 1}
_AUTOSCALING_OFF = {"status": "Disabled", "availableSpace": None, "stepSize": None, "ruleId": None}


class DBaaSRules(KindRules):
    kind = DBAAS
    regional = True
    shows_owner = False
    deleted_flag = "ignoreDeletedStatus"

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        reader = request.properties
        is_alias = world.quirks.engine_aliases and reader.nested("engine").text("id") == "mysql"
        engine = ENGINES[0] if is_alias else _read_product(reader, "engine", "id", ENGINES)
        flavor = _read_product(reader, "flavor", "name", FLAVORS)
        stored = {
            "dataCenter": reader.choice("dataCenter", ZONES),
            "privateIpAddress": None,
            "storage": {"sizeGb": _read_size(reader, minimum=1, required=True), "typology": _read_typology(reader)},
            "highAvailability": _read_availability(reader),
            "billingPlan": read_billing_plan(reader),
            "autoscaling": _read_autoscaling(reader),
        }
        for name in _NETWORK_KINDS:
            reader.nested("networking").text(f"{name}Uri", required=True)
        reader.check()
        _require_network(world, request)
        _read_addresses(world, request.project, reader, [])
        return stored | {"engine": _engine_body(engine), "flavor": _flavor_body(flavor)}

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        resource.hidden["network"] = _require_network(world, request)
        for other in resource.hidden["network"].values():
            lifecycle.bind_resource(resource, other, world.now())
        _set_addresses(world, resource, _read_addresses(world, request.project, request.properties, []))

    def on_created(self, world: World, resource: Resource, when: datetime) -> None:
        resource.properties["privateIpAddress"] = lease_address(resource.hidden["network"]["subnet"])
        _resize_replicas(resource)
        resource.hidden["ready"] = when

    def apply_update(self, world: World, resource: Resource, metadata: BodyReader, properties: BodyReader) -> None:
        """A request must repeat the engine, data center, VPC, subnet and security group, and must have the size.

        No report says what happens to the members that version 1.1 has added if a request omits them. They are reset,
        because that is the worse case for a client.
        """
        stored, quirks = resource.properties, world.quirks
        if properties.nested("engine").text("id") != stored["engine"]["id"]:
            properties.add_error("Engine", NO_FLAVOR)
        if properties.text("dataCenter") != stored["dataCenter"]:
            properties.add_error("DataCenter", "DataCenter cannot be modified")
        for name in _NETWORK_KINDS:
            uri = properties.nested("networking").text(f"{name}Uri") or ""
            if last_segment(uri) != resource.hidden["network"][name].id:
                properties.add_error(name, f"The field '{name}' cannot be modified after the DBaaS has been created.")
        flavor = (
            _read_product(properties, "flavor", "name", FLAVORS) if "flavor" in properties else stored["flavor"]["name"]
        )
        if flavor != stored["flavor"]["name"] and quirks.flavor_change in ("refused", None):
            properties.add_error("Flavor", "Flavor cannot be modified")
        attached = resource.linked(ELASTIC_IP.name)
        addresses = _read_addresses(world, resource.project, properties, attached)
        if set(addresses) != set(attached) and quirks.address_change == "refused":
            properties.add_error("ElasticIp", "ElasticIp cannot be modified")
        size = _read_size(properties, minimum=stored["storage"]["sizeGb"], required=not quirks.size_optional)
        changed = {"billingPlan": _read_plan(world, resource, properties), "autoscaling": _read_autoscaling(properties)}
        availability, typology = _read_availability(properties), _read_typology(properties)
        properties.check()
        stored |= {name: value for name, value in changed.items() if name in properties or quirks.put_resets_omitted}
        stored["storage"] = {"sizeGb": size or stored["storage"]["sizeGb"], "typology": typology}
        stored["highAvailability"] = availability
        if quirks.flavor_change == "works":
            stored["flavor"] = _flavor_body(flavor)
        if quirks.address_change == "works":
            _set_addresses(world, resource, addresses)

    def on_updated(self, world: World, resource: Resource, when: datetime) -> None:
        _resize_replicas(resource)
        for content in world.store.descendants(resource) if world.quirks.put_resets_databases else ():
            lifecycle.delete(world, content, when)

    def check_deletable(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        """A service can always be deleted: its databases, users and grants do not prevent that."""

    def on_delete(self, world: World, resource: Resource, query: Mapping[str, str]) -> OnDone | None:
        def delete_backups(when: datetime) -> None:
            for backup in backups_of(world, resource):
                lifecycle.delete(world, backup, when)

        return delete_backups if world.quirks.dbaas_takes_backups or world.quirks.database_takes_backups else None

    def properties(self, world: World, resource: Resource) -> Json:
        used = {name: resource.hidden["network"][name] for name in _NETWORK_KINDS}
        addresses = resource.linked(ELASTIC_IP.name)
        network: Json = {name: bodies.reference(world, other) for name, other in used.items()}
        network["elasticIps"] = [bodies.reference(world, address) for address in addresses]
        shown = {"highAvailability": dict(_SINGLE_NODE), **resource.properties}
        private_address = shown.pop("privateIpAddress")
        if world.quirks.address_in_engine:
            shown["engine"] = shown["engine"] | {"privateIpAddress": private_address}
        else:
            shown.setdefault("nodes", _nodes_body(resource))
        if world.quirks.hidden_networking:
            return {"linkedResources": []} | shown
        links = bodies.links(world, [*used.values(), *addresses])
        return {"linkedResources": links, "networking": network} | shown


def _resize_replicas(service: Resource) -> None:
    """Gives each node besides the primary one an address, and forgets those of removed nodes."""
    count = (bodies.dig(service.properties, "highAvailability.nodesCount") or 1) - 1
    replicas = service.hidden.get("replicas", [])[:count]
    while len(replicas) < count:
        replicas.append(lease_address(service.hidden["network"]["subnet"]))
    service.hidden["replicas"] = replicas


def _nodes_body(service: Resource) -> list[Json]:
    """Returns the nodes, of which a service has none until it is created. The names of their kinds are assumed."""
    primary = service.properties["privateIpAddress"]
    private = [primary, *service.hidden.get("replicas", [])] if primary else []
    public = [address.properties.get("address") for address in service.linked(ELASTIC_IP.name)]
    return [
        {
            "privateIp": address,
            "floatingIp": public[index] if index < len(public) else None,
            "privateHostname": None,
            "publicHostname": None,
            "kind": "Replica" if index else "Primary",
        }
        for index, address in enumerate(private)
    ]


def backups_of(world: World, service: Resource) -> list[Resource]:
    """Returns the backups of all databases of a service."""
    backups = world.store.children(service.project, "DBaaSBackup")
    return [backup for backup in backups if backup.hidden.get("service") is service]


def _read_plan(world: World, service: Resource, properties: BodyReader) -> Json:
    """Returns the billing plan that a PUT results in."""
    current: Json = service.properties["billingPlan"]
    plan = read_billing_plan(properties)
    if "billingPlan" in properties and plan != current and world.quirks.billing_change == "refused":
        properties.add_error("BillingPlan", "BillingPlan cannot be modified")
    return current if world.quirks.billing_change == "ignored" else plan


def _read_addresses(world: World, project: Resource, reader: BodyReader, attached: list[Resource]) -> list[Resource]:
    """Returns the elastic IPs that a request asks for; raises an error if a new one is not ready or not free."""
    by_id = {address.id: address for address in attached}
    addresses = []
    for uri in reader.nested("networking").items("elasticIpUris"):
        if not isinstance(uri, str):
            reader.add_error("Networking.ElasticIpUris", "a string is expected")
        elif last_segment(uri) in by_id:
            addresses.append(by_id[last_segment(uri)])
        else:
            addresses.append(require_unused(world, project, ELASTIC_IP, uri, "elasticIp"))
    return addresses


def _set_addresses(world: World, service: Resource, addresses: list[Resource]) -> None:
    for old in service.linked(ELASTIC_IP.name):
        if old not in addresses:
            lifecycle.unbind_resource(service, old, world.now())
    for address in addresses:
        if address.id not in service.links:
            lifecycle.bind_resource(service, address, world.now())


def _read_product(reader: BodyReader, name: str, member: str, catalog: tuple[str, ...]) -> str:
    value = reader.nested(name).text(member)
    if value not in catalog:
        reader.add_error(name, NO_FLAVOR)
    return value or ""


def _engine_body(engine: str) -> Json:
    family, version, *_ = engine.split("-")
    return {"id": engine, "type": family, "name": family, "version": version}


def _flavor_body(name: str) -> Json:
    cpu, ram = map(int, re.findall(r"\d+", name))
    return {"name": name, "category": "General Purpose", "cpu": cpu, "ram": ram}


def _read_size(reader: BodyReader, *, minimum: int, required: bool) -> int | None:
    size = reader.nested("storage").number("sizeGb", required=required)
    if size is not None and size < minimum:
        reader.add_error("Storage.SizeGb", f"must be at least {minimum}")
    return size


def _read_typology(reader: BodyReader) -> str | None:
    return reader.nested("storage").choice("typology", _TYPOLOGIES, _TYPOLOGIES[0])


def _read_availability(reader: BodyReader) -> Json:
    """The published API gives neither a default nor limits for the number of nodes. The simulator assumes them."""
    availability = reader.nested("highAvailability")
    if not availability.flag("enabled"):
        return dict(_SINGLE_NODE)
    count = availability.number("nodesCount")
    if count is not None and not 2 <= count <= 9:
        reader.add_error("HighAvailability.NodesCount", "must be between 2 and 9")
    return {"enabled": True, "nodesCount": count or 2}


def _read_autoscaling(reader: BodyReader) -> Json:
    """Reads the autoscaling settings. Requests have `enabled`, whereas responses have `status`."""
    scaling = reader.nested("autoscaling")
    if not scaling.flag("enabled"):
        return dict(_AUTOSCALING_OFF)
    numbers = {name: scaling.number(name, required=True) for name in ("availableSpace", "stepSize")}
    return numbers | {"status": "Enabled", "ruleId": scaling.text("ruleId")}


def _require_network(world: World, request: CreateRequest) -> dict[str, Resource]:
    """Returns what the service uses; raises an error if something is missing, not ready, or in use."""
    reader = request.properties.nested("networking")
    uris = {name: uri for name in _NETWORK_KINDS if (uri := reader.text(f"{name}Uri"))}
    used = {
        name: require_resource(world, request.project, _NETWORK_KINDS[name], uri, name) for name, uri in uris.items()
    }
    for name in ("subnet", "securityGroup"):
        if used[name].parent is not used["vpc"]:
            reader.add_error(f"Networking.{name}Uri", OTHER_VPC)
    return used
