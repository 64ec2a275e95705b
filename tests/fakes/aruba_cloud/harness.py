"""A client for the tests of the simulated cloud, and the resources that these tests start from."""

from __future__ import annotations

import asyncio
from base64 import b64encode
from typing import Any

from hooks.common.http import AsyncClient, Response
from hooks.fakes.aruba_cloud import ADMIN_PATH, FAST, Simulator, Timings, token_path
from hooks.fakes.loopback import Loopback
from tests.support.time import LoopClock

LOCATION = {"location": {"value": "ITBG-Bergamo"}}
"""The region in the metadata of a request."""
UNKNOWN_ID = "f" * 24
VOLUME = {"sizeGb": 50, "billingPeriod": "Hour", "dataCenter": "ITBG-1"}
BOOT_VOLUME = VOLUME | {"bootable": True, "image": "LU24-001"}
NODE_POOL = {"name": "main", "nodes": 2, "instance": "K2A4", "dataCenter": "ITBG-1"}
STRONG_PASSWORD = "Aa1!" * 2
"""The shortest password that the database service accepts."""


class CloudClient:
    """A client with its own simulated cloud. It records every response. Transitions end only when the test waits."""

    def __init__(self, timings: Timings = FAST, **options: Any) -> None:
        clients = {"one": "secret-1", "two": "secret-2"}
        self.simulator = Simulator(LoopClock(), timings=timings, clients=clients, **options)
        self.client = AsyncClient(transport=Loopback({"cloud": self.simulator.app}), base_url="http://cloud")
        self.responses: list[Response] = []

    async def login(self, client: str, secret: str) -> None:
        form = {"grant_type": "client_credentials", "client_id": client, "client_secret": secret}
        response = await self.client.post(token_path(), data=form)
        self.client.headers["authorization"] = f"Bearer {response.json()['access_token']}"

    async def call(self, method: str, path: str, body: Any = None, **query: Any) -> Response:
        params = {name.replace("_", "-"): value for name, value in query.items()}
        response = await self.client.request(method, path, json=body, params=params or None)
        self.responses.append(response)
        return response

    async def get(self, path: str, **query: Any) -> Any:
        """Returns the body; the status must be 200."""
        response = await self.call("GET", path, **query)
        assert response.status_code == 200, response.text
        return response.json()

    async def create(
        self, path: str, name: str, properties: dict[str, Any], has_location: bool = True, **query: Any
    ) -> str:
        """Creates a resource, waits until it is ready, and returns its URI."""
        body = {
            "metadata": {"name": name, "tags": ["demo-tag"], **(LOCATION if has_location else {})},
            "properties": properties,
        }
        response = await self.call("POST", path, body, **query)
        assert response.status_code == 201, response.text
        await self.finish_transitions()
        return str(response.json()["metadata"].get("uri") or f"/projects/{response.json()['metadata']['id']}")

    async def finish_transitions(self) -> None:
        await asyncio.sleep(1)  # with the timings FAST, every transition takes less

    async def resources(self) -> Any:
        """Returns a summary of each resource that exists."""
        return (await self.admin("GET", "/state"))["resources"]

    async def set_quirks(self, **quirks: Any) -> None:
        """Chooses among the behaviours that the real cloud may have; see hooks/fakes/aruba_cloud/quirks.py."""
        await self.admin("POST", "/quirks", quirks)

    async def admin(self, method: str, path: str, body: Any = None) -> Any:
        """Calls the admin API of the simulator, and returns the body."""
        response = await self.client.request(method, ADMIN_PATH + path, json=body)
        assert response.status_code == 200, response.text
        return response.json()


async def logged_in_client(timings: Timings = FAST, **options: Any) -> CloudClient:
    """Returns a client of a new simulated cloud, logged in with the client ID `one`."""
    cloud = CloudClient(timings, **options)
    await cloud.login("one", "secret-1")
    return cloud


