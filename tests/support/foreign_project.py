"""A cloud project that the operator did not create, with resources of every kind, for tests of adoption and `import`.

The simulator's admin API creates the resources in their final state. Only the data volume is attached with an API call,
since the admin API cannot do that.
"""

from __future__ import annotations

import asyncio
from typing import Any

from hooks.common.http import AsyncClient
from hooks.fakes.aruba_cloud import ADMIN_PATH, token_path
from tests.support.console import TOKEN_FORM
from tests.support.types import Object

DISK = {"sizeGb": 30, "billingPeriod": "Hour", "dataCenter": "ITBG-2", "type": "Performance"}
KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOREIGNFOREIGNFOREIGNFOREIGNFOREIGNFOREIGN ops"
ANYWHERE = {"kind": "Ip", "value": "0.0.0.0/0"}


class ForeignProject:
    """`http` has the simulated cloud as its base URL. `resources` holds the resources by kind and name."""

    def __init__(self, http: AsyncClient) -> None:
        self.http = http
        self.resources: dict[tuple[str, str], Object] = {}
        self.project = ""

    async def admin(self, method: str, path: str, body: Any = None) -> Any:
        response = await self.http.request(method, f"{ADMIN_PATH}/{path}", json=body)
        assert response.status_code == 200, response.text
        return response.json()

    async def make(self, kind: str, name: str, properties: Object | None = None, **more: Any) -> Object:
        body = {"kind": kind, "name": name, "properties": properties or {}, **more}
        if self.project:
            body["projectId"] = self.project
        row = self.resources[kind, name] = await self.admin("POST", "resources", body)
        return row

    def uri(self, kind: str, name: str) -> Object:
        return {"uri": self.resources[kind, name]["uri"]}

    def id(self, kind: str, name: str) -> str:
        return str(self.resources[kind, name]["id"])

    async def call(self, path: str, body: Object) -> None:
        """Sends a write through the public API."""
        token = (await self.http.post(token_path(), data=TOKEN_FORM)).json()["access_token"]
        response = await self.http.post(path, json=body, headers={"authorization": f"Bearer {token}"})
        assert response.status_code < 300, response.text


async def make_foreign_project(http: AsyncClient, *, server: bool = True) -> ForeignProject:
    """Creates the whole project. All names have capitals, which Kubernetes names do not allow."""
    project = ForeignProject(http)
    row = await project.make("Project", "Shop-Prod", {"description": "Web shop, production"}, tags=["shop", "prod"])
    project.project = row["id"]
    await project.make("VPC", "Shop-Net", {"default": True, "preset": True}, tags=["shop"])
    vpc = {"parentId": project.id("VPC", "Shop-Net")}
    subnet = {"type": "Advanced", "network": {"address": "10.20.1.0/24"}, "dhcp": {"enabled": True}}
    await project.make("Subnet", "Shop-Front", subnet, tags=["shop"], **vpc)
    for name in ("Shop-Web", "Shop-Db"):
        await project.make("SecurityGroup", name, tags=["shop"], **vpc)
    await _create_rules(project)
    await project.make("KeyPair", "Ops-Laptop", {"value": KEY})
    await project.make("ElasticIP", "Shop-Ip", {"billingPlan": {"billingPeriod": "Hour"}})
    await project.make("ElasticIP", "Spare-Ip", {"billingPlan": {"billingPeriod": "Month"}})
    await project.make("BlockStorage", "Web1-Boot", DISK | {"bootable": True, "image": "LU24-001"})
    await project.make("BlockStorage", "Web1-Data", {"sizeGb": 50, "billingPeriod": "Hour"})
    if server:
        await _create_server(project)
        data = project.uri("BlockStorage", "Web1-Data")
        await project.make("Snapshot", "Before-Upgrade", {"volume": data})
        await project.make("Backup", "Year-End", {"sourceVolume": data, "retentionDays": 30})
    return project


async def _create_rules(project: ForeignProject) -> None:
    group = {"parentId": project.id("SecurityGroup", "Shop-Web")}
    target = {"kind": "SecurityGroup", "value": project.resources["SecurityGroup", "Shop-Db"]["uri"]}
    rules: dict[str, Object] = {
        "Any-Out": {"direction": "Egress", "protocol": "ANY", "target": ANYWHERE},
        "Ping-In": {"direction": "Ingress", "protocol": "ICMP", "target": ANYWHERE},
        "Https-In": {"direction": "Ingress", "protocol": "TCP", "port": "443", "target": ANYWHERE},
        "Tcp-All": {"direction": "Ingress", "protocol": "TCP", "port": "*", "target": ANYWHERE},
        "Db-Range": {"direction": "Egress", "protocol": "UDP", "port": "5000-5100", "target": target},
    }
    for name, properties in rules.items():
        await project.make("SecurityRule", name, properties, **group)


async def _create_server(project: ForeignProject) -> None:
    properties = {
        "dataCenter": "ITBG-2",
        "flavorName": "CSO2A4",
        "vpc": project.uri("VPC", "Shop-Net"),
        "subnets": [project.uri("Subnet", "Shop-Front")],
        "securityGroups": [project.uri("SecurityGroup", "Shop-Web"), project.uri("SecurityGroup", "Shop-Db")],
        "keyPair": project.uri("KeyPair", "Ops-Laptop"),
        "elasticIp": project.uri("ElasticIP", "Shop-Ip"),
        "bootVolume": project.uri("BlockStorage", "Web1-Boot"),
    }
    row = await project.make("CloudServer", "Shop-Web1", properties, tags=["shop"])
    await project.call(
        f"{row['uri']}/attachDetachDataVolumes", {"volumesToAttach": [project.uri("BlockStorage", "Web1-Data")]}
    )
    await asyncio.sleep(5)  # for the cloud to attach the volume
