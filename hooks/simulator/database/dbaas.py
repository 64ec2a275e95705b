"""Database services (api §8.13). A service uses its network until it is deleted, and takes its contents with it."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import datetime

from hooks.simulator import wire
from hooks.simulator.compute.errors import NO_FLAVOR, OTHER_VPC
from hooks.simulator.compute.references import check_free, required_resource
from hooks.simulator.compute.server import bind
from hooks.simulator.network.addresses import lease
from hooks.simulator.network.elasticip import ELASTIC_IP
from hooks.simulator.network.security import SECURITY_GROUP
from hooks.simulator.network.subnet import SUBNET
from hooks.simulator.network.vpc import VPC
from hooks.simulator.project.rules import PROJECT
from hooks.simulator.resource import Json, Kind, Resource
from hooks.simulator.rules import Draft, Rules
from hooks.simulator.validation import ZONES, Reader, read_plan
from hooks.simulator.world import World

DBAAS = Kind("DBaaS", "dbaas", "dbaas", PROJECT, "Aruba.Database", binds=True)

ENGINES = ("mysql-8.0", "mssql-2022-web", "mssql-2022-standard", "mssql-2022-enterprise")
_SIZES = ("1A2", "1A4", "2A4", "2A8", "4A8", "4A16", "8A16", "8A32", "12A24", "16A32", "16A64", "24A48", "32A64")
FLAVORS = tuple(f"DBO{size}" for size in _SIZES)
_NETWORK = {"vpc": VPC, "subnet": SUBNET, "securityGroup": SECURITY_GROUP, "elasticIp": ELASTIC_IP}
_NOT_SCALING = {"status": "Disabled", "availableSpace": None, "stepSize": None, "ruleId": None}


class DBaaSRules(Rules):
    kind = DBAAS
    regional = True
    owned = False
    deleted_flag = "ignoreDeletedStatus"

    def draft(self, world: World, draft: Draft) -> Json:
        sent = draft.properties
        engine, flavor = _product(sent, "engine", "id", ENGINES), _product(sent, "flavor", "name", FLAVORS)
        stored = {
            "dataCenter": sent.choice("dataCenter", ZONES),
            "privateIpAddress": None,
            "storage": {"sizeGb": _size(sent, least=1, required=True)},
            "billingPlan": read_plan(sent),
            "autoscaling": _autoscaling(sent),
        }
        for name in ("vpc", "subnet", "securityGroup"):
            sent.inner("networking").text(f"{name}Uri", required=True)
        draft.check()
        _network(world, draft)
        return stored | {"engine": _engine(engine), "flavor": _flavor(flavor)}

    def created(self, world: World, resource: Resource, draft: Draft) -> None:
        resource.hidden["network"] = _network(world, draft)
        for one in resource.hidden["network"].values():
            bind(resource, one, world.now())

    def completed(self, world: World, resource: Resource, when: datetime) -> None:
        resource.properties["privateIpAddress"] = lease(resource.hidden["network"]["subnet"])
        resource.hidden["ready"] = when

    def replace(self, world: World, resource: Resource, metadata: Reader, properties: Reader) -> None:
        """The engine and the data center cannot change. A request must repeat them, and must have the size."""
        stored, quirks = resource.properties, world.quirks
        if properties.inner("engine").text("id") != stored["engine"]["id"]:
            properties.note("Engine", NO_FLAVOR)
        if properties.text("dataCenter") != stored["dataCenter"]:
            properties.note("DataCenter", "DataCenter cannot be modified")
        flavor = _product(properties, "flavor", "name", FLAVORS) if "flavor" in properties else stored["flavor"]["name"]
        if flavor != stored["flavor"]["name"] and quirks.flavor_change is None:
            properties.note("Flavor", "Flavor cannot be modified")
        size = _size(properties, least=stored["storage"]["sizeGb"], required=not quirks.size_optional)
        changed = {"billingPlan": read_plan(properties), "autoscaling": _autoscaling(properties)}
        properties.check()
        stored |= {name: value for name, value in changed.items() if name in properties or quirks.put_resets_omitted}
        stored["storage"] = {"sizeGb": size or stored["storage"]["sizeGb"]}
        if quirks.flavor_change == "works":
            stored["flavor"] = _flavor(flavor)

    def removable(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        """Its databases, users and grants prevent nothing."""

    def properties(self, world: World, resource: Resource) -> Json:
        used = resource.hidden["network"]
        network = {name: wire.reference(world, one) for name, one in used.items()}
        if world.quirks.hidden_networking:
            return {"linkedResources": []} | resource.properties
        return {"linkedResources": wire.linked(world, list(used.values())), "networking": network} | resource.properties


def _product(sent: Reader, name: str, member: str, catalog: tuple[str, ...]) -> str:
    value = sent.inner(name).text(member)
    if value not in catalog:
        sent.note(name, NO_FLAVOR)
    return value or ""


def _engine(engine: str) -> Json:
    family, version, *_ = engine.split("-")
    return {"id": engine, "type": family, "name": family, "version": version}


def _flavor(name: str) -> Json:
    cpu, ram = map(int, re.findall(r"\d+", name))
    return {"name": name, "category": "General Purpose", "cpu": cpu, "ram": ram}


def _size(sent: Reader, *, least: int, required: bool) -> int | None:
    size = sent.inner("storage").number("sizeGb", required=required)
    if size is not None and size < least:
        sent.note("Storage.SizeGb", f"must be at least {least}")
    return size


def _autoscaling(sent: Reader) -> Json:
    """Requests have `enabled`, and responses `status`."""
    given = sent.inner("autoscaling")
    if not given.flag("enabled"):
        return dict(_NOT_SCALING)
    numbers = {name: given.number(name, required=True) for name in ("availableSpace", "stepSize")}
    return _NOT_SCALING | numbers | {"status": "Enabled"}


def _network(world: World, draft: Draft) -> dict[str, Resource]:
    """Returns what the service uses; raises an error if something is missing, not ready, or in use."""
    sent = draft.properties.inner("networking")
    uris = {name: uri for name in _NETWORK if (uri := sent.text(f"{name}Uri"))}
    used = {name: required_resource(world, draft.project, _NETWORK[name], uri, name) for name, uri in uris.items()}
    for name in ("subnet", "securityGroup"):
        if used[name].parent is not used["vpc"]:
            sent.note(f"Networking.{name}Uri", OTHER_VPC)
    if "elasticIp" in used:
        check_free(used["elasticIp"], "elasticIp")
    return used