class Project:
    """The URI of a project and those of its collections. `project["vpc"]` is the URI of a resource in it."""

    def __init__(self, project: str) -> None:
        self.uri = project
        self.network = f"{project}/providers/Aruba.Network"
        self.compute = f"{project}/providers/Aruba.Compute"
        self.storage = f"{project}/providers/Aruba.Storage"
        self.dbaas = f"{project}/providers/Aruba.Database/dbaas"
        self.kaas = f"{project}/providers/Aruba.Container/kaas"
        self.uris: dict[str, str] = {}

    def __getitem__(self, name: str) -> str:
        return self.uris[name]

    def ref(self, name: str) -> dict[str, str]:
        return {"uri": self.uris[name]}

    def server_properties(self, **changes: Any) -> dict[str, Any]:
        return server_properties(self.uris, **changes)


def server_properties(uris: dict[str, str], **changes: Any) -> dict[str, Any]:
    return {
        "dataCenter": "ITBG-1",
        "flavorName": "CSO2A4",
        "vpc": {"uri": uris["vpc"]},
        "bootVolume": {"uri": uris["boot"]},
        "keyPair": {"uri": uris["key"]},
        "elasticIp": {"uri": uris["ip"]},
        "subnets": [{"uri": uris["subnet"]}],
        "securityGroups": [{"uri": uris["group"]}],
        **changes,
    }


def dbaas_properties(uris: dict[str, str], **changes: Any) -> dict[str, Any]:
    return {
        "engine": {"id": "mysql-8.0"},
        "flavor": {"name": "DBO2A4"},
        "dataCenter": "ITBG-1",
        "storage": {"sizeGb": 20},
        "networking": {"vpcUri": uris["vpc"], "subnetUri": uris["subnet"], "securityGroupUri": uris["group"]},
        **changes,
    }


def kaas_properties(uris: dict[str, str], **changes: Any) -> dict[str, Any]:
    return {
        "preset": False,
        "vpc": {"uri": uris["vpc"]},
        "subnet": {"uri": uris["subnet"]},
        "nodeCidr": {"address": "172.16.0.0/24", "name": "nodes"},
        "securityGroup": {"name": "nodes"},
        "kubernetesVersion": {"value": "1.33.2"},
        "nodePools": [NODE_POOL],
        **changes,
    }


def base64_text(text: str) -> str:
    return b64encode(text.encode()).decode()


def id_of(uri: str) -> str:
    return uri.rpartition("/")[2]


async def create_project(cloud: CloudClient) -> Project:
    return Project(await cloud.create("/projects", "demo", {}, has_location=False))


async def empty_project(**quirks: Any) -> tuple[CloudClient, Project]:
    """Starts a simulated cloud with these quirks, and creates a project."""
    cloud = await logged_in_client()
    await cloud.set_quirks(**quirks)
    return cloud, await create_project(cloud)


async def project_with_prerequisites(**quirks: Any) -> tuple[CloudClient, Project]:
    """Creates everything that a server needs, and a data volume, and waits until all are ready."""
    cloud, project = await empty_project(**quirks)
    create, uris = cloud.create, project.uris
    uris["vpc"] = await create(f"{project.network}/vpcs", "main", {"default": False})
    subnet = {"type": "Advanced", "network": {"address": "10.0.1.0/24"}, "dhcp": {"enabled": True}}
    uris["subnet"] = await create(f"{uris['vpc']}/subnets", "front", subnet, has_location=False)
    uris["group"] = await create(f"{uris['vpc']}/securityGroups", "web-group", {}, has_location=False)
    uris["ip"] = await create(f"{project.network}/elasticIps", "public-ip", {})
    uris["key"] = await create(f"{project.compute}/keyPairs", "key-1", {"value": "ssh-ed25519 AAAA me"})
    uris["boot"] = await create(f"{project.storage}/blockStorages", "boot", BOOT_VOLUME)
    uris["data"] = await create(f"{project.storage}/blockStorages", "data", VOLUME)
    return cloud, project


async def project_with_server(**quirks: Any) -> tuple[CloudClient, Project]:
    cloud, project = await project_with_prerequisites(**quirks)
    project.uris["server"] = await cloud.create(
        f"{project.compute}/cloudServers", "web-1", project.server_properties(), api_version="1.1"
    )
    return cloud, project
